"""A request explains a stop only if the guest was running until then."""

import pytest
from support.bundles.task_logs import TaskLog, downtimes_of

CLEANUP = "qmeventd[998]: Starting cleanup for 100"
SCOPE_ENDED = "systemd[1]: 100.scope: Deactivated successfully."


def stopped_and_started(end, ended):
    log = TaskLog()
    log.run(20, 22, "qmstart", 100)
    log.say(ended, end)
    log.run(400, 404, "qmstop", 100)
    log.run(500, 502, "qmstart", 100)
    return log.analyze()


@pytest.mark.parametrize("end", [CLEANUP, SCOPE_ENDED])
@pytest.mark.parametrize("died", [200, 390])
def test_a_stop_of_a_vm_that_had_died_hides_no_outage(end, died):
    found = stopped_and_started(end, died)
    assert downtimes_of(found) == [(died, 502, False)]
    assert found.summary.status == "recovered"


@pytest.mark.parametrize(("end", "since"), [(CLEANUP, 402), (SCOPE_ENDED, 404)])
def test_a_stop_explains_the_end_that_follows_it(end, since):
    assert downtimes_of(stopped_and_started(end, 402)) == [(since, 502, True)]
