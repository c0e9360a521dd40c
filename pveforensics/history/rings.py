"""Memberships as each node logged them: ring id, members, who joined, who left and who left without a word."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.by_node import group_neighbours, remembered
from pveforensics.history.corosync_runs import ANNOUNCED
from pveforensics.history.evidence import distinct_lines, whole_number
from pveforensics.history.sorted_times import SortedTimes
from pveforensics.history.timeline_index import TimelineIndex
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
"""What the lines of one membership list, and in which fields: the sync lists come before it, the leave failures and members behind it."""

DatedEvent = tuple[Instant, Event]


class RingMembership(Struct, frozen=True):
    """One membership as one node logged it; the `failed` left without a word, `members` is empty if no line lists them."""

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


def names_in(view: TimelineIndex, text: str | None) -> tuple[str, ...]:
    """The node names of a blank-separated list of ids (or `id/pid` pairs with commas)."""
    parts = (text or "").replace(",", " ").split()
    return tuple(dict.fromkeys(view.resolve(word.partition("/")[0]) for word in parts))


@remembered
def ring_memberships(view: TimelineIndex, node: str) -> tuple[RingMembership, ...]:
    """The memberships that a node logged, in order; from pmxcfs' member lists if corosync logged none."""
    missed = SortedTimes.build(at for at, _ in view.dated_events(node, "totem_token_warning", "totem_token_lost"))
    heard = _heard_peers(view, node)
    rings: list[RingMembership] = []
    members: tuple[str, ...] | None = ()
    for lines in group_neighbours(view.dated_events(node, *_LISTS), _is_same_membership):
        ring = _without_repeated_losses(_ring(view, node, lines, members), lines, rings)
        # the ring had to wait for a token before it changed: a node that leaves in order says so, and costs none
        late = missed.any_between(ring.at.us - 30 * SECOND, ring.at.us)
        # who leaves in order is heard until then
        unheard = any(_is_silent(heard.get(name, ()), ring.at.us - 2 * SECOND) for name in ring.departed)
        if ring.departed and not ring.failed and (late or unheard):
            ring = replace(ring, failed=ring.departed)
        if not rings or ring.id or ring.members != rings[-1].members or ring.departed:
            rings.append(ring)
            members = ring.members or None
    return tuple(rings) or tuple(_from_pmxcfs(view, node))


def _without_repeated_losses(
    ring: RingMembership, lines: list[DatedEvent], before: Sequence[RingMembership]
) -> RingMembership:
    """Until a synchronization completes, each new ring repeats `Sync left` for nodes that left long before."""
    if not before or before[-1].settled is not None or not ring.id or not before[-1].members:
        return ring
    if any(event.fields.get("left") or event.fields.get("failed") for _, event in lines):
        return ring
    return replace(ring, departed=tuple(name for name in ring.departed if name in before[-1].members))


def _heard_peers(view: TimelineIndex, node: str) -> dict[str, list[tuple[int, bool]]]:
    """When the last link to each peer went down, and when one came up again (True)."""
    changes = list(view.dated_events(node, "knet_link_down", "knet_no_active_links", "knet_link_up"))
    several = len({event.fields["link"] for _, event in changes if event.fields.get("link")}) > 1
    heard: dict[str, list[tuple[int, bool]]] = defaultdict(list)
    for at, event in changes:
        if event.kind != "knet_link_down" or not several:
            heard[view.resolve(event.fields.get("node", ""))].append((at.us, event.kind == "knet_link_up"))
    return heard


def _is_silent(changes: Sequence[tuple[int, bool]], us: int) -> bool:
    """True if by then the peer had not been heard since its last link went down, in the half minute before."""
    index = bisect_right(changes, (us, True))
    return index > 0 and not changes[index - 1][1] and us - changes[index - 1][0] <= 28 * SECOND


def _is_same_membership(lines: list[DatedEvent], line: DatedEvent) -> bool:
    """True if a line tells of the same membership as those before it."""
    (at, event), last = line, lines[-1][1]
    ring = next((_ring_id(each) for _, each in reversed(lines) if each.kind == MEMBERSHIP), "")
    if event.kind == MEMBERSHIP and ring:
        return ring == _ring_id(event)
    if (
        event.kind in ("corosync_sync_members", "corosync_members")
        and last.kind == event.kind
        and last.fields.get("more")
    ):
        return True  # a list over several lines
    has_members = any(each.kind == "corosync_members" for _, each in lines)
    if event.kind == "corosync_sync_members" or (has_members and event.kind in ("corosync_members", MEMBERSHIP)):
        return False
    apart = at.us - max((lines[0][0].us, *(each.us for each, known in lines if known.kind == MEMBERSHIP)))
    return apart <= (60 * SECOND if event.kind == "corosync_members" else 2 * SECOND)


