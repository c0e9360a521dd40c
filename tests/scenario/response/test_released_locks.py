"""A stop gets the credit for a released lock only if the shutdown task was still waiting for the guest."""

import pytest
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import leading_incident

TIMEOUT = "can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout"


@pytest.mark.parametrize(("shutdown_end", "is_credited"), [(602, True), (600, False), (700, False)])
def test_the_stop_that_ends_a_waiting_shutdown_is_the_fix(shutdown_end, is_credited):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(200, "qmshutdown", 100)
    log.say(shutdown_end, log.lines.pop()[1])
    log.task(300, "qmstop", 100, status=TIMEOUT)
    log.task(600, "qmstop", 100)
    log.task(720, "qmstart", 100)
    steps = leading_incident(log.analyze()).response
    credited = [step.at.seconds_since(START) for step in steps if step.result == "prepared"]
    assert credited == [600] * is_credited
