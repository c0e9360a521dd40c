"""The year of stamps that carry none: walked through each file and rotation set from what is dated."""

import datetime as dt
from bisect import bisect_left, bisect_right
from collections.abc import Mapping, Sequence

from msgspec import Struct

from pveforensics.clocks.dating.file_stamps import (
    MONTHS_US,
    SLACK_US,
    NewestDate,
    NewestDates,
    StampAtLine,
    date_in_path_us,
    file_time_us,
    has_no_year,
    hint_us,
    is_lower_bound,
    local_us_in_year,
    local_us_with_year,
    stamps_in_order,
)
from pveforensics.model import YearSource
from pveforensics.sources.readings import ScannedLog, TimeHint, WrittenStamp
from pveforensics.timebase import DAY, SECOND, local_us

_EPOCH_YEAR = 1970
_SOME_LEAP_YEAR = 2024
_YEAR_US = 365 * DAY

STATED, WEAK = "stated", "file time only (weak)"


class StampYears(Struct, frozen=True):
    """The year of each stamp of one file: `at` gives local microseconds for a line's stamp, `basis` says from where."""

    lines: tuple[int, ...] = ()
    places: tuple[int | None, ...] = ()
    basis: str = STATED
    source: YearSource = YearSource.STATED

    def at(self, line: int, stamp: WrittenStamp) -> int | None:
        """Local microseconds of a stamp on a line (or of a later line of the same storm); None if its year is unknown."""
        if stamp.year is not None:
            return local_us_in_year(stamp, stamp.year)
        k = bisect_left(self.lines, line)
        for i in (k, k - 1, k + 1):
            if 0 <= i < len(self.places) and (near := self.places[i]) is not None:
                return nearest_year(stamp, near)
        return None


def nearest_year(stamp: WrittenStamp, near: int) -> int | None:
    """Local microseconds of the stamp in the year that brings it nearest to a moment."""
    year = _EPOCH_YEAR + near // _YEAR_US
    best = local_us_in_year(stamp, year)
    if best is not None and abs(best - near) < 150 * DAY:  # nearest in this year, whatever the year's length
        return best
    years = range(year - 8, year + 9) if stamp.month == 2 else range(year - 2, year + 2)  # 29 February may be far away
    return min(
        (at for each in years if (at := local_us_in_year(stamp, each)) is not None),
        key=lambda at: abs(at - near),
        default=None,
    )


def latest_before(stamp: WrittenStamp, bound: int) -> int | None:
    """Local microseconds of the stamp in the latest year in which it does not lie after the bound."""
    year = _EPOCH_YEAR + bound // _YEAR_US + 1
    return next(
        (at for y in range(year, year - 10, -1) if (at := local_us_in_year(stamp, y)) is not None and at <= bound), None
    )


def earliest_after(stamp: WrittenStamp, bound: int) -> int | None:
    """Local microseconds of the stamp in the first year in which it does not lie before the bound."""
    year = _EPOCH_YEAR + bound // _YEAR_US - 1
    return next(
        (at for y in range(year, year + 11) if (at := local_us_in_year(stamp, y)) is not None and at >= bound), None
    )


class _YearWalk(Struct):
    """One file on its way to a year for each stamp. `known` holds the marks whose year the file itself tells, and what tells it."""

    scan: ScannedLog
    marks: list[StampAtLine]
    known: dict[int, tuple[int, str]]
    places: list[int | None]
    basis: str = ""
    source: YearSource = YearSource.UNKNOWN


def infer_years(
    rotated: Sequence[Sequence[ScannedLog]],
    dates: NewestDates,
    node_of_path: Mapping[str, str],
    stated_year: int | None,
) -> dict[str, StampYears]:
    """A year book for every log; of the files of one log the newest comes first. Where nothing at all tells the year, its places are None and its basis is empty."""
    books: dict[str, StampYears] = {}
    for series in rotated:
        newer: _YearWalk | None = None
        for scan in series:
            marks = [
                mark
                for mark in stamps_in_order(scan)
                if has_no_year(mark.stamp) or local_us_with_year(mark.stamp) is not None
            ]
            walk = _YearWalk(scan, marks, _known_places(scan, marks), [None] * len(marks))
            node = dates.of_node.get(node_of_path.get(scan.path, ""), NewestDate())
            _walk_file(walk, *_place_of_last_stamp(walk, newer, node, dates.of_all, stated_year))
            lines = tuple(mark.line for mark in marks)
            books[scan.path] = StampYears(lines, tuple(walk.places), walk.basis, walk.source)
            if any(at is not None for at in walk.places):
                newer = walk
    return books


