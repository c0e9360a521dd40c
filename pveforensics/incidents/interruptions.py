"""Finds the rows that users can have noticed on the last day of the logs, whether or not anything failed."""

from collections.abc import Sequence

from pveforensics.model import OutageRow
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant


def find_interruptions(rows: Sequence[OutageRow], end: Instant | None) -> list[OutageRow]:
    """Return the rows of guests, nodes and web interfaces that were out for a minute or more, the longest first.

    One that only lasted into the last day counts until other work begins. Nobody misses what has long been off.
    """
    if end is None:
        return []
    since_us = end.us - DAY
    measured = (row for row in filter(_was_unavailable, rows) if row.start and not row.is_reported)
    long = sorted(filter(_is_noticeable, measured), key=lambda row: -(row.duration_s or 0))
    has_resumed = any(row.planned and row.start_us >= since_us for row in rows)
    began = [row for row in long if row.start_us >= since_us]
    return began if began or has_resumed else [row for row in long if row.end and row.end_us >= since_us]


def _was_unavailable(row: OutageRow) -> bool:
    """Return False for a guest or node that kept running despite a fault."""
    return row.kind == "web" or (row.kind in ("guest", "node") and row.effect != "failing")


def _is_noticeable(row: OutageRow) -> bool:
    """Return whether a row lasted a minute, or may last on another node. A restore discards data, however fast it is."""
    if row.planned and row.facts.restart == "unknown":
        return True
    return (row.duration_s or 0) * SECOND >= MINUTE or row.request in ("restore", "lossy_restore")
