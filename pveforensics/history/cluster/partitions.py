"""Finds the partitions of the cluster, each node's own view of it, and contradictions about quorum."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.history.cluster.quorum import (
    corosync_stops,
    dumps_that_contradict,
    logs_quorum,
    quorum_in_dump,
)
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.index.by_node import group_neighbours, remembered
from pveforensics.index.logged_rings import RingMembership
from pveforensics.index.rings import ring_memberships, rings_by_time
from pveforensics.index.sorted_times import SortedSpans, SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Belief, Cluster, Evidence, Group, Interval, Partition
from pveforensics.setup.dated import setup_of
from pveforensics.setup.quorum_votes import (
    QuorumByVotes,
    needed_votes,
    number_in_dump,
    quorum_by_votes,
    tie_breakers,
    totem_timeouts,
    votes_of,
)
from pveforensics.timebase import SECOND, Instant


class _RingChange(NamedTuple):
    """The time at which a node entered a ring, or at which its corosync stopped (`ring` is None)."""

    at: Instant
    node: str
    ring: RingMembership | None


def find_partitions(view: TimelineIndex, intervals: Sequence[Interval]) -> tuple[Partition, ...]:
    """Return how the cluster was divided over time. The intervals must include the windows without quorum.

    Membership changes within two seconds count as one.
    """
    windows = {node: _inquorate_spans(intervals, node) for node in view.nodes if logs_quorum(view, node)}
    changes = _ring_changes(view)
    batches = list(group_neighbours(changes, lambda batch, change: change.at.us - batch[0].at.us <= 2 * SECOND))
    ring_by_node: dict[str, RingMembership] = {}
    last_stops: dict[str, Instant] = {}
    found: list[Partition] = []
    for index, batch in enumerate(batches, 1):
        for at, node, ring in batch:
            if ring is None:
                ring_by_node.pop(node, None)
                last_stops[node] = at
            else:
                ring_by_node[node] = ring
        next_change_at = batches[index][0].at if index < len(batches) else None
        groups = tuple(
            _groups(view, ring_by_node, last_stops, windows, _time_to_check_quorum(batch[-1].at, next_change_at))
        )
        if found and found[-1].groups == groups:
            found[-1] = Partition(found[-1].start, next_change_at, groups)
        elif groups:
            found.append(Partition(batch[0].at, next_change_at, groups))
    return tuple(found)


def _ring_changes(view: TimelineIndex) -> list[_RingChange]:
    """Return the new memberships and the stops of corosync on all nodes, sorted by time."""
    changes: list[_RingChange] = []
    for node in view.nodes:
        changes += (_RingChange(ring.at, node, ring) for ring in ring_memberships(view, node))
        changes += (_RingChange(stop, node, None) for stop in corosync_stops(view, node).at)
    return sorted(changes, key=lambda change: change.at.us)


def _time_to_check_quorum(start: Instant, end: Instant | None) -> int:
    """Return a time that is clear of both edges of a span: its middle, but at most five seconds after its start."""
    if end is None:
        return start.us + _EDGE_US
    return start.us + min(_EDGE_US, max(0, (end.us - start.us) // 2))


def _groups(
    view: TimelineIndex,
    now: Mapping[str, RingMembership],
    ended: Mapping[str, Instant],
    windows: Mapping[str, SortedSpans],
    at_us: int,
) -> Iterator[Group]:
    """Yield the groups of nodes that share a ring, given each node's current ring and the last stop of its corosync."""
    cluster = setup_of(view).votes(Instant(at_us)).or_else(Cluster())
    reporters_by_ring: dict[tuple[str, tuple[str, ...]], list[str]] = {}
    for node, ring in sorted(now.items()):
        # A ring whose ID is not in the log is identified by its members.
        reporters_by_ring.setdefault((ring.id, ring.members if not ring.id else ()), []).append(node)
    for (ring_id, _), reporters in sorted(reporters_by_ring.items(), key=lambda item: item[1]):
        nodes = tuple(sorted(view.without_doubles(_members_of_ring(reporters, now, ended))))
        # The logs of the members decide if any of them mentions quorum. Otherwise the votes are counted.
        inquorate_spans = [windows[node] for node in reporters if node in windows]
        by_votes = _quorum_of(cluster, nodes).quorate
        is_quorate = not all(spans.at(at_us) for spans in inquorate_spans) if inquorate_spans else by_votes
        yield Group(ring_id, nodes, votes_of(cluster, nodes), is_quorate)


