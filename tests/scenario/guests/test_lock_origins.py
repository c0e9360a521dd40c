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
        ("customers-3/22", "ct:121", "mounted", "backed up or shut down", "likely left mounted"),
        ("customers-3/23", "vm:105", "", "started or stopped", "hook script /var/lib/vz/snippets/wait.sh"),
        ("customers-3/37", "ct:120", "disk", "started", "interrupted clone to ct:990"),
        ("customers-4/29", "ct:120", "", "stopped", "may have been down since 2027-01-09 04:59:09"),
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


def test_no_unlock_is_planned_while_a_backup_may_still_run():
    log = RepairLog()
    log.guest = f"{GUEST}lock: backup\n"
    backup(log, 100, 100)
    log.task(1000, "qmshutdown", 100, status="VM is locked (backup)")
    assert not log.analyze().repairs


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


def test_a_start_does_not_show_that_the_lock_of_a_mount_is_gone():
    log = RepairLog()
    log.task(100, "vzshutdown", 200, status="CT is locked (mounted)")
    log.task(300, "vzstart", 200)
    report = with_container(log, "mounted")
    assert [lock["closed_by"] for lock in stuck_locks(report, "ct:200")] == [""]
    assert "pct unmount 200" in commands_of(report)
    assert "pct unlock" not in commands_of(report)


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
