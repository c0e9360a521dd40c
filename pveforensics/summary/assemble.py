"""Assembles the summary: chooses what leads the report, and fills the first screen, the impact and the story."""

from collections.abc import Callable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.advice.pacemaker import drop_proxmox_steps
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.certainty import settle_causes
from pveforensics.incidents.failures import failure_time, is_risk
from pveforensics.incidents.fences import add_mechanisms
from pveforensics.incidents.impact_level import ImpactRating, rate_impact
from pveforensics.incidents.incident_view import (
    IncidentView,
    count_repeats,
    is_planned_work,
    view_alone,
    view_incidents,
)
from pveforensics.incidents.milestones import find_milestones
from pveforensics.incidents.root_cause import find_node_loss, find_risks
from pveforensics.incidents.status import overall_status
from pveforensics.model import Case, Criticality, Finding, KeyFact, Status, StoryRow, Summary
from pveforensics.summary import key_facts
from pveforensics.summary.accepted_findings import (
    accepted_failures,
    describe_accepted,
    describe_ongoing_accepted,
    without_accepted,
)
from pveforensics.summary.assessment import IncidentAssessment
from pveforensics.summary.headline import plain_text, write_headline
from pveforensics.summary.impact_of_planned_work import describe_planned_downtime
from pveforensics.summary.incident_summary import most_severe, summarize_impact
from pveforensics.summary.leading_incident import choose_lead, find_requested_lead
from pveforensics.summary.narrative import add_gaps
from pveforensics.summary.overview import add_overview, count_outages_in_headline
from pveforensics.summary.recent_changes import describe_recent_changes
from pveforensics.summary.status_line import write_status_line
from pveforensics.summary.steps import arrange_steps
from pveforensics.summary.story import write_story
from pveforensics.summary.times import TimePhrases
from pveforensics.summary.without_failure import (
    Opening,
    admit_accepted_failures,
    open_with_later_work,
    open_without_failure,
)
from pveforensics.timebase import Instant
from pveforensics.wording import name_guests

ChooseOpening = Callable[[CaseIndex, TimePhrases, Mapping[IncidentView, IncidentAssessment]], Opening]


def add_summary(case: Case) -> Case:
    """Return a case that has `at_end` and its advice with the summary, the impact, the story and ordered actions."""
    return write_summary(add_mechanisms(settle_causes(drop_proxmox_steps(case))), choose_opening)


def write_summary(case: Case, choose: ChooseOpening) -> Case:
    """Return a case whose causes are settled with its summary, led by the opening that `choose` returns."""
    index = CaseIndex(without_accepted(case))
    times = TimePhrases(index.clock, index.start, index.end)
    assessments = {view: IncidentAssessment(index, view) for view in view_incidents(index)}
    opening = choose(index, times, assessments)
    if accepted_failures(case):
        opening = admit_accepted_failures(opening)
    if opening.view is not None and opening.view not in assessments:
        assessments[opening.view] = IncidentAssessment(index, opening.view, opening.status)
    lead = assessments[opening.view] if opening.view else None
    status = overall_status(index, opening.status, [each.status for each in assessments.values()])
    leading = list(opening.view.findings if opening.view else opening.findings)
    statement, detail = write_status_line(index, status, leading)
    detail = f"{detail} {describe_ongoing_accepted(case)}".strip()
    summary = _summarize(index, times, opening, status, lead, list(assessments.values()))
    summary = add_overview(index, summary, list(assessments.values()))
    return replace(
        case,
        summary=replace(summary, facts=(*summary.facts, *describe_accepted(case))),
        at_end=replace(index.case.at_end, statement=statement, detail=detail),
        impact=tuple(row for each in assessments.values() for row in each.impact),
        story=_merge_stories(index, opening, list(assessments.values())),
        steps=arrange_steps(
            case, index, leading, lead.status if lead else opening.status, lead.impact if lead else (), opening.view
        ),
    )


def choose_opening(
    index: CaseIndex, times: TimePhrases, assessments: Mapping[IncidentView, IncidentAssessment]
) -> Opening:
    """Return the headline of the leading incident, or one without a failure if there was at most planned work."""
    views = [view for view in assessments if not is_planned_work(view, index.ongoing)]
    if requested := find_requested_lead(index, assessments):
        return _open_with(index, times, assessments[requested], views)
    chosen = choose_lead(index, views, assessments)
    if chosen is None:
        return open_without_failure(index, times, has_side_effects=bool(assessments))
    failures = [assessments[failure] for failure in views]
    if planned := open_with_later_work(index, times, failures):
        return planned
    lead = assessments[chosen.view]
    if headline := count_outages_in_headline(index, times, lead, failures):
        return Opening(headline, lead.status, lead.view)
    return _open_with(index, times, lead, views)


def _open_with(
    index: CaseIndex, times: TimePhrases, lead: IncidentAssessment, views: Sequence[IncidentView]
) -> Opening:
    """Return the headline of one incident, which counts its repeats among `views`."""
    repeats = count_repeats(views, lead.view)
    headline = write_headline(index, lead.view, times, lead.explanation, lead.impact, repeats)
    return Opening(headline, lead.status, lead.view)


