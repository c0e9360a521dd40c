"""The rows of "What was unavailable" in the brief."""

from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model.wording import count_words, guest_label
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.content import ReportContent
from pveforensics.report.guest_groups import GuestGroup, group_guests
from pveforensics.report.impact_table import impact_cells, worst_first
from pveforensics.report.phrases import time_us


class BriefRow(NamedTuple):
    """The cells of a row, and its bar in the chart. `state` is the CSS class of the bar."""

    subject: str
    effect: str
    start: str
    until: str
    duration: str
    span: tuple[int, int] | None
    state: str
    is_ongoing: bool
    is_guest: bool


def select_rows(report: ReportContent, incident: str, private: Anonymizer) -> list[BriefRow]:
    """Return the guests whose outage is known. Many are grouped by what happened to them."""
    known = [row for row in report.impacts[incident] if row.effect not in ("unknown", "data_lost")]
    rows = [_group_row(report, group) for group in group_guests(known)]
    rows = rows or [_guest_row(report, row) for row in worst_first(known)]
    return [row._replace(effect=private.prose(row.effect)) for row in rows]


def _guest_row(report: ReportContent, row: schema.ImpactRow) -> BriefRow:
    cells = impact_cells(row)
    start, end = time_us(row.start), report.end_of_logs if row.ongoing else time_us(row.end)
    span = None if start is None or end is None else (start, end)
    state = "down" if row.effect in ("down", "hung") else "degraded"
    label = guest_label(row.guest, row.name)
    return BriefRow(label, cells.effect, cells.start, cells.until, cells.duration, span, state, row.ongoing, True)


def _group_row(report: ReportContent, group: GuestGroup) -> BriefRow:
    """Return the row of the guest that was out longest, as that of its whole group."""
    longest = _guest_row(report, max(group.rows, key=lambda row: row.duration_s or 0))
    if len(group.rows) == 1:
        return longest
    subject = count_words(len(group.rows), "guest")
    return longest._replace(subject=subject, effect=group.outcome.title, duration=f"Longest: {longest.duration}")
