"""Writes the times of a headline in UTC. Unlike other sentences, a headline is stored in local time."""

import datetime
import re
from collections.abc import Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import MONTHS, zone_words
from pveforensics.report.clock import ReportClock
from pveforensics.report.prose import Piece, split_prose

_MONTHS = [month[:3] for month in MONTHS]
_DATE = rf"\d\d? (?:{'|'.join(_MONTHS)})(?: \d{{4}})?"
_CLOCK_TIME = r"(?<![\w:.])\d\d:\d\d(?![\w:]|\.\d)"
_LOCAL_TIME = LazyPattern(
    r"“[^”]*”"
    rf"|(?P<repetition> \({_CLOCK_TIME}(?:–{_CLOCK_TIME})? UTC\))"
    rf"|(?:\b(?P<date>{_DATE})(?P<words> (?:[a-z]+ ){{0,3}}))?(?P<time>{_CLOCK_TIME})"
    rf"(?: (?P<zone>UTC[+-][\d:]*\d|[A-Z]{{2,4}}T)\b)?(?: on (?P<later_date>{_DATE})\b)?"
)


def split_headline(text: str, clock: ReportClock, near: int | None) -> Iterator[Piece]:
    """Yield the pieces of a sentence of a headline, each with how it reads in UTC."""
    for piece in split_prose(text, clock, near):
        if piece.is_code or piece.utc or clock.is_utc or near is None:
            yield piece
        else:
            yield from _split_at_times(piece.text, clock.local(near))


def _split_at_times(text: str, near: datetime.datetime) -> Iterator[Piece]:
    position = 0
    for found in _LOCAL_TIME.finditer(text):
        in_utc = _rewrite(found, near)
        yield Piece(text[position : found.start()])
        yield Piece(found[0], utc="" if in_utc == found[0] else in_utc)
        position = found.end()
    yield Piece(text[position:])


def _rewrite(found: re.Match[str], near: datetime.datetime) -> str:
    if found["repetition"]:
        return " UTC"
    local = _resolve(found, near) if found["time"] else None
    if local is None:
        return found[0]
    utc = local.astimezone(datetime.UTC)
    stated = found["date"] or found["later_date"] or ""
    date = f"{utc.day} {_MONTHS[utc.month - 1]}" + (f" {utc.year}" if len(stated.split()) > 2 else "")
    is_repeated = found.string.startswith(" (", found.end())
    time = f"{utc:%H:%M}" + (" UTC" if found["zone"] and not is_repeated else "")
    if found["date"]:
        return f"{date}{found['words']}{time}"
    return f"{time} on {date}" if stated else time


def _resolve(found: re.Match[str], near: datetime.datetime) -> datetime.datetime | None:
    """Return a local time. A date without a year is the nearest one, and a zone settles the hour that occurs twice."""
    day, month, *year = (found["date"] or found["later_date"] or f"{near.day} {_MONTHS[near.month - 1]}").split()
    hour, minute = map(int, found["time"].split(":"))
    candidates = []
    for number in map(int, year) if year else (near.year - 1, near.year, near.year + 1):
        try:
            candidates.append(
                datetime.datetime(number, _MONTHS.index(month) + 1, int(day), hour, minute, tzinfo=near.tzinfo)
            )
        except ValueError:  # Not every year has 29 February.
            continue
    local = min(candidates, key=lambda candidate: abs(candidate - near), default=None)
    return local.replace(fold=1) if local and found["zone"] not in (None, zone_words(local)) else local
