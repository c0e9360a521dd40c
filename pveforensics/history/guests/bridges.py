"""Which bridges a guest or NIC was attached to, and which running guests lost their uplink.

The ports that the kernel logged outrank a file that may be newer. Proxmox VE attaches a port only at a start.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import islice

from pveforensics.common.grouping import group_by_key
from pveforensics.history.network.carriers import CarrierLoss, carriers_of
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import GUEST_PORT, Guest
from pveforensics.timebase import FOREVER_US, SECOND, Instant

_PORT_FOLLOWS_US = 5 * SECOND
"""A bridge disables a port within this time after its link was lost."""


def _bridge_events(view: TimelineIndex, node: str) -> Iterator[Event]:
    """Yield the messages about the ports of all bridges other than those of the firewall."""
    events = view.events_of(node, "bridge_port_state", "bridge_port_down")
    return (event for event in events if not event.fields["bridge"].startswith("fwbr"))


@remembered
def _port_messages(view: TimelineIndex, node: str) -> Mapping[str, Mapping[str, TimeSequence[Event]]]:
    """Return the messages by VMID, which is empty for an uplink, and by port."""
    by_port = group_by_key((event.fields["ifname"], event) for event in _bridge_events(view, node))
    by_owner: dict[str, dict[str, TimeSequence[Event]]] = {}
    for port, messages in by_port.items():
        of_guest = GUEST_PORT.fullmatch(port)
        vmid = of_guest["vmid"] if of_guest else ""
        by_owner.setdefault(vmid, {})[port] = TimeSequence(messages, lambda event: event.at)
    return by_owner


def messages_by_guest_nic(view: TimelineIndex, node: str) -> Mapping[tuple[str, str], TimeSequence[Event]]:
    """Return the messages by VMID and NIC, such as `net0`. A NIC gets another port when its firewall is toggled."""
    by_nic = group_by_key(
        ((port["vmid"], f"net{port['number']}"), event)
        for event in _bridge_events(view, node)
        if (port := GUEST_PORT.fullmatch(event.fields["ifname"]))
    )
    return {nic: TimeSequence(messages, lambda event: event.at) for nic, messages in by_nic.items()}


def is_one_of_bridges(logged: str, configured: Collection[str]) -> bool:
    """Return whether the kernel names one of these bridges. A VLAN tag can create a bridge such as vmbr0v20."""
    return logged in configured or logged.rpartition("v")[0] in configured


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
    agrees = all(is_one_of_bridges(name, guest.bridges) for name in logged)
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
