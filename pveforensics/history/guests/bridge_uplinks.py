"""Finds the guests that had lost their network before they went down, because their bridge had lost its only port."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.setup.collected.interfaces import GUEST_PORT
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Guest
from pveforensics.timebase import Instant


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `no_network` state of `guest:<sid>@<node>`, from the loss of the link to the start of a downtime.

    The `basis` is `configured` if the configurations of the node and the guest show it. Otherwise it is `logged`.
    """
    for down in intervals:
        node = down.fields.get("node_before", "")
        if down.state != "down" or down.start is None or down.fields.get("planned") == "yes" or not node:
            continue
        sid = down.subject.removeprefix("guest:")
        guest = setup_of(view).guest(sid, down.start).value
        losses = _open_link_losses(view, node, down.start)
        bridges = _bridges_of_guest(view, node, sid, guest) if losses else set()
        loss = next((loss for loss in losses if bridges.issubset(_bridges_that_lose_uplink(view, loss))), None)
        if bridges and loss is not None:
            is_configured = guest is not None and guest.options and _configured_bridges(view, loss) is not None
            fields = {"guest": sid, "nic": loss.fields["ifname"], "basis": "configured" if is_configured else "logged"}
            fields["bridges"] = " ".join(sorted(bridges))
            lines = distinct_lines(*loss.evidence, guest.evidence if guest else None)
            yield Interval(f"guest:{sid}@{node}", "no_network", loss.at, down.start, fields, lines)


def _logged_ports(view: TimelineIndex, node: str) -> set[tuple[str, str]]:
    """Return each bridge and port that the kernel of a node logged, except for the firewall bridges of guests."""
    events = view.events_of(node, "bridge_port_state", "bridge_port_down")
    return {
        (event.fields["bridge"], event.fields["ifname"]) for event in events if event.fields["bridge"][:4] != "fwbr"
    }


def _bridges_of_guest(view: TimelineIndex, node: str, sid: str, guest: Guest | None) -> set[str]:
    """Return the bridges in the configuration of a guest, or else those of its logged ports or the default one."""
    if guest is not None and guest.options:
        return set(guest.bridges)
    ports = ((bridge, GUEST_PORT.fullmatch(port)) for bridge, port in _logged_ports(view, node))
    return {bridge for bridge, port in ports if port and port["vmid"] == sid.partition(":")[2]} or {"vmbr0"}


def _configured_bridges(view: TimelineIndex, loss: Event) -> Sequence[str] | None:
    """Return the bridges above a NIC, or None if the network configuration is missing or was edited afterward."""
    dated = setup_of(view).networks_above(loss.node, loss.fields["ifname"], loss.at)
    return None if dated.rewritten else dated.value


def _bridges_that_lose_uplink(view: TimelineIndex, loss: Event) -> list[str]:
    """Return the bridges whose only uplink lost its link. Without a configuration, the logged ports show them."""
    nic = loss.fields["ifname"]
    if (configured := _configured_bridges(view, loss)) is not None:
        return list(configured)
    uplinks = group_by_key(entry for entry in _logged_ports(view, loss.node) if not GUEST_PORT.fullmatch(entry[1]))
    return [bridge for bridge, ports in uplinks.items() if set(ports) == {nic}]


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
