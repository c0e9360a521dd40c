"""A guest whose import or restore broke off is not started, whether or not it still has its lock."""

import pytest
from support.bundles.storage_logs import FILES, NODE, analyzed, procedures, task
from support.checks.invariants import find_contradictions

from pveforensics.rulepack import load_pack

CONFIG = f"{NODE}/qemu-server/100.conf"


def failed(second, kind, error):
    start, (end, text) = task(second, kind, 100)
    return start, (end, text.removesuffix("OK") + error)


def broken_copy(kind="qmcreate", error="live-restore failed"):
    process = (101, "systemd[1]: Started 100.scope."), (102, "systemd[1]: 100.scope: Deactivated successfully.")
    return *failed(100, kind, error), *process


def is_started(report):
    return any(step.command == "qm start 100" for repair in report.repairs for step in repair.steps)


REFUSED = (*failed(1000, "qmstart", "VM is locked (import)"), (1001, "pvedaemon[5096]: VM is locked (import)"))
OTHER_ERROR = failed(3000, "qmstart", "start failed: QEMU exited with code 1")


@pytest.mark.parametrize(
    ("config", "expected"),
    [(f"lock: import\n{FILES[CONFIG]}", {"stale-lock"}), ("", {"check-health", "incomplete-guest"})],
    ids=["locked", "no configuration"],
)
def test_the_lock_of_an_import_is_removed_without_a_start(config, expected):
    report = analyzed(*broken_copy(), *REFUSED, files={CONFIG: config})
    assert procedures(report) == expected
    assert not is_started(report)
    assert not find_contradictions(report)


@pytest.mark.parametrize(
    "lines",
    [
        broken_copy(),
        broken_copy("qmrestore"),
        (*broken_copy(), *REFUSED),
        (*broken_copy(error="received interrupt"), *REFUSED),
        (*broken_copy(), *OTHER_ERROR),
    ],
    ids=["import", "live restore", "refused start", "aborted", "failed start"],
)
def test_an_unlock_does_not_complete_the_disks(lines):
    report = analyzed(*lines)
    assert "incomplete-guest" in procedures(report)
    assert not is_started(report)
    assert not find_contradictions(report)


@pytest.mark.parametrize("kind", ["qmcreate", "qmrestore", "qmstart", "qmdestroy"])
def test_a_later_success_settles_it_unless_it_is_only_a_start(kind):
    report = analyzed(*broken_copy(), *REFUSED, *task(2000, kind, 100), *OTHER_ERROR)
    assert "incomplete-guest" not in procedures(report)
    assert ("started-after-failed-restore" in procedures(report)) is (kind == "qmstart")


def test_a_start_that_was_refused_during_a_restore_shows_no_lasting_lock():
    restore = failed(999, "qmrestore", "no such backup")
    report = analyzed(*restore, *failed(1000, "qmstart", "VM is locked (create)"))
    assert "incomplete-guest" not in procedures(report)


def test_every_check_of_a_task_list_counts_warnings_as_a_success():
    steps = [step for procedure in load_pack().procedures for step in procedure.steps]
    listings = [step for step in steps if any("pvenode task list" in command for command in step.commands)]
    about_success = [step for step in listings if "`OK`" in step.expect]
    assert len(about_success) >= 6
    assert [step.text for step in about_success if "`WARNINGS`" not in step.expect] == []


@pytest.mark.parametrize(("status", "is_repeated"), [("WARNINGS: 1", False), ("start failed: got timeout", True)])
def test_a_rollback_is_repeated_only_if_no_start_has_succeeded(status, is_repeated):
    rollback = failed(100, "qmrollback", "received interrupt")
    refused = failed(1000, "qmstart", "VM is locked (rollback)")
    report = analyzed(*rollback, *refused, *failed(2000, "qmstart", status), *OTHER_ERROR)
    assert ("incomplete-guest" in procedures(report)) is is_repeated


@pytest.mark.parametrize(
    ("error", "later", "is_incomplete"),
    [
        ("zfs error: cannot rollback 'tank/vm-100-disk-1': dataset is busy", (), True),
        ("command '/usr/bin/qemu-img snapshot -a old /a/vm-100-disk-1.qcow2' failed: exit code 1", (), True),
        ("zfs error: cannot rollback 'tank/vm-100-disk-1': dataset is busy", task(500, "qmrollback", 100), False),
        ("can't rollback, 'old' is not most recent snapshot on 'thin:vm-100-disk-0'", (), False),
        ("can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout", (), False),
    ],
    ids=["zfs", "qcow2", "repeated", "refused", "lock file"],
)
def test_a_rollback_that_fails_partway_is_unfinished_without_a_lock(error, later, is_incomplete):
    report = analyzed(*failed(100, "qmrollback", error), *later)
    assert ("incomplete-guest" in procedures(report)) is is_incomplete
    assert not is_started(report)
