"""Finds an MTU that is set on a NIC but too large for the path to a peer, so that only small packets arrive."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.index.by_node import boot_end_after, first_lines, for_every_node, group_neighbours
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.timebase import Instant

REFUSED, SET = "knet_mtu_misconfigured", "change.mtu"


class _Fix(NamedTuple):
    """The time at which an MTU problem ended, and the change of the MTU if that is what ended it."""

    at: Instant
    events: tuple[Event, ...]


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `node:<n>` mtu_refused, from corosync's first warning until an MTU is lowered or the boot ends."""
    changes = view.dated_events(node, SET)
    reductions = [_Fix(at, (event,)) for at, event in changes if int(event.fields["new"]) < int(event.fields["old"])]
    warnings = [(at, event, _next_fix(view, node, reductions, at)) for at, event in view.dated_events(node, REFUSED)]
    for group in group_neighbours(warnings, lambda group, warning: warning[2] == group[0][2]):
        start, first, fix = group[0]
        end, fixed_by = fix or (None, ())
        events = [event for _, event, _ in group]
        fields = {
            "mtu": first.fields["kernel_mtu"],
            "peers": " ".join(sorted({_address(view, event) for event in events} - {""})),
        }
        yield Interval(f"node:{node}", "mtu_refused", start, end, fields, first_lines((*events[:4], *fixed_by), 5))


def _next_fix(view: TimelineIndex, node: str, reductions: list[_Fix], since: Instant) -> _Fix | None:
    """Return the next reduction of an MTU or the end of the boot, whichever comes first."""
    fixes = [fix for fix in reductions if fix.at.us > since.us]
    boot_end = boot_end_after(view, node, since)
    if boot_end is not None:
        fixes.append(_Fix(boot_end, ()))
    return min(fixes, key=lambda fix: fix.at.us, default=None)


def _address(view: TimelineIndex, event: Event) -> str:
    """Return the configured address at the other end of the link, or the empty text if it is unknown."""
    link, number = int(event.fields["link"]), int(event.fields["node"])
    member = next((each for each in view.members if each.nodeid == number), None)
    return member.addresses[link] if member is not None and link < len(member.addresses) else ""
