"""Marks the bounds of outages that are so close to the true time that a reader can take them for it."""

from collections.abc import Collection, Sequence

from msgspec.structs import replace

from pveforensics.model import OutageRow
from pveforensics.model.outages import Aspect, Outage
from pveforensics.timebase import Instant, Meaning

_AS_LOGGED = (Meaning.ITSELF, Meaning.DETECTED)


def is_noticed_at_once(outage: Outage) -> bool:
    """Return whether pvestatd or the kernel logged the failure of a storage. A lack of space shows much later."""
    first = outage.failures[0]
    is_logged = first.at.meaning in _AS_LOGGED and not any(line.derived for line in first.evidence)
    return is_logged and outage.capability.aspect in (Aspect.STORAGE, Aspect.IO)


def mark_close_bounds(rows: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the rows with all marks. What was noticed at once also dates its own end, and the guests that needed it."""
    edges = (edge for row in rows if row.start_close for edge in (row.start, row.end))
    polls = {edge for edge in edges if edge and edge.meaning in _AS_LOGGED}
    return [replace(row, start_close=_is_close(row.start, polls), end_close=_is_close(row.end, polls)) for row in rows]


def _is_close(edge: Instant | None, polls: Collection[Instant]) -> bool:
    return edge is not None and (edge.meaning is Meaning.LAST_LINE_BEFORE_LOSS or edge in polls)
