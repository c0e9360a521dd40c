"""A report names the action that caused an outage or made it worse, and nobody else."""

import functools
import json
import random

import pytest
from support.bundles.ordinary_night import ACCOUNTS, FIRST, add_ordinary_night
from support.bundles.pve import case
from support.bundles.query_outputs import query_output
from support.bundles.repair_logs import START, TOO_MANY_CORES, RepairLog, failed_start
from support.checks.case_facts import (
    leading_incident,
    listed_row,
    listed_rows,
    marked_rows,
    missing_from,
    what_happened,
)
from support.variations import seeds

from pveforensics.case.document import make_document
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

HA = "pve-ha-crm[600]"


def causes(report):
    return [
        (change.at.seconds_since(START), change.actor) for change in report.history.changes if change.role == "cause"
    ]


def steps(incident):
    return [(step.at.seconds_since(START), step.actor, step.result) for step in incident.response]


def missing_snippet(removal="rm /var/lib/vz/snippets/user.yaml"):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.update(100, 100, "-cicustom user=local:snippets/user.yaml", "bo@pve")
    log.sudo(150, removal, "dana")
    log.task(180, "qmshutdown", 100, "cy@pve")
    log.task(200, "qmstart", 100, "cy@pve", "volume 'local:snippets/user.yaml' does not exist")
    log.update(900, 100, "-delete cicustom")
    log.task(960, "qmstart", 100)
    return log


def dead_nas():
    log = RepairLog()
    for second in range(400, 900, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    log.sudo(600, "systemctl restart pvestatd")
    log.restart(600, "pvestatd")
    return log


def crashed_daemon():
    log = RepairLog()
    log.say(400, "systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV")
    log.say(400, "systemd[1]: pvestatd.service: Failed with result 'signal'.")
    log.sudo(950, "systemctl start pvestatd")
    log.say(951, "systemd[1]: Started pvestatd.service - PVE Status Daemon.")
    return log


def lost_link(command="ifreload -a", second=380):
    log = RepairLog()
    log.sudo(second, command, "dana")
    log.say(400, "corosync[800]:   [KNET  ] link: host: 2 link: 0 is down")
    log.say(400, "corosync[800]:   [KNET  ] host: host: 2 has no active links")
    log.say(405, "pmxcfs[900]: [status] notice: node lost quorum")
    log.say(900, "pmxcfs[900]: [status] notice: node has quorum")
    return log


def killed_guest():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.say(
        400, "kernel: oom-kill:constraint=CONSTRAINT_NONE,global_oom,task_memcg=/qemu.slice/100.scope,task=kvm,pid=4107"
    )
    log.say(400, "kernel: Out of memory: Killed process 4107 (kvm) total-vm:9912340kB, anon-rss:8301200kB, UID:0")
    log.say(400, "systemd[1]: 100.scope: Failed with result 'oom-kill'.")
    log.say(401, "qmeventd[81]: Starting cleanup for 100")
    log.task(960, "qmstart", 100)
    return log


OUTAGES = (failed_start, missing_snippet, dead_nas, crashed_daemon, lost_link, killed_guest)


def facts(log):
    log.say(FIRST, "pvestatd[900]: auth key pair too old, rotating..")
    report = log.analyze()
    incident = leading_incident(report)
    return report, {
        "leader": (incident.kind, incident.start, incident.end, incident.status),
        "guests": [(row.guest, row.effect, row.start, row.end) for row in report.impact],
        "trigger": causes(report),
        "leads": [lead.at for lead in incident.leads],
        "steps": steps(incident),
        "milestones": incident.milestones,
    }


@functools.cache
def quiet_facts(outage):
    return facts(outage())[1]


@pytest.mark.parametrize("seed", seeds(4))
@pytest.mark.parametrize("outage", OUTAGES)
def test_an_ordinary_night_changes_nothing(outage, seed):
    expected = quiet_facts(outage)
    assert expected["steps"] or expected["leads"]
    report, found = facts(add_ordinary_night(outage(), random.Random(f"{outage.__name__} {seed}")))
    assert found == expected
    screen = terminal_summary(make_document(report))
    assert [account for account in ACCOUNTS if account in screen] == []


@pytest.mark.parametrize(
    ("removal", "trigger"),
    [
        ("rm /var/lib/vz/snippets/user.yaml", (150, "dana")),
        ("sh -c 'rm -f /var/lib/vz/snippets/*.yaml'", (150, "dana")),
        ("mv /var/lib/vz/snippets/user.yaml /root/", (150, "dana")),
        ("rm /var/lib/vz/snippets/vendor.yaml", (100, "bo@pve")),
        ("rm /home/dana/user.yaml", (100, "bo@pve")),
    ],
)
def test_the_removal_of_what_the_error_names_is_the_trigger_and_not_the_reference_to_it(removal, trigger):
    report = missing_snippet(removal).analyze()
    assert causes(report) == [trigger]
    assert [(row.at.seconds_since(START), row.actor) for row in marked_rows(report, "trigger")] == [trigger]
    assert bool(listed_rows(report, "dana")) is (trigger[1] == "dana")


@pytest.mark.parametrize(
    ("command", "error", "repair"),
    [
        (
            "chmod -x /var/lib/vz/snippets/a.sh",
            "script 'local:snippets/a.sh' is not executable",
            "chmod +x /var/lib/vz/snippets/a.sh",
        ),
        ("pvesm set ssd --disable 1", "storage 'ssd' is disabled", "pvesm set ssd --disable 0"),
        (
            "pvesm set ssd --content iso",
            "storage 'ssd' does not support content-type 'images'",
            "pvesm set ssd --content images",
        ),
        (
            "umount /mnt/ssd",
            "unable to activate storage 'ssd' - directory is not mounted: '/mnt/ssd'",
            "mount /mnt/ssd",
        ),
        (
            "zfs rename tank/vm-100-disk-0 tank/a",
            "no zvol device link for 'vm-100-disk-0' found",
            "zfs rename tank/a tank/vm-100-disk-0",
        ),
        ("zpool export tank", "zfs error: cannot import 'tank': no such pool available", "zpool import tank"),
        ("ip link del vmbr1", "bridge 'vmbr1' does not exist", "ifreload -a"),
        ("qm set 100 --lock backup", "VM is locked (backup)", "qm unlock 100"),
    ],
)
@pytest.mark.parametrize("has_started_since", [False, True])
def test_a_command_on_a_name_in_the_error_is_the_trigger_unless_the_guest_has_started_since(
    command, error, repair, has_started_since
):
    log = RepairLog()
    log.task(140 if has_started_since else 20, "qmstart", 100)
    log.sudo(100, command, "dana")
    log.sudo(170, "pveum user add trainee@pve", "bo")
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status=error)
    log.sudo(400, repair)
    log.task(420, "qmstart", 100)
    report = log.analyze()
    assert causes(report) == ([] if has_started_since else [(100, "dana")])
    result = "unknown" if repair.startswith("ifreload") else "prepared"  # A reload names no bridge.
    assert steps(leading_incident(report)) == [
        (400, "kim", result),
        (420, "ada@pve", "ended"),
    ]


