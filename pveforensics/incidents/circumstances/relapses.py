"""Finds what happened to the nodes between the periods of an outage, and which of them failed each time."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.failure_rows import SAME_SPAN_US
from pveforensics.incidents.impact.impact_level import LONG_OUTAGE_S
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.model import Evidence, NodeState
from pveforensics.timebase import SECOND, Instant


class PowerOff(NamedTuple):
    """The time for which all of some nodes were shut down on request."""

    nodes: Sequence[str]
    start: Instant
    end: Instant
    evidence: Sequence[Evidence]


def find_power_off(logs: LogContext, incident: AssessedIncident) -> PowerOff | None:
    """Return a long shutdown between the first and the last period of an outage."""
    first_us, last_us = incident.main.first.end_us, incident.main.last.start_us
    nodes = (logs.nodes[name] for name in _affected_nodes(incident) if name in logs.nodes)
    stops = ((node.name, period) for node in nodes for period in node.periods if period.planned)
    between = {
        name: (period.start, period.end, period.evidence)
        for name, period in stops
        if period.state is NodeState.SHUT_DOWN and period.start and period.end
        if _is_long_and_within(period.start.us, period.end.us, first_us, last_us)
    }
    if not between:
        return None
    starts, ends, lines = zip(*between.values(), strict=True)
    if max(starts) >= min(ends):
        return None  # The nodes were off in turn, so no period holds for all of them.
    return PowerOff(list(between), max(starts), min(ends), lines[0])


def _affected_nodes(incident: AssessedIncident) -> list[str]:
    return sorted({name for finding in incident.view.findings for name in finding.nodes})


def _is_long_and_within(start_us: int, end_us: int, first_us: int, last_us: int) -> bool:
    return first_us <= start_us and start_us + LONG_OUTAGE_S * SECOND <= end_us <= last_us


def find_nodes_down_again(incident: AssessedIncident) -> set[str]:
    """Return the node of the main failure, and the others that failed with it each time."""
    head = incident.view.head
    alike = (end for end in incident.view.own_problems if end.rule == head.rule)
    by_node = group_by_key((node, end.start) for end in alike for node in end.nodes if end.start)
    nodes = set(head.nodes)
    for node, starts in by_node.items():
        ends = SortedTimes.build(starts)
        if all(
            ends.any_between(row.start_us - SAME_SPAN_US, row.start_us + SAME_SPAN_US) for row in incident.main.rows
        ):
            nodes.add(node)
    return nodes
