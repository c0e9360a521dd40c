"""Boot clocks: the first minutes of a boot whose hardware clock was days or years off, moved to where that boot belongs."""

import datetime as dt
from bisect import bisect_left
from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.clocks.dating.file_stamps import has_no_year, local_us_in_year
from pveforensics.sources.readings import CoveredStretch, ScannedLog, WrittenStamp
from pveforensics.timebase import DAY, HOUR, SECOND

_BOOTS = frozenset({"boot_started", "boot_separator"})
_SETTERS = frozenset(
    {"clock_stepped", "clock_synchronized", "time.stepped", "time.jump_detected", "journal_clock_step"}
)
"""Lines that are written when the clock has been set right."""

_LONGEST_US = HOUR  # how long a boot may run on a wrong clock; what is set later was no clock that lost its battery
_LONGEST_GAP_US = 20 * DAY
"""How long a node may have been off before such a boot, and how far off the clock must be in an excerpt, whose parts people may have put in any order."""
_MOST_STEPS = 3
_LATE_US = 60 * SECOND  # lines of several daemons stand in a log in the order of their arrival
_SOME_LEAP_YEAR = 2024


class WrongBootClock(Struct, frozen=True):
    """The lines `first` to `end` (without it) were written by a clock that showed `old` when it was set to what `right` says."""

    first: int
    end: int
    old: int
    right: WrittenStamp

    def corrected(self, stamp: WrittenStamp | None) -> WrittenStamp | None:
        """The stamp as a right clock would have written it; its text stays as it is."""
        value = _clock_us(stamp)
        if stamp is None or value is None:
            return stamp
        passed = self.old - value
        if passed < -180 * DAY and has_no_year(stamp):  # the end of December lies behind the beginning of January
            passed += 366 * DAY
        if not -_LATE_US <= passed <= _LONGEST_US:
            return stamp
        right = (_clock_us(self.right) or 0) - passed
        if stamp.epoch_us is not None:
            return replace(stamp, epoch_us=right)
        moment = dt.datetime(1970, 1, 1) + dt.timedelta(microseconds=right)  # noqa: DTZ001 - local time, as written
        second = moment.hour * 3600 + moment.minute * 60 + moment.second
        year = moment.year if self.right.year is not None else None
        # The wrong date may be on the other side of a change to or from daylight saving time.
        stamp = replace(stamp, zone=self.right.zone)
        return replace(
            stamp, year=year, month=moment.month, day=moment.day, second_of_day=second, micro=moment.microsecond
        )


def find_wrong_boot_clocks(scan: ScannedLog) -> tuple[WrongBootClock, ...]:
    """Boots of another time between lines that follow one another: in their first hour the clock was set by more than a day."""
    found: list[WrongBootClock] = []
    boots = [record.line for record in scan.records if record.kind in _BOOTS]
    setters = {record.line for record in scan.records if record.kind in _SETTERS}
    for index, first in enumerate(scan.runs):
        began = bisect_left(boots, first.first_line - 1)
        if began == len(boots) or boots[began] > first.last_line:
            continue
        odd = [first]  # systemd may set the clock to the date of its build, before the network tells the time
        for run in scan.runs[index + 1 : index + 1 + _MOST_STEPS]:
            off = _between_us(first.last, run.first)
            if off is None or (_between_us(odd[-1].first, odd[-1].last) or 0) > _LONGEST_US:
                break
            if run.first_line in setters and abs(off) > DAY:
                found += _chain(odd, run.first)
                break
            # people quote what happened another day between other words
            gap = _between_us(scan.runs[index - 1].last, run.first) if index else None
            if gap is None or (not scan.whole and run.first_line - odd[-1].last_line > 1):
                break
            if -_LATE_US <= gap <= _LONGEST_GAP_US:
                least = DAY if scan.whole else _LONGEST_GAP_US
                if not -least <= gap - off <= gap + least:
                    found += _chain(odd, run.first)
                break
            odd.append(run)
    return tuple(found[:100])  # each line is looked for in all of them


def _chain(odd: Sequence[CoveredStretch], right: WrittenStamp) -> list[WrongBootClock]:
    """The clocks of stretches that follow one another, the last of which ends where the time was `right`."""
    found: list[WrongBootClock] = []
    for run in reversed(odd):
        clock = WrongBootClock(run.first_line, run.last_line + 1, _clock_us(run.last) or 0, right)
        found.append(clock)
        right = clock.corrected(run.first) or right
    return found


def _between_us(one: WrittenStamp, other: WrittenStamp) -> int | None:
    """From one stamp to another; without a year the way that is shorter."""
    start, end = _clock_us(one), _clock_us(other)
    if start is None or end is None or (one.epoch_us is None) != (other.epoch_us is None):
        return None
    return (
        (end - start + 183 * DAY) % (366 * DAY) - 183 * DAY if has_no_year(one) or has_no_year(other) else end - start
    )


def right_boot_clocks(scan: ScannedLog, clocks: Sequence[WrongBootClock]) -> ScannedLog:
    """The scan with the stamps of these boots put right; moments that their lines state are those of the wrong clock and go."""
    if not clocks:
        return scan

    def right(line: int, stamp: WrittenStamp | None) -> WrittenStamp | None:
        clock = next((clock for clock in clocks if clock.first <= line < clock.end), None)
        return clock.corrected(stamp) if clock is not None else stamp

    records = tuple(
        replace(each, stamp=right(each.line, each.stamp), last=right(each.line, each.last)) for each in scan.records
    )
    edges = ((run, right(run.first_line, run.first), right(run.last_line, run.last)) for run in scan.runs)
    runs = tuple(replace(run, first=first or run.first, last=last or run.last) for run, first, last in edges)
    hints = tuple(hint for hint in scan.hints if not any(clock.first <= hint.line < clock.end for clock in clocks))
    return replace(scan, records=records, runs=runs, hints=hints)


def _clock_us(stamp: WrittenStamp | None) -> int | None:
    """What the clock showed, as a number that can be compared within a file; without a year in one and the same."""
    if stamp is None:
        return None
    return stamp.epoch_us if stamp.epoch_us is not None else local_us_in_year(stamp, stamp.year or _SOME_LEAP_YEAR)
