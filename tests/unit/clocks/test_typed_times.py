"""Times as people type them, and as reports print them."""

import datetime as dt
import random

import pytest

from pveforensics.clocks.dating.window import check_incident_time, check_window, parse_incident_time, parse_window
from pveforensics.errors import UsageError
from pveforensics.model import Options, WallClock
from pveforensics.model.wording import full_time_words
from pveforensics.report.clock import ReportClock
from pveforensics.timebase import Instant, load_zone


def utc(text):
    return Instant.of_datetime(dt.datetime.fromisoformat(f"2026-{text}Z"))


FIRST, LAST = utc("11-20T03:00"), utc("12-27T12:22")
"""The logs end on a Sunday."""

FORMS = {
    "12-25T21:00": """Friday 22:00|fri 10pm|last Friday at 10 p.m.|22:00 on Friday|Friday 22|2 days ago 22:00|25.12. 22:00
        |25.12.2026 22.00|12/25/26 10:00 PM|Dec 25 2200|Dec 25 22|25th of December, 22 o'clock|Fri Dec 25 22:00:00 CET 2026
        |Fri, 25 Dec 2026 22:00:00 +0100 (CET)|20261225T210000Z|2026-12-25T16:00-05:00|2026/12/25 22:00|@1798232400
        |25-Dec-2026 22:00|25. Dec 22h00|Friday 4pm EST""",
    "12-27T08:52": """09:52 CET|09:52 cet|09:52 UTC+1|08:52Z|03:52 GMT-5|14:22 UTC+5:30|09:52 +01:00|9.52|0952|9.52am
        |17:52 Asia/Tokyo|Sunday 09:52|this morning at 9:52|-3h30m|3 hours 30 minutes ago|09:52 (08:52 UTC)|22:52 UTC-10""",
    "12-26T22:00": "last night 23:00|23:00 yesterday|yesterday 11pm",
    "12-03T21:00": "03.12.2026 22:00|12/03/2026 22:00|3/12 22:00",
    "12-20T11:00": "last Sunday noon",
    "12-20T21:00": "Sunday 22:00",
    "12-27T12:22": "now",
    "12-27T23:00": "Dec 28",
}
ZONES = """UTC Europe/Berlin Europe/London Europe/Dublin America/Chicago America/St_Johns America/Sao_Paulo Asia/Kolkata
    Asia/Kathmandu Asia/Shanghai Asia/Manila Australia/Sydney Pacific/Auckland Pacific/Guam +01:00 -03:30"""


def read_back(text, zone="Europe/Berlin", first=FIRST, last=LAST):
    """Return what `--at`, `--since` and `--until` make of a text, after the checks that precede an analysis."""
    options = Options(since=text, until=text)
    check_incident_time(text)
    check_window(options)
    moments = (
        parse_incident_time(text, last, WallClock(zone), first),
        *parse_window(options, last, load_zone(zone), first),
    )
    return {moment.iso() for moment in moments}


@pytest.mark.parametrize(("meant", "text"), [(at, text.strip()) for at in FORMS for text in FORMS[at].split("|")])
def test_a_typed_time_means_what_people_mean(meant, text):
    assert read_back(text) == {utc(meant).iso()}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("03.04.2026", "Use '4 Mar 2026 00:00:00 CET' or '3 Apr 2026 00:00:00 CEST'"),
        ("9.12", "Use '9 Dec 2026 00:00:00 CET' or '27 Dec 2026 09:12:00 CET'"),
        ("Monday 25 Dec 22:00", "weekday does not match"),
        ("09:52 IST", "time zone IST is unknown"),
        ("09:00-10:00", "expected a time"),
        ("09:00 and 10:00", "expected a time"),
        ("next Friday", "expected a time"),
        ("2026", "expected a time"),
    ],
)
def test_a_doubtful_time_is_refused_with_the_reason(text, message):
    with pytest.raises(UsageError, match=message):
        read_back(text)


@pytest.mark.parametrize(("since", "until"), [("Monday", "Saturday"), ("25 Dec 2026 09:00", "25 Dec 2026 08:30 UTC")])
def test_a_window_is_not_refused_before_the_logs_can_settle_its_order(since, until):
    options = Options(since=since, until=until)
    check_window(options)
    start, end = parse_window(options, LAST, load_zone("Europe/Berlin"), FIRST)
    assert start < end


@pytest.mark.parametrize("zone", ZONES.split())
def test_every_printed_time_is_read_back(zone):
    chance = random.Random(zone)
    in_repeated_hour = [utc("10-25T00:30"), utc("10-25T01:30")]
    for moment in (*in_repeated_hour, *(FIRST.plus(60 * chance.randrange(600_000)) for _ in range(4))):
        first, last = moment.plus(-3600), moment.plus(chance.choice([60, 40_000, 9_000_000]))
        clock = ReportClock(WallClock(zone), last.us, (first.us, last.us))
        of_same_day = ReportClock(WallClock(zone), moment.us, clock.span)
        printed = [
            moment.iso(),
            moment.utc_words(),
            full_time_words(clock.local(moment.us)),
            clock.stamp(moment.us),
            clock.with_zone(moment.us),
            clock.with_utc(moment.us),
            f"{of_same_day.day_line}, {of_same_day.stamp(moment.us)}",
        ]
        for text in printed:
            assert read_back(text, zone, first, last) == {moment.iso()}, text
