"""Converts the timestamps of a file to instants, resolving missing years, repeated hours and seconds since boot."""

from collections.abc import Mapping, Sequence

from msgspec import Struct

from pveforensics.clocks.dating.boot_clocks import WrongBootClock
from pveforensics.clocks.dating.file_stamps import real_time, stamps_in_order
from pveforensics.clocks.dating.years import StampYears
from pveforensics.clocks.dating.zones import NodeZone
from pveforensics.sources.readings import ScannedLog, WrittenStamp
from pveforensics.timebase import MINUTE, Instant, TimeBasis, parse_offset, zone_of_abbreviation

# A line that is up to this much older than the previous one was logged late. It does not begin a repeated hour.
_LATE = 2 * MINUTE
_NEAR = 30 * MINUTE  # Lines this close in time are taken to be in the same pass of a repeated hour.

Passes = tuple[Instant | None, Instant | None]
"""The instant of a timestamp, and its alternative if daylight saving time makes it ambiguous."""


def _in_real_years(us: int, resolution: int, basis: TimeBasis) -> Instant | None:
    """Return an instant, or None if the time is outside the plausible years."""
    return Instant(us, resolution, basis) if real_time(us) is not None else None


class KernelStart(Struct, frozen=True):
    """The wall-clock time at which a kernel started, and its possible error (rsyslog logs boot lines late)."""

    us: int
    error_us: int
    basis: TimeBasis

    def instant(self, uptime_us: int, resolution_us: int) -> Instant | None:
        """Return the wall-clock time for an uptime of this boot."""
        return _in_real_years(self.us + uptime_us, resolution_us + self.error_us, self.basis)


class FileClock(Struct, frozen=True):
    """Interprets the timestamps of one file.

    `resolved` holds the times that were determined with the help of neighboring lines. `start` is the boot time for
    timestamps that count seconds since boot.
    """

    book: StampYears
    zone: NodeZone
    resolved: Mapping[tuple[int, str], Instant]
    start: KernelStart | None = None
    wrong_clocks: tuple[WrongBootClock, ...] = ()

    def corrected(self, line: int, stamp: WrittenStamp | None) -> WrittenStamp | None:
        """Return the timestamp that a line would have if its boot had begun with a correct hardware clock."""
        for clock in self.wrong_clocks:
            if clock.first <= line < clock.end:
                return clock.corrected(stamp)
        return stamp

    def instant(self, line: int, stamp: WrittenStamp | None, after: Instant | None = None) -> Instant | None:
        """Return the instant of a timestamp on a line, or None.

        For the last line of a repeated message, `after` is the time of its first line.
        """
        if stamp is None:
            return None
        if self.resolved and (known := self.resolved.get((line, stamp.text))) is not None:
            return known
        first, second = both_passes(self.book, self.zone, line, stamp)
        is_undated = first is None and stamp.month is None and stamp.epoch_us is None
        if is_undated and self.start is not None and stamp.uptime_us is not None:
            return self.start.instant(stamp.uptime_us, stamp.resolution_us)
        if first is None or second is None or after is None:
            return first
        return second if first.us + _LATE < after.us else first


def file_clock(scan: ScannedLog, book: StampYears, zone: NodeZone) -> FileClock:
    """Return the clock of a file, after deciding for each timestamp in a repeated hour which pass it belongs to.

    When daylight saving time ends, one hour of local time occurs twice. Each occurrence is called a pass. `book`
    supplies the years that the timestamps lack.
    """
    if zone.rule is None:  # Without daylight saving rules, no timestamp is ambiguous.
        return FileClock(book, zone, {})
    marks = stamps_in_order(scan)
    epochs = {hint.line: hint.epoch_us for hint in scan.hints if hint.exact}
    passes = [_proven_pass(both_passes(book, zone, mark.line, mark.stamp), epochs.get(mark.line)) for mark in marks]
    chosen = choose_passes(passes)
    resolved = {(mark.line, mark.stamp.text): at for mark, at in zip(marks, chosen, strict=True) if at is not None}
    return FileClock(book, zone, resolved)


