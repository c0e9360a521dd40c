"""Sorted times and intervals for fast range queries."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Iterator
from itertools import accumulate
from typing import Generic, TypeVar

from msgspec import Struct

from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import Instant

Item = TypeVar("Item")


def line_time_on_common_clock(event: Event, evidence: Evidence) -> Instant | None:
    """Return the time of one of an event's lines on the clock that all nodes share.

    A line keeps its node's own time, while the event may have been corrected. The same correction is applied to the
    line.
    """
    own = event.evidence[0].at if event.evidence else None
    if evidence.at is None or own is None or event.at is None or own.us == event.at.us:
        return evidence.at
    return Instant(evidence.at.us + event.at.us - own.us, event.at.error_us, event.at.basis)


def line_times_of(event: Event) -> Iterator[Instant]:
    """Yield all times at which an event was logged, corrected to the clock that all nodes share.

    One event can stand for several repeated log lines. This yields its own time, the time of its last repetition, and
    the time of each line that it cites. A time may be yielded more than once.
    """
    at, evidence = event.at, event.evidence
    if at is not None:
        yield at
    if event.last is not None:
        yield event.last
    if (
        len(evidence) == 1
        and at is not None
        and (evidence[0].at is at or (evidence[0].at is not None and evidence[0].at.us != at.us))
    ):
        return  # After clock correction, the only cited line would just repeat the event's own time.
    for line in evidence:
        moment = line_time_on_common_clock(event, line)
        if moment is not None:
            yield moment


class SortedTimes(Struct, frozen=True):
    """A sorted list of times. Queries take microseconds."""

    at: tuple[Instant, ...]

    @classmethod
    def build(cls, moments: Iterable[Instant]) -> SortedTimes:
        """Sort the times and return them as a `SortedTimes`."""
        return cls(tuple(sorted(moments, key=lambda moment: moment.us)))

    def any_between(self, first: int, last: int) -> bool:
        """Return whether any time is between `first` and `last`, inclusive."""
        index = bisect_left(self.at, first, key=lambda moment: moment.us)
        return index < len(self.at) and self.at[index].us <= last

    def after(self, us: int) -> Instant | None:
        """Return the first time that is later than `us`, or None."""
        index = bisect_right(self.at, us, key=lambda moment: moment.us)
        return self.at[index] if index < len(self.at) else None


class TimeSequence(Generic[Item]):
    """Items that are in order of time, or nearly so. "First" and "last" refer to the order in which they were given.

    An item without a time is never found. Queries take microseconds and include their bounds.
    """

    def __init__(self, items: Iterable[Item], time_of: Callable[[Item], Instant | None]) -> None:
        self._dated = [(at.us, item) for item in items if (at := time_of(item)) is not None]
        times = [us for us, _ in self._dated]
        # Both lists ascend even if a few items are out of order, which makes a binary search possible.
        self._latest_so_far = list(accumulate(times, max))
        self._earliest_to_come = list(accumulate(reversed(times), min))[::-1]

    def first_from(self, us: int) -> Item | None:
        """Return the first item at or after a time, or None."""
        position = bisect_left(self._latest_so_far, us)
        return self._dated[position][1] if position < len(self._dated) else None

    def last_until(self, us: int) -> Item | None:
        """Return the last item at or before a time, or None."""
        count = bisect_right(self._earliest_to_come, us)
        return self._dated[count - 1][1] if count else None

    def between(self, first_us: int, last_us: int) -> list[Item]:
        """Return the items from one time to another."""
        start = bisect_left(self._latest_so_far, first_us)
        stop = bisect_right(self._earliest_to_come, last_us)
        return [item for us, item in self._dated[start:stop] if first_us <= us <= last_us]


class SortedSpans(Struct, frozen=True):
    """Intervals of one subject and state that may touch but do not overlap, sorted by start."""

    all: tuple[Interval, ...]

    @classmethod
    def build(cls, intervals: Iterable[Interval]) -> SortedSpans:
        """Sort the intervals by start. An unknown start comes first."""
        return cls(tuple(sorted(intervals, key=_start_us)))

    def at(self, us: int) -> Interval | None:
        """Return the interval that includes the time, or None. The end of an interval is exclusive."""
        index = bisect_right(self.all, us, key=_start_us)
        # Intervals that touch or have no length can share a start, so the last three that have begun are tried.
        return next(
            (span for span in self.all[max(0, index - 3) : index] if span.end is None or us < span.end.us), None
        )


def _start_us(span: Interval) -> int:
    return span.start.us if span.start is not None else -1