def test_the_account_behind_a_harmful_option_is_that_of_its_sudo_command():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.sudo(100, "qm set 100 --cores 8", "dana")
    log.say(101, "qm[77]: <root@pam> update VM 100: -cores 8")
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.update(900, 100, "-cores 2")
    log.task(960, "qmstart", 100)
    trigger = listed_row(log.analyze(), "cores 8")
    assert (trigger.mark, trigger.actor) == ("trigger", "dana")
    assert missing_from(trigger.text, "dana", "root@pam", "`qm set 100 --cores 8`") == ["root@pam"]


@pytest.mark.parametrize(("pid", "is_trigger"), [(4660, True), (4661, False)])
def test_a_kill_is_the_trigger_if_it_hit_the_process_of_the_task(pid, is_trigger):
    log = RepairLog()
    upid = f"UPID:alpha:{4660:08X}:00002710:{START.us // 10**6 + 100:08X}:vzdump:100:ada@pve:"
    log.say(100, f"pvedaemon[800]: <ada@pve> starting task {upid}")
    log.say(101, "pvedaemon[4660]: INFO: Starting Backup of VM 100 (qemu)")
    log.sudo(200, f"kill -9 -- -{pid}", "dana")
    log.say(201, f"pvedaemon[800]: <ada@pve> end task {upid} unexpected status")
    report = log.analyze()
    assert (causes(report) == [(200, "dana")]) is is_trigger
    assert [row.mark for row in listed_rows(report, "dana")] == ["trigger"] * is_trigger


