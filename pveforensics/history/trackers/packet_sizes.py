"""Packet sizes (MTU) that a network card is set to and the way to another node does not pass: small packets arrive, large ones vanish."""

from collections.abc import Iterator

from pveforensics.history.by_node import first_lines, for_every_node, group_neighbours
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.episodes import boot_end_after
from pveforensics.model import Event, Interval
from pveforensics.timebase import Instant

REFUSED, SET = "knet_mtu_misconfigured", "change.mtu"


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """`node:<n>` mtu_refused, from corosync's first word of it until a card is set to a smaller size or the node is restarted."""
    smaller = [
        (at, event) for at, event in view.dated_events(node, SET) if int(event.fields["new"]) < int(event.fields["old"])
    ]

    def end_after(at: Instant) -> tuple[Instant, tuple[Event, ...]] | None:
        down = boot_end_after(view, node, at)
        ends = [
            *((moment, (event,)) for moment, event in smaller if moment.us > at.us),
            *([(down, ())] if down is not None else []),
        ]
        return min(ends, key=lambda end: end[0].us, default=None)

    refused = [(at, event, end_after(at)) for at, event in view.dated_events(node, REFUSED)]
    for group in group_neighbours(refused, lambda group, sign: sign[2] == group[0][2]):
        end, mended = group[0][2] or (None, ())
        events = [event for _, event, _ in group]
        fields = {
            "mtu": events[0].fields["kernel_mtu"],
            "peers": " ".join(sorted({_address(view, event) for event in events} - {""})),
        }
        yield Interval(f"node:{node}", "mtu_refused", group[0][0], end, fields, first_lines((*events[:4], *mended), 5))


def _address(view: TimelineIndex, event: Event) -> str:
    """The address at the other end of the link, by the list of members; empty if it is not known."""
    link, number = int(event.fields["link"]), int(event.fields["node"])
    member = next((each for each in view.cluster.members if each.nodeid == number), None)
    return member.addresses[link] if member is not None and link < len(member.addresses) else ""
