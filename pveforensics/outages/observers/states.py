"""What the tracked states show: the losses of nodes, guests and storages, and their returns."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from msgspec.structs import replace

from pveforensics.model import ClosedBy, Evidence, History, Interval, NodePeriod, NodeState
from pveforensics.model.outages import Aspect, Capability, Effect, Observation, SeenIn
from pveforensics.timebase import Instant, Meaning


def observe_states(history: History) -> Iterator[Observation]:
    """Yield the observations of all intervals, boots and periods of nodes."""
    removals = {}
    for state in history.intervals:
        name = state.subject_name
        match state.subject_kind, state.state:
            case "guest", "down":
                yield from _of_downtime(Capability(Aspect.RUNNING, name), state)
            case "guest", "running" if state.start:
                yield _worked(Capability(Aspect.RUNNING, name), state.start)
            case "storage", "offline":
                yield from _of_lost_contact(Capability(Aspect.STORAGE, name), state)
            case "node", "unreachable":
                yield from _of_absence(state)
            case "node", "inquorate" if state.end and state.fields.get("closed_by") == ClosedBy.GAINED:
                yield _worked(Capability(Aspect.QUORUM, node=name), state.end)
            case "node", "removed":
                removals[name] = state.start
    yield from (_worked(Capability(Aspect.PRESENT, node=boot.node), boot.start) for boot in history.boots if boot.start)
    for node, periods in history.node_periods.items():
        yield from _of_periods(Capability(Aspect.ONLINE, node=node), periods, removals.get(node))


def _worked(capability: Capability, at: Instant, lines: tuple[Evidence, ...] = ()) -> Observation:
    return Observation(capability, at, None, lines, SeenIn.STATE if lines else SeenIn.INFERENCE)


def _failed(capability: Capability, effect: Effect, start: Instant, end: Instant | None) -> Observation:
    return Observation(capability, start, effect, source=SeenIn.STATE, until_us=end.us - 1 if end else None)


def _of_downtime(running: Capability, down: Interval) -> Iterator[Observation]:
    """Yield an unplanned stop, and the start that ended any downtime. HA's order to start is no proof of it."""
    if down.start and not down.is_planned:
        stop = _failed(running, Effect.DOWN, down.start, down.end)
        yield replace(stop, evidence=down.evidence[:1], node=down.fields.get("node_before", ""))
    if down.end:
        basis = down.fields.get("end_basis")
        end = down.end.meant_as(Meaning.DETECTED) if basis == "seen_running" else down.end
        yield _worked(running, end, () if basis == "handed_to_lrm" else down.evidence[-1:])


def _of_lost_contact(capability: Capability, loss: Interval) -> Iterator[Observation]:
    """Yield the edges of a loss. The capability of a storage has no node, so its outage lasts until all have it back."""
    if loss.start is None:
        return
    end = None if loss.fields.get("closed_by") == ClosedBy.LAST_MESSAGE else loss.end
    failure = _failed(capability, Effect.UNREACHABLE, loss.start, end)
    yield replace(failure, evidence=loss.evidence[:1], node=loss.node, is_open=end is None)
    if end:
        yield _worked(capability, max(loss.start, end))


def _of_absence(absence: Interval) -> Iterator[Observation]:
    """Yield what the peers of a node saw. A loss that ended because its observer stopped is no return."""
    if absence.end is None:
        return
    # A node with forced quorum considers itself online, although the cluster misses it.
    if absence.fields.get("side") == "quorate":
        yield from _of_lost_contact(Capability(Aspect.ONLINE, node=absence.node), absence)
    if absence.fields.get("closed_by", ClosedBy.JOINED) == ClosedBy.JOINED:
        yield _worked(Capability(Aspect.PRESENT, node=absence.node), absence.end)
        yield _worked(Capability(Aspect.MEMBER, node=absence.node), absence.end)


def _of_periods(online: Capability, periods: Sequence[NodePeriod], removed: Instant | None) -> Iterator[Observation]:
    """Yield the edges of each time from a bad state of a node until it was online again or was removed."""
    bad: list[NodePeriod] = []
    for period in periods:
        if period.start is None:
            continue
        if period.absent or period.state not in (NodeState.ONLINE, NodeState.UNKNOWN):
            bad.append(period)
        elif period.state is NodeState.ONLINE:
            if bad:
                yield _loss_of_node(online, bad, period.start)
            yield _worked(online, period.start, period.evidence[:1])
            bad = []
    if bad:
        yield _loss_of_node(online, bad, removed)
    if bad and removed:
        yield _worked(online, removed)


def _loss_of_node(online: Capability, bad: Sequence[NodePeriod], end: Instant | None) -> Observation:
    start = min(period.start for period in bad if period.start)
    down = takewhile(lambda period: period.state is NodeState.DOWN, bad)
    noticed = next((period.start for period in down if period.absent), None)
    effect = Effect.DOWN if any(period.state is NodeState.DOWN for period in bad) else Effect.UNREACHABLE
    loss = _failed(online, effect, start, end)
    return replace(loss, evidence=bad[0].evidence[:1], noticed=noticed, is_open=end is None)
