"""Selects the signs of stuck work that a report shows."""

from pveforensics.findings.errors.error_messages import ErrorMessages
from pveforensics.incidents.assess import Assessment
from pveforensics.incidents.failed_objects import Obstruction, find_blocked_work, find_obstructions
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Case, Status

_MOST_SIGNS = 3


def find_stuck_work(
    case: Case, assessment: Assessment, messages: ErrorMessages, view: TimelineIndex
) -> list[Obstruction]:
    """Return the signs for a summarized case. Only an incident that has a narrative gets any."""
    index, incidents, _ = assessment
    summary = case.summary
    narrated = {entry.incident for entry in summary.incidents if entry.narrative}
    shown = [incident for incident in incidents if incident.id in narrated]
    shown.sort(key=lambda incident: (incident.id != summary.incident, incident.rank))
    signs = list(find_obstructions(index, shown, messages, view))
    if summary.status is Status.NO_FAILURE and case.guest_story is None:
        signs += find_blocked_work(index, view)
    return signs[:_MOST_SIGNS]
