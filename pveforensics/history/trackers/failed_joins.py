"""Nodes that cannot join the cluster: their packets cannot be decrypted, or they leave again at once."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.history.by_node import first_lines, group_neighbours
from pveforensics.history.rings import RingMembership, ring_memberships
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval, join_names
from pveforensics.timebase import SECOND, Instant
from pveforensics.wording import sort_names

_APART_US = 600 * SECOND
_BRIEF_US = 5 * SECOND  # Corosync compares the configuration versions in its first synchronization.
_LEAST_US = 10 * SECOND  # A few packets are also rejected while the key is being changed.


class _Refusal(NamedTuple):
    at: Instant
    reporter: str
    sender: str
    event: Event

    @property
    def last(self) -> Instant:
        return self.event.last or self.at


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """`node:<n>` key_refused and join_aborted, each until the node shares a membership with its peers."""
    aborted = (each for node in view.nodes for each in _aborted_joins(view, node))
    once_per_ring = {(each.node, each.fields["ring"]): each for each in aborted}
    return (*_refused_keys(view), *once_per_ring.values())


def _aborted_joins(view: TimelineIndex, reporter: str) -> Iterator[Interval]:
    """Yield the peers that missed a change of the configuration, and left in order right after they had joined."""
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
    owners = _owners_of_addresses(view)
    refusals = [
        _Refusal(at, event.node, sender, event)
        for at, event in view.events_of_all("corosync_auth_failure")
        if (sender := owners.get(_address(event))) and sender != event.node
    ]
    refusals.sort(key=lambda refusal: refusal.at.us)
    for group in group_neighbours(refusals, lambda group, each: each.at.us - group[-1].last.us <= _APART_US):
        node = _odd_node(view, group)
        if node and max(each.last.us for each in group) - group[0].at.us >= _LEAST_US:
            yield from _refused(view, node, group)


def _address(event: Event) -> str:
    return event.fields.get("peer", "").rpartition(":")[0].strip("[]")


def _owners_of_addresses(view: TimelineIndex) -> dict[str, str]:
    logged = {event.fields["addr"]: event.node for _, event in view.events_of_all("knet_link_configured")}
    return {address: member.name for member in view.cluster.members for address in member.addresses} | logged


def _odd_node(view: TimelineIndex, refusals: Sequence[_Refusal]) -> str:
    """Return the node whose key differs. Both sides reject packets, so it is the one that agrees with nobody."""
    common = set.intersection(*({each.reporter, each.sender} for each in refusals))
    if len(common) == 2:
        common = {node for node in common if not _has_company(view, node, refusals[0].at.plus(10))}
    return min(common) if len(common) == 1 else ""


def _has_company(view: TimelineIndex, node: str, at: Instant) -> bool:
    rings = [ring for ring in ring_memberships(view, node) if ring.at.us <= at.us]
    return bool(rings) and len(rings[-1].members) > 1


def _refused(view: TimelineIndex, node: str, refusals: Sequence[_Refusal]) -> Iterator[Interval]:
    peers = {name for each in refusals for name in (each.reporter, each.sender)} - {node}
    start, last = refusals[0].at, max(each.last for each in refusals)
    joined = _first_shared_membership(view, node, peers, start)
    if joined is not None and joined.at.us < last.us - _LEAST_US:
        return  # The node was a member meanwhile, so its key is right and the packets were damaged.
    is_last_word = not any(view.covered(each.reporter, last, last.plus(60)) for each in refusals[-4:])
    end, closed_by = (joined.at, "joined") if joined else (None, "") if is_last_word else (last, "last_message")
    firsts = {each.reporter: each.event for each in reversed(refusals)}
    lines = first_lines(reversed(firsts.values()), 4) + (joined.evidence[:1] if joined else ())
    fields = {"peer_names": join_names(sort_names(peers), most=None), "closed_by": closed_by}
    yield Interval(f"node:{node}", "key_refused", start, end, fields, lines)


def _first_shared_membership(view: TimelineIndex, node: str, peers: set[str], start: Instant) -> RingMembership | None:
    rings = (ring for name in (node, *sorted(peers)) for ring in ring_memberships(view, name) if ring.at.us > start.us)
    shared = (ring for ring in rings if node in ring.members and not peers.isdisjoint(ring.members))
    return min(shared, key=lambda ring: ring.at.us, default=None)
