"""Whether a node lost its peers through its own setup. A bridge forwards without its address, routes and input rules."""

from collections.abc import Iterator
from itertools import takewhile
from operator import attrgetter

from pveforensics.history.actions.commands import commands_on, find_commands
from pveforensics.history.actions.network_edits import (
    affects_only_host,
    detached_port,
    is_network_edit,
    reads_interfaces,
    replaces_port,
    routed_network,
    stopped_interface,
)
from pveforensics.history.guests.bridges import bridges_without_uplink
from pveforensics.index.by_node import remembered
from pveforensics.index.recorded import RecordedLine, recorded_periods
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import Action
from pveforensics.setup.collected.interfaces import network_of, parse_ip, parse_network
from pveforensics.setup.management import infer_management_network, resolved_address, uplink_to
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


def find_cutting_command(view: TimelineIndex, node: str, lost: Instant) -> Action | None:
    """Return the command just before a loss that took the uplink from a bridge, or hid the node's own subnet."""
    commands = commands_on(view, node)
    for command in reversed(commands.between(lost.us - _NOTICED_US, lost.us)):
        if _removes_uplink(view, command) or _hides_own_subnet(view, command):
            return command
        if reads_interfaces(command) and any(map(replaces_port, _edits_applied_by(view, command))):
            return command
    return None


def _removes_uplink(view: TimelineIndex, command: Action) -> bool:
    """Return whether a command took away the interface of a node's own address. Most nodes have only one bridge."""
    node, port = command.node, detached_port(command)
    interface = port or stopped_interface(command)
    if not interface:
        return False
    lost = bridges_without_uplink(view, node, interface, command.at)
    if port and not lost and not network_of(view, node).stanzas:
        return True
    return uplink_to(view, node, resolved_address(view, node)) in (interface, *lost)


def _hides_own_subnet(view: TimelineIndex, command: Action) -> bool:
    """Return whether a new route covers a node's own address. In the main table, its subnet wins over a wider one."""
    network = parse_network(routed_network(command))
    own = parse_ip(resolved_address(view, command.node))
    if network is None or own is None or own not in network:
        return False
    inferred = infer_management_network(view, command.node)
    _, subnet = network_of(view, command.node).stanza_near(own) or (None, inferred.subnet if inferred else network)
    return network.prefixlen >= (1 if " table " in command.command else subnet.prefixlen)


def _edits_applied_by(view: TimelineIndex, reload: Action) -> Iterator[Action]:
    """Return the commands since the previous reload or boot, the latest first."""
    booted_us = view.booted_us(reload.node, reload.at)
    earlier = reversed(commands_on(view, reload.node).between(booted_us, reload.at.us - 1))
    return takewhile(lambda command: not reads_interfaces(command), earlier)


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
