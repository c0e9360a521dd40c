"""Nodes that cannot join the cluster: their packets cannot be decrypted, or they leave again at once."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.grouping import only_name
from pveforensics.index.by_node import first_lines, group_neighbours
from pveforensics.index.logged_rings import RingMembership
from pveforensics.index.rings import ring_memberships, rings_by_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval, join_names
from pveforensics.model.wording import sort_names
from pveforensics.timebase import MINUTE, SECOND, Instant

_SERIES_GAP_US = 10 * MINUTE
_BRIEF_US = 5 * SECOND  # Corosync compares the configuration versions in its first synchronization.
_MIN_REJECTION_US = 10 * SECOND  # A few packets are also rejected while the key is being changed.


class _Refusal(NamedTuple):
    """A message in which `reporter` rejected the packets of `sender`."""

    at: Instant
    reporter: str
    sender: str
    event: Event

    @property
    def last(self) -> Instant:
        """The time of the last repetition of the message."""
        return self.event.last or self.at


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` key_refused and join_aborted, each until the node shares a membership with its peers."""
    aborted = (each for node in view.nodes for each in _aborted_joins(view, node))
    once_per_ring = {(each.node, each.fields["ring"]): each for each in aborted}
    return (*_refused_keys(view), *once_per_ring.values())


def _aborted_joins(view: TimelineIndex, reporter: str) -> Iterator[Interval]:
    """Yield the peers that missed a configuration change and left cleanly right after they had joined.

    Corosync exits if it finds on joining that its configuration is outdated. The reporter then sees the peer leave
    without a failure, within seconds, and has reloaded its own configuration while the peer was away.
    """
    rings = ring_memberships(view, reporter)
    reloads = view.times_of(reporter, "corosync_config_reload")
    left_us: dict[str, int] = {}
    for ring, following in pairwise(rings):
        left_us.update(dict.fromkeys(ring.departed, ring.at.us))
        is_brief = following.at.us - ring.at.us <= _BRIEF_US
        for node in (name for name in ring.joined if is_brief and name in following.departed and name in left_us):
            if node in following.failed or not reloads.any_between(left_us[node], ring.at.us):
                continue
            back = _first_shared_membership(view, node, {reporter}, following.at.plus(1))
            lines = (*ring.evidence[:3], *following.evidence[:3])
            yield Interval(f"node:{node}", "join_aborted", ring.at, back.at if back else None, {"ring": ring.id}, lines)


def _refused_keys(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the periods in which packets were rejected because one node had a different corosync key."""
    owners = _owners_of_addresses(view)
    refusals = [
        _Refusal(at, event.node, sender, event)
        for at, event in view.events_of_all("corosync_auth_failure")
        if (sender := owners.get(_address(event))) and sender != event.node
    ]
    refusals.sort(key=lambda refusal: refusal.at.us)
    for group in group_neighbours(refusals, lambda group, each: each.at.us - group[-1].last.us <= _SERIES_GAP_US):
        node = _odd_node(view, group)
        if node and max(each.last.us for each in group) - group[0].at.us >= _MIN_REJECTION_US:
            yield from _key_refused_interval(view, node, group)


def _address(event: Event) -> str:
    """Return the IP address of a rejected packet's sender, without the port and the brackets of IPv6."""
    return event.fields.get("peer", "").rpartition(":")[0].strip("[]")


def _owners_of_addresses(view: TimelineIndex) -> dict[str, str]:
    """Return the node of each corosync address. Addresses in the logs override those in the configuration."""
    logged = {event.fields["addr"]: event.node for _, event in view.events_of_all("knet_link_configured")}
    return {address: member.name for member in view.members for address in member.addresses} | logged


def _odd_node(view: TimelineIndex, refusals: Sequence[_Refusal]) -> str:
    """Return the node whose key differs, or an empty string if the rejections do not single one out.

    Both sides reject packets, so it is the node that takes part in every rejection. If two nodes do, it is the one that
    was alone in its membership.
    """
    common = set.intersection(*({each.reporter, each.sender} for each in refusals))
    if len(common) == 2:
        common = {node for node in common if not _has_peers(view, node, refusals[0].at.plus(10))}
    return only_name(common)


def _has_peers(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether a node's membership at that time included another node."""
    ring = rings_by_time(view, node).last_until(at.us)
    return ring is not None and len(ring.members) > 1


def _key_refused_interval(view: TimelineIndex, node: str, refusals: Sequence[_Refusal]) -> Iterator[Interval]:
    """Yield the `key_refused` interval for a series of rejections, unless the node was a member meanwhile.

    `refusals` are the messages in which corosync rejected packets between `node` and its peers. The interval ends when
    the node joins one of those peers. If it never does, the interval ends at the last rejection, or stays open if the
    logs end there too.
    """
    peers = {name for refusal in refusals for name in (refusal.reporter, refusal.sender)} - {node}
    start = refusals[0].at
    last = max(refusal.last for refusal in refusals)
    joined = _first_shared_membership(view, node, peers, start)
    if joined is not None and joined.at.us < last.us - _MIN_REJECTION_US:
        return  # The node was a member meanwhile, so its key is right and the packets were damaged.
    is_at_end_of_log = not any(view.covered(each.reporter, last, last.plus(60)) for each in refusals[-4:])
    end: Instant | None
    if joined:
        end, closed_by = joined.at, ClosedBy.JOINED
    elif is_at_end_of_log:
        end, closed_by = None, ClosedBy.NOTHING
    else:
        end, closed_by = last, ClosedBy.LAST_MESSAGE
    first_by_reporter = {refusal.reporter: refusal.event for refusal in reversed(refusals)}
    lines = first_lines(reversed(first_by_reporter.values()), 4)
    if joined:
        lines += joined.evidence[:1]
    fields = {"peer_names": join_names(sort_names(peers), most=None), "closed_by": closed_by}
    yield Interval(f"node:{node}", "key_refused", start, end, fields, lines)


def _first_shared_membership(view: TimelineIndex, node: str, peers: set[str], start: Instant) -> RingMembership | None:
    """Return the first membership after `start` that contains the node and at least one of the peers."""
    rings = (ring for name in (node, *sorted(peers)) for ring in ring_memberships(view, name) if ring.at.us > start.us)
    shared = (ring for ring in rings if node in ring.members and not peers.isdisjoint(ring.members))
    return min(shared, key=lambda ring: ring.at.us, default=None)
