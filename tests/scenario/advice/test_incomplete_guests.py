"""A guest whose import or restore broke off is not started, whether or not it still has its lock."""

import pytest
from support.bundles.storage_logs import FILES, NODE, analyzed, procedures, task
from support.checks.invariants import find_contradictions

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
def test_a_later_success_settles_it(kind):
    report = analyzed(*broken_copy(), *REFUSED, *task(2000, kind, 100), *OTHER_ERROR)
    assert "incomplete-guest" not in procedures(report)


def test_a_start_that_was_refused_during_a_restore_shows_no_lasting_lock():
    restore = failed(999, "qmrestore", "no such backup")
    report = analyzed(*restore, *failed(1000, "qmstart", "VM is locked (create)"))
    assert "incomplete-guest" not in procedures(report)
