"""Reads what a time states as people type it, or as a report prints it. `typed_moments` supplies what it leaves open.

dateutil reads month names and times of day. Everything that it would guess at is taken out first: time zones, weekdays
and numbers whose role is unclear.
"""

import contextlib
import datetime as dt
import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import MONTHS, WEEKDAYS

_SECONDS = {
    **dict.fromkeys(("s", "sec", "second"), 1),
    **dict.fromkeys(("m", "min", "minute"), 60),
    **dict.fromkeys(("h", "hr", "hour"), 3600),
    **dict.fromkeys(("d", "day"), 86400),
    **dict.fromkeys(("w", "week"), 604800),
}
_AMOUNT = LazyPattern(rf"(\d+(?:\.\d+)?|\b(?:an?|one)) ?({'|'.join(_SECONDS)})s?(?![a-z]) ?")
_BACK = LazyPattern(rf"now|{_AMOUNT.pattern}|(?=-|now|.*ago$)(?:(?:now ?)?- ?)?(?:{_AMOUNT.pattern})+(?:ago)?")
_EPOCH = LazyPattern(r"@?(\d{10}(?:\.\d+)?)")
_UTC_TWIN = LazyPattern(r"(?<=\S) \((?:\d\d? \w{3} (?:\d{4} )?)?(\d\d:\d\d)(?::\d\d)? UTC\)", re.IGNORECASE)
_FILLER = LazyPattern(r"(?i)\(year assumed\)|\b(?:at|on|the|about|around|since|by)\b|[()~]|,(?= |$)|(?<=:\d\d)\.$")
_SPELLINGS: tuple[tuple[LazyPattern, str | Callable[[re.Match[str]], str]], ...] = (
    (LazyPattern(r"\b([ap])\.m\.?"), r"\1m"),
    (LazyPattern(r"\bnoon\b"), "12:00"),
    (LazyPattern(r"^midnight$"), "00:00"),
    (
        LazyPattern(r"(?<![\d:.])(\d\d?)(?:[:.](\d\d))? ?(?:o'clock|uhr)\b"),
        lambda found: f"{found[1]}:{found[2] or '00'}",
    ),
    (LazyPattern(r"\b(\d\d?)\.(\d\d)(?= ?[ap]m\b)"), r"\1:\2"),
    (LazyPattern(r"\b(?:this morning|last night(?= 0?[0-6]\b(?!.*pm)| \d ?am))"), "today"),
    (LazyPattern(r"\blast night(?= (?:1[7-9]|2\d)\b|.*pm)"), "yesterday"),
    (LazyPattern(r"\btoday\b"), "0 days ago"),
    (LazyPattern(r"\bday before yesterday\b"), "2 days ago"),
    (LazyPattern(r"\byesterday\b"), "1 day ago"),
)
_DAYS_BACK = LazyPattern(r"\b(\d{1,4}) days? ago\b")
_WEEKDAY = LazyPattern(r"\b(last )?(mon|tue|wed|thu|fri|sat|sun)(?:s|nes|rs?|ur)?(?:day)?\b\.?")
_OWN_WORDS = "|".join([*MONTHS, *WEEKDAYS, *(name[:3] for name in (*MONTHS, *WEEKDAYS)), "sept|[ap]m|st|[nr]d|th|of"])
_CLOCK = r"(?:\d:\d\d(?:[.,]\d+)?|\dt\d{2,6}|\d ?[ap]m|\dh\d*)"
_HAS_CLOCK = LazyPattern(_CLOCK)
_TWO_CLOCKS = LazyPattern(r":\d\d.*[ -]\d\d?:\d")
_ZONE = LazyPattern(
    rf"""(?ix) (?P<name>\b[a-z]+/[a-z][\w/+-]+)
    | (?:(?<![a-z])(?:utc|gmt)\ ?|(?P<clock>{_CLOCK})\ ?)(?P<offset>[+-]\d\d?(?::?\d\d)?)(?![\d:])(?:\ (?!{_OWN_WORDS})[a-z]{{3,5}}$)?
    | (?<=\d)(?P<suffix>\ ?[ap]m)?\ ?(?!(?:{_OWN_WORDS}|days?|today|noon|uhr|last|min)\b)(?P<letters>z|[a-z]{{3,5}})(?![\w/]|\ ?[+-]\d)"""
)
_RANGE = LazyPattern(r"(?<!\d{4}-\d\d-\d\d[T ])(?<![\d:])\d\d?:\d\d-\d\d?:\d\d")
_LAST_NUMBER = LazyPattern(r"(?<!\S)(?!(?:19|20)\d\d$)(\d\d?)(?:\.?(\d\d)(?:\.(\d\d))?)?$")
_NUMERIC_DATE = LazyPattern(r"(?<!\S)(\d\d?)([./-])(\d\d?)(?:\2(\d{4}|\d\d)|\.)?(?![^\st])")
# Both are in leap years and in months of 31 days, and they differ in every part of the date.
_DEFAULTS = dt.datetime(2000, 1, 1, tzinfo=dt.UTC), dt.datetime(2004, 3, 2, tzinfo=dt.UTC)
_LONGEST = 100
_EARLIEST_YEAR = 1900


class TypedTime(NamedTuple):
    """What one reading of a text states. A part that it leaves open is None or empty."""

    time: dt.time = dt.time()
    year: int | None = None
    month: int | None = None
    day: int | None = None
    days_back: int | None = None
    weekday: int | None = None
    is_before_today: bool = False
    zone: str = ""
    utc_time: dt.time | None = None
    """The same time in UTC, as in `02:16 (01:16 UTC)`."""
    has_clock: bool = False
    """Whether it states a time of day. Otherwise, its `time` is only the start of its day."""

    @property
    def has_relative_day(self) -> bool:
        """Whether its day depends on when it was typed, as for `yesterday` or a weekday without a date."""
        return self.days_back is not None or (self.weekday is not None and self.day is None)


