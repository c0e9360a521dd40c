"""Side by side: what stands in the panes of one terminal (tmux, screen, a split editor), copied with the border between or around them."""

import functools
import re
from collections import Counter
from collections.abc import Iterable, Iterator

from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.line_order import stamp_of

_BORDERS = "│|"
_EDGE = re.compile(r"[┌└╭╰][─┐┘╮╯]*$")
_OF_TABLE = re.compile("[┬┼╪├╞]")
_NARROWEST = 30
_LEAST = 2


def find_change(lines: list[str]) -> LineChange | None:
    """What puts the right pane below the left one, if a border stands at one place of all lines, and a bar only if there are logs on both sides of it."""
    filled = [line for line in lines[:200] if line.strip() and not _EDGE.match(line)]
    if not all(
        "│" in line or "|" in line for line in filled[:_LEAST]
    ):  # nearly all files are told by their first lines
        return None
    places = Counter(
        column
        for line in filled
        for column, letter in enumerate(line[:400])
        if letter in _BORDERS and column >= _NARROWEST
    )
    border, often = max(places.items(), key=lambda each: (each[1], -each[0]), default=(0, 0))
    if often < _LEAST or often * 20 < len(filled) * 19:
        return None
    panes = [line[:border] for line in filled], [line[border + 1 :].lstrip() for line in filled]
    is_pane = all(
        line[border : border + 1] == "│" and "│" not in line[1:border] and not _OF_TABLE.search(line) for line in filled
    )
    are_logs = all(sum(map(bool, map(stamp_of, pane))) >= _LEAST for pane in panes)
    return functools.partial(part_panes, border) if is_pane or are_logs else None


def part_panes(border: int, lines: Iterable[str]) -> Iterator[str]:
    """The lines of the left pane, then as many of the right one."""
    right = []
    for line in lines:
        first_pane = "" if _EDGE.match(line) else line[:border].removeprefix("│")
        yield first_pane if first_pane[-2:].strip() else first_pane.rstrip()
        right.append(line[border + 1 :])
    yield from right
