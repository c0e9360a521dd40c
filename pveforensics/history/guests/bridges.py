"""Which bridges a guest or NIC was attached to, and which guests lost their network with an uplink.

The ports that the kernel logged outrank a file that may be newer.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import GUEST_PORT, Guest
from pveforensics.timebase import SECOND, Instant

_PORT_FOLLOWS_US = 5 * SECOND
"""A bridge disables a port within this time after its link was lost."""


@remembered
def _port_messages(view: TimelineIndex, node: str) -> Mapping[str, Mapping[str, TimeSequence[Event]]]:
    """Return the messages by VMID, which is empty for an uplink, and by port. Firewall bridges are left out."""
    events = view.events_of(node, "bridge_port_state", "bridge_port_down")
    by_port = group_by_key((event.fields["ifname"], event) for event in events if event.fields["bridge"][:4] != "fwbr")
    by_owner: dict[str, dict[str, TimeSequence[Event]]] = {}
    for port, messages in by_port.items():
        of_guest = GUEST_PORT.fullmatch(port)
        by_owner.setdefault(of_guest["vmid"] if of_guest else "", {})[port] = TimeSequence(
            messages, lambda event: event.at
        )
    return by_owner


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
    bridges = [bridge for bridge, own in ports.items() if own == [nic]]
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
        losses = _open_link_losses(view, node, down.start)
        yield from islice(filter(None, (_without_network(view, sid, loss, down.start) for loss in losses)), 1)


def _without_network(view: TimelineIndex, sid: str, loss: Event, until: Instant) -> Interval | None:
    """Return the state if a lost link cut off all bridges of a guest, which by default has only vmbr0."""
    setup = setup_of(view)
    node, nic, at = loss.node, loss.fields["ifname"], loss.at or until
    guest = setup.guest(sid, at).value
    if guest is not None and guest.options:
        bridges = set(bridges_of_guest(view, node, guest, at))
    else:
        bridges = logged_bridges(view, node, sid.partition(":")[2], at) or {"vmbr0"}
    if not bridges or not bridges <= bridges_without_uplink(view, node, nic, at):
        return None
    is_configured = guest is not None and guest.options and setup.networks_above(node, nic, at).value is not None
    basis = "configured" if is_configured else "logged"
    fields = {"guest": sid, "nic": nic, "basis": basis, "bridges": " ".join(sorted(bridges))}
    lines = distinct_lines(*loss.evidence, guest.evidence if guest else None)
    return Interval(f"guest:{sid}@{node}", "no_network", at, until, fields, lines)


def _open_link_losses(view: TimelineIndex, node: str, until: Instant) -> list[Event]:
    """Return the messages that a NIC lost its link, if neither a link nor a boot follows them up to a time."""
    last_change = _link_losses_after_each_change(view, node).last_until(until.us - 1)
    return last_change[1] if last_change else []


@remembered
def _link_losses_after_each_change(view: TimelineIndex, node: str) -> TimeSequence[tuple[Instant, list[Event]]]:
    """Return the time of each boot and change of a link, with the losses of links that were open afterward."""
    events = view.dated_events(node, "nic_link_down", "nic_link_up", "boot_started")
    last_changes: dict[str, Event] = {}
    found = []
    for at, event in sorted(events, key=lambda dated: dated[0]):
        if event.kind == "boot_started":
            last_changes.clear()
        elif nic := event.fields.get("ifname"):
            last_changes[nic] = event
        found.append((at, [change for change in last_changes.values() if change.kind == "nic_link_down"]))
    return TimeSequence(found, lambda change: change[0])
