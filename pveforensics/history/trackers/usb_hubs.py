"""USB hubs whose devices fall off one by one and come back: then the hub is to blame, not they."""

from collections.abc import Iterator

from pveforensics.grouping import group_by_key
from pveforensics.history.by_node import first_lines, for_every_node, group_neighbours, remembered, sort_times_by_name
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.episodes import is_starting, is_stopping
from pveforensics.model import Event, Interval, join_names
from pveforensics.timebase import SECOND, Instant

GONE, BACK = "hardware.usb_gone", "hardware.usb_back"

_DEVICES, _TIMES, _SHARE = 2, 2, 0.8
"""So many devices of one hub, each so many times, and so large a part of all that fell off: one is a device or its cable."""

Loss = tuple[Instant, Event]


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """`hub:<port>@<n>` suspect."""
    for hub, losses in losses_by_hub(view, node).items():
        ports = sorted({event.fields["port"] for _, event in losses})
        fields = {"hub": hub, "ports": join_names(ports, 8), "number": str(len(ports)), "count": str(len(losses))}
        fields["closed_by"] = "last_message"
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
    """When devices fell off each suspect hub and came back by themselves; what goes at once was switched off together."""
    back = sort_times_by_name((event.fields["port"], at) for at, event in view.dated_events(node, BACK))
    gone = ((at, event) for at, event in view.dated_events(node, GONE) if event.fields["port"] in back)
    # who unplugs a device, or changes a disk for another, takes longer
    returned = ((at, event) for at, event in gone if back[event.fields["port"]].any_between(at.us, at.us + 5 * SECOND))
    lost = [loss for loss in returned if not is_starting(view, node, loss[0]) and not is_stopping(view, node, loss[0])]
    occasions = group_neighbours(lost, lambda group, loss: loss[0].us - group[-1][0].us <= 2 * SECOND)
    by_hub = group_by_key(
        (loss[1].fields["port"].rpartition(".")[0], loss) for loss, *others in occasions if not others
    )
    return {
        hub: losses
        for hub, losses in by_hub.items()
        if hub
        and (devices := len({event.fields["port"] for _, event in losses})) >= _DEVICES
        and len(losses) >= max(_TIMES * devices, _SHARE * len(lost))
    }
