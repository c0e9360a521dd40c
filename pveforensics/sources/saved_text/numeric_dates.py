"""Numeric dates: which number of 03/04/2026 is the day is told by all dates of a file, by their order and by the file's time."""

import datetime
import itertools
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Self

from pveforensics.model import REMARK
from pveforensics.sources.saved_text.line_changes import LARGEST_DOCUMENT, RecordChange, share_of_lines

_DATE = re.compile(
    r"(?<![^\"',;|\t\[(=>])(?P<first>0?[1-9]|[12]\d|3[01])(?P<by>\\?/|[.-])(?P<second>0?[1-9]|[12]\d|3[01])(?P=by)(?P<year>\d{4}|\d\d)(?P<gap>,? +|[\"']?[,;\t][\"']?)"
    r"(?P<hour>\d{1,2}):(?P<minute>\d\d)(?::(?P<rest>\d\d(?:[.,]\d{1,9})?))?(?: ?(?P<half>[AaPp])\.?[Mm]\b\.?)?"
)
"""At the beginning of a line or field: management controllers write their dates, always month first, behind a name and a colon."""
_STAMP = re.compile(r"\W{0,2}(?:<\d{1,3}>)?(?:1 )?(?:\d{4}-\d\d-\d\d|[A-Z][a-z]{2} [ \d]\d )")
_SOON = 3
"""Days after its last line within which a log is mostly saved."""


class NumericDates(RecordChange):
    """Writes all dates of a file as year, month and day."""

    problems: tuple[str, ...] = ()
    """That the order was guessed, if it was; known once the lines were read."""

    def __init__(self, mtime: float | None) -> None:
        self._mtime = mtime

    def find_change(self, lines: list[str]) -> Self | None:
        """Itself if lines have such dates and no other stamps."""
        if share_of_lines(lines, _STAMP) >= 0.5:
            return None
        sample = lines[:200]
        dated = sum(_DATE.search(line) is not None for line in sample)
        return self if dated and dated * 20 >= len(sample) else None

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        """Read on until a date tells the order."""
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
        day_first = _tell_order(dates, self._mtime)
        self.problems = ()
        if day_first is None:
            problem = f"{REMARK}dates such as {dates[0][0]} were read as month, day, year, but the day may come first"
            self.problems = (f"{problem}; if it does, provide the log with dates such as 2026-12-31",)
        for line in itertools.chain(start, source):
            yield _DATE.sub(lambda found: _write_date(found, day_first=bool(day_first)), line)


def _tell_order(dates: Sequence[re.Match[str]], mtime: float | None) -> bool | None:
    """True if the day comes before the month, None if that cannot be told."""
    numbers = [(int(found["first"]), int(found["second"])) for found in dates]
    if any(first > 12 for first, _ in numbers) or any(found["by"] == "." for found in dates):
        return True
    if any(second > 12 for _, second in numbers):
        return False
    years = [int(found["year"][-2:]) + 2000 for found in dates]
    month_first = [
        datetime.date(year, first, second).toordinal() for year, (first, second) in zip(years, numbers, strict=True)
    ]
    day_first = [
        datetime.date(year, second, first).toordinal() for year, (first, second) in zip(years, numbers, strict=True)
    ]
    if month_first == day_first:
        return True
    ways = [sum(abs(after - before) for before, after in itertools.pairwise(days)) for days in (month_first, day_first)]
    if max(ways) > 3 * min(ways):  # a log goes on from day to day, not from month to month
        return ways[1] < ways[0]
    if any((found["half"] or "").isupper() for found in dates):
        return False
    saved = datetime.date(1970, 1, 1).toordinal() + int(mtime // 86_400) if mtime else 0
    ages = saved - max(month_first), saved - max(day_first)
    for oldest in (saved, _SOON):
        fits = [-1 <= age <= oldest for age in ages]
        if fits[0] != fits[1]:
            return fits[1]
    return None


def _write_date(found: re.Match[str], *, day_first: bool) -> str:
    day, month = (found["first"], found["second"]) if day_first else (found["second"], found["first"])
    hour = int(found["hour"])
    if found["half"]:
        hour = hour % 12 + (12 if found["half"] in "Pp" else 0)
    gap = "T" if found["gap"].endswith(" ") else found["gap"]  # columns stay apart
    return f"20{found['year'][-2:]}-{month:0>2}-{day:0>2}{gap}{hour:02}:{found['minute']}:{found['rest'] or '00'}"
