"""Compares the periods in the table of a story with those in the chart of the report."""

from pveforensics.report.drawing.lanes import find_lanes, guest_spans
from pveforensics.report.phrases import time_us
from pveforensics.report.story.compose import StoryReport
from pveforensics.timebase import FOREVER_US, SECOND


def find_differing_periods(document):
    """Yield each measured period of a guest or storage in the table that a chart shows otherwise."""
    report = StoryReport(document)
    in_chart = {_period(span.row) for spans in guest_spans(report).values() for span in spans}
    lanes = {lane.name: lane.bars for lane in find_lanes(report, (0, FOREVER_US))[0]}
    measured = [row for row in report.rows_of(report.lead_id) if row.duration_s and row.end and not row.is_reported]
    for cells in report.story.impact:
        for row in (row for row in measured if row.subject in cells.subjects and row.planned == cells.planned):
            if row.kind == "guest" and not row.planned and _period(row) not in in_chart:
                yield f"the chart of the report lacks a period of {row.subject}"
            lane = lanes.get(row.subject.removeprefix("storage:").partition("@")[0]) if row.kind == "storage" else None
            if lane and not any(bar.start < row.end_us <= bar.end for bar in lane):
                yield f"the chart of the report ends {row.subject} too early"
            is_only_row = sum(row.subject in other.subjects for other in report.story.impact) == 1
            ends_us = [time_us(period.end) for period in cells.periods]
            if (
                ends_us
                and is_only_row
                and row.kind == "guest"
                and not row.planned
                and row.end_us > max(ends_us) + SECOND
            ):
                yield f"the chart of the brief ends {row.subject} too early"


def _period(row):
    return row.subject, row.start_us, row.end_us
