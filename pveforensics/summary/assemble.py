"""Assembles the summary: chooses what leads the report, and writes its top, the impact and the timeline."""

import math
from collections.abc import Iterable, Sequence
from itertools import zip_longest

from msgspec.structs import replace

from pveforensics.advice.actions import defer_steps, order_actions
from pveforensics.advice.alerting import advise_on_alerts
from pveforensics.advice.answered_checks import without_answered_checks
from pveforensics.advice.guest_owners import follow_moved_guests
from pveforensics.advice.pacemaker import drop_proxmox_steps
from pveforensics.advice.prevention import choose_prevention
from pveforensics.advice.recording import advise_on_recorder
from pveforensics.advice.repair_selection import find_concurrent_faults, merge_with_repairs, select_repairs
from pveforensics.advice.repairs import RepairPlanner
from pveforensics.common.attempts import attempt
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.assess import Assessment, assess_case
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.certainty import settle_causes
from pveforensics.incidents.causes.fences import add_mechanisms
from pveforensics.incidents.circumstances.extent import find_time_of_collection
from pveforensics.incidents.circumstances.finder import CircumstanceFinder
from pveforensics.incidents.circumstances.listed_changes import mark_relevant_changes
from pveforensics.incidents.endings.outcome import decide_outcome
from pveforensics.incidents.failures import failure_time, has_left_data, is_failure, may_have_left_data
from pveforensics.incidents.impact.impact_level import rate_impact
from pveforensics.incidents.page_status import find_bundle_evidence, select_displayed_status
from pveforensics.incidents.rank import first_ranked
from pveforensics.incidents.record import AssessedIncident, findings_of_known_problems
from pveforensics.incidents.selection import find_requested, mark_background_errors
from pveforensics.incidents.status import find_left_data
from pveforensics.model import (
    AdvisedStep,
    AtEnd,
    Case,
    Course,
    Criticality,
    Finding,
    IncidentCategory,
    IncidentPage,
    IncidentSummary,
    Status,
    Summary,
)
from pveforensics.model.outcomes import OutcomeStatus
from pveforensics.model.wording import name_guests
from pveforensics.summary.accepted_findings import (
    accepted_failures,
    describe_accepted,
    describe_ongoing_accepted,
    without_accepted,
)
from pveforensics.summary.all_clear import open_without_failure, state_removal
from pveforensics.summary.explanation.assemble import explain_incident
from pveforensics.summary.gaps import list_gaps
from pveforensics.summary.headline import Headlines, list_stated_effects
from pveforensics.summary.incident_lines import add_lines_of_state
from pveforensics.summary.incident_summary import most_severe, summarize_incident
from pveforensics.summary.missing_logs import ask_for_logs, state_unexplained_boot
from pveforensics.summary.opening import Opening
from pveforensics.summary.pages import as_page, choose_paged, find_selecting_times
from pveforensics.summary.scope import describe_scope
from pveforensics.summary.selection import describe_selection, state_age
from pveforensics.summary.sentences import Sentence, cite_sentences, join_sentences
from pveforensics.summary.sequence.assemble import SequenceSources, write_sequences
from pveforensics.summary.status_line import write_status
from pveforensics.timebase import DAY, Instant

MOST_PAST_WARNINGS = 120


def add_summary(case: Case) -> Case:
    """Return a case that was made outside of the pipeline, such as a stored one, assessed and with its summary."""
    case = settle_case(case)
    return write_summary(case, assess_case(without_accepted(case)))


def settle_case(case: Case) -> Case:
    """Return a case that has its advice with its causes settled, so that its incidents can be assessed."""
    return add_mechanisms(settle_causes(drop_proxmox_steps(case)))


