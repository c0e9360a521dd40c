"""After an outage, configuration errors are linked to the guests that failed, and the risk to data is reported
first.
"""

from __future__ import annotations

import pytest
from support.bundles.pve import EPOCH, case, job, snap, state, tree, vm

from pveforensics.case.document import case_document
from pveforensics.report.markdown import markdown_summary

ZFS, NAS = "local-zfs:vm-100-disk-0,size=32G", "nas:100/a.qcow2"
STATE = "alpha__var__lib__pve-manager__pve-replication-state.json"
FENCED = """\
Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
Mar 14 01:00:30 beta systemd[1]: Started x.service.
Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
Mar 14 01:12:00 beta pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
Mar 14 01:12:05 beta pve-ha-lrm[2062]: starting service vm:100
"""
IN_VAIN = (
    FENCED
    + """\
Mar 14 01:17:06 beta pve-ha-lrm[2062]: unable to start service vm:100
Mar 14 01:17:12 beta pve-ha-crm[2061]: recovery policy for service vm:100 failed, entering error state. Failed nodes: beta
Mar 14 01:17:12 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'error'
Mar 14 01:20:00 beta pvestatd[1501]: status update time (6.1 seconds)
"""
)
CAME_BACK = FENCED + "Mar 14 01:12:12 beta pve-ha-lrm[2062]: service status vm:100 started\n"


def after(guest, log, *, home="beta", **more):
    return case({**tree(guest, home=home, **more), "beta/var/log/syslog": log})


def led_to(found):
    """Rules of causes and effects."""
    rules = {each.id: each.rule for each in found.findings}
    return {(rules[link.cause], rules[link.effect]) for incident in found.incidents for link in incident.links}


BLOCKED = {
    "no replica there": (vm(scsi0=ZFS), {}, "no-disk-on-candidate"),
    "an image in the drive": (vm(scsi0=NAS, ide2="local:iso/debian.iso,media=cdrom"), {}, "local-file-in-the-way"),
    "a lock that recovery keeps": (vm(scsi0=NAS, lock="create"), {}, "lock-blocks-recovery"),
    "a bridge that is missing": (
        vm(scsi0=NAS, net0="virtio=BC:24:11:00:00:01,bridge=vmbr7"),
        {
            "alpha__etc__network__interfaces": "auto vmbr7\niface vmbr7 inet static\n\taddress 192.0.2.11/24\n",
            "beta__etc__network__interfaces": "auto vmbr0\niface vmbr0 inet static\n\taddress 192.0.2.12/24\n",
        },
        "device-in-the-way",
    ),
    "no mapping": (
        vm(scsi0=NAS, hostpci0="mapping=gpu"),
        {"alpha__etc__pve__mapping__pci.cfg": "gpu\n\tmap id=10de:1b80,node=alpha,path=0000:01:00.0\n"},
        "device-in-the-way",
    ),
}


@pytest.mark.parametrize("why", BLOCKED)
@pytest.mark.parametrize("home", ["alpha", "beta"])
def test_the_reason_a_guest_could_not_start_is_linked_to_its_failure(why, home):
    """The guest's configuration was either moved back to the node with its disks or is still where HA put it."""
    guest, more, rule = BLOCKED[why]
    found = after(guest, IN_VAIN, home=home, **more)
    assert {(rule, "start-fails"), ("start-fails", "service-in-error")} <= led_to(found)
    (incident,) = [each for each in found.incidents if each.guests]
    assert "vm:100" in {each.guest for each in incident.guests}


def test_an_unrelated_weak_setting_is_not_a_cause():
    assert not {cause for cause, effect in led_to(after(vm(scsi0=ZFS), IN_VAIN)) if effect == "service-in-error"} & {
        "one-corosync-link"
    }


def test_a_mismatch_of_another_guest_is_not_linked():
    other = {"alpha__etc__pve__nodes__gamma__qemu-server__101.conf": vm(name="mail", scsi0="local-zfs:vm-101-disk-0")}
    both = "vm: 100\n\tstate started\n\nvm: 101\n\tstate started\n"
    found = after(vm(scsi0=NAS), IN_VAIN, resources=both, **other)
    assert "no-disk-on-candidate" in {each.rule for each in found.findings}
    assert not {effect for cause, effect in led_to(found) if cause == "no-disk-on-candidate"}