def _known_places(scan: ScannedLog, marks: Sequence[StampAtLine]) -> dict[int, tuple[int, str]]:
    """The marks that the file dates itself: stamps with a year, and hints on or before their line."""
    stated = {index: local_us_with_year(mark.stamp) for index, mark in enumerate(marks)}
    known = {index: (at, STATED) for index, at in stated.items() if at is not None}
    for hint in sorted(scan.hints, key=lambda hint: (not hint.exact, hint.line)):
        moment = hint_us(hint)
        index, at = _dated_by(hint, moment, marks) if moment is not None else (0, None)
        if at is not None:
            known.setdefault(index, (at, f"{hint.what or 'date'} in line {hint.line}"))
    return known


def _dated_by(hint: TimeHint, at: int, marks: Sequence[StampAtLine]) -> tuple[int, int | None]:
    """Which mark a hint dates, and where it puts it (local microseconds). The hint is believed: it agrees with the stamp of its own line."""
    below = bisect_right(marks, hint.line, key=lambda mark: mark.line)
    beside = [index for index in (below - 1, below) if 0 <= index < len(marks) and has_no_year(marks[index].stamp)]
    if hint.stamp is not None:
        of_line = bisect_left(marks, hint.line, key=lambda mark: mark.line)
        its_own = has_no_year(hint.stamp) and not is_lower_bound(hint) and of_line < below
        return of_line, nearest_year(hint.stamp, at) if its_own else None
    if below in beside and marks[below].line - hint.line <= 40:
        if hint.what == "active":  # `Active: active (running) since ...` with its ten last lines below
            return below, earliest_after(marks[below].stamp, at - SLACK_US)
        if hint.what.endswith("end"):  # `-- Logs begin at ..., end at ...`
            return below, latest_before(marks[below].stamp, at + SLACK_US)
        if hint.what.endswith("above the log"):  # a day that people speak of may be long ago
            near = nearest_year(marks[below].stamp, at)
            return below, near if near is not None and abs(near - at) <= MONTHS_US else None
    if is_lower_bound(hint) or not beside:
        return below, None
    nearest = min(beside, key=lambda index: abs(marks[index].line - hint.line))
    return nearest, nearest_year(marks[nearest].stamp, at)


def _place_of_last_stamp(
    walk: _YearWalk, newer: _YearWalk | None, node: NewestDate, bundle: NewestDate, stated_year: int | None
) -> tuple[int | None, str, YearSource]:
    """The place of the file's last yearless stamp, from what lies outside the file, and what says so."""
    last = next((mark.stamp for mark in reversed(walk.marks) if has_no_year(mark.stamp)), None)
    if last is None:
        return None, STATED, YearSource.STATED
    mtime = file_time_us(walk.scan.mtime)
    by_time = nearest_year(last, mtime) if mtime is not None else None
    fits = by_time is not None and mtime is not None and abs(by_time - mtime) <= SLACK_US
    if newer is not None:
        first = next(at for at in newer.places if at is not None)
        at = latest_before(last, first + SLACK_US)
        if fits and by_time is not None and (at is None or by_time < at):
            return by_time, "rotation and file time", _source_of_file_time(by_time, bundle)
        return at, "rotation and file time" if fits else f"rotation ({newer.basis})", _source_of_rotated(newer)
    if fits:
        return by_time, "file time", _source_of_file_time(by_time, bundle)
    if (named := date_in_path_us(walk.scan.path)) is not None:
        return nearest_year(last, named), "date in its name", YearSource.PATH
    for dated, whose in ((node, "of the node"), (bundle, "of the bundle")):
        if dated.newest is not None:
            return (
                latest_before(last, dated.newest + MONTHS_US),
                f"newest date {whose}: {dated.what}",
                YearSource.OTHER_DATES,
            )
    if stated_year is not None:
        new_year = local_us(stated_year + 1, 1, 1) or 0
        return latest_before(last, new_year - 1), "--year", YearSource.OPTION  # 29 February may be earlier.
    if node.bound is not None or bundle.bound is not None:
        bound = max(node.bound or 0, bundle.bound or 0)
        # a unit has been `failed since` the very moment of a line
        beside = (nearest_year(mark.stamp, bound) for mark in walk.marks if has_no_year(mark.stamp))
        if any(at is not None and abs(at - bound) <= 2 * SECOND for at in beside):
            return nearest_year(last, bound), "a date given for one of its lines", YearSource.OTHER_DATES
        return (
            earliest_after(last, bound - SLACK_US),
            "first year after the dates given (weak)",
            YearSource.EARLIER_DATES,
        )
    built = max(node.built or 0, bundle.built or 0)
    if mtime is not None and mtime > built:
        return latest_before(last, mtime + SLACK_US), WEAK, YearSource.FILE_TIME
    return (
        (
            earliest_after(last, built - SLACK_US),
            "first year after the kernel was built (weak)",
            YearSource.KERNEL_BUILD,
        )
        if built
        else (None, "", YearSource.UNKNOWN)
    )


