"""What took a lock, how that ended, and what the lock refused. Ordinary locks are no outage, and get no repair."""

from pathlib import Path

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import GUEST, RepairLog
from support.checks.case_facts import leading_incident, list_text, printed_headline
from support.shared_cases import shared_case

EPISODES = Path(__file__).parents[2] / "drills/episodes"
CONTAINER = "arch: amd64\nhostname: wiki\nonboot: 1\n"
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4"
TIMEOUT = "can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout"


def stuck_locks(report, guest):
    """Return the fields of the locks that were held for too long, or are stale."""
    states = (state for state in report.history.intervals if state.subject.startswith(f"lock:{guest}@"))
    return [
        state.fields
        for state in states
        if state.state == "held" or (state.fields["held"] == "no" and state.state == "set")
    ]


def start_only(log, second, kind, vmid, program="pvedaemon"):
    log.task(second, kind, vmid, program=program)
    return log.lines.pop()[1]


def backup(log, second, vmid, result="", kind="qemu"):
    log.say(second, f"pvescheduler[950]: INFO: Starting Backup of VM {vmid} ({kind})")
    if result == "OK":
        log.say(second + 200, f"pvescheduler[950]: INFO: Finished Backup of VM {vmid} (00:03:20)")
    elif result:
        log.say(second + 1, f"pvescheduler[950]: ERROR: Backup of VM {vmid} failed - {result}")


def with_container(log, lock=""):
    return case(log.files() | {"alpha/etc/pve/nodes/alpha/lxc/200.conf": CONTAINER + (lock and f"lock: {lock}\n")})


def commands_of(report):
    planned = (f"{step.command} {step.expect}" for repair in report.repairs for step in repair.steps)
    return " ".join((*planned, *(step.remedy.command for step in report.steps)))


@pytest.mark.parametrize(
    ("episode", "guest", "lock", "refused", "origin"),
    [
        ("customers-2/36", "ct:210", "migrate", "started", "interrupted migration to waal"),
        ("customers-3/22", "ct:121", "mounted", "backed up or shut down", "likely still mounted"),
        ("customers-3/23", "vm:105", "", "started or stopped", "hook script /var/lib/vz/snippets/wait.sh"),
        ("customers-3/37", "ct:120", "disk", "started", "interrupted clone to ct:990"),
        ("customers-4/29", "ct:120", "", "stopped", "services as early as 2027-01-09 04:59:09"),
    ],
)
def test_a_recorded_lock_has_its_origin(episode, guest, lock, refused, origin):
    [fields] = stuck_locks(shared_case(*EPISODES.glob(f"{episode}-*/cluster.tgz")), guest)
    assert (fields["lock"], fields["refused"]) == (lock, refused)
    assert origin in fields["origin"]


def test_a_container_that_stops_after_its_backup_was_killed_has_stopped_without_a_task():
    report = shared_case(*EPISODES.glob("customers-4/41-*/cluster.tgz"))
    downs = [down for down in report.history.intervals if (down.subject, down.state) == ("guest:ct:120", "down")]
    assert [down.start.iso()[11:19] for down in downs if down.fields.get("unrequested")] == ["07:06:42"]


def test_a_scheduled_backup_without_an_end_is_the_origin_of_its_lock():
    log = RepairLog()
    backup(log, 100, 100)
    log.task(1000, "qmshutdown", 100, status="VM is locked (backup)")
    log.task(2000, "qmstop", 100)
    [lock] = stuck_locks(log.analyze(), "vm:100")
    assert (lock["why"], lock["task"], lock["closed_by"]) == ("no_end", "backup", "succeeded")


def test_a_backup_that_may_still_run_is_no_stuck_lock():
    log = RepairLog()
    log.guest = f"{GUEST}lock: backup\n"
    backup(log, 100, 100)
    log.task(1000, "qmshutdown", 100, status="VM is locked (backup)")
    report = log.analyze()
    assert not stuck_locks(report, "vm:100")
    assert not report.repairs


@pytest.mark.parametrize("has_configuration", [False, True])
def test_an_overdue_backup_is_unlocked_only_after_a_check_of_the_tasks(has_configuration):
    log = RepairLog()
    log.guest += "lock: backup\n"
    backup(log, 100, 100)
    for second in range(3600, 20000, 1800):
        log.say(second, "pvestatd[900]: status update time (5.100 seconds)")
    log.say(18001, "pvedaemon[4200]: VM 100 is locked (backup)")
    log.task(18000, "qmshutdown", 100, status="VM is locked (backup)")
    report = case({path: text for path, text in log.files().items() if has_configuration or "/etc/" not in path})
    assert [lock["why"] for lock in stuck_locks(report, "vm:100")] == ["no_end"]
    assert "Only in that case, run `qm unlock 100`" in commands_of(report)
    assert not any("unlock" in step.command for repair in report.repairs for step in repair.steps)


