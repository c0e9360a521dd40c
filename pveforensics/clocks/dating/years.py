"""Infers the year of timestamps that have none, by walking through each log from a point whose date is known."""

import datetime as dt
from bisect import bisect_left, bisect_right
from collections.abc import Mapping, Sequence
from typing import NamedTuple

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
from pveforensics.common.grouping import group_by_key
from pveforensics.model import YearSource
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.readings import ScannedLog, TimeHint, WrittenStamp
from pveforensics.timebase import DAY, FOREVER_US, SECOND, local_us

_EPOCH_YEAR = 1970
_SOME_LEAP_YEAR = 2024
_YEAR_US = 365 * DAY

STATED, WEAK = "stated", "file time only (weak)"


class StampYears(Struct, frozen=True):
    """The years of one file's timestamps. `places` holds the local time of each of the `lines`.

    `basis` and `source` describe how the year was determined.
    """

    lines: tuple[int, ...] = ()
    places: tuple[int | None, ...] = ()
    basis: str = STATED
    source: YearSource = YearSource.STATED

    def at(self, line: int, stamp: WrittenStamp) -> int | None:
        """Return the local time of a timestamp at or near a line in microseconds, or None if its year is unknown."""
        if stamp.year is not None:
            return local_us_in_year(stamp, stamp.year)
        # The year comes from a dated timestamp at this line, or else from the one before or after it.
        position = bisect_left(self.lines, line)
        for index in (position, position - 1, position + 1):
            if 0 <= index < len(self.places) and (near := self.places[index]) is not None:
                return nearest_year(stamp, near)
        return None


def nearest_year(stamp: WrittenStamp, near: int) -> int | None:
    """Return the local time of a timestamp in the year that brings it closest to `near`."""
    year = _EPOCH_YEAR + near // _YEAR_US
    best = local_us_in_year(stamp, year)
    if best is not None and abs(best - near) < 150 * DAY:  # No other year can be closer.
        return best
    # The nearest February 29 can be up to eight years away.
    years = range(year - 8, year + 9) if stamp.month == 2 else range(year - 2, year + 2)
    return min(
        (at for each in years if (at := local_us_in_year(stamp, each)) is not None),
        key=lambda at: abs(at - near),
        default=None,
    )


def latest_before(stamp: WrittenStamp, bound: int) -> int | None:
    """Return the local time of a timestamp in the latest year in which it is not after `bound`."""
    year = _EPOCH_YEAR + bound // _YEAR_US + 1
    return next(
        (at for y in range(year, year - 10, -1) if (at := local_us_in_year(stamp, y)) is not None and at <= bound), None
    )


def earliest_after(stamp: WrittenStamp, bound: int) -> int | None:
    """Return the local time of a timestamp in the earliest year in which it is not before `bound`."""
    year = _EPOCH_YEAR + bound // _YEAR_US - 1
    return next(
        (at for y in range(year, year + 11) if (at := local_us_in_year(stamp, y)) is not None and at >= bound), None
    )


class _YearWalk(Struct):
    """The working state while the years of one file are inferred.

    `marks` are its timestamps, and `places` their local times. `known` maps the index of each mark that the file itself
    dates to its time and a description of the evidence.
    """

    scan: ScannedLog
    marks: list[StampAtLine]
    known: dict[int, tuple[int, str]]
    places: list[int | None]
    basis: str = ""
    source: YearSource = YearSource.UNKNOWN


class _YearEstimate(NamedTuple):
    """The local time of a file's last timestamp without a year, and how its year was determined."""

    at: int | None
    basis: str
    source: YearSource


def infer_years(
    rotated: Sequence[Sequence[ScannedLog]],
    dates: NewestDates,
    node_of_path: Mapping[str, str],
    stated_year: int | None,
) -> dict[str, StampYears]:
    """Return the years of every log by path. Each series in `rotated` lists the files of one log, newest first.

    If the year of a log is unknown, its places are None and its basis is empty.
    """
    books = _walk_logs(rotated, dates, node_of_path, stated_year, {})
    ends = _ends_of_nodes(books, node_of_path)
    if len(ends) > 1 and any(book.source is YearSource.FILE_TIME for book in books.values()):
        return _walk_logs(rotated, dates, node_of_path, stated_year, ends)
    return books


