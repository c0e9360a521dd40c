"""From a file's stamps to instants: the right year, the right pass of a repeated hour, kernel seconds after a known boot."""

from collections.abc import Mapping

from msgspec import Struct

from pveforensics.clocks.dating.file_stamps import real_time, stamps_in_order
from pveforensics.clocks.dating.years import StampYears
from pveforensics.clocks.dating.zones import NodeZone
from pveforensics.sources.readings import ScannedLog, WrittenStamp
from pveforensics.timebase import SECOND, Instant, TimeBasis, parse_offset, zone_of_abbreviation

_LATE = (
    120 * SECOND
)  # a line this much older than the one before it is only late, not in the second pass of a repeated hour
_NEAR = 30 * 60 * SECOND  # a line this near to its neighbour in time is the next thing that happened


def _in_real_years(us: int, resolution: int, basis: TimeBasis) -> Instant | None:
    return Instant(us, resolution, basis) if real_time(us) is not None else None


class KernelStart(Struct, frozen=True):
    """The wall-clock moment of kernel second zero of one boot, and how far it may be off (rsyslog logs boot lines late)."""

    us: int
    error_us: int
    basis: TimeBasis

    def instant(self, uptime_us: int, resolution_us: int) -> Instant | None:
        """The moment of a kernel second."""
        return _in_real_years(self.us + uptime_us, resolution_us + self.error_us, self.basis)


class FileClock(Struct, frozen=True):
    """Reads the stamps of one file: `resolved` are those that the lines around them settle, `start` is second zero of kernel seconds."""

    book: StampYears
    zone: NodeZone
    resolved: Mapping[tuple[int, str], Instant]
    start: KernelStart | None = None

    def instant(self, line: int, stamp: WrittenStamp | None, after: Instant | None = None) -> Instant | None:
        """The instant of a stamp on a line, or None. `after` is an earlier instant of the same storm."""
        if stamp is None:
            return None
        if self.resolved and (known := self.resolved.get((line, stamp.text))) is not None:
            return known
        first, second = both_passes(self.book, self.zone, line, stamp)
        if (
            first is None
            and self.start is not None
            and stamp.uptime_us is not None
            and stamp.month is None
            and stamp.epoch_us is None
        ):
            return self.start.instant(stamp.uptime_us, stamp.resolution_us)
        if first is None or second is None or after is None:
            return first
        return second if first.us + _LATE < after.us else first


def file_clock(scan: ScannedLog, book: StampYears, zone: NodeZone) -> FileClock:
    """Walk through the stamps of a file in the order of its lines and settle which pass of a repeated hour each belongs to."""
    if zone.rule is None:  # its clock shows no hour twice and skips none: a stamp alone is a moment
        return FileClock(book, zone, {})
    marks = stamps_in_order(scan)
    chosen: list[Instant | None] = []
    doubtful: dict[int, Instant] = {}
    previous: int | None = None
    for k, mark in enumerate(marks):
        first, second = both_passes(book, zone, mark.line, mark.stamp)
        if first is not None and second is not None:
            first, sure = choose_hour_pass(first, second, previous)
            if not sure:
                doubtful[k] = second
        chosen.append(first)
        previous = first.us if first is not None else previous
    decide_by_next_line(chosen, doubtful)
    resolved = {(mark.line, mark.stamp.text): at for mark, at in zip(marks, chosen, strict=True) if at is not None}
    return FileClock(book, zone, resolved)


def choose_hour_pass(first: Instant, second: Instant, previous: int | None) -> tuple[Instant, bool]:
    """The pass that goes on from the line before; False if nothing tells, then the first with an error of the difference."""
    if first.us > second.us:  # an hour that spring skips: no clock of this zone ever showed it
        return _with_error(second, first.us - second.us), True
    if previous is not None:
        if previous > first.us + _LATE:
            return second, True
        if first.us - previous <= _NEAR:
            return first, True
    return _with_error(first, second.us - first.us), False


def _with_error(at: Instant, error: int) -> Instant:
    return Instant(at.us, at.error_us + error, at.basis)


def decide_by_next_line(chosen: list[Instant | None], doubtful: Mapping[int, Instant]) -> None:
    """A doubtful line that is followed closely after its second pass, and not after its first, belongs to the second."""
    following: int | None = None
    for k in range(len(chosen) - 1, -1, -1):
        second, at = doubtful.get(k), chosen[k]
        if second is not None and following is not None and -_LATE <= following - second.us <= _NEAR:
            chosen[k] = at = second
        following = at.us if at is not None else following


def both_passes(
    book: StampYears, zone: NodeZone, line: int, stamp: WrittenStamp
) -> tuple[Instant | None, Instant | None]:
    """The instant of a stamp, and in the hours of a clock change the one of its other pass."""
    resolution = stamp.resolution_us
    if stamp.epoch_us is not None:
        return _in_real_years(stamp.epoch_us, resolution, TimeBasis.STATED), None
    local = book.at(line, stamp) if stamp.month is not None else None
    if local is None:
        return None, None
    own = parse_offset(stamp.zone) if stamp.zone else None
    if own is not None:
        plain = zone_of_abbreviation(stamp.zone) in (None, "UTC")
        basis = (
            TimeBasis.YEAR_INFERRED if stamp.year is None else TimeBasis.STATED if plain else TimeBasis.ZONE_INFERRED
        )
        return _in_real_years(local - own, resolution, basis), None
    basis = TimeBasis.YEAR_INFERRED if stamp.year is None else TimeBasis.ZONE_INFERRED
    first, second = zone.offsets(local)
    one = _in_real_years(local - first, resolution, basis)
    return one, None if first == second else _in_real_years(local - second, resolution, basis)
