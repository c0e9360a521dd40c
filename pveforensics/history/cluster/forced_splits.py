"""Partitions whose quorum was forced, across whose border a fence proves nothing.

HA assumes a node was reset once it holds that node's lock. That is sound only with one quorate partition. With two, each
side has its own copy of the locks, renews its own, and finds those of the other side expired.

Without corosync.conf, the size of the largest logged membership is used as the expected votes. If a log begins after
quorum was forced, an HA lock that a minority acquired before the merge shows it.

Without the forced node's log, the split shows only after the merge: the node rejoins with the same pmxcfs process ID
although it was fenced, and drops out about a minute later.
"""

from collections.abc import Iterator

from msgspec import Struct

from pveforensics.history.cluster.membership import losses_of_node, unreachable_nodes
from pveforensics.history.cluster.quorum import LOST, forced_quorums, is_short_of_votes
from pveforensics.history.episodes import events_about
from pveforensics.index.by_node import remembered
from pveforensics.index.rings import ring_memberships
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval
from pveforensics.timebase import SECOND, Instant

MERGE_US = 30 * SECOND
"""The HA daemons notice within this time that the other side's /etc/pve has replaced theirs."""
_RESET_S = (55, 110)
"""A node that rejoins and finds its lock taken is reset by its watchdog, and lost by its peers, within this span."""


class ForcedSplit(Struct, frozen=True):
    """`members` lost quorum at `cut`, were quorate without a majority from `start`, and met other nodes at `healed`.

    `is_inferred` means that the forced node has no log. `evidence` then holds its peers' lines.
    """

    members: tuple[str, ...]
    cut: Instant
    start: Instant
    healed: Instant | None
    is_inferred: bool = False
    evidence: tuple[Evidence, ...] = ()


@remembered
def forced_splits(view: TimelineIndex) -> tuple[ForcedSplit, ...]:
    """Return each forced quorum, once for every node that logged it."""
    logged = (split for node in view.nodes for split in _splits_of(view, node))
    earlier = (_split_before_log(view, node) for node in view.nodes)
    inferred = (_inferred_split(view, gone) for gone in unreachable_nodes(view))
    return (*logged, *filter(None, earlier), *filter(None, inferred))


def _split_before_log(view: TimelineIndex, node: str) -> ForcedSplit | None:
    """Return a quorum that had been forced before a node's log begins. It is dated from the first line of that log.

    The first membership shows who was in the partition until then. pmxcfs grants no lock without quorum, so a lock
    that was acquired in a minority proves that its quorum was forced.
    """
    rings = ring_memberships(view, node)
    if not rings or not rings[0].joined or node in rings[0].joined:
        return None
    merge = rings[0]
    members = tuple(sorted({*merge.members, *merge.departed} - set(merge.joined)))
    begin = next((first for first, last in view.whole_coverage(node) if first.us <= merge.at.us <= last.us), None)
    if begin is None or node not in members or not is_short_of_votes(view, node, members, merge.at):
        return None
    locks = view.events_between(node, begin.us, merge.at.us - SECOND, "ha_lock_acquired")
    if not locks or view.events_between(node, begin.us, merge.at.us, *LOST):
        return None
    _, lock = locks[0]
    return ForcedSplit(members, begin, begin, merge.at, evidence=(*lock.evidence[:1], *merge.evidence[:2]))


def _inferred_split(view: TimelineIndex, gone: Interval) -> ForcedSplit | None:
    """Return a forced quorum that is inferred for a node without a log, or None if the evidence does not show one.

    `gone` is a period in which the quorate partition could not reach the node. The pattern is this: HA acknowledged a
    fence of the node in that period, yet the node rejoined with the same pmxcfs process, and was reset about a minute
    later. The late reset shows that its watchdog works. To survive until then, the node must have renewed its HA lock
    while it was cut off, which requires that somebody forced quorum on it.
    """
    node, cut, healed = gone.node, gone.start, gone.end
    if cut is None or healed is None or gone.fields["side"] != "quorate" or view.last_sign(node) is not None:
        return None
    reset = _reset_after_rejoin(view, node, healed)
    fences = (at for at, _ in events_about(view, node, "node_fence_acknowledged"))
    if reset is None or not any(cut.us <= at.us <= healed.us for at in fences):
        return None
    lines = _lines_of_same_process(_pmxcfs_processes(view, node), cut, healed, reset)
    return ForcedSplit((node,), cut, cut, healed, is_inferred=True, evidence=lines) if lines else None


def _reset_after_rejoin(view: TimelineIndex, node: str, healed: Instant) -> Instant | None:
    """Return when a node was lost again, if that fits a watchdog reset after it had rejoined."""
    lost = _unplanned_losses(view, node).after(healed.us + _RESET_S[0] * SECOND - 1)
    return lost if lost is not None and lost.seconds_since(healed) <= _RESET_S[1] else None


@remembered
def _unplanned_losses(view: TimelineIndex, node: str) -> SortedTimes:
    losses = (loss for loss in losses_of_node(view, node) if loss.fields["manner"] != "clean")
    return SortedTimes.build(loss.start for loss in losses if loss.start is not None)


def _lines_of_same_process(
    processes: list[tuple[Instant, str, Evidence]], cut: Instant, healed: Instant, reset: Instant
) -> tuple[Evidence, ...]:
    """Return two lines that prove that a node's pmxcfs kept running through a network split, or nothing.

    `processes` holds the time, the PID and the line of each listing of that pmxcfs by a peer. The last PID before the
    split (`cut`) must equal the first PID between the end of the split (`healed`) and the node's later `reset`.
    """
    before_split = [(pid, line) for at, pid, line in processes if at.us < cut.us]
    after_split = [(pid, line) for at, pid, line in processes if healed.us - SECOND <= at.us < reset.us]
    if not before_split or not after_split:
        return ()
    pid_before, line_before = before_split[-1]
    pid_after, line_after = after_split[0]
    pid_after_reset = next((pid for at, pid, _ in processes if at.us > reset.us + MERGE_US), None)
    # A node may get the same process id after every boot. Then the id proves nothing.
    if pid_before != pid_after or pid_after_reset == pid_before:
        return ()
    return line_before, line_after


def _pmxcfs_processes(view: TimelineIndex, node: str) -> list[tuple[Instant, str, Evidence]]:
    """Return the process ids of a node's pmxcfs as its peers list them, by time."""
    found = []
    for at, event in view.events_of_all("pmxcfs_members"):
        members = (member.partition("/") for member in event.fields.get("members", "").split(", "))
        found += [(at, pid, event.evidence[0]) for number, _, pid in members if view.resolve(number) == node]
    return sorted(found, key=lambda each: each[0].us)


def _splits_of(view: TimelineIndex, node: str) -> Iterator[ForcedSplit]:
    """Yield the forced quorums that one node logged."""
    for window, members, grown in forced_quorums(view, node):
        if window.start is not None and window.end is not None:
            restart = view.starts_of_boots(node).after(window.end.us)  # A restart restores the expected votes.
            yield ForcedSplit(members, window.start, window.end, min(filter(None, (grown, restart)), default=None))
