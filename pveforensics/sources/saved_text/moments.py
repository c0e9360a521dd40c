"""Converts the timestamps of log servers and spreadsheets into a format that the log readers accept."""

import re
from datetime import UTC, datetime, timedelta

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.logs.formats.months import month_number
from pveforensics.timebase import DAY, SECOND

_ISO = LazyPattern(
    r"(\d{4})[-/](\d\d)[-/](\d\d)(?:T|,? +)(\d\d:\d\d(?::\d\d)?)(?:[.,](\d{1,9}))? ?(Z|UTC|GMT|[+-]\d\d:?\d\d)?(?: [A-Z]{2,5})?$"
)
_MONTH = LazyPattern(
    r"(?:[A-Z][a-z]{2,8},? +)?(?:(?P<month>[A-Z][a-z]{2,8})\.? +(?P<day>\d{1,2})|(?P<day2>\d{1,2}) +(?P<month2>[^\W\d_]{3,10}))\.?,? +"
    r"(?:(?P<year>\d{4})(?: @|,| at)? +)?(?P<time>\d\d:\d\d:\d\d)(?:[.,](?P<part>\d{1,9}))?(?: (?P<late>\d{4}))? ?(?P<zone>Z|UTC|GMT|[+-]\d\d:?\d\d)?$"
)
_EPOCH = LazyPattern(r"(\d{9,10})(?:\.(\d{1,9}))?$|(\d{13}|\d{16}|\d{19})$")
_SERIAL = LazyPattern(r"(?:3[6-9]|[4-6]\d)\d{3}[.,]\d{1,12}$")
"""This matches a spreadsheet date from 1998 on, which is a number of days since the end of 1899."""
_SPREADSHEET_EPOCH = datetime(1899, 12, 30)  # noqa: DTZ001 - a spreadsheet has no time zone
_EARLIEST = 1_104_537_600  # 2005-01-01
_LATEST = 4_102_444_800  # 2100-01-01


def read_moment(text: str) -> str:
    """Return a timestamp such as `2026-10-14T03:11:02.000000+00:00`, or "" if the text is not a timestamp.

    The result has no UTC offset if the text has none.
    """
    text = text.strip().strip("[]")
    if not text[:1].isalnum() or not any(letter.isdigit() for letter in text):
        return ""
    if found := _ISO.match(text):
        return _format_iso(found[1], found[2], found[3], found[4], found[5], found[6])
    if found := _EPOCH.match(text):
        return _from_epoch(found)
    if _SERIAL.match(text):
        seconds = round(float(text.replace(",", ".")) * (DAY // SECOND))
        return (_SPREADSHEET_EPOCH + timedelta(seconds=seconds)).isoformat()
    if found := _MONTH.match(text):
        return _from_month_name(found)
    return ""


def _from_month_name(found: re.Match[str]) -> str:
    """Format a date with a month name as ISO 8601 or, if it has no year, as a syslog timestamp."""
    name = found["month"] or found["month2"]
    month = month_number(name) or month_number(name[:3])
    if not month:
        return ""
    day = int(found["day"] or found["day2"])
    year = found["year"] or found["late"]
    if not year:
        return f"{name[:3]} {day:2} {found['time']}"
    return _format_iso(year, f"{month:02}", f"{day:02}", found["time"], found["part"], found["zone"])


def _from_epoch(found: re.Match[str]) -> str:
    """Format a Unix time given in seconds or a finer unit, or return "" if it is implausible."""
    # Seconds, milliseconds and nanoseconds are padded or cut to 16 digits, which gives microseconds.
    digits = found[3] or found[1] + ((found[2] or "") + "000000")[:6]
    micros = int((digits + "000")[:16])
    if not _EARLIEST < micros // SECOND < _LATEST:
        return ""
    return (datetime(1970, 1, 1, tzinfo=UTC) + timedelta(microseconds=micros)).isoformat(timespec="microseconds")


def _format_iso(year: str, month: str, day: str, time: str, part: str | None, zone: str | None) -> str:
    """Format the parts as ISO 8601, or return "" if the month or the day is out of range."""
    if not ("01" <= month <= "12" and "01" <= day <= "31"):
        return ""
    time = time if len(time) == 8 else f"{time}:00"
    offset = "+00:00" if zone in ("Z", "UTC", "GMT") else zone or ""
    if offset and ":" not in offset:
        offset = f"{offset[:3]}:{offset[3:]}"
    return f"{year}-{month}-{day}T{time}{f'.{part[:6]}' if part else ''}{offset}"
