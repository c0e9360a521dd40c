"""Assembles the summary: chooses what leads the report, and fills the first screen, the impact and the timeline."""

import math
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import chain, zip_longest

from msgspec.structs import replace

from pveforensics.advice.actions import order_actions
from pveforensics.advice.alerting import advise_on_alerts
from pveforensics.advice.finding_remedies import add_repairs_to_findings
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
from pveforensics.incidents.circumstances.listed_changes import mark_relevant_changes
from pveforensics.incidents.circumstances.missing_logs import find_missing_logs
from pveforensics.incidents.failures import failure_time, is_failed_start, is_failure, is_orderly_shutdown, is_risk
from pveforensics.incidents.impact.impact_level import ImpactRating, rate_impact
from pveforensics.incidents.notable import is_followed_by_planned_work, sum_downtimes_of_round
from pveforensics.incidents.rank import first_ranked
from pveforensics.incidents.record import AssessedIncident, findings_of_known_problems
from pveforensics.incidents.selection import find_requested, list_answers, mark_background_errors
from pveforensics.incidents.status import find_left_data, keeps_guest_out, overall_status
from pveforensics.incidents.system_logs import lacks_system_logs
from pveforensics.model import (
    AdvisedStep,
    AtEnd,
    Case,
    CauseBasis,
    Criticality,
    Finding,
    GuestState,
    ImpactRow,
    IncidentCategory,
    IncidentPage,
    IncidentSummary,
    KeyFact,
    Status,
    Summary,
)
from pveforensics.model.wording import name_guests
from pveforensics.summary import key_facts
from pveforensics.summary.accepted_findings import (
    accepted_failures,
    describe_accepted,
    describe_ongoing_accepted,
    without_accepted,
)
from pveforensics.summary.cause import describe_root_cause
from pveforensics.summary.citations import cite_sentences, cited_phrases, without_lines
from pveforensics.summary.gaps import add_gaps
from pveforensics.summary.headline import add_names
from pveforensics.summary.headline_parts import StatedFacts, plain_text, title_without_reason
from pveforensics.summary.impact import describe_impact, describe_planned_downtime
from pveforensics.summary.incident_lines import add_lines_of_state
from pveforensics.summary.incident_summary import most_severe, summarize_incident
from pveforensics.summary.interruptions import lead_with_interruption
from pveforensics.summary.key_facts import describe_scope
from pveforensics.summary.known_problems import defer_steps, write_own_headline
from pveforensics.summary.missing_logs import (
    ask_for_logs,
    describe_missing_logs,
    describe_unexplained_boot,
    state_doubt,
)
from pveforensics.summary.opening import Opening
from pveforensics.summary.other_problems import (
    describe_selection,
    describe_time_since,
    find_listed_aftermath,
    list_other_problems,
)
from pveforensics.summary.overview import add_overview, count_times
from pveforensics.summary.pages import as_page, choose_paged, find_selecting_times
from pveforensics.summary.recent_changes import describe_pending_changes
from pveforensics.summary.repetitions import count_earlier_incidents
from pveforensics.summary.requested_time import describe_requested_time
from pveforensics.summary.sequence.assemble import SequenceSources, write_sequences
from pveforensics.summary.status_line import write_status
from pveforensics.summary.stories.teller import Storyteller
from pveforensics.summary.tickets.headline import describe_tickets
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.summary.without_failure import (
    admit_accepted_failures,
    is_nothing_new,
    is_without_outage,
    mention_removed_guest,
    open_with_known_problem,
    open_with_undone_stop,
    open_without_failure,
    qualify_all_clear,
    withhold_all_clear,
)
from pveforensics.timebase import DAY, Instant

ChooseOpening = Callable[[CaseIndex, TimePhrases, Sequence[AssessedIncident]], Opening]

MOST_PAST_WARNINGS = 120


def add_summary(case: Case) -> Case:
    """Return a case that was made outside of the pipeline, such as a stored one, assessed and with its summary."""
    case = settle_case(case)
    return write_summary(case, assess_case(without_accepted(case)), choose_opening)


def settle_case(case: Case) -> Case:
    """Return a case that has its advice with its causes settled, so that its incidents can be assessed."""
    return add_mechanisms(settle_causes(drop_proxmox_steps(case)))


