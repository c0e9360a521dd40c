"""The stamps of one file as numbers that can be compared with those of other files, without asking its clock for each."""

from bisect import bisect_right
from collections.abc import Callable
from typing import NamedTuple, Protocol

import numpy as np

from pveforensics.sources.logs.coverage import HOLE_US, comparable_time
from pveforensics.sources.logs.everyday.gathered import Numbers
from pveforensics.sources.readings import ScannedLog, WrittenStamp
from pveforensics.timebase import HOUR, Instant

_RUN = 1 << 32
"""More than there are hours."""


class StampReader(Protocol):
    """What reads the stamps of one file."""

    def instant(self, line: int, stamp: WrittenStamp | None, after: Instant | None = None) -> Instant | None:
        """The instant of a stamp on a line, or None."""
        ...


class TimeSpan(NamedTuple):
    """From one moment to another, in microseconds: in which a node went down, if it did, or near which lines matter."""

    since: int
    until: int


class FileTimes:
    """Microseconds in UTC for the stamps of a file; those that nothing dates can be compared within their file all the same."""

    def __init__(self, scan: ScannedLog, clock: StampReader) -> None:
        self._clock = clock
        self._runs = scan.runs
        self._first_lines = [run.first_line for run in scan.runs]

    @property
    def end(self) -> int | None:
        """When the file ends; None for one without stamps."""
        return self.moment_of(self._runs[-1].last_line, self._runs[-1].last) if self._runs else None

    def moment_of(self, line: int, stamp: WrittenStamp) -> int:
        """The moment of a stamp."""
        at = self._clock.instant(line, stamp)
        return at.us if at is not None else comparable_time(stamp)[1]

    def cut(self, line: int, stamp: WrittenStamp) -> TimeSpan:
        """The time in which the node went down before a boot whose first line this is."""
        at = self.moment_of(line, stamp)
        index = bisect_right(self._first_lines, line) - 1
        if index > 0 and at - self.moment_of(self._runs[index].first_line, self._runs[index].first) < HOLE_US:
            before = self._runs[index - 1]
            return TimeSpan(min(self.moment_of(before.last_line, before.last), at), at)
        return TimeSpan(at - HOLE_US, at)  # a longer silence would have ended the run

    def of_all(self, lines: Numbers, moments: Numbers, stamp_at: Callable[[int], WrittenStamp | None]) -> Numbers:
        """The moments of many lines; `stamp_at` reads the stamp of one of them, by its place. The clock is asked once for each hour of each run."""
        runs = np.searchsorted(self._first_lines, lines, "right")
        _, places, hours = np.unique(runs * _RUN + moments // HOUR, return_index=True, return_inverse=True)
        stamps = [(int(lines[index]), stamp_at(index)) for index in places.tolist()]
        shifts = [
            self.moment_of(line, stamp) - comparable_time(stamp)[1] if stamp is not None else 0
            for line, stamp in stamps
        ]
        return np.where(moments < 0, moments, moments + np.array(shifts, np.int64)[hours])
