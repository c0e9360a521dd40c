"""Makes every decision about each incident, before any sentence is written."""

from collections.abc import Iterator, Sequence
from operator import attrgetter
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.aggravations import find_aggravations
from pveforensics.incidents.causes.candidate_changes import CandidateChange
from pveforensics.incidents.causes.common_parts import find_common_part
from pveforensics.incidents.causes.fences import find_fence_facts
from pveforensics.incidents.causes.repaired_causes import explain_by_repair
from pveforensics.incidents.causes.root_cause import (
    decide_cause,
    find_graver_effects,
    find_interrupted_fault,
    find_later_fault,
    find_risks,
)
from pveforensics.incidents.causes.start_delays import find_start_delays, with_risks_of_delays
from pveforensics.incidents.causes.triggers import Trigger, find_origin
from pveforensics.incidents.circumstances.details import find_details
from pveforensics.incidents.endings.outcome import EndEvidence, Recovery, date_return, decide_outcome
from pveforensics.incidents.endings.returns import date_main_end
from pveforensics.incidents.failures import (
    failure_time,
    is_failure,
    is_only_ticket,
    is_orderly_shutdown,
    is_risk,
    is_undone_stop,
)
from pveforensics.incidents.health import has_recovered
from pveforensics.incidents.impact.affected_guests import list_affected_guests, settle_unknown_effects, sum_stops
from pveforensics.incidents.impact.downtime import row_of_stop
from pveforensics.incidents.impact.downtime_rows import list_downtimes
from pveforensics.incidents.impact.guest_fates import group_guests
from pveforensics.incidents.impact.impact_level import rate_impact, rules_out_downtime
from pveforensics.incidents.impact.impact_rows import find_effects
from pveforensics.incidents.impact.lost_uplinks import find_lost_uplinks
from pveforensics.incidents.impact.reboot_rows import mark_rows_of_steps
from pveforensics.incidents.incident_view import IncidentView, is_planned_work, view_incidents
from pveforensics.incidents.main_rows import list_main_rows
from pveforensics.incidents.milestones import find_milestones
from pveforensics.incidents.notable import (
    find_final_stops,
    find_guest_stops_of_round,
    view_irregular_rounds,
    view_notable_risk,
    view_planned_round,
    view_requested_stops,
    view_undated_errors,
    view_undone_stops,
)
from pveforensics.incidents.outage_rows import OutageTable, tabulate_outages
from pveforensics.incidents.outages import (
    is_management_outage,
    is_outage,
    outages_of_incident,
)
from pveforensics.incidents.rank import rank_incidents
from pveforensics.incidents.record import AssessedIncident, find_late_ticket
from pveforensics.incidents.response import IncidentResponse, find_response, with_harmful_step, without_trigger
from pveforensics.incidents.status import find_end_evidence, find_lasting_failures, has_gone_wrong
from pveforensics.incidents.tickets.actions import find_response_to_stops, find_response_to_tickets
from pveforensics.incidents.tickets.matching import TicketMatch
from pveforensics.incidents.tickets.missed_rows import is_any_guest_missed, list_missed_rows, with_impact_of_tickets
from pveforensics.incidents.totals import (
    Totals,
    join_restarts,
    sum_missed_rows,
    sum_periods,
    sum_rows,
)
from pveforensics.model import (
    AffectedGuest,
    Case,
    Course,
    Criticality,
    Ending,
    Finding,
    FindingRole,
    GuestOutage,
    IncidentCategory,
    OutageRow,
    Status,
)
from pveforensics.model.changes import ChangeRole
from pveforensics.timebase import Instant

_ROLES_OF_CLASSES = {"planned_shutdown": "planned", "guest_stopped": "planned", "evidence_gap": "evidence_gap"}


class Assessment(NamedTuple):
    """The records of all incidents, their rows, and the indexed case from which they were made."""

    counted: CaseIndex
    incidents: Sequence[AssessedIncident]
    table: OutageTable


