"""The table of all downtime besides the incident of a page. It is read from the record, and claims no relation."""

from collections.abc import Iterable, Iterator, Sequence
from operator import attrgetter
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.case.restore import restore_rows
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.length_words import describe_length_so_far
from pveforensics.incidents.totals import as_estimate, join_restarts, sum_by_subject, sum_most_noticeable
from pveforensics.model import OutageRow, SubjectTotal
from pveforensics.model.incidents import SKIPPED_AT_BOOT
from pveforensics.model.outcomes import OutcomeStatus
from pveforensics.model.stop_wording import describe_request
from pveforensics.model.wording import count_words, list_nodes
from pveforensics.report.content import ReportContent
from pveforensics.report.impact_table import UNKNOWN, time_cell
from pveforensics.report.phrases import capitalize, time_us
from pveforensics.report.subject_names import name_subjects
from pveforensics.summary.total_words import times_words
from pveforensics.timebase import DAY, FOREVER_US

_MOST_NAMED = 2
_OF_ONE_GUEST = ("replication_failure", "task_failure")
"""The classes of failures that cannot stop any guest but their own."""
_WITH_NODE = ("node_shutdown", "")
"""The requests for which a guest stops with its node. Reports of earlier releases have none."""


class DowntimeEntry(NamedTuple):
    """One row of the table: the subjects of a failure that users notice most, or those of one requested stop."""

    totals: Sequence[SubjectTotal]
    reason: str
    incident: str = ""
    nodes: Sequence[str] = ()
    """The nodes that went down with these guests."""
    number: int = 0
    """Its position in the whole report, by which the editor knows it in the brief too."""
    ends_in_removal: bool = False

    @property
    def first(self) -> OutageRow:
        """The row that has its start."""
        return min((total.first for total in self.totals), key=lambda row: row.start_us or FOREVER_US)

    @property
    def guests(self) -> set[str]:
        """The guests that were out."""
        return {total.first.subject for total in self.totals if total.first.kind == "guest"}

    @property
    def is_ongoing(self) -> bool:
        """Whether any of its subjects is out at the end of the logs."""
        return any(total.last.ongoing for total in self.totals)

    @property
    def seconds(self) -> float:
        """The known downtime of all its subjects together."""
        return sum(total.seconds or 0 for total in self.totals)

    @property
    def what(self) -> str:
        """Its subjects. Many guests are counted."""
        if len(self.guests) <= _MOST_NAMED:
            return name_subjects(self.first.kind, [total.first for total in self.totals])
        return count_words(len(self.guests), "guest") + (f" on {list_nodes(self.nodes)}" if self.nodes else "")

    @property
    def cells(self) -> tuple[str, ...]:
        """Its subjects, start, duration and reason in words."""
        first, count = self.first, max(len(total.periods) for total in self.totals)
        start = time_cell(first.start.iso() if first.start else None, first.start_bound)
        length = describe_length_so_far(self.totals) or ("Until removed" if self.ends_in_removal else UNKNOWN)
        remarks = [*([times_words(count)] if count > 1 else ()), *(["ongoing"] if self.is_ongoing else ())]
        return self.what, start, ", ".join((length, *remarks)), self.reason

    def touches(self, first_us: int, last_us: int) -> bool:
        """Return whether any of its rows is known to reach into a period."""
        rows = (row for total in self.totals for row in total.rows)
        return any(row.start_us <= last_us and first_us <= _last_known_us(row) for row in rows)


class OtherDowntime(NamedTuple):
    """The entries that are shown, with the failures first, the other requested stops, and all that is outside the period."""

    shown: Sequence[DowntimeEntry]
    requested: Sequence[DowntimeEntry]
    older: Sequence[DowntimeEntry]

    @property
    def longest_stop(self) -> DowntimeEntry | None:
        """The requested stop that the label of their fold names."""
        return max(self.requested, key=lambda entry: max(total.seconds or 0 for total in entry.totals), default=None)


def list_downtime(report: ReportContent) -> list[DowntimeEntry]:
    """Return the entries of the whole report in order of time. A report about one guest has only those of that guest."""
    focus = report.doc.guest_story
    stored = (row for row in report.doc.outages if focus is None or row.subject == focus.guest)
    rows = [as_estimate(row) for row in join_restarts(restore_rows(stored)) if _is_out_of_service(row)]
    failures = _list_failures(report, [row for row in rows if not row.planned])
    entries = (*failures, *_list_stops([row for row in rows if row.planned]))
    in_order = sorted((entry for entry in entries if entry.totals), key=attrgetter("first.start_us"))
    final = _find_rows_until_removal(report, rows)
    return [entry._replace(number=n, ends_in_removal=entry.first in final) for n, entry in enumerate(in_order)]


def _find_rows_until_removal(report: ReportContent, rows: Sequence[OutageRow]) -> set[OutageRow]:
    last_rows = {row.subject: row for row in rows}
    removed = (last_rows.get(total.guest) for total in report.doc.availability if total.is_removed)
    return {row for row in removed if row and row.end is None}


def _list_failures(report: ReportContent, rows: Sequence[OutageRow]) -> Iterator[DowntimeEntry]:
    """Yield an entry for each incident, and for each dated row that has none."""
    failures = group_by_key((row.incident, row) for row in rows)
    yield from (DowntimeEntry(sum_by_subject([row]), UNKNOWN) for row in failures.pop(None, ()) if row.start)
    for key, own in failures.items():
        incident = report.summaries.get(key or "")
        if incident and _is_downtime(incident):
            nodes = [row.subject.removeprefix("node:") for row in own if row.kind == "node"]
            totals = sum_most_noticeable(own)
            yield DowntimeEntry(totals, _name_reason(report, incident, totals), incident.incident, nodes)