def _merge_stories(
    index: CaseIndex, opening: Opening, assessments: Sequence[IncidentAssessment]
) -> tuple[StoryRow, ...]:
    """Return the rows of all incidents in order of time, with those of the headline that belong to no incident."""
    rows = [*opening.story, *(row for each in assessments for row in each.story)]
    in_incidents = {finding.id for each in assessments for finding in each.view.findings}
    if loose := [each for each in opening.findings if each.id not in in_incidents]:
        view = view_alone(loose)
        rows += [replace(row, incident="") for row in write_story(index, view, loose[0], find_milestones(index, view))]
    return tuple(sorted(rows, key=lambda row: row.at.us if row.at else 0))


def _summarize(
    index: CaseIndex,
    times: TimePhrases,
    opening: Opening,
    status: Status,
    lead: IncidentAssessment | None,
    assessments: Sequence[IncidentAssessment],
) -> Summary:
    """Return the first screen. It names a root cause and an impact only if the leading incident is a failure."""
    findings = _findings_behind_headline(opening, lead)
    worst = most_severe(findings, lead.view.head if lead else findings[0]) if findings else None
    rating = lead.rating if lead else _rate_without_incident(index, findings, status)
    summary = Summary(
        headline=plain_text(opening.headline),
        headline_parts=opening.headline,
        severity=worst.criticality if worst else Criticality.INFO,
        severity_reason=name_guests(worst.severity_reason) if worst else "",
        impact_level=rating.level,
        impact_reason=rating.reason,
        status=status,
        findings=tuple(each.id for each in findings),
        at=_time_of_report(index, opening),
        clock=times.clock,
        node_count=index.size.nodes,
        is_node_count_exact=index.size.is_exact,
        facts=tuple(filter(None, _key_facts(index, lead, [each.view for each in assessments]))),
        incidents=tuple(assessment.summarize(index) for assessment in assessments),
    )
    if lead is None:
        return summary
    has_failed = lead.status is not Status.NO_FAILURE
    return replace(
        summary,
        incident=lead.view.incident.id,
        root_cause=lead.root.id if has_failed else None,
        impact=summarize_impact(index, lead.view, lead.impact, lead.rating) if has_failed else "",
        narrative=add_gaps(index, lead.narrative),
    )


def _rate_without_incident(index: CaseIndex, findings: Sequence[Finding], status: Status) -> ImpactRating:
    """Rate a headline without an incident. Planned work that is over is rated alone, apart from earlier failed tasks."""
    planned = [finding for finding in findings if finding.class_ == "planned_shutdown"]
    if planned and status in (Status.RECOVERED, Status.NO_FAILURE):
        rating = rate_impact(index, planned, (), Status.NO_FAILURE)
        return rating._replace(reason=describe_planned_downtime(index, planned) or rating.reason)
    return rate_impact(index, findings, (), status)


def _findings_behind_headline(opening: Opening, lead: IncidentAssessment | None) -> list[Finding]:
    """Return the findings that the headline rests on, each once: the main failure, its root, then the rest."""
    if lead is None:
        return list(opening.findings)
    findings = (*lead.view.group, lead.root, *lead.view.problems)
    return list({each.id: each for each in findings}.values())


def _time_of_report(index: CaseIndex, opening: Opening) -> Instant | None:
    """Return the time of what the headline describes. Its cause may lie days earlier, and the logs end days later."""
    findings = (find_node_loss(opening.view) or opening.view.group) if opening.view else opening.findings
    moments = [failure_time(each) or each.end for each in findings] + [row.at for row in opening.story]
    start_of_incident = opening.view.start if opening.view else None
    return min(filter(None, moments), default=start_of_incident or index.end or _time_of_collection(index))


def _time_of_collection(index: CaseIndex) -> Instant | None:
    """Return the latest time at which command output lists a node or guest, or else that any output states."""
    listed = (each.start for each in index.case.history.intervals if each.state == "listed" and each.start)
    return max(listed, key=lambda moment: moment.us, default=index.case.history.last_output)


def _key_facts(
    index: CaseIndex, lead: IncidentAssessment | None, views: Sequence[IncidentView]
) -> Iterator[KeyFact | None]:
    """Yield the key facts in order, and None for one without content. Only a failure has a root cause."""
    if lead is None or is_risk(lead.view.head):
        if lead is None:
            yield key_facts.describe_configuration_risk(index)
        yield describe_recent_changes(index, index.end)
    else:
        view = lead.view
        yield key_facts.describe_root_cause(index, view, lead.root, lead.explanation)
        yield key_facts.describe_recurrence(find_risks(index, view), count_repeats(views, view))
        yield key_facts.describe_configuration_risk(index, view)
        yield describe_recent_changes(index, _start_of_first(views, view), lead)
    yield key_facts.describe_confidence(index, lead.view if lead else None)
    yield key_facts.describe_missing_evidence(index, lead.view if lead else None, lead.root if lead else None)


def _start_of_first(views: Sequence[IncidentView], lead: IncidentView) -> Instant | None:
    """Return when this kind of incident first happened. A change after that cannot be its cause."""
    return min(filter(None, (view.start for view in views if view.kind == lead.kind)), default=lead.end)
