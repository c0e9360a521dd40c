"""The rows of "What was unavailable" join only the outages that one row describes truthfully."""

import pytest

from pveforensics.case import schema
from pveforensics.report.unavailable import list_unavailable


def outage(subject, first, last):
    return schema.OutageRow(subject=subject, start=f"2026-03-14T02:{first}.000Z", end=f"2026-03-14T02:{last}.000Z")


@pytest.mark.parametrize(("start", "rows"), [("10:20", 1), ("10:40", 2)])
def test_outages_that_follow_each_other_have_a_row_each(start, rows):
    outages = [outage("quorum:oak", "10:00", "10:30"), outage("quorum:elm", start, "11:10")]
    assert len(list_unavailable(outages)) == rows


def test_the_instance_of_a_unit_is_not_taken_for_its_node():
    (row,) = list_unavailable([outage("service:ceph-osd@7@oak", "10:00", "10:30")])
    assert {"ceph-osd@7", "oak"} <= set(row.what.split())