def test_a_mismatch_before_an_outage_is_reported_separately():
    found = case(tree(vm(scsi0=ZFS)))
    assert "no-disk-on-candidate" in {each.rule for each in found.findings}
    assert not led_to(found)


def back(**more):
    return after(vm(scsi0=ZFS, scsi1="local-zfs:vm-100-disk-1"), CAME_BACK, jobs=job(), **more)


def the(found, rule):
    return next(each for each in found.findings if each.rule == rule)


def test_a_guest_that_came_back_says_how_old_its_data_is_and_what_must_not_run():
    found = back(**{STATE: state(last=EPOCH - 260, seen=EPOCH - 260)})
    came = the(found, "came-back-with-old-data")
    assert came.title == "VM 100 (web) was recovered on beta with data up to 15 min 20 s old"
    assert "keep the replication job 100-0 disabled, and do not let the guest migrate back to alpha" in came.summary
    assert ("fenced-by-peers-word", "came-back-with-old-data") in led_to(found)
    ticket = markdown_summary(case_document(found))
    first_action = next(step for step in found.repairs[0].steps if step.role != "check")
    assert first_action.command == "pvesr disable 100-0"
    assert first_action.command in ticket


def test_each_disk_has_its_own_age():
    snaps = "".join(
        f"rpool/data/vm-100-disk-{number}@__replicate_100-0_{EPOCH - age}__\t123456789012345678{number}\t{EPOCH - age}\n"
        for number, age in ((0, 260), (1, 1160))
    )
    came = the(
        back(**{STATE: state(last=EPOCH - 260, seen=EPOCH - 260), "beta__zfs.txt": snaps}), "came-back-with-old-data"
    )
    assert "data up to 30 min 20 s old" in came.title
    assert "by disk: scsi0 up to 15 min 20 s, scsi1 up to 30 min 20 s" in came.summary


def test_the_log_of_the_last_run_gives_the_replica_age_if_the_state_is_missing():
    stamp = "2026-03-14 00:55:4"
    run = f"{stamp}0 100-0: start replication job\n{stamp}1 100-0: create snapshot '__replicate_100-0_{EPOCH - 260}__' on local-zfs:vm-100-disk-0\n"
    path = "alpha__var__log__pve__replicate__100-0"
    assert (
        "data up to 15 min 20 s old"
        in the(back(**{path: run + f"{stamp}5 100-0: end replication job\n"}), "came-back-with-old-data").title
    )
    assert "only the data of its last sync" in the(back(**{path: run}), "came-back-with-old-data").title


def test_the_log_of_the_old_node_shows_when_the_guest_stopped_writing():
    log = """\
Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
Mar 14 01:00:30 alpha systemd[1]: Started x.service.
Mar 14 01:10:40 alpha CRON[2102]: (root) CMD (true)
Mar 14 01:13:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 01:13:09 alpha systemd[1]: Started x.service.
"""
    found = back(**{STATE: state(last=EPOCH - 260, seen=EPOCH - 260), "alpha__var__log__syslog": log})
    assert "data up to 15 min" in the(found, "came-back-with-old-data").title


def test_a_failed_transfer_names_the_last_copy_that_both_sides_have():
    sent = f"pvesm export local-zfs:vm-100-disk-0 zfs - -with-snapshots 1 -snapshot __replicate_100-0_{EPOCH}__ -base __replicate_100-0_{EPOCH - 260}__"
    log = f"Mar 14 01:00:10 alpha pvescheduler[1501]: 100-0: got unexpected replication job error - command '{sent}' failed: exit code 255\n"
    assert "data up to 15 min 20 s old" in the(back(alpha__var__log__syslog=log), "came-back-with-old-data").title


def test_the_first_run_back_names_the_copy_that_the_guest_started_from():
    stamp, names = "2026-03-14 01:25:1", (f"__replicate_100-0_{EPOCH - 260}__", f"__replicate_100-0_{EPOCH + 1510}__")
    run = f"{stamp}0 100-0: start replication job\n{stamp}1 100-0: incremental sync 'local-zfs:vm-100-disk-0' ({names[0]} => {names[1]})\n"
    path = "beta__var__log__pve__replicate__100-0"
    found = the(back(**{path: run + f"{stamp}5 100-0: end replication job\n"}), "newer-data-was-overwritten")
    assert "data up to 15 min 20 s old" in found.summary


