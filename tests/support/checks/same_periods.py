"""Compares the periods that the brief, the full report and their charts show of the leading incident."""

from pveforensics.report.brief.content import Brief
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.content import ReportContent
from pveforensics.report.drawing.lanes import find_lanes, guest_spans
from pveforensics.timebase import FOREVER_US


def find_differing_periods(document):
    """Yield each measured period of a guest or storage in the table of the brief that another part shows otherwise."""
    report = ReportContent(document)
    brief = Brief(report, report.lead, Anonymizer(report.doc))
    if not brief.rows:
        return
    in_table = {_period(row) for cells in report.unavailable(report.lead_id) for row in _rows(cells)}
    listed = {subject for subject, _, _ in in_table}
    in_chart = {_period(span.row) for spans in guest_spans(report).values() for span in spans}
    lanes = {lane.name: lane.bars for lane in find_lanes(report, (0, FOREVER_US))[0]}
    for cells, bars in zip(brief.rows, brief.bars, strict=True):
        for row in (row for row in _rows(cells) if row.duration_s and row.end and not row.is_reported):
            if row.subject in listed and _period(row) not in in_table:
                yield f"the table of the full report lacks a period of {row.subject}"
            if row.kind == "guest" and not row.planned and _period(row) not in in_chart:
                yield f"the chart of the full report lacks a period of {row.subject}"
            lane = lanes.get(row.subject.removeprefix("storage:").partition("@")[0]) if row.kind == "storage" else None
            if lane and not any(bar.start < row.end_us <= bar.end for bar in lane):
                yield f"the chart of the full report ends {row.subject} too early"
            if bars and row.end_us > max(bar.end_us for bar in bars):
                yield f"the chart of the brief ends {row.subject} too early"


def _rows(cells):
    return [row for total in cells.totals for row in total.rows]


def _period(row):
    return row.subject, row.start_us, row.end_us
