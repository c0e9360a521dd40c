"""Defines patterns for a complete log line as a node writes it, to find one within an export or a chat."""

import re

from pveforensics.common.lazy_pattern import LazyPattern

TIME = r"\d\d:\d\d:\d\d(?:[.,]\d{1,9})?"
DATED_STAMP = rf"\d{{4}}-\d\d-\d\d[T ]{TIME}(?: ?(?:Z|[+-]\d\d:?\d\d))?"
STAMP = rf"(?:[A-Z][a-z]{{2}} [ \d]?\d {TIME}|{DATED_STAMP})"
TAG = r"[\w./()@-]+(?:\[\d+\])?: "
WHOLE_LINE = rf"(?P<stamp>{STAMP}) (?P<host>[^\s:\[\]]+) (?P<rest>{TAG}.*)"

TERMINALS = (80, 100, 120, 132)
"""Consoles commonly wrap or truncate lines at these widths."""

_CLOCK = LazyPattern(r"\d\d:(\d\d):(\d\d)")
_ZONE_STEP_S = 1800
"""Time zones differ by multiples of half an hour."""
_MAX_DELAY_S = 120
"""A log server's timestamp may be this much later than the node's."""


def are_of_one_moment(one: str, other: str) -> bool:
    """Return whether two timestamps agree, apart from a short delay and a difference in time zone."""
    first, second = _CLOCK.search(one), _CLOCK.search(other)
    if first is None or second is None:
        return False
    difference = (_seconds_in_hour(first) - _seconds_in_hour(second)) % _ZONE_STEP_S
    return min(difference, _ZONE_STEP_S - difference) <= _MAX_DELAY_S


def _seconds_in_hour(clock: re.Match[str]) -> int:
    return int(clock[1]) * 60 + int(clock[2])
