"""Chooses the incidents that get a narrative. A long log has thousands of warnings that no output shows in full."""

from collections.abc import Sequence
from itertools import zip_longest

from pveforensics.case.incident_lookup import MOST_IN_FULL
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import IncidentCategory, Status

MOST_PAST_WARNINGS = 2 * MOST_IN_FULL
"""This is more than a page has room for, so that the page can break ties in its own way."""


def choose_narrated(incidents: Sequence[AssessedIncident], lead: AssessedIncident | None) -> set[str]:
    """Return the IDs of all incidents except the older of many warnings. As on the page, their kinds take turns."""
    warnings = [incident for incident in incidents if incident is not lead and _is_past_warning(incident)]
    warnings.sort(key=lambda incident: incident.at.us if incident.at else 0, reverse=True)
    chosen: set[str] = set()
    for turn in zip_longest(*group_by_key((warning.view.head.rule, warning.id) for warning in warnings).values()):
        if len(chosen) >= MOST_PAST_WARNINGS:
            break
        chosen.update(filter(None, turn))
    omitted = {warning.id for warning in warnings} - chosen
    return {incident.id for incident in incidents} - omitted


def _is_past_warning(incident: AssessedIncident) -> bool:
    is_current = incident.status is Status.ONGOING or incident.ongoing or incident.is_requested_stop
    return incident.category is IncidentCategory.WARNING and not is_current
