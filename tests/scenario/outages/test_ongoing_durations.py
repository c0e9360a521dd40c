"""The duration of an ongoing outage is only an upper limit if its start is the earliest possible one."""

from support.checks.case_facts import leading_impact, leading_rows
from support.shared_cases import recording_case


def test_ongoing_outage_from_its_earliest_start_has_an_upper_limit():
    case = recording_case("nas-boots-after-node")
    for rows in (leading_rows(case), [guest.total.last for guest in leading_impact(case).values()]):
        assert [(row.start_bound, row.bound) for row in rows if row.ongoing] == [("earliest", "at_most")]


def test_ongoing_outage_from_a_logged_start_has_a_lower_limit():
    case = recording_case("storage-only-disabled")
    assert {row.bound for row in leading_rows(case) if row.ongoing and row.duration_s} == {"at_least"}
