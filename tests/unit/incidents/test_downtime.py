"""The impact table claims only the starts and durations that the logs show."""

import pytest
from small_cases import account, at, finding, interval, node, reset

from pveforensics.model import Course
from pveforensics.timebase import Meaning


def case_of(*more, end=800, **fields):
    fields = {"node_before": "alpha", "node_after": "beta", "planned": "no"} | fields
    return account(reset(), intervals=(interval("guest:vm:100", "down", 600, end, **fields), *more))


def test_an_order_to_start_is_not_a_restart():
    ordered = interval("guest:vm:100", "running", 800, None, node="beta", basis="handed_to_lrm")
    case = case_of(ordered, end_basis="handed_to_lrm", recovered_to="beta")
    assert (case.impact[0].restart, case.impact[0].recovered_to) == ("not_logged", "beta")
    assert "beta" in case.impact[0].text
    assert (case.impact[0].end, case.impact[0].total.seconds) == (None, None)
    assert [guest.state for guest in case.at_end.guests] == ["unknown"]


def test_a_lower_bound_begins_when_the_watchdog_must_have_fired():
    (row,) = case_of(meaning=Meaning.DETECTED, lag_s="60").impact
    assert (row.start.us, row.total.first.start_bound, row.total.seconds, row.total.bound) == (
        at(660).us,
        "latest",
        140,
        "at_least",
    )


def test_a_guest_known_only_from_its_autostart_has_no_exact_downtime():
    (row,) = case_of(meaning=Meaning.LAST_LINE, presumed="yes").impact
    assert (row.total.first.start_bound, row.total.bound) == ("earliest", "at_most")


def test_a_guest_that_kept_running_on_its_old_node_was_not_down():
    assert not case_of(interval("guest:vm:100@beta", "doubled", 800, None, other="alpha")).impact


def test_a_guest_whose_end_is_logged_is_not_merely_presumed_down():
    down = interval("guest:vm:100", "down", 600, None, node_before="alpha", planned="no", state="killed", lag_s="0")
    failure = finding(class_="resource_exhaustion", guests=("vm:100",), course=Course.EVENT, end=600)
    (row,) = account(failure, intervals=[down]).impact
    assert row.text.startswith("Down")


def test_a_presumed_downtime_is_presumed_in_the_table_the_impact_and_the_status():
    gone = interval("node:alpha", "unreachable", 600, None, manner="vanished")
    down = interval("guest:vm:100", "down", 600, None, node_before="alpha", planned="no", state="fence", lag_s="60")
    lost = finding(class_="node_lost", guests=("vm:100",), end=None)
    case = account(lost, intervals=[gone, down], nodes=[node("alpha", log_end=600)])
    assert (case.impact[0].effect, case.impact[0].presumed) == ("down", True)
    for text in (case.impact[0].text, case.summary.headline, case.at_end.statement):
        assert "presumably" in text.lower()


@pytest.mark.parametrize(("lost_at", "duration_s"), [(3550, None), (3500, 40)])
def test_a_presumed_downtime_does_not_count_the_time_until_the_watchdog_fires(lost_at, duration_s):
    gone = interval("node:alpha", "unreachable", lost_at, None, manner="vanished")
    down = interval("guest:vm:100", "down", lost_at, None, node_before="alpha", planned="no", state="fence", lag_s="60")
    lost = finding(class_="node_lost", guests=("vm:100",), start=lost_at, end=None)
    (row,) = account(lost, intervals=[gone, down], nodes=[node("alpha", log_end=lost_at)]).impact
    assert (row.ongoing, row.total.seconds) == (True, duration_s)
