"""Finds the VLAN or bridge on which not even broadcasts arrived, while they did on another."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.history.guests.records import GuestRecord
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.falls import Fall, count_lulls, find_falls
from pveforensics.metrics.rates import RateSeries
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import Evidence, Interval, cite_sample
from pveforensics.model.tickets import Ticket
from pveforensics.outages.silences.traffic import GuestMetrics
from pveforensics.setup.dated import setup_of
from pveforensics.setup.dependencies.guest_networks import network_devices
from pveforensics.setup.references import parse_properties
from pveforensics.timebase import DAY, Instant

_BROADCASTS = 80
"""A network with a router carries about this many bytes per second. A quarter of it is at most the guests' own ARP."""
_SILENT = _BROADCASTS / 4
_FEWEST_GUESTS = 2
_MOST_CITED = 3


class _Listener(NamedTuple):
    """A running guest with one network device, and what it received during a fall."""

    guest: str
    bridge: str
    tag: str
    received: float
    line: Evidence

    @property
    def is_silent(self) -> bool:
        return self.received < _SILENT


def find_silent_segment(view: TimelineIndex, records: Mapping[str, GuestRecord], ticket: Ticket) -> Interval | None:
    """Return `bridge:<name>@<n>` silent for the time of a ticket. `network` names the VLAN or the bridge."""
    metrics = GuestMetrics(view, ticket.guest)
    falls = find_falls(RateSeries(metrics.samples(None, None), Quantity.NET_IN), _level_of_broadcasts)
    fall = max((fall for fall in falls if ticket.may_mean(fall.start, fall.end)), key=_length_s, default=None)
    if fall is None or ticket.guest not in records:
        return None
    return _silence_during(view, records, ticket.guest, fall)


def find_unreported_silences(view: TimelineIndex, records: Mapping[str, GuestRecord]) -> Iterator[Interval]:
    """Yield the silences of the last day on networks that had not been as quiet in the week before. They are no outages."""
    for node in view.nodes:
        if end := view.last_sign(node):
            for guest in _one_guest_per_segment(view, records, node, end):
                yield from _new_silences(view, records, guest, Instant(end.us - DAY))


def _one_guest_per_segment(
    view: TimelineIndex, records: Mapping[str, GuestRecord], node: str, at: Instant
) -> list[str]:
    """Return a guest of each network that can be compared with another. A silence affects all, so one shows it."""
    attached = _attached_guests(view, records, node, at)
    running = ((sid, segment) for sid, segment in attached if records[sid].was_running_at(at) is not False)
    segments = group_by_key((segment, sid) for sid, segment in running)
    return [guests[0] for guests in segments.values() if len(segments) > 1 and len(guests) >= _FEWEST_GUESTS]


def _new_silences(
    view: TimelineIndex, records: Mapping[str, GuestRecord], guest: str, since: Instant
) -> Iterator[Interval]:
    received = RateSeries(GuestMetrics(view, guest).samples(since, None), Quantity.NET_IN)
    # An earlier silence makes all later ones a habit, so only the first fall can count.
    fall = next(find_falls(received, _level_of_broadcasts), None)
    if fall is None or not (silence := _silence_during(view, records, guest, fall)):
        return
    subject = MetricSubject("guest", guest.partition(":")[2])
    week = view.timeline.metric_store.samples(subject, Instant(since.us - 7 * DAY), fall.first.start)
    if not count_lulls(RateSeries(week, Quantity.NET_IN), fall._replace(usual=_BROADCASTS)):
        yield silence


def _silence_during(view: TimelineIndex, records: Mapping[str, GuestRecord], guest: str, fall: Fall) -> Interval | None:
    """Return the silence of a guest's network, if its neighbors received nothing during its fall either."""
    node = records[guest].node_at(fall.first.end)
    listeners = list(_listeners_on(view, records, node, fall))
    segment = _find_segment(guest, listeners)
    if segment is None:
        return None
    members, control = segment
    bridge = members[0].bridge
    tag = only_name({member.tag for member in members})
    fields = {
        "needs_ticket": "yes",
        "bridge": bridge,
        "network": f"VLAN {tag}" if tag else f"the network of {bridge}",
        "guests": " ".join(member.guest for member in members),
        "control": "uplink" if control.bridge == bridge else "bridge",
    }
    lines = distinct_lines(*(listener.line for listener in (*members[:_MOST_CITED], control)))
    silence = GuestMetrics(view, guest).as_state("silent", node, fall, fields, lines)
    return replace(silence, subject=f"bridge:{bridge}@{node}")


def _find_segment(guest: str, listeners: Sequence[_Listener]) -> tuple[list[_Listener], _Listener] | None:
    """Return all guests on the bridge or else the VLAN of a guest if they were silent, and another one that was not."""
    for own in (listener for listener in listeners if listener.guest == guest):
        on_bridge = [listener for listener in listeners if listener.bridge == own.bridge]
        on_vlan = [listener for listener in on_bridge if listener.tag == own.tag]
        for members, surroundings in ((on_bridge, listeners), (on_vlan, on_bridge)):
            control = next((listener for listener in surroundings if not listener.is_silent), None)
            if control and len(members) >= _FEWEST_GUESTS and all(member.is_silent for member in members):
                return members, control
    return None


def _level_of_broadcasts(minutes: Sequence[float]) -> float:
    """Return what arrived even in the quietest minute, as far as broadcasts account for it. Bursts do not matter."""
    return min(*minutes, _BROADCASTS)


def _length_s(fall: Fall) -> float:
    return fall.last.end.seconds_since(fall.first.start)


def _listeners_on(
    view: TimelineIndex, records: Mapping[str, GuestRecord], node: str, fall: Fall
) -> Iterator[_Listener]:
    """Yield the guests of a node that were sampled during a fall."""
    start, end = fall.first.end, fall.last.start
    for sid, (bridge, tag) in _attached_guests(view, records, node, start):
        received = RateSeries(GuestMetrics(view, sid).samples(start, end), Quantity.NET_IN)
        first, stop = received.position_at(start), received.position_at(end)
        if first < stop:
            line = cite_sample(received.rates[first].sample, Quantity.NET_IN)
            yield _Listener(sid, bridge, tag, received.mean_between(first, stop), line)


def _attached_guests(
    view: TimelineIndex, records: Mapping[str, GuestRecord], node: str, at: Instant
) -> Iterator[tuple[str, tuple[str, str]]]:
    """Yield the guests of a node with their bridge and VLAN tag. The metrics of several devices are only a sum."""
    for sid in (sid for sid, record in records.items() if record.node_at(at) == node):
        guest = setup_of(view).guest(sid, at).value
        devices = [parse_properties(guest.options[key]) for key in network_devices(guest)] if guest else []
        if len(devices) == 1 and devices[0].get("link_down") != "1":
            yield sid, (devices[0]["bridge"], devices[0].get("tag", ""))
