"""A failed assertion of QEMU does not name its VM, but the ID of the process does."""

import pytest
from support.bundles.repair_logs import RepairLog

ASSERTION = "kvm: ../block/io.c:1954: bdrv_co_write_req_prepare: Assertion `!(bs->open_flags & 2)' failed."


@pytest.mark.parametrize(("pid", "crashed"), [(4100, ["vm:100"]), (4101, ["vm:101"]), (4102, [])])
def test_of_two_vms_that_end_only_the_one_that_logged_the_assertion_crashed(pid, crashed):
    log = RepairLog()
    log.say(400, f"QEMU[{pid}]: {ASSERTION}")
    for vmid in (100, 101):
        log.task(20, "qmstart", vmid)
        log.say(20, f"pvedaemon[801]: VM {vmid} started with PID 4{vmid}.")
        log.say(401, f"qmeventd[81]: Starting cleanup for {vmid}")
    downtimes = (interval for interval in log.analyze().history.intervals if interval.state == "down")
    assert [down.guest for down in downtimes if down.fields["state"] == "crashed"] == crashed
