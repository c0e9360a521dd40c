"""A task or process that may be writing to the disks of a guest is not stopped."""

import pytest
from support.bundles.storage_logs import END, FILES, NODE, analyzed, task

CONFIG = f"{NODE}/qemu-server/100.conf"
TIMEOUT = "pvestatd[18]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - got timeout"
SILENCE = [(second, TIMEOUT) for second in range(END - 880, END + 1, 20)]
LOCK_FILE = "/var/lock/qemu-server/lock-100.conf"


def advice(report):
    return " ".join(f"{step.remedy.text} {step.remedy.caution} {step.remedy.command}" for step in report.steps)


@pytest.mark.parametrize("lock", ["", "lock: snapshot-delete\n"], ids=["unlocked", "locked"])
def test_a_vm_that_works_on_a_snapshot_is_waited_for(lock):
    start, (_, end) = task(END - 900, "qmdelsnapshot", 100)
    error = "VM 100 qmp command 'blockdev-snapshot-delete-internal-sync' failed - got timeout"
    report = analyzed(
        start, (END - 300, end.removesuffix("OK") + error), *SILENCE, files={CONFIG: lock + FILES[CONFIG]}
    )
    assert "Do not stop, reset or unlock VM 100" in advice(report)
    assert "qm status 100 --verbose" in advice(report)
    assert "stop the VM" not in advice(report)
    assert not any(step.command == "qm unlock 100" for repair in report.repairs for step in repair.steps)


def test_a_vm_that_hangs_without_a_snapshot_is_restarted():
    report = analyzed(*SILENCE)
    assert "stop the VM and start it again" in advice(report)
    assert "snapshot operation" not in advice(report)


def test_only_the_holder_of_the_lock_file_is_stopped_and_only_after_a_check():
    timeouts = [(END - ago, f"pvedaemon[80]: can't lock file '{LOCK_FILE}' - got timeout") for ago in (60, 40, 20)]
    check, fix = (step.remedy for step in analyzed(*timeouts).steps if step.remedy.step in ("look", "press"))
    assert LOCK_FILE in check.command
    assert fix.follows_check
    assert "restore that storage" in fix.text
    assert "Do not stop a restore, rollback, migration, disk move or snapshot task" in fix.caution
