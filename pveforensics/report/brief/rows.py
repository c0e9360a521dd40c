"""Selects the rows of "What was unavailable" for the brief, and gives each its bar."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.report.impact_table import ONGOING, UNKNOWN
from pveforensics.report.unavailable import UnavailableCells
from pveforensics.timebase import SECOND

_MOST_ROWS = 12
_SHORTEST_US = 3 * SECOND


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


def select_rows(table: Sequence[UnavailableCells], end_of_logs: int | None) -> list[BriefRow]:
    """Return the guests first. Of too many rows, those that have ended and are not about guests are left out.

    So is an interruption that nobody can have noticed beside the others.
    """
    table = [cells for cells in table if not _is_momentary(cells)] or table
    by_need = sorted(table, key=lambda cells: (cells.until != ONGOING, not cells.is_of_guests))
    shown = [cells for cells in table if cells in by_need[:_MOST_ROWS]]
    shown.sort(key=lambda cells: (not cells.is_of_guests, cells.is_planned))
    return [BriefRow(cells, _span(cells, end_of_logs)) for cells in shown]


def _is_momentary(cells: UnavailableCells) -> bool:
    has_ended = len(cells.times) == 2 and cells.duration != UNKNOWN
    return has_ended and cells.times[1] - cells.times[0] < _SHORTEST_US


def _span(cells: UnavailableCells, end_of_logs: int | None) -> tuple[int, int] | None:
    start = cells.times[0] if cells.times else None
    if start is None or UNKNOWN in (cells.start, cells.until):
        return None
    end = end_of_logs if cells.until == ONGOING else cells.times[-1]
    return None if end is None else (start, max(start, end))
