"""Finds what was changed and done around a ticket whose failure no line shows. Only their time and subject connect them."""

from collections.abc import Sequence

from pveforensics.findings.time_order import time_order
from pveforensics.incidents.action_results import JudgedAction, grade_actions, list_action
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.change_search import ChangeSearch, SubjectScope
from pveforensics.incidents.disruptions import ROUNDING_US, Disruption
from pveforensics.incidents.impact.idle_stops import mark_idle_stop
from pveforensics.incidents.relevance import Relevance
from pveforensics.incidents.response import IncidentResponse
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict, is_outside_logs
from pveforensics.incidents.tickets.needs import guest_behind, nodes_of_subject
from pveforensics.model import Finding, OutageRow
from pveforensics.model.actions import Action, ActionTrace
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.incidents import LITTLE_TRAFFIC
from pveforensics.model.outages import Aspect, Effect
from pveforensics.model.response import ResponseMilestones
from pveforensics.model.tickets import Ticket
from pveforensics.timebase import FOREVER_US, MINUTE, Instant

_KINDS_OF_RESOURCES = {"storage": ResourceKind.STORAGE, "service": ResourceKind.SERVICE}


def find_response_to_stops(index: CaseIndex, stops: Sequence[Finding]) -> IncidentResponse | None:
    """Return what was done while guests were stopped on request. It is the same whether or not a ticket names one."""
    dated = sorted((stop for stop in stops if stop.start), key=time_order)
    rows = (
        OutageRow(guest, Effect.DOWN.value, "logged", stop.start, stop.end) for stop in dated for guest in stop.guests
    )
    matches = [TicketMatch(Ticket(row.subject, row.start), TicketVerdict.CONFIRMED, row.start, [row]) for row in rows]
    return find_response_to_tickets(index, matches) if matches else None


def find_response_to_tickets(index: CaseIndex, tickets: Sequence[TicketMatch]) -> IncidentResponse:
    """Return what was done during tickets whose incident has no failure, so that their subjects say what to look for."""
    disruptions = [_as_disruption(index, match) for match in tickets]
    steps: dict[Action, JudgedAction] = {}
    for match, disruption in zip(tickets, disruptions, strict=True):
        found = find_actions_on_subject(index, match, _first_step_us(match), _last_step_us(index, match))
        listed = [list_action(action, disruption, Relevance.POSSIBLE) for action in found]
        graded = grade_actions(disruption, listed, Instant(disruption.start_us)) if disruption.is_watched else listed
        for step in graded:
            steps.setdefault(step.action, mark_idle_stop(index, step))
    in_order = sorted(steps.values(), key=lambda step: step.action.at.us)
    first_action = next((step.action.at for step in in_order if step.is_by_person), None)
    milestones = ResponseMilestones(tickets[0].rows[0].start, first_action=first_action)
    return IncidentResponse(milestones, in_order, disruptions)


def _first_step_us(match: TicketMatch) -> int:
    """Return from when an action is a response. One in the first minute of a fall of traffic can be its cause."""
    first = match.rows[0]
    return first.start_us + (MINUTE if first.condition == LITTLE_TRAFFIC else 1)


def _last_step_us(index: CaseIndex, match: TicketMatch) -> int:
    """Return until when an action is a response. An end that is stated in minutes stands for its whole minute."""
    last = match.rows[-1]
    if last.is_reported and last.end is None and is_outside_logs(index, match):
        return match.last_stated_us
    is_as_stated = last.is_reported and last.end == match.ticket.end
    return min(last.end_us + (MINUTE if is_as_stated else ROUNDING_US), FOREVER_US)


def _as_disruption(index: CaseIndex, match: TicketMatch) -> Disruption:
    """Return what was out. Only a measured return can give a step its result."""
    first, last = match.rows[0], match.rows[-1]
    start_us = first.start_us
    if last.is_reported or last.kind != "guest":
        return Disruption(_own_resources(index, match)[0], Aspect.OTHER, start_us, start_us, None)
    guest = Resource(ResourceKind.GUEST, last.subject)
    return Disruption(guest, Aspect.RUNNING, start_us, start_us, last.end, is_watched=True, is_lasting=True)


def _own_resources(index: CaseIndex, match: TicketMatch) -> list[Resource]:
    """Return the subject of a ticket as far as actions can name it, and then its nodes."""
    ticket, nodes = match.ticket, nodes_of_subject(index, match)
    guests = (guest_behind(index, ticket), *(row.subject for row in match.measured if row.kind == "guest"))
    own = [Resource(ResourceKind.GUEST, guest) for guest in dict.fromkeys(guests) if guest]
    if kind := _KINDS_OF_RESOURCES.get(ticket.kind):
        own += (Resource(kind, ticket.name, node) for node in (*nodes, ""))
    return [*own, *(Resource(ResourceKind.NODE, node) for node in nodes or [""])]


def find_actions_on_subject(index: CaseIndex, match: TicketMatch, first_us: int, last_us: int) -> list[Action]:
    """Return the actions of a period that touch the subject of a ticket or something that it needs, in order of time."""
    ticket, own = match.ticket, _own_resources(index, match)
    used = () if own[0].kind is ResourceKind.NODE else index.case.history.dependencies.needs_of(own[0], match.start)
    vmid = guest_behind(index, ticket).partition(":")[2]
    scope = SubjectScope("guest" if ticket.guest else ticket.kind, nodes_of_subject(index, match), (*own, *used), vmid)
    found = ChangeSearch(index, scope, own, first_us, last_us).find_all()
    return [action for action in found if not _may_be_no_action(action)]


def _may_be_no_action(action: Action) -> bool:
    """Return whether only the time of a guest's file shows it. Proxmox VE saves that file by itself."""
    return bool(action.guest) and action.trace is ActionTrace.FILE_TIME and not action.actor
