"""Finds the rows that users can have noticed on the last day of the logs, whether or not anything failed."""

from collections.abc import Iterable

from pveforensics.model import OutageRow
from pveforensics.timebase import DAY, MINUTE, SECOND


def find_interruptions(rows: Iterable[OutageRow], end_us: int | None) -> list[OutageRow]:
    """Return the rows of guests, nodes and web interfaces that were out for a minute or more, the longest first.

    Nobody misses what has been off since before that day, so a row must begin or end on it.
    """
    if end_us is None:
        return []
    measured = (row for row in filter(_was_unavailable, rows) if row.start and not row.is_reported)
    long = (row for row in measured if (row.duration_s or 0) * SECOND >= MINUTE)
    recent = [row for row in long if (row.end_us if row.end else row.start_us) >= end_us - DAY]
    return sorted(recent, key=lambda row: -(row.duration_s or 0))


def _was_unavailable(row: OutageRow) -> bool:
    """Return False for a guest or node that kept running despite a fault."""
    return row.kind == "web" or (row.kind in ("guest", "node") and row.effect != "failing")
