"""A successful start on another node ends the outage of a guest of which only failed starts are known."""

from support.checks.case_facts import leading_impact, time_of_day
from support.shared_cases import recording_case


def test_outage_lasts_at_least_from_first_failed_start_to_start_on_other_node():
    case = recording_case("link-flaps-then-stays-down")
    row = next(row for row in case.outages if row.subject == "vm:102")
    assert (time_of_day(row.start), time_of_day(row.end)) == ("13:23:58", "13:25:56")
    assert (row.start_bound, row.bound) == ("latest", "at_least")


def test_known_start_of_downtime_is_kept():
    row = leading_impact(recording_case("ha-moves-vm-without-disk"))["vm:1103"]
    assert row.total.first.start_bound != "latest"
    assert row.total.bound != "at_least"


def test_failed_start_without_later_success_has_no_end():
    row = leading_impact(recording_case("iso-deleted"))["vm:101"]
    assert row.ongoing
    assert row.end is None