def assess_case(case: Case) -> Assessment:
    """Return the ranked record of every incident. Those with a failure are in order of time."""
    index = CaseIndex(case)
    views = [*view_incidents(index), *view_requested_stops(index)]
    downtimes, table, impacts = _make_rows(index, views)
    views += view_undone_stops(index)
    incidents = [assess_incident(index, view, table, impact=impacts.get(view)) for view in views]
    is_uneventful = all(incident.category is IncidentCategory.PLANNED for incident in incidents)
    irregular = list(view_irregular_rounds(index, views))
    risk = view_notable_risk(index) if is_uneventful and not case.unresolved_errors else None
    # Something that happened is of more interest than a setting.
    if risk and (risk.start or not irregular):
        incidents.append(assess_incident(index, risk, table))
    elif any(incident.has_failed for incident in incidents):
        incidents += (assess_incident(index, view, table) for view in view_undated_errors(index, views))
    incidents += (assess_incident(index, view, table) for view in (*irregular, *view_planned_round(index)))
    ranked = rank_incidents(index, _without_readings_of_load(incidents))
    if any(incident.view not in impacts for incident in ranked):
        table = _with_rows_of_work(index, downtimes, ranked)
    table = _mark_planned(table, ranked)
    return Assessment(index, ranked, mark_rows_of_steps(index, table, ranked))


def _without_readings_of_load(incidents: Sequence[AssessedIncident]) -> Sequence[AssessedIncident]:
    """Return the incidents without those of one reading, which stays a finding, unless there are no others."""
    return [incident for incident in incidents if not _is_reading_of_load(incident.view)] or incidents


def _is_reading_of_load(view: IncidentView) -> bool:
    return all(finding.reading and finding.class_ == "resource_exhaustion" for finding in view.findings)


def _make_rows(
    index: CaseIndex, views: Sequence[IncidentView]
) -> tuple[list[OutageRow], OutageTable, dict[IncidentView, list[AffectedGuest]]]:
    """Return the rows of the guests before they have owners, the whole table, and the guests of each incident."""
    effects = {view: find_effects(index, view) for view in views}
    periods = (period for own in effects.values() for effect in own.values() for period in effect.periods)
    downtimes = list_downtimes(index, periods)
    table = tabulate_outages(index, views, downtimes)
    return downtimes, table, {view: list_affected_guests(index, view, effects[view], table) for view in views}


def _with_rows_of_work(
    index: CaseIndex, downtimes: Sequence[OutageRow], incidents: Sequence[AssessedIncident]
) -> OutageTable:
    """Return the table in which planned work owns its rows. Such work is an incident only if it has a rank."""
    work = sorted(filter(attrgetter("is_routine_work"), incidents), key=attrgetter("is_undone_stop"))
    claimed = {(row.subject, row.start): incident.id for incident in work for row in _rows_of_work(index, incident)}
    # The incident that says why a guest stayed off has all of its downtime, although a reboot began that.
    for stop in filter(attrgetter("is_requested_stop"), incidents):
        guests = (guest for finding in stop.view.group for guest in finding.guests if index.outages_of(guest))
        claimed |= {(guest, index.outages_of(guest)[-1].down_from): stop.id for guest in guests}
    owned = [replace(row, incident=claimed.get((row.subject, row.start), row.incident)) for row in downtimes]
    return tabulate_outages(index, [incident.view for incident in incidents], owned)


def _rows_of_work(index: CaseIndex, work: AssessedIncident) -> list[OutageRow]:
    """Return the rows of its requested stops. A round of shutdowns also has those of guests that did not stay up."""
    rows = [row for guest in work.planned_downtimes for row in guest.total.rows]
    if work.is_undone_stop:
        return rows
    final = (stop for own in find_final_stops(index, find_guest_stops_of_round(index, work.view.group)) for stop in own)
    return [*rows, *(row_of_stop(index, stop) for stop in final if not stop.incident)]


def _mark_planned(table: OutageTable, incidents: Sequence[AssessedIncident]) -> OutageTable:
    """Return the table in which the certain effects of planned work are planned too. A lasting stop has none."""
    work = (incident for incident in incidents if incident.category is IncidentCategory.PLANNED)
    planned = {incident.id for incident in work if not incident.is_requested_stop}
    return table.with_rows(replace(row, planned=True) if row.incident in planned else row for row in table.rows)


