"""Finds the guest ports that a restart of networking.service detached. It creates each bridge again, without them."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.guests.bridges import last_port_message
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.model.actions import NETWORKING
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import NodeNetwork, network_of
from pveforensics.setup.dependencies.guest_networks import network_devices
from pveforensics.setup.dependencies.node_defects import is_in_this_boot
from pveforensics.setup.parts import bridge_of, port_names
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, Instant, Meaning

_UNIT = f"{NETWORKING}.service"
_RESTART_US = 2 * MINUTE  # The service has started again within this time of its stop.


def with_network_restart(view: TimelineIndex, cut: Interval, ports: Sequence[str]) -> Interval:
    """Return the state of a bridge whose guests are still detached, dated by the restart that did this to all of them."""
    restart = _last_restart(view, cut.node)
    if restart is None:
        return cut
    at, event = restart
    network = network_of(view, cut.node)
    messages = filter(None, (last_port_message(view, cut.node, port) for port in ports))
    if any(message.at and abs(message.at.us - at.us) > _RESTART_US for message in messages):
        return cut  # A port was already detached, or has been attached in between.
    are_older = all(_is_older_than_bridge(network, port, cut.fields["bridge"]) for port in ports)
    if not are_older or any(_was_started_after(view, guest, at) for guest in cut.fields["guests"].split()):
        return cut
    lines = distinct_lines(*cut.evidence[:1], *event.evidence[:1], *cut.evidence)
    return replace(cut, start=at, fields={**cut.fields, "restarted": _UNIT}, evidence=lines)


def track(view: TimelineIndex, configuration: Configuration, _intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `bridge:<name>@<n>` lost_guest for the ports that are attached again, if the kernel log lacks them.

    Only the collection limits such an outage, so a restart that is more than an hour older is left out.
    """
    for guest in configuration.guests.values():
        restart = _last_restart(view, guest.node)
        network = network_of(view, guest.node)
        listed = network.listing.at if network.listing else None
        if restart is None or listed is None:
            continue
        at, event = restart
        if not 0 < listed.us - at.us <= HOUR or _was_started_after(view, guest.sid, at):
            continue
        for key in network_devices(guest):
            bridge = bridge_of(guest.options[key])
            port = next((network.live[name] for name in port_names(guest.vmid, key) if name in network.live), None)
            if port is None or port.master != bridge or last_port_message(view, guest.node, port.name):
                continue
            if _is_older_than_bridge(network, port.name, bridge):
                fields = {"bridge": bridge, "guest": guest.sid, "restarted": _UNIT, "closed_by": ClosedBy.DUMP}
                lines = distinct_lines(*event.evidence[:1], network.live[bridge].evidence, port.evidence)
                end = listed.meant_as(Meaning.OUTPUT)
                yield Interval(f"bridge:{bridge}@{guest.node}", "lost_guest", at, end, fields, lines)


@remembered
def _last_restart(view: TimelineIndex, node: str) -> tuple[Instant, Event] | None:
    """Return the end of the last restart in the current boot. A reload keeps the ports, and does not stop the unit."""
    starts = view.events_with(node, "unit", NETWORKING, "service.started")
    if not starts:
        return None
    started, event = starts[-1]
    stops = (at for at, _ in view.events_with(node, "unit", _UNIT, "service.stopped"))
    was_stopped = any(0 <= started.us - at.us <= _RESTART_US and is_in_this_boot(view, node, at) for at in stops)
    return (started, event) if was_stopped else None


def _is_older_than_bridge(network: NodeNetwork, port: str, bridge: str) -> bool:
    """Return whether a port existed before its bridge was created, which proves that it was not attached to it then."""
    return bridge in network.live and network.live[port].index < network.live[bridge].index


def _was_started_after(view: TimelineIndex, guest: str, at: Instant) -> bool:
    return any(request.type in STARTING_TASKS for request in requests_between(view, guest, at.us, FOREVER_US))