def test_a_backup_whose_end_can_be_in_a_missing_log_is_no_origin():
    old, new = RepairLog(), RepairLog()
    backup(old, 100, 100)
    new.lines.clear()
    new.task(70000, "qmshutdown", 100, status="VM is locked (backup)")
    new.task(70100, "qmstop", 100)
    report = case(new.files() | {"alpha/var/log/syslog.2": old.files()["alpha/var/log/syslog"]})
    assert not stuck_locks(report, "vm:100")


@pytest.mark.parametrize("is_rebooted", [False, True])
@pytest.mark.parametrize("is_configured", [False, True])
@pytest.mark.parametrize(("kind", "lock"), [("qmrollback", "rollback"), ("qmrestore", "create")])
def test_a_guest_is_not_started_after_a_write_without_an_end(kind, lock, is_configured, is_rebooted):
    log = RepairLog()
    log.guest += f"lock: {lock}\n" * is_configured
    log.task(50, "qmstop", 100)
    start_only(log, 100, kind, 100)
    if is_rebooted:
        log.say(600, BOOT)
    log.task(900, "qmstart", 100, status=f"VM is locked ({lock})")
    report = log.analyze()
    assert "qm start" not in commands_of(report)
    assert any(caution.startswith("Do not start VM 100") for repair in report.repairs for caution in repair.cautions)


def test_a_backup_with_only_job_errors_does_not_replace_the_origin():
    log = RepairLog()
    log.task(100, "vzsnapshot", 200, status="unexpected status")
    log.task(300, "vzdump", 200, status="job errors")
    log.task(500, "vzshutdown", 200, status="CT is locked (snapshot)")
    log.task(900, "vzshutdown", 200)
    assert [lock["type"] for lock in stuck_locks(with_container(log), "ct:200")] == ["vzsnapshot"]


@pytest.mark.parametrize(("second", "storages"), [(280, []), (120, ["pbs"])])
def test_the_storage_of_a_backup_explains_only_the_refusals_during_its_outage(second, storages):
    log = RepairLog()
    log.say(99, "pvescheduler[950]: INFO: starting new backup job: vzdump 100 --mode snapshot --storage pbs")
    log.say(
        99, "pvescheduler[949]: <root@pam> starting task UPID:alpha:000003B6:000026AC:69B4C183:vzdump:100:root@pam:"
    )
    backup(log, 100, 100, "OK")
    for poll in (110, 120, 130):
        log.say(poll, "pvestatd[900]: pbs: error fetching datastores - 500 Can't connect to 192.0.2.9:8007")
    log.task(second, "qmshutdown", 100, status="VM is locked (backup)")
    assert [lock["storage"] for lock in stuck_locks(log.analyze(), "vm:100")] == storages


def test_a_container_that_ignores_its_shutdown_is_not_reported_as_down():
    log = RepairLog()
    log.task(20, "vzstart", 200)
    log.say(400, start_only(log, 100, "vzshutdown", 200).replace(" OK", " container did not stop"))
    log.task(200, "vzstop", 200, status="can't lock file '/run/lock/lxc/pve-config-200.lock' - got timeout")
    report = with_container(log)
    [lock] = stuck_locks(report, "ct:200")
    assert "may have stopped" in lock["origin"]
    assert not [down for down in report.history.intervals if (down.subject, down.state) == ("guest:ct:200", "down")]


def test_a_lock_that_outlasts_a_hang_has_its_own_unlock():
    log = RepairLog()
    error = " VM 100 qmp command 'blockdev-snapshot-delete-internal-sync' failed - got timeout"
    log.say(700, start_only(log, 100, "qmdelsnapshot", 100).replace(" OK", error))
    for second in range(115, 800, 10):
        log.say(second, "pvestatd[900]: VM 100 qmp command 'query-proxmox-support' failed - got timeout")
    log.task(2000, "qmshutdown", 100, status="VM is locked (snapshot-delete)")
    log.task(2500, "qmdelsnapshot", 100)
    assert "VM 100 was unlocked" in list_text(log.analyze())