def findings_of_outages(case: Case) -> set[str]:
    """Return the ids of all findings of the outages that cannot be accepted.

    Released accept files cover a failed web interface or a held lock, so an outage of management alone is left out.
    They also cover a familiar failure, whatever its rank.
    """
    unfamiliar = (incident for incident in assess_case(case).incidents if not incident.view.incident.is_familiar)
    outages = (incident for incident in unfamiliar if incident.category is IncidentCategory.OUTAGE)
    serious = (outage for outage in outages if not is_management_outage(outage.view, outage.impact, outage.guests))
    return {finding.id for outage in serious for finding in outage.view.findings}


def list_relevant_changes(
    index: CaseIndex, incidents: Sequence[AssessedIncident]
) -> Iterator[tuple[str, CandidateChange]]:
    """Yield each change with the ID of its incident, by rank. The causes of risks, which have no record, come last."""
    for incident in sorted(incidents, key=lambda incident: incident.rank):
        yield from ((incident.id, candidate) for candidate in incident.changes)
    assessed = {finding.id for incident in incidents for finding in incident.view.findings}
    risks = {need.finding: need.incident for need in index.case.requirements if need.finding and need.incident}
    for risk in index.look_up(key for key in risks if key not in assessed):
        # A guest that nobody starts needs no repair.
        if risk.criticality not in (Criticality.INFO, Criticality.LOW):
            candidates = index.changes.candidates_for((), [risk])
            yield from ((risks[risk.id], candidate) for candidate in candidates if candidate.role is ChangeRole.CAUSE)


def assess_incident(
    index: CaseIndex,
    view: IncidentView,
    table: OutageTable,
    stored_status: Status | None = None,
    impact: Sequence[AffectedGuest] | None = None,
    tickets: Sequence[TicketMatch] = (),
) -> AssessedIncident:
    """Return the record of one incident without its rank. A stored report already has its status and `impact`.

    If nothing failed in it, what the authors of its `tickets` missed counts as its outage.
    """
    if impact is None:
        impact = list_affected_guests(index, view, find_effects(index, view), table)
    category, missed = _categorize_with_tickets(index, view, impact, stored_status, tickets)
    outages = outages_of_incident(index, view)
    cause = decide_cause(index, view, outages)
    start_delays = find_start_delays(index, view)
    risks = () if is_only_ticket(view.head) else with_risks_of_delays(index, start_delays, find_risks(index, view))
    rows = [*table.rows_of(view.incident.id), *filter(attrgetter("is_reported"), missed)]
    main = sum_periods(list_main_rows(index, view, join_restarts(rows)))
    main_end = date_main_end(index, view, outages)
    totals = _sum_incident(view, rows, missed, main_end)
    if stored_status:
        evidence = EndEvidence.from_stored_status(stored_status, date_return(rows, totals.end))
    elif missed:
        evidence = EndEvidence.from_rows(missed, date_return(rows, totals.end))
    else:
        evidence = find_end_evidence(index, view, impact, rows, totals.end)
    evidence = evidence._replace(has_later_ticket=find_late_ticket(tickets) is not None)
    status, outcome, recovery = decide_outcome(evidence, category, view.head, rows, [each.ticket for each in tickets])
    first_sign = min(filter(None, map(failure_time, _dating_failures(view))), default=None)
    failed_at = main.first.start if main.seconds else first_sign
    ongoing = find_lasting_failures(index, view)
    response = None if missed else find_response(index, view, outages, rows, Status.RECOVERED if recovery else status)
    origin = find_origin(index, cause.finding, response, _find_candidates(index, view, cause.finding))
    cause = explain_by_repair(index, cause, origin, response)
    response = _after_trigger(index, view, response, origin.trigger)
    response = _choose_response(index, view, response, tickets if _is_dated_by_tickets(view, missed) else None)
    impact = impact if stored_status else settle_unknown_effects(index, view, impact, rows)
    rated = with_impact_of_tickets(impact, tickets, missed)
    groups = group_guests(index, view, impact, table, category)
    may_deny_downtime = not is_any_guest_missed(rated, tickets)
    return AssessedIncident(
        view=view,
        category=category,
        status=status,
        outcome=outcome,
        cause=cause,
        roles=assign_roles(view, cause.finding, risks),
        guests=tuple(index.outages_in(view.incident.id)),
        outages=outages,
        is_without_downtime=may_deny_downtime and rules_out_downtime(index, view.findings, status, table),
        impact=impact,
        rows=rows,
        totals=_end_with_recovery(view, totals, recovery),
        rating=rate_impact(index, view.findings, rated, status, is_reported=bool(tickets), groups=groups),
        at=failed_at or view.start or view.end,
        end=_last_sign(view, impact),
        main=main,
        is_main_failure_over=has_recovered(index, view.head),
        is_unconfirmed=view.head.id in index.case.at_end.unconfirmed,
        ongoing=ongoing,
        graver_effects=find_graver_effects(view, () if recovery else ongoing),
        interrupted_fault=find_interrupted_fault(view),
        later_fault=find_later_fault(view, index.outages_in(view.incident.id)),
        risks=risks,
        planned_downtimes=sum_stops(index, _find_planned_stops(index, view)),
        lost_uplinks=find_lost_uplinks(view.findings),
        fence=find_fence_facts(index, view.group, view.head),
        milestones=list(find_milestones(index, view)),
        changes=origin.changes,
        response=response,
        trigger=origin.trigger,
        correction=origin.correction,
        common_part=find_common_part(view, cause, origin),
        start_delays=start_delays,
        guest_fates=groups,
        details=find_details(index, view, cause),
        aggravations=find_aggravations(index, view, impact),
        long_standing=view.incident.long_standing,
        tickets=tickets,
    )


