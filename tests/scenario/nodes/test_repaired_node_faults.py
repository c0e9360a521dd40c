"""After its repair, a common fault of one node is one incident with its cause, its end and the step that ended it."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import (
    headline_gives_cause,
    headline_rules,
    listed_rows,
    main_failure,
    time_of_day,
    what_happened,
)

LOCKED = "VM is locked (snapshot)"
FULL = "vma_queue_write: write error - No space left on device"
TIMEOUT = "pvestatd[900]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - got timeout"
NOT_MOUNTED = "unable to activate storage 'data' - directory is expected to be a mount point but is not mounted"
STORAGES = {"alpha/etc/pve/storage.cfg": "dir: data\n\tpath /mnt/data\n\tis_mountpoint 1\n\tcontent backup\n"}


def running_node():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    for second in range(0, 3000, 60):
        log.say(second, "CRON[1]: (root) CMD (true)")
    return log


def begin_task(log, second, kind, vmid=100, program="pvedaemon"):
    """Log the start of a task, and return the tag of its worker and a function that logs its end."""
    pid = 9000 + second
    upid = f"UPID:alpha:{pid:08X}:{second * 100:08X}:{START.us // 10**6 + second:08X}:{kind}:{vmid}:root@pam:"
    log.say(second, f"{program}[800]: <root@pam> starting task {upid}")
    return f"{program}[{pid}]", lambda at, status: log.say(at, f"{program}[800]: <root@pam> end task {upid} {status}")


def refuse(log, second, kind, error):
    worker, end = begin_task(log, second, kind)
    log.say(second, f"{worker}: {error}")
    end(second + 1, error)


def back_up(log, second, error="", seconds=10):
    worker, end = begin_task(log, second, "vzdump")
    log.say(second, f"{worker}: INFO: starting new backup job: vzdump 100 --storage nas --mode snapshot")
    log.say(second, f"{worker}: INFO: Starting Backup of VM 100 (qemu)")
    result = f"ERROR: Backup of VM 100 failed - {error}" if error else "INFO: Finished Backup of VM 100 (00:00:10)"
    log.say(second + seconds, f"{worker}: {result}")
    end(second + seconds, "job errors" if error else "OK")


def only_incident(report):
    (incident,) = report.summary.incidents
    return incident


def credited(incident):
    return [(step.at.seconds_since(START), step.result) for step in incident.response if step.result.is_credited]


def test_a_hang_lasts_until_the_restart_that_ended_it():
    log = running_node()
    for second in range(300, 900, 10):
        log.say(second, TIMEOUT)
    log.task(600, "qmshutdown", 100, status="VM quit/powerdown failed")
    log.task(900, "qmstop", 100)
    log.task(960, "qmstart", 100)
    report = log.analyze()
    incident = only_incident(report)
    assert [(row.guest, row.total.seconds, row.total.bound) for row in report.impact] == [("vm:100", 661, "at_least")]
    assert "for at least 10 min" in incident.headline
    assert credited(incident) == [(960, "ended")]
    assert [step.actor for step in incident.response if step.result == "ended"] == ["ada@pve"]
    assert [row.duration_s for row in report.downtimes] == [601, 60]


def test_a_reset_just_after_the_last_timeout_is_listed_without_a_verdict():
    log = running_node()
    for second in range(300, 900, 10):
        log.say(second, TIMEOUT)
    log.task(898, "qmreset", 100)
    assert [step.result for step in only_incident(log.analyze()).response] == ["unknown"]


def test_a_lock_is_dated_like_the_outage_of_its_guest():
    log = running_node()
    log.task(200, "qmshutdown", 100)
    refuse(log, 2000, "qmstart", LOCKED)
    log.sudo(2300, "qm unlock 100")
    log.task(2310, "qmstart", 100)
    report = log.analyze()
    (outage,) = (row for row in report.downtimes if not row.planned)
    assert abs(only_incident(report).start.seconds_since(outage.start)) <= 1


def test_what_one_lock_refused_is_one_incident_that_a_good_backup_ends():
    log = running_node()
    back_up(log, 200, LOCKED, seconds=1)
    refuse(log, 600, "qmreboot", LOCKED)
    log.sudo(900, "qm unlock 100")
    back_up(log, 1000)
    report = log.analyze()
    incident = only_incident(report)
    assert (incident.kind, incident.status) == ("guest-locked", "recovered")
    assert {"backup-task-failed", "task-failed"} <= headline_rules(report)
    assert main_failure(report).headline.consequence in incident.headline
    assert credited(incident)[0] == (900, "ended")


def test_the_abort_of_a_task_is_an_action():
    log = running_node()
    _, end = begin_task(log, 200, "qmshutdown")
    end(700, "received interrupt")
    back_up(log, 800, "interrupted by signal", seconds=100)
    aborts = [action for action in log.analyze().history.actions if action.verb == "abort"]
    assert [(abort.at.seconds_since(START), abort.part) for abort in aborts] == [
        (700, "the shutdown task"),
        (900, "the backup"),
    ]


def test_repeated_backups_are_dated_by_the_first_error_and_keep_its_reason():
    log = running_node()
    back_up(log, 200, FULL, seconds=60)
    back_up(log, 270, FULL)
    back_up(log, 1000)
    report = log.analyze()
    incident = only_incident(report)
    assert (time_of_day(incident.start), incident.cause.basis) == ("02:04:20", "stated")
    assert "nas" in incident.cause.brief
    assert headline_gives_cause(report)
    assert "nas" in listed_rows(report)[0].text


@pytest.mark.parametrize(("path", "ending"), [("/mnt/data", [(897, "ended")]), ("/mnt/other", [])])
def test_the_mount_of_its_directory_ends_the_outage_of_a_storage(path, ending):
    log = running_node()
    for second in range(300, 900, 10):
        log.say(second, f"pvestatd[900]: {NOT_MOUNTED}: '/mnt/data'")
    log.say(897, f"systemd[1]: Mounted {path}.")
    log.say(0, "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP")
    log.say(5, "systemd[1]: Reached target multi-user.target - Multi-User System.")
    incident = only_incident(case(log.files() | STORAGES, rules=True))
    assert credited(incident) == ending
    assert (incident.status == "recovered") == bool(ending)
    assert time_of_day(incident.milestones.restored) == ("02:14:57" if ending else None)


@pytest.mark.parametrize(
    "error",
    [
        "systemd[1]: Dependency failed for mnt-old.mount - /mnt/old.",
        "mount[169]: mount: /mnt/old: wrong fs type, bad option, bad superblock on /dev/sdb1, missing codepage",
    ],
)
def test_an_emergency_mode_after_a_power_loss_is_told_with_its_mount(error):
    log = running_node()
    log.lines = [line for line in log.lines if not 300 < line[0] < 950]
    log.say(400, "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP")
    log.say(410, error)
    log.say(411, "systemd[1]: Reached target emergency.target - Emergency Mode.")
    log.say(950, "systemd[1]: Reached target multi-user.target - Multi-User System.")
    report = log.analyze()
    (emergency,) = (finding for finding in report.findings if finding.rule == "emergency-mode")
    assert "/mnt/old" in emergency.headline.because
    assert emergency.headline.because in what_happened(report, only_incident(report))
    assert "repeatedly" not in what_happened(report, only_incident(report))


def test_guests_that_lacked_different_things_do_not_share_a_cause():
    log = running_node()
    errors = {
        101: "could not activate storage 'p2', zfs error: cannot import 'p2': no such pool available",
        102: "volume 'nas:102/vm-102-disk-0.raw' does not exist",
    }
    for second, (vmid, error) in zip((300, 700), errors.items(), strict=True):
        _, end = begin_task(log, second, "qmstart", vmid, "pve-ha-lrm")
        end(second + 1, error)
        log.say(second + 1, f"pve-ha-lrm[801]: unable to start service vm:{vmid}")
    starts = [finding for finding in log.analyze().findings if finding.rule == "ha-start-without-disk"]
    names = ("p2", "nas:102/vm-102-disk-0.raw")
    named = {finding.guests: [name for name in names if name in finding.headline.because] for finding in starts}
    assert named == {("vm:101",): [names[0]], ("vm:102",): [names[1]]}