def write_summary(
    case: Case,
    assessment: Assessment,
    choose: ChooseOpening,
    planner: RepairPlanner | None = None,
    teller: Storyteller | None = None,
) -> Case:
    """Return a case whose causes are settled with its summary, led by the opening that `choose` returns."""
    index, incidents, _ = assessment
    if planner is not None:
        case = planner.add_repairs(case, index, incidents)
    opening = open_report(case, assessment, choose)
    case = describe_incidents(mark_relevant_changes(case, index, incidents), index, incidents, opening, teller)
    led = add_repairs_to_findings(write_first_screen(case, index, incidents, opening))
    notes = list(led.notes)
    loss = "the pages of the other incidents were left out"
    pages = attempt(notes, led.pages, write_pages, case, assessment, led.summary.incident, loss=loss)
    return replace(led, pages=pages, notes=tuple(notes))


def write_pages(case: Case, assessment: Assessment, lead_id: str | None) -> tuple[IncidentPage, ...]:
    """Return the pages of the incidents that do not lead, each as `--at` gives it. The incidents must be described."""
    index, incidents, table = assessment
    times = find_selecting_times(incidents)

    def write(incident: AssessedIncident) -> IncidentPage:
        asked = index.asked_at(times.get(incident.id))
        own = replace(case, options=asked.case.options)
        opening = open_report(own, Assessment(asked, incidents, table), partial(choose_opening, requested=incident))
        return as_page(write_first_screen(own, asked, incidents, opening))

    pages = {incident.id: write(incident) for incident in choose_paged(case, incidents) if incident.id != lead_id}
    return tuple(page for key, page in pages.items() if page.summary.incident == key)


def open_report(case: Case, assessment: Assessment, choose: ChooseOpening) -> Opening:
    """Return the opening that `choose` returns, unless that denies an interruption."""
    index, incidents, table = assessment
    times = TimePhrases(index.clock, index.start, index.end)
    # An accepted failure is not to head the report again.
    rows = [row for row in table.rows if row.planned] if accepted_failures(case) else table.rows
    return lead_with_interruption(index, times, choose(index, times, incidents), incidents, rows)


def describe_incidents(
    case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident], opening: Opening, teller: Storyteller | None
) -> Case:
    """Return the case with the summary, the impact and the timeline of each of these incidents."""
    times = TimePhrases(index.clock, index.start, index.end)
    teller = teller or Storyteller()
    paged = {incident.id for incident in choose_paged(case, incidents)}
    narrated = choose_narrated(incidents, opening.incident) | paged
    earlier = dict(count_earlier_incidents(index, incidents))
    summaries = []
    for incident in incidents:
        narrate = partial(teller.write_narrative, index, incident) if incident.id in narrated else None
        summary = add_lines_of_state(index, incident, summarize_incident(index, incident, times, narrate))
        summaries.append(replace(summary, earlier=earlier.get(incident.id, "")))
    known = {incident.id for incident in incidents if incident.long_standing}
    narratives = {summary.incident: summary.narrative for summary in summaries if summary.incident in narrated}
    sources = SequenceSources(narratives, teller.errors, case.guest_story.guest if case.guest_story else "", paged)
    sequences, timeline, leads = write_sequences(index, incidents, opening, sources)
    return replace(
        case,
        incidents=tuple(replace(each, long_standing=each.id in known) for each in case.incidents),
        summary=Summary(incidents=tuple(replace(each, leads=leads.get(each.incident, ())) for each in summaries)),
        notes=(*case.notes, *dict.fromkeys(teller.notes)),
        impact=tuple(row for incident in incidents for row in incident.impact),
        story=timeline,
        sequences=sequences,
    )


def write_first_screen(case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident], opening: Opening) -> Case:
    """Return a case whose incidents are described with all that depends on the opening: summary, status and steps."""
    if not lacks_system_logs(case):
        return _fill_with_missing_logs(case, index, incidents, opening)
    cautious = withhold_all_clear(opening)
    case = _fill_first_screen(case, index, incidents, cautious)
    return ask_for_logs(case, opening.incident, was_all_clear_withheld=cautious.headline != opening.headline)


def _fill_with_missing_logs(
    case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident], opening: Opening
) -> Case:
    """Return the case with a first screen that asks for the earlier boots and the members that it would need."""
    lead = opening.incident
    failure = lead if lead and lead.has_failed and not (lead.long_standing or lead.is_only_reported) else None
    missing = find_missing_logs(index, failure)
    doubt = state_doubt(index, TimePhrases(index.clock, index.start, index.end), missing)
    opening = qualify_all_clear(opening, doubt)
    unexplained = describe_unexplained_boot(index, missing, failure)
    if (
        failure
        and unexplained
        and opening.is_draft
        and not failure.ongoing
        and failure.cause.basis is CauseBasis.UNKNOWN
    ):
        # What came up late after a boot, such as quorum or a share, is not why the node had been down.
        own = next(_own_headline(each) for each in case.summary.incidents if each.incident == failure.id)
        opening, unexplained = replace(opening, headline=(*doubt, *own), is_draft=False), ()
    case = _fill_first_screen(case, index, incidents, opening)
    facts = (*unexplained, *describe_missing_logs(index, missing), *case.summary.facts)
    return replace(case, summary=replace(case.summary, facts=facts))