def test_a_stop_of_corosync_that_fences_its_node_is_the_trigger_and_no_plan():
    log = RepairLog()
    log.say(10, "pve-ha-lrm[601]: watchdog active")
    log.sudo(400, "systemctl stop corosync", "dana")
    log.say(400, "systemd[1]: Stopping corosync.service - Corosync Cluster Engine...")
    log.say(400, "corosync[800]:   [CFG   ] Node 1 was shut down by sysadmin")
    log.say(401, "corosync[800]:   [MAIN  ] Corosync Cluster Engine exiting normally")
    log.say(405, "pve-ha-lrm[601]: status change active => lost_agent_lock")
    log.say(460, "watchdog-mux[500]: client watchdog expired - disable watchdog updates")
    log.say(600, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    report = log.analyze()
    assert causes(report) == [(400, "dana")]
    assert "`systemctl stop corosync`" in what_happened(report)
    assert "on request" not in what_happened(report)
    assert report.summary.headline.count("corosync") == report.summary.headline.count("dana") == 1


@pytest.mark.parametrize(
    ("command", "second", "role"),
    [
        ("ifdown eno2", 398, "trigger"),
        ("iptables -I INPUT -p udp --dport 5405 -j DROP", 398, "trigger"),
        ("ethtool -K eno2 tso off", 200, "lead"),
        ("tune-ring fast", 380, "lead"),
        ("tune-ring fast", 300, ""),
        ("pveum user add trainee@pve", 398, ""),
        ("qm reboot 100", 398, ""),
        ("rm /etc/ssh/sshd_config.old", 398, ""),
    ],
)
def test_a_command_before_a_lost_link_needs_a_bearing_on_it(command, second, role):
    report = lost_link(command, second).analyze()
    incident = leading_incident(report)
    is_trigger, is_lead = (
        "dana" in [row.actor for row in marked_rows(report, "trigger")],
        any("dana" in lead.text for lead in incident.leads),
    )
    assert (is_trigger, is_lead) == (role == "trigger", role == "lead")
    assert role or not listed_rows(report, "dana")


@pytest.mark.parametrize(
    ("error", "is_named"), [("CT is locked (backup)", False), ("startup for container '200' failed", True)]
)
def test_an_edit_with_unknown_values_is_a_lead_only_if_an_option_can_explain_the_error(error, is_named):
    log = RepairLog()
    log.task(20, "vzstart", 200)
    log.task(180, "vzshutdown", 200)
    log.task(200, "vzstart", 200, status=error)
    request = (
        '::1 - dana@pve [14/03/2026:02:02:00 +0000] "PUT /api2/extjs/nodes/alpha/lxc/200/config HTTP/1.1" 200 25\n'
    )
    report = case(log.files() | {"alpha/var/log/pveproxy/access.log": request})
    assert any("dana" in lead.text for lead in leading_incident(report).leads) is is_named


def test_the_list_credits_only_a_person_who_ended_the_outage():
    unaided = lost_link("df -h")
    unaided.say(895, "corosync[800]:   [KNET  ] rx: host: 2 link: 0 is up")
    unaided.say(895, "corosync[800]:   [KNET  ] host: host: 2 (passive) best link: 0 (pri: 1)")
    unaided.say(899, "corosync[800]:   [QUORUM] Members[3]: 1 2 3")
    for outage, is_credited in ((unaided, False), (failed_start(), True)):
        report = outage.analyze()
        incident = leading_incident(report)
        assert any(step.result.is_credited and step.actor for step in incident.response) is is_credited
        assert {row.actor for row in listed_rows(report) if row.result.is_credited} - {None} == (
            {"ada@pve"} if is_credited else set()
        )


@pytest.mark.parametrize(("first_action_s", "purposes"), [(900, []), (1800, ["prevent"])])
def test_a_missing_notification_target_matters_only_after_a_late_response(first_action_s, purposes):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, "bo@pve", "storage 'nas' is not online")
    log.task(first_action_s, "qmstart", 100)
    targets = query_output("alpha", "notification_targets", [{"type": "sendmail", "state": "no_recipient"}])
    report = case(log.files() | {"alpha/commands/notification-targets.txt": targets})
    assert [step.purpose for step in report.steps if "notification target" in step.remedy.text] == purposes
    assert "target" not in leading_incident(report).detection