def _members_of_ring(
    reporters: Sequence[str], now: Mapping[str, RingMembership], ended: Mapping[str, Instant]
) -> set[str]:
    """Return the nodes that are currently in one corosync membership (ring).

    These are the `reporters`, which logged the ring, and the other nodes that the ring lists. A listed node is left out
    if its own log shows it in another ring (`now`, the current ring by node), or if its corosync has stopped since the
    ring formed (`ended`, the last stop by node).
    """
    newest = max((now[node] for node in reporters), key=lambda ring: ring.at.us)
    without_ring = {node for node in newest.members if node not in now}
    stopped = {node for node in without_ring if node in ended and ended[node].us >= newest.at.us}
    return (without_ring - stopped) | set(reporters)


def _quorum_of(cluster: Cluster, nodes: Sequence[str]) -> QuorumByVotes:
    return quorum_by_votes(cluster, nodes, breakers=tie_breakers(cluster, cluster.auto_tie_breaker_node))


_EDGE_US = 5 * SECOND
"""The nodes log the quorum that results from a membership change within this time."""


def find_contradictions(
    view: TimelineIndex, intervals: Sequence[Interval], partitions: Sequence[Partition]
) -> tuple[Interval, ...]:
    """Return a `node:<n>` quorum_contradiction wherever logs, command output and votes disagree about quorum.

    The fields state what a log or an output has `shown`, what was `computed`, and `by` which source.
    """
    disputes = (
        _contradiction(dump.node, (at, at), quorate=not is_quorate, by="dump", evidence=dump.evidence[:1])
        for dump, is_quorate, at in dumps_that_contradict(view)
    )
    return (*_contradictions_in_partitions(view, intervals, partitions), *disputes, *_contradictions_in_dumps(view))


def _contradictions_in_partitions(
    view: TimelineIndex, intervals: Sequence[Interval], partitions: Sequence[Partition]
) -> Iterator[Interval]:
    """Yield a contradiction for each node whose log disagrees with the votes of its group about quorum."""
    windows = {node: _inquorate_spans(intervals, node) for node in view.nodes}
    for partition in partitions:
        start = partition.start
        end_us = partition.end.us if partition.end is not None else end_of_logs_us(view)
        cluster = _proven_votes(view, start) if start else None
        if start is None or cluster is None:
            continue
        # A shorter partition is a transition, because a node reports its quorum once the new membership has formed.
        shortest_us = max(20 * SECOND, totem_timeouts(cluster).membership * 1000 + 2 * _EDGE_US)
        if end_us - start.us < shortest_us:
            continue
        for group in partition.groups:
            yield from _contradictions_in_group(
                view, cluster, group, windows, _PartitionSpan(start, partition.end, end_us)
            )


class _PartitionSpan(NamedTuple):
    """The edges of a partition. `observed_until_us` is its end or, while it lasts, the end of the logs."""

    start: Instant
    end: Instant | None
    observed_until_us: int


def _proven_votes(view: TimelineIndex, at: Instant) -> Cluster | None:
    """Return the configured votes at a time, if a ring had had exactly the configured members by then."""
    cluster = setup_of(view).votes(at).value
    if cluster is None or not view.timeline.clusters:
        return None
    complete = _first_rings(view).get(frozenset(member.name for member in cluster.members))
    return cluster if cluster.members and complete and complete.us <= at.us else None


@remembered
def _first_rings(view: TimelineIndex) -> Mapping[frozenset[str], Instant]:
    """Return when each set of nodes first formed a ring."""
    rings = (ring for node in view.nodes for ring in ring_memberships(view, node))
    return {frozenset(ring.members): ring.at for ring in sorted(rings, key=lambda ring: -ring.at.us)}


def _inquorate_spans(intervals: Sequence[Interval], node: str) -> SortedSpans:
    """Return the windows in which a node had no quorum."""
    return SortedSpans.build(each for each in intervals if each.state == "inquorate" and each.subject == f"node:{node}")


