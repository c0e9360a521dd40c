"""Adds the narrative, the impact levels, the overview and the purposes of steps to a summary that was stored without them.

The stored headline, status and impact stay as they are, and the new keys are derived from them, so that they agree.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.advice.purposes import assign_purposes
from pveforensics.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact_level import rate_impact
from pveforensics.incidents.incident_view import view_alone, view_incidents
from pveforensics.model import AdvisedStep, Case, IncidentSummary, Purpose, Status
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.assessment import IncidentAssessment
from pveforensics.summary.narrative import add_gaps
from pveforensics.summary.overview import add_overview


def extend_summary(case: Case) -> Case:
    """Return a restored case, which has the summary of an earlier release, with the keys that it lacks."""
    index = CaseIndex(without_accepted(case))
    assessments = _assess_stored_incidents(index)
    incidents = tuple(_extend_incident(index, stored, assessments) for stored in case.summary.incidents)
    summary = replace(case.summary, incidents=incidents)
    if lead := assessments.get(summary.incident or ""):
        rating = lead.rating
        summary = replace(summary, narrative=add_gaps(index, lead.narrative))
    else:
        findings = [index.findings[key] for key in summary.findings if key in index.findings]
        rating = rate_impact(index, findings, (), summary.status)
    summary = replace(summary, impact_level=rating.level, impact_reason=rating.reason)
    summary = add_overview(index, summary, list(assessments.values()))
    return replace(case, summary=summary, steps=tuple(_with_purposes(case)))


def _assess_stored_incidents(index: CaseIndex) -> dict[str, IncidentAssessment]:
    """Return the assessment of each listed incident by its ID, with its stored status and impact."""
    views = {view.incident.id: view for view in view_incidents(index)}
    impacts = group_by_key((row.incident, row) for row in index.case.impact)
    assessments = {}
    for stored in index.case.summary.incidents:
        view = views.get(stored.incident)
        if view is None and stored.head in index.findings:  # A risk or a near miss belongs to no incident.
            view = view_alone([index.findings[stored.head]])
        if view is not None:
            impact = impacts.get(stored.incident, [])
            assessments[stored.incident] = IncidentAssessment(index, view, stored.status, impact)
    return assessments


def _extend_incident(
    index: CaseIndex, stored: IncidentSummary, assessments: dict[str, IncidentAssessment]
) -> IncidentSummary:
    assessment = assessments.get(stored.incident)
    return assessment.extend(index, stored) if assessment else stored


def _with_purposes(case: Case) -> Sequence[AdvisedStep]:
    """Return the steps with their purposes. Unless the failure is over, the immediate ones stay together and in order."""
    findings = {finding.id: finding for finding in case.findings}
    ongoing = set(case.at_end.ongoing)
    steps = assign_purposes(case.steps, findings, case.at_end, lambda _step, finding: finding.id in ongoing)
    if case.summary.status not in (Status.ONGOING, Status.UNKNOWN):
        return steps
    return [replace(step, purpose=Purpose.NOW) if step.immediate else step for step in steps]
