"""Finds the items of a period without looking at all the others."""

import math
from bisect import bisect_left, bisect_right, insort
from collections.abc import Callable, Iterable, Iterator
from operator import itemgetter
from typing import Generic, Protocol, TypeVar

from pveforensics.timebase import FOREVER_US, Instant

Item = TypeVar("Item")

Span = tuple[int, int]
"""The first and the last microsecond of a period."""

_BITS_PER_SCALE = 4
_START = itemgetter(0)


def span_of_times(*times: Instant | None) -> Span | None:
    """Return the span from the earliest to the latest of the known times, or None if there is none."""
    known = [time.us for time in times if time is not None]
    return (min(known), max(known)) if known else None


def open_span(start: Instant | None, end: Instant | None) -> Span:
    """Return the span between two times, which has no limit where a time is unknown."""
    first_us = start.us if start else -FOREVER_US
    last_us = end.us if end else FOREVER_US
    return min(first_us, last_us), max(first_us, last_us)


class SpanIndex(Generic[Item]):
    """Items by their spans, which may overlap. An item without a span is never found."""

    def __init__(self, items: Iterable[Item], span_of: Callable[[Item], Span | None]) -> None:
        self._span_of = span_of
        self._items: list[Item] = []
        # A search has to look back as far as the longest span, so spans of very different lengths are kept apart.
        self._by_scale: dict[int, list[tuple[int, int, int]]] = {}
        for item in items:
            self.add(item)

    def add(self, item: Item) -> None:
        """Append an item."""
        span = self._span_of(item)
        if span is None:
            return
        first_us, last_us = span
        bits = math.ceil((last_us - first_us).bit_length() / _BITS_PER_SCALE) * _BITS_PER_SCALE
        insort(self._by_scale.setdefault(1 << bits, []), (first_us, len(self._items), last_us))
        self._items.append(item)

    def __len__(self) -> int:
        return len(self._items)

    def touching(self, first_us: int, last_us: int) -> list[Item]:
        """Return the items whose spans share a time with a period, including its edges, in their original order."""
        positions: list[int] = []
        for longest_us, entries in self._by_scale.items():
            begin = bisect_left(entries, first_us - longest_us, key=_START)
            stop = bisect_right(entries, last_us, key=_START)
            if begin < stop:
                positions += [position for _, position, end_us in entries[begin:stop] if end_us >= first_us]
        return [self._items[position] for position in sorted(positions)]

    def first_after(self, at: Instant) -> Item | None:
        """Return the item whose span is the first to begin later than a time."""
        candidates: list[tuple[int, int, int]] = []
        for entries in self._by_scale.values():
            begin = bisect_right(entries, at.us, key=_START)
            candidates += entries[begin : begin + 1]
        return self._items[min(candidates)[1]] if candidates else None

    def around(self, at: Instant, margin_us: int = 0) -> list[Item]:
        """Return the items whose spans come within a margin of a time, in their original order."""
        return self.touching(at.us - margin_us, at.us + margin_us)

    def search_around(self, at: Instant, margin_us: int = 0) -> Iterator[Item]:
        """Yield the items of `around` in any order, for a search that can end early among thousands of them."""
        first_us = at.us - margin_us
        for longest_us, entries in self._by_scale.items():
            begin = bisect_left(entries, first_us - longest_us, key=_START)
            stop = bisect_right(entries, at.us + margin_us, key=_START)
            latest_first = (entries[number] for number in reversed(range(begin, stop)))
            yield from (self._items[position] for _, position, end_us in latest_first if end_us >= first_us)


class _Period(Protocol):
    @property
    def start(self) -> Instant | None: ...

    @property
    def end(self) -> Instant | None: ...


Period = TypeVar("Period", bound=_Period)


def index_intervals(intervals: Iterable[Period]) -> SpanIndex[Period]:
    """Return an index of things with a `start` and an `end`, which have no limit where one is unknown."""
    return SpanIndex(intervals, lambda interval: open_span(interval.start, interval.end))
