"""Corrects the timestamps in the first minutes of a boot whose hardware clock was wrong by days or years."""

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
"""The events that are logged when the clock is corrected."""

# A boot can run this long on a wrong clock. A later correction is not due to a dead RTC battery.
LONGEST_WRONG_CLOCK_US = HOUR
_LONGEST_GAP_US = 20 * DAY
"""The longest downtime before such a boot.

It is also the minimum clock error in an excerpt, whose parts may have been pasted in any order.
"""
_MOST_CLOCK_STEPS = 3
_OUT_OF_ORDER_US = 60 * SECOND  # Lines of different daemons are logged in order of arrival, not of their timestamps.
_SOME_LEAP_YEAR = 2024


class WrongBootClock(Struct, frozen=True):
    """A wrong clock that wrote the lines from `first` to `end` (exclusive), and was then set from `old` to `right`."""

    first: int
    end: int
    old: int
    right: WrittenStamp

    def corrected(self, stamp: WrittenStamp | None) -> WrittenStamp | None:
        """Return the timestamp that a correct clock would have written. Its text is unchanged.

        It is as far before `right` as the wrong timestamp is before `old`. A timestamp outside the hour before the
        correction is returned as it is.
        """
        value = clock_us(stamp)
        if stamp is None or value is None:
            return stamp
        until_correction_us = self.old - value
        if until_correction_us < -180 * DAY and has_no_year(stamp):  # The year changed between the two timestamps.
            until_correction_us += 366 * DAY
        if not -_OUT_OF_ORDER_US <= until_correction_us <= LONGEST_WRONG_CLOCK_US:
            return stamp
        right = (clock_us(self.right) or 0) - until_correction_us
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
    """Return the parts of a log that were written after a boot, before a clock that was days off was corrected."""
    found: list[WrongBootClock] = []
    boot_lines = [record.line for record in scan.records if record.kind in _BOOTS]
    setter_lines = {record.line for record in scan.records if record.kind in _SETTERS}
    for index, run in enumerate(scan.runs):
        boot = bisect_left(boot_lines, run.first_line - 1)
        if boot < len(boot_lines) and boot_lines[boot] <= run.last_line:
            found += _wrong_clocks_of_boot(scan, index, setter_lines)
    return tuple(found[:100])  # The number is limited because each line is compared with all of them.


def _wrong_clocks_of_boot(scan: ScannedLog, index: int, setter_lines: set[int]) -> list[WrongBootClock]:
    """Return the wrong clocks of the boot in run `index`, or nothing if its clock was right.

    The clock was wrong if it was set by more than a day within an hour, or if the log soon returns to the time before
    the boot. There can be several wrong clocks, because systemd may set the clock to its build date before NTP works.
    """
    boot_run = scan.runs[index]
    suspect = [boot_run]
    for run in scan.runs[index + 1 : index + 1 + _MOST_CLOCK_STEPS]:
        previous = suspect[-1]
        jump_us = _between_us(boot_run.last, run.first)
        if jump_us is None or (_between_us(previous.first, previous.last) or 0) > LONGEST_WRONG_CLOCK_US:
            return []
        if run.first_line in setter_lines and abs(jump_us) > DAY:
            return _corrections_for_runs(suspect, run.first)
        gap_us = _between_us(scan.runs[index - 1].last, run.first) if index else None
        # In an excerpt, people quote lines from other days, separated by their own text.
        is_separate_quote = not scan.whole and run.first_line - previous.last_line > 1
        if gap_us is None or is_separate_quote:
            return []
        # This run continues the time from before the boot, so the boot's own time should lie between the two.
        if -_OUT_OF_ORDER_US <= gap_us <= _LONGEST_GAP_US:
            tolerance_us = DAY if scan.whole else _LONGEST_GAP_US
            boot_fits_in_gap = -tolerance_us <= gap_us - jump_us <= gap_us + tolerance_us
            return [] if boot_fits_in_gap else _corrections_for_runs(suspect, run.first)
        suspect.append(run)
    return []


def _corrections_for_runs(wrong_runs: Sequence[CoveredStretch], right: WrittenStamp) -> list[WrongBootClock]:
    """Return a correction for each of several consecutive runs of log lines that were written with a wrong clock.

    `right` is the first correct timestamp after the last run. The runs are corrected from last to first, because the
    corrected start of each run is the correct time at which the run before it ended.
    """
    found: list[WrongBootClock] = []
    for run in reversed(wrong_runs):
        # The kernel's banner can be the line just above the first run of its boot.
        first_line = run.first_line - 1 if run is wrong_runs[0] else run.first_line
        clock = WrongBootClock(first_line, run.last_line + 1, clock_us(run.last) or 0, right)
        found.append(clock)
        right = clock.corrected(run.first) or right
    return found


def _between_us(one: WrittenStamp, other: WrittenStamp) -> int | None:
    """Return the microseconds between two comparable timestamps. Without a year, the shorter distance is assumed."""
    start, end = clock_us(one), clock_us(other)
    if start is None or end is None or (one.epoch_us is None) != (other.epoch_us is None):
        return None
    if has_no_year(one) or has_no_year(other):
        return (end - start + 183 * DAY) % (366 * DAY) - 183 * DAY
    return end - start


def right_boot_clocks(scan: ScannedLog, clocks: Sequence[WrongBootClock]) -> ScannedLog:
    """Return the log with the timestamps of these wrong clocks corrected.

    Time hints in the affected lines are dropped, because they also come from the wrong clock.
    """
    if not clocks:
        return scan

    def clock_of(line: int) -> WrongBootClock | None:
        return next((clock for clock in clocks if clock.first <= line < clock.end), None)

    def correct(line: int, stamp: WrittenStamp | None) -> WrittenStamp | None:
        clock = clock_of(line)
        return clock.corrected(stamp) if clock is not None else stamp

    records = tuple(
        replace(record, stamp=correct(record.line, record.stamp), last=correct(record.line, record.last))
        for record in scan.records
    )
    runs = []
    for run in scan.runs:
        first = correct(run.first_line, run.first) or run.first
        last = correct(run.last_line, run.last) or run.last
        runs.append(replace(run, first=first, last=last))
    hints = tuple(hint for hint in scan.hints if clock_of(hint.line) is None)
    return replace(scan, records=records, runs=tuple(runs), hints=hints)


def clock_us(stamp: WrittenStamp | None) -> int | None:
    """Return a timestamp as a number that is comparable within its file. A missing year is taken as a leap year."""
    if stamp is None:
        return None
    return stamp.epoch_us if stamp.epoch_us is not None else local_us_in_year(stamp, stamp.year or _SOME_LEAP_YEAR)
