"""Narrows or widens the edges of a finished row by what the logs of its nodes show around it."""

from collections.abc import Iterator
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_of, bound_of_span, bound_so_far
from pveforensics.model import Interval, OutageRow, RowEdge
from pveforensics.sources.logs.coverage import HOLE_US
from pveforensics.timebase import MINUTE, Instant, Meaning

_BOOT_US = 5 * MINUTE
"""The services of a node write their first lines within this time of its boot."""


def bound_edges(index: CaseIndex, row: OutageRow) -> OutageRow:
    """Return a row with the limits that a boot, a gap in the logs or a step of the clock gives to its edges."""
    if row.start is None:
        return row
    row = _started_by_boot(index, row, row.start)
    until = index.end if row.ongoing else row.end
    if until is None:
        return row
    return _across_steps(index, _across_gaps(index, row, until), until)


def _started_by_boot(index: CaseIndex, row: OutageRow, last_sign: Instant) -> OutageRow:
    """What went down with a node after its last line was down by the next boot."""
    node = row.subject.removeprefix("node:") if row.kind == "node" else row.facts.node_before
    if row.effect != "down" or row.start_bound != "earliest" or row.start_close or not node:
        return row
    limits = filter(None, (index.returns_of(node).after(last_sign.us), row.end))
    return replace(row, start_limits=RowEdge(last_sign, min(limits, default=None)))


def _across_gaps(index: CaseIndex, row: OutageRow, until: Instant) -> OutageRow:
    """Its subject can have returned at any time that the logs lack. A node is also watched by its peers."""
    gaps = (gap.start for gap in _find_within(index, row, until, "node", "no_log") if gap.start)
    unwatched_from = min((*gaps, *_find_silences(index, row, until)), default=None)
    if unwatched_from is None or row.kind == "node":
        return row
    limits = RowEdge(unwatched_from, row.end_edge.latest)
    end_bound = "latest" if limits.latest else row.end_bound
    return _with_doubt(replace(row, end_limits=limits, end_bound=end_bound, end_close=False), "at_most")


def _find_silences(index: CaseIndex, row: OutageRow, until: Instant) -> Iterator[Instant]:
    """Yield the start of each long silence of a partial log that no boot explains. Any of them can be a gap."""
    for node in dict.fromkeys(line.node for line in row.evidence):
        for (_, last), (resumed, _) in pairwise(index.node_series(node).coverage.touching(row.start_us, until.us)):
            has_booted = index.returns_of(node).any_between(resumed.us - _BOOT_US, resumed.us + _BOOT_US)
            is_of_partial_log = not index.edges_of_partial_logs.isdisjoint(((node, last), (node, resumed)))
            if is_of_partial_log and resumed.us - last.us > HOLE_US and not has_booted:
                yield last


def _across_steps(index: CaseIndex, row: OutageRow, until: Instant) -> OutageRow:
    """A step shows that the clock was wrong at the start. One at boot corrects only the time since that boot."""
    for step in _find_within(index, row, until, "clock", "stepped"):
        if step.fields["at_boot"] == "yes":
            continue
        if not step.fields["seconds"]:
            return replace(row, start_limits=RowEdge(), duration_s=None)
        seconds = float(step.fields["seconds"])
        start_bound, bound = ("earliest", "at_most") if seconds > 0 else ("latest", "at_least")
        row = _with_doubt(replace(row, start_limits=row.start_edge.widened(seconds)), bound)
        row = replace(row, start_bound=start_bound, start_close=False)
    return row


def _find_within(index: CaseIndex, row: OutageRow, until: Instant, kind: str, state: str) -> Iterator[Interval]:
    """Yield the states that began during a row on the nodes whose logs show that row."""
    for node in dict.fromkeys(line.node for line in row.evidence):
        yield from index.series(f"{kind}:{node}", state).starts.touching(row.start_us + 1, until.us - 1)


def _with_doubt(row: OutageRow, bound: str) -> OutageRow:
    """Return a row whose duration is only this bound. If it can be both longer and shorter, it has none."""
    is_only_growing = row.ongoing and row.bound == "at_least" and row.start_bound != "latest"
    is_contrary = row.bound in ("at_least", "at_most") and row.bound != bound and not is_only_growing
    return replace(row, duration_s=None, bound="exact") if is_contrary else replace(row, bound=bound)


def with_times(index: CaseIndex, row: OutageRow, start: Instant, end: Instant | None) -> OutageRow:
    """Return a row with its edges and its duration. That of an ongoing one counts up to the end of the logs."""
    row = replace(row, start=start, start_bound=bound_of(start.meaning), end=end, ongoing=end is None)
    if end is None:
        # The time since a command output would only measure the rest of the collection.
        so_far_s = index.end.seconds_since(start) if index.end and start.meaning is not Meaning.OUTPUT else 0
        return replace(row, duration_s=so_far_s, bound=bound_so_far(row.start_bound)) if so_far_s > 0 else row
    row = replace(row, end_bound=bound_of(end.meaning))
    seconds = end.seconds_since(start)
    bound = bound_of_span(start, end)
    # The lines of a single failure span some milliseconds, which say nothing about how long it lasted.
    is_known = seconds >= 1 if bound == "at_least" else seconds > 0
    return replace(row, duration_s=seconds, bound=bound) if is_known else row
