"""Show UTC changes the times and dates of a headline too."""

import pytest

from pveforensics.model import WallClock
from pveforensics.report.clock import ReportClock
from pveforensics.report.headline_times import split_headline
from pveforensics.timebase import parse_moment


def in_utc(text, near):
    us = parse_moment(near).us
    pieces = list(split_headline(text, ReportClock(WallClock(zone="Europe/Berlin"), us, (us, us), (us,)), us))
    assert "".join(piece.text for piece in pieces) == text
    return "".join(piece.utc or piece.text for piece in pieces)


@pytest.mark.parametrize(
    ("local", "utc"),
    [
        ("pve1 failed on 1 Jan at about 00:47 (23:47 UTC).", "pve1 failed on 31 Dec at about 23:47 UTC."),
        ("pve1 failed on 1 Jan 2027 at 00:47 (23:47 UTC).", "pve1 failed on 31 Dec 2026 at 23:47 UTC."),
        ("It hung by 00:47 on 1 Jan (23:47 UTC) for 2 min.", "It hung by 23:47 on 31 Dec UTC for 2 min."),
        (
            "It hung on 1 Jan between 00:47 and 01:56 (23:47–00:56 UTC).",
            "It hung on 31 Dec between 23:47 and 00:56 UTC.",
        ),
        ("It hung between 30 Dec 00:47 and 1 Jan 00:56 CET.", "It hung between 29 Dec 23:47 and 31 Dec 23:56 UTC."),
        ("VM 100 was down for 4 min, starting at 00:45.", "VM 100 was down for 4 min, starting at 23:45."),
        ("It logged “at 00:45” for 52:54:00:12.", "It logged “at 00:45” for 52:54:00:12."),
    ],
)
def test_each_time_and_its_date_is_converted(local, utc):
    assert in_utc(local, "2026-12-31T23:47:00Z") == utc


@pytest.mark.parametrize(("zone", "utc"), [("CEST", "00:30"), ("CET", "01:30")])
def test_the_zone_settles_the_hour_that_occurs_twice(zone, utc):
    assert in_utc(f"It failed at 02:30 {zone} ({utc} UTC).", "2026-10-25T00:30:00Z") == f"It failed at {utc} UTC."
