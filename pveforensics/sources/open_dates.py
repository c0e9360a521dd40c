"""Reads a file with dates such as 03/12/2026 last, when the other files can show which number is the day."""

import datetime
import re
from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.upid import UPID_HEAD
from pveforensics.sources.member_reader import MemberReader, MemberReading
from pveforensics.sources.members import MadeMember, WaitingText
from pveforensics.sources.readings import WrittenStamp
from pveforensics.sources.saved_text.numeric_dates import (
    NumericDates,
    day_numbers,
    describe_guess,
    is_stamped,
    order_of_dates,
)
from pveforensics.timebase import DAY, SECOND

_DATE = LazyPattern(
    r"(?<![\w/.-])(?<!: )(?P<first>0?[1-9]|[12]\d|3[01])(?P<by>[/-])(?P<second>0?[1-9]|[12]\d|3[01])(?P=by)"
    r"(?P<year>20\d\d|\d\d)(?=[\"' ,;|\t]{1,9}(?:\d\d?:\d\d|_x86_64_))"
)
"""This matches the date before a time, or in the heading of `sar`. After a label, a BMC always has the month first."""
_TASK = LazyPattern(UPID_HEAD)
_KINDS_WITH_DATES = frozenset({"sel", "load"})
_NEAR_DAYS = 10
"""The two readings of a date are at least 27 days apart, so only one can be this near to a given day."""
_EPOCH_DAY = datetime.date(1970, 1, 1).toordinal()


def has_open_dates(head: bytes) -> bool:
    """Return whether the times of a text have a date that can be read in two ways, and none with the month first."""
    text = head.decode("latin-1")
    if is_stamped(text.split("\n", 200)[:200]):
        return False
    numbers = [(int(date["first"]), int(date["second"])) for date in _DATE.finditer(text)]
    return any(second != first <= 12 for first, second in numbers) and all(second <= 12 for _, second in numbers)


def read_or_hold_back(waiting: WaitingText, reader: MemberReader) -> MemberReading:
    """Read a text at once if it shows the order of its dates itself, so that it can settle that of other files."""
    is_open = order_of_dates(list(_DATE.finditer(waiting.data.decode("latin-1")))) is None
    return MemberReading(waiting=waiting) if is_open else _read_text(waiting, (), reader)


def read_waiting_texts(readings: Sequence[MemberReading], reader: MemberReader) -> list[MemberReading]:
    """Return the readings of all files, with those that were held back in their places."""
    return [_read_text(each.waiting, readings, reader) if each.waiting else each for each in readings]


def _read_text(waiting: WaitingText, others: Sequence[MemberReading], reader: MemberReader) -> MemberReading:
    """Read a text with its dates in the order that it shows itself, or else in that which fits the `others`."""
    text = waiting.data.decode("latin-1")
    dates = list(_DATE.finditer(text))
    day_first = order_of_dates(dates)
    if day_first is None:
        day_first = _order_by_logs(dates, text, others)
    # Every reader takes a date with periods for day, month and year. Only those of logs guess the order of another.
    is_log = NumericDates(None).find_change(text.split("\n", 200)) is not None
    if day_first or (day_first is False and is_log):
        text = _DATE.sub(r"\g<first>.\g<second>.\g<year>" if day_first else r"\g<second>.\g<first>.\g<year>", text)
    data = text.encode("latin-1")
    member = MadeMember(waiting.path, data, waiting.mtime, waiting.node_hint)
    member.size, member.sha256 = waiting.size, waiting.sha256
    reading = reader.read_decoded(member)
    if (document := reading.document) is None:
        return reading
    is_guessed = day_first is None and not is_log and document.kind in _KINDS_WITH_DATES
    problems = (*document.problems, describe_guess(dates[0][0], day_first=False)) if is_guessed else document.problems
    return reading._replace(
        document=replace(document, is_converted=document.is_converted or data != waiting.data, problems=problems)
    )


def _order_by_logs(dates: Sequence[re.Match[str]], text: str, others: Sequence[MemberReading]) -> bool | None:
    """Return whether the day comes first, if only one order puts the last date near the tasks or other logs."""
    if_day_first = max(day_numbers(dates, month="second", day="first"))
    if_month_first = max(day_numbers(dates, month="first", day="second"))
    starts = (_day_of(int(task["starttime"], 16) * SECOND) for task in _TASK.finditer(text))
    logged = [*((day, day) for day in starts), *_logged_days(others, datetime.date.fromordinal(if_day_first).year)]
    distances = [
        min((max(first - day, day - last, 0) for first, last in logged), default=_NEAR_DAYS + 1)
        for day in (if_day_first, if_month_first)
    ]
    is_settled = min(distances) <= _NEAR_DAYS and distances[0] != distances[1]
    return distances[0] < distances[1] if is_settled else None


def _logged_days(readings: Iterable[MemberReading], year: int) -> Iterator[tuple[int, int]]:
    """Yield the first and last day of each stretch of a log, and the day of each dated output and task."""
    for reading in readings:
        for run in reading.scan.runs if reading.scan else ():
            first, last = _day_of_stamp(run.first, year), _day_of_stamp(run.last, year)
            if first and last:
                yield from [(first, last)] if first <= last else [(first, first), (last, last)]
        for document in reading.all_documents():
            times = [*(dump.epoch_us for dump in document.snapshots), *(hint.epoch_us for hint in document.hints)]
            yield from ((_day_of(us), _day_of(us)) for us in times if us)


def _day_of(epoch_us: int) -> int:
    return _EPOCH_DAY + epoch_us // DAY


def _day_of_stamp(stamp: WrittenStamp, year: int) -> int | None:
    if stamp.epoch_us is not None:
        return _day_of(stamp.epoch_us)
    if not (stamp.month and stamp.day):
        return None
    return datetime.date(stamp.year or year, stamp.month, 1).toordinal() + stamp.day - 1
