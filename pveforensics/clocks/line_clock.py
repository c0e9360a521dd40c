"""Dates any line of a log on the common clock, whether or not it is an event."""

import functools
from bisect import bisect_right
from operator import itemgetter

from pveforensics.clocks import DatedEvents
from pveforensics.clocks.align import on_common_clock, shift_instant
from pveforensics.clocks.offsets import offset_at_line
from pveforensics.sources.readings import ScannedLog, WrittenStamp
from pveforensics.timebase import Instant


class LineClock:
    """The clock of one log. Line numbers are those of the scan."""

    def __init__(self, log: ScannedLog, dated: DatedEvents) -> None:
        self._log = log
        self._dated = dated

    def own_time(self, line: int, stamp: WrittenStamp | None) -> Instant | None:
        """Return the time of a line on its node's clock. In a repeated hour, the resolved line above it decides."""
        above = bisect_right(self._resolved, line, key=itemgetter(0))
        after = self._resolved[above - 1][1] if above else None
        clock = self._dated.clocks[self._log.path]
        return clock.instant(line, clock.corrected(line, stamp), after)

    def common_time(self, line: int, node: str, own: Instant) -> Instant:
        """Move the time of a line to the common clock.

        A clock that was set back shows some times twice, so the offset of the event above the line is preferred.
        """
        offsets = self._dated.shifts.get(node, ())
        if len(offsets) > 1 and not self._log.moved_lines:
            events = self._events_by_node.get(node, [])
            if above := bisect_right(events, line, key=lambda event: event[0]):
                _, seq = events[above - 1]
                return shift_instant(own, offset_at_line(offsets, seq)) or own
        return on_common_clock(own, node, self._dated.shifts) or own

    @functools.cached_property
    def _resolved(self) -> list[tuple[int, Instant]]:
        """The lines whose time was decided with the help of their neighbors, in order."""
        return sorted((line, at) for (line, _), at in self._dated.clocks[self._log.path].resolved.items())

    @functools.cached_property
    def _events_by_node(self) -> dict[str, list[tuple[int, int]]]:
        """The line number and the sequence number of each event in this log, in order."""
        found: dict[str, list[tuple[int, int]]] = {}
        for event in self._dated.common.events:
            for proof in event.evidence:
                if proof.path == self._log.path:
                    found.setdefault(event.node, []).append((proof.line, event.seq))
        return {node: sorted(events) for node, events in found.items()}
