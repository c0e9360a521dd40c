"""Selects what is wrong at the end of the logs apart from the leading incident."""

from operator import attrgetter
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model.outcomes import OutcomeStatus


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
        is_open = lasting or incident.long_standing or incident.outcome.status == OutcomeStatus.STILL_STOPPED
        if is_open and incident.incident != doc.summary.incident:
            problems.append(
                Problem(incident.headline, incident.incident, lasting or [incident.head], incident.long_standing)
            )
    return problems
