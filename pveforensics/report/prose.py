"""Splits a sentence of the JSON report into text, code and times, which each output then writes in its own way."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import name_guests
from pveforensics.report.clock import ReportClock

_SPECIAL = LazyPattern(
    r"`(?P<code>[^`]+)`"
    r"|(?P<quotation>“[^”]*”)"
    r"|(?P<at>\b[Aa]t (?:or after )?(?:about )?)?\b(?:(?P<date>\d{4}-\d\d-\d\d) )?(?P<time>\d\d:\d\d:\d\d) UTC\b"
)
_STAMP = r"(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d UTC"
_WITHIN_PERIOD = (" to ", " and ", " until ", " until after ", " until no later than ")
_OPENING_PERIOD = LazyPattern(rf"Between (?P<first>{_STAMP}) and {_STAMP}")


class Piece(NamedTuple):
    """A part of a sentence. `utc` is how a time reads in UTC, if that differs."""

    text: str
    is_code: bool = False
    utc: str = ""


def split_prose(text: str, clock: ReportClock, near: int | None = None) -> Iterator[Piece]:
    """Yield the pieces with local times and guests as `VM 105`. Code and quotations stay as they are."""
    text = _without_empty_period(text, clock, near)
    position = 0
    may_be_special = "`" in text or "“" in text or " UTC" in text
    previous = None
    for found in _SPECIAL.finditer(text) if may_be_special else ():
        between = text[position : found.start()]
        yield Piece(name_guests(between))
        own_clock = _clock_of_end(previous, clock, near) if previous and between in _WITHIN_PERIOD else clock
        yield _special_piece(found, own_clock, near)
        previous, position = found, found.end()
    yield Piece(name_guests(text[position:]))


def _clock_of_end(start: re.Match[str], clock: ReportClock, near: int | None) -> ReportClock:
    """Return the clock for the end of a period, which has a date only if that is not the day of its start."""
    start_us = clock.resolve(start["date"], start["time"], near) if start["time"] else None
    return clock if start_us is None else clock.relative_to(start_us)


def _without_empty_period(text: str, clock: ReportClock, near: int | None) -> str:
    """Return a sentence that opens with one time, if the clock would write both edges of its period alike."""
    period = _OPENING_PERIOD.match(text)
    if period is None:
        return text
    first, last = (_special_piece(edge, clock, near) for edge in _SPECIAL.finditer(period[0]))
    return f"At {period['first']}{text[period.end() :]}" if first == last else text


def _special_piece(found: re.Match[str], clock: ReportClock, near: int | None) -> Piece:
    """Return the piece for code, a quotation or a time. A time that cannot be resolved stays as it is written."""
    if found["code"]:
        return Piece(found["code"], is_code=True)
    us = None if found["quotation"] else clock.resolve(found["date"], found["time"], near)
    if us is None:
        return Piece(found[0])
    local = _time_phrase(clock, us, found["at"] or "")
    utc = local if clock.is_utc else _time_phrase(clock.utc, us, found["at"] or "")
    return Piece(local, utc="" if utc == local else utc)


def _time_phrase(clock: ReportClock, us: int, at: str) -> str:
    """Return `at 02:16:05`, `on 13 Mar at 23:58:00` or, after any other word, `13 Mar 23:58:00`."""
    date = clock.date_if_different(us)
    if not at or not date:
        return at + clock.stamp(us)
    on = "On" if at[0] == "A" else "on"
    return f"{on} {date} {at.lower()}{clock.time(us, seconds=True)}{clock.zone_if_different(us)}"


def times_in(text: str, clock: ReportClock) -> list[int | None]:
    """Return the times that a text states outside of code and quotations."""
    return [clock.resolve(found["date"], found["time"], None) for found in _SPECIAL.finditer(text) if found["time"]]


def plain_prose(text: str, clock: ReportClock, near: int | None = None) -> str:
    """Return a sentence without any markup."""
    return "".join(piece.text for piece in split_prose(text, clock, near))