def _fill_first_screen(case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident], opening: Opening) -> Case:
    if accepted_failures(case):
        opening = admit_accepted_failures(opening)
    lead = opening.incident
    case = mark_background_errors(case, lead)
    # The bundle was collected for such a stop, so an older warning of unknown outcome does not decide its status.
    is_stop_over = lead is not None and lead.is_undone_stop
    status = overall_status(index, opening.status, [] if is_stop_over else [each.status for each in incidents])
    leading = list(lead.view.findings if lead else opening.findings)
    concurrent = find_concurrent_faults(lead, incidents, index.end)
    case = replace(case, repairs=select_repairs(case.repairs, {finding.id for finding in leading}, concurrent))
    summary = _summarize(index, opening, status, incidents, case.summary.incidents)
    summary = add_overview(index, summary, incidents)
    old = findings_of_known_problems(incident for incident in incidents if incident is not lead)
    news = index.without_ongoing(old)
    displayed = _select_news_status(news, opening, incidents) or status
    news_status = None if displayed is status else displayed
    stated = _stated_above_status(opening, summary, incidents)
    accepted = describe_ongoing_accepted(case)
    full = write_status(index, _status_of_full_text(lead, displayed, status), leading, case.impact)
    dated_news = news.without_ongoing(_findings_of_idle_guests(incidents, lead))
    below_status = _write_below_status(dated_news, displayed, lead, leading, case.impact, stated)
    lead_status = lead.shown_status if lead else opening.status
    steps = arrange_steps(case, leading, status if is_stop_over else lead_status, lead)
    steps = (*opening.steps, *choose_prevention(steps, lead, case.prevention_done))
    return replace(
        case,
        summary=replace(summary, facts=(*summary.facts, *describe_accepted(case)), news_status=news_status),
        at_end=_with_status(index.case, full, below_status, accepted),
        steps=defer_steps(steps, old) if old else steps,
    )


def _status_of_full_text(lead: AssessedIncident | None, displayed: Status, overall: Status) -> Status:
    """Return the status for the text that stands without a page, and so without the box about data at risk."""
    is_data_at_risk = lead is not None and lead.is_over_for_guests
    return displayed if displayed is Status.RECOVERED and not is_data_at_risk else overall


def _with_status(case: Case, full: Sequence[Sentence], brief: Sequence[Sentence], accepted: str) -> AtEnd:
    """Return the state at the end with both forms of the status. The story of one guest shows the full one."""
    first, *others = full
    return replace(
        case.at_end,
        statement=plain_text(first).strip(),
        detail=f"{plain_text(chain(*others))} {accepted}".strip(),
        brief=f"{plain_text(chain(*brief))} {accepted}".strip(),
        citations=cite_sentences(list(chain(*(full if case.guest_story else brief)))),
    )


def _write_below_status(
    index: CaseIndex,
    status: Status,
    lead: AssessedIncident | None,
    leading: Sequence[Finding],
    impact: Sequence[ImpactRow],
    stated: StatedFacts | None,
) -> list[Sentence]:
    """Return what follows the displayed status. It leaves the data on an old node to the box about that hazard."""
    of_data = {finding.id for finding in find_left_data(leading)} if lead else set()
    others = [finding for finding in leading if finding.id not in of_data]
    return write_status(index.without_ongoing(of_data), status, others, impact, stated)


def _findings_of_idle_guests(incidents: Sequence[AssessedIncident], lead: AssessedIncident | None) -> set[str]:
    """Return the findings about other guests that were never seen running. The list of other problems has them."""
    undated = (incident for incident in incidents if incident.is_of_unknown_age and incident is not lead)
    idle = (incident for incident in undated if is_failed_start(incident.view.head))
    return {finding.id for incident in idle for finding in incident.view.findings}


def _select_news_status(news: CaseIndex, opening: Opening, incidents: Sequence[AssessedIncident]) -> Status | None:
    """Return the status of what the headline is about, or None if that is everything. `news` lacks the known problems."""
    lead = opening.incident
    is_known_problem = lead is not None and lead.long_standing and lead.rank == 1
    if is_known_problem and (is_nothing_new(news, incidents) or is_without_outage(news, incidents)):
        return Status.NO_FAILURE
    if lead and lead.has_failed:
        return None if _is_about_guest_in_doubt(news, opening, incidents) else lead.shown_status
    return _sum_without_known_problems(news, opening, incidents)


