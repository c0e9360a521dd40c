"""A guest whose start failed is still down, unless it came up later without a start task."""

import pytest
from support.bundles.task_logs import UNIT, TaskLog
from support.checks.case_facts import guests_out

FORWARDING = "kernel: vmbr0: port 2(veth200i0) entered forwarding state"
DISABLED = "kernel: vmbr0: port 2(veth200i0) entered disabled state"


@pytest.mark.parametrize(
    ("kind", "vmid", "lines", "is_down"),
    [
        ("vzstart", 200, [], True),
        ("vzstart", 200, [(201, FORWARDING), (204, DISABLED)], True),
        ("vzstart", 200, [(400, FORWARDING)], False),
        ("vzstart", 200, [(400, f"systemd[1]: Started {UNIT} - PVE LXC Container: 200.")], False),
        ("qmstart", 100, [(400, "pvedaemon[26]: VM 100 started with PID 2708.")], False),
    ],
    ids=["no sign", "port of the failed start", "lxc-start", "systemctl", "rollback with RAM"],
)
def test_a_later_process_ends_the_claim_that_a_guest_is_down(kind, vmid, lines, is_down):
    log = TaskLog()
    log.run(200, 203, kind, vmid, "start failed")
    for second, text in lines:
        log.say(second, text)
    assert any(row.ongoing for row in log.analyze().outages) is is_down


@pytest.mark.parametrize(("status", "is_down"), [("OK", False), ("migration aborted", True)])
def test_a_guest_that_moved_on_after_a_failed_start_may_be_running_there(status, is_down):
    log = TaskLog()
    log.others["alpha/etc/pve/nodes/alpha/qemu-server/100.conf"] = ""
    log.run(10, 12, "qmstart", 100)
    log.run(100, 110, "qmshutdown", 100)
    log.run(200, 202, "qmstart", 100, "start failed: QEMU exited with code 1")
    log.run(300, 302, "qmigrate", 100, status)
    assert bool(guests_out(log.analyze())) is is_down
