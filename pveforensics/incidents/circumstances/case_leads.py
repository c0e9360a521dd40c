"""Selects the leads and the signs of stuck work that a report shows."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from pveforensics.findings.errors.error_messages import ErrorMessages
from pveforensics.incidents.assess import Assessment
from pveforensics.incidents.causes.leads import LeadFinder, Occurrence, find_later_network_work
from pveforensics.incidents.failed_objects import (
    Obstruction,
    find_blocked_work,
    find_obstructions,
)
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Case, Status

_MOST_OBSTRUCTIONS = 3


class CaseLeads(NamedTuple):
    """The leads by the ID of their incident, and what the first screen adds to them."""

    by_incident: Mapping[str, Sequence[Occurrence]]
    obstructions: Sequence[Obstruction]
    new_messages: Sequence[Occurrence]
    """What was first logged since the last boot, if the report is an all-clear."""
    later_work: Sequence[Occurrence]


def find_case_leads(case: Case, assessment: Assessment, messages: ErrorMessages, view: TimelineIndex) -> CaseLeads:
    """Return the leads of a summarized case. Only an incident that has a narrative gets any."""
    index, incidents, _ = assessment
    summary = case.summary
    finder = LeadFinder(index, messages)
    narrated = {entry.incident for entry in summary.incidents if entry.narrative}
    shown = [incident for incident in incidents if incident.id in narrated]
    shown.sort(key=lambda incident: (incident.id != summary.incident, incident.rank))
    found = {incident.id: finder.leads_of(incident) for incident in shown}

    first_leads = found.get(summary.incident or "", ())
    obstructions = [sign for sign in find_obstructions(index, shown, messages, view) if sign not in first_leads]
    is_all_clear = summary.status is Status.NO_FAILURE and case.guest_story is None
    if is_all_clear:
        obstructions += find_blocked_work(index, view)
    new_messages = finder.new_at_last_boot() if is_all_clear else ()
    return CaseLeads(found, obstructions[:_MOST_OBSTRUCTIONS], new_messages, _find_later_work(case, assessment))


def _find_later_work(case: Case, assessment: Assessment) -> Sequence[Occurrence]:
    """Return the work on the network after the leading incident, unless a time or a guest was asked for."""
    index, incidents, _ = assessment
    lead = next((incident for incident in incidents if incident.id == case.summary.incident), None)
    if lead is None or case.options.at or case.reported or case.guest_story is not None:
        return ()
    return find_later_network_work(index, lead)
