"""Selects the outages that the table of the brief shows, words them for its reader, and gives each its bar."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.durations import bounded_duration
from pveforensics.report.impact_table import ONGOING, UNKNOWN
from pveforensics.report.phrases import time_us
from pveforensics.report.unavailable import (
    UnavailableCells,
    group_outages,
    is_of_guest,
    join_periods,
    kind_of,
    overlaps,
)
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND

_MOST_ROWS = 12
_MOST_PERIODS = 8
_SHORTEST_S = 3
_RESTART_S = 60
_REBOOT_S = 300
_SIMILAR_SHARE = 0.25
_INTERNALS = ("service", "replication", "lock", "qdevice")
BAR_STYLES = {"down": "Guest outage", "supporting": "Other outage", "planned": "Planned or requested"}


class BriefRow(NamedTuple):
    """A row of the table. `span` is the period of its bar, if both of its ends are known."""

    cells: UnavailableCells
    span: tuple[int, int] | None

    @property
    def is_ongoing(self) -> bool:
        """Whether the outage lasts at the end of the logs."""
        return self.cells.until == ONGOING

    @property
    def style(self) -> str:
        """The CSS class of the bar. That of a guest stands out, because a customer notices it."""
        if self.cells.is_planned:
            return "planned"
        return "down" if self.cells.is_of_guests else "supporting"


def select_rows(
    outages: Sequence[schema.OutageRow], end_of_logs: int | None, *, may_be_mistake: bool = False
) -> tuple[list[BriefRow], int]:
    """Return the rows with the guests first, and how many did not fit. What still lasts is left out last."""
    noticeable = map(_with_close_bounds_as_times, _select_noticeable(outages))
    table = _join_successive(
        map(_with_one_duration, group_outages(noticeable, may_be_mistake=may_be_mistake, most_periods=_MOST_PERIODS))
    )
    table = _without_restarts(table)
    by_need = sorted(table, key=lambda cells: (cells.until != ONGOING, not cells.is_of_guests))
    shown = [BriefRow(cells, _span(cells, end_of_logs)) for cells in table if cells in by_need[:_MOST_ROWS]]
    return shown, len(table) - len(shown)


def _select_noticeable(outages: Sequence[schema.OutageRow]) -> Sequence[schema.OutageRow]:
    """Leave out what is over and adds nothing to the downtime of the guests and nodes."""
    were_guests_out = any(is_of_guest(row) and not row.planned for row in outages)
    by_subject = group_by_key((row.subject, row) for row in outages)

    def is_needless(row: schema.OutageRow) -> bool:
        if _is_momentary(row):
            return True
        if row.during_repair and kind_of(row) not in ("guest", "node"):
            return (row.duration_s or 0) < _REBOOT_S
        if kind_of(row) == "quorum" or row.condition == "left_cluster":
            of_node = by_subject.get(row.subject.replace("quorum:", "node:"), ())
            return were_guests_out and any(_ends_with(row, node) for node in of_node if not node.condition)
        is_single_run = kind_of(row) == "backup" and row.duration_s is None
        return (is_single_run or kind_of(row) in _INTERNALS) and (were_guests_out or row.planned)

    return [row for row in outages if row.ongoing or not is_needless(row)] or outages


def _is_momentary(row: schema.OutageRow) -> bool:
    return row.duration_s is not None and row.duration_s < _SHORTEST_S and row.bound != "at_least"


def _ends_with(loss: schema.OutageRow, of_node: schema.OutageRow) -> bool:
    """Return whether a node was back in the cluster about when it was back at all."""
    delay_us = (time_us(loss.end) or 0) - (time_us(of_node.end) or FOREVER_US)
    return overlaps(loss, of_node) and delay_us <= MINUTE


def _with_one_duration(cells: UnavailableCells) -> UnavailableCells:
    """Return a row of subjects whose exact durations hardly differ with "about" in place of "up to"."""
    seconds = [round(row.duration_s or 0) for row in cells.outages if row.bound == "exact" and row.duration_s]
    are_all_exact = len(seconds) == len(cells.outages) == len(cells.subjects)
    if are_all_exact and 0 < max(seconds) - min(seconds) <= max(seconds) * _SIMILAR_SHARE:
        return cells._replace(duration=bounded_duration(max(seconds), "about"))
    return cells


def _with_close_bounds_as_times(row: schema.OutageRow) -> schema.OutageRow:
    """Return a row in which only the duration says that times within a poll of the truth are not exact."""
    is_start_close = row.start_close or row.start_bound in ("exact", "about", "detected")
    is_end_close = row.end_close or row.end_bound in ("exact", "about", "detected")
    is_estimate = is_start_close and is_end_close and row.bound != "exact" and row.end is not None
    return replace(
        row,
        start_bound="exact" if is_start_close else row.start_bound,
        end_bound="exact" if is_end_close else row.end_bound,
        bound="about" if is_estimate else row.bound,
    )


def _join_successive(table: Iterable[UnavailableCells]) -> list[UnavailableCells]:
    """Return the rows with one for guests that went from one kind of outage directly into another."""
    joined: list[UnavailableCells] = []
    latest: dict[frozenset[str], int] = {}
    for cells in table:
        position = latest.get(frozenset(cells.subjects))
        if position is not None and _continues(joined[position], cells):
            joined[position] = join_periods(joined[position], cells)
        else:
            latest[frozenset(cells.subjects)] = len(joined)
            joined.append(cells)
    return joined


def _without_restarts(table: Sequence[UnavailableCells]) -> list[UnavailableCells]:
    """Leave out the short restart that repaired a guest whose failure has a row. The steps have it."""
    restarts = [cells for cells in table if cells.is_of_guests and all(map(_is_restart, cells.outages))]
    failed = {guest for cells in table if cells not in restarts for guest in cells.subjects}
    return [cells for cells in table if cells not in restarts or not failed.issuperset(cells.subjects)]


def _is_restart(row: schema.OutageRow) -> bool:
    return row.during_repair and not row.ongoing and row.duration_s is not None and row.duration_s < _RESTART_S


def _continues(earlier: UnavailableCells, later: UnavailableCells) -> bool:
    are_failures_of_guests = later.is_of_guests and not (earlier.is_planned or later.is_planned)
    if not are_failures_of_guests or len(earlier.times) != 2 or len(later.times) != 2:
        return False
    return abs(later.times[0] - earlier.times[1]) <= _SHORTEST_S * SECOND


def _span(cells: UnavailableCells, end_of_logs: int | None) -> tuple[int, int] | None:
    start = cells.times[0] if cells.times else None
    if start is None or UNKNOWN in (cells.start, cells.until):
        return None
    end = end_of_logs if cells.until == ONGOING else cells.times[-1]
    return None if end is None else (start, max(start, end))
