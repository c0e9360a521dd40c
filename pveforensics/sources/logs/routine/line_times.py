"""Converts the timestamps of a file to times that are comparable across files, without a clock lookup for each line."""

from bisect import bisect_right
from collections.abc import Callable, Iterable
from typing import NamedTuple, Protocol

import numpy as np

from pveforensics.sources.logs.coverage import HOLE_US, comparable_time
from pveforensics.sources.logs.routine.gathered import Numbers
from pveforensics.sources.readings import ScannedLog, WrittenStamp
from pveforensics.timebase import HOUR, Instant

_RUN = 1 << 32
"""A factor larger than any number of hours, so that a run and an hour can be combined into one key."""


class StampReader(Protocol):
    """The clock that interprets the timestamps of one file."""

    def instant(self, line: int, stamp: WrittenStamp | None, after: Instant | None = None) -> Instant | None:
        """Return the instant of a timestamp on a line, or None if it is unknown."""
        ...


class TimeSpan(NamedTuple):
    """A period in microseconds, such as one in which a node went down or in which routine lines matter."""

    since: int
    until: int


class FileTimes:
    """Converts the timestamps of a file to microseconds in UTC. Undatable ones remain comparable within the file."""

    def __init__(self, scan: ScannedLog, clock: StampReader) -> None:
        self._clock = clock
        self._runs = scan.runs
        self._first_lines = [run.first_line for run in scan.runs]

    @property
    def end(self) -> int | None:
        """The time at which the file ends, or None if it has no timestamps."""
        return self.moment_of(self._runs[-1].last_line, self._runs[-1].last) if self._runs else None

    def moment_of(self, line: int, stamp: WrittenStamp) -> int:
        """Return the time of a timestamp in microseconds."""
        at = self._clock.instant(line, stamp)
        return at.us if at is not None else comparable_time(stamp)[1]

    def cut(self, line: int, stamp: WrittenStamp) -> TimeSpan:
        """Return the period in which the node must have gone down before the boot that starts at this line.

        The log is divided into runs, which are stretches without a gap longer than `HOLE_US`. The period ends at the
        boot. It begins at the end of the previous run if the boot is near the start of its own, and otherwise `HOLE_US`
        earlier.
        """
        at = self.moment_of(line, stamp)
        index = bisect_right(self._first_lines, line) - 1
        # If the boot is near the start of its run, the node went down after the previous run ended.
        if index > 0 and at - self.moment_of(self._runs[index].first_line, self._runs[index].first) < HOLE_US:
            before = self._runs[index - 1]
            return TimeSpan(min(self.moment_of(before.last_line, before.last), at), at)
        return TimeSpan(at - HOLE_US, at)  # A longer gap would have ended the run.

    def of_all(
        self, lines: Numbers, moments: Numbers, stamps_at: Callable[[Numbers], Iterable[WrittenStamp | None]]
    ) -> Numbers:
        """Convert the written times (`moments`) of many `lines` to UTC microseconds.

        A clock lookup for each line would be slow. The lines are therefore grouped by run (a stretch of the log without
        a gap) and by hour, and the offset of a group's first line is applied to the whole group. `stamps_at` returns the
        timestamps of the lines at some positions.
        """
        runs = np.searchsorted(self._first_lines, lines, "right")
        _, first_of_groups, group_of_line = np.unique(
            runs * _RUN + moments // HOUR, return_index=True, return_inverse=True
        )
        stamps = zip(lines[first_of_groups].tolist(), stamps_at(first_of_groups), strict=True)
        shifts = [
            self.moment_of(line, stamp) - comparable_time(stamp)[1] if stamp is not None else 0
            for line, stamp in stamps
        ]
        # A negative value marks a line without a timestamp, which is not shifted.
        return np.where(moments < 0, moments, moments + np.array(shifts, np.int64)[group_of_line])
