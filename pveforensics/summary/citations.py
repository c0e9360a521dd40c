"""Limits the lines that a statement cites."""

from collections.abc import Iterable

from pveforensics.model import Evidence

MOST_LINES = 3


def first_lines(lines: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Return as many distinct lines as a statement cites."""
    return tuple(dict.fromkeys(lines))[:MOST_LINES]