def _ends_of_nodes(books: Mapping[str, StampYears], node_of_path: Mapping[str, str]) -> dict[str, _YearEstimate]:
    """Return the last timestamp of each node. A log that has only its file time counts if the node has no other."""
    ends = group_by_key(
        (node_of_path.get(path, UNKNOWN), _YearEstimate(max(places), book.basis, book.source))
        for path, book in books.items()
        if (places := [at for at in book.places if at is not None])
    )
    ends.pop(UNKNOWN, None)
    return {
        node: max(own, key=lambda end: (end.source is not YearSource.FILE_TIME, end.at)) for node, own in ends.items()
    }


def _walk_logs(
    rotated: Sequence[Sequence[ScannedLog]],
    dates: NewestDates,
    node_of_path: Mapping[str, str],
    stated_year: int | None,
    ends: Mapping[str, _YearEstimate],
) -> dict[str, StampYears]:
    """Return the years of every log by path. `ends` has the last timestamp of each node, once that is known."""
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
            node = node_of_path.get(scan.path, "")
            own_dates = dates.of_node.get(node, NewestDate())
            estimate = _estimate_last_stamp(walk, newer, own_dates, dates.of_all, stated_year)
            if newer is None and estimate.source is YearSource.FILE_TIME:
                estimate = _follow_peers(walk, estimate, {peer: end for peer, end in ends.items() if peer != node})
            _walk_file(walk, *estimate)
            lines = tuple(mark.line for mark in marks)
            books[scan.path] = StampYears(lines, tuple(walk.places), walk.basis, walk.source)
            if any(at is not None for at in walk.places):
                newer = walk
    return books


def _known_places(scan: ScannedLog, marks: Sequence[StampAtLine]) -> dict[int, tuple[int, str]]:
    """Return the timestamps (`marks`) whose year the file itself shows, by index, as local time and evidence.

    A timestamp either states its year or gets it from a time hint, which is a full date in the text of a nearby line. A
    stated year takes precedence, then an exact hint.
    """
    stated = {index: local_us_with_year(mark.stamp) for index, mark in enumerate(marks)}
    known = {index: (at, STATED) for index, at in stated.items() if at is not None}
    for hint in sorted(scan.hints, key=lambda hint: (not hint.exact, hint.line)):
        moment = hint_us(hint)
        index, at = _mark_dated_by_hint(hint, moment, marks) if moment is not None else (0, None)
        if at is not None:
            known.setdefault(index, (at, f"{hint.what or 'date'} in line {hint.line}"))
    return known


def _mark_dated_by_hint(hint: TimeHint, at: int, marks: Sequence[StampAtLine]) -> tuple[int, int | None]:
    """Return the index of the timestamp that a hint at time `at` dates, and its local time (None if it dates none).

    Hints that contradict the timestamp of their own line have already been dropped.

    A hint is a full date in the text of the log, from which a nearby timestamp without a year can take its year.
    `marks` are the timestamps of the file in the order of their lines.
    """
    below = bisect_right(marks, hint.line, key=lambda mark: mark.line)
    # A hint on a line with a timestamp can date only that timestamp.
    if hint.stamp is not None:
        own = bisect_left(marks, hint.line, key=lambda mark: mark.line)
        dates_own_line = has_no_year(hint.stamp) and not is_lower_bound(hint) and own < below
        return own, nearest_year(hint.stamp, at) if dates_own_line else None
    neighbors = [index for index in (below - 1, below) if 0 <= index < len(marks) and has_no_year(marks[index].stamp)]
    is_heading = hint.what == "active" or hint.what.endswith(("end", "above the log"))
    # A heading describes the log that begins shortly below it. Any other hint dates the nearest timestamp.
    if is_heading and below in neighbors and marks[below].line - hint.line <= 40:
        return below, _time_below_heading(hint, at, marks[below].stamp)
    if is_lower_bound(hint) or not neighbors:
        return below, None
    nearest = min(neighbors, key=lambda index: abs(marks[index].line - hint.line))
    return nearest, nearest_year(marks[nearest].stamp, at)


def _time_below_heading(hint: TimeHint, at: int, stamp: WrittenStamp) -> int | None:
    """Return the local time of the first timestamp below a heading that states the time `at`."""
    if hint.what == "active":  # `Active: active (running) since ...` is followed by the unit's last ten lines.
        return earliest_after(stamp, at - SLACK_US)
    if hint.what.endswith("end"):  # The heading is `-- Logs begin at ..., end at ...`.
        return latest_before(stamp, at + SLACK_US)
    # A date that someone wrote above the log can refer to something long ago.
    nearest = nearest_year(stamp, at)
    return nearest if nearest is not None and abs(nearest - at) <= MONTHS_US else None


