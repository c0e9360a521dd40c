"""The corosync memberships of each node, with the manner in which its peers left and the time of their return."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.index.by_node import remembered, sort_times_by_name
from pveforensics.index.corosync_runs import ANNOUNCED
from pveforensics.index.links import isolations_of
from pveforensics.index.logged_rings import RingMembership, logged_rings
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.timebase import SECOND, Instant


@remembered
def ring_memberships(view: TimelineIndex, node: str) -> tuple[RingMembership, ...]:
    """Return the memberships that a node logged, in order. A peer can have failed although no line says so."""
    return tuple(
        replace(ring, failed=ring.departed) if _hides_failure(view, ring) else ring for ring in logged_rings(view, node)
    )


def _hides_failure(view: TimelineIndex, ring: RingMembership) -> bool:
    """Return whether peers left without being logged as failed, although a token timeout or a lost link preceded that."""
    if ring.failed or not ring.departed or not ring.by_corosync:
        return False
    # A clean leave does not delay the token.
    since_us = ring.at.us - 30 * SECOND
    if view.events_between(ring.node, since_us, ring.at.us, "totem_token_warning", "totem_token_lost"):
        return True
    # A node that leaves cleanly stays connected until it leaves.
    connected_until_us = ring.at.us - 2 * SECOND
    isolations = isolations_of(view, ring.node).touching(connected_until_us, connected_until_us)
    return any(isolation.link.peer in ring.departed for isolation in isolations)


@remembered
def rings_by_time(view: TimelineIndex, node: str) -> TimeSequence[RingMembership]:
    """Return the memberships that a node logged, for queries by time."""
    return TimeSequence(ring_memberships(view, node), lambda ring: ring.at)


def losses_by_ring(
    rings: Sequence[RingMembership], node: str
) -> Iterator[tuple[RingMembership, list[tuple[str, Instant | None]]]]:
    """Return each membership that `node` logged, with the peers that left in it and the time each rejoined.

    If a peer left again without a logged return, its first absence is given a length of zero.
    """
    found = []
    member_again: dict[str, Instant] = {}
    left_again: dict[str, RingMembership] = {}
    # Going backward in time, the two mappings always hold the next return and the next departure of each peer.
    for ring in reversed(rings):
        member_again.update(dict.fromkeys(ring.present, ring.at))
        losses = []
        for peer in (name for name in ring.departed if name != node):
            rejoined_at = member_again.get(peer)
            losses.append((peer, ring.at if _returned_unseen(ring, rejoined_at, left_again.get(peer)) else rejoined_at))
        found.append((ring, losses))
        left_again.update(dict.fromkeys(ring.departed, ring))
    return reversed(found)


def _returned_unseen(ring: RingMembership, back: Instant | None, left_again: RingMembership | None) -> bool:
    """Return whether a node left again without a logged return, so that the length of its first absence is unknown."""
    # Only two different ring IDs prove two departures, as opposed to one that was logged twice.
    if left_again is None or not (ring.id and left_again.id) or ring.id == left_again.id:
        return False
    return back is None or back.us > left_again.at.us


@remembered
def leaves_by_node(view: TimelineIndex) -> Mapping[str, SortedTimes]:
    """Return the times of `orderly_leaves` for each node that has any."""
    return sort_times_by_name(orderly_leaves(view))


@remembered
def orderly_leaves(view: TimelineIndex) -> tuple[tuple[str, Instant], ...]:
    """Return the nodes that left cleanly, each with the time at which a peer logged it.

    A leave is clean if it was announced (`shut down by sysadmin`) or if the leave message was received. Corosync logs
    only a missing leave message, directly after totem's membership line. Silence therefore counts only if that line is
    present, because a truncated or filtered log may lack both.
    """
    found = [(view.resolve(event.fields.get("node", "")), at) for at, event in view.events_of_all(ANNOUNCED)]
    for ring in (ring for node in view.nodes for ring in ring_memberships(view, node) if ring.by_corosync and ring.id):
        found += [(name, ring.at) for name in ring.departed if name not in (*ring.failed, *ring.joined)]
    return tuple(sorted(found, key=lambda leave: leave[1].us))
