"""The status of an incident as values, the one sentence that words it, and what is true at the end of the logs."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.incidents.causes.certainty import is_unconfirmed
from pveforensics.incidents.failures import is_undone_stop
from pveforensics.model import Status
from pveforensics.report.clock import ReportClock, date_recovery
from pveforensics.report.completeness import is_unjudged, may_lack_logs
from pveforensics.report.labels import STATUSES, label_of
from pveforensics.report.phrases import time_us
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, split_sentences, state
from pveforensics.report.story.viewpoint import Viewpoint
from pveforensics.timebase import Instant, Meaning

_NOT_CHECKED = "Applications inside the guests and the external network were not checked."
_NAMES_OF_FAILURES = {**STATUSES, Status.UNKNOWN.value: "Recovery not confirmed"}
_EXACT, _LATEST, _REPORTED = "exact", "latest", "reported"


def find_outcome(view: Viewpoint, rows: Sequence[schema.StoryImpact], *, must_save_data: bool) -> schema.StoryOutcome:
    """Return the status of this incident alone, with its times."""
    report = view.report
    if view.is_only_reported:
        return _as_reported(view)
    if not (view.is_failure or view.is_lead):
        return _of_requested_work(view)
    name = label_of(_NAMES_OF_FAILURES, view.status) if view.is_failure else report.status_name
    if must_save_data and _is_only_data_in_doubt(view):
        name = "Running again, but with data at risk"
    elif view.status == Status.ONGOING and _is_only_suspected(view, rows):
        name = "Possibly ongoing"
    elif view.status == Status.RECOVERED and view.head and is_undone_stop(view.head):
        name = "Running again"  # A ticket makes it an outage, but nothing had failed.
    is_undone = report.may_be_mistake(view.id) and not report.is_still_stopped
    return _ended(view, name) if view.status == Status.RECOVERED or is_undone else _without_end(view, name)


def _without_end(view: Viewpoint, name: str) -> schema.StoryOutcome:
    return schema.StoryOutcome(status=_status_as_told(view), name=name, checked_at=view.report.doc.at_end.at)


def _status_as_told(view: Viewpoint) -> str:
    """Return the status, which is never an all-clear without system logs."""
    is_in_doubt = view.status == Status.NO_FAILURE and is_unjudged(view.report.doc)
    return Status.UNKNOWN if is_in_doubt else view.status


def _ended(view: Viewpoint, name: str) -> schema.StoryOutcome:
    recovery = view.report.recovery_of(view.incident)
    return schema.StoryOutcome(
        status=view.status,
        name=name,
        is_over=True,
        end=recovery.iso() if recovery else None,
        end_bound=_LATEST if recovery and recovery.meaning.is_latest else _EXACT,
        checked_at=view.report.doc.at_end.at,
    )


def _as_reported(view: Viewpoint) -> schema.StoryOutcome:
    """Return the status of an incident that only a ticket states."""
    end = next((ticket.end for ticket in view.report.tickets_of(view.id)), None)
    if end is None:
        return _without_end(view, "No end reported")
    return schema.StoryOutcome(status=view.status, name="Over", is_over=True, end=end.iso(), end_bound=_REPORTED)


def _of_requested_work(view: Viewpoint) -> schema.StoryOutcome:
    """Return the status of work that does not lead. It says nothing about the rest of the cluster."""
    stop = view.report.requested_stop(view.incident)
    if stop is None:
        return schema.StoryOutcome(status=view.status, name="Planned work" if view.has_happened else "Risk")
    return _ended(view, "Running again") if is_undone_stop(stop) else _without_end(view, "Still stopped")


def _is_only_suspected(view: Viewpoint, rows: Sequence[schema.StoryImpact]) -> bool:
    """Return whether the headline calls the failure unconfirmed, and no row shows that anything is still out."""
    return view.head is not None and is_unconfirmed(view.head) and not any(row.ongoing for row in rows)


def _is_only_data_in_doubt(view: Viewpoint) -> bool:
    """Return whether all guests, nodes and storages are shown to be back, although the status is unknown."""
    if view.status != Status.UNKNOWN:
        return False
    outages = [row for row in view.report.rows_of(view.id) if row.kind != "replication"]
    are_over = all(row.end is not None and row.end_bound != "earliest" for row in outages)
    return are_over and any(row.kind == "guest" and row.effect == "down" for row in outages)


def describe_outcome(outcome: schema.StoryOutcome, clock: ReportClock) -> str:
    """Return a sentence such as `Recovered at 02:13 CET, last checked at 02:40`, with its period."""
    end_us, checked_us = time_us(outcome.end), time_us(outcome.checked_at)
    if outcome.end_bound == _REPORTED and end_us is not None:
        return f"{outcome.name} {clock.with_preposition('at', end_us, has_zone=True)}, as reported."
    if outcome.is_over:
        meaning = Meaning.DETECTED if outcome.end_bound == _LATEST else Meaning.ITSELF
        recovery = None if end_us is None else Instant(end_us, meaning=meaning)
        return f"{outcome.name}{date_recovery(recovery, checked_us, clock)}."
    if checked_us is None:
        return f"{outcome.name}."
    preposition = "at" if outcome.status == Status.ONGOING else "as of"
    return f"{outcome.name} {preposition} {clock.with_zone(checked_us)}."


def tell_state(view: Viewpoint, *, has_rows: bool) -> Iterator[schema.StoryStatement]:
    """Yield what is true at the end of the logs, and what may be missing. An all-clear says what it cannot cover."""
    report = view.report
    if view.is_lead:
        at_end = report.doc.at_end
        lines = [key for node in at_end.nodes for key in node.evidence[:1]]
        lines += (key for guest in at_end.guests for key in guest.evidence[:1])
        if sentences := list(filter(view.concerns_reader, split_sentences(report.status_text))):
            text = " ".join(dict.fromkeys(sentences))
            yield state(StoryPart.STATUS, StatementKind.STATE, StoryBasis.DERIVED, text, lines)
        if _status_as_told(view) == Status.NO_FAILURE and not has_rows and not view.guest:
            yield state(StoryPart.STATUS, StatementKind.GAP, StoryBasis.UNKNOWN, _NOT_CHECKED)
    if may_lack_logs(report.doc):
        yield _unread("Part of the logs could not be read, so events may be missing.")
    elif report.has_internal_error:
        yield _unread("Part of the analysis failed, so events may be missing.")
    elif report.is_incomplete and view.is_lead:
        yield replace(_unread("Part of the bundle is missing or unreadable."), is_internal=True)


def _unread(text: str) -> schema.StoryStatement:
    return state(StoryPart.STATUS, StatementKind.UNREAD, StoryBasis.UNKNOWN, text)