def _estimate_last_stamp(
    walk: _YearWalk, newer: _YearWalk | None, node: NewestDate, bundle: NewestDate, stated_year: int | None
) -> _YearEstimate:
    """Date the last timestamp without a year in a file, using the best evidence from outside the file.

    `newer` is the next newer file of the same rotated log. `node` and `bundle` hold the newest dates found elsewhere.
    """
    last = next((mark.stamp for mark in reversed(walk.marks) if has_no_year(mark.stamp)), None)
    if last is None:
        return _YearEstimate(None, STATED, YearSource.STATED)
    mtime = file_time_us(walk.scan.mtime)
    by_file_time = _time_matching_file_time(last, mtime)
    if newer is not None:
        return _estimate_by_rotation(last, newer, by_file_time, bundle)
    if by_file_time is not None:
        return _YearEstimate(by_file_time, "file time", _source_of_file_time(by_file_time, bundle))
    if (named := date_in_path_us(walk.scan.path)) is not None:
        return _YearEstimate(nearest_year(last, named), "date in its name", YearSource.PATH)
    for dated, whose in ((node, "of the node"), (bundle, "of the bundle")):
        if dated.newest is not None:
            at = latest_before(last, dated.newest + MONTHS_US)
            return _YearEstimate(at, f"newest date {whose}: {dated.what}", YearSource.OTHER_DATES)
    if stated_year is not None:
        new_year = local_us(stated_year + 1, 1, 1) or 0
        # February 29 can end up in an earlier year.
        return _YearEstimate(latest_before(last, new_year - 1), "--year", YearSource.OPTION)
    if node.bound is not None or bundle.bound is not None:
        return _estimate_by_lower_bound(last, walk.marks, _later_of(node.bound, bundle.bound))
    return _estimate_by_last_resort(last, mtime, _later_of(node.built, bundle.built))


def _follow_peers(walk: _YearWalk, by_file_time: _YearEstimate, ends: Mapping[str, _YearEstimate]) -> _YearEstimate:
    """Move the end of a log to the earlier year in which the logs of another node end, if there is one.

    A file time is only an upper bound, because a copy that was made a year later fits the last line as well.
    """
    last = next(mark.stamp for mark in reversed(walk.marks) if has_no_year(mark.stamp))
    for peer, end in sorted(ends.items()):
        if end.at is None or by_file_time.at is None:
            continue
        at = nearest_year(last, end.at)
        if at is not None and at < by_file_time.at and abs(at - end.at) <= MONTHS_US:
            return _YearEstimate(at, f"logs of {peer} ({end.basis})", _source_of_derived(end.source))
    return by_file_time


def _later_of(one: int | None, other: int | None) -> int:
    """Return the later of two times, or 0 if both are unknown."""
    return max(one or 0, other or 0)


def _time_matching_file_time(stamp: WrittenStamp, mtime: int | None) -> int | None:
    """Return the local time of a timestamp if, in some year, it is close to the file's modification time."""
    if mtime is None:
        return None
    at = nearest_year(stamp, mtime)
    return at if at is not None and abs(at - mtime) <= SLACK_US else None


def _estimate_by_rotation(
    last: WrittenStamp, newer: _YearWalk, by_file_time: int | None, bundle: NewestDate
) -> _YearEstimate:
    """Infer the year of `last`, the last timestamp of a rotated file, from the next `newer` file of the same log.

    `syslog.1` must end before `syslog` begins, so the latest such year is chosen. `by_file_time` is the time of `last`
    according to the file's modification time, if known, and wins if it is earlier.
    """
    newer_start = next(at for at in newer.places if at is not None)
    at = latest_before(last, newer_start + SLACK_US)
    if by_file_time is None:
        return _YearEstimate(at, f"rotation ({newer.basis})", _source_of_derived(newer.source))
    if at is None or by_file_time < at:
        return _YearEstimate(by_file_time, "rotation and file time", _source_of_file_time(by_file_time, bundle))
    return _YearEstimate(at, "rotation and file time", _source_of_derived(newer.source))


