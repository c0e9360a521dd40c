"""Marks the changes that are relevant to an incident, and selects the last ones before an all-clear."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.incidents.assess import list_relevant_changes
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Case, Change
from pveforensics.model.changes import REWRITTEN_FILES, ValueSource
from pveforensics.timebase import DAY, FOREVER_US, Instant

_RECENT_US = 7 * DAY


def mark_relevant_changes(case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident]) -> Case:
    """Return the case with the incident and role of each relevant change. The most important incident has precedence."""
    marked: dict[Change, Change] = {}
    for incident, candidate in list_relevant_changes(index, incidents):
        marked.setdefault(candidate.change, replace(candidate.change, incident=incident, role=candidate.role))
    # A command becomes a change only if the repair shows it to be the cause.
    listed = set(case.history.changes) if marked else set()
    every = [*case.history.changes, *(change for change in marked if change not in listed)]
    every.sort(key=lambda change: change.at.us if change.at else FOREVER_US)
    changes = tuple(marked.get(change, change) for change in every)
    return replace(case, history=replace(case.history, changes=changes)) if marked else case


def find_untried_changes(index: CaseIndex) -> list[tuple[Instant, Change]]:
    """Return the changes that could matter although nothing has failed, the newest first."""
    since_us = _start_of_untried_us(index)
    changes = filter(_could_matter, reversed(index.case.history.changes))
    return [(change.at, change) for change in changes if change.at and (change.is_pending or change.at.us > since_us)]


def _start_of_untried_us(index: CaseIndex) -> int:
    """Return since when a change can still matter. One from before the last day is cleared once all nodes have booted."""
    if index.end is None:
        return 0
    last_boots_us = {boot.node: boot.start.us for boot in index.case.history.boots if boot.start}
    booted_us = min((last_boots_us.get(node, 0) for node in index.nodes), default=0)
    return max(index.end.us - _RECENT_US, min(booted_us, index.end.us - DAY))


def _could_matter(change: Change) -> bool:
    if change.old_source is ValueSource.SNAPSHOT and not change.is_time_exact:
        return change.is_pending  # It may be as old as the snapshot.
    return change.subject not in ("", *REWRITTEN_FILES) and change.topic != "routine" and not change.reverted_at
