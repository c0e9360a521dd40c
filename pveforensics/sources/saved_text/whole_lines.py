"""Whole lines: how a line of a log begins as the node wrote it, wherever an export or a chat has put it."""

import re

TIME = r"\d\d:\d\d:\d\d(?:[.,]\d{1,9})?"
DATED_STAMP = rf"\d{{4}}-\d\d-\d\d[T ]{TIME}(?: ?(?:Z|[+-]\d\d:?\d\d))?"
STAMP = rf"(?:[A-Z][a-z]{{2}} [ \d]?\d {TIME}|{DATED_STAMP})"
TAG = r"[\w./()@-]+(?:\[\d+\])?: "
WHOLE_LINE = rf"(?P<stamp>{STAMP}) (?P<host>[^\s:\[\]]+) (?P<rest>{TAG}.*)"

TERMINALS = (80, 100, 120, 132)
"""Widths at which consoles break or cut lines."""

_CLOCK = re.compile(r"\d\d:(\d\d):(\d\d)")
_LATE = 120
"""Seconds by which a server may have written its own time behind the node's."""


def are_of_one_moment(one: str, other: str) -> bool:
    """True if both say the same minute and second but for a delay: hours differ by the zone."""
    mine, theirs = _CLOCK.search(one), _CLOCK.search(other)
    if mine is None or theirs is None:
        return False
    apart = (
        int(mine[1]) * 60 + int(mine[2]) - int(theirs[1]) * 60 - int(theirs[2])
    ) % 1800  # zones go by the half hour
    return min(apart, 1800 - apart) <= _LATE
