"""The report says how an outage was detected and repaired, and credits no unrelated work."""

import json
import random

import pytest
from support.bundles.pve import case as case_of_files
from support.bundles.repair_logs import START, TOO_MANY_CORES, RepairLog, failed_start
from support.checks.case_facts import (
    fields_of,
    has_undetermined_fix,
    leading_incident,
    leading_rows,
    listed_rows,
    main_failure,
    missing_from,
    sequence_of,
)
from support.command_line import run
from support.recordings.repaired_recordings import recorded_case
from support.simulations.cluster_simulation import Simulation, write_tree
from support.simulations.random_histories import log_task

from pveforensics.case.document import make_document
from pveforensics.fleet.rows import rows_of_document
from pveforensics.report.story.compose import StoryReport
from pveforensics.timebase import parse_moment


def results(incident):
    return [(step.at.seconds_since(START), step.result) for step in incident.response]


@pytest.mark.parametrize("seed", range(12))
def test_failed_attempts_and_unrelated_work_change_no_credit(seed):
    chance = random.Random(seed)
    log = failed_start()
    unrelated = (
        lambda second: log.update(second, 101, "-memory 512"),
        lambda second: log.update(second, 100, "-tags web"),
        lambda second: log.task(second, "qmstart", 102),
        lambda second: log.task(second, "qmdelsnapshot", 103),
        lambda second: log.task(second, "qmsnapshot", 100),
        lambda second: log.restart(second, chance.choice(["pvestatd", "chrony", "pve-firewall"])),
        lambda second: log.sudo(second, chance.choice(["ifreload -a", "cp a /etc/hosts", "qm unlock 104", "tool"])),
    )
    attempts = chance.sample(range(280, 880, 80), chance.randint(1, 3))
    for second in attempts:
        log.task(second, "qmstart", 100, "cy@pve", TOO_MANY_CORES)
    for second in (*chance.sample(range(205, 1100, 10), 6), *chance.sample(range(903, 958, 5), 3)):
        chance.choice(unrelated)(second)
    case = log.analyze()
    found = results(leading_incident(case))
    assert [(second, result) for second, result in found if result.is_credited] == [(900, "prepared"), (960, "ended")]
    retries = [row for row in listed_rows(case) if row.actor == "cy@pve"]
    assert {row.result for row in retries} == {"no_effect"}
    assert (retries[0].at.seconds_since(START), sum(row.count for row in retries)) == (min(attempts), len(attempts))


def test_an_edit_is_never_futile_and_the_last_one_reveals_the_cause():
    log = failed_start()
    log.update(150, 100, "-memory 512", "cy@pve")
    log.update(400, 100, "-memory 1024")
    log.task(420, "qmstart", 100, status=TOO_MANY_CORES)
    case = log.analyze()
    assert results(leading_incident(case)) == [
        (400, "unknown"),
        (420, "no_effect"),
        (900, "prepared"),
        (960, "ended"),
    ]
    assert [(change.key, change.actor) for change in case.history.changes if change.role] == [("cores", "bo@pve")]


def test_an_edit_with_which_the_guest_started_is_not_blamed():
    log = failed_start()
    log.task(120, "qmstop", 100)
    log.task(140, "qmstart", 100)
    assert not any(change.role == "cause" for change in log.analyze().history.changes)


def test_a_change_that_the_repair_reveals_is_also_the_brief_cause():
    log = RepairLog()
    key = "/etc/pve/local/pveproxy-ssl.key"
    log.sudo(680, f"cp wildcard.key {key}")
    log.restart(690, "pveproxy")
    error = (
        "failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 2153."
    )
    for second in range(700, 900, 5):
        log.say(second, f"pveproxy[{second}]: {key}: {error}")
    log.sudo(900, f"cp plain.key {key}")
    log.restart(901, "pveproxy")
    log.say(930, "pvedaemon[800]: <root@pam> successful auth for user 'ada@pve'")
    assert "/etc/pve/nodes/alpha/pveproxy-ssl.key" in leading_incident(log.analyze()).cause.brief


def test_a_restart_by_systemd_is_no_action_of_a_person():
    log = RepairLog()
    log.say(700, "systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV")
    log.say(700, "systemd[1]: pvestatd.service: Failed with result 'signal'.")
    log.say(700, "systemd[1]: pvestatd.service: Scheduled restart job, restart counter is at 1.")
    log.say(703, "systemd[1]: Started pvestatd.service - PVE Status Daemon.")
    (incident,) = log.analyze().summary.incidents
    assert [(step.actor, step.result) for step in incident.response] == [("systemd", "ended")]
    assert not has_undetermined_fix(incident)
    assert incident.milestones.first_action is None


