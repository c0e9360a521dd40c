"""Which bridges a guest or NIC was attached to, and which running guests lost their uplink or their bridge.

The ports that the kernel logged outrank a file that may be newer. Proxmox VE attaches a port only at a start.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.network.carriers import CarrierLoss, carriers_of
from pveforensics.index.by_node import first_lines, for_every_node, remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import GUEST_PORT, Guest
from pveforensics.sources.task_types import STOPPING_TASKS
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, SECOND, Instant, Meaning

_PORT_FOLLOWS_US = 5 * SECOND
"""A bridge disables a port within this time after its link was lost."""

_PORT = r"(?:tap|veth|fwpr)(?P<vmid>[0-9]{3,9})[ip][0-9]+"
_GUEST_PORT = LazyPattern(_PORT)
_ATTACHMENT = LazyPattern(rf"ip link set (?=.*\b{_PORT}\b).*\bmaster (?P<bridge>\S+)")
_TEARDOWN_US = 2 * SECOND  # A bridge that is taken down disables all of its ports within this time.
_SHORTEST_US = 10 * SECOND  # A reload attaches the ports again within this time.
_SHUTDOWN_US = 10 * MINUTE


@remembered
def _port_messages(view: TimelineIndex, node: str) -> Mapping[str, Mapping[str, TimeSequence[Event]]]:
    """Return the messages by VMID, which is empty for an uplink, and by port. Firewall bridges are left out."""
    events = view.events_of(node, "bridge_port_state", "bridge_port_down")
    by_port = group_by_key((event.fields["ifname"], event) for event in events if event.fields["bridge"][:4] != "fwbr")
    by_owner: dict[str, dict[str, TimeSequence[Event]]] = {}
    for port, messages in by_port.items():
        of_guest = GUEST_PORT.fullmatch(port)
        vmid = of_guest["vmid"] if of_guest else ""
        by_owner.setdefault(vmid, {})[port] = TimeSequence(messages, lambda event: event.at)
    return by_owner


def last_port_message(view: TimelineIndex, node: str, port: str) -> Event | None:
    """Return what the kernel last logged about the port of a guest."""
    of_guest = GUEST_PORT.fullmatch(port)
    messages = _port_messages(view, node).get(of_guest["vmid"], {}).get(port) if of_guest else None
    return messages.last_until(FOREVER_US) if messages else None


def first_forwarding(view: TimelineIndex, node: str, vmid: str, first_us: int, last_us: int) -> Event | None:
    """Return the first line of a period in which a port of a guest began to forward traffic."""
    ports = _port_messages(view, node).get(vmid, {}).values()
    messages = (message for of_port in ports for message in of_port.between(first_us, last_us))
    forwarding = (message for message in messages if message.fields.get("state") == "forwarding")
    return min(forwarding, key=lambda message: message.at.us if message.at else 0, default=None)


def logged_bridges(view: TimelineIndex, node: str, vmid: str, at: Instant) -> set[str]:
    """Return the bridges on which the ports of a guest were forwarding at a time."""
    last = (messages.last_until(at.us) for messages in _port_messages(view, node).get(vmid, {}).values())
    return {event.fields["bridge"] for event in last if event and event.fields.get("state") == "forwarding"}


def bridges_of_guest(view: TimelineIndex, node: str, guest: Guest, at: Instant | None) -> frozenset[str]:
    """Return the bridges and VNets that a configured guest was using."""
    if at is None or setup_of(view).guest(guest.sid, at).is_shown:
        return guest.bridges
    logged = logged_bridges(view, node, guest.vmid, at)
    # A tag on a bridge that is not VLAN aware creates a bridge such as vmbr0v20.
    agrees = all(name in guest.bridges or name.rpartition("v")[0] in guest.bridges for name in logged)
    return guest.bridges if agrees else frozenset(logged)


def bridges_without_uplink(view: TimelineIndex, node: str, nic: str, at: Instant) -> set[str]:
    """Return the bridges and VNets that had no other uplink than a NIC, which may be a bridge itself."""
    setup = setup_of(view)
    configured = setup.networks_above(node, nic, at)
    is_bridge = nic in configured.or_else(())  # No later edit of its ports changes which bridge had failed.
    if configured.value is not None and (is_bridge or configured.rewritten is None):
        return set(configured.value)
    uplinks = _port_messages(view, node).get("", {})
    last = (messages.last_until(at.us + _PORT_FOLLOWS_US) for messages in uplinks.values())
    ports = group_by_key((event.fields["bridge"], event.fields["ifname"]) for event in last if event)
    bridges = [bridge for bridge, own in ports.items() if {port.partition(".")[0] for port in own} == {nic}]
    return {name for bridge in bridges for name in (bridge, *setup.networks_above(node, bridge, at).or_else(()))}


def track_lost_uplinks(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `no_network` state of `guest:<sid>@<node>`, from the loss of the link to the start of a downtime.

    The `basis` is `configured` if the configurations of the node and the guest show it. Otherwise it is `logged`.
    """
    for down in intervals:
        node = down.fields.get("node_before", "")
        if down.state != "down" or down.start is None or down.is_planned or not node:
            continue
        sid = down.guest
        losses = _open_losses(view, node, down.start)
        yield from islice(filter(None, (_without_network(view, sid, loss, down.start) for loss in losses)), 1)


