"""The downtime of each guest as a flat table for service level reports, and that table as CSV."""

import csv
import io

from msgspec import Struct
from msgspec.structs import astuple

from pveforensics.case import schema
from pveforensics.case.restore import restore_total
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.case import CAUSE
from pveforensics.model.wording import name_guests
from pveforensics.report.content import ReportContent
from pveforensics.report.safe_text import show_whole_name

_UNKNOWN = "unknown"
_PLANNED = {True: "yes", False: "no", None: _UNKNOWN}

_MONTH = r"(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?"
_NOT_READ_AS_TEXT = LazyPattern(
    r"(?is)\s*(?:[=+@'#-].*|true|false"
    rf"|(?=.*\d)(?:[\d\s.,:/%$()+-]|(?<=[\d.])[et](?=[\d+-])|{_MONTH}|(?<=[\d ])[ap]m?$)+)"
)
"""The texts that a spreadsheet takes for a formula, an error, a truth value, a number, a date or a time."""


class DowntimeCells(Struct, frozen=True, kw_only=True):
    """One row of the table. A time or a duration that the logs do not show is None, and its bound says why."""

    guest: str
    name: str
    effect: str
    planned: str
    start: schema.Time
    start_bound: str
    end: schema.Time
    end_bound: str
    duration_s: float | None
    duration_bound: str
    node: str
    restarted_on: str
    description: str
    cause: str
    incident: str
    actor: str


def downtime_cells(report: ReportContent) -> list[DowntimeCells]:
    """Return the rows of the table, sorted by guest and time."""
    titles = {finding.id: name_guests(finding.title) for finding in report.doc.findings}
    cells = []
    for row in report.doc.downtimes:
        stated = report.describe_statement(row.incident, CAUSE) if row.incident else ""
        cells.append(_cells_of(row, stated or titles.get(row.finding, "")))
    return cells


def _cells_of(row: schema.DowntimeRow, cause: str) -> DowntimeCells:
    return DowntimeCells(
        guest=row.guest,
        name=row.name,
        effect=row.effect,
        planned=_PLANNED[row.planned],
        start=row.start,
        start_bound=_bound_of_time(row.start, row.start_bound),
        end=row.end,
        end_bound="ongoing" if row.ongoing else _bound_of_time(row.end, row.end_bound),
        duration_s=row.duration_s,
        duration_bound=_UNKNOWN if row.duration_s is None else restore_total(row).bound,
        node=row.node_before,
        restarted_on=row.node_after,
        description=row.text,
        cause=cause,
        incident=row.incident,
        actor=row.actor or "",
    )


def _bound_of_time(time: str | None, bound: str) -> str:
    """Return how a time is to be read. As in the impact table, the time at which peers noticed a loss is `about`."""
    if time is None:
        return _UNKNOWN
    return "about" if bound == "detected" else bound


def downtime_csv(report: ReportContent) -> str:
    """Return the table as CSV with a header row. An unknown value is an empty cell."""
    text = io.StringIO()
    writer = csv.writer(text, lineterminator="\n", quoting=csv.QUOTE_NONNUMERIC)
    writer.writerow(DowntimeCells.__struct_fields__)
    for cells in downtime_cells(report):
        writer.writerow(_as_text(value) if isinstance(value, str) else value for value in astuple(cells))
    return text.getvalue()


def _as_text(text: str) -> str:
    """Put an apostrophe before a text that a spreadsheet would convert, which quotation marks do not prevent."""
    visible = show_whole_name(text)
    return f"'{visible}" if _NOT_READ_AS_TEXT.fullmatch(visible) else visible
