"""Measured rows confirm a ticket if they fit its time, and a reported row has only the time that they leave open."""

import pytest

from pveforensics.incidents.tickets.matching import TicketVerdict, match_ticket
from pveforensics.model import OutageRow
from pveforensics.model.tickets import Ticket, TrafficFall
from pveforensics.timebase import MINUTE, Instant

BASE = 30_000_000
END_OF_LOGS = 3000


def at(minute):
    return None if minute is None else Instant((BASE + minute) * MINUTE)


def row(start, end=None, **fields):
    return OutageRow("vm:100", "down", "logged", at(start), at(end), **fields)


def match(start, end, *rows, fall=None):
    return match_ticket(Ticket("vm:100", at(start), at(end), fall), rows, at(END_OF_LOGS))


def periods(rows):
    return [(each.start, each.end) for each in rows]


@pytest.mark.parametrize(
    ("measured", "verdict"),
    [
        (row(100, 110), TicketVerdict.CONFIRMED),
        (row(100, 109), TicketVerdict.SHORTER_FAILURE),
        (row(70, 85), TicketVerdict.CONFIRMED),
        (row(70, 84), TicketVerdict.UNCONFIRMED),
        (row(121, 200), TicketVerdict.UNCONFIRMED),
        (row(105, ongoing=True), TicketVerdict.CONFIRMED),
        (row(100, 115, planned=True), TicketVerdict.CONFIRMED),
        (row(70, 99, planned=True), TicketVerdict.UNCONFIRMED),
        (row(20), TicketVerdict.UNCONFIRMED),
    ],
    ids=["half", "less", "late", "too late", "afterward", "ongoing", "stop", "earlier stop", "end unknown"],
)
def test_a_row_confirms_a_ticket_if_it_has_half_the_length_and_ended_at_most_15_minutes_before(measured, verdict):
    result = match(100, 120, measured)
    assert result.verdict is verdict
    assert bool(result.reported) is (verdict is not TicketVerdict.CONFIRMED)


def test_the_time_beside_a_shorter_failure_is_only_reported():
    result = match(100, 160, row(120, 130))
    assert periods(result.reported) == [(at(100), at(120)), (at(130), at(160))]
    assert {each.basis for each in result.reported} == {"reported"}


@pytest.mark.parametrize(("end_bound", "rest"), [("exact", [(at(101), at(160))]), ("earliest", [])])
def test_a_failure_without_a_known_end_leaves_no_time_to_a_ticket(end_bound, rest):
    assert periods(match(100, 160, row(100, 101, end_bound=end_bound)).reported) == rest


@pytest.mark.parametrize("seconds", [20, 70])
def test_a_restart_in_or_after_the_last_stated_minute_confirms_nothing(seconds):
    restart = OutageRow("vm:100", "down", "logged", at(101).plus(seconds), at(103), planned=True)
    assert match(100, 101, restart).verdict == TicketVerdict.UNCONFIRMED


@pytest.mark.parametrize("end", [130, None])
def test_a_reboot_during_a_ticket_is_only_a_step(end):
    reboot = row(110, 111, planned=True)
    result = match(100, end, reboot)
    assert result.verdict == TicketVerdict.UNCONFIRMED
    assert periods(result.reported) == [(at(100), at(110)), (at(111), at(end))]


def test_a_short_stop_confirms_a_ticket_that_begins_in_it():
    assert match(101, None, row(100, 103, planned=True)).verdict is TicketVerdict.CONFIRMED


def test_a_stop_that_ended_in_the_minute_of_a_ticket_confirms_it():
    ticket = Ticket("vm:100", at(103).plus(40))
    stop = row(100, 103, planned=True)
    assert match_ticket(ticket, [stop], at(END_OF_LOGS)).verdict is TicketVerdict.CONFIRMED
    assert match(104, None, stop).earlier == [stop]


def test_without_an_end_the_row_lasts_at_least_until_the_end_of_the_logs():
    (reported,) = match(END_OF_LOGS - 10, None).reported
    assert (reported.ongoing, reported.duration_s, reported.bound) == (True, 600, "at_least")


def test_without_a_time_an_open_row_goes_before_the_last_failure_and_that_before_a_stop():
    failure, stop, lasting = row(2000, 2005), row(2500, 2600, planned=True), row(2900, ongoing=True)
    assert match(None, None, failure, stop, lasting).measured == [lasting]
    assert match(None, None, failure, stop).measured == [failure]
    assert match(None, None, stop).measured == [stop]


def test_without_a_time_an_outage_of_an_earlier_day_is_not_the_one_that_is_meant():
    result = match(None, None, row(100, 200))
    (reported,) = result.reported
    assert result.verdict is TicketVerdict.UNCONFIRMED
    assert (reported.start, reported.start_bound, reported.duration_s) == (at(END_OF_LOGS), "latest", None)


def test_a_fall_of_traffic_dates_a_ticket_without_confirming_it():
    result = match(100, 120, fall=TrafficFall(at(97), at(118), 5000))
    assert result.verdict is TicketVerdict.UNCONFIRMED
    assert [(each.start, each.end, each.bound) for each in result.reported] == [(at(97), at(118), "about")]


@pytest.mark.parametrize(
    ("subject", "measured", "is_about"),
    [
        ("storage:nas", "storage:nas@alpha", True),
        ("storage:nas@beta", "storage:nas@alpha", False),
        ("web:alpha", "service:pveproxy@alpha", True),
        ("web:alpha", "service:pveproxy@beta", False),
        ("node:alpha", "quorum:alpha", True),
        ("vm:100", "backup:vm:100", False),
    ],
)
def test_a_ticket_is_about_the_rows_that_its_author_cannot_tell_apart(subject, measured, is_about):
    assert Ticket(subject).is_about(measured) is is_about


@pytest.mark.parametrize(("incident", "verdict"), [(None, TicketVerdict.UNCONFIRMED), ("i-1", TicketVerdict.CONFIRMED)])
def test_a_restart_of_seconds_confirms_a_later_ticket_only_if_a_failure_caused_it(incident, verdict):
    restart = OutageRow("vm:100", "down", "logged", at(98), at(98).plus(9), incident=incident)
    assert match(100, 100, restart).verdict is verdict
