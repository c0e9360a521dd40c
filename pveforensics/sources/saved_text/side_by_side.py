"""Separates the panes of tmux, screen or a split editor that were copied together with their borders."""

import functools
from collections import Counter
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.line_order import stamp_of

_BORDERS = "│|"
_EDGE = LazyPattern(r"[┌└╭╰][─┐┘╮╯]*$")
_OF_TABLE = LazyPattern("[┬┼╪├╞]")
_NARROWEST = 30
_MIN_LINES = 2


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that moves the right pane below the left one, if all lines have a border in one column.

    A plain `|` counts as a border only if there are logs on both sides of it.
    """
    filled = [line for line in lines[:200] if line.strip() and not _EDGE.match(line)]
    # The first lines rule out nearly all files cheaply.
    if not all("│" in line or "|" in line for line in filled[:_MIN_LINES]):
        return None
    border = _find_border(filled)
    if border is None:
        return None
    if all(_is_pane_border(line, border) for line in filled) or _has_logs_on_both_sides(filled, border):
        return functools.partial(part_panes, border)
    return None


def _find_border(lines: list[str]) -> int | None:
    """Return the column in which at least 95% of the lines have a vertical line, or None if there is none."""
    counts = Counter(
        column
        for line in lines
        for column, letter in enumerate(line[:400])
        if letter in _BORDERS and column >= _NARROWEST
    )
    border = max(counts, key=lambda column: (counts[column], -column), default=0)
    return border if counts[border] >= _MIN_LINES and counts[border] * 20 >= len(lines) * 19 else None


def _is_pane_border(line: str, border: int) -> bool:
    """Return whether the line has its first inner border in this column and does not belong to a table."""
    return line[border : border + 1] == "│" and "│" not in line[1:border] and not _OF_TABLE.search(line)


def _has_logs_on_both_sides(lines: list[str], border: int) -> bool:
    left_pane = [line[:border] for line in lines]
    right_pane = [line[border + 1 :].lstrip() for line in lines]
    return all(sum(map(bool, map(stamp_of, pane))) >= _MIN_LINES for pane in (left_pane, right_pane))


def part_panes(border: int, lines: Iterable[str]) -> Iterator[str]:
    """Yield the lines of the left pane, followed by the same number of lines of the right pane."""
    right = []
    for line in lines:
        first_pane = "" if _EDGE.match(line) else line[:border].removeprefix("│")
        # Two or more trailing spaces are padding. A single one may belong to a line that fills the pane and continues.
        yield first_pane if first_pane[-2:].strip() else first_pane.rstrip()
        right.append(line[border + 1 :])
    yield from right
