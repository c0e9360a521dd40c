"""The sum of the rows, and the words that hold for each of several subjects."""

import pytest

from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.totals import sum_by_subject, sum_rows
from pveforensics.model import OutageRow
from pveforensics.timebase import parse_moment

START = parse_moment("2026-03-14T02:00:00Z")


def row(subject, first_s, last_s, effect="down", **fields):
    return OutageRow(
        subject, effect, "logged", START.plus(first_s), START.plus(last_s), duration_s=last_s - first_s, **fields
    )


def test_successive_states_are_one_period_and_pauses_do_not_count():
    (guest,) = sum_rows([row("vm:100", 0, 300, "hung"), row("vm:100", 300, 360), row("vm:100", 900, 960)]).guests
    assert (len(guest.periods), guest.seconds) == (2, 420)


@pytest.mark.parametrize(("failing_s", "words"), [((12, 95), "95 s"), ((200, 210), "104 s in all")])
def test_the_time_in_which_two_states_overlap_counts_once(failing_s, words):
    service = "service:pve-cluster@oak"
    assert describe_length(sum_by_subject([row(service, 0, 94), row(service, *failing_s, "failing")])) == words


def test_the_guests_of_a_reboot_delay_the_end_but_are_not_counted():
    totals = sum_rows([row("vm:100", 0, 600), row("vm:101", 500, 700, during_repair=True)])
    assert ([guest.first.subject for guest in totals.guests], totals.end) == (["vm:100"], START.plus(700))


def test_the_last_error_is_no_end():
    assert sum_rows([row("storage:nas@oak", 0, 600, end_bound="earliest")]).end is None


@pytest.mark.parametrize(
    ("lengths", "words"),
    [
        ({420: "exact", 600: "exact"}, "7 to 10 min"),
        ({595: "exact", 600: "about"}, "about 10 min"),
        ({420: "at_least", 600: "exact"}, "at least 7 min"),
        ({420: "exact", 600: "at_most"}, "up to 10 min"),
        ({420: "at_least", 600: "at_most"}, ""),
    ],
)
def test_a_common_duration_holds_for_each_guest(lengths, words):
    rows = [row(f"vm:{seconds}", 0, seconds, bound=bound) for seconds, bound in lengths.items()]
    assert describe_length(sum_rows(rows).guests) == words
