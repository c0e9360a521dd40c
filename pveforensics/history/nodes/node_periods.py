"""Records the answers of `states.py` as periods, for the stages that have only the case or its JSON report."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import index_intervals
from pveforensics.history.cluster.membership import losses_by_span, losses_of_node
from pveforensics.history.cluster.quorum import corosync_stops
from pveforensics.history.nodes.last_period import LAST_PERIOD_EVENTS, add_last_periods
from pveforensics.history.nodes.states import (
    LOSS_NOTICED_US,
    NodeCondition,
    NodeStatus,
    corosync_at,
    runs_by_first_sign,
    state_at,
    state_for_peers,
    witnesses_of,
)
from pveforensics.index.corosync_runs import corosync_runs
from pveforensics.index.rings import ring_memberships
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import (
    Boot,
    BootManner,
    ClosedBy,
    Interval,
    NodeInfo,
    NodePeriod,
    NodeState,
    PeriodBasis,
    latest_line,
)
from pveforensics.timebase import Instant, is_in_one_span, merge_spans

_MOST_EDGES = 2_000
"""A node that changes its state more often than this has only its latest periods recorded."""


def record_node_periods(view: TimelineIndex, intervals: Sequence[Interval]) -> dict[str, tuple[NodePeriod, ...]]:
    """Return the periods of each node in order of time, including the nodes that only their peers mention."""
    of_nodes = (interval for interval in intervals if interval.is_about("node"))
    by_node = group_by_key((interval.node, interval) for interval in of_nodes)
    nodes = []
    for name in dict.fromkeys((*view.nodes, *by_node)):
        logs = view.coverage_of(name)
        node = NodeInfo(
            name,
            boots=view.boots_of(name),
            coverage=merge_spans((log.start, log.end) for log in logs),
            last_line=latest_line(logs),
            periods=_Recorder(view, name, by_node[name]).periods(),
        )
        nodes.append(node)
    events = (event for name in view.nodes for event in view.events_of(name, *LAST_PERIOD_EVENTS))
    return {node.name: node.periods for node in add_last_periods(nodes, intervals, events)}


def join_periods(answers: Iterable[tuple[Instant, NodePeriod | None]]) -> tuple[NodePeriod, ...]:
    """Return a period for each run of equal answers. Each answer holds from its time, and None means unknown."""
    periods: list[NodePeriod] = []
    previous = None
    for edge, answer in answers:
        if answer == previous:
            continue
        if previous is not None:
            periods[-1] = replace(periods[-1], end=edge)
        if answer is not None:
            periods.append(replace(answer, start=edge))
        previous = answer
    return tuple(periods)


class _Recorder:
    """Asks for the state of one node at each time at which it can change."""

    def __init__(self, view: TimelineIndex, node: str, states: Sequence[Interval]) -> None:
        self._view = view
        self._node = node
        self._windows = [state for state in states if state.state == "inquorate"]
        self._windows_by_span = index_intervals(self._windows)
        self._windows_by_end = TimeSequence(self._windows, lambda window: window.end)
        gains = (window.end for window in self._windows if window.fields.get("closed_by") == ClosedBy.GAINED)
        self._gains = SortedTimes.build(filter(None, gains))
        self._has_only_stopped_services = any(state.fields.get("outcome") == "services_stopped" for state in states)
        self._runs = corosync_runs(view, node)
        self._logged = merge_spans((log.start, log.end) for log in view.coverage_of(node))

    def periods(self) -> tuple[NodePeriod, ...]:
        """Return the periods of the node in order of time."""
        edges = sorted(dict(self._edges()).items())[-_MOST_EDGES:]
        return join_periods((edge, self._period_at(Instant(asked_us))) for asked_us, edge in edges)

    def _edges(self) -> Iterator[tuple[int, Instant]]:
        """Yield the microsecond from which the answer may differ, with the time that the record gives for it."""
        view = self._view
        boots = view.boots_of(self._node)
        changes = [time for boot in boots for time in (boot.start, boot.next_start)]
        changes += [time for run in self._runs for time in (run.start, run.seen, run.end)]
        for state in (*self._windows, *losses_of_node(view, self._node)):
            changes += [state.start, state.end]
        changes += [start for start, _ in self._logged]
        last_lines = [*(boot.end for boot in boots), *(end for _, end in self._logged)]
        last_lines += [loss.end for loss in losses_of_node(view, self._node)]
        for peer in witnesses_of(view, self._node):
            changes += self._outside_of_own_log(ring.at for ring in ring_memberships(view, peer))
            last_lines += self._outside_of_own_log(self._ends_of_witness(peer))
        yield from ((at.us, at) for at in filter(None, changes))
        # A state still holds at its last line.
        yield from ((at.us + 1, at) for at in filter(None, last_lines))

    def _ends_of_witness(self, peer: str) -> Iterator[Instant]:
        """Yield the last times at which a peer can vouch for the node, before its log, corosync or membership ends."""
        ends = [end for _, end in self._view.whole_coverage(peer)]
        ends += corosync_stops(self._view, peer).at
        ends += [ring.at for ring in ring_memberships(self._view, peer) if self._node not in ring.members]
        return (Instant(end.us - LOSS_NOTICED_US) for end in ends)

    def _outside_of_own_log(self, times: Iterable[Instant]) -> list[Instant]:
        return [at for at in times if not is_in_one_span(self._logged, at, at)]

    def _period_at(self, at: Instant) -> NodePeriod | None:
        """Return the state at a time as a period without edges, or None if nothing is known."""
        status = state_at(self._view, self._node, at)
        boot = status.boot
        if boot is not None and status.is_alive and is_in_one_span(self._logged, at, at):
            return self._running(boot, at)
        if boot is not None and not status.is_alive and boot.next_start is None and self._has_only_stopped_services:
            return NodePeriod(NodeState.UNKNOWN)  # The services may only have been restarted.
        for_peers = state_for_peers(self._view, self._node, at)
        is_absent = for_peers.condition is NodeCondition.ABSENT
        # After a boot with an unclear end, the node may have kept running for most of the gap.
        if boot is not None and status.condition is NodeCondition.DOWN and boot.manner != BootManner.UNKNOWN:
            return _down(status, boot, is_absent=is_absent)
        return None if for_peers.condition is NodeCondition.UNKNOWN else _as_peers_saw(for_peers)

    def _running(self, boot: Boot, at: Instant) -> NodePeriod:
        """Return whether a running node had quorum, lacked it, or had no corosync."""
        corosync = corosync_at(self._view, self._node, at)
        if corosync.is_running is False and corosync.since is not None and not self._has_gained(corosync.since, at):
            is_planned = not corosync.has_crashed
            return NodePeriod(
                NodeState.CLUSTER_STOPPED, since=corosync.since, planned=is_planned, evidence=corosync.evidence
            )
        if window := self._window_at(at):
            return NodePeriod(NodeState.NO_QUORUM, since=window.start, evidence=window.evidence[:3])
        if starting := self._before_corosync(boot, at):
            return starting
        if window := self._window_before_reboot(at):
            return NodePeriod(NodeState.NO_QUORUM, since=window.start, evidence=window.evidence[:3])
        return NodePeriod(NodeState.ONLINE, since=boot.start)

    def _has_gained(self, since: Instant, at: Instant) -> bool:
        """Return whether the node gained quorum between two times, which shows a corosync whose start is not logged."""
        return self._gains.any_between(since.us + 1, at.us)

    def _window_at(self, at: Instant) -> Interval | None:
        """Return the time without quorum that includes a time. The end of a boot does not restore quorum."""
        for window in reversed(self._windows_by_span.around(at)):
            if window.start is not None and at.us < window.start.us:
                continue
            if window.end is None or at.us < window.end.us:
                return window
            if at.us == window.end.us and window.fields.get("closed_by") == ClosedBy.END_OF_BOOT:
                return window
        return None

    def _before_corosync(self, boot: Boot, at: Instant) -> NodePeriod | None:
        """Return the state of a cluster member between its boot and the first sign of corosync.

        It has no quorum if the start of corosync is logged later. Otherwise, its log does not show its state.
        """
        if boot.start is None or boot.end is None or self._has_gained(boot.start, at):
            return None
        runs = runs_by_first_sign(self._view, self._node)
        first_run = runs.first_from(boot.start.us)
        if first_run is None or first_run.seen is None or first_run.seen.us > boot.end.us:
            return NodePeriod(NodeState.UNKNOWN) if runs.last_until(boot.end.us) else None
        if first_run.start is not None and at.us < first_run.start.us:
            return NodePeriod(NodeState.NO_QUORUM, since=boot.start, evidence=first_run.evidence[:1])
        return None

    def _window_before_reboot(self, at: Instant) -> Interval | None:
        """Return the last time without quorum if only a reboot ended it, and a running peer still misses the node."""
        ended = self._windows_by_end.last_until(at.us - 1)
        if ended is None or ended.fields.get("closed_by") != ClosedBy.END_OF_BOOT:
            return None
        for loss in losses_by_span(self._view, self._node).around(at):
            is_open = loss.start is not None and loss.start.us <= at.us and (loss.end is None or at.us < loss.end.us)
            peers = loss.fields["seen_by"].split() if is_open and loss.fields["side"] == "quorate" else ()
            if any(corosync_at(self._view, peer, at).is_running for peer in peers):
                return ended
        return None


def _down(status: NodeStatus, boot: Boot, *, is_absent: bool) -> NodePeriod:
    """Return the state of a node whose own log shows the end of a boot."""
    return NodePeriod(
        NodeState.SHUT_DOWN if status.is_planned else NodeState.DOWN,
        since=status.since,
        basis=PeriodBasis.OWN_LOG if boot.has_ended else PeriodBasis.FATAL_LINE,
        absent=is_absent,
        planned=status.is_planned,
        evidence=status.evidence[:3],
    )


def _as_peers_saw(status: NodeStatus) -> NodePeriod:
    """Return the state of a node without a log of that time. One that vanished and then booted went down."""
    if status.condition is not NodeCondition.ABSENT:
        # A member is confirmed by every new membership, and one line for each would split the period.
        return NodePeriod(NodeState.ONLINE, since=status.since, basis=PeriodBasis.PEERS)
    return NodePeriod(
        NodeState.DOWN if status.has_rebooted and not status.is_planned else NodeState.UNKNOWN,
        since=status.since,
        basis=PeriodBasis.PEERS,
        absent=True,
        planned=status.is_planned,
        evidence=status.evidence,
    )
