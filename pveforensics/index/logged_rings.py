"""Reads the corosync memberships that each node logged: the ring ID, the members, and who joined, left or failed."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.index.by_node import group_neighbours, remembered
from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.timebase import SECOND, Instant

MEMBERSHIP = "totem_membership_changed"
_LISTS = {
    MEMBERSHIP: {"joined": "joined", "left": "left"},
    "corosync_sync_members": {"sync": "ids"},
    "corosync_sync_joined": {"joined": "ids"},
    "corosync_sync_left": {"left": "ids"},
    "corosync_members": {"members": "ids"},
    "totem_leave_not_received": {"failed": "failed"},
}
"""For each kind of line, the node lists that it contains and the field that holds each list.

Corosync logs the sync lists before the membership line, and the failed nodes and final members after it.
"""

DatedEvent = tuple[Instant, Event]


class RingMembership(Struct, frozen=True):
    """One membership as one node logged it.

    `failed` lists the nodes that left without a leave message. `members` is empty if the members are unknown.
    """

    node: str
    at: Instant
    id: str = ""
    members: tuple[str, ...] = ()
    joined: tuple[str, ...] = ()
    departed: tuple[str, ...] = ()
    failed: tuple[str, ...] = ()
    evidence: tuple[Evidence, ...] = ()
    settled: Instant | None = None
    by_corosync: bool = True

    @property
    def present(self) -> tuple[str, ...]:
        """The nodes that are known to be members. Without a member list, these are the nodes that joined."""
        return self.members or self.joined


def names_in(view: TimelineIndex, text: str | None) -> tuple[str, ...]:
    """Return the node names for a space-separated list of IDs or a comma-separated list of `id/pid` pairs."""
    parts = (text or "").replace(",", " ").split()
    return tuple(dict.fromkeys(view.resolve(word.partition("/")[0]) for word in parts))


@remembered
def logged_rings(view: TimelineIndex, node: str) -> tuple[RingMembership, ...]:
    """Return the memberships that a node logged, in order. Use pmxcfs's lists if corosync logged none.

    Each group of related log lines becomes one membership.

    `members` carries the previous members from one change to the next, for changes that log only who joined or left.
    It starts empty, and it is None after a change whose members are unknown.
    """
    rings: list[RingMembership] = []
    members: tuple[str, ...] | None = ()
    for lines in group_neighbours(view.dated_events(node, *_LISTS), _is_same_membership):
        ring = _without_repeated_losses(_read_membership(view, node, lines, members), lines, rings)
        # A member list without a ring ID that shows no change only repeats the previous membership.
        if not rings or ring.id or ring.members != rings[-1].members or ring.departed:
            rings.append(ring)
            members = ring.members or None
    return tuple(rings) or tuple(_from_pmxcfs(view, node))


def _without_repeated_losses(
    ring: RingMembership, lines: list[DatedEvent], before: Sequence[RingMembership]
) -> RingMembership:
    """Return the membership `ring` without the departures that an earlier membership already reported.

    Until a synchronization completes, corosync repeats `Sync left` in each new ring for nodes that left long before.
    So if the previous membership (the last of `before`) never finished synchronizing (`settled` is None), only nodes
    that were still its members count as departed. This needs a ring ID and the previous members.
    """
    if not before or before[-1].settled is not None or not ring.id or not before[-1].members:
        return ring
    # The membership line and the list of failed nodes name only new departures, unlike `Sync left`.
    if any(event.fields.get("left") or event.fields.get("failed") for _, event in lines):
        return ring
    return replace(ring, departed=tuple(name for name in ring.departed if name in before[-1].members))


def _is_same_membership(lines: list[DatedEvent], line: DatedEvent) -> bool:
    """Return whether a line describes the same membership change as the lines before it.

    A change is logged as `Sync members`, the membership line with the ring ID, and finally `Members`. Another ring ID,
    or a line that starts this sequence again, begins a new change. Other lines must follow within two seconds, except
    for `Members`, which waits for the synchronization and may take a minute.
    """
    at, event = line
    first_at, _ = lines[0]
    _, previous = lines[-1]
    current_ring_id = next((_ring_id(earlier) for _, earlier in reversed(lines) if earlier.kind == MEMBERSHIP), "")
    if event.kind == MEMBERSHIP and current_ring_id:
        return current_ring_id == _ring_id(event)
    is_member_list = event.kind in ("corosync_sync_members", "corosync_members")
    if is_member_list and previous.kind == event.kind and previous.fields.get("more"):
        return True  # The list continues on this line.
    has_members = any(each.kind == "corosync_members" for _, each in lines)
    if event.kind == "corosync_sync_members" or (has_members and event.kind in ("corosync_members", MEMBERSHIP)):
        return False
    formed_us = [earlier_at.us for earlier_at, earlier in lines if earlier.kind == MEMBERSHIP]
    changed_us = max([first_at.us, *formed_us])
    longest_delay = 60 * SECOND if event.kind == "corosync_members" else 2 * SECOND
    return at.us - changed_us <= longest_delay


def _ring_id(event: Event) -> str:
    """Return the ring ID as corosync prints it, such as `1.2a4`, with `?` for a missing part."""
    return f"{event.fields.get('ring_rep') or '?'}.{event.fields.get('ring_seq') or '?'}"


def _read_membership(
    view: TimelineIndex, node: str, lines: list[DatedEvent], before: tuple[str, ...] | None
) -> RingMembership:
    """Combine the log lines of one membership change. `before` holds the previous members, or None if unknown."""
    lists = _listed_nodes(view, lines)
    members = _members(node, lists, _truncated_lists(lists, lines), before)
    at, _ = lines[0]
    ring_id = ""
    settled = None
    for line_at, event in lines:
        if event.kind == MEMBERSHIP:
            at = max(at, line_at)
            ring_id = _ring_id(event)
        elif event.kind == "corosync_members":
            settled = line_at
    return RingMembership(
        node=node,
        at=at,
        id=ring_id,
        members=tuple(sorted(members)),
        joined=lists["joined"],
        departed=lists["left"] or tuple(name for name in lists["failed"] if name not in members),
        failed=lists["failed"],
        evidence=distinct_lines(*(line for _, event in lines for line in event.evidence[:1]))[:8],
        settled=settled,
    )


def _listed_nodes(view: TimelineIndex, lines: list[DatedEvent]) -> dict[str, tuple[str, ...]]:
    """Return the node names in each list of a membership change. A list can span several lines."""
    lists: dict[str, list[str]] = {key: [] for key in ("sync", "members", "joined", "left", "failed")}
    for _, event in lines:
        for key, field in _LISTS[event.kind].items():
            lists[key].extend(names_in(view, event.fields.get(field)))
    return {key: tuple(dict.fromkeys(names)) for key, names in lists.items()}


def _truncated_lists(lists: Mapping[str, tuple[str, ...]], lines: list[DatedEvent]) -> set[str]:
    """Return the keys of the lists that have fewer names than their line announces, as in `Members[3]: 1 2`."""
    truncated: set[str] = set()
    for _, event in lines:
        announced = whole_number(event.fields.get("n"))
        truncated.update(key for key in _LISTS[event.kind] if len(lists[key]) < announced)
    return truncated


def _members(
    node: str, lists: Mapping[str, tuple[str, ...]], truncated: set[str], before: tuple[str, ...] | None
) -> tuple[str, ...]:
    """Return the members from a complete member list, or derive them from the previous members and the changes.

    The result is empty if neither is possible.
    """
    for key in ("sync", "members"):
        if lists[key] and key not in truncated:
            return lists[key]
    if truncated or before is None:
        return ()
    remaining = [name for name in before if name not in lists["left"]]
    members = tuple(dict.fromkeys((*remaining, *lists["joined"])))
    # A node is always a member of the rings that it logs, even if its own join is not in the log.
    if members and node not in members:
        return (*members, node)
    return members


def _from_pmxcfs(view: TimelineIndex, node: str) -> Iterator[RingMembership]:
    """Yield memberships from the member lists of pmxcfs, which match those of corosync once pmxcfs is running.

    These lists do not show whether a node left cleanly.
    """
    before: tuple[str, ...] | None = None
    for at, event in view.dated_events(node, "pmxcfs_members"):
        members = tuple(sorted(names_in(view, event.fields.get("members"))))
        if not members or members == before:
            continue
        departed = tuple(name for name in before or () if name not in members)
        joined = tuple(name for name in members if before is not None and name not in before)
        yield RingMembership(node, at, "", members, joined, departed, (), event.evidence[:1], at, by_corosync=False)
        before = members