def write_summary(
    case: Case, assessment: Assessment, planner: RepairPlanner | None = None, finder: CircumstanceFinder | None = None
) -> Case:
    """Return a case whose causes are settled with its summary."""
    index, incidents, table = assessment
    if planner is not None:
        case = planner.add_repairs(case, index, incidents)
    headlines = Headlines(index, table.rows)
    opening = choose_opening(index, incidents, headlines, has_accepted=bool(accepted_failures(case)))
    case = describe_incidents(
        mark_relevant_changes(case, index, incidents), index, incidents, opening, headlines, finder
    )
    led = write_top(case, index, incidents, opening, headlines)
    notes = list(led.notes)
    loss = "the pages of the other incidents were left out"
    pages = attempt(notes, led.pages, write_pages, case, index, incidents, headlines, led.summary.incident, loss=loss)
    return replace(led, pages=pages, notes=tuple(notes))


def write_pages(
    case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident], headlines: Headlines, lead_id: str | None
) -> tuple[IncidentPage, ...]:
    """Return the pages of the incidents that do not lead, each as `--at` gives it. The incidents must be described."""
    times = find_selecting_times(incidents)

    def write(incident: AssessedIncident) -> IncidentPage:
        asked = index.asked_at(times.get(incident.id))
        opening = Opening(headlines.write(incident), incident)
        return as_page(write_top(replace(case, options=asked.case.options), asked, incidents, opening, headlines))

    return tuple(write(incident) for incident in choose_paged(case, incidents) if incident.id != lead_id)


def choose_opening(
    index: CaseIndex, incidents: Sequence[AssessedIncident], headlines: Headlines, *, has_accepted: bool = False
) -> Opening:
    """Return the headline of the requested or highest-ranked incident, or one that says that nothing new failed."""
    first = first_ranked(incidents)
    if requested := find_requested(index, incidents):
        return Opening(headlines.write(requested), requested)
    is_news = first is not None and (first.has_failed or first.is_requested_stop or first.is_undone_stop)
    if first is None or first.long_standing or not is_news:
        return open_without_failure(index, incidents, headlines, has_accepted=has_accepted)
    # A failure that stopped nothing must not hide that a guest in use is gone.
    removal = state_removal(index) if first.category is IncidentCategory.WARNING else None
    return Opening([*headlines.write(first), *filter(None, [removal])], first)


def describe_incidents(
    case: Case,
    index: CaseIndex,
    incidents: Sequence[AssessedIncident],
    opening: Opening,
    headlines: Headlines,
    finder: CircumstanceFinder | None,
) -> Case:
    """Return the case with the summary, the impact and the timeline of each of these incidents."""
    finder = finder or CircumstanceFinder()
    paged = {incident.id for incident in choose_paged(case, incidents)}
    in_full = choose_in_full(incidents, opening.incident) | paged
    accounts = {each.id: explain_incident(index, each, finder) for each in incidents if each.id in in_full}
    possible_moves = list(filter(may_have_left_data, case.findings))
    summaries = []
    for incident in incidents:
        explanation = accounts[incident.id].explanation if incident.id in accounts else ()
        summary = summarize_incident(index, incident, headlines.write(incident), possible_moves)
        summary = replace(summary, explanation=explanation)
        summaries.append(add_lines_of_state(index, incident, summary))
    known = {incident.id for incident in incidents if incident.long_standing}
    measured = {key: account.measured for key, account in accounts.items()}
    sources = SequenceSources(measured, finder, case.guest_story.guest if case.guest_story else "", paged)
    sequences, timeline, leads = write_sequences(index, incidents, opening, sources)
    return replace(
        case,
        incidents=tuple(replace(each, long_standing=each.id in known) for each in case.incidents),
        summary=Summary(incidents=tuple(replace(each, leads=leads.get(each.incident, ())) for each in summaries)),
        impact=tuple(row for incident in incidents for row in incident.impact),
        story=timeline,
        sequences=sequences,
    )


def _write_state(index: CaseIndex, incident: AssessedIncident, status: Status, headlines: Headlines) -> list[Sentence]:
    """Return what follows the status of an incident. It leaves the data on an old node to the box about that hazard."""
    findings = incident.view.findings
    of_data = find_left_data(findings)
    is_partial = incident.outcome.status is OutcomeStatus.PARTLY_RECOVERED
    if is_partial:
        failing = {
            each.guests: each for each in of_data if each.jobs and each.id in index.ongoing and not has_left_data(each)
        }
        of_data = [each for each in of_data if each not in failing.values()]
    others = [finding for finding in findings if finding not in of_data]
    state = write_status(
        index, status, others, headlines.rows_of(incident), _find_stated(incident), are_guests_back=is_partial
    )
    return [*state_age(index, incident), *state]


