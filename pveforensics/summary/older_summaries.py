"""Adds the keys of later releases to a summary that was stored without them.

The stored headline, status and impact stay as they are, and the new keys are derived from them, so that they agree.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.advice.purposes import assign_purposes
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.assess import assess_incident
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.impact_level import rate_impact
from pveforensics.incidents.incident_view import view_alone, view_incidents
from pveforensics.incidents.long_standing import mark_long_standing
from pveforensics.incidents.rank import rank_incidents
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Case, Purpose, Status
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.gaps import add_gaps
from pveforensics.summary.incident_summary import summarize_incident
from pveforensics.summary.other_problems import list_other_problems
from pveforensics.summary.overview import add_overview
from pveforensics.summary.stories.teller import Storyteller
from pveforensics.summary.times import TimePhrases

_DECISIONS = ("headline", "cause", "category", "rank")
_DESCRIPTIONS = ("impact_level", "impact_reason", "chart_label", "narrative")


def extend_summary(case: Case, *, has_impact_levels: bool) -> Case:
    """Return a restored case, which has the summary of an earlier release, with the keys that it lacks."""
    index = CaseIndex(without_accepted(case))
    times = TimePhrases(index.clock, index.start, index.end)
    incidents = _with_stored_leader(assess_stored_incidents(index), case.summary.incident)
    lead = next((incident for incident in incidents if incident.id == case.summary.incident), None)
    missing = _DECISIONS if has_impact_levels else (*_DECISIONS, *_DESCRIPTIONS)
    entries = {stored.incident: stored for stored in case.summary.incidents}
    for incident in incidents:
        derived = summarize_incident(index, incident, times, Storyteller().write_narrative(index, incident))
        entries[incident.id] = replace(entries[incident.id], **{key: getattr(derived, key) for key in missing})
    # The headline of a report with several incidents may count them, so it is not that of its leader alone.
    if lead is not None and len(entries) == 1:
        entries[lead.id] = replace(entries[lead.id], headline=case.summary.headline)
    others = list_other_problems(incidents, lead, entries)
    summary = replace(case.summary, incidents=tuple(entries.values()), other_problems=others)
    if has_impact_levels:
        return replace(case, summary=summary)
    if lead is not None:
        rating = lead.rating
        summary = replace(summary, narrative=add_gaps(index, lead, entries[lead.id].narrative))
    else:
        findings = [index.findings[key] for key in summary.findings if key in index.findings]
        rating = rate_impact(index, findings, (), summary.status)
    summary = replace(summary, impact_level=rating.level, impact_reason=rating.reason)
    return replace(case, summary=add_overview(index, summary, incidents), steps=tuple(_with_purposes(case)))


def assess_stored_incidents(index: CaseIndex) -> list[AssessedIncident]:
    """Return the record of each listed incident, with its stored status and impact."""
    views = {view.incident.id: view for view in view_incidents(index)}
    impacts = group_by_key((row.incident, row) for row in index.case.impact)
    incidents = []
    for stored in index.case.summary.incidents:
        view = views.get(stored.incident)
        if view is None and stored.head in index.findings:  # A risk or a near miss belongs to no incident.
            view = view_alone([index.findings[stored.head]])
        if view is not None and view.incident.id == stored.incident:
            impact = impacts.get(stored.incident, [])
            incidents.append(assess_incident(index, view, stored.status, impact))
    return rank_incidents(index, mark_long_standing(index, incidents))


def _with_stored_leader(incidents: Sequence[AssessedIncident], leader: str | None) -> list[AssessedIncident]:
    """Return the incidents with the first rank for the one that the stored headline describes."""
    ordered = sorted(incidents, key=lambda incident: (incident.id != leader, incident.rank))
    ranks = {incident: rank for rank, incident in enumerate(ordered, 1)}
    return [replace(incident, rank=ranks[incident]) for incident in incidents]


def _with_purposes(case: Case) -> Sequence[AdvisedStep]:
    """Return the steps with their purposes. Unless the failure is over, the immediate ones stay together and in order."""
    findings = {finding.id: finding for finding in case.findings}
    ongoing = set(case.at_end.ongoing)
    steps = assign_purposes(case.steps, findings, case.at_end, lambda _step, finding: finding.id in ongoing)
    if case.summary.status not in (Status.ONGOING, Status.UNKNOWN):
        return steps
    return [replace(step, purpose=Purpose.NOW) if step.immediate else step for step in steps]
