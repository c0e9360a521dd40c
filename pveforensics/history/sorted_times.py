"""Moments and spans in order, to ask quickly whether one lies between two times."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator

from msgspec import Struct

from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import Instant


def line_time_on_common_clock(event: Event, evidence: Evidence) -> Instant | None:
    """The moment of one of an event's lines on the common clock: evidence keeps the node's own time, the event may have been moved."""
    own = event.evidence[0].at if event.evidence else None
    if evidence.at is None or own is None or event.at is None or own.us == event.at.us:
        return evidence.at
    return Instant(evidence.at.us + event.at.us - own.us, event.at.error_us, event.at.basis)


def line_times_of(event: Event) -> Iterator[Instant]:
    """Every moment on the common clock at which a line of an event was written, its own first; one that is its own is not told again."""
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
        return  # the only line's moment is the event's, also where both were moved
    for line in evidence:
        moment = line_time_on_common_clock(event, line)
        if moment is not None:
            yield moment


class SortedTimes(Struct, frozen=True):
    """Moments of one kind, sorted; edges are microseconds and belong to the span."""

    at: tuple[Instant, ...]

    @classmethod
    def build(cls, moments: Iterable[Instant]) -> SortedTimes:
        """Sorted by time."""
        return cls(tuple(sorted(moments, key=lambda moment: moment.us)))

    def any_between(self, first: int, last: int) -> bool:
        """True if one lies in the span."""
        index = bisect_left(self.at, first, key=lambda moment: moment.us)
        return index < len(self.at) and self.at[index].us <= last

    def after(self, us: int) -> Instant | None:
        """The first one later than that."""
        index = bisect_right(self.at, us, key=lambda moment: moment.us)
        return self.at[index] if index < len(self.at) else None


class SortedSpans(Struct, frozen=True):
    """Intervals of one subject and kind that do not overlap but at their edges, by start (unknown first)."""

    all: tuple[Interval, ...]

    @classmethod
    def build(cls, intervals: Iterable[Interval]) -> SortedSpans:
        """Sorted by start."""
        return cls(tuple(sorted(intervals, key=_start_us)))

    def at(self, us: int) -> Interval | None:
        """The one that holds the moment; its end does not belong to it."""
        index = bisect_right(self.all, us, key=_start_us)
        return next(
            (span for span in self.all[max(0, index - 3) : index] if span.end is None or us < span.end.us), None
        )


def _start_us(span: Interval) -> int:
    return span.start.us if span.start is not None else -1