def seconds_back(text: str) -> float | None:
    """Return the seconds in a relative time such as `-1h30m`, `2h` or `2 hours ago`, or None for any other text."""
    text = " ".join(text.lower().split())
    if len(text) > _LONGEST or not _BACK.fullmatch(text):
        return None
    return sum((float(count) if count[0].isdigit() else 1.0) * _SECONDS[unit] for count, unit in _AMOUNT.findall(text))


def read_time(text: str) -> list[TypedTime]:
    """Return each way to read a time that is not relative. `03.12.2026` has two, and a text that is no time has none."""
    text = " ".join(text.split())
    # The end of `09:00-10:00` would be taken for an offset.
    if len(text) > _LONGEST or _RANGE.search(text):
        return []
    if epoch := _EPOCH.fullmatch(text):
        text = dt.datetime.fromtimestamp(float(epoch[1]), dt.UTC).isoformat()
    try:
        text, stated = _take_zone(text)
    except ValueError:
        return []
    text, stated = _take_day(text.lower(), stated)
    if text.startswith(("-", "+")) or (stated.zone and text.isdecimal() and len(text) <= 2):
        return []  # This is an amount with an unknown unit, such as `2 years`.
    if not text:
        names_day = stated.days_back is not None or stated.weekday is not None
        return [stated] if names_day else []
    readings = []
    for spelling in _unambiguous_spellings(text):
        with contextlib.suppress(ValueError, ArithmeticError):
            readings.append(_read_date_and_clock(spelling, stated))
    return list(dict.fromkeys(readings))


def _take_zone(text: str) -> tuple[str, TypedTime]:
    """Return a text without its time zone and filler words, and what it states about the zone."""
    twin = _UTC_TWIN.search(text)
    stated = TypedTime(utc_time=dt.time.fromisoformat(twin[1]) if twin else None)
    text = " ".join(_FILLER.sub(" ", _UTC_TWIN.sub("", text)).split())
    found = _ZONE.search(text)
    if found is None:
        return text, stated
    rest = text[: found.start()] + (found["clock"] or found["suffix"] or "") + text[found.end() :]
    return rest, stated._replace(zone=found["name"] or found["offset"] or found["letters"].upper())


def _take_day(text: str, stated: TypedTime) -> tuple[str, TypedTime]:
    """Return a lowercase text without words such as `yesterday` or `last Friday`, and what they state."""
    for pattern, replacement in _SPELLINGS:
        text = pattern.sub(replacement, text)
    if found := _DAYS_BACK.search(text):
        stated = stated._replace(days_back=int(found[1]))
        text = text.replace(found[0], "", 1)
    if found := _WEEKDAY.search(text):
        weekday = [name[:3].lower() for name in WEEKDAYS].index(found[2])
        stated = stated._replace(weekday=weekday, is_before_today=bool(found[1]))
        text = text.replace(found[0], "", 1)
    return text.strip(), stated


def _unambiguous_spellings(text: str) -> Iterator[str]:
    """Yield the text once for each role that its numbers can have. `9.12` is a time of day or one of two dates."""
    number = None if _HAS_CLOCK.search(text) else _LAST_NUMBER.search(text)
    if number:
        clock = ":".join(part or "00" for part in number.groups())
        yield from _with_month_names(text[: number.start()] + clock)
    yield from _with_month_names(text)


def _with_month_names(text: str) -> Iterator[str]:
    """Yield the text for each order in which a date such as `03/12/26` can have been written."""
    found = _NUMERIC_DATE.search(text)
    if found is None:
        yield text
        return
    first, separator, second, third = found.groups("")
    orders = [(first, second, third), (second, first, third)]
    if len(first) == len(third) == 2 and separator != ".":
        orders.append((third, second, first))
    for day, month, year in orders:
        if 1 <= int(month) <= len(MONTHS) and 1 <= int(day) <= 31:
            full_year = f"20{year}" if len(year) == 2 else year
            yield f"{text[: found.start()]}{MONTHS[int(month) - 1]} {day} {full_year} {text[found.end() :]}"


def _read_date_and_clock(text: str, stated: TypedTime) -> TypedTime:
    """Add the parts of a date and the time of day to what is already stated. Raises ValueError if they do not fit."""
    from dateutil import parser  # noqa: PLC0415 - most runs have no window

    # Of a part that is stated twice, dateutil would silently drop one.
    if any(pattern.search(text) for pattern in (_NUMERIC_DATE, _ZONE, _WEEKDAY, _TWO_CLOCKS)):
        raise ValueError(text)
    # A part is stated if it does not follow the default.
    one, other = (parser.parse(text, default=default) for default in _DEFAULTS)
    year = one.year if one.year == other.year else None
    month = one.month if one.month == other.month else None
    day = one.day if one.day == other.day else None
    has_clock = _HAS_CLOCK.search(text) is not None
    typed = stated._replace(time=one.time(), year=year, month=month, day=day, has_clock=has_clock)
    if one.year < _EARLIEST_YEAR or not _names_one_day(typed):
        raise ValueError(text)
    return typed


def _names_one_day(typed: TypedTime) -> bool:
    """Return whether the parts of a date fit together, unlike `2026`, `December 12:00` or `yesterday 3 May`."""
    has_gap = (typed.year and not typed.month) or (typed.month and not typed.day and typed.has_clock)
    names_two_days = typed.days_back is not None and (typed.month or typed.day)
    return not has_gap and not names_two_days
