"""Decides whether a failure is over at the end of the logs. The recommended steps and the summary both ask here.

Command output outranks older logs. A failure without a logged recovery is over if dated output from after its last
message shows that what failed is working. If its messages merely stop, the result is unknown.
"""

from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.index.by_node import sort_times_by_name
from pveforensics.model import (
    NODE_ENDING_CLASSES,
    AtEnd,
    Boot,
    ClosedBy,
    Course,
    Ending,
    Finding,
    Interval,
    NodeAtEnd,
    NodeState,
)
from pveforensics.timebase import FOREVER_US, SECOND, Instant

_STATES_AFTER_RETURN = (NodeState.ONLINE, NodeState.SHUT_DOWN, NodeState.CLUSTER_STOPPED)


def is_quorum_gain(interval: Interval) -> bool:
    """Return whether an interval ends because its node gained quorum."""
    return interval.state == "inquorate" and interval.fields.get("closed_by") == ClosedBy.GAINED


def has_gone_with_its_nodes(failure: Finding, nodes: Mapping[str, NodeAtEnd]) -> bool:
    """Return whether a failure ended with the removal of its nodes. Their guests may still need a repair."""
    is_about_guests = bool(failure.guests) and failure.class_ not in NODE_ENDING_CLASSES
    are_removed = bool(failure.nodes) and all(name in nodes and nodes[name].removed for name in failure.nodes)
    return are_removed and not is_about_guests


class Recoveries:
    """The returns of nodes and the starts of guests, with the state of the cluster at the end of the logs."""

    def __init__(self, intervals: Sequence[Interval], boots: Iterable[Boot], at_end: AtEnd) -> None:
        self._returns = group_by_key((boot.node, boot.start) for boot in boots if boot.start is not None)
        self._guest_starts_us: dict[str, int] = {}
        self._last_working_us: dict[str, int] = {}
        for interval in intervals:
            self._note_return(interval)
        for times in self._returns.values():
            times.sort(key=lambda at: at.us)
        self._stops = sort_times_by_name(
            (down.subject, down.start) for down in intervals if down.state == "down" and down.start
        )
        self._ongoing = frozenset(at_end.ongoing)
        self._nodes = {node.name: node for node in at_end.nodes}

    def _note_return(self, interval: Interval) -> None:
        """Record the rejoin or quorum gain of a node or the latest start of a guest, if the interval shows one."""
        kind, _, name = interval.subject.partition(":")
        if kind == "node" and interval.state == "unreachable":
            if interval.end is not None and interval.fields.get("closed_by", ClosedBy.JOINED) == ClosedBy.JOINED:
                self._returns[name].append(interval.end)
                self._note_working(name, interval.end)
        elif is_quorum_gain(interval) and interval.end is not None:
            self._note_working(name, interval.end)
        elif kind == "guest" and interval.state in ("down", "running"):
            started = interval.end if interval.state == "down" else interval.start
            if started is not None:
                self._guest_starts_us[name] = max(started.us, self._guest_starts_us.get(name, started.us))

    def _note_working(self, node: str, at: Instant) -> None:
        self._last_working_us[node] = max(at.us, self._last_working_us.get(node, at.us))

    def has_recovered(self, finding: Finding, dated_at: Instant | None = None) -> bool:
        """Return whether there is positive evidence that a failure is over. `dated_at` dates one that has no time."""
        if finding.id in self._ongoing:
            return False
        if finding.recovered_by is not None or has_gone_with_its_nodes(finding, self._nodes):
            return True
        failed_at = finding.start or finding.end or dated_at
        if finding.course is Course.EVENT:
            if finding.class_ in NODE_ENDING_CLASSES | {"planned_shutdown"}:
                return self._have_nodes_returned(finding, failed_at)
            return self._have_guests_restarted(finding)
        if finding.ending is Ending.RECOVERY:
            return True
        # Messages that merely stop show no recovery. A restart of the node ends an outage, but repairs no fault.
        is_interrupted = finding.ending is Ending.INTERRUPTED and finding.end is not None
        return is_interrupted and finding.course is not Course.FAULT and self._have_nodes_returned(finding, failed_at)

    def returns_of(self, node: str) -> list[Instant]:
        """Return when a node booted or rejoined. A loss that ended because its observer stopped is no return."""
        return self._returns.get(node, [])

    def _have_nodes_returned(self, finding: Finding, failed_at: Instant | None) -> bool:
        """Return whether each node booted or rejoined after the failure, and worked again."""
        if failed_at is None or not finding.nodes:
            return False
        return all(self._has_node_returned(name, failed_at) for name in finding.nodes)

    def _has_node_returned(self, name: str, failed_at: Instant) -> bool:
        """Return whether a node came back after a failure. What happened to it after that is another incident."""
        returns = self._returns.get(name, [])
        position = bisect_left(returns, failed_at.us, key=lambda at: at.us)
        if position == len(returns):
            return False
        # A boot alone is no recovery, because the node may have been waiting for quorum ever since.
        was_in_cluster = self._last_working_us.get(name, -FOREVER_US) >= returns[position].us
        return was_in_cluster or (name in self._nodes and self._nodes[name].state in _STATES_AFTER_RETURN)

    def _have_guests_restarted(self, finding: Finding) -> bool:
        """Return whether a finding took guests down or kept them from starting, and each was started afterward."""
        needs_only_a_start = set(finding.needs_working) == {f"running:{guest}" for guest in finding.guests}
        is_about_downtime = finding.impact.effect == "down" or needs_only_a_start or self._stopped_its_guests(finding)
        if not is_about_downtime or finding.start is None or not finding.guests:
            return False
        failed_us = (finding.end or finding.start).us
        return all(self._guest_starts_us.get(guest, -FOREVER_US) >= failed_us for guest in finding.guests)

    def _stopped_its_guests(self, finding: Finding) -> bool:
        """Return whether a shortage, such as one that ended in an OOM kill, began a downtime of each of its guests."""
        if finding.class_ != "resource_exhaustion":
            return False
        span = start_us(finding) - SECOND, end_us(finding) + 5 * SECOND
        stops = (self._stops.get(f"guest:{guest}") for guest in finding.guests)
        return all(times is not None and times.any_between(*span) for times in stops)
