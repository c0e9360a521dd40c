"""Selects the incidents that concern one guest, and writes the summary, the impact and the steps about it."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.repairs import RepairPlanner
from pveforensics.incidents.assess import Assessment
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.finder import CircumstanceFinder
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.impact.downtime import row_of_outages
from pveforensics.incidents.impact.downtime_rows import (
    order_of_time,
    rows_of_planned_stops,
)
from pveforensics.incidents.impact.guest_surroundings import find_guest_findings
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.incidents.impact.impact_level import rate_impact
from pveforensics.incidents.impact.impact_rows import complete_row, select_other_effects
from pveforensics.incidents.one_guest.lookup import find_guest
from pveforensics.incidents.one_guest.scope import select_incidents, with_state_of_guest
from pveforensics.incidents.one_guest.traces import find_node_of_guest
from pveforensics.incidents.outage_rows import OutageTable
from pveforensics.incidents.totals import join_adjoining
from pveforensics.model import (
    AdvisedStep,
    Case,
    Downtime,
    GuestOutage,
    GuestState,
    GuestStory,
    ImpactRow,
    KeyFact,
    Status,
    StoryRow,
)
from pveforensics.model.wording import count_words, guest_label
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.assemble import describe_incidents, write_top
from pveforensics.summary.headline import Headlines
from pveforensics.summary.impact import describe_impact, describe_planned_downtime
from pveforensics.summary.one_guest.opening import open_for_guest

_NOT_CHECKED = "The inside of {} and the network beyond its node were not checked."


def restrict_to_guest(
    advised: Case,
    assessment: Assessment,
    given: str,
    planner: RepairPlanner | None = None,
    finder: CircumstanceFinder | None = None,
) -> Case:
    """Return the case `advised`, whose causes are settled, with the summary of one guest.

    Raises UsageError unless `given` names exactly one guest.
    """
    guest = find_guest(advised, given)
    counted, assessed, table = assessment
    # The state at the end of the logs is otherwise known only for the guests of an incident.
    state = find_state_of_guest(counted, guest)
    index = CaseIndex(replace(advised, at_end=replace(advised.at_end, guests=(state,))))
    focus = GuestStory(guest, index.record_of(guest).name, findings=find_guest_findings(index, guest))
    case = replace(index.case, guest_story=focus)
    node = find_node_of_guest(index, state)
    scope = CaseIndex(without_accepted(with_state_of_guest(case, guest, node)))
    incidents = list(select_incidents(scope, assessed, guest))
    headlines = Headlines(counted, [row for row in table.rows if row.kind != "guest" or row.subject == guest])
    opening = open_for_guest(CaseIndex(case), guest, node, incidents, headlines)

    case = replace(case, steps=_steps_of_guest(case))
    if planner is not None:
        case = planner.add_repairs(case, counted, assessed)
    case = describe_incidents(case, counted, incidents, opening, headlines, finder)
    case = _with_impact_on_guest(write_top(case, scope, incidents, opening, headlines), index, focus, table)
    brief = case.at_end.brief
    if (case.summary.news_status or case.summary.status) is Status.NO_FAILURE or opening.incident is None:
        brief = f"{brief} {_NOT_CHECKED.format(guest_label(guest))}"
    summary = replace(
        case.summary,
        status=Status.ONGOING if state.state is GuestState.DOWN else case.summary.status,
        facts=(*case.summary.facts, _describe_scope(advised, focus)),
    )
    return replace(
        case,
        options=replace(case.options, guest=guest),  # Unlike a name, the ID needs no redaction.
        summary=summary,
        at_end=replace(advised.at_end, statement=case.at_end.statement, brief=brief, citations=case.at_end.citations),
        downtimes=tuple(row for row in table.downtimes if row.guest == guest),
        outages=tuple(headlines.rows),
        availability=tuple(total for total in case.availability if total.guest == guest),
        story=_story_of_guest(case, guest),
    )


def _story_of_guest(case: Case, guest: str) -> tuple[StoryRow, ...]:
    cause = case.summary.root_cause
    return tuple(row for row in case.story if not row.guests or guest in row.guests or row.finding == cause)


def _with_impact_on_guest(case: Case, index: CaseIndex, focus: GuestStory, table: OutageTable) -> Case:
    """Return the case with a row for each outage and each other effect, and with their rating."""
    outages = index.outages_of(focus.guest)
    others = select_other_effects(index, outages, case.impact)
    periods = list(_list_periods(index, outages, others, table))
    rows = [row for _, row in periods]
    unplanned = [row for outage, row in periods if not outage.planned]
    level, reason = rate_impact(index, case.counted_findings, [*unplanned, *others], case.summary.status)
    if case.summary.status is Status.NO_FAILURE and not unplanned:
        stops = rows_of_planned_stops(index, case.counted_findings)
        reason = describe_planned_downtime([row for row in stops if row.guest == focus.guest]) or reason
    if _is_rated_by_ticket(case):
        level, reason = case.summary.impact_level, case.summary.impact_reason
    impact = " ".join(describe_impact([*rows, *others])) or reason
    return replace(
        case,
        summary=replace(case.summary, impact_level=level, impact_reason=reason, impact=impact),
        impact=tuple(sorted((*rows, *others), key=order_of_time)),
        guest_story=replace(focus, down=_list_downtimes(outages, others)),
    )


def _list_periods(
    index: CaseIndex, outages: Sequence[GuestOutage], others: Sequence[ImpactRow], table: OutageTable
) -> Iterator[tuple[GuestOutage, ImpactRow]]:
    """Yield each outage with its row. Adjoining ones have a single row, unless one of the `others` is their sum."""
    counted = {(row.start, row.end) for row in others}
    for outage in outages:
        own = complete_row(index, row_of_outages(index, [outage]))
        row = join_adjoining(own, table.rows_of(outage.incident))
        if row is own or (row.start, row.end) not in counted:
            yield outage, row
        counted.add((row.start, row.end))


def _is_rated_by_ticket(case: Case) -> bool:
    """Return whether the leading incident answers a ticket, and has no row of a guest that could rate it."""
    answers_ticket = any(ticket.incident == case.summary.incident for ticket in case.reported)
    return answers_ticket and not any(row.incident == case.summary.incident for row in case.impact)


def _list_downtimes(outages: Sequence[GuestOutage], others: Sequence[ImpactRow]) -> tuple[Downtime, ...]:
    """Return the downtimes in order of time, including those that only a finding shows, such as a failed start."""
    down = [Downtime(outage.down_from, outage.down_to, outage.planned) for outage in outages]
    down += (Downtime(row.start, row.end, planned=False) for row in others if row.effect == "down")
    return tuple(sorted(down, key=lambda period: moment.us if (moment := period.start or period.end) else 0))


def _steps_of_guest(case: Case) -> tuple[AdvisedStep, ...]:
    """Return the steps that the guest's findings ask for, and those that protect the data of any guest."""
    ids = {finding.id for finding in case.counted_findings}
    selected = []
    for step in case.steps:
        if step.haste == "overwritten":
            selected.append(step)
        elif own := tuple(key for key in step.findings if key in ids):
            selected.append(replace(step, findings=own))
    return tuple(selected)


def _describe_scope(case: Case, focus: GuestStory) -> KeyFact:
    """Return the key fact that keeps a reader from taking the summary for the state of the cluster."""
    failures = (each for each in case.findings if is_failure(each) and not each.accepted)
    of_guest = set(focus.findings)
    others = [failure for failure in failures if failure.id not in of_guest]
    answer = f"This summary covers only {guest_label(focus.guest)}."
    if not others:
        return KeyFact("scope", answer)
    ongoing = len({failure.id for failure in others}.intersection(case.at_end.ongoing))
    count = count_words(len(others), "other failure") + (f" ({ongoing} ongoing)" if ongoing else "")
    return KeyFact("scope", answer, f"The report lists {count} under “Other findings”.")
