"""Moments as log servers and spreadsheets write them, in the one form that the readers of logs know."""

import re
from datetime import UTC, datetime, timedelta

from pveforensics.sources.logs.formats.months import month_number

_ISO = re.compile(
    r"(\d{4})[-/](\d\d)[-/](\d\d)(?:T|,? +)(\d\d:\d\d(?::\d\d)?)(?:[.,](\d{1,9}))? ?(Z|UTC|GMT|[+-]\d\d:?\d\d)?(?: [A-Z]{2,5})?$"
)
_MONTH = re.compile(
    r"(?:[A-Z][a-z]{2,8},? +)?(?:(?P<month>[A-Z][a-z]{2,8})\.? +(?P<day>\d{1,2})|(?P<day2>\d{1,2}) +(?P<month2>[^\W\d_]{3,10}))\.?,? +"
    r"(?:(?P<year>\d{4})(?: @|,| at)? +)?(?P<time>\d\d:\d\d:\d\d)(?:[.,](?P<part>\d{1,9}))?(?: (?P<late>\d{4}))? ?(?P<zone>Z|UTC|GMT|[+-]\d\d:?\d\d)?$"
)
_EPOCH = re.compile(r"(\d{9,10})(?:\.(\d{1,9}))?$|(\d{13}|\d{16}|\d{19})$")
_SERIAL = re.compile(r"(?:3[6-9]|[4-6]\d)\d{3}[.,]\d{1,12}$")
"""Days since the end of 1899, as spreadsheets keep a date from 1998 on."""
_EARLIEST, _LATEST = 1_104_537_600, 4_102_444_800


def read_moment(text: str) -> str:
    """`2026-10-14T03:11:02.000000+00:00`, without an offset where none is stated; empty for what is no moment."""
    text = text.strip().strip("[]")
    if not text[:1].isalnum() or not any(letter.isdigit() for letter in text):
        return ""
    if found := _ISO.match(text):
        return _written(found[1], found[2], found[3], found[4], found[5], found[6])
    if found := _EPOCH.match(text):
        return _of_epoch(found)
    if _SERIAL.match(text):
        return (datetime(1899, 12, 30) + timedelta(seconds=round(float(text.replace(",", ".")) * 86_400))).isoformat()  # noqa: DTZ001 - the zone is not told
    if found := _MONTH.match(text):
        name = found["month"] or found["month2"]
        month = month_number(name) or month_number(name[:3])
        year = found["year"] or found["late"]
        if month and year:
            return _written(
                year,
                f"{month:02}",
                f"{int(found['day'] or found['day2']):02}",
                found["time"],
                found["part"],
                found["zone"],
            )
        if month:
            return f"{(found['month'] or found['month2'])[:3]} {int(found['day'] or found['day2']):2} {found['time']}"
    return ""


def _of_epoch(found: re.Match[str]) -> str:
    digits = found[3] or found[1] + ((found[2] or "") + "000000")[:6]
    micros = int((digits + "000")[:16])
    if not _EARLIEST < micros // 1_000_000 < _LATEST:
        return ""
    return (datetime(1970, 1, 1, tzinfo=UTC) + timedelta(microseconds=micros)).isoformat(timespec="microseconds")


def _written(year: str, month: str, day: str, time: str, part: str | None, zone: str | None) -> str:
    if not ("01" <= month <= "12" and "01" <= day <= "31"):
        return ""
    time = time if len(time) == 8 else f"{time}:00"
    offset = "+00:00" if zone in ("Z", "UTC", "GMT") else zone or ""
    if offset and ":" not in offset:
        offset = f"{offset[:3]}:{offset[3:]}"
    return f"{year}-{month}-{day}T{time}{f'.{part[:6]}' if part else ''}{offset}"
