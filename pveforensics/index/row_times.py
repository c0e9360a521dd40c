"""Converts the times in command output to the common clock, and finds the newest time of a bundle."""

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import written_files
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, NodeClock
from pveforensics.timebase import (
    QUARTER,
    SECOND,
    Instant,
    TimeBasis,
    load_zone,
    offsets_at,
    parse_local,
    parse_moment,
    parse_offset,
)

_EPOCH = re.compile(r"\d{9,11}(?:\.\d{1,6})?", re.ASCII)


def row_time(view: TimelineIndex, node: str, text: str, boot_id: str = "") -> Instant | None:
    """Return a time from command output on the common clock, or None if the text is not a time.

    The text may be RFC 3339, seconds since the epoch, or a local time in the node's time zone.
    """
    word = text.strip()
    if _EPOCH.fullmatch(word):
        own: Instant | None = Instant(int(float(word) * SECOND))
    else:
        own = stated_moment(word) or _local_moment(word, view.timeline.clocks.get(node, NodeClock()).timezone or "")
    return None if own is None else from_node_clock(view, node, own, boot_id)


class DatedRow(NamedTuple):
    """A row of command output with its time, the node of that output, and its lines."""

    at: Instant
    node: str
    row: Mapping[str, str]
    evidence: tuple[Evidence, ...]


def dated_rows(view: TimelineIndex, kind: str, column: str) -> Iterator[DatedRow]:
    """Yield the rows that have a time in a column, once for all collections of a node."""
    seen = set()
    for dump in view.dumps(kind):
        for row in dump.rows:
            identity = (row.get("node", dump.node), row.get(column), row["text"])
            if identity not in seen and (at := row_time(view, dump.node, row.get(column, ""))):
                seen.add(identity)
                yield DatedRow(at, dump.node, row, lines_of_rows(dump, row))


def time_of_hex(view: TimelineIndex, node: str, digits: str | None) -> Instant | None:
    """Return a time of a task, which is written as a hexadecimal epoch, or None if it is missing."""
    return row_time(view, node, str(int(digits, 16))) if digits else None


def from_node_clock(view: TimelineIndex, node: str, own: Instant, boot_id: str = "") -> Instant:
    """Convert a time that the clock of a node showed to the common clock."""
    if node in view.timeline.misdated_boots:
        own = _correct_boot_clock(view, node, own, boot_id)
    clock = view.timeline.clocks.get(node)
    return own.plus(-clock.offset_s) if clock and clock.offset_s else own


def _correct_boot_clock(view: TimelineIndex, node: str, at: Instant, boot_id: str) -> Instant:
    """Return the true time for one that a wrong hardware clock showed, unless another boot may have shown it too."""
    boots = [
        boot for boot in view.timeline.misdated_boots[node] if boot.has_shown(at.us) and boot_id in ("", boot.boot_id)
    ]
    if len(boots) != 1 or (not boot_id and view.covered(node, at, at)):
        return at
    return at.plus(boots[0].step_us / SECOND)


def _local_moment(text: str, zone_name: str) -> Instant | None:
    """Return a local time by the offset that follows it, or else in the given time zone, or else in UTC."""
    local = parse_local(text)
    if local is None:
        return None
    offset = parse_offset(text.rsplit(" ", 1)[-1])
    if offset is not None:
        return Instant(local - offset)
    zone = load_zone(zone_name)
    shift = offsets_at(zone, local // QUARTER)[0] if zone is not None else parse_offset(zone_name) or 0
    return Instant(local - shift, 0, TimeBasis.ZONE_INFERRED)


def stated_moment(text: str) -> Instant | None:
    """Return the time that a text states with its UTC offset, or None if it is not such a timestamp."""
    try:
        return parse_moment(text)
    except (ValueError, OverflowError):
        return None


@remembered
def end_of_logs(view: TimelineIndex) -> Instant | None:
    """Return the latest time in any log, or None if the bundle has no dated log."""
    return max(filter(None, map(view.last_sign, view.nodes)), default=None)


@remembered
def newest_time(view: TimelineIndex) -> Instant | None:
    """Return the latest time of any log, status file or command output, or None if nothing dates the bundle.

    The runs of replication jobs do not count. A job may have been disabled long ago, and would always look current.
    """
    stated = (dump.at for dump in view.timeline.snapshots)
    written = (at for at, _, _ in written_files(view))
    return max(filter(None, (end_of_logs(view), *stated, *written)), default=None)


def is_after_window(view: TimelineIndex, at: Instant | None) -> bool:
    """Return whether a time is later than `--until`, which cuts off the logs but no task list or command output."""
    _, until = view.timeline.window
    return at is not None and until is not None and at.us > until.us
