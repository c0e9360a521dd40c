"""Derives the periods of each node, which the first releases did not store, from its boots and the stored states."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.cited_lines import CitedLines
from pveforensics.case.restore import restore_case
from pveforensics.case.twins import TwinMaker
from pveforensics.common.grouping import group_by_key
from pveforensics.history.nodes.last_period import add_last_periods
from pveforensics.history.nodes.node_periods import join_periods
from pveforensics.model import (
    BootManner,
    ClosedBy,
    Event,
    Interval,
    NodeInfo,
    NodePeriod,
    NodeState,
    PeriodBasis,
)
from pveforensics.timebase import SECOND, Instant


def add_periods(document: schema.Document) -> schema.Document:
    """Return the report with the periods of each node."""
    case = restore_case(document)
    derived = derive_periods(case.nodes, mark_stopped_observers(case.history.intervals), case.events)
    twins = TwinMaker(CitedLines(document.evidence))
    pairs = zip(document.nodes, derived, strict=True)
    return replace(document, nodes=[replace(stored, periods=twins.convert(node.periods)) for stored, node in pairs])


def derive_periods(
    nodes: Sequence[NodeInfo], intervals: Sequence[Interval], events: Sequence[Event]
) -> tuple[NodeInfo, ...]:
    """Return the nodes with their periods. A report lacks the last line of a log, so the last event stands for it."""
    dated = [(event.at.us, event) for event in events if event.at and event.evidence]
    last_lines = {event.node: event.evidence[0] for _, event in sorted(dated, key=lambda pair: pair[0])}
    with_lines = (replace(node, last_line=node.last_line or last_lines.get(node.name)) for node in nodes)
    return add_last_periods([_with_logged_periods(node, intervals) for node in with_lines], intervals, events)


def _with_logged_periods(node: NodeInfo, intervals: Sequence[Interval]) -> NodeInfo:
    """Return a node with the periods that its boots, its logs and the stored intervals imply."""
    layers = [period for period in _layers_of_node(node, intervals) if period.start is not None]
    edges = sorted({edge for period in layers for edge in (period.start, period.end) if edge is not None})
    return replace(node, periods=join_periods((edge, _top_layer(layers, edge)) for edge in edges))


def _top_layer(layers: Sequence[NodePeriod], at: Instant) -> NodePeriod | None:
    """Return the last of the periods that include a time, without its edges."""
    for period in reversed(layers):
        if period.start is not None and period.start.us <= at.us and (period.end is None or at.us < period.end.us):
            return replace(period, start=None, end=None)
    return None


def _layers_of_node(node: NodeInfo, intervals: Sequence[Interval]) -> Iterator[NodePeriod]:
    """Yield overlapping periods of a node. A later one outranks an earlier one, so its own log follows its peers."""
    subjects = (f"node:{node.name}", f"service:corosync@{node.name}")
    by_state = group_by_key((interval.state, interval) for interval in intervals if interval.subject in subjects)
    # An isolated node sees all others vanish, which says nothing about them.
    for loss in (loss for loss in by_state["unreachable"] if loss.fields.get("side") != "inquorate"):
        absence = NodePeriod(NodeState.UNKNOWN, loss.start, loss.end, loss.start, PeriodBasis.PEERS, absent=True)
        yield replace(absence, planned=loss.fields.get("manner") == "clean", evidence=loss.evidence[:1])
        if loss.fields.get("closed_by", ClosedBy.JOINED) == ClosedBy.JOINED:
            yield NodePeriod(NodeState.ONLINE, loss.end, _end_of_watch(loss, intervals), loss.end, PeriodBasis.PEERS)
    for first, last_line in node.coverage:
        last = Instant(last_line.us + 1)  # A state still holds at its last line.
        yield NodePeriod(NodeState.ONLINE, first, last)
        for name, state in (("down", NodeState.CLUSTER_STOPPED), ("inquorate", NodeState.NO_QUORUM)):
            for interval in by_state[name]:
                start, end = max(interval.start or first, first), min(interval.end or last, last)
                yield NodePeriod(state, start, end, interval.start, evidence=interval.evidence[:3])
    yield from _gaps_after_boots(node, by_state["ended"])


def _gaps_after_boots(node: NodeInfo, ends: Sequence[Interval]) -> Iterator[NodePeriod]:
    """Yield the period after each boot that has ended. Its state is unknown unless the manner of that end is certain."""
    has_only_stopped_services = any(end.fields.get("outcome") == "services_stopped" for end in ends)
    for boot in (boot for boot in node.boots if boot.has_ended):
        gap = NodePeriod(NodeState.UNKNOWN, boot.end, boot.next_start, boot.end)
        if boot.manner == BootManner.CLEAN and (boot.next_start or not has_only_stopped_services):
            gap = replace(gap, state=NodeState.SHUT_DOWN, planned=True, evidence=boot.evidence[::-1][:3])
        elif boot.manner == BootManner.UNCLEAN:
            gap = replace(gap, state=NodeState.DOWN, evidence=boot.evidence[:3])
        yield gap


def _end_of_watch(loss: Interval, intervals: Sequence[Interval]) -> Instant | None:
    """Return until when the peers that saw a node rejoin kept running corosync, and so would have logged a new loss."""
    peers = loss.fields.get("seen_by", "").split()
    last_runs = {run.subject: run for run in intervals if run.state == "running"}
    ends = []
    for peer in peers:
        run = last_runs.get(f"service:corosync@{peer}")
        if run is None or run.end is None:
            return None
        ends.append(run.end)
    return max(ends, default=loss.end)


def mark_stopped_observers(intervals: Sequence[Interval]) -> list[Interval]:
    """Return the intervals, with `closed_by: stopped` on each loss of a node that ended as a corosync stopped.

    Such a loss ended only because its observer was gone. Earlier releases wrote it like a rejoin.
    """
    runs = (each for each in intervals if each.state == "running" and each.subject.startswith("service:corosync@"))
    stops = [run.end.us for run in runs if run.end is not None]

    def mark(loss: Interval) -> Interval:
        if loss.state != "unreachable" or loss.end is None or "closed_by" in loss.fields:
            return loss
        has_stopped = any(abs(stop - loss.end.us) <= SECOND for stop in stops)
        return replace(loss, fields={**loss.fields, "closed_by": ClosedBy.STOPPED}) if has_stopped else loss

    return [mark(each) for each in intervals]