def _estimate_by_lower_bound(last: WrittenStamp, marks: Sequence[StampAtLine], bound: int) -> _YearEstimate:
    """Place the end of a log in the first year after `bound`, a time that is known to precede it.

    The year is certain if the bound matches one of the lines, as when a unit has been `failed since` that very time.
    """
    times = (nearest_year(mark.stamp, bound) for mark in marks if has_no_year(mark.stamp))
    if any(at is not None and abs(at - bound) <= 2 * SECOND for at in times):
        return _YearEstimate(nearest_year(last, bound), "a date given for one of its lines", YearSource.OTHER_DATES)
    at = earliest_after(last, bound - SLACK_US)
    return _YearEstimate(at, "first year after the dates given (weak)", YearSource.EARLIER_DATES)


def _estimate_by_last_resort(last: WrittenStamp, mtime: int | None, kernel_built: int) -> _YearEstimate:
    """Place the end of a log before its file time, or otherwise after the kernel's build date (0 if unknown)."""
    if mtime is not None and mtime > kernel_built:
        return _YearEstimate(latest_before(last, mtime + SLACK_US), WEAK, YearSource.FILE_TIME)
    if kernel_built:
        at = earliest_after(last, kernel_built - SLACK_US)
        return _YearEstimate(at, "first year after the kernel was built (weak)", YearSource.KERNEL_BUILD)
    return _YearEstimate(None, "", YearSource.UNKNOWN)


def _source_of_file_time(at: int | None, bundle: NewestDate) -> YearSource:
    """Return the source of a year taken from the file time: only an assumption, unless the bundle's dates agree."""
    is_confirmed = at is not None and bundle.newest is not None and abs(at - bundle.newest) <= MONTHS_US
    return YearSource.OTHER_DATES if is_confirmed else YearSource.FILE_TIME


def _source_of_derived(source: YearSource) -> YearSource:
    """Return the source of a year taken from another file. It is that file's source, but never `STATED`."""
    return YearSource.OTHER_DATES if source is YearSource.STATED else source


def _walk_file(walk: _YearWalk, head: int | None, basis: str, source: YearSource) -> None:
    """Give every timestamp of a file a year, and store the resulting local times in `walk.places`.

    `walk.known` has the timestamps whose year the file itself shows. If there are none, dating begins at `head`, an
    outside estimate of the last timestamp, whose origin `basis` and `source` describe.
    """
    walk.basis = basis
    walk.source = source
    if walk.known:
        hints = [evidence for _, evidence in walk.known.values() if evidence != STATED]
        inferred_from = hints[-1] if hints else "neighbouring stamps with a year"
        walk.basis = inferred_from if any(has_no_year(mark.stamp) for mark in walk.marks) else STATED
        walk.source = YearSource.STATED if walk.basis == STATED else YearSource.OTHER_DATES
    anchor = max(walk.known, default=len(walk.marks) - 1)
    anchor_us = walk.known[anchor][0] if walk.known else head
    if anchor_us is None:
        return
    for excerpt in _excerpts(walk):
        last = max((index for index in excerpt if index in walk.known), default=excerpt[-1])
        bound = walk.known[last][0] if last in walk.known else _end_of_excerpt(walk, last, anchor, anchor_us)
        if bound is not None:
            _walk_forward(walk, range(last + 1, excerpt.stop), bound)
            _walk_backward(walk, range(excerpt.start, last + 1), bound)


def _excerpts(walk: _YearWalk) -> list[range]:
    """Return the indexes of the timestamps below each shell prompt. A plain log is a single excerpt."""
    prompts = walk.scan.prompt_lines
    groups = group_by_key((bisect_right(prompts, mark.line), index) for index, mark in enumerate(walk.marks))
    return [range(indexes[0], indexes[-1] + 1) for indexes in groups.values()]