def _find_stated(incident: AssessedIncident) -> set[str]:
    """Return the IDs of the failures that the headline states as lasting, or as events with their reason."""
    view = incident.view
    has_reason = bool(incident.cause.reason or incident.trigger or view.head.headline.detail)
    main = (each for each in view.group if incident.main.last.ongoing or (has_reason and each.course is Course.EVENT))
    effects = (failure for group in list_stated_effects(incident) for failure in group)
    return {failure.id for failure in (*main, *effects)}


def write_top(
    case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident], opening: Opening, headlines: Headlines
) -> Case:
    """Return a case whose incidents are described with all that depends on the opening: summary, status and steps."""
    lead = opening.incident
    case = mark_background_errors(case, lead)
    status = decide_outcome(find_bundle_evidence(index, lead, opening.status, incidents)).status
    leading = list(lead.view.findings if lead else opening.findings)
    concurrent = find_concurrent_faults(lead, incidents, index.end)
    case = replace(case, repairs=select_repairs(case.repairs, {finding.id for finding in leading}, concurrent))
    old = findings_of_known_problems(incident for incident in incidents if incident is not lead)
    displayed = select_displayed_status(index.without_ongoing(old), lead, opening.status, incidents) or status
    summary = _summarize(index, opening, status, incidents, case.summary.incidents)
    lead_status = lead.shown_status if lead else opening.status
    steps = arrange_steps(case, leading, status if lead and lead.is_undone_stop else lead_status, lead)
    steps = (*opening.steps, *choose_prevention(steps, lead, case.prevention_done))
    case = replace(
        case,
        summary=replace(
            summary,
            facts=(*summary.facts, *describe_accepted(case)),
            news_status=None if displayed is status else displayed,
        ),
        at_end=_write_end_of_logs(case, index, lead, (status, displayed), headlines),
        steps=defer_steps(steps, old) if old else steps,
    )
    return ask_for_logs(replace(case, steps=without_answered_checks(case)), index, lead)


def _write_end_of_logs(
    case: Case, index: CaseIndex, lead: AssessedIncident | None, statuses: tuple[Status, Status], headlines: Headlines
) -> AtEnd:
    """Return the state at the end with its sentences: on the whole bundle, and below the displayed status."""
    overall, displayed = statuses
    rows = headlines.rows_of(lead) if lead else ()
    whole = write_status(index, overall, index.look_up(index.case.at_end.ongoing), rows, ())
    brief = _write_state(index, lead, displayed, headlines) if lead else write_status(index, displayed, (), (), ())
    accepted = describe_ongoing_accepted(case)
    return replace(
        index.case.at_end,
        statement=join_sentences(whole),
        detail=accepted,
        brief=f"{join_sentences(brief)} {accepted}".strip(),
        citations=cite_sentences(brief),
    )


def _summarize(
    index: CaseIndex,
    opening: Opening,
    status: Status,
    incidents: Sequence[AssessedIncident],
    described: tuple[IncidentSummary, ...],
) -> Summary:
    """Return the summary. It names a root cause and an impact only if the leading incident is a failure."""
    lead = opening.incident
    by_id = {entry.incident: entry for entry in described}
    findings = _findings_behind_headline(opening, lead)
    worst = most_severe(findings, lead.view.head if lead else findings[0]) if findings else None
    rating = lead.rating if lead else rate_impact(index, opening.findings, (), status)
    headline = [*opening.headline, *state_unexplained_boot(index, lead)]
    summary = Summary(
        headline=join_sentences(headline),
        citations=cite_sentences(headline),
        without_cause=headline[0].without_cause,
        severity=worst.criticality if worst else Criticality.INFO,
        severity_reason=name_guests(worst.severity_reason) if worst else "",
        impact_level=rating.level,
        impact_reason=by_id[lead.id].impact_reason if lead else rating.reason,
        status=status,
        findings=tuple(each.id for each in findings),
        at=_time_of_report(index, opening),
        clock=index.clock,
        node_count=index.size.nodes,
        is_node_count_exact=index.size.is_exact,
        facts=() if lead and lead.has_failed and not lead.long_standing else tuple(describe_scope(index, status)),
        incidents=described,
        selection=describe_selection(index, incidents, lead),
    )
    if lead is None:
        return summary
    summary = replace(summary, incident=lead.id, gaps=list_gaps(index, lead, by_id[lead.id].explanation))
    if lead.status is Status.NO_FAILURE:
        return summary
    return replace(summary, root_cause=lead.cause.finding.id, impact=summary.impact_reason)


