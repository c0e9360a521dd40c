"""The rows of the impact table join only the outages that one row describes truthfully."""

import pytest

from pveforensics.case import schema
from pveforensics.report.unavailable import list_unavailable, write_rows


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


@pytest.mark.parametrize(("still_down", "is_named"), [(2, True), (9, False)])
def test_of_many_guests_the_worst_come_first_and_no_lesser_one_is_singled_out(still_down, is_named):
    brief = [outage(f"vm:{vmid}", "10:00", "11:00", duration_s=60) for vmid in range(100, 110)]
    longer = outage("vm:200", "10:00", "15:00", duration_s=300)
    lasting = [outage(f"vm:{300 + number}", "10:00", None, ongoing=True) for number in range(still_down)]
    rows = list_unavailable([*brief, longer, *lasting])
    assert [row.subjects[0] for row in rows] == ["vm:300", "vm:200", "vm:100"]
    assert ("200" in rows[1].what) is is_named


def test_a_guest_comes_first_and_has_its_periods_and_its_lost_data_once():
    outages = [
        outage("node:oak", "10:00", "11:00"),
        outage("vm:100", "10:00", "12:00"),
        outage("vm:100", "20:00", "22:00"),
    ]
    rows = list_unavailable(outages, [schema.ImpactRow(guest="vm:100", effect="down", data_age_s=300)])
    assert [(*row.subjects, row.data_loss) for row in rows] == [
        ("vm:100", ""),
        ("vm:100", "Up to 5 min"),
        ("node:oak", ""),
    ]


def test_a_guest_without_a_known_outage_keeps_its_row():
    (row,) = list_unavailable([], [schema.ImpactRow(guest="vm:100", text="Start failed")])
    assert (row.what, row.effect) == ("VM 100", "Start failed")


@pytest.mark.parametrize(
    ("subject", "fields", "effect"),
    [
        ("storage:lvm@oak", {"effect": "unreachable", "condition": "full"}, "Full"),
        ("storage:nas@oak", {"effect": "unreachable", "condition": "of a later release"}, "Unreachable"),
        ("node:oak", {"effect": "unreachable", "condition": "left_cluster"}, "Cut off from the cluster"),
        ("vm:100", {"effect": "down", "during_repair": True}, "Down during the outage"),
    ],
)
def test_the_effect_is_the_most_exact_one(subject, fields, effect):
    assert [row.effect for row in list_unavailable([outage(subject, "10:00", "11:00", **fields)])] == [effect]


@pytest.mark.parametrize("subject", ["vm:100", "storage:nas@oak"])
def test_a_row_of_many_periods_does_not_read_as_one(subject):
    flaps = [outage(subject, f"{minute}:00", f"{minute}:30", duration_s=30) for minute in range(10, 50)]
    (row,) = list_unavailable(flaps)
    assert (row.effect, row.duration) == ("Failing 40 times", "20 min in all")


def test_the_durations_of_a_table_have_the_same_units():
    outages = [
        outage("node:oak", "10:00", "11:52", duration_s=112),
        outage("node:elm", "20:00", "22:18", duration_s=138),
    ]
    assert [row.duration for row in list_unavailable(outages)] == ["1 min 52 s", "2 min 18 s"]


def test_the_planned_stops_before_an_outage_share_a_row():
    guests = ("vm:100", "vm:101")
    outages = [outage(guest, "10:00", "11:00", planned=True) for guest in guests]
    outages += [outage(guest, "11:00", "20:00") for guest in guests]
    rows = list_unavailable(outages, [schema.ImpactRow(guest=guest, effect="down") for guest in guests])
    assert [(row.subjects, row.is_planned) for row in rows] == [
        (guests[:1], False),
        (guests[1:], False),
        (guests, True),
    ]


def test_the_released_keyword_for_a_doubtful_stop_still_works():
    stops = [outage("vm:100", "10:00", "11:00", effect="down", planned=True)]
    (row,) = list_unavailable(stops, may_be_mistake=True)
    assert row.effect == list_unavailable(stops, is_planned_work=False)[0].effect != list_unavailable(stops)[0].effect
    assert write_rows(row.totals, may_be_mistake=True)[0].effect == row.effect