def test_a_snapshot_that_hangs_on_a_dead_storage_does_not_lead():
    log = RepairLog()
    log.guest += "scsi0: nas:100/a.qcow2\n"
    error = " VM 100 qmp command 'blockdev-snapshot-delete-internal-sync' failed - got timeout"
    log.say(700, start_only(log, 100, "qmdelsnapshot", 100).replace(" OK", error))
    for second in range(60, 800, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
        log.say(second + 55, "pvestatd[900]: VM 100 qmp command 'query-proxmox-support' failed - got timeout")
    report = log.analyze()
    assert "guest-not-answering" in {finding.rule for finding in report.findings}
    assert leading_incident(report).kind == "storage-offline"


def test_a_snapshot_that_a_crash_cut_off_is_named_next_to_the_crash():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    start_only(log, 100, "qmsnapshot", 100)
    log.say(600, BOOT)
    log.task(700, "qmstart", 100, status="VM is locked (snapshot)")
    log.task(1500, "qmstart", 100)
    report = log.analyze()
    assert leading_incident(report).kind == "boot-without-shutdown"
    assert "a snapshot that was running when alpha went down left the lock behind" in printed_headline(report)


def test_a_killed_backup_of_a_container_can_leave_the_lock_of_its_snapshot():
    log = RepairLog()
    log.task(100, "vzdump", 200, status="unexpected status")
    log.task(500, "vzshutdown", 200, status="CT is locked (snapshot-delete)")
    log.task(900, "vzshutdown", 200)
    [lock] = stuck_locks(with_container(log), "ct:200")
    assert (lock["lock"], lock["type"]) == ("snapshot-delete", "vzdump")


def test_a_backup_that_never_reached_its_guest_did_not_take_the_lock():
    log = RepairLog()
    log.task(100, "vzdump", 100, status="unexpected status")
    log.task(400, "vzdump", 100, status="could not activate storage 'nas': storage 'nas' is not online")
    log.task(800, "qmshutdown", 100, status="VM is locked (backup)")
    log.task(2000, "qmstop", 100)
    [lock] = stuck_locks(log.analyze(), "vm:100")
    assert (lock["why"], lock["began"]) == ("interrupted", "2026-03-14 02:01:40 UTC")


@pytest.mark.parametrize(("program", "is_holder"), [("pvedaemon", True), ("pve-guests", False)])
def test_a_shutdown_without_an_end_holds_the_lock_file_if_its_end_would_be_logged(program, is_holder):
    log = RepairLog()
    start_only(log, 100, "qmshutdown", 100, program)
    log.task(300, "qmstop", 100, status=TIMEOUT)
    assert [lock["type"] for lock in stuck_locks(log.analyze(), "vm:100")] == ["qmshutdown"] * is_holder


@pytest.mark.parametrize("kind", ["vzstart", "vzstop"])
def test_a_start_or_stop_does_not_show_that_the_lock_of_a_mount_is_gone(kind):
    log = RepairLog()
    log.task(100, "vzshutdown", 200, status="CT is locked (mounted)")
    log.task(300, kind, 200)
    report = with_container(log, "mounted")
    assert [lock["closed_by"] for lock in stuck_locks(report, "ct:200")] == [""]
    assert "pct unmount 200" in commands_of(report)
    assert "pct unlock" not in commands_of(report)


def test_a_mounted_lock_that_was_set_manually_is_no_mount():
    log = RepairLog()
    log.say(50, "pvedaemon[800]: <ada@pve> update CT 200: -lock mounted")
    log.task(100, "vzshutdown", 200, status="CT is locked (mounted)")
    [lock] = stuck_locks(with_container(log, "mounted"), "ct:200")
    assert "manually" in lock["origin"]


def test_each_refused_backup_has_its_reason():
    report = shared_case(*EPISODES.glob("customers-3/22-*/cluster.tgz"))
    assert "job errors" not in list_text(report)


def start_during_backup(log):
    backup(log, 100, 100, "OK")
    log.task(250, "qmstart", 100, status="VM is locked (backup)")
    log.task(320, "qmstart", 100)


def lock_set_on_purpose(log):
    log.guest = GUEST.replace("onboot: 1", "lock: backup")
    log.task(100, "qmshutdown", 100)
    log.update(200, 100, "-lock backup")


def slow_shutdown(log):
    log.say(280, start_only(log, 100, "qmshutdown", 100))
    log.task(330, "qmstart", 100)


@pytest.mark.parametrize("work", [start_during_backup, lock_set_on_purpose, slow_shutdown])
def test_ordinary_work_is_no_failure(work):
    log = RepairLog()
    work(log)
    report = log.analyze()
    assert not [finding.rule for finding in report.findings if finding.class_ == "stuck_lock"]
    assert "guest-start-failed" not in {finding.rule for finding in report.findings}
    assert "unlock" not in commands_of(report)