def _source_of_file_time(at: int | None, bundle: NewestDate) -> YearSource:
    """The year of a file's modification time is only assumed, unless a date in the bundle agrees with it."""
    is_confirmed = at is not None and bundle.newest is not None and abs(at - bundle.newest) <= MONTHS_US
    return YearSource.OTHER_DATES if is_confirmed else YearSource.FILE_TIME


def _source_of_rotated(newer: _YearWalk) -> YearSource:
    """The year of a rotated log is as certain as that of the next newer file."""
    return YearSource.OTHER_DATES if newer.source is YearSource.STATED else newer.source


def _walk_file(walk: _YearWalk, head: int | None, basis: str, source: YearSource) -> None:
    """Fill the places: backwards from every known mark and from the head, forwards behind the last known one."""
    last, bound = len(walk.marks) - 1, head
    walk.basis, walk.source = basis, source
    if walk.known:
        inferred = [source for _, source in walk.known.values() if source != STATED] or [
            "neighbouring stamps with a year"
        ]
        walk.basis = inferred[-1] if any(has_no_year(mark.stamp) for mark in walk.marks) else STATED
        walk.source = YearSource.STATED if walk.basis == STATED else YearSource.OTHER_DATES
        last = max(walk.known)
        bound = walk.known[last][0]
        _forwards(walk, last, bound)
    for k in range(last, -1, -1):
        if bound is None:
            return
        bound = walk.known[k][0] if k in walk.known else _step_back(walk, k, bound)
        walk.places[k] = bound


def _step_back(walk: _YearWalk, k: int, bound: int) -> int | None:
    """The place of mark k, whose successor lies at `bound`."""
    stamp = walk.marks[k].stamp
    at = latest_before(stamp, bound + SLACK_US)
    same = earliest_after(stamp, at + DAY) if at is not None and _year(at) != _year(bound) else None
    if same is None:
        return at
    # a year later: the line is then later than the next one
    return same if same - bound <= MONTHS_US and _are_parts_of_one_time(walk, k) else at


def _are_parts_of_one_time(walk: _YearWalk, k: int) -> bool:
    """True if mark k ends a part that was put before an older one, rather than ten months without a line: `cat syslog*`, or logs of two nodes.

    So it is in any excerpt, and in a whole log if the two parts overlap or join.
    """
    first, last = k, k + 1
    while first and _is_soon_after(walk.marks[first - 1], walk.marks[first]):
        first -= 1
    while last + 1 < len(walk.marks) and _is_soon_after(walk.marks[last], walk.marks[last + 1]):
        last += 1
    return not walk.scan.whole or _is_soon_after(walk.marks[first], walk.marks[last])


def _is_soon_after(mark: StampAtLine, other: StampAtLine) -> bool:
    """True if within a year the other mark is later, or not much earlier."""
    one, two = (local_us_in_year(each.stamp, _SOME_LEAP_YEAR) for each in (mark, other))
    return one is not None and two is not None and two >= one - SLACK_US


def _year(us: int) -> int:
    return dt.date.fromordinal(us // DAY + 719163).year


def _forwards(walk: _YearWalk, start: int, bound: int) -> None:
    """Lines behind the last dated one: the year goes up where the date falls back by more than the slack."""
    mtime = file_time_us(walk.scan.mtime)
    for k in range(start + 1, len(walk.marks)):
        stamp = walk.marks[k].stamp
        at, same = earliest_after(stamp, bound - SLACK_US), nearest_year(stamp, bound)
        if at is not None and same is not None and at > same:
            late = mtime is not None and at > mtime + SLACK_US
            if late or (bound - same <= MONTHS_US and _are_parts_of_one_time(walk, k - 1)):
                at = same
        walk.places[k] = at
        bound = at if at is not None else bound
