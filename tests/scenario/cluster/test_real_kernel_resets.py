"""On a real kernel, which loses its unwritten log lines, a fence is told apart from a panic and a power loss."""

from datetime import datetime

import pytest
from support.checks.case_facts import leading_rows, main_failure
from support.shared_cases import recording_case

from pveforensics.timebase import SECOND

FENCES = ("softdog-after-lost-link", "softdog-lines-lost", "softdog-after-hung-lrm")
CRASHES = ("member-panics", "member-loses-power")


def rules_in(name):
    return {finding.rule for finding in recording_case(name).findings}


@pytest.mark.parametrize("name", FENCES)
def test_a_reset_by_softdog_is_a_fence(name):
    assert main_failure(recording_case(name)).rule == "self-fence"


@pytest.mark.parametrize("name", CRASHES)
def test_a_panic_or_power_loss_is_no_fence_although_ha_recovered_a_guest(name):
    assert main_failure(recording_case(name)).rule == "boot-without-shutdown"
    assert "self-fence" not in rules_in(name)


def test_only_the_fence_after_a_lost_link_has_a_loss_of_quorum():
    assert ["lost-quorum" in rules_in(name) for name in FENCES] == [True, True, False]


@pytest.mark.parametrize(("name", "died_at"), [("member-panics", "06:42:19"), ("member-loses-power", "06:43:12")])
def test_the_peers_date_a_crash_whose_last_minute_of_logs_is_lost(name, died_at):
    (row,) = (row for row in leading_rows(recording_case(name)) if row.subject == "vm:101")
    measured = datetime.fromisoformat(f"2027-01-03T{died_at}Z")
    assert row.start_us / SECOND == pytest.approx(measured.timestamp(), abs=5)


@pytest.mark.parametrize(
    ("name", "ran_at"),
    [("softdog-lines-lost", "06:48:07"), ("member-panics", "06:46:56"), ("member-loses-power", "06:51:40")],
)
def test_a_slow_start_at_boot_ends_a_downtime_when_the_container_runs(name, ran_at):
    (row,) = (row for row in leading_rows(recording_case(name)) if row.subject == "ct:102")
    measured = datetime.fromisoformat(f"2027-01-03T{ran_at}Z")
    assert row.end_us / SECOND == pytest.approx(measured.timestamp(), abs=2)


@pytest.mark.parametrize(("name", "is_close"), [("softdog-lines-lost", False), ("softdog-after-lost-link", True)])
def test_a_log_that_ends_before_the_watchdog_was_due_does_not_date_the_reset(name, is_close):
    (row,) = (row for row in leading_rows(recording_case(name)) if row.subject == "node:pve3")
    assert (row.start_bound, row.start_close) == ("earliest", is_close)