def _proven_pass(passes: Passes, epoch_us: int | None) -> Passes:
    """Return the one pass that a line proves by also stating its time as an epoch, or else both."""
    if epoch_us is None:
        return passes
    return next(((at, None) for at in passes if at and abs(at.us - epoch_us) <= _LATE), passes)


def choose_passes(lines: Sequence[Passes], previous: int | None = None) -> list[Instant | None]:
    """Return the instant of each of these consecutive lines. `previous` is the time of the line before them."""
    # The first sweep decides each line by the line before it. The second revisits the doubtful ones by the next line.
    chosen: list[Instant | None] = []
    doubtful: dict[int, tuple[Instant, Instant]] = {}
    for index, (first, second) in enumerate(lines):
        at = first
        if first is not None and second is not None:
            at, is_certain = _choose_by_previous_line(first, second, previous)
            inherits_doubt = at is first and index - 1 in doubtful
            if inherits_doubt or not is_certain:
                doubtful[index] = (first, second)
        chosen.append(at)
        previous = at.us if at is not None else previous
    _decide_by_next_line(chosen, doubtful)
    return chosen


def _choose_by_previous_line(first: Instant, second: Instant, previous: int | None) -> tuple[Instant, bool]:
    """Return which of two possible instants an ambiguous local time stands for, and whether that is certain.

    When daylight saving time ends, one hour of local time occurs twice. Each occurrence is called a pass. `previous` is
    the time of the previous line. The second pass is chosen if that line is already past the first, and the first if it
    closely follows that line. Otherwise the result is uncertain: the first pass, with the distance between both added
    to its error.
    """
    if first.us > second.us:  # This hour is skipped in the spring, so no correct clock showed it.
        return _with_error(second, first.us - second.us), True
    if previous is not None:
        if previous > first.us + _LATE:
            return second, True
        if first.us - previous <= _NEAR:
            return first, True
    return _with_error(first, second.us - first.us), False


def _with_error(at: Instant, error: int) -> Instant:
    """Return the same time with a larger error."""
    return Instant(at.us, at.error_us + error, at.basis)


def _decide_by_next_line(chosen: list[Instant | None], doubtful: Mapping[int, tuple[Instant, Instant]]) -> None:
    """Settle each doubtful line whose next line precedes its second pass, or follows that pass closely.

    `chosen` is updated in place. `doubtful` maps its indexes to their times in both passes.
    """
    following: Instant | None = None
    for index in reversed(range(len(chosen))):
        if index not in doubtful:
            following = chosen[index] or following
            continue
        first, second = doubtful[index]
        if following is not None and following.us - second.us <= _NEAR:
            following = chosen[index] = first if following.us + _LATE < second.us else second


def both_passes(book: StampYears, zone: NodeZone, line: int, stamp: WrittenStamp) -> Passes:
    """Return the instant of a timestamp, and its alternative if a daylight saving change makes it ambiguous.

    The alternative is None for an ordinary timestamp. Both are None if the date is unknown or implausible. `book`
    supplies a missing year, and `zone` a missing UTC offset.
    """
    resolution = stamp.resolution_us
    if stamp.epoch_us is not None:
        return _in_real_years(stamp.epoch_us, resolution, TimeBasis.STATED), None
    local = book.at(line, stamp) if stamp.month is not None else None
    if local is None:
        return None, None
    basis = TimeBasis.YEAR_INFERRED if stamp.year is None else TimeBasis.ZONE_INFERRED
    own_offset = parse_offset(stamp.zone) if stamp.zone else None
    if own_offset is not None:
        # A numeric offset and UTC are exact. The offset of any other abbreviation counts as inferred.
        is_stated = stamp.year is not None and zone_of_abbreviation(stamp.zone) in (None, "UTC")
        return _in_real_years(local - own_offset, resolution, TimeBasis.STATED if is_stated else basis), None
    first_offset, second_offset = zone.offsets(local)
    first_pass = _in_real_years(local - first_offset, resolution, basis)
    if first_offset == second_offset:
        return first_pass, None
    return first_pass, _in_real_years(local - second_offset, resolution, basis)
