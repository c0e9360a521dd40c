"""Looks up the finished incidents of a report, for the outputs that select from them."""

from pveforensics import model
from pveforensics.case import schema
from pveforensics.model.summary import ERROR_TOPIC

MOST_IN_FULL = 60
"""A report shows this many incidents in full, in addition to the leading one."""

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


def listed_incidents(summary: model.Summary | schema.Summary) -> list[str]:
    """Return the IDs of the outages and current problems other than the leading one, in the order that they get space.

    That is by rank, except that every row of the overview comes before any of its repeats.
    """
    ranks = {incident.incident: incident.rank for incident in summary.incidents}
    turns = {problem.incident: 0 for problem in summary.other_problems}
    for incident in summary.incidents:
        if incident.category == model.IncidentCategory.OUTAGE:
            turns[incident.incident] = 0
    for row in summary.overview.rows:
        turns.update((incident_id, turn) for turn, incident_id in enumerate(row.incidents))
    others = (incident_id for incident_id in turns if incident_id in ranks and incident_id != summary.incident)
    return sorted(others, key=lambda incident_id: (turns[incident_id], ranks[incident_id]))


def has_only_findings(summary: model.Summary | schema.Summary) -> bool:
    """Return whether an internal error cost a report its incidents. Their absence then proves nothing."""
    return any(fact.topic == ERROR_TOPIC for fact in summary.facts)