def _open_losses(view: TimelineIndex, node: str, at: Instant) -> Iterator[CarrierLoss]:
    """Yield the losses of links that lasted until a time, and began in the same boot."""
    for loss in carriers_of(view, node).during(at.us - 1, at.us - 1):
        if not view.starts_of_boots(node).any_between(loss.start.us + 1, at.us - 1):
            yield loss


def _without_network(view: TimelineIndex, sid: str, loss: CarrierLoss, until: Instant) -> Interval | None:
    """Return the state if a lost link cut off all bridges of a guest, which by default has only vmbr0."""
    setup = setup_of(view)
    node, nic, at = loss.event.node, loss.interface, loss.start
    guest = setup.guest(sid, at).value
    if guest is not None and guest.options:
        bridges = set(bridges_of_guest(view, node, guest, at))
    else:
        bridges = logged_bridges(view, node, sid.partition(":")[2], at) or {"vmbr0"}
    if not bridges or not bridges <= bridges_without_uplink(view, node, nic, at):
        return None
    is_configured = guest is not None and guest.options and setup.networks_above(node, nic, at).value is not None
    basis = "configured" if is_configured else "logged"
    uplink = "bond" if loss.is_bond else "nic"
    fields = {"guest": sid, uplink: nic, "basis": basis, "bridges": " ".join(sorted(bridges))}
    lines = distinct_lines(*loss.event.evidence, guest.evidence if guest else None)
    return Interval(f"guest:{sid}@{node}", "no_network", at, until, fields, lines)


class _PortChange(NamedTuple):
    at: Instant
    event: Event


@for_every_node
def track_detached_ports(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return `bridge:<name>@<n>` lost_guest and regained_guest. A port that is still detached shows in `ip address`."""
    losses = list(_logged_losses(view, node))
    return tuple(losses or _manual_attachments(view, node))


def _logged_losses(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the guest ports that were disabled together with the uplink. A lost link disables only the uplink."""
    for torn_down, uplink in view.dated_events(node, "bridge_port_down"):
        span = torn_down.us - _TEARDOWN_US, torn_down.us + _TEARDOWN_US
        changes = (_PortChange(*dated) for dated in view.events_between(node, *span, "bridge_port_state"))
        wanted = uplink.fields["bridge"], "disabled"
        disabled = (
            change for change in changes if (change.event.fields["bridge"], change.event.fields["state"]) == wanted
        )
        for change in {change.event.fields["ifname"]: change for change in disabled}.values():
            yield from _loss_of_port(view, change, uplink)


def _loss_of_port(view: TimelineIndex, disabled: _PortChange, uplink: Event) -> Iterator[Interval]:
    """Yield the time until a port forwarded again in the same boot, unless its guest was being stopped."""
    name = disabled.event.fields["ifname"]
    port = _GUEST_PORT.fullmatch(name)
    returns = _returns_by_port(view, uplink.node).get(name)
    returned = returns.first_from(disabled.at.us) if returns else None
    if port is None or returned is None or returned.at.us - disabled.at.us < _SHORTEST_US:
        return
    guest = name_guest(view, port["vmid"], "pct" if name.startswith("veth") else "")
    last_tasks = requests_between(view, guest, disabled.at.us - _SHUTDOWN_US, disabled.at.us)[-1:]
    has_rebooted = view.starts_of_boots(uplink.node).any_between(disabled.at.us, returned.at.us)
    if has_rebooted or any(task.type in STOPPING_TASKS for task in last_tasks):
        return
    bridge = uplink.fields["bridge"]
    fields = {"bridge": bridge, "guest": guest, "closed_by": ClosedBy.UP}
    lines = first_lines((disabled.event, uplink, returned.event), 3)
    yield Interval(f"bridge:{bridge}@{uplink.node}", "lost_guest", disabled.at, returned.at, fields, lines)


@remembered
def _returns_by_port(view: TimelineIndex, node: str) -> Mapping[str, TimeSequence[_PortChange]]:
    changes = (_PortChange(*dated) for dated in view.dated_events(node, "bridge_port_state"))
    returns = (change for change in changes if change.event.fields["state"] == "forwarding")
    by_port = group_by_key((change.event.fields["ifname"], change) for change in returns)
    return {port: TimeSequence(own, lambda change: change.at) for port, own in by_port.items()}


def _manual_attachments(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the ports that a user attached to a bridge which a start had found missing. This needs no kernel log."""
    for attached, command in view.dated_events(node, "change.network_command"):
        attachment = _ATTACHMENT.match(command.fields["command"])
        if attachment is None:
            continue
        bridge = attachment["bridge"]
        for missed, error in _errors_about(view, node, bridge, attached)[:1]:
            fields = {"bridge": bridge, "guest": name_guest(view, attachment["vmid"]), "closed_by": ClosedBy.UP}
            start = missed.meant_as(Meaning.DETECTED)
            lines = first_lines((error, command), 2)
            yield Interval(f"bridge:{bridge}@{node}", "regained_guest", start, attached, fields, lines)


def _errors_about(view: TimelineIndex, node: str, bridge: str, until: Instant) -> Sequence[tuple[Instant, Event]]:
    errors = view.events_between(node, until.us - DAY, until.us, "guest.bridge_missing")
    # A line of a task log has only the time at which its task began.
    return [(at, error) for at, error in errors if error.fields["bridge"] == bridge and error.program]
