"""Finds USB hubs whose devices disconnect one at a time and reconnect, which points to a fault of the hub."""

from collections.abc import Iterator

from pveforensics.common.grouping import group_by_key
from pveforensics.history.episodes import is_starting, is_stopping
from pveforensics.index.by_node import first_lines, for_every_node, group_neighbours, remembered, sort_times_by_name
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval, join_names
from pveforensics.timebase import SECOND, Instant

GONE, BACK = "hardware.usb_gone", "hardware.usb_back"

_DEVICES = 2
_TIMES = 2
_SHARE = 0.8
"""A hub is suspect if `_DEVICES` devices disconnect `_TIMES` times each, making up this share of all disconnects."""

Loss = tuple[Instant, Event]


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `hub:<port>@<n>` suspect, from the first to the last disconnect of the hub's devices."""
    for hub, losses in losses_by_hub(view, node).items():
        ports = sorted({event.fields["port"] for _, event in losses})
        fields = {"hub": hub, "ports": join_names(ports, 8), "number": str(len(ports)), "count": str(len(losses))}
        fields["closed_by"] = ClosedBy.LAST_MESSAGE
        yield Interval(
            f"hub:{hub}@{node}",
            "suspect",
            losses[0][0],
            losses[-1][0],
            fields,
            first_lines((event for _, event in losses), 8),
        )


@remembered
def losses_by_hub(view: TimelineIndex, node: str) -> dict[str, list[Loss]]:
    """Return the brief USB disconnects that point to a faulty hub, by the port of that hub.

    The hub of port `1-2.3` is `1-2`. Disconnects within two seconds of each other are ignored, because such devices
    were powered off together.
    """
    losses = _brief_disconnects(view, node)
    occasions = group_neighbours(losses, lambda group, loss: loss[0].us - group[-1][0].us <= 2 * SECOND)
    single = (occasion[0] for occasion in occasions if len(occasion) == 1)
    by_hub = group_by_key((event.fields["port"].rpartition(".")[0], (at, event)) for at, event in single)
    return {hub: own for hub, own in by_hub.items() if hub and _points_to_hub(own, len(losses))}


def _brief_disconnects(view: TimelineIndex, node: str) -> list[Loss]:
    """Return the disconnects outside boots and shutdowns that ended too quickly for a person to have replugged it."""
    returns = sort_times_by_name((event.fields["port"], at) for at, event in view.dated_events(node, BACK))
    found = []
    for at, event in view.dated_events(node, GONE):
        port = event.fields["port"]
        is_brief = port in returns and returns[port].any_between(at.us, at.us + 5 * SECOND)
        if is_brief and not is_starting(view, node, at) and not is_stopping(view, node, at):
            found.append((at, event))
    return found


def _points_to_hub(losses: list[Loss], total: int) -> bool:
    """Return whether several devices of a hub disconnected repeatedly. A single one points to itself or its cable."""
    devices = len({event.fields["port"] for _, event in losses})
    return devices >= _DEVICES and len(losses) >= max(_TIMES * devices, _SHARE * total)
