"""Decides which of several statements about a node, guest or service is the newest."""

from collections.abc import Iterable
from typing import Generic, TypeVar

from msgspec import Struct

from pveforensics.index.row_times import end_of_logs, newest_time, row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot

UNDATED_US = -1
"""Sorts before every known time."""

_Value = TypeVar("_Value")


class StateReading(Struct, Generic[_Value], frozen=True):
    """A value that held at a time, in microseconds, and the line that shows it."""

    at_us: int
    value: _Value
    evidence: Evidence | None = None


def newest(observations: Iterable[StateReading[_Value]]) -> StateReading[_Value] | None:
    """Return the newest observation, or None if there is none. Of equally new ones, the last counts."""
    return max(reversed(list(observations)), key=lambda each: each.at_us, default=None)


def time_of_dump_us(view: TimelineIndex, dump: Snapshot) -> int:
    """Return when a status held.

    An undated status may be older than any log. Without logs, it is taken to be as new as the rest of the bundle.
    """
    at = dump.at
    if at is None and dump.kind == "ha_status":
        at = max(filter(None, (row_time(view, dump.node, row["at"]) for row in dump.rows if "at" in row)), default=None)
    if at is None and end_of_logs(view) is None:
        at = newest_time(view)
    return UNDATED_US if at is None else at.us


def quorate_dumps(view: TimelineIndex, *kinds: str) -> list[Snapshot]:
    """Return the dumps of these kinds, except those of a node without quorum, which sees an outdated state."""
    return [dump for dump in view.dumps(*kinds) if dump.fields.get("quorate") != "no"]


def newest_dump(view: TimelineIndex, dumps: Iterable[Snapshot]) -> Snapshot | None:
    """Return the newest of the dumps, or None if there is none."""
    found = newest(StateReading(time_of_dump_us(view, dump), dump) for dump in dumps)
    return found.value if found else None


def first_line(lines: Iterable[Evidence]) -> Evidence | None:
    """Return the first of the lines, or None if there is none."""
    return next(iter(lines), None)
