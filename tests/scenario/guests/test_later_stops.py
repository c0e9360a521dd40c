"""The purpose of a stop, and the fix before a start by a timer."""

import pytest
from support.bundles.repair_logs import TOO_MANY_CORES, RepairLog, failed_start
from support.checks.case_facts import leading_incident

from pveforensics.model.actions import TIMER
from pveforensics.model.response import ActionResult


@pytest.mark.parametrize(("mode", "kind"), [("stop", "backup"), (None, "stop")])
def test_a_stop_is_for_a_backup_only_within_its_run(mode, kind):
    log = failed_start()
    if mode:
        log.say(995, f"pvescheduler[950]: INFO: starting new backup job: vzdump 100 --mode {mode}")
        log.say(996, "pvescheduler[950]: INFO: Starting Backup of VM 100 (qemu)")
        log.say(1030, "pvescheduler[950]: VM 100 started with PID 4242.")
        log.say(1100, "pvescheduler[950]: INFO: Finished Backup of VM 100 (00:01:44)")
    else:
        log.task(1030, "qmstart", 100)
    log.task(1000, "qmshutdown", 100, "root@pam", program="qm")
    assert log.analyze().guest_outages[-1].kind_of_stop == kind


@pytest.mark.parametrize(("options", "is_fix"), [("-cores 2", True), ("-description later", False)])
def test_an_edit_that_fits_the_error_is_the_fix_although_a_timer_started_the_guest(options, is_fix):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.update(900, 100, options)
    log.say(910, "systemd[1]: Started start-lab.timer.")
    log.say(959, "systemd[1]: Starting start-lab.service...")
    log.task(960, "qmstart", 100, "root@pam", program="qm")
    log.say(961, "systemd[1]: Finished start-lab.service.")
    steps = leading_incident(log.analyze()).response
    assert [step.actor for step in steps if step.result == ActionResult.ENDED] == [TIMER]
    assert any(step.result == ActionResult.PREPARED for step in steps) is is_fix
