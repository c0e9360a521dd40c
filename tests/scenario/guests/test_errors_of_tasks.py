"""The system log alone gives a failed task its reason, and a refusal does not explain a later downtime."""

from support.bundles.storage_logs import analyzed, epoch, task
from support.checks.case_facts import headline_rules

EXITED = "start failed: QEMU exited with code 1"
READ_ONLY = "qmeventd[90]: kvm: -drive file=/mnt/a/b.qcow2: Could not open '/mnt/a/b.qcow2': Read-only file system"
ENDED = ["systemd[1]: 100.scope: Deactivated successfully.", "qmeventd[90]: Starting cleanup for 100"]


def failed(second, kind, vmid, error):
    start, (at, end) = task(second, kind, vmid)
    return start, (at, end.removesuffix("OK") + error)


def reasons(*lines):
    tasks = (state for state in analyzed(*lines).history.intervals if state.qualified_state == "task.failed")
    return [state.fields["reason"] for state in tasks]


def test_a_start_gets_the_error_that_qemu_logged_meanwhile():
    (reason,) = reasons(*failed(100, "qmstart", 100, EXITED), (102, READ_ONLY))
    assert reason.endswith("Read-only file system")


def test_it_gets_none_from_another_time_or_if_two_starts_failed_together():
    earlier = reasons(*failed(100, "qmstart", 100, EXITED), (60, READ_ONLY))
    together = reasons(*failed(100, "qmstart", 100, EXITED), *failed(101, "qmstart", 101, EXITED), (102, READ_ONLY))
    assert ["Read-only" in reason for reason in (*earlier, *together)] == [False, False, False]


def test_the_reason_after_a_long_command_line_is_kept():
    command = "/usr/bin/kvm -id 100" + " -device 'scsi-hd,bus=scsihw0.0'" * 200
    (reason,) = reasons(*failed(100, "qmstart", 100, f"start failed: command '{command}' failed: got timeout"))
    assert reason.endswith("got timeout")
    assert "scsi-hd" not in reason


def scheduled_backup(second, result, *errors):
    worker = f"pvescheduler[{second + 4096}]"
    upid = f"UPID:alpha:{second + 4096:08X}:00002AF3:{epoch(second):08X}:vzdump::root@pam:"
    return [
        (second, f"pvescheduler[80]: <root@pam> starting task {upid}"),
        (second, f"{worker}: INFO: starting new backup job: vzdump 200 201 --storage nas"),
        *((second + 1, f"{worker}: ERROR: Backup of VM {vmid} failed - No space left on device") for vmid in errors),
        (second + 2, f"{worker}: INFO: Backup job finished {result}"),
    ]


def test_a_scheduled_backup_and_its_retry_are_one_failure():
    case = analyzed(*scheduled_backup(100, "with errors", 200, 201), *failed(200, "vzdump", 201, "job errors"))
    first = min((row for row in case.outages if row.subject == "backup:ct:201"), key=lambda row: row.start)
    assert first.start.us // 10**6 == epoch(101)
    assert "backup:ct:200" in {row.subject for row in case.outages}


def test_a_scheduled_backup_without_errors_has_not_failed():
    assert reasons(*scheduled_backup(100, "successfully")) == []


def test_a_lock_that_refused_a_reboot_does_not_explain_the_failed_start_of_the_next():
    case = analyzed(
        *task(10, "qmstart", 100),
        *failed(975, "qmreboot", 100, "VM is locked (migrate)"),
        (977, "pvedaemon[5071]: VM is locked (migrate)"),
        *task(1000, "qmreboot", 100),
        *((1002, line) for line in ENDED),
        *failed(1003, "qmstart", 100, EXITED),
        (1005, READ_ONLY),
        *task(1200, "qmstart", 100),
    )
    assert headline_rules(case) == {"guest-start-failed"}