@pytest.mark.parametrize("unit", ["pveproxy", "corosync", "networking"])
@pytest.mark.parametrize("second", [700, 896])
def test_a_restart_before_the_return_of_quorum_has_no_result(unit, second):
    log = RepairLog()
    log.say(600, "pmxcfs[900]: [status] notice: node lost quorum")
    log.sudo(second, f"systemctl restart {unit}")
    log.say(900, "pmxcfs[900]: [status] notice: node has quorum")
    assert results(leading_incident(log.analyze())) == [(second, "unknown")]


@pytest.mark.parametrize(("last_error", "result"), [(690, "unknown"), (900, "no_effect")])
def test_a_restart_had_no_effect_only_if_the_error_was_logged_again(last_error, result):
    log = RepairLog()
    for second in range(500, last_error + 1, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    log.restart(695, "pvedaemon")
    assert results(leading_incident(log.analyze()))[0] == (695, result)


@pytest.mark.parametrize(("options", "result"), [("-delete vcpus", "prepared"), ("-memory 512", "unknown")])
def test_an_edit_is_credited_only_if_its_option_fits_the_error(options, result):
    log = RepairLog()
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.update(900, 100, options)
    log.task(960, "qmstart", 100)
    assert results(leading_incident(log.analyze())) == [(900, result), (960, "ended")]


SENT = "pvescheduler[800]: notified via target `mail-to-root`"
DEFERRED = "postfix/smtp[90]: 4B: to=<a@example.com>, relay=none, dsn=4.4.1, status=deferred (Connection timed out)"


@pytest.mark.parametrize(
    ("lines", "statement", "is_notified"),
    [
        ({501: SENT}, "sent a notification", True),
        ({501: SENT, 531: DEFERRED}, "deferred or bounced", False),
        ({1500: SENT}, "No notification is logged", False),
    ],
)
def test_a_notification_counts_if_it_follows_the_failure_and_its_mail_is_not_stuck(lines, statement, is_notified):
    log = RepairLog()
    log.say(500, "pvescheduler[800]: ERROR: Backup of VM 100 failed - No space left on device")
    log.task(500, "vzdump", 100, "root@pam", "job errors", "pvescheduler")
    for second, line in lines.items():
        log.say(second, line)
    incident = leading_incident(log.analyze())
    assert statement in incident.detection
    assert bool(incident.milestones.notified) == is_notified


def test_the_starts_of_400_guests_are_one_step():
    log = RepairLog()
    for number in range(400):
        log.task(100 + number, "qmstart", 100 + number)
        log.task(1200 + 2 * number, "qmstart", 100 + number)
    log.say(900, "watchdog-mux[500]: client watchdog expired - disable watchdog updates")
    log.say(1000, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    (step,) = (step for step in leading_incident(log.analyze()).response if step.actor)
    assert (step.actor, step.node, step.result) == ("ada@pve", "alpha", "ended")
    assert "400" in step.text


@pytest.mark.parametrize(
    ("recording", "names", "result"),
    [
        ("network-edit", ("jlee", "corosync", "pve-cluster"), "unknown"),
        ("network-edit", ("pmx-a", "votes", "root"), "ended"),
        ("network-edit", ("jlee", "unlock", "CT 300"), "prepared"),
        ("network-edit", ("CT 301", "moved", "pmx-b"), "prepared"),
        ("network-edit", ("jlee", "/etc/pve/nodes/pmx-b/pveproxy-ssl.key"), "prepared"),
        ("network-edit", ("jlee", "pve-firewall"), "unknown"),
        ("network-edit", ("jlee", "VM 110", "VM 120"), "ended"),
        ("idmap-not-delegated", ("/etc/subuid",), "unknown"),
        ("shutdown-holds-lock", ("root@pam", "stopped", "VM 100"), "prepared"),
        ("config-db-duplicate", ("pve1", "reboot"), "unknown"),
    ],
)
def test_recorded_repairs(recording, names, result):
    steps = (step for incident in recorded_case(recording).summary.incidents for step in incident.response)
    assert {step.result for step in steps if not missing_from(step.text, *names)} == {result}


@pytest.mark.parametrize("has_guest_without_ha", [False, True])
def test_the_boot_of_a_node_does_not_end_an_outage_that_ha_had_ended(has_guest_without_ha):
    simulation = Simulation("alpha", "beta", "gamma")
    simulation.quiet(simulation.start_all(ha=("alpha", "gamma"), master="beta"), 900)
    formed = simulation.lose((("alpha", "beta"),), 902, quorate=("alpha", "beta"))
    simulation.fence_seen("beta", "gamma", formed, 902, guest="vm:105", target="alpha")
    upid = f"UPID:alpha:00001000:00001000:{int(simulation.begin.timestamp()) + 1036:08X}:qmstart:105:root@pam:"
    simulation.say("alpha", 1036, "pve-ha-lrm", f"<root@pam> starting task {upid}")
    simulation.say("alpha", 1037, "pve-ha-lrm", f"<root@pam> end task {upid} OK")
    back = simulation.rejoin("gamma", 1300, dirty=True)
    if has_guest_without_ha:
        log_task(simulation, "gamma", 600, "qmstart", 106)
        log_task(simulation, "gamma", back + 5, "qmstart", 106)
    simulation.quiet(back, back + 900)
    files = {path: data.decode() for path, data in simulation.tree().items()}
    case = case_of_files(files)
    incident = leading_incident(case)
    ends = {row.subject: row.end for row in leading_rows(case)}
    last_guest = "vm:106" if has_guest_without_ha else "vm:105"
    assert incident.milestones.restored == ends[last_guest]
    # The status speaks of the whole incident, which is not over until its node is back in the cluster.
    report = StoryReport(make_document(case))
    until_rejoined_s = 0 if has_guest_without_ha else 20
    recovery = parse_moment(report.story.outcome.end)
    assert recovery.seconds_since(max(ends.values())) == pytest.approx(until_rejoined_s, abs=0.001)


def test_a_repair_without_a_trace_is_not_invented():
    assert "10.170.0.1" not in leading_incident(recorded_case("shutdown-holds-lock")).fix
    assert not leading_incident(recorded_case("config-db-duplicate")).fix


def test_every_output_has_the_response_also_from_json_and_redacted(tmp_path):
    log = failed_start()
    log.login(300, 400, "wilhelmina", "198.18.7.9")
    log.sudo(305, "bash", "wilhelmina")
    log.restart(310, "pvedaemon")
    log.sudo(905, "unlock tulip", "bartholomew")
    log.sudo(920, "rm /srv/okrendal/bmw.img", "bartholomew")
    log.update(910, 100, "-hookscript zanzibar:snippets/quixote.sh")
    log.update(930, 100, "-net0 virtio,bridge=xylophone")
    write_tree({path: text.encode() for path, text in log.files().items()}, tmp_path / "bundle")

    def outputs(*arguments):
        files = {"-o": "r.html", "--postmortem": "p.md", "--markdown": "t.md", "--jira": "t.txt"}
        result = run(*arguments, *(part for pair in files.items() for part in pair), cwd=tmp_path)
        assert result.returncode == 0, result.stderr
        return [" ".join(result.stdout.split()), *((tmp_path / name).read_text() for name in files.values())]

    direct = outputs("analyze", "bundle", "--json", "r.json")
    assert all("CPU cores of VM 100 from 8 to 2" in text and "tulip" not in text for text in direct)
    assert all(detail in direct[2] for detail in ("wilhelmina", "/srv/okrendal/bmw.img"))
    assert '<circle class="act-ended"' in direct[1]
    assert direct[2].count("TODO") == 4
    assert "First sign, at 02:03:0" in direct[2]
    assert outputs("render", "r.json")[1:] == direct[1:]
    private = ("wilhelmina", "bartholomew", "198.18.7.9", "zanzibar", "quixote", "xylophone", "okrendal", "bmw.img")
    for text in (*outputs("analyze", "bundle", "--redact"), *outputs("render", "r.json", "--redact")):
        assert "CPU cores of VM 100 from 8 to 2" in text
        assert [name for name in private if name in text] == []
    milestones = json.loads((tmp_path / "r.json").read_text())["summary"]["incidents"][0]["milestones"]
    assert (milestones["first_action"], milestones["restored"]) == (START.plus(310).iso(), START.plus(961).iso())


def test_the_fleet_counts_both_times_once_for_an_incident():
    rows = rows_of_document(make_document(failed_start().analyze())).findings
    assert [(row.first_action_s, row.recovery_s) for row in rows if row.recovery_s] == [(719, 780)]


def test_systemd_is_not_credited_if_its_earlier_restarts_had_failed():
    log = RepairLog()
    for count, second in enumerate((700, 730, 760), 1):
        log.say(second, "systemd[1]: pvestatd.service: Control process exited, code=exited, status=255/EXCEPTION")
        log.say(second, "systemd[1]: pvestatd.service: Failed with result 'exit-code'.")
        log.say(second, "systemd[1]: Failed to start pvestatd.service - PVE Status Daemon.")
        log.say(second + 1, f"systemd[1]: pvestatd.service: Scheduled restart job, restart counter is at {count}.")
    log.say(764, "systemd[1]: Started pvestatd.service - PVE Status Daemon.")
    incident = leading_incident(log.analyze())
    assert incident.response[-1].result == "ended"
    assert has_undetermined_fix(incident)


def test_a_command_that_started_no_task_has_failed():
    log = failed_start()
    log.sudo(500, "qm resume 100")
    (step,) = [step for step in leading_incident(log.analyze()).response if step.actor == "kim"]
    assert step.result == "no_effect"
    assert [action.has_succeeded for action in log.analyze().history.actions if action.actor == "kim"] == [False]


def test_a_command_may_have_worked_if_the_log_has_no_tasks():
    log = RepairLog()
    log.sudo(500, "qm resume 100")
    assert [action.has_succeeded for action in log.analyze().history.actions] == [None]


@pytest.mark.parametrize(("command", "requester"), [("qm delsnapshot 100 old", "kim"), ("qm status 100", "root@pam")])
def test_the_task_that_left_a_lock_belongs_to_the_user_who_ran_sudo(command, requester):
    log = RepairLog()
    log.sudo(99, command)
    log.task(100, "qmdelsnapshot", 100, "root@pam", "zfs error: dataset is busy", "qm")
    log.task(120, "qmstart", 100, status="VM is locked (snapshot-delete)")
    log.task(400, "qmstart", 100)
    assert [fields["user"] for fields in fields_of(log.analyze(), "held")] == [requester]


@pytest.mark.parametrize(("storage", "incidents"), [("tank", 1), ("other", 2)])
def test_operations_that_miss_the_same_thing_are_one_incident(storage, incidents):
    log = RepairLog()
    log.task(200, "qmstart", 100, status="storage 'tank' does not exist")
    log.say(260, f"pvescheduler[950]: 101-0: got unexpected replication job error - storage '{storage}' does not exist")
    log.task(400, "qmstart", 100)
    assert len(log.analyze().incidents) == incidents


def test_the_deletion_of_the_guest_that_owned_a_missing_volume_is_the_trigger():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.update(100, 100, "-scsi1 ssd:101/vm-101-disk-0.raw", "bo@pve")
    log.task(120, "qmdestroy", 102, "cy@pve")
    log.task(140, "qmdestroy", 101, "di@pve")
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status="volume 'ssd:101/vm-101-disk-0.raw' does not exist")
    log.update(900, 100, "-delete scsi1")
    log.task(960, "qmstart", 100)
    assert [change.actor for change in log.analyze().history.changes if change.role == "cause"] == ["di@pve"]


def test_the_shutdown_that_began_a_downtime_is_listed_without_a_result():
    log = RepairLog()
    log.task(20, "vzstart", 200)
    backup = f"UPID:alpha:00002000:00002710:{START.us // 10**6 + 100:08X}:vzdump:200:ada@pve:"
    log.say(100, f"pvedaemon[800]: <ada@pve> starting task {backup}")
    log.say(101, "pvedaemon[8192]: INFO: Starting Backup of VM 200 (lxc)")
    log.say(120, f"pvedaemon[800]: <ada@pve> end task {backup} unexpected status")
    log.sudo(140, "pct exec 200 -- poweroff")
    log.say(147, "systemd[1]: pve-container@200.service: Deactivated successfully.")
    log.task(160, "vzstart", 200, status="CT is locked (backup)")
    log.sudo(300, "pct unlock 200")
    log.task(310, "vzstart", 200)
    assert results(leading_incident(log.analyze())) == [
        (140, "unknown"),
        (160, "no_effect"),
        (300, "prepared"),
        (310, "ended"),
    ]


def test_of_jobs_that_fail_together_the_one_with_a_reason_leads():
    log = RepairLog()
    failure = "pvescheduler[950]: {}: got unexpected replication job error - {}"
    command = f"command '/usr/bin/ssh {'-o Option=yes ' * 19}pvesr prepare-local-job' failed: exit code 255"
    for second in (200, 500):
        log.say(second, failure.format("101-0", command))
        log.say(second + 1, failure.format("102-0", "storage 'tank' is not available on node 'alpha'"))
    case = log.analyze()
    assert main_failure(case).jobs == ("102-0",)
    assert command in [fields["error"] for fields in fields_of(case, "failed")]


@pytest.mark.parametrize(("storage", "is_trigger"), [("ssd", True), ("nas", False)])
def test_a_recent_edit_of_the_storage_in_an_error_is_the_trigger(storage, is_trigger):
    log = RepairLog()
    log.sudo(100, f"pvesm set {storage} --nodes oak")
    error = "storage 'ssd' is not available on node 'elm'"
    log.say(200, f"pvescheduler[950]: 100-0: got unexpected replication job error - {error}")
    causes = [change.subject for change in log.analyze().history.changes if change.role == "cause"]
    assert causes == ["storage:ssd"] * is_trigger


def test_the_everyday_work_on_other_guests_does_not_bury_the_list():
    log = failed_start()
    for number in range(21):
        log.task(250 + 30 * number, "qmreboot", 200 + number)
    sequence = sequence_of(log.analyze())
    assert {guest for row in sequence.rows for guest in row.guests} == {"vm:100"}
    assert len({guest for row in sequence.activity for guest in row.guests} - {"vm:100"}) == 21
