"""Whether a node lost its peers through its own address, routes or input rules. A bridge forwards without those."""

from operator import attrgetter

from pveforensics.history.actions.commands import find_commands
from pveforensics.history.actions.network_edits import affects_only_host, is_network_edit
from pveforensics.index.by_node import remembered
from pveforensics.index.recorded import RecordedLine, recorded_periods
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import Action
from pveforensics.setup.collected.interfaces import network_of, parse_ip
from pveforensics.setup.management import resolved_address
from pveforensics.setup.parts import GUEST_PORT
from pveforensics.timebase import MINUTE, SECOND, Instant

_NOTICED_US = MINUTE
"""Corosync or pvestatd has logged the loss of a peer within this time."""
_RECORDED_US = 15 * SECOND
"""The recorder has logged a change within this time, which can be after the first loss."""
_OF_HOST = ("address", "route")
_OF_LINK = ("nic", "port")
_WORKING_LINKS = ("up", "attached")
_TIME = attrgetter("at")


def is_fault_of_host(view: TimelineIndex, node: str, uplink: str, start: Instant, end: Instant | None) -> bool:
    """Return whether a loss began with a change that guests do not depend on, or lasts with a wrong address."""
    # An interface that goes down takes its addresses and routes with it.
    if recorded := _recorded_changes(view, node).between(start.us - _RECORDED_US, start.us + _RECORDED_US):
        return all(change.kind in _OF_HOST for change in recorded)
    recent = _network_edits(view).between(start.us - _NOTICED_US, start.us)
    if edits := [edit for edit in recent if edit.node == node]:
        return all(map(affects_only_host, edits))
    return end is None and _has_link_without_address(view, node, uplink)


@remembered
def _recorded_changes(view: TimelineIndex, node: str) -> TimeSequence[RecordedLine]:
    periods = recorded_periods(view, node)
    changes = (period.first for kind in (*_OF_HOST, *_OF_LINK) for period in periods[kind] if period.is_change)
    own = (change for change in changes if change.state not in _WORKING_LINKS and not GUEST_PORT.fullmatch(change.name))
    return TimeSequence(sorted(own, key=_TIME), _TIME)


@remembered
def _network_edits(view: TimelineIndex) -> TimeSequence[Action]:
    edits = filter(is_network_edit, find_commands(view))
    return TimeSequence(sorted(edits, key=_TIME), _TIME)


def _has_link_without_address(view: TimelineIndex, node: str, uplink: str) -> bool:
    """Return whether a bridge is listed with a working port, while the node lacks the address of its name."""
    network = network_of(view, node)
    own = parse_ip(resolved_address(view, node))
    if own is None or network.listing is None or network.listing.kind != "ip_addresses" or own in network.live_ips:
        return False
    path = [network.live.get(name) for name in (uplink, *network.live_ports(uplink))]
    return len(path) > 1 and all(interface and "LOWER_UP" in interface.flags for interface in path)
