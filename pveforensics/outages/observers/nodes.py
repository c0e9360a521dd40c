"""What boots, memberships and quorum windows show of each node."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, index_intervals, span_of_times
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.model import BootManner, ClosedBy, History, Interval, NodePeriod, NodeState
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages.observers.states import failed, of_lost_contact, of_state, worked
from pveforensics.timebase import MINUTE, Instant, Meaning

_STARTUP_US = MINUTE
"""A node that has just started corosync may wait this long for quorum."""
_HALTS_WITHIN_US = 5 * MINUTE
"""A boot waits 90 seconds for a missing device, and about as long for udev, before it gives up."""
_SHUTDOWN_US = 2 * MINUTE
"""In the shutdown of a whole cluster, the last nodes lose quorum up to this long before they stop."""


def observe_nodes(history: History) -> Iterator[Observation]:
    """Yield when each node was down, lost or without quorum, and when it was back."""
    removals = {}
    for state in history.intervals:
        if state.qualified_state == "node.unreachable":
            yield from _of_absence(state)
        elif state.qualified_state == "node.removed":
            removals[state.node] = state.start
        elif state.qualified_state == "node.first_boot" and state.fields["manner"] == BootManner.UNCLEAN:
            yield from _of_unlogged_crash(state)
    yield from _of_boots(history)
    yield from _of_quorum_windows(history)
    for node, periods in history.node_periods.items():
        yield from _of_periods(Capability(Aspect.ONLINE, node=node), periods, removals.get(node))
        yield from _of_unplanned_periods(node, periods)


def _of_unlogged_crash(boot: Interval) -> Iterator[Observation]:
    """Yield that a node was down before the boot with which its log begins. Nothing shows since when."""
    if boot.start is not None:
        noticed = Instant(boot.start.us - 1, meaning=Meaning.LOG_START)
        loss = failed(Capability(Aspect.PRESENT, node=boot.node), Effect.DOWN, noticed, boot.start)
        yield replace(loss, evidence=boot.evidence[:1])


def _of_boots(history: History) -> Iterator[Observation]:
    """Yield the return of a node at each boot that does not halt. In emergency mode it is down, whatever boots follow."""
    halts = group_by_key(
        (state.node, state) for state in history.intervals if state.qualified_state == "node.emergency"
    )
    boots = group_by_key((boot.node, boot.start) for boot in history.boots if boot.start)
    for node in sorted({*halts, *boots}):
        present = Capability(Aspect.PRESENT, node=node)
        for halt in halts[node]:
            yield from of_state(present, Effect.DOWN, halt)
        halted = index_intervals(halts[node])
        began = SortedTimes.build(halt.start for halt in halts[node] if halt.start)
        for start in boots[node]:
            leads_to_halt = began.any_between(start.us, start.us + _HALTS_WITHIN_US)
            if not leads_to_halt and not halted.around(start):
                yield worked(present, start)


def _of_quorum_windows(history: History) -> Iterator[Observation]:
    """Yield each window without quorum that is no part of a normal start or shutdown, and each return of quorum."""
    of_nodes = [state for state in history.intervals if state.is_about("node")]
    shutdowns = SpanIndex((state for state in of_nodes if state.state == "stopping"), _span_of_shutdown)
    # A period also spans the restarts between its windows. In older stored reports, it is only the first window.
    for window in (state for state in of_nodes if state.state == "inquorate" or "had_quorum" in state.fields):
        quorum = Capability(Aspect.QUORUM, node=window.node)
        if window.start and not _is_normal(window, window.start, shutdowns, history):
            loss = failed(quorum, Effect.DOWN, window.start, window.end)
            yield replace(loss, evidence=window.evidence[:1], is_open=window.end is None)
        if window.end and window.fields.get("closed_by") == ClosedBy.GAINED:
            yield worked(quorum, window.end)


def _span_of_shutdown(stopping: Interval) -> tuple[int, int] | None:
    return span_of_times(stopping.start, stopping.end)


def _is_normal(window: Interval, start: Instant, shutdowns: SpanIndex[Interval], history: History) -> bool:
    """Return whether a node lacked quorum only while it was starting or stopping."""
    if window.fields.get("opened_by") in ("start", "restart", "join"):
        end = window.end or _last_known_time(window, history)
        return end is None or end.us - start.us <= _STARTUP_US
    if window.end is None or window.end.us - start.us > _SHUTDOWN_US:
        return False
    is_shutting_down = any(shutdown.node == window.node for shutdown in shutdowns.around(window.end))
    return is_shutting_down or window.fields.get("closed_by") == ClosedBy.STOPPED


def _last_known_time(window: Interval, history: History) -> Instant | None:
    """Return how long a window without an end lasted at least: until its last line or its node's last change of state."""
    times = [line.at for line in window.evidence]
    if periods := history.node_periods.get(window.node):
        times.append(periods[-1].start)
    return max(filter(None, times), default=None)


