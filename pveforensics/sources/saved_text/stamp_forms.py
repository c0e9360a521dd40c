"""Converts unusual timestamps: with a year after the day, in brackets, as Unix time, above the message, or relative."""

import functools
import re
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.logs.formats.months import month_number
from pveforensics.sources.saved_text.line_changes import LineChange, change_each, share_of_lines
from pveforensics.sources.saved_text.moments import read_moment
from pveforensics.sources.saved_text.whole_lines import TAG, TIME
from pveforensics.timebase import SECOND, Instant, parse_local

_ZONE = r"(?: ?(?:Z|UTC|GMT|[+-]\d\d:?\d\d)\b)?"
_OTHER = LazyPattern(
    rf"\[?(?P<stamp>(?:(?:[A-Z][a-z]{{2}},? )?(?:[A-Z][a-z]{{2}} +\d{{1,2}},? \d{{4}}|\d{{1,2}} [^\W\d_]{{3,10}}\.? \d{{4}}),? {TIME}{_ZONE}"
    rf"|[A-Z][a-z]{{2}} [A-Z][a-z]{{2}} [ \d]\d {TIME} \d{{4}}|(?<=\[)\d{{4}}-\d\d-\d\d[T ]{TIME}{_ZONE}|\d{{10}}))\]?:? +(?:[a-z]+\d?\.[a-z]+ +)?(?P<rest>[^\s:\[\]]+ {TAG}.*)",
    re.DOTALL,
)
_HALF_DAY = LazyPattern(
    r"^(?P<day>\w{3} +\d{1,2} |\d{4}-\d\d-\d\d )(?P<hour>\d{1,2})(?P<rest>:\d\d:\d\d(?:\.\d+)?) (?P<half>[AP])M(?= )"
)
_ABOVE = LazyPattern(rf"(?P<stamp>\d{{4}}-\d\d-\d\d[T ]{TIME}{_ZONE})\s+(?P<host>[\w.-]+)\s*")
_MESSAGE = LazyPattern(TAG)
_DECODED = LazyPattern(
    r"^(?:kern|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|authpriv|ftp|local\d) *:(?:emerg|alert|crit|err|warn|notice|info|debug) *: ?"
)
_MINUTE = LazyPattern(r"\[(?P<month>[A-Z][a-z]{2})\s*(?P<day>\d{1,2}) (?P<time>\d\d:\d\d)\] ?")
_LATER = LazyPattern(r"\[\s*\+(?P<seconds>\d{1,6})\.(?P<micros>\d{6})\] ?")


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that rewrites the timestamps in a format that the log readers accept."""
    if share_of_lines(lines, _HALF_DAY) >= 0.5:
        return change_each(functools.partial(_HALF_DAY.sub, _write_hour))
    if share_of_lines(lines, _OTHER) >= 0.5:
        return change_each(_write_stamp)
    filled = [line for line in lines[:100] if line.strip()]
    for begin in (0, 1) if len(filled) > 4 else ():  # The first line may belong to an earlier record.
        if all(map(_ABOVE.fullmatch, filled[begin::2])) and share_of_lines(filled[begin + 1 :: 2], _MESSAGE) >= 0.5:
            return _join_pairs
    return None


def _write_hour(found: re.Match[str]) -> str:
    """Rewrite a timestamp with AM or PM in 24-hour time."""
    return f"{found['day']}{int(found['hour']) % 12 + 12 * (found['half'] == 'P'):02}{found['rest']}"


def _write_stamp(line: str) -> str:
    """Return the line with its unusual timestamp converted, or unchanged if it has none that can be read."""
    found = _OTHER.match(line)
    moment = read_moment(found["stamp"]) if found else ""
    return f"{moment} {found['rest']}" if found and moment else line


def _join_pairs(lines: Iterable[str]) -> Iterator[str]:
    """Join each message to the line above it, which has its time and node."""
    above = None
    for line in lines:
        if found := _ABOVE.fullmatch(line):
            above = found
            yield ""
        elif above is not None and line.strip():
            yield f"{read_moment(above['stamp'])} {above['host']} {line}"
            above = None
        else:
            yield line


def find_kernel_buffer(lines: list[str]) -> LineChange | None:
    """Return a change for human-readable `dmesg` output, which has decoded levels or relative times."""
    if share_of_lines(lines, _MINUTE) and share_of_lines(lines, _LATER):
        return _add_times
    return change_each(functools.partial(_DECODED.sub, "")) if share_of_lines(lines, _DECODED) * 3 >= 1 else None


def _add_times(lines: Iterable[str]) -> Iterator[str]:
    """Give each line of `dmesg -H` a full timestamp.

    That format shows a date when a new minute begins, and otherwise the seconds since the previous line. The second
    within the minute is unknown.
    """
    at: int | None = None  # The year is unknown, so these are microseconds in a leap year.
    for line in map(functools.partial(_DECODED.sub, ""), lines):
        if found := _MINUTE.match(line):
            at = parse_local(f"2000-{month_number(found['month']):02}-{found['day']:0>2} {found['time']}")
        elif at is not None and (found := _LATER.match(line)):
            at += int(found["seconds"]) * SECOND + int(found["micros"])
        if found and at is not None:
            moment = Instant(at).as_datetime()
            yield f"{moment:%b} {moment.day:2} {moment:%H:%M:%S} kernel: {line[found.end() :]}"
        else:
            yield line
