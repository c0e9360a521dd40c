"""Marks the changes that are relevant to an incident, and selects those that are not in effect yet."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.incidents.assess import list_relevant_changes
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Case, Change
from pveforensics.timebase import FOREVER_US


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
