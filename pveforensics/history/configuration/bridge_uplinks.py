"""Finds the guests that had lost their network before they went down, because their bridge had lost its only port."""

from collections.abc import Iterator, Sequence

from pveforensics.history.configuration import Configuration, Guest, bridge_of
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.timebase import Instant


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `no_network` state of `guest:<sid>@<node>`, from the loss of the link to the start of a downtime."""
    for down in intervals:
        if down.state != "down" or down.start is None or down.fields.get("planned") == "yes":
            continue
        guest = configuration.guests.get(down.subject.removeprefix("guest:"))
        node = down.fields.get("node_before", "")
        if guest is None or not node:
            continue
        loss = _open_link_loss(view, node, _only_uplink(view, node, guest), down.start)
        if loss is not None:
            fields = {"guest": guest.sid, "nic": loss.fields["ifname"]}
            lines = distinct_lines(*loss.evidence, guest.evidence)
            yield Interval(f"guest:{guest.sid}@{node}", "no_network", loss.at, down.start, fields, lines)


def _only_uplink(view: TimelineIndex, node: str, guest: Guest) -> str:
    """Return the one bridge port through which all network devices of a guest leave a node, or an empty string."""
    devices = (value for key, value in guest.options.items() if key.startswith("net"))
    bridges = {bridge_of(device) for device in devices}
    rows = (row for dump in view.snapshots_of(node, "interfaces") for row in dump.rows)
    ports_of = {row["iface"]: row.get("bridge-ports") or row.get("bridge_ports", "") for row in rows}
    ports = {port for bridge in bridges for port in ports_of.get(bridge, "").split() or [""]}
    return ports.pop() if len(ports) == 1 else ""


def _open_link_loss(view: TimelineIndex, node: str, nic: str, until: Instant) -> Event | None:
    """Return the message that a NIC lost its link, if neither a link nor a boot follows it up to a time."""
    events = view.dated_events(node, "nic_link_down", "nic_link_up", "boot_started")
    earlier = (event for at, event in sorted(events, key=lambda dated: dated[0]) if at.us < until.us)
    changes = [event for event in earlier if event.kind == "boot_started" or event.fields.get("ifname") == nic]
    return changes[-1] if nic and changes and changes[-1].kind == "nic_link_down" else None
