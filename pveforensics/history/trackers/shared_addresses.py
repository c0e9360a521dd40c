"""Addresses of nodes that another network card uses too: then packets for the node go now to the one, now to the other."""

from collections.abc import Iterator

from pveforensics.grouping import group_by_key
from pveforensics.history.by_node import first_lines, group_neighbours
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.timebase import SECOND, Instant

REFUSED, CHANGED = "net.duplicate_ip", "net.address_moved"
"""What the owner of an address says of another user, and what a bystander says: there a single change may be a new card."""

_QUIET_US = 3600 * SECOND

Sign = tuple[Instant, Event]


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """`node:<n>` address_shared, told by the node itself or by others in its network."""
    signs = group_by_key((event.fields["addr"], (at, event)) for at, event in view.events_of_all(REFUSED, CHANGED))
    known = {*view.nodes, *(member.name for member in view.cluster.members)}
    users = ((view.resolve(address), address, seen) for address, seen in signs.items())
    return tuple(
        shared for node, address, seen in users if node in known for shared in _shared(view, node, address, seen)
    )


def _shared(view: TimelineIndex, node: str, address: str, signs: list[Sign]) -> Iterator[Interval]:
    logs_end = max((last.us for each in view.nodes if (last := view.last_sign(each)) is not None), default=0)
    signs.sort(key=lambda sign: sign[0].us)
    for group in group_neighbours(signs, lambda group, sign: sign[0].us - group[-1][0].us <= _QUIET_US):
        events = [event for _, event in group]
        users = {_full_address(event.fields["mac"]) for event in events if event.kind == CHANGED}
        if len(users) < 2 and all(event.kind == CHANGED for event in events):
            continue
        first, last = events[0], group[-1][0]
        # who comes as `changed` was not seen at this address before; in an alternation that goes on, either may be the owner
        is_new = first.kind == REFUSED or first.fields.get("how") == "changed ethernet address"
        other = _full_address(first.fields.get("mac", "")) if is_new else ""
        end = last if logs_end - last.us > _QUIET_US else None
        fields = {"address": address, "other": other, "how": "refused" if first.kind == REFUSED else "shared"}
        fields["closed_by"] = "quiet" if end else ""
        yield Interval(f"node:{node}", "address_shared", group[0][0], end, fields, first_lines(events, 6))


def _full_address(mac: str) -> str:
    """`00:11:32:9b:4e:71` for `0:11:32:9b:4e:71`, as arpwatch writes it."""
    return ":".join(part.rjust(2, "0") for part in mac.lower().split(":")) if mac else ""
