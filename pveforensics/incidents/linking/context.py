"""Attaches informational findings to the incident in which they played a part. Overlap alone is not enough."""

from collections.abc import Iterable, Sequence

from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.linking.links import is_active_between, time_of_findings
from pveforensics.model import Finding
from pveforensics.timebase import MINUTE

_MARGIN_US = MINUTE  # An informational finding can belong to an incident that is at most this far from it.


def surrounding_findings(incidents: Sequence[Sequence[Finding]], loose: Iterable[Finding]) -> list[list[Finding]]:
    """Return for each incident the `loose` findings that bear on it. Each goes to one incident at most."""
    attached: list[list[Finding]] = [[] for _ in incidents]
    spans = [span_of_times(*time_of_findings(group)) for group in incidents]
    by_time = SpanIndex(range(len(incidents)), lambda position: spans[position])
    for notice in loose:
        if notice.start is None:
            continue
        first_us, last_us = start_us(notice), end_us(notice)
        for position in by_time.touching(first_us - _MARGIN_US, last_us + _MARGIN_US):
            group = incidents[position]
            if any(_bears_on(notice, failure) for failure in group) and is_active_between(group, first_us, last_us):
                attached[position].append(notice)
                break
    return attached


def _bears_on(notice: Finding, failure: Finding) -> bool:
    """Return whether an informational finding says something about a failure at about its time."""
    if notice.class_ == "planned_shutdown":
        return _withheld_vote(notice, failure) or _bounds_failure(notice, failure)
    if set(notice.nodes).isdisjoint(failure.nodes):
        return False
    if notice.class_ == "evidence_gap":
        return True
    if notice.guests or notice.storages:
        return not {*notice.guests, *notice.storages}.isdisjoint((*failure.guests, *failure.storages))
    return failure.class_ == notice.class_ or failure.is_node_end


def _withheld_vote(shutdown: Finding, failure: Finding) -> bool:
    """Return whether quorum was lost while the vote of a node was missing because of its shutdown."""
    return failure.class_ == "quorum_loss" and start_us(shutdown) <= start_us(failure) <= end_us(shutdown)


def _bounds_failure(shutdown: Finding, failure: Finding) -> bool:
    """Return whether a failure of a node began or ended as that node shut down or booted again."""
    if set(shutdown.nodes).isdisjoint(failure.nodes):
        return False
    if failure.class_ == "planned_shutdown":  # It is the reason for this shutdown, such as an empty UPS.
        return True
    edges = filter(None, (failure.start, failure.end))
    return any(start_us(shutdown) <= edge.us <= end_us(shutdown) + _MARGIN_US for edge in edges)