def test_the_log_of_the_start_at_boot_does_not_date_the_return_of_quorum():
    log = lost_link()
    upid = f"UPID:alpha:00001234:0000C350:{START.us // 10**6 + 500:08X}:startall::root@pam:"
    report = case(log.files() | {f"alpha/var/log/pve/tasks/4/{upid}": "waiting for quorum ...\ngot quorum\nTASK OK\n"})
    ends = [interval.end for interval in report.history.intervals if interval.state == "inquorate"]
    assert [end.seconds_since(START) for end in ends] == [900]


def test_a_login_alone_is_no_lead():
    log = dead_nas()
    log.login(390, 420, "dana")
    assert leading_incident(log.analyze()).leads == ()


def test_a_repair_is_not_called_unlogged_while_its_sudo_line_is_there():
    log = RepairLog()
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.sudo(700, "fix-guest 100", "dana")
    log.task(960, "qmstart", 100)
    incident = leading_incident(log.analyze())
    assert steps(incident) == [(700, "dana", "unknown"), (960, "ada@pve", "ended")]


def recovery(*, on_replica):
    """Return a log in which beta is lost at second 600, and HA recovers VM 100 on alpha."""
    log = RepairLog()
    log.say(600, f"{HA}: node 'beta': state changed from 'online' => 'unknown'")
    log.say(660, f"{HA}: node 'beta': state changed from 'unknown' => 'fence'")
    log.say(660, f"{HA}: service 'vm:100': state changed from 'started' to 'fence'")
    log.say(720, f"{HA}: fencing: acknowledged - got agent lock for node 'beta'")
    log.say(720, f"{HA}: recover service 'vm:100' from fenced node 'beta' to node 'alpha'")
    status = "OK" if on_replica else "timeout: no zvol device link for 'vm-100-disk-0' found after 10 sec."
    log.task(730, "qmstart", 100, "root@pam", status, "pve-ha-lrm")
    return log


@pytest.mark.parametrize(
    ("command", "is_told"),
    [
        ("ha-manager add vm:100", True),
        ("ha-manager rules set node-affinity keep --resources vm:100 --nodes alpha,beta", True),
        ("ha-manager rules set node-affinity keep --resources vm:101 --nodes alpha,beta", False),
        ("ha-manager add vm:101", False),
    ],
)
def test_the_action_that_let_ha_choose_a_node_without_the_disk_is_told(command, is_told):
    log = recovery(on_replica=False)
    log.sudo(100, command, "dana")
    rows = listed_rows(log.analyze(), "dana")
    assert [missing_from(row.text, command, "VM 100", "alpha") for row in rows] == [[]] * is_told


@pytest.mark.parametrize(("job", "is_told"), [("100-0", True), ("101-0", False)])
def test_the_disabled_job_behind_an_old_replica_is_told(job, is_told):
    log = recovery(on_replica=True)
    log.sudo(100, f"pvesr disable {job}", "dana")
    synced = START.us // 10**6 + 60
    state = {"fail_count": 0, "last_sync": synced, "last_try": synced}
    files = (
        load_pack().bases["three-nodes"]
        | log.files()
        | {
            "alpha/etc/pve/storage.cfg": "zfspool: tank\n\tpool tank\n\tcontent images\n",
            "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": "name: web\nscsi0: tank:vm-100-disk-0\n",
            "alpha/etc/pve/replication.cfg": "local: 100-0\n\ttarget alpha\n\tsource beta\n\tdisable\n",
            "beta/var/lib/pve-manager/pve-replication-state.json": json.dumps({"100": {"local/alpha": state}}),
        }
    )
    report = case(files)
    assert [bool(row.data_age_s) for row in report.impact] == [True]
    assert [missing_from(row.text, job, "outdated") for row in listed_rows(report, "pvesr disable")] == [[]] * is_told


@pytest.mark.parametrize(("unit", "is_listed"), [("pvedaemon", True), ("spiceproxy", False)])
def test_the_restart_of_a_daemon_is_an_attempt_only_if_that_takes_part_in_tasks(unit, is_listed):
    log = failed_start()
    log.restart(400, unit)
    assert any(unit in step.text for step in leading_incident(log.analyze()).response) is is_listed