def _categorize_with_tickets(
    index: CaseIndex,
    view: IncidentView,
    impact: Sequence[AffectedGuest],
    stored_status: Status | None,
    tickets: Sequence[TicketMatch],
) -> tuple[IncidentCategory, Sequence[OutageRow]]:
    """Return the category of an incident and, if nothing failed in it, the rows of its tickets."""
    is_fault = stored_status is not Status.NO_FAILURE if stored_status else has_gone_wrong(index, view)
    category = _categorize(index, view, impact, is_fault=is_fault)
    has_failed = category in (IncidentCategory.OUTAGE, IncidentCategory.WARNING) and not is_only_ticket(view.head)
    if has_failed or not tickets:
        return category, ()
    category = IncidentCategory.OUTAGE if tickets[0].measured else IncidentCategory.WARNING
    return category, list_missed_rows(tickets)


def _is_dated_by_tickets(view: IncidentView, missed: Sequence[OutageRow]) -> bool:
    """Return False for a failure, and for a round of shutdowns, which has its own steps and the times of all its stops."""
    return bool(missed) and not any(map(is_orderly_shutdown, view.findings))


def _sum_incident(
    view: IncidentView, rows: Sequence[OutageRow], missed: Sequence[OutageRow], main_end: Instant | None
) -> Totals:
    return sum_missed_rows(missed) if _is_dated_by_tickets(view, missed) else sum_rows(rows, main_end)


def _end_with_recovery(view: IncidentView, totals: Totals, recovery: Recovery | None) -> Totals:
    """Return totals that have an end only if it is that of a recovery, so that no milestone precedes the last error."""
    if recovery is None:
        return totals._replace(end=None)
    is_too_early = totals.end is not None and totals.end < (recovery.last_error or totals.end)
    has_outlasted_logs = totals.end is None and view.head.course is Course.OUTAGE and view.head.end is None
    return totals._replace(end=recovery.sign) if is_too_early or has_outlasted_logs else totals


def _find_candidates(index: CaseIndex, view: IncidentView, root: Finding) -> Sequence[CandidateChange]:
    """Return the changes that can have caused an incident. A ticket does not say how it failed, so none stands out."""
    if is_only_ticket(view.head):
        return ()
    return index.changes.candidates_for(_first_faults(view, root), view.findings, index.outages_in(view.incident.id))


def _choose_response(
    index: CaseIndex, view: IncidentView, to_failure: IncidentResponse | None, dating: Sequence[TicketMatch] | None
) -> IncidentResponse | None:
    """Return the response to a requested stop, or to the tickets that alone date an incident, or else to its failure."""
    if view.head.class_ == "guest_stopped":
        return find_response_to_stops(index, view.group)
    return to_failure if dating is None else find_response_to_tickets(index, dating)


