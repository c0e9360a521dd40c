"""Timestamps in sentences are shown on the report's clock, and never changed inside code or quotations."""

import pytest

from pveforensics.model import WallClock
from pveforensics.report.clock import ReportClock
from pveforensics.report.page_parts import prose_html
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import plain_prose

NOON = time_us("2026-03-14T12:00:00Z")
BERLIN = ReportClock(WallClock("Europe/Berlin"), NOON)


@pytest.mark.parametrize(
    ("sentence", "shown"),
    [
        ("It failed at 2026-03-14 01:15:03 UTC.", "It failed at 02:15:03."),
        ("It failed at 2026-03-13 23:30:00 UTC.", "It failed at 00:30:00."),
        ("It failed at 2026-03-14 23:30:00 UTC.", "It failed on 15 Mar at 00:30:00."),
        ("It failed at or after 2026-03-12 08:00:00 UTC.", "It failed on 12 Mar at or after 09:00:00."),
        ("At about 2026-03-12 08:00:00 UTC it failed.", "On 12 Mar at about 09:00:00 it failed."),
        ("It was down from 2025-12-31 08:00:00 UTC.", "It was down from 31 Dec 2025 09:00:00."),
        ("It failed at 2026-04-01 08:00:00 UTC.", "It failed on 1 Apr at 10:00:00 CEST."),
        ("It was saved by 2025-10-24 20:00:57 UTC.", "It was saved by 24 Oct 2025 22:00:57 CEST."),
        ("From 2026-03-08 13:49:00 UTC to 2026-03-14 18:45:00 UTC.", "From 8 Mar 14:49:00 to 14 Mar 19:45:00."),
        ("From 2026-03-14 13:49:00 UTC to 2026-03-14 18:45:00 UTC.", "From 14:49:00 to 19:45:00."),
        ("It failed at 11:00:05 UTC.", "It failed at 12:00:05."),
        ("Run `journalctl -U '2026-03-14 01:15:03 UTC'`.", "Run journalctl -U '2026-03-14 01:15:03 UTC'."),
        ("It logged “vm:105 stalled at 01:15:03 UTC”.", "It logged “vm:105 stalled at 01:15:03 UTC”."),
        ("vm:105 and ct 200 need `ha-manager set vm:105`.", "VM 105 and CT 200 need ha-manager set vm:105."),
        ("It failed at 2026-13-45 99:00:00 UTC.", "It failed at 2026-13-45 99:00:00 UTC."),
    ],
)
def test_a_sentence_is_shown_in_local_time(sentence, shown):
    assert plain_prose(sentence, BERLIN, NOON) == shown


def test_a_time_without_a_date_is_on_the_one_day_of_the_logs():
    early, late = time_us("2026-03-14T01:00:00Z"), time_us("2026-03-14T22:00:00Z")
    clock = ReportClock(WallClock("Europe/Berlin"), early, (early, late))
    assert plain_prose("until 21:00:00 UTC", clock, early) == "until 22:00:00"


def test_a_time_without_a_date_is_otherwise_near_its_finding():
    assert plain_prose("until 00:10:00 UTC", BERLIN, time_us("2026-03-15T23:50:00Z")) == "until 16 Mar 01:10:00"


def test_the_page_keeps_utc_for_its_button():
    markup = prose_html(BERLIN, "at 2026-03-13 23:30:00 UTC")
    assert markup == '<span data-utc="on 13 Mar at 23:30:00">at 00:30:00</span>'


def test_the_end_of_the_logs_has_its_date_in_both_zones():
    assert BERLIN.with_utc(NOON) == "14 Mar 13:00 (12:00 UTC)"
    assert BERLIN.with_utc(time_us("2026-03-14T23:11:00Z")) == "15 Mar 00:11 (14 Mar 23:11 UTC)"


@pytest.mark.parametrize(
    ("zone", "label"),
    [("-04:00", "UTC-4"), ("+05:30", "UTC+5:30"), ("Europe/Berlin", "CET"), ("Asia/Dubai", "UTC+4"), ("UTC", "UTC")],
)
def test_a_zone_is_named_by_its_abbreviation_or_offset(zone, label):
    assert ReportClock(WallClock(zone), NOON).label == label


def test_logs_that_span_daylight_saving_time_name_both_zones():
    assert ReportClock(WallClock("Europe/Berlin"), NOON, (NOON, time_us("2026-04-14T12:00:00Z"))).label == "CET/CEST"


def test_an_assumed_zone_and_year_are_stated():
    clock = ReportClock(WallClock(assumed=True, year_assumed=True), NOON)
    assert (clock.day_line, clock.zone_line) == ("14 March 2026 (year assumed)", "Times in UTC (time zone assumed)")


def test_a_report_without_a_date_does_not_claim_that_its_lines_have_none():
    assert ReportClock(WallClock(), None).day_line == "Date unknown"


def test_the_header_names_only_the_time_zones_of_the_incident():
    summer = time_us("2026-04-14T12:00:00Z")
    berlin = WallClock("Europe/Berlin")
    assert ReportClock(berlin, NOON, (NOON, summer), [NOON]).zone_line == "Times in CET"
    assert ReportClock(berlin, summer, (NOON, summer), [summer, NOON]).zone_line == "Times in CET/CEST"