def test_a_lagging_replica_is_detected_from_its_schedule():
    late, kept = (back(**{STATE: state(last=EPOCH - age, seen=EPOCH - 260)}) for age in (86_400 * 3, 260))
    assert "data up to 3 d" in the(late, "came-back-with-old-data").title
    assert "its schedule, which allows 15 min" in the(late, "came-back-with-old-data").summary
    assert "schedule" not in the(kept, "came-back-with-old-data").summary


def test_the_job_that_had_failed_before_is_among_the_causes():
    failed = "Mar 14 00:50:00 alpha pvescheduler[1501]: 100-0: got unexpected replication job error - command 'ssh' failed: exit code 255\n"
    found = back(**{STATE: state(last=EPOCH - 86_400, seen=EPOCH - 260), "alpha__var__log__syslog": failed})
    assert ("job-failed", "came-back-with-old-data") in led_to(found)


def test_a_guest_that_no_job_copies_runs_from_what_was_left_there():
    left = {
        "beta/zfs-snap.txt": "".join(
            snap("rpool/data/vm-100-disk-0", epoch, "1111111111111111111") for epoch in (1_767_139_200, 1_767_225_600)
        )
    }
    found = after(vm(scsi0=ZFS), CAME_BACK, jobs="local: 200-0\n\ttarget beta\n\tsource alpha\n", **left)
    [old] = [each for each in found.findings if each.rule == "runs-from-left-over-disk"]
    assert old.nodes == ("beta",)
    assert "72 d" in old.summary
    for jobs, disk in ((job("beta"), ZFS), ("", NAS)):
        assert "runs-from-left-over-disk" not in {
            each.rule for each in after(vm(scsi0=disk), CAME_BACK, jobs=jobs).findings
        }


def test_a_job_that_was_removed_since_had_copied_the_guest():
    copies = "".join(snap("rpool/data/vm-100-disk-0", EPOCH - age, "1111111111111111111") for age in (1160, 260))
    run = "2026-03-14 01:00:01 100-0: start replication job\n2026-03-14 01:00:08 100-0: end replication job\n"
    for shown in ({"beta/zfs-snap.txt": copies}, {"alpha/var/log/pve/replicate/100-0": run}):
        rules = {each.rule for each in after(vm(scsi0=ZFS), CAME_BACK, jobs="", **shown).findings}
        assert "came-back-with-old-data" in rules
        assert "runs-from-left-over-disk" not in rules


def test_a_guest_back_on_its_own_node_is_not_running_from_an_old_disk():
    found = after(vm(scsi0=ZFS), CAME_BACK, home="alpha", jobs="")
    assert "runs-from-left-over-disk" not in {each.rule for each in found.findings}


def test_a_guest_that_was_restored_from_a_backup_runs_on_old_data_no_longer():
    restore = "Mar 14 02:40:00 beta pvedaemon[1701]: <root@pam> end task UPID:beta:000F4240:05F5E100:69B4C8A0:qmrestore:100:root@pam: "
    # A restore can choose any storage, so only the old copy shows that the disk was local before it.
    old_copy = snap("rpool/data/vm-100-disk-0", 1_767_225_600, "1111111111111111111")
    ends = {}
    for status in ("OK", "unable to restore VM 100"):
        found = after(
            vm(scsi0=ZFS),
            f"{CAME_BACK}{restore}{status}\n",
            jobs="local: 200-0\n\ttarget beta\n\tsource alpha\n",
            beta__zfs=old_copy,
        )
        [old] = [each for each in found.findings if each.rule == "runs-from-left-over-disk"]
        ends[status] = old.end is not None
    assert ends == {"OK": True, "unable to restore VM 100": False}


def test_the_failures_of_a_job_end_only_if_it_has_succeeded_since():
    failed = "Mar 14 00:30:00 alpha pvescheduler[1501]: 100-0: got unexpected replication job error - command 'ssh' failed: exit code 255\n"
    endings = []
    for last_sync in (EPOCH - 260, EPOCH - 86_400):
        files = {STATE: state(last=last_sync, seen=EPOCH - 260), "alpha__var__log__syslog": failed}
        found = case(tree(vm(scsi0=ZFS), jobs=job(), **files))
        (failures,) = [
            each for each in found.history.intervals if each.subject.startswith("job:") and each.state == "failed"
        ]
        endings.append((failures.fields["closed_by"], failures.end is not None))
    assert endings == [("succeeded", True), ("", False)]


