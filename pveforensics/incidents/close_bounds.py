"""Marks the bounds of outages that are so close to the true time that a reader can take them for it."""

from collections.abc import Collection, Sequence

from msgspec.structs import replace

from pveforensics.model import OutageRow
from pveforensics.model.outages import Effect
from pveforensics.timebase import Instant, Meaning


def mark_close_bounds(rows: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the rows with their marks. A guest that lost its storage has the times of that storage."""
    edges = (edge for row in rows if _is_polled(row) for edge in (row.start, row.end))
    polls = {edge for edge in edges if edge and edge.meaning is Meaning.DETECTED}
    return [replace(row, start_close=_is_close(row.start, polls), end_close=_is_close(row.end, polls)) for row in rows]


def _is_polled(row: OutageRow) -> bool:
    """Return whether pvestatd, which checks every few seconds, logged an outage. Stored metrics can be much coarser."""
    is_lost_storage = row.subject.startswith("storage:") and row.effect in (Effect.UNREACHABLE, Effect.HUNG)
    return is_lost_storage and not any(line.derived for line in row.evidence[:1])


def _is_close(edge: Instant | None, polls: Collection[Instant]) -> bool:
    return edge is not None and (edge.meaning is Meaning.LAST_LINE_BEFORE_LOSS or edge in polls)
