"""Parses the dates that commands print (`date`, `date -R`, ctime, RFC 3339) and timestamps in file names."""

import re
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.timebase import parse_local, parse_offset

_MONTH_NAMES = (
    "jan",
    "feb",
    "mar mär mrz",
    "apr",
    "may mai",
    "jun",
    "jul",
    "aug",
    "sep sept",
    "oct okt",
    "nov",
    "dec dez",
)
_MONTHS = {name: number for number, names in enumerate(_MONTH_NAMES, 1) for name in names.split()}
_DAY = r"\b(?:[^\W\d]{2,4}[.,]* +)?"
_TIME = r"(?P<hour>\d{1,2}):(?P<minute>\d\d):(?P<second>\d\d)(?:[.,]\d+)?(?: (?P<half>[AP]M))?"
_ZONE = r"(?P<zone>[A-Z]{2,5}|[+-]\d\d(?::?\d\d)?)"
_MONTH_FIRST = LazyPattern(
    rf"{_DAY}(?P<month>[^\W\d]{{3,4}})\.? +(?P<day>\d{{1,2}}) +{_TIME}(?: +{_ZONE})? +(?P<year>\d{{4}})\b"
)
_DAY_FIRST = LazyPattern(
    rf"{_DAY}(?P<day>\d{{1,2}})\.? +(?P<month>[^\W\d]{{3,4}})\.? +(?:(?P<year>\d{{4}}) +)?{_TIME}(?: +{_ZONE})?(?: +(?P<year_last>\d{{4}})\b)?"
)
_ISO = LazyPattern(r"\b(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,]\d+)? ?(Z\b|[+-]\d\d:?\d\d|[A-Z]{2,5}\b)?", re.ASCII)
_IN_NAME = LazyPattern(r"(?<!\d)(\d{4})-?(\d\d)-?(\d\d)[T_](\d\d)[:-]?(\d\d)[:-]?(\d\d)(?:[.,](\d{1,6}))?Z", re.ASCII)


class WrittenDate(NamedTuple):
    """A local time in the form `YYYY-MM-DD HH:MM:SS`, with the zone that was written after it, if any."""

    local: str
    zone: str = ""

    @property
    def epoch_us(self) -> int | None:
        """The time in microseconds since 1970, or None unless the zone has exactly one UTC offset."""
        local = parse_local(self.local)
        offset = parse_offset(self.zone) if self.zone else None
        return None if local is None or offset is None else local - offset

    @property
    def with_zone(self) -> str:
        """The local time, followed by the zone if there is one."""
        return f"{self.local} {self.zone}".strip()


def find_date(text: str) -> WrittenDate | None:
    """Return the first English or German date with year and time in a text, or None if it is missing or invalid."""
    text = text[:400]
    if found := _ISO.search(text):
        local = f"{found[1]} {found[2]}"
        return WrittenDate(local, found[3] or "") if parse_local(local) is not None else None
    for pattern in (_MONTH_FIRST, _DAY_FIRST):
        if found := pattern.search(text):
            return _parse_date(found.groupdict(default=""))
    return None


def _parse_date(part: dict[str, str]) -> WrittenDate | None:
    """Return the date in the groups of a pattern with a month name, or None if it is invalid or has no year."""
    month = _MONTHS.get(part["month"].lower())
    year = part["year"] or part.get("year_last", "")
    if month is None or not year:
        return None
    time = to_24_hours(f"{part['hour']:0>2}:{part['minute']}:{part['second']}", part["half"])
    local = f"{int(year):04}-{month:02}-{int(part['day']):02} {time}"
    return WrittenDate(local, part["zone"]) if parse_local(local) is not None else None


def iso_date(text: str) -> str:
    """Convert `04/30/25` or `30.04.2025` to `2025-04-30`.

    A date with slashes is read with the month first if that is possible. Other text gives an empty string.
    """
    parts = re.split(r"[/.-]", text)
    if len(parts) != 3 or not all(part.isdecimal() for part in parts):
        return ""
    first, second, year = parts
    if len(first) == 4:
        return "-".join(parts)
    is_day_first = "." in text or int(first) > 12
    month, day = (second, first) if is_day_first else (first, second)
    century = "" if len(year) == 4 else "20"
    return f"{century}{year}-{month:0>2}-{day:0>2}"


def to_24_hours(time: str, half: str | None) -> str:
    """Convert `02:14:06` with `PM` to `14:14:06`. Without AM or PM, the time is returned unchanged."""
    hour = int(time[:2])
    return f"{hour % 12 + 12 * (half == 'PM'):02}{time[2:]}" if half and 1 <= hour <= 12 else time


def time_in_file_name(path: str) -> int | None:
    """Return the UTC time in a name like `20261122T094610.694Z-before.txt` as microseconds since 1970, or None."""
    found = _IN_NAME.search(path.rpartition("/")[2])
    year, month, day, hour, minute, second, part = found.groups(default="0") if found else ("0",) * 7
    return parse_local(f"{year}-{month}-{day} {hour}:{minute}:{second}.{part}") if 1980 <= int(year) < 2200 else None
