"""Selects what is wrong at the end of the logs apart from the leading incident."""

from operator import attrgetter
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model import IncidentCategory
from pveforensics.model.outcomes import OutcomeStatus

_FAILURES = (IncidentCategory.OUTAGE, IncidentCategory.WARNING)


class Problem(NamedTuple):
    """An incident that lasts, or a known problem."""

    text: str
    incident: str
    findings: list[str]
    long_standing: bool


def list_problems(doc: schema.Document) -> list[Problem]:
    """Return them by rank, each with its own headline."""
    ongoing = set(doc.at_end.ongoing)
    problems = []
    for incident in sorted(doc.summary.incidents, key=attrgetter("rank")):
        lasting = [key for role in incident.roles for key in role.findings if key in ongoing]
        # Nothing shows that a failure without a time is over.
        is_undated = incident.start is None and incident.end is None and incident.category in _FAILURES
        is_stopped = incident.outcome.status == OutcomeStatus.STILL_STOPPED
        is_open = lasting or incident.long_standing or is_undated or is_stopped
        if is_open and incident.incident != doc.summary.incident:
            problems.append(
                Problem(incident.headline, incident.incident, lasting or [incident.head], incident.long_standing)
            )
    return problems