def _after_trigger(
    index: CaseIndex, view: IncidentView, response: IncidentResponse | None, trigger: Trigger | None
) -> IncidentResponse | None:
    """Return the response without the trigger, unless that was itself an attempt at a repair."""
    if response is None or trigger is None:
        return response
    if view.failures_under_repair and trigger.is_certain:
        return with_harmful_step(response, trigger.action)
    return response if view.incident.during_repair else without_trigger(index, response, trigger.action)


def _categorize(
    index: CaseIndex, view: IncidentView, impact: Sequence[AffectedGuest], *, is_fault: bool
) -> IncidentCategory:
    if view.head.class_ == "guest_stopped" or is_orderly_shutdown(view.head):
        return IncidentCategory.PLANNED
    if not is_fault:
        return IncidentCategory.RISK
    if is_failure(view.head) and is_planned_work(index, view):
        return IncidentCategory.PLANNED
    return IncidentCategory.OUTAGE if is_outage(view, impact) else IncidentCategory.WARNING


def _find_planned_stops(index: CaseIndex, view: IncidentView) -> list[GuestOutage]:
    """Return the stops of a round of shutdowns, or those that somebody undid. The table has them only after the ranking."""
    if is_orderly_shutdown(view.head):
        return list(find_guest_stops_of_round(index, view.group))
    if not is_undone_stop(view.head):
        return []
    stops = ((undone, stop) for undone in view.group for guest in undone.guests for stop in index.outages_of(guest))
    return [stop for undone, stop in stops if stop.down_to == undone.end]


def _first_faults(view: IncidentView, root: Finding) -> list[Finding]:
    """Return the root, and the dated problems that no logged failure explains."""
    logged = {finding.id for finding in view.problems if finding.start and is_failure(finding)}
    unexplained = (problem for problem in view.problems if logged.isdisjoint(view.causes_of.get(problem.id, ())))
    return [root, *(fault for fault in unexplained if fault.start)]


def _last_sign(view: IncidentView, impact: Sequence[AffectedGuest]) -> Instant | None:
    """Return when an incident last showed. A side effect that only some later reboot ended does not prolong it."""
    times = [row.end for row in impact] + [failure.end for failure in view.group]
    times += (failure.recovered_by for failure in view.group if failure.earlier)
    for problem in view.problems:
        times += (problem.start, None if problem.ending is Ending.INTERRUPTED else problem.end)
    return max(filter(None, times), default=None)


def _dating_failures(view: IncidentView) -> Sequence[Finding]:
    """Return the findings that date the main failure. The status of a job has only the time of its last success."""
    runs = [finding for finding in view.findings if finding.rule == "job-failed" and finding.end is None]
    return runs if runs and view.head.rule == "job-failing-by-state" else view.group


def assign_roles(view: IncidentView, root: Finding, risks: Sequence[Finding]) -> tuple[FindingRole, ...]:
    """Return the findings by rule and role: the root cause first, and risks last."""
    relevant = [each for each in view.findings if not is_risk(each) or each.criticality is not Criticality.INFO]
    relevant = [each for each in relevant if not view.is_earlier_shutdown(each)]
    findings = {each.id: each for each in (root, *relevant, *risks[:1])}
    effects = {link.effect for link in view.incident.links}
    groups = group_by_key(((each.rule, _role(view, each, root, effects)), each.id) for each in findings.values())
    roles = [FindingRole(role, tuple(ids)) for (_, role), ids in groups.items()]
    return tuple(sorted(roles, key=lambda each: each.role in ("risk", "evidence_gap")))


def _role(view: IncidentView, finding: Finding, root: Finding, effects: set[str]) -> str:
    """Return the part that a finding plays in its incident. `effects` holds the ids of findings with a linked cause.

    There is a `root_cause` only if another finding led to the main failure. Findings of the root's rule share that role
    unless they have a cause themselves. If nothing led to the main failure, its role is `failure`.
    """
    if root.id != view.head.id and finding.rule == root.rule and (finding.id == root.id or finding.id not in effects):
        return "root_cause"
    if is_risk(finding):
        return "risk"
    if finding.class_ in _ROLES_OF_CLASSES:
        return _ROLES_OF_CLASSES[finding.class_]
    if finding.rule == view.head.rule and root.id == view.head.id and is_failure(finding):
        return "failure"
    return "consequence" if finding.id in effects else "related"
