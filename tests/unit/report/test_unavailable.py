"""The rows of "What was unavailable" join only the outages that one row describes truthfully."""

import pytest

from pveforensics.case import schema
from pveforensics.report.unavailable import list_unavailable


def outage(subject, first, last, **fields):
    end = f"2026-03-14T02:{last}.000Z" if last else None
    return schema.OutageRow(subject=subject, start=f"2026-03-14T02:{first}.000Z", end=end, **fields)


@pytest.mark.parametrize(("start", "rows"), [("10:20", 1), ("10:40", 2)])
def test_outages_that_follow_each_other_have_a_row_each(start, rows):
    outages = [outage("quorum:oak", "10:00", "10:30"), outage("quorum:elm", start, "11:10")]
    assert len(list_unavailable(outages)) == rows


def test_the_instance_of_a_unit_is_not_taken_for_its_node():
    (row,) = list_unavailable([outage("service:ceph-osd@7@oak", "10:00", "10:30")])
    assert {"ceph-osd@7", "oak"} <= set(row.what.split())


@pytest.mark.parametrize(("second", "rows"), [("101-0", 1), ("100-0", 2)])
def test_different_jobs_that_fail_in_turn_share_a_row(second, rows):
    outages = [outage("replication:100-0", "10:00", "10:00"), outage(f"replication:{second}", "10:04", "10:04")]
    assert len(list_unavailable(outages)) == rows


@pytest.mark.parametrize(("still_down", "is_named"), [(2, True), (6, False)])
def test_of_many_guests_the_worst_come_first_and_no_lesser_one_is_singled_out(still_down, is_named):
    brief = [outage(f"vm:{vmid}", "10:00", "11:00", duration_s=60) for vmid in range(100, 110)]
    longer = outage("vm:200", "10:00", "15:00", duration_s=300)
    lasting = [outage(f"vm:{300 + number}", "10:00", None, ongoing=True) for number in range(still_down)]
    rows = list_unavailable([*brief, longer, *lasting])
    assert [row.subjects[0] for row in rows] == ["vm:300", "vm:200", "vm:100"]
    assert ("200" in rows[1].what) is is_named