def _contradictions_in_group(
    view: TimelineIndex, cluster: Cluster, group: Group, windows: Mapping[str, SortedSpans], span: _PartitionSpan
) -> Iterator[Interval]:
    """Yield a contradiction for each member whose log disagrees with the group's votes at both ends of a partition."""
    by_votes = _quorum_of(cluster, group.nodes)
    if by_votes.quorate is None or not by_votes.firm:
        return
    edges = (span.start.us + _EDGE_US, span.observed_until_us - _EDGE_US)
    for node in group.nodes:
        at_edges = [windows[node].at(us) if node in windows else None for us in edges]
        disagrees = all(_disagrees_with_votes(window, has_votes=by_votes.quorate) for window in at_edges)
        if not disagrees or not _logs_quorum_between(view, node, *edges):
            continue
        lines = next((window.evidence for window in at_edges if window is not None), ())
        lines = lines or _lines_of_ring_near(view, node, span.start)
        found = _contradiction(node, (span.start, span.end), quorate=not by_votes.quorate, by="votes", evidence=lines)
        yield _with_votes(found, cluster, group.nodes)


def _disagrees_with_votes(window: Interval | None, *, has_votes: bool) -> bool:
    """Return whether the quorum state in a node's log contradicts the votes of its partition.

    `window` is the logged period without quorum at the time in question, or None if the node was quorate. `has_votes`
    is whether the partition had enough votes for quorum.
    """
    if window is None:
        return not has_votes
    # After a start, or while corosync is down, a node lacks quorum for other reasons than votes.
    return has_votes and window.fields.get("opened_by") == "lost"


def _logs_quorum_between(view: TimelineIndex, node: str, first_us: int, last_us: int) -> bool:
    """Return whether a log of the node covers that span, and the node logs changes of quorum at all."""
    is_covered = any(last_us <= log.end.us for log in view.coverage_between(node, first_us, first_us))
    return is_covered and logs_quorum(view, node)


def _lines_of_ring_near(view: TimelineIndex, node: str, at: Instant) -> tuple[Evidence, ...]:
    """Return the lines of the last membership that the node logged within seconds of that time."""
    near = rings_by_time(view, node).between(at.us - _EDGE_US, at.us + _EDGE_US)
    return near[-1].evidence[:2] if near else ()


def _with_votes(contradiction: Interval, cluster: Cluster, members: Sequence[str]) -> Interval:
    """Add the members of the node's partition, their votes, and the votes that quorum requires."""
    expected = cluster.expected_votes
    fields = {
        "members": " ".join(members),
        "votes": str(votes_of(cluster, members)),
        "needed": str(needed_votes(expected, two_node=cluster.two_node)) if expected else "",
    }
    return replace(contradiction, fields={**contradiction.fields, **fields})


