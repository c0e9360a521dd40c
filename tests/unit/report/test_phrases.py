"""Times in words: the same on every clock, whichever way is the quicker one to write them."""

import datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from pveforensics.report import phrases

EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)


@given(st.integers(-(2 * 10**15), 8 * 10**15))
def test_a_stamp_is_the_clock_of_utc_cut_after_its_seconds(us):
    assert phrases.stamp_words(us) == f"{EPOCH + datetime.timedelta(microseconds=us):%Y-%m-%d %H:%M:%S}"


@given(st.integers(-62 * 10**15, 253 * 10**15), st.sampled_from(["Z", "+00:00", "+05:30", "-03:30"]))
def test_the_moment_of_a_text_is_exact_to_the_microsecond(us, offset):
    written = (EPOCH + datetime.timedelta(microseconds=us)).replace(tzinfo=None)
    ahead = datetime.datetime.fromisoformat(f"2000-01-01T00:00:00{offset}").utcoffset()
    assert phrases.time_us(written.isoformat() + offset) == us - ahead // datetime.timedelta(microseconds=1)


@pytest.mark.parametrize(
    ("zone", "label", "time"),
    [
        ("-04:00", "UTC-4", "08:00"),
        ("+05:30", "UTC+5:30", "17:30"),
        ("America/New_York", "New York", "08:00"),
        ("EST5EDT", "EST/EDT", "08:00"),
    ],
)
def test_a_clock_goes_by_an_offset_where_no_zone_is_named(zone, label, time):
    clock = phrases.WallClock(zone)
    assert (clock.label, clock.time(phrases.time_us("2026-07-01T12:00:00Z"))) == (label, time)


def test_ranks_follow_the_scale_and_a_word_of_another_version_is_the_least():
    assert [phrases.criticality_rank(word) for word in ("info", "low", "medium", "high", "catastrophic")] == [
        0,
        1,
        2,
        3,
        4,
    ]
    assert phrases.criticality_rank("apocalyptic") == 0


def test_sentences_tell_the_time_of_the_wall_clock_as_people_say_it():
    berlin, noon = phrases.WallClock("Europe/Berlin"), phrases.time_us("2026-03-14T12:00:00Z")
    told = phrases.in_local_time(
        "It froze at 2026-03-13 23:30:00 UTC, until 2026-03-14 01:00:00 UTC, and ended at 02:00:05 UTC.", berlin, noon
    )
    assert told == "It froze on 14 March at 00:30:00, until 14 March, 02:00:00, and ended at 03:00:05."