def _sum_without_known_problems(
    news: CaseIndex, opening: Opening, incidents: Sequence[AssessedIncident]
) -> Status | None:
    """Return the status of all incidents other than the known problems, or None if there are no such problems."""
    others = [incident.status for incident in incidents if not incident.long_standing]
    if len(others) == len(incidents):
        return None
    status = overall_status(news, opening.status, others)
    is_uneventful = opening.incident is None and opening.status is Status.NO_FAILURE and is_nothing_new(news, incidents)
    return Status.NO_FAILURE if is_uneventful and status is Status.RECOVERED else status


def _is_about_guest_in_doubt(index: CaseIndex, opening: Opening, incidents: Sequence[AssessedIncident]) -> bool:
    """Return whether the guest of `--guest` may still be out, although the incident that leads its report is over."""
    lead = opening.incident
    if lead is None or index.case.guest_story is None:
        return False
    is_chosen = bool(index.case.options.at or lead.tickets)
    is_out = any(keeps_guest_out(row) for incident in incidents for row in incident.impact)
    is_out |= any(guest.state in (GuestState.DOWN, GuestState.HUNG) for guest in index.case.at_end.guests)
    return opening.status is not lead.status or (is_out and not is_chosen)


def _stated_above_status(opening: Opening, summary: Summary, incidents: Sequence[AssessedIncident]) -> StatedFacts:
    """Return what the headline and the list of other problems say about the end of the logs."""
    listed = {problem.incident for problem in summary.other_problems}
    groups = [incident.view.group for incident in incidents if incident.id in listed or incident.long_standing]
    groups += [find_listed_aftermath(incident) for incident in incidents if incident.id in listed]
    # The list also accounts for the details of a lesser problem, which have no place in the status of another incident.
    lesser = (incident for incident in incidents if incident is not opening.incident and not incident.is_outage)
    groups += [list(incident.ongoing) for incident in lesser]
    return opening.stated | StatedFacts(frozenset(failure.id for group in groups for failure in group))


def choose_opening(
    index: CaseIndex,
    times: TimePhrases,
    incidents: Sequence[AssessedIncident],
    requested: AssessedIncident | None = None,
) -> Opening:
    """Return the headline of the requested or highest-ranked incident, or one that says that nothing failed."""
    lead = first_ranked(incidents)
    requested = requested or find_requested(index, incidents)
    if requested and (requested.tickets or not (requested is lead and is_orderly_shutdown(requested.view.head))):
        return Opening.with_own_headline(requested, write_own_headline(index, requested, times))
    if lead is None or not (lead.has_failed or lead.is_requested_stop or lead.is_undone_stop):
        return open_without_failure(index, times, incidents)
    if lead.is_undone_stop:
        return open_with_undone_stop(index, times, lead, incidents)
    return _open_with_leader(index, times, lead, incidents)


def _open_with_leader(
    index: CaseIndex, times: TimePhrases, lead: AssessedIncident, incidents: Sequence[AssessedIncident]
) -> Opening:
    if lead.long_standing:
        return open_with_known_problem(index, times, lead, incidents)
    if is_followed_by_planned_work(index, lead):
        return open_without_failure(index, times, incidents)
    opening = Opening.with_own_headline(lead, write_own_headline(index, lead, times))
    return mention_removed_guest(index, times, opening) if lead.is_stopped_daemon else opening


