"""Finds node addresses that a second NIC also uses, so that packets for the node reach either of the two."""

from collections.abc import Iterator

from pveforensics.common.grouping import group_by_key
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.index.by_node import first_lines, group_neighbours
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.timebase import HOUR, Instant

REFUSED, CHANGED = "net.duplicate_ip", "net.address_moved"
"""The owner of an address logs REFUSED. Other hosts log CHANGED, but a single change may only be a new NIC."""

_QUIET_US = HOUR

Sign = tuple[Instant, Event]


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` address_shared, as reported by the node itself or by other hosts in its network."""
    signs = group_by_key((event.fields["addr"], (at, event)) for at, event in view.events_of_all(REFUSED, CHANGED))
    known = {*view.nodes, *(member.name for member in view.members)}
    conflicts: list[Interval] = []
    for address, seen in signs.items():
        if (node := view.resolve(address)) in known:
            conflicts += _periods_of_conflict(view, node, address, seen)
    return tuple(conflicts)


def _periods_of_conflict(view: TimelineIndex, node: str, address: str, signs: list[Sign]) -> Iterator[Interval]:
    """Yield the periods in which a second NIC also used the IP `address` of a node.

    `signs` are the messages about that address: a report of a duplicate (`REFUSED`), or another host's report of a new
    MAC address (`CHANGED`). Messages at most an hour apart form one period. It stays open unless the logs continue for
    more than an hour after it.
    """
    signs.sort(key=lambda sign: sign[0].us)
    for group in group_neighbours(signs, lambda group, sign: sign[0].us - group[-1][0].us <= _QUIET_US):
        events = [event for _, event in group]
        macs = {_full_address(event.fields["mac"]) for event in events if event.kind == CHANGED}
        # A change to a single MAC address may only be a replaced NIC.
        if len(macs) < 2 and all(event.kind == CHANGED for event in events):
            continue
        start, first = group[0]
        last, _ = group[-1]
        # A MAC address logged as `changed` is new at this address. In an ongoing alternation, either may be the owner.
        is_new = first.kind == REFUSED or first.fields.get("how") == "changed ethernet address"
        other_mac = _full_address(first.fields.get("mac", "")) if is_new else ""
        end = last if end_of_logs_us(view) - last.us > _QUIET_US else None
        fields = {"address": address, "other": other_mac, "how": "refused" if first.kind == REFUSED else "shared"}
        fields["closed_by"] = ClosedBy.QUIET if end else ClosedBy.NOTHING
        yield Interval(f"node:{node}", "address_shared", start, end, fields, first_lines(events, 6))


def _full_address(mac: str) -> str:
    """Return `00:11:32:9b:4e:71` for `0:11:32:9b:4e:71`, the short form that arpwatch writes."""
    return ":".join(part.rjust(2, "0") for part in mac.lower().split(":")) if mac else ""