def test_a_failed_replication_command_is_not_called_a_migration():
    failed = "Mar 14 00:30:00 alpha pvesr[1501]: command 'set -o pipefail && pvesm export tank:vm-100-disk-0 zfs - -snapshot __replicate_100-0_1773448200__' failed: exit code 255\n"
    rules = {finding.rule for finding in case({"alpha/var/log/syslog": failed}).findings}
    assert rules == {"transfer-broke-off"}


def run_on_old_node(time="01:11", running=0, number=0, result=""):
    epoch = EPOCH + 60 * int(time[-2:])
    lines = (
        "start replication job",
        f"guest => VM 100, running => {running}",
        f"create snapshot '__replicate_100-{number}_{epoch}__' on local-zfs:vm-100-disk-0",
        f"end replication job{result}",
    )
    log = "".join(f"2026-03-14 {time}:0{second} 100-{number}: {line}\n" for second, line in enumerate(lines))
    return {f"alpha/var/log/pve/replicate/100-{number}": log}


@pytest.mark.parametrize(
    ("run", "has_lost_data"),
    [
        ({}, False),
        ({"running": 2291}, True),
        ({"time": "01:05"}, True),
        ({"time": "01:13"}, True),
        ({"number": 1}, True),
        ({"result": " with error: got timeout"}, True),
    ],
)
def test_no_data_is_lost_if_the_old_node_replicated_the_stopped_guest_before_the_recovery(run, has_lost_data):
    rebooted = (
        "Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)\n"
        "Mar 14 01:09:50 alpha CRON[2102]: (root) CMD (true)\n"
        "Mar 14 01:10:30 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox)\n"
        "Mar 14 01:10:40 alpha systemd[1]: Started x.service.\n"
        "Mar 14 01:10:45 alpha pmxcfs[900]: [status] notice: received log\n"
        "Mar 14 01:10:50 alpha pvestatd[1501]: starting server\n"
        "Mar 14 01:14:00 alpha CRON[901]: (root) CMD (true)\n"
    )
    files = tree(vm(scsi0=ZFS), home="beta", jobs=job() + "\n" + job("gamma", 1))
    files |= {"alpha/var/log/syslog": rebooted, "beta/var/log/syslog": CAME_BACK, **run_on_old_node(**run)}
    states = {state.state for state in case(files, rules=False).history.intervals}
    assert ("restored" in states) == has_lost_data
    assert ("on_current_replica" in states) != has_lost_data


@pytest.mark.parametrize(
    ("minute", "target", "step", "has_lost_data"),
    [
        (11, "beta", "finalize", False),
        (11, "beta", "prepare", True),
        (11, "gamma", "finalize", True),
        (5, "beta", "finalize", True),
        (13, "beta", "finalize", True),
    ],
)
def test_a_failed_cleanup_dates_the_transfer_before_it(minute, target, step, has_lost_data):
    command = (
        f"/usr/bin/ssh -e none -o 'HostKeyAlias={target}' root@192.0.2.12 -- pvesr {step}-local-job 100-0 "
        f"local-zfs:vm-100-disk-0 --last_sync {EPOCH + 60 * minute}"
    )
    lines = (
        "Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)\n",
        "Mar 14 01:09:50 alpha CRON[2102]: (root) CMD (true)\n",
        "Mar 14 01:10:30 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox)\n",
        "Mar 14 01:10:40 alpha systemd[1]: Started x.service.\n",
        "Mar 14 01:10:50 alpha pvestatd[1501]: starting server\n",
        f"Mar 14 01:{minute:02}:03 alpha pvescheduler[311]: command '{command}' failed: exit code 255\n",
        "Mar 14 01:14:00 alpha CRON[901]: (root) CMD (true)\n",
    )
    files = tree(vm(scsi0=ZFS), home="beta", jobs=job())
    files |= {"alpha/var/log/syslog": "".join(sorted(lines)), "beta/var/log/syslog": CAME_BACK}
    restored = [state for state in case(files, rules=False).history.intervals if state.state == "restored"]
    assert bool(restored) == has_lost_data
    assert any(state.fields["last"] for state in restored) == (minute == 5)