def _ring_id(event: Event) -> str:
    return f"{event.fields.get('ring_rep') or '?'}.{event.fields.get('ring_seq') or '?'}"


def _ring(view: TimelineIndex, node: str, lines: list[DatedEvent], before: tuple[str, ...] | None) -> RingMembership:
    """What the lines tell of one membership; who is in it may follow from who was `before`, None if that is unknown."""
    lists: dict[str, dict[str, None]] = defaultdict(dict)
    for _, event in lines:
        for key, field in _LISTS[event.kind].items():
            lists[key].update(dict.fromkeys(names_in(view, event.fields.get(field))))
    joined, departed, failed = (tuple(lists[key]) for key in ("joined", "left", "failed"))
    # a list of fewer names than its line counts was cut
    cut = {
        key for _, event in lines for key in _LISTS[event.kind] if len(lists[key]) < whole_number(event.fields.get("n"))
    }
    members = next((tuple(lists[key]) for key in ("sync", "members") if lists[key] and key not in cut), ())
    if not members and not cut and before is not None:
        members = tuple(dict.fromkeys((*(name for name in before if name not in departed), *joined)))
        if members and node not in members:
            members = (*members, node)
    changes = [(at, _ring_id(event)) for at, event in lines if event.kind == MEMBERSHIP]
    settled = [at for at, event in lines if event.kind == "corosync_members"]
    return RingMembership(
        node,
        max(lines[0][0], *(at for at, _ in changes)) if changes else lines[0][0],
        changes[-1][1] if changes else "",
        tuple(sorted(members)),
        joined,
        departed or tuple(name for name in failed if name not in members),
        failed,
        distinct_lines(*(line for _, event in lines for line in event.evidence[:1]))[:8],
        settled[-1] if settled else None,
    )


def _from_pmxcfs(view: TimelineIndex, node: str) -> Iterator[RingMembership]:
    """What pmxcfs lists: the members of its own group, which is that of the cluster once it runs; says nothing of how one left."""
    before: tuple[str, ...] | None = None
    for at, event in view.dated_events(node, "pmxcfs_members"):
        members = tuple(sorted(names_in(view, event.fields.get("members"))))
        if not members or members == before:
            continue
        departed = tuple(name for name in before or () if name not in members)
        joined = tuple(name for name in members if before is not None and name not in before)
        yield RingMembership(node, at, "", members, joined, departed, (), event.evidence[:1], at, by_corosync=False)
        before = members


def losses_by_ring(
    rings: Sequence[RingMembership], node: str
) -> Iterator[tuple[RingMembership, list[tuple[str, Instant | None]]]]:
    """Each ring that `node` tells of, with the other nodes that left in it and when each was a member again.

    An absence whose end was not logged, although the node left again later, has no length.
    """
    found = []
    member_again: dict[str, Instant] = {}
    left_again: dict[str, RingMembership] = {}
    for ring in reversed(rings):
        member_again.update(dict.fromkeys(ring.members, ring.at))
        losses = []
        for lost in (name for name in ring.departed if name != node):
            back = member_again.get(lost)
            losses.append((lost, ring.at if _returned_unseen(ring, back, left_again.get(lost)) else back))
        found.append((ring, losses))
        left_again.update(dict.fromkeys(ring.departed, ring))
    return reversed(found)


def _returned_unseen(ring: RingMembership, back: Instant | None, left_again: RingMembership | None) -> bool:
    """Return whether a node left again without a logged return, so that the length of its first absence is unknown."""
    if left_again is None or not (ring.id and left_again.id) or ring.id == left_again.id:
        return False
    return back is None or back.us > left_again.at.us


@remembered
def orderly_leaves(view: TimelineIndex) -> tuple[tuple[str, Instant], ...]:
    """Which node left in order, and when a peer saw it: announced (`shut down by sysadmin`), or its leave message was received.

    That it was received is told by silence, which only means something where totem's own line of the new membership is there to read:
    in logs that are cut or filtered it is as absent as the complaint below it.
    """
    found = [(view.resolve(event.fields.get("node", "")), at) for at, event in view.events_of_all(ANNOUNCED)]
    for ring in (ring for node in view.nodes for ring in ring_memberships(view, node) if ring.by_corosync and ring.id):
        found += [(name, ring.at) for name in ring.departed if name not in (*ring.failed, *ring.joined)]
    return tuple(sorted(found, key=lambda leave: leave[1].us))
