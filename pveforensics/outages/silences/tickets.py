"""Finds what counts only with a ticket: the fall of traffic that dates it, a defect of that time, and a silent network."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.span_index import open_span
from pveforensics.history.guests.records import guest_records
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.falls import Fall, find_falls
from pveforensics.metrics.rates import RateSeries
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import History, Interval
from pveforensics.model.outages import Aspect, Capability
from pveforensics.model.tickets import OVERNIGHT_US, Ticket, TrafficFall
from pveforensics.outages.observers.states import observe_states
from pveforensics.outages.silences.defects import HeldDefect
from pveforensics.outages.silences.edits import date_disconnection, find_network_edits
from pveforensics.outages.silences.segments import find_silent_segment
from pveforensics.outages.silences.traffic import GuestMetrics, cite_fall
from pveforensics.outages.symptoms.guest_firewalls import find_default_drop, list_accepted_ports
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.timebase import FOREVER_US, MINUTE, Instant

_NEAR_US = 5 * MINUTE
"""Invented tickets matched a fall in half of all trials, but in 3 % with both edges this close and a steady baseline."""
_COLLECTED_FAULTS = ("disconnected", "cuts_off_guests", "without_port")


def add_evidence_for_tickets(view: TimelineIndex, history: History) -> History:
    """Return the history with what the metrics and the defects of its guest say about each ticket."""
    segments: dict[tuple[str, str], Interval] = {}
    tickets = []
    for ticket in history.tickets:
        if not ticket.guest:
            tickets.append(ticket)
            continue
        defect = _find_defect(history.intervals, ticket) or _find_changed_firewall(view, history, ticket)
        tickets.append(replace(ticket, fall=_find_fall(view, ticket), defect=defect))
        segment = find_silent_segment(view, guest_records(history), ticket)
        if segment and not _is_explained(history, ticket.guest, segment):
            segments.setdefault((segment.subject, segment.fields["network"]), segment)
    return replace(history, tickets=tuple(tickets), intervals=(*history.intervals, *segments.values()))


def _find_fall(view: TimelineIndex, ticket: Ticket) -> TrafficFall | None:
    """Return the fall of outgoing traffic that has the edges of a ticket, or else the longest one around its time."""
    if ticket.start is None:
        return None
    samples = GuestMetrics(view, ticket.guest).samples(Instant(ticket.start.us - _NEAR_US), None)
    for fall in find_falls(RateSeries(samples, Quantity.NET_OUT)):
        if _has_edges(fall, ticket.start, ticket.end):
            return _as_traffic_fall(fall)
    # After a day, only averages of half an hour are left. They date nothing, but still show a long fall.
    subject = MetricSubject("guest", ticket.name)
    samples = view.timeline.metric_store.samples(subject, Instant(ticket.start.us - OVERNIGHT_US))
    falls = find_falls(RateSeries(samples, Quantity.NET_OUT))
    around = (fall for fall in falls if ticket.may_mean(fall.first.start, fall.last.end))
    longest = max(around, key=lambda fall: fall.last.end.us - fall.first.start.us, default=None)
    return replace(_as_traffic_fall(longest), has_edges_of_ticket=False) if longest else None


def _as_traffic_fall(fall: Fall) -> TrafficFall:
    """Return a fall with rough edges instead of bounds, as a reported row has them."""
    return TrafficFall(fall.first.start, fall.last.end if fall.returned else None, fall.usual, cite_fall(fall))


def _has_edges(fall: Fall, start: Instant, end: Instant | None) -> bool:
    has_same_end = end is None or fall.ended_between(end.us - _NEAR_US, end.us + _NEAR_US)
    return has_same_end and fall.began_between(start.us - _NEAR_US, start.us + _NEAR_US)


def _find_defect(intervals: Sequence[Interval], ticket: Ticket) -> Interval | None:
    """Return the last defect of a guest that held at the time of its ticket, and was only a risk without that."""
    risks = (state for state in intervals if state.state == "exposed" and state.fields["basis"] == "shown")
    own = [risk for risk in risks if risk.guest == ticket.guest and ticket.may_mean(risk.start, risk.end)]
    return own[-1] if own else None


def _find_changed_firewall(view: TimelineIndex, history: History, ticket: Ticket) -> Interval | None:
    """Return a firewall that admits only some connections, if the traffic has been low since an edit of its file."""
    guest = configuration_of_view(view).guests.get(ticket.guest)
    if guest is None or not (lines := find_default_drop(view, guest)):
        return None
    edits = find_network_edits(view, history.actions).get(ticket.guest, ())
    of_firewall = [edit for edit in edits if not edit.guest]
    fields = {"how": "firewall_rules", "basis": "shown", "ports": ", ".join(list_accepted_ports(view, guest))}
    risk = HeldDefect(ticket.guest, guest.node, None, None, fields, lines).as_state("exposed")
    dated = date_disconnection(view, risk, of_firewall)
    return dated if dated.start and ticket.may_mean(dated.start, None) else None


def _is_explained(history: History, guest: str, silence: Interval) -> bool:
    """Return whether a fault of the guest's network or of its node's is known for the time of a silence."""
    lasting = (state for state in history.intervals if state.state in _COLLECTED_FAULTS and state.end is None)
    if silence.end is None and any(
        guest in (state.guest, *state.fields.get("guests", "").split()) for state in lasting
    ):
        return True
    paths = (Capability(Aspect.REACHABLE, guest), Capability(Aspect.REACHABLE, node=silence.node))
    first_us, last_us = open_span(silence.start, silence.end)
    return any(start_us < last_us and first_us < end_us for start_us, end_us in _spans_of_faults(history, paths))


def _spans_of_faults(history: History, paths: Sequence[Capability]) -> Iterator[tuple[int, int]]:
    """Yield when the logs or a tracked state show that one of these paths failed."""
    for path in paths:
        yield from ((outage.start_us, outage.until_us) for outage in history.outages.observed.get(path, ()))
    for seen in observe_states(history):
        if seen.effect and seen.capability in paths:
            yield seen.at.us, FOREVER_US if seen.is_open else seen.last_us
