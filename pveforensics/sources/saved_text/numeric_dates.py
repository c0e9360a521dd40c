"""Decides which number in 03/04/2026 is the day, from all dates in the file, their order and the file's time."""

import datetime
import itertools
import math
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Self

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.evidence import GUESSED_DATES
from pveforensics.sources.saved_text.line_changes import LARGEST_DOCUMENT, RecordChange, share_of_lines
from pveforensics.timebase import DAY, SECOND

_DATE = LazyPattern(
    r"(?<![^\"',;|\t\[(=>])(?P<first>0?[1-9]|[12]\d|3[01])(?P<by>\\?/|[.-])(?P<second>0?[1-9]|[12]\d|3[01])(?P=by)(?P<year>\d{4}|\d\d)(?P<gap>,? +|[\"']?[,;\t][\"']?)"
    r"(?P<hour>\d{1,2}):(?P<minute>\d\d)(?::(?P<rest>\d\d(?:[.,]\d{1,9}(?!\d|[./-]\d\d?[./-]\d))?))?(?: ?(?P<half>[AaPp])\.?[Mm]\b\.?)?"
)
"""This matches only at the start of a line or field, because a BMC writes month-first dates after a label.

A comma after the seconds begins no fraction if the next column is another date.
"""
_STAMP = LazyPattern(r"\W{0,2}(?:<\d{1,3}>)?(?:1 )?(?:\d{4}-\d\d-\d\d|[A-Z][a-z]{2} [ \d]\d )")
_USUAL_AGE_DAYS = 3
"""A log is usually saved within this many days of its last line."""


class NumericDates(RecordChange):
    """Rewrites all dates in a file as year, month and day."""

    problems: tuple[str, ...] = ()
    """After the lines are read, this holds a remark if the order of day and month had to be guessed."""

    def __init__(self, mtime: float | None) -> None:
        self._mtime = mtime

    def find_change(self, lines: list[str]) -> Self | None:
        """Return this change if the lines have numeric dates and no other timestamps."""
        if is_stamped(lines):
            return None
        sample = lines[:200]
        dated = sum(_DATE.search(line) is not None for line in sample)
        return self if dated and dated * 20 >= len(sample) else None

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        """Read ahead until a date reveals the order of day and month, then rewrite all lines."""
        source = iter(lines)
        start: list[str] = []
        dates: list[re.Match[str]] = []
        length = 0
        for line in source:
            start.append(line)
            length += len(line)
            dates += itertools.islice(_DATE.finditer(line), 100)
            if length > LARGEST_DOCUMENT or any(
                found["by"] == "." or max(int(found["first"]), int(found["second"])) > 12 for found in dates[-1:]
            ):
                break
        day_first = _is_day_first(dates, self._mtime)
        self.problems = ()
        if day_first is None:
            day_first = _is_day_first_far_newer(dates, self._mtime)
            self.problems = (describe_guess(dates[0][0], day_first=day_first),)
        for line in itertools.chain(start, source):
            yield _DATE.sub(lambda found: _write_date(found, day_first=bool(day_first)), line)


def is_stamped(lines: list[str]) -> bool:
    """Return whether most lines begin with a timestamp whose month is clear."""
    return share_of_lines(lines, _STAMP) >= 0.5


def describe_guess(example: str, *, day_first: bool) -> str:
    """Return the remark on a file whose order of day and month was guessed."""
    order = "day, month, year" if day_first else "month, day, year"
    return f"{GUESSED_DATES}, so {example} was read as {order}; if that is wrong, use dates such as 2026-12-31"


def order_of_dates(dates: Sequence[re.Match[str]]) -> bool | None:
    """Return whether the dates themselves show that the day comes before the month, or None if they do not.

    A number above 12 must be the day, and dates with periods have the day first. Failing that, the clue is the
    distance between consecutive dates.
    """
    if any(int(found["first"]) > 12 or found["by"] == "." for found in dates):
        return True
    if any(int(found["second"]) > 12 for found in dates):
        return False
    month_first = day_numbers(dates, month="first", day="second")
    day_first = day_numbers(dates, month="second", day="first")
    # Both orders give the same dates, as for 03/03/2026, so the choice does not matter.
    if month_first == day_first:
        return True
    # A log advances from day to day, not from month to month.
    month_first_distance, day_first_distance = _total_distance(month_first), _total_distance(day_first)
    if max(month_first_distance, day_first_distance) > 3 * min(month_first_distance, day_first_distance):
        return day_first_distance < month_first_distance
    return None


def _is_day_first(dates: Sequence[re.Match[str]], mtime: float | None) -> bool | None:
    """Return whether the day comes first, by the dates, by AM and PM or by the file's time. None means unknown."""
    if (day_first := order_of_dates(dates)) is not None:
        return day_first
    if any((found["half"] or "").isupper() for found in dates):
        return False  # AM and PM in capitals suggest a US locale.
    return _is_day_first_by_age(*_ages_in_days(dates, mtime)) if mtime else None


def _is_day_first_far_newer(dates: Sequence[re.Match[str]], mtime: float | None) -> bool:
    """Return whether the log is far more recent with the day first. That is only a guess, as a copy gets a new time."""
    if not mtime:
        return False
    if_month_first, if_day_first = _ages_in_days(dates, mtime)
    return 0 <= 3 * if_day_first < if_month_first


def _ages_in_days(dates: Sequence[re.Match[str]], mtime: float) -> tuple[int, int]:
    """Return how old the last date was when the file was saved, with the month first and with the day first."""
    saved = datetime.date(1970, 1, 1).toordinal() + int(mtime // (DAY // SECOND))
    month_first = day_numbers(dates, month="first", day="second")
    day_first = day_numbers(dates, month="second", day="first")
    return saved - max(month_first), saved - max(day_first)


def day_numbers(dates: Sequence[re.Match[str]], *, month: str, day: str) -> list[int]:
    """Return the ordinal of each date, taking its month and day from the groups with these names."""
    return [
        datetime.date(int(found["year"][-2:]) + 2000, int(found[month]), int(found[day])).toordinal() for found in dates
    ]


def _total_distance(days: list[int]) -> int:
    return sum(abs(after - before) for before, after in itertools.pairwise(days))


def _is_day_first_by_age(if_month_first: int, if_day_first: int) -> bool | None:
    """Use the age of the last date under each reading to decide whether the day comes first, or return None.

    A reading wins if it is the only one that does not end after the file was saved or, failing that, the only one that
    ends within a few days before it.
    """
    # An age of -1 day allows for a difference in time zone.
    for max_age in (math.inf, _USUAL_AGE_DAYS):
        fits_day_first = -1 <= if_day_first <= max_age
        if fits_day_first != (-1 <= if_month_first <= max_age):
            return fits_day_first
    return None


def _write_date(found: re.Match[str], *, day_first: bool) -> str:
    """Rewrite a date such as `03/04/26 2:05 PM` with the year first and a 24-hour time."""
    day, month = (found["first"], found["second"]) if day_first else (found["second"], found["first"])
    hour = int(found["hour"])
    if found["half"]:
        hour = hour % 12 + (12 if found["half"] in "Pp" else 0)
    gap = "T" if found["gap"].endswith(" ") else found["gap"]  # Separate columns remain separate.
    return f"20{found['year'][-2:]}-{month:0>2}-{day:0>2}{gap}{hour:02}:{found['minute']}:{found['rest'] or '00'}"
