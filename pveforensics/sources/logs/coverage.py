"""Coverage: in which stretches of time a log, and each host in it, was writing, told by stamps alone."""

from pveforensics.sources.host_names import machine_name
from pveforensics.sources.readings import CoveredStretch, WrittenStamp
from pveforensics.timebase import SECOND

BACK_US = 120 * SECOND
"""A stamp that much earlier than the one before begins a new run: another boot, another paste, or a stepped clock."""

HOLE_US = 65 * 60 * SECOND
"""A silence that long ends a run; cron.hourly writes every 60 minutes on a healthy node."""

MOST_RUNS = 20_000
_MOST_HOSTS = 1_000
_LONGEST_QUOTE = 1_000  # The number of characters that are kept of the newest line of a run.
_DAY_US = 86_400 * SECOND
MONTH_BEGINS = (0, 31, 60, 91, 121, 152, 182, 213, 244, 274, 305, 335)


def comparable_time(stamp: WrittenStamp) -> tuple[str, int]:
    """A kind and a number: numbers of one kind can be compared."""
    if stamp.epoch_us is not None:
        return "epoch", stamp.epoch_us
    if stamp.uptime_us is not None:
        return "uptime", stamp.uptime_us
    days = MONTH_BEGINS[(stamp.month or 1) - 1] + (stamp.day or 1) + (stamp.year or 0) * 366
    return (
        "dated" if stamp.year is not None else "yearless"
    ), days * _DAY_US + stamp.second_of_day * SECOND + stamp.micro


def time_between(before: tuple[str, int], after: tuple[str, int]) -> int | None:
    """Microseconds from one to the other, None if they cannot be compared. A year's end between yearless stamps is a step forward."""
    if before[0] != after[0]:
        return None
    delta = after[1] - before[1]
    if before[0] == "yearless" and delta < -300 * _DAY_US:
        delta += 366 * _DAY_US
    return delta


class CoverageBuilder:
    """Takes the stamps of a file in order and leaves its runs."""

    def __init__(self) -> None:
        self.runs: list[CoveredStretch] = []
        self.boot = 0
        self.full = False
        self._first: WrittenStamp | None = None
        self.latest: WrittenStamp | None = None
        """The stamp that came last, also across runs."""
        self._newest: WrittenStamp | None = None
        self._at = ("", 0)
        self._newest_at = ("", 0)
        self._newest_line = (0, "")
        self._lines = (0, 0)

    def add(self, stamp: WrittenStamp, line: int, text: str, *, steps: bool = True) -> bool:
        """Note the stamp of one line; says whether it begins a run.

        `steps` is False where the clock of its host goes on: in a log of several hosts their clocks differ, line by line.
        """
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
        delta = time_between(self._at, comparable_time(stamp))
        return delta is None or delta < -BACK_US or delta > HOLE_US

    def extend(self, stamp: WrittenStamp, line: int, text: str) -> None:
        """Note the last of some lines that follow the one before without a hole or a step back."""
        at = comparable_time(stamp)
        ahead = time_between(self._newest_at, at)
        if ahead is not None and ahead >= 0:
            self._newest, self._newest_at = stamp, at
            self._newest_line = (line, text)
        self.latest, self._at = stamp, at
        self._lines = (self._lines[0], line)

    def close(self) -> None:
        """End the open run."""
        if self._first is not None and self._newest is not None:
            if len(self.runs) < MOST_RUNS:
                line, text = self._newest_line
                run = CoveredStretch(self._first, self._newest, *self._lines, self.boot, line, text[:_LONGEST_QUOTE])
                self.runs.append(run)
            else:
                self.full = True
        self._first = self._newest = None

    def new_boot(self) -> None:
        """A separator says that another boot begins."""
        self.close()
        self.boot += 1


class HostRuns:
    """Takes the stamps of each host in order and leaves its runs, which end at its boots."""

    def __init__(self) -> None:
        self._builders: dict[str, CoverageBuilder] = {}

    def add(self, host: str, stamp: WrittenStamp, line: int, text: str, *, goes_on: bool = False) -> bool:
        """Note the stamp of a line; says whether it begins a run of the host, as far as is known.

        `goes_on` says that the host's lines since the one before follow each other without a hole.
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

    def begin_boot(self, host: str) -> None:
        """The next line of the host is the first one of a boot."""
        if (builder := self._builders.get(machine_name(host))) is not None:
            builder.new_boot()

    def finished(self) -> dict[str, tuple[CoveredStretch, ...]]:
        """The runs of each host, if there are several: those of a single one are the log's."""
        for builder in self._builders.values():
            builder.close()
        return (
            {name: tuple(builder.runs) for name, builder in self._builders.items()} if len(self._builders) > 1 else {}
        )
