"""The content of "Not the outage on your ticket?": the stored outages and stops of each subject."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.case.restore import restore_rows
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.totals import sum_periods
from pveforensics.model import OutageRow
from pveforensics.model.incidents import REPORTED
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.rerun_commands import analyze_command
from pveforensics.report.subject_choices import SubjectChoice, list_choices, name_guests_of, rows_by_choice
from pveforensics.report.unavailable import describe_row, write_rows

_MOST_OF_SUBJECT = 10
_MOST_IN_ALL = 500
"""Where many subjects were out, each lists fewer periods, so that the page stays small."""
_FEWEST_TO_SEARCH = 20
_GROUPS = {"guest": "Guests", "node": "Nodes", "other": "Other subjects"}


class StoredPeriod(NamedTuple):
    """One outage or stop. `at` and `ended` are the values of the options that select it, or empty if unknown."""

    text: str
    near_us: int | None
    incident: str
    at: str
    ended: str


class SubjectPeriods(NamedTuple):
    """The latest periods of a subject, the newest first, and the number of earlier ones."""

    latest: Sequence[StoredPeriod]
    left_out: int


class OutageLookup(NamedTuple):
    """The choices under their headings, and the periods of those that have any. A redacted report has no `command`."""

    groups: Mapping[str, Sequence[SubjectChoice]]
    periods: Mapping[str, SubjectPeriods]
    command: str
    clock: ReportClock
    """It dates every time, because a list can span many days."""

    @property
    def needs_search(self) -> bool:
        """Whether there are too many choices to scan."""
        return sum(map(len, self.groups.values())) >= _FEWEST_TO_SEARCH


def prepare_lookup(report: ReportContent) -> OutageLookup | None:
    """Return the lookup of a report, or None if it names no guest and no node."""
    doc = report.doc
    choices = list_choices(doc, name_guests_of(doc))
    if not choices:
        return None
    by_subject = group_by_key(rows_by_choice(doc))
    most = max(1, min(_MOST_OF_SUBJECT, _MOST_IN_ALL // max(1, len(by_subject))))
    return OutageLookup(
        groups=group_by_key((_GROUPS[choice.kind], choice) for choice in choices),
        periods={subject: _list_periods(report, rows, most) for subject, rows in by_subject.items()},
        # The bundle does not have the names that replaced its own.
        command="" if doc.redaction else analyze_command(doc),
        clock=report.clock.with_dates(),
    )


def list_logged_periods(report: ReportContent, most: int) -> list[tuple[str, StoredPeriod]]:
    """Return the latest outages that the logs date, with their subjects. Those that a ticket names come first."""
    stated = {ticket.subject for ticket in report.doc.reported}
    logged = [(subject, row) for subject, row in rows_by_choice(report.doc) if row.start and row.basis != REPORTED]
    logged.sort(key=lambda each: (each[0] in stated, each[1].start), reverse=True)
    return [(subject, _describe(report, *restore_rows([row]))) for subject, row in logged[:most]]


def _list_periods(report: ReportContent, rows: Sequence[schema.OutageRow], most: int) -> SubjectPeriods:
    newest_first = sorted(rows, key=lambda row: (row.ongoing, row.start or row.end or ""), reverse=True)
    return SubjectPeriods([_describe(report, row) for row in restore_rows(newest_first[:most])], len(rows[most:]))


def _describe(report: ReportContent, row: OutageRow) -> StoredPeriod:
    incident = row.incident or ""
    (cells,) = write_rows([[sum_periods([row])]])
    # The times are local, like those of the sentence.
    at, ended = (
        report.clock.local(edge.us).isoformat(timespec="seconds") if edge else "" for edge in (row.start, row.end)
    )
    first_edge = row.start or row.end
    return StoredPeriod(describe_row(cells), first_edge.us if first_edge else None, incident, at, ended)