def _contradictions_in_dumps(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the contradictions about quorum in command output such as `pvecm status`.

    There are two kinds. The output may state a quorum that its own vote counts do not support, or the reverse. It may
    also expect fewer votes than the corosync.conf of the same version configures.
    """
    for dump in view.timeline.snapshots:
        is_quorate = quorum_in_dump(dump)
        if is_quorate is None:
            continue
        total, quorum, expected = (number_in_dump(dump, key) for key in ("total", "quorum", "expected_votes"))
        flags = dump.fields.get("flags", "").split()
        # With these votequorum options, the number of votes alone does not decide quorum.
        has_other_rules = not {"AutoTieBreaker", "WaitForAll", "2Node"}.isdisjoint(flags)
        if total is not None and quorum and (total >= quorum) != is_quorate and not has_other_rules:
            yield _contradiction(
                dump.node, (dump.at, dump.at), quorate=is_quorate, by="its own votes", evidence=dump.evidence[:1]
            )
        cluster = setup_of(view).votes(dump.at).or_else(Cluster())
        configured_votes = cluster.expected_votes
        version = number_in_dump(dump, "config_version")
        is_same_config = view.timeline.clusters and version is not None and version == cluster.config_version
        # With these options, corosync lowers the expected votes itself, so a lower number is no contradiction.
        may_lower_votes = not {"LastManStanding", "AllowDownscale"}.isdisjoint(flags)
        if expected is None or configured_votes is None or not is_same_config or may_lower_votes:
            continue
        if expected < configured_votes:
            fields = {"shown": str(expected), "computed": str(configured_votes), "by": "corosync.conf"}
            yield Interval(f"node:{dump.node}", "quorum_contradiction", dump.at, dump.at, fields, dump.evidence[:1])


def _contradiction(
    node: str, span: tuple[Instant | None, Instant | None], *, quorate: bool, by: str, evidence: tuple[Evidence, ...]
) -> Interval:
    """Return the contradiction of a source that shows the state `quorate`, while `by` implies the opposite."""
    labels = ("quorate", "not quorate")
    fields = {"shown": labels[not quorate], "computed": labels[quorate], "by": by}
    return Interval(f"node:{node}", "quorum_contradiction", *span, fields, evidence)


def find_beliefs(view: TimelineIndex, intervals: Sequence[Interval]) -> tuple[Belief, ...]:
    """Return each node's own view of the cluster, by node and time. The intervals must include quorum and HA."""
    master = SortedSpans.build(term for term in intervals if term.subject == "ha:master")
    found: list[Belief] = []
    for node in view.nodes:
        lost = _inquorate_spans(intervals, node)
        lrm = SortedSpans.build(
            state for state in intervals if state.subject == f"ha:{node}" and state.state != "armed"
        )
        found += _beliefs_of_node(view, node, lost, lrm, master)
    return tuple(found)


def _beliefs_of_node(
    view: TimelineIndex, node: str, lost: SortedSpans, lrm: SortedSpans, master: SortedSpans
) -> list[Belief]:
    """Return how a node itself saw the cluster, as one `Belief` for each span in which that view was constant.

    A belief holds the node's quorum state, the members that it saw, and the states of the HA master and its LRM. `lost`
    are the node's periods without quorum. `lrm` and `master` are the state intervals of those HA services.
    """
    rings = [ring for ring in ring_memberships(view, node) if ring.members]
    stops = corosync_stops(view, node)
    is_quorum_logged = logs_quorum(view, node) or bool(lost.all)
    steps = _steps_of_change(rings, stops, (lost, lrm, master))
    if not steps:
        return []
    beliefs = []
    # The padding adds the open spans before the first change and after the last. The time -1 precedes every change.
    for (start, settled_us), (end, _) in pairwise([(None, -1), *steps, (None, -1)]):
        ring = _ring_at(rings, stops, settled_us)
        is_lost = lost.at(settled_us) is not None
        # The absence of a loss shows quorum only while the node is in a ring or, if it logs no rings, after its first
        # change. At other times, quorum is unknown.
        is_observed = ring is not None if rings else start is not None
        quorate = not is_lost if is_quorum_logged and (is_lost or is_observed) else None
        members = ring.members if ring else ()
        states = _state_at(master, settled_us), _state_at(lrm, settled_us)
        beliefs.append(Belief(node, start, end, quorate, members, *states))
    return _merge_beliefs(beliefs)


def _steps_of_change(
    rings: Sequence[RingMembership], stops: SortedTimes, states: Iterable[SortedSpans]
) -> list[tuple[Instant, int]]:
    """Return when each change of a node's view began, and when it had settled.

    The lines of one change are not written at once, so its result shows only after the last of them.
    """
    changes = [*(ring.at for ring in rings), *stops.at]
    for spans in states:
        for span in spans.all:
            changes += filter(None, (span.start, span.end))
    edges = sorted({edge.us: edge for edge in changes}.values(), key=lambda edge: edge.us)
    steps = group_neighbours(edges, lambda step, edge: edge.us - step[-1].us < SECOND // 2)
    return [(step[0], step[-1].us) for step in steps]


def _ring_at(rings: Sequence[RingMembership], stops: SortedTimes, at_us: int) -> RingMembership | None:
    """Return the last ring formed up to that time, unless corosync has stopped since."""
    index = bisect_right(rings, at_us, key=lambda ring: ring.at.us)
    if index == 0:
        return None
    ring = rings[index - 1]
    return None if stops.any_between(ring.at.us + 1, at_us) else ring


def _state_at(spans: SortedSpans, at_us: int) -> str:
    span = spans.at(at_us)
    return span.state if span is not None else ""


def _merge_beliefs(beliefs: Iterable[Belief]) -> list[Belief]:
    """Join adjacent beliefs with the same content, and leave out those in which nothing is known of the node."""
    merged: list[Belief] = []
    for belief in beliefs:
        is_adjacent = bool(merged) and merged[-1].end == belief.start
        if is_adjacent and replace(merged[-1], start=belief.start, end=belief.end) == belief:
            merged[-1] = replace(merged[-1], end=belief.end)
        elif belief.quorate is not None or belief.members or belief.lrm:
            merged.append(belief)
    return merged
