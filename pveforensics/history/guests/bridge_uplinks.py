"""Finds the guests that had lost their network before they went down, because their bridge had lost its only port."""

from collections.abc import Iterator, Sequence
from itertools import islice

from pveforensics.history.guests.bridges import bridges_of_guest, bridges_without_uplink, logged_bridges
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.setup.dated import setup_of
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
