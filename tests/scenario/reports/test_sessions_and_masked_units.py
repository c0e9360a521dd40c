"""What the end of a session and the stop of a masked unit mean for a report."""

from pathlib import Path

import pytest
from support.checks.case_facts import list_text, missing_from
from support.shared_cases import shared_case

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-3"


def case_of(name):
    return shared_case(EPISODES / name / "cluster.tgz")


def headline_of(name):
    return case_of(name).summary.headline


@pytest.mark.parametrize("name", ["06-node-rebooted-in-maintenance-mode", "21-disk-grown-and-test-vm-retired"])
def test_a_user_session_that_ended_slowly_is_no_failure(name):
    assert missing_from(headline_of(name), "No failure was found", "user@0") == ["user@0"]


def test_a_daemon_that_was_masked_and_stopped_is_an_outage():
    headline = headline_of("25-pvedaemon-left-masked")
    assert missing_from(headline, "pvedaemon on virt01 was stopped", "No failure") == ["No failure"]


def test_a_session_is_named_only_while_it_was_open():
    rows = list_text(case_of("01-second-disk-skips-replication")).splitlines()
    (start,) = (row for row in rows if "VM 220 was started on osk-n3 through HA" in row)
    assert "logged in" not in start
    assert "while root was logged in" in list_text(case_of("25-pvedaemon-left-masked"))
