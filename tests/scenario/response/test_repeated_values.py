"""An edit that sets the value which an option already has is no step."""

import pytest
from support.bundles.repair_logs import START, failed_start
from support.checks.case_facts import leading_incident


@pytest.mark.parametrize(("earlier", "is_listed"), [("-vcpus 4", False), ("-vcpus 6", True)])
def test_an_edit_is_listed_only_if_it_changed_the_value(earlier, is_listed):
    log = failed_start()
    log.update(50, 100, earlier)
    log.update(500, 100, "-vcpus 4")
    log.task(520, "qmstart", 100, status="MAX 2 vcpus allowed per VM on this node")
    seconds = [step.at.seconds_since(START) for step in leading_incident(log.analyze()).response]
    assert (500 in seconds) is is_listed
    assert 900 in seconds