def _end_of_excerpt(walk: _YearWalk, last: int, anchor: int, anchor_us: int) -> int | None:
    """Return the local time of the timestamp at index `last`, which ends an excerpt that shows no year itself.

    The commands of a session ran at about the same time, so their outputs end near the timestamp at index `anchor`,
    however far back each of them begins. None of them ends after the file was saved.
    """
    if last == anchor:
        return anchor_us
    stamp = walk.marks[last].stamp
    mtime = file_time_us(walk.scan.mtime)
    by_file_time = _time_matching_file_time(stamp, mtime)
    if by_file_time is not None and abs(by_file_time - anchor_us) < _YEAR_US - MONTHS_US:
        return by_file_time
    # People tend to show older logs first.
    latest_us = anchor_us + (MONTHS_US if last < anchor else _YEAR_US // 2)
    if mtime is not None:
        latest_us = min(latest_us, max(mtime, anchor_us) + SLACK_US)
    return latest_before(stamp, latest_us)


def _walk_backward(walk: _YearWalk, indexes: range, last_us: int) -> None:
    """Give a year to the timestamps at `indexes`, from the last one, whose local time is `last_us`, to the first."""
    bound: int | None = last_us
    for index in reversed(indexes):
        if bound is None:
            return
        if index in walk.known:
            bound, _ = walk.known[index]
        else:
            bound = _date_from_next_stamp(walk, index, bound)
        walk.places[index] = bound


def _date_from_next_stamp(walk: _YearWalk, k: int, bound: int) -> int | None:
    """Return the local time of the yearless timestamp at index `k`, given that the next timestamp is at `bound`.

    Normally, this is its latest occurrence before `bound`, with some slack for late lines. If that falls into another
    year, the file may instead consist of logs that were concatenated newest first, so the following year is tried.
    """
    stamp = walk.marks[k].stamp
    at = latest_before(stamp, bound + SLACK_US)
    year_later = earliest_after(stamp, at + DAY) if at is not None and _year(at) != _year(bound) else None
    if year_later is None:
        return at
    # `year_later` puts this line after the next one. That is plausible only if logs were concatenated.
    return year_later if year_later - bound <= MONTHS_US and _is_concatenation_point(walk, k) else at


def _is_concatenation_point(walk: _YearWalk, k: int) -> bool:
    """Return whether the date falls back after mark `k` because logs were concatenated, as by `cat syslog*`.

    The alternative is a gap of ten months or more. Concatenation is assumed in any excerpt, and in a complete log if
    the two parts overlap or adjoin.
    """
    # Extend both parts as far as their dates ascend, to find the start of the first and the end of the second.
    first, last = k, k + 1
    while first and _is_soon_after(walk.marks[first - 1], walk.marks[first]):
        first -= 1
    while last + 1 < len(walk.marks) and _is_soon_after(walk.marks[last], walk.marks[last + 1]):
        last += 1
    return not walk.scan.whole or _is_soon_after(walk.marks[first], walk.marks[last])


def _is_soon_after(mark: StampAtLine, other: StampAtLine) -> bool:
    """Return whether, within one calendar year, `other` is later than `mark` or only slightly earlier."""
    one, two = (local_us_in_year(each.stamp, _SOME_LEAP_YEAR) for each in (mark, other))
    return one is not None and two is not None and two >= one - SLACK_US


def _year(us: int) -> int:
    """Return the calendar year of a time in microseconds since 1970."""
    # 719163 is the ordinal of January 1, 1970.
    return dt.date.fromordinal(us // DAY + 719163).year


def _walk_forward(walk: _YearWalk, indexes: range, bound: int) -> None:
    """Give a year to the timestamps at `indexes`, which follow one whose local time is `bound`.

    A date that falls back by over 36 hours, as from Dec 31 to Jan 1, begins a new year. The year stays the same if the
    new one would be after the file's modification time, or if the date fell because logs were concatenated. The log
    below such a fall may begin years earlier. If it would end after the file was saved, it is dated from that time.
    """
    mtime = file_time_us(walk.scan.mtime)
    latest_us = mtime + SLACK_US if mtime is not None else FOREVER_US
    was_plausible = bound <= latest_us
    first_fall = None
    for k in indexes:
        stamp = walk.marks[k].stamp
        at, in_same_year = earliest_after(stamp, bound - SLACK_US), nearest_year(stamp, bound)
        if at is not None and in_same_year is not None and at > in_same_year:
            is_concatenated = bound - in_same_year <= MONTHS_US and _is_concatenation_point(walk, k - 1)
            if at > latest_us or is_concatenated:
                at = in_same_year
                first_fall = first_fall or k
        walk.places[k] = at
        bound = at if at is not None else bound
    if first_fall is not None and was_plausible and bound > latest_us:
        _walk_backward(walk, range(first_fall, indexes.stop), latest_us - SLACK_US)
