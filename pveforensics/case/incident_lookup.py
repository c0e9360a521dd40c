"""Looks up the finished incidents of a report, for the outputs that select from them."""

from pveforensics import model
from pveforensics.case import schema
from pveforensics.model.summary import ERROR_TOPIC

UNRANKED = 1_000_000
"""The rank of a finding that belongs to no incident."""


def incidents_by_finding(document: schema.Document) -> dict[str, schema.IncidentSummary]:
    """Map the ID of each finding that belongs to a summarized incident to that summary."""
    members = {incident.id: incident.findings for incident in document.incidents}
    return {
        finding_id: summary
        for summary in document.summary.incidents
        for finding_id in (summary.head, *members.get(summary.incident, ()))
    }


def has_only_findings(summary: model.Summary | schema.Summary) -> bool:
    """Return whether an internal error cost a report its incidents. Their absence then proves nothing."""
    return any(fact.topic == ERROR_TOPIC for fact in summary.facts)