def _findings_behind_headline(opening: Opening, lead: AssessedIncident | None) -> list[Finding]:
    """Return the findings that the headline rests on, each once: the main failure, its root, then the rest."""
    if lead is None:
        return list(opening.findings)
    findings = (*lead.view.group, lead.cause.finding, *lead.view.problems)
    return list({each.id: each for each in findings}.values())


def _time_of_report(index: CaseIndex, opening: Opening) -> Instant | None:
    """Return the time of what the headline describes. Its cause may lie days earlier, and the logs end days later."""
    if opening.incident and opening.incident.long_standing:
        return index.end
    if opening.incident and opening.incident.at:
        # The headline dates a lasting relapse by its own start.
        last = opening.incident.main.last
        is_later_day = last.ongoing and last.start_us - opening.incident.at.us > DAY
        return last.start if opening.incident.has_relapsed and is_later_day else opening.incident.at
    moments = [failure_time(finding) or finding.end for finding in opening.findings]
    moments += (row.at for row in opening.timeline)
    return min(filter(None, moments), default=index.end or find_time_of_collection(index))


def choose_in_full(incidents: Sequence[AssessedIncident], lead: AssessedIncident | None) -> set[str]:
    """Return the IDs of all incidents except the older of many warnings. Their kinds take turns.

    These get a list and an explanation. A long log has thousands of warnings that no output shows in full.
    """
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


def arrange_steps(
    case: Case, leading: Sequence[Finding], status: Status, lead: AssessedIncident | None
) -> tuple[AdvisedStep, ...]:
    """Return the steps with their purposes, given the findings and the status of what leads the report."""
    measures = (*advise_on_alerts(lead), *advise_on_recorder(lead, case.history))
    steps = [*(step for step in case.steps if not step.repair), *measures]
    cited = _cited_failures(case, leading)
    if status is Status.RECOVERED:
        # An earlier outage of a node shares only the line of a boot with this one.
        cited = [failure for failure in cited if not failure.is_node_end]
    addressed = {finding.id for finding in (*leading, *cited)}
    faults = [finding.id for finding in (*lead.faults, *cited)] if lead else []
    others = order_actions(
        steps,
        case.findings,
        addressed,
        case.at_end,
        status,
        faults=faults,
        repairs=case.repairs,
        outages=case.history.outages,
    )
    return tuple(follow_moved_guests(merge_with_repairs(others, case.repairs, faults)))


def _cited_failures(case: Case, leading: Sequence[Finding]) -> list[Finding]:
    """Return the failures outside the incident on whose lines it rests, such as a QDevice that was lost long before.

    The latest failure of each such kind is included, because it shows whether that cause persists.
    """
    lines = _dated_lines(leading)
    ids = {finding.id for finding in leading}
    others = [finding for finding in case.counted_findings if is_failure(finding) and finding.id not in ids]
    cited = [finding for finding in others if not lines.isdisjoint(_dated_lines([finding]))]
    rules = {finding.rule for finding in cited}
    by_time = sorted(others, key=lambda finding: finding.end.us if finding.end else math.inf)
    latest = {finding.rule: finding for finding in by_time if finding.rule in rules}
    return [*cited, *latest.values()]


def _dated_lines(findings: Iterable[Finding]) -> set[tuple[str, int]]:
    """Return where the cited log lines are. Unrelated failures share undated lines, such as those of a configuration."""
    return {(line.path, line.line) for finding in findings for line in finding.evidence if line.line and line.at}
