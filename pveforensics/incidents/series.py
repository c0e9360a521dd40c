"""Lookups that find the few intervals, boots and events of one incident among those of the whole case.

Each lookup is built when it is first needed, and returns its results in the order of the case.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, open_span, span_of_times
from pveforensics.model import Boot, Event, Evidence, Interval
from pveforensics.timebase import Instant

Fields = frozenset[tuple[str, str]]


class IntervalSeries:
    """The intervals of one subject and state."""

    def __init__(self, intervals: Sequence[Interval], time_of: Callable[[Evidence], Instant | None]) -> None:
        self._intervals = intervals
        self._time_of = time_of

    @cached_property
    def spans(self) -> SpanIndex[Interval]:
        """The intervals by their periods, which have no limit where an edge is unknown."""
        return SpanIndex(self._intervals, lambda interval: open_span(interval.start, interval.end))

    @cached_property
    def starts(self) -> SpanIndex[Interval]:
        """The intervals by their starts."""
        return SpanIndex(self._intervals, lambda interval: span_of_times(interval.start))

    @cached_property
    def lines(self) -> SpanIndex[Evidence]:
        """The cited lines by their times on the common clock."""
        lines = (line for interval in self._intervals for line in interval.evidence)
        return SpanIndex(lines, lambda line: span_of_times(self._time_of(line)))

    def starting_at(self, start: Instant | None) -> Sequence[Interval]:
        """Return the intervals with this start, or those without one."""
        return self._by_start.get(start, ())

    def ending_at(self, end: Instant | None) -> Sequence[Interval]:
        """Return the intervals with this end, or those without one."""
        return self._by_end.get(end, ())

    def citing(self, lines: Iterable[Evidence]) -> list[Interval]:
        """Return the intervals that cite the path and line number of one of these lines."""
        if not self._intervals:
            return []
        positions = {position for line in lines for position in self._positions.get((line.path, line.line), ())}
        return [self._intervals[position] for position in sorted(positions)]

    @cached_property
    def _by_start(self) -> Mapping[Instant | None, Sequence[Interval]]:
        return group_by_key((interval.start, interval) for interval in self._intervals)

    @cached_property
    def _by_end(self) -> Mapping[Instant | None, Sequence[Interval]]:
        return group_by_key((interval.end, interval) for interval in self._intervals)

    @cached_property
    def _positions(self) -> Mapping[tuple[str, int], Sequence[int]]:
        return group_by_key(
            ((line.path, line.line), position)
            for position, interval in enumerate(self._intervals)
            for line in interval.evidence
        )


class NodeSeries:
    """The boots and logs of one node."""

    def __init__(self, boots: Sequence[Boot], coverage: Sequence[tuple[Instant, Instant]]) -> None:
        self._boots = boots
        self._coverage = coverage

    @cached_property
    def boots(self) -> SpanIndex[Boot]:
        """The boots, each from its start to the start of the next one."""
        return SpanIndex(self._boots, lambda boot: span_of_times(boot.start, boot.end, boot.next_start))

    @cached_property
    def coverage(self) -> SpanIndex[tuple[Instant, Instant]]:
        """The periods for which the node has a log."""
        return SpanIndex(self._coverage, lambda period: open_span(*period))


class EventSeries:
    """The events of one node and kind."""

    def __init__(self, events: Sequence[Event]) -> None:
        self._events = events

    @cached_property
    def by_time(self) -> SpanIndex[Event]:
        """The events by the time of their first message."""
        return SpanIndex(self._events, lambda event: span_of_times(event.at))

    @cached_property
    def by_ha_resource(self) -> Mapping[str, SpanIndex[Event]]:
        """The events by the HA resource that they name, and then by time."""
        groups = group_by_key((event.fields.get("sid", ""), event) for event in self._events)
        return {sid: SpanIndex(events, lambda event: span_of_times(event.at)) for sid, events in groups.items()}

    @cached_property
    def last_logged_us(self) -> Mapping[Fields, int]:
        """The time of the last message with each set of fields."""
        last_us: dict[Fields, int] = {}
        for event in self._events:
            if at := event.last or event.at:
                fields = frozenset(event.fields.items())
                last_us[fields] = max(at.us, last_us.get(fields, at.us))
        return last_us
