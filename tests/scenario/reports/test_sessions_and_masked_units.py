"""A harmless line of systemd does not head a report, and a stopped daemon does, also without its description."""

from pathlib import Path

import pytest
from support.checks.case_facts import missing_from
from support.shared_cases import shared_case

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-3"


def headline_of(name):
    return shared_case(EPISODES / name / "cluster.tgz").summary.headline


@pytest.mark.parametrize("name", ["06-node-rebooted-in-maintenance-mode", "21-disk-grown-and-test-vm-retired"])
def test_a_user_session_that_ended_slowly_is_no_failure(name):
    assert missing_from(headline_of(name), "No failure was found", "user@0") == ["user@0"]


def test_a_daemon_that_was_masked_and_stopped_is_an_outage():
    headline = headline_of("25-pvedaemon-left-masked")
    assert missing_from(headline, "pvedaemon on virt01 was stopped", "No failure") == ["No failure"]