def _of_unplanned_periods(node: str, periods: Sequence[NodePeriod]) -> Iterator[Observation]:
    """Yield the periods in which a node was down or lost, and those without corosync that were not planned work."""
    present = Capability(Aspect.PRESENT, node=node)
    for period, following in zip(periods, (*periods[1:], None), strict=False):
        has_ended_in_reset = following is not None and following.state is NodeState.DOWN
        if period.state is NodeState.DOWN:
            yield from _of_period(present, Effect.DOWN, period)
        elif _is_lost(period, following):
            yield from _of_period(present, Effect.UNREACHABLE, period)
        elif period.state is NodeState.CLUSTER_STOPPED and (has_ended_in_reset or not period.planned):
            yield from _of_period(Capability(Aspect.QUORUM, node=node), Effect.DOWN, period)


def _is_lost(period: NodePeriod, following: NodePeriod | None) -> bool:
    """Return whether a node had vanished. One that runs without quorum has not, even if its log is the first to end."""
    if period.state is not NodeState.UNKNOWN or not period.absent or period.planned:
        return False
    if following is None or following.since is None or period.start is None:
        return True
    ends_without_quorum = following.state is NodeState.NO_QUORUM and following.end is None
    return not (ends_without_quorum and following.since < period.start)


def _of_period(capability: Capability, effect: Effect, period: NodePeriod) -> Iterator[Observation]:
    if start := period.since or period.start:
        loss = failed(capability, effect, start, period.end)
        yield replace(loss, evidence=period.evidence[:1], is_open=period.end is None)


def _of_absence(absence: Interval) -> Iterator[Observation]:
    """Yield what the peers of a node saw. A loss that ended because its observer stopped is no return."""
    if absence.end is None:
        return
    # A node with forced quorum considers itself online, although the cluster misses it.
    if absence.fields.get("side") == "quorate":
        yield from of_lost_contact(Capability(Aspect.ONLINE, node=absence.node), absence)
    if absence.fields.get("closed_by", ClosedBy.JOINED) == ClosedBy.JOINED:
        yield worked(Capability(Aspect.PRESENT, node=absence.node), absence.end)
        yield worked(Capability(Aspect.MEMBER, node=absence.node), absence.end)


def _of_periods(online: Capability, periods: Sequence[NodePeriod], removed: Instant | None) -> Iterator[Observation]:
    """Yield the edges of each time from a bad state of a node until it was online again or was removed."""
    bad: list[NodePeriod] = []
    for period in periods:
        if period.start is None:
            continue
        if bad and (boot := _find_unlogged_boot(bad[-1], period.start)):
            yield _loss_of_node(online, bad, boot)
            yield worked(online, boot)
            bad = []
        if period.absent or period.state not in (NodeState.ONLINE, NodeState.UNKNOWN):
            bad.append(period)
        elif period.state is NodeState.ONLINE:
            if bad:
                yield _loss_of_node(online, bad, period.start)
            yield worked(online, period.start, period.evidence[:1])
            bad = []
    if bad:
        yield _loss_of_node(online, bad, removed)
    if bad and removed:
        yield worked(online, removed)


def _find_unlogged_boot(period: NodePeriod, next_start: Instant) -> Instant | None:
    """Return the boot that ended a downtime if no log shows its startup. A much later line does not date that return."""
    is_unlogged = period.end is not None and next_start.us - period.end.us > _STARTUP_US
    return period.end if is_unlogged and period.state is NodeState.DOWN else None


def _loss_of_node(online: Capability, bad: Sequence[NodePeriod], end: Instant | None) -> Observation:
    start = min(period.start for period in bad if period.start)
    down = takewhile(lambda period: period.state is NodeState.DOWN, bad)
    noticed = next((period.start for period in down if period.absent), None)
    effect = Effect.DOWN if any(period.state is NodeState.DOWN for period in bad) else Effect.UNREACHABLE
    loss = failed(online, effect, start, end)
    return replace(loss, evidence=bad[0].evidence[:1], noticed=noticed, is_open=end is None)