def _repeats_of(lead: AssessedIncident, incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    key = lead.repeat_key
    alike = (incident for incident in incidents if incident.has_failed and incident.repeat_key == key)
    return [incident for incident in alike if not _have_different_causes(lead, incident)]


def _have_different_causes(*incidents: AssessedIncident) -> bool:
    """Return whether failures state different reasons or have causes of different classes. A headline names only one."""
    if len({incident.view.head.headline.because for incident in incidents}) > 1:
        return True
    causes = (each.cause.finding for each in incidents if each.cause.finding not in each.view.group)
    return len({cause.class_ for cause in causes if cause.class_ != "quorum_loss"}) > 1


def _summarize(
    index: CaseIndex,
    opening: Opening,
    status: Status,
    incidents: Sequence[AssessedIncident],
    described: tuple[IncidentSummary, ...],
) -> Summary:
    """Return the first screen. It names a root cause and an impact only if the leading incident is a failure."""
    lead = opening.incident
    by_id = {entry.incident: entry for entry in described}
    findings = _findings_behind_headline(opening, lead)
    worst = most_severe(findings, lead.view.head if lead else findings[0]) if findings else None
    rating = lead.rating if lead else _rate_without_incident(index, opening, status)
    headline = _finish_opening(index, opening, by_id)
    is_all_clear = status is Status.NO_FAILURE and index.case.guest_story is None
    scope = describe_scope(index.case.history.scope) if is_all_clear else ()
    summary = Summary(
        headline=plain_text(headline),
        headline_parts=without_lines(headline),
        citations=cite_sentences(headline),
        without_cause=_title_without_cause(opening, headline, by_id),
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
        facts=tuple(
            filter(None, (describe_requested_time(index, lead), *scope, *_key_facts(index, opening, incidents)))
        ),
        incidents=described,
        other_problems=list_other_problems(index, incidents, lead, by_id),
        since_then=describe_time_since(index, incidents, lead, index.case.findings),
        selection=_describe_selection(index, incidents, lead),
    )
    if lead is None:
        work = opening.planned_work
        return replace(summary, incident=work.id, narrative=by_id[work.id].narrative) if work else summary
    summary = replace(summary, incident=lead.id, narrative=add_gaps(index, lead, by_id[lead.id].narrative))
    if lead.status is Status.NO_FAILURE:
        return summary
    impact = " ".join(describe_impact(lead.impact)) or summary.impact_reason
    return replace(summary, root_cause=lead.cause.finding.id, impact=impact)


def _finish_opening(index: CaseIndex, opening: Opening, described: Mapping[str, IncidentSummary]) -> Sentence:
    """Return the headline of the report, with which its story and every output begin."""
    if opening.incident is None:
        return opening.headline
    if not opening.is_draft:
        return add_names(index, opening.incident, opening.headline)
    return _own_headline(described[opening.incident.id])


def _title_without_cause(opening: Opening, headline: Sentence, described: Mapping[str, IncidentSummary]) -> str:
    if opening.incident and opening.is_draft:
        return described[opening.incident.id].without_cause
    return title_without_reason(headline)


def _own_headline(incident: IncidentSummary) -> Sentence:
    return cited_phrases(incident.headline, incident.lines.headline)


def _describe_selection(index: CaseIndex, incidents: Sequence[AssessedIncident], lead: AssessedIncident | None) -> str:
    if lead and lead.tickets:
        return describe_tickets(index, list_answers(index, incidents))
    return describe_selection(index.case.options.at, lead)


def _rate_without_incident(index: CaseIndex, opening: Opening, status: Status) -> ImpactRating:
    """Rate a headline without an incident. Planned work that is over is rated alone, apart from earlier failed tasks."""
    if opening.planned_work and status is Status.ONGOING:
        status = opening.status  # Whatever is ongoing belongs to another incident.
    findings = opening.findings
    planned = [finding for finding in findings if finding.class_ == "planned_shutdown"]
    if planned and status in (Status.RECOVERED, Status.NO_FAILURE):
        rating = rate_impact(index, planned, (), Status.NO_FAILURE)
        return rating._replace(
            reason=describe_planned_downtime(sum_downtimes_of_round(index, planned)) or rating.reason
        )
    return rate_impact(index, findings, (), status)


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


def _key_facts(index: CaseIndex, opening: Opening, incidents: Sequence[AssessedIncident]) -> Iterator[KeyFact | None]:
    """Yield the key facts in order, and None for one without content. Only a failure has a root cause."""
    lead = opening.incident
    if lead is None:
        yield key_facts.describe_configuration_risk(index)
        yield describe_pending_changes(index)
    elif lead.is_only_reported:
        return
    elif is_risk(lead.view.head):
        yield describe_pending_changes(index)
    else:
        view = lead.view
        yield describe_root_cause(index, lead)
        yield key_facts.describe_recurrence(lead.risks, count_times(_repeats_of(lead, incidents)))
        yield key_facts.describe_configuration_risk(index, view)
        is_all_clear = lead.long_standing and lead.is_of_unknown_age
        yield describe_pending_changes(index) if is_all_clear else None
        yield key_facts.describe_later_shutdown(index, lead)
    yield key_facts.describe_confidence(index, lead.view if lead else None)
    yield key_facts.describe_missing_evidence(index, lead.view if lead else None, lead.cause.finding if lead else None)


def choose_narrated(incidents: Sequence[AssessedIncident], lead: AssessedIncident | None) -> set[str]:
    """Return the IDs of all incidents except the older of many warnings. Their kinds take turns.

    These get a narrative. A long log has thousands of warnings that no output shows in full.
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
