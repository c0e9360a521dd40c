"""Finds the long waits that a time axis compresses, so that the events around them stay far enough apart to read."""

from collections.abc import Iterable
from itertools import pairwise
from typing import NamedTuple

from pveforensics.timebase import SECOND

_MOST_BREAKS = 3
_LONG_WAIT_FACTOR = 6
"""A wait is long if it takes this many times as long as everything that stays to scale."""
_SHORTEST_SCALE_US = 30 * SECOND
_LEAST_MARGIN_US = 5 * SECOND

Span = tuple[int, int]


class TimeAxis(NamedTuple):
    """The period that a chart shows, and the parts of it that are not to scale, in order of time."""

    window: Span
    breaks: tuple[Span, ...] = ()

    @property
    def to_scale(self) -> list[Span]:
        """Return the parts before, between and after the breaks."""
        edges = [self.window[0], *(edge for wait in self.breaks for edge in wait), self.window[1]]
        return list(zip(edges[::2], edges[1::2], strict=True))

    @property
    def to_scale_us(self) -> int:
        """Return the length of all parts that are to scale."""
        return sum(end - start for start, end in self.to_scale)


def plan_axis(times: Iterable[int], end_of_logs: int) -> TimeAxis:
    """Return an axis that shows all `times` with a margin around them, and that ends no later than the logs."""
    ordered = sorted(set(times))
    first, last = ordered[0], ordered[-1]
    waits = _long_waits(ordered)
    remaining = last - first - sum(end - start for start, end in waits)
    margin = max(_LEAST_MARGIN_US, remaining // 12)
    window = (first - margin, max(last, min(last + margin, end_of_logs)))
    return TimeAxis(window, tuple((start + margin, end - margin) for start, end in waits))


def _long_waits(ordered: list[int]) -> list[Span]:
    """Return the most gaps between the times of which each one dwarfs all that remains.

    Nothing is gained if the remaining events are only seconds apart, so a plain outage keeps a plain axis.
    """
    gaps = sorted(pairwise(ordered), key=lambda gap: gap[0] - gap[1])
    for count in range(min(_MOST_BREAKS, len(gaps)), 0, -1):
        remaining = sum(end - start for start, end in gaps[count:])
        start, end = gaps[count - 1]
        is_long = end - start > _LONG_WAIT_FACTOR * max(remaining, _SHORTEST_SCALE_US)
        if is_long and remaining >= _LEAST_MARGIN_US:
            return sorted(gaps[:count])
    return []