def _is_out_of_service(row: OutageRow) -> bool:
    """Return whether a row is measured downtime. Users notice neither a lock nor a failed backup."""
    return not row.is_reported and row.kind not in ("lock", "backup") and not _is_finished_job(row)


def _is_finished_job(row: OutageRow) -> bool:
    """Return whether a container ended by itself after a scheduled job. Any other stop has a requester or a reason."""
    is_left_stopped = row.planned and row.ongoing and row.subject.startswith("ct:")
    return is_left_stopped and not (row.actor or row.incident or row.facts.stays_down or row.facts.finding)


def _is_downtime(incident: schema.IncidentSummary) -> bool:
    return not incident.long_standing and incident.outcome.status != OutcomeStatus.FAILED_REQUEST


def _name_reason(report: ReportContent, incident: schema.IncidentSummary, totals: Sequence[SubjectTotal]) -> str:
    """Return the cause, or what failed if that is all that is known. Guests that were out with something else get both."""
    if stated := report.describe_statement(incident.incident, "cause"):
        return stated
    if own := _find_own_failure(report, incident, {total.first.subject for total in totals}):
        return own.title.removesuffix(".")
    is_about_others = all(head.headline.about != "guests" for head in report.look_up([incident.head]))
    # Alone, a cause such as "the boot had not started it" would seem to be about the guests.
    needs_failure = is_about_others and incident.cause.brief and any(total.first.kind == "guest" for total in totals)
    with_failure = incident.without_time if needs_failure else ""
    return (with_failure or incident.cause.brief or incident.title).removesuffix(".")


def _find_own_failure(
    report: ReportContent, incident: schema.IncidentSummary, subjects: set[str]
) -> schema.Finding | None:
    """Return the first failure that names these subjects, if the main one is a job or a task of other guests."""
    heads = (head for head in report.look_up([incident.head]) if head.class_ in _OF_ONE_GUEST)
    if not any(head.guests and subjects.isdisjoint(head.guests) for head in heads):
        return None
    findings = report.look_up(report.incidents[incident.incident].findings)
    return next((finding for finding in findings if subjects.issubset(finding.guests)), None)


def _list_stops(rows: Sequence[OutageRow]) -> Iterator[DowntimeEntry]:
    """Yield an entry for each stop of a node with its guests, and for each other stop of a guest."""
    guests = [row for row in rows if row.kind == "guest"]
    with_nodes = list(filter(_is_stop_with_node, guests))
    taken: set[int] = set()
    for node in filter(_is_stop_of_node, rows):
        own = [row for row in with_nodes if id(row) not in taken and _spans(row, node)]
        taken.update(map(id, own))
        name = node.subject.removeprefix("node:")
        reason = f"Requested reboot or shutdown of {name}"
        yield DowntimeEntry(sum_by_subject(own or [node]), reason, (own or [node])[0].incident or "", [name])
    for row in (row for row in guests if id(row) not in taken):
        yield DowntimeEntry(sum_by_subject([row]), _name_request(row), row.incident or "")


def _name_request(row: OutageRow) -> str:
    if row.condition == SKIPPED_AT_BOOT:
        return "It was not started at boot"
    clause = describe_request(row) or f"{capitalize(row.effect)} on request"
    return capitalize(clause) if clause.startswith(("it ", "a ", "the ")) else clause


def _is_stop_of_node(row: OutageRow) -> bool:
    return row.kind == "node" and row.effect == "down" and not row.condition


def _is_stop_with_node(row: OutageRow) -> bool:
    return row.request in _WITH_NODE and row.condition != SKIPPED_AT_BOOT


def _spans(guest: OutageRow, node: OutageRow) -> bool:
    """Return whether a guest was down when its node went down."""
    return guest.start_us <= node.end_us and node.start_us <= guest.end_us and guest.start_us >= node.start_us - DAY


def _last_known_us(row: OutageRow) -> int:
    """Return the end of a row. Nobody misses a guest that was stopped on request and left off."""
    return row.end_us if row.end or (row.ongoing and not row.planned) else row.start_us


def select_other_downtime(report: ReportContent, entries: Iterable[DowntimeEntry]) -> OtherDowntime:
    """Return the table for the page of the leading incident. Requested stops are folded, unless they can be what is meant."""
    others = [entry for entry in entries if not entry.incident or entry.incident != report.lead_id]
    period = _find_period(report)
    own = {row.subject for row in report.outages_of(report.lead_id)}
    shown: list[DowntimeEntry] = []
    requested: list[DowntimeEntry] = []
    older: list[DowntimeEntry] = []
    for entry in others:
        may_be_meant = entry.first.start_us >= period[0] and (not own or bool(entry.guests & own))
        if not entry.touches(*period):
            older.append(entry)
        elif entry.first.planned and not (report.doc.guest_story or may_be_meant):
            requested.append(entry)
        else:
            shown.append(entry)
    return OtherDowntime(sorted(shown, key=attrgetter("first.planned")), requested, older)


def _find_period(report: ReportContent) -> tuple[int, int]:
    """Return the day of `--at`, or all that a time range or `--guest` leaves, or else the last day of the logs."""
    options = report.doc.generator.options
    day = time_us(str(options.get("at"))), time_us(str(options.get("day_end")))
    if day[0] and day[1]:
        return day[0], day[1]
    is_limited = report.has_range or report.doc.guest_story
    return 0 if is_limited else (report.end_of_logs or 0) - DAY, FOREVER_US
