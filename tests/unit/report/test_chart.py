"""The chart of an incident: its labels, the breaks in its axis, and the dates in lists of times."""

import re

import cases
import pytest
from msgspec.structs import replace

from pveforensics.model import WallClock
from pveforensics.report.clock import ReportClock
from pveforensics.report.drawing.canvas import WIDE, Canvas, plan_axis
from pveforensics.report.drawing.incident import draw_incident
from pveforensics.report.story.compose import StoryReport
from pveforensics.timebase import DAY, HOUR, SECOND

NOON = cases.t(0).us // DAY * DAY + 12 * HOUR
CLOCK = ReportClock(WallClock(), NOON)


def axis_of(seconds):
    return plan_axis([NOON + second * SECOND for second in seconds], NOON + 30 * DAY)


@pytest.mark.parametrize(
    ("seconds", "breaks"),
    [
        ([0], 0),
        ([0, 8, 60, 135, 190], 0),
        ([0, 1, 32400], 0),
        ([-86400, 0, 60, 135], 1),
        ([0, 60, 135, 32400], 1),
        ([-600000, 0, 60, 135, 32400], 2),
    ],
    ids=["one event", "fence", "plain outage", "long lead-up", "long wait", "both"],
)
def test_only_a_wait_that_dwarfs_the_other_events_breaks_the_axis(seconds, breaks):
    assert len(axis_of(seconds).breaks) == breaks


def test_an_incident_between_two_long_waits_keeps_most_of_the_width():
    axis = axis_of([-600000, 0, 60, 135, 32400])
    canvas = Canvas(WIDE, [], axis.window, CLOCK, axis.breaks)
    assert canvas.x(NOON + 135 * SECOND) - canvas.x(NOON) > WIDE / 3
    assert (canvas.x(axis.window[0]), canvas.x(axis.window[1])) == pytest.approx((canvas.margin, WIDE))


def words_of(report, rows):
    return " ".join(shape.text for shape in draw_incident(report, rows, ()).wide.shapes if shape.text)


def test_the_chart_shows_the_labels_of_the_rows_and_leaves_durations_to_the_table():
    report = StoryReport(cases.document(cases.fenced()))
    first, *middle, last = [replace(row, label="") for row in report.timelines[report.lead_id]]
    words = words_of(report, [replace(first, label="Cable cut", bound="latest"), *middle, replace(last, label="Fixed")])
    assert words.startswith("By 0")
    assert all(expected in words for expected in ("Cable cut", "Fixed", "Down"))
    assert not re.search(r"\d (?:s|min)\b", words)


def test_a_report_without_labels_is_labeled_with_its_rows():
    report = StoryReport(cases.document(cases.fenced()))
    rows = [replace(row, label="", text="Something failed.") for row in report.timelines[report.lead_id]]
    assert words_of(report, rows).count("Something failed") == min(5, len(rows))


def chart_of_guests(count, **longest):
    """Return the shapes for equal downtimes, followed in the table by a longer one of VM 999."""
    document = StoryReport(cases.document(cases.fenced())).doc
    row = replace(document.impact[0], bound="exact")
    rows = [replace(row, guest=f"vm:{200 + number}") for number in range(count)]
    rows.append(replace(row, guest="vm:999", duration_s=row.duration_s + 1, **longest))
    report = StoryReport(replace(document, impact=rows))
    return draw_incident(report, report.timelines[report.lead_id], ()).wide.shapes


def test_the_guest_that_was_down_longest_has_the_first_lane():
    names = [shape.text for shape in chart_of_guests(3) if shape.kind == "b" and shape.text.startswith("VM")]
    assert names == ["VM 999", "VM 200", "VM 201", "VM 202"]


def test_a_downtime_with_only_an_upper_bound_is_drawn_as_an_outline():
    shapes = chart_of_guests(1, bound="at_most", start_bound="earliest")
    assert [shape.kind for shape in shapes if shape.tag == "rect"][-2:] == ["bounded", "down"]


def test_a_list_with_a_time_of_another_day_dates_all_its_times():
    assert CLOCK.for_list([NOON, NOON + HOUR]).stamp(NOON) == "12:00:00"
    assert CLOCK.for_list([NOON - DAY, None, NOON]).stamp(NOON) == f"{CLOCK.date(NOON)} 12:00:00"
    assert CLOCK.stamp(NOON) == "12:00:00"
