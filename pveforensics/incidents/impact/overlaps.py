"""Keeps the rows of one subject from overlapping, so that their durations can be added."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.common.span_index import SpanIndex
from pveforensics.model import OutageRow
from pveforensics.timebase import FOREVER_US, SECOND


def list_free_parts(row: OutageRow, taken: SpanIndex[OutageRow], shortest_s: float) -> list[OutageRow]:
    """Return the parts of a row that no other covers. Those that were cut have no duration yet.

    A part of less than `shortest_s` is only the lag between two logs. A row that lacks an edge is kept or dropped whole.
    """
    if row.start is None:
        return [] if row.ongoing and taken.touching(FOREVER_US, FOREVER_US) else [row]
    if row.end is None and not row.ongoing:
        return [] if taken.touching(row.start_us + 1, row.start_us + 1) else [row]
    others = taken.touching(row.start_us + 1, max(row.start_us + 1, row.end_us - 1))
    if not others:
        return [row]
    parts = _cut(replace(row, duration_s=None), sorted(others, key=lambda other: other.start_us))
    return [part for part in parts if part.end_us - part.start_us >= shortest_s * SECOND]


def _cut(row: OutageRow, others: list[OutageRow]) -> Iterator[OutageRow]:
    for other in others:
        yield replace(row, end=other.start, end_bound=other.start_bound, ongoing=False)
        if other.end is None:
            return
        if other.end_us > row.start_us:
            row = replace(row, start=other.end, start_bound=other.end_bound)
    yield row
