"""Determines from timestamps which periods a log covers, overall and for each host.

A run is a stretch of lines without a long gap or a step back in time.
"""

from pveforensics.sources.host_names import machine_name
from pveforensics.sources.readings import CoveredStretch, WrittenStamp
from pveforensics.timebase import DAY, MINUTE, SECOND

BACK_US = 120 * SECOND
"""A step back by more than this starts a new run. It indicates another boot, another excerpt or a clock change."""

HOLE_US = 65 * MINUTE
"""A gap longer than this ends a run. On a healthy node, cron.hourly logs every 60 minutes."""

MOST_RUNS = 20_000
_MOST_HOSTS = 1_000
_LONGEST_QUOTE = 1_000  # The number of characters that are kept of the newest line of a run.
MONTH_BEGINS = (0, 31, 60, 91, 121, 152, 182, 213, 244, 274, 305, 335)


def comparable_time(stamp: WrittenStamp) -> tuple[str, int]:
    """Return the kind of a timestamp and its value in microseconds. Only values of the same kind are comparable."""
    if stamp.epoch_us is not None:
        return "epoch", stamp.epoch_us
    if stamp.uptime_us is not None:
        return "uptime", stamp.uptime_us
    days = MONTH_BEGINS[(stamp.month or 1) - 1] + (stamp.day or 1) + (stamp.year or 0) * 366
    return ("dated" if stamp.year is not None else "yearless"), days * DAY + stamp.second_of_day * SECOND + stamp.micro


def time_between(before: tuple[str, int], after: tuple[str, int]) -> int | None:
    """Return the microseconds between two comparable times, or None if their kinds differ.

    Between timestamps without a year, the change from December to January counts as a step forward.
    """
    if before[0] != after[0]:
        return None
    delta = after[1] - before[1]
    if before[0] == "yearless" and delta < -300 * DAY:
        delta += 366 * DAY
    return delta


class CoverageBuilder:
    """Builds the runs of a file from its timestamps, which are added in file order."""

    def __init__(self) -> None:
        self.runs: list[CoveredStretch] = []
        self.boot = 0
        self.full = False
        self._first: WrittenStamp | None = None
        self.latest: WrittenStamp | None = None
        """The timestamp that was added last, even if its run has ended."""
        self._newest: WrittenStamp | None = None
        self._at = ("", 0)
        self._newest_at = ("", 0)
        self._newest_line = (0, "")
        self._lines = (0, 0)

    def add(self, stamp: WrittenStamp, line: int, text: str, *, steps: bool = True) -> bool:
        """Add the timestamp of a line, and return whether it starts a run.

        `steps` is False if the clock of the line's host is known to be continuous. In a log of several hosts, their
        clocks may differ from line to line.
        """
        # The same timestamp object cannot start a run, so only the line numbers advance.
        if stamp is self.latest and self._first is not None:
            self._lines = (self._lines[0], line)
            if stamp is self._newest:
                self._newest_line = (line, text)
            return False
        begins = self._first is None or (steps and self._is_far(stamp))
        if begins:
            self.close()
            self._first = self._newest = stamp
            self._newest_at = comparable_time(stamp)
            self._lines = (line, line)
        self.extend(stamp, line, text)
        return begins

    def _is_far(self, stamp: WrittenStamp) -> bool:
        """Return whether a timestamp starts a new run, because of a long gap, a step back or a change of its kind."""
        delta = time_between(self._at, comparable_time(stamp))
        return delta is None or delta < -BACK_US or delta > HOLE_US

    def extend(self, stamp: WrittenStamp, line: int, text: str) -> None:
        """Extend the current run, a stretch of lines without a gap in time, to this line.

        The caller guarantees that there is no gap or large step back up to it. The line also becomes the newest of the
        run, unless an earlier line has a later timestamp.
        """
        at = comparable_time(stamp)
        ahead = time_between(self._newest_at, at)
        if ahead is not None and ahead >= 0:
            self._newest, self._newest_at = stamp, at
            self._newest_line = (line, text)
        self.latest, self._at = stamp, at
        self._lines = (self._lines[0], line)

    def close(self) -> None:
        """End the current run."""
        if self._first is not None and self._newest is not None:
            if len(self.runs) < MOST_RUNS:
                line, text = self._newest_line
                run = CoveredStretch(self._first, self._newest, *self._lines, self.boot, line, text[:_LONGEST_QUOTE])
                self.runs.append(run)
            else:
                self.full = True
        self._first = self._newest = None

    def new_boot(self) -> None:
        """End the current run, because a separator shows that another boot begins."""
        self.close()
        self.boot += 1


class HostRuns:
    """Builds separate runs for each host in a log. A boot of the host ends its run."""

    def __init__(self) -> None:
        self._builders: dict[str, CoverageBuilder] = {}

    def add(self, host: str, stamp: WrittenStamp, line: int, text: str, *, goes_on: bool = False) -> bool:
        """Add the timestamp of a line, and return whether it may start a run of its host.

        `goes_on` means that the host's lines since the previous call have no gap.
        """
        name = machine_name(host)
        builder = self._builders.get(name)
        if builder is None:
            if not name or len(self._builders) >= _MOST_HOSTS:
                return True
            builder = self._builders[name] = CoverageBuilder()
        if not goes_on:
            return builder.add(stamp, line, text)
        builder.extend(stamp, line, text)
        return False

    @property
    def full(self) -> bool:
        """Whether a host has more runs than are kept."""
        return any(builder.full for builder in self._builders.values())

    def begin_boot(self, host: str) -> None:
        """Record that the next line of the host is the first of a boot."""
        if (builder := self._builders.get(machine_name(host))) is not None:
            builder.new_boot()

    def finished(self) -> dict[str, tuple[CoveredStretch, ...]]:
        """Return the runs by host. The result is empty for a single host, whose runs are those of the log."""
        for builder in self._builders.values():
            builder.close()
        return (
            {name: tuple(builder.runs) for name, builder in self._builders.items()} if len(self._builders) > 1 else {}
        )
