"""Stamps in forms of their own: with a year behind the day, in brackets, as seconds since 1970, on a line above the message, or relative to it."""

import functools
import re
from collections.abc import Iterable, Iterator

from pveforensics.sources.logs.formats.months import month_number
from pveforensics.sources.saved_text.line_changes import LineChange, change_each, share_of_lines
from pveforensics.sources.saved_text.moments import read_moment
from pveforensics.sources.saved_text.whole_lines import TAG, TIME
from pveforensics.timebase import SECOND, Instant, parse_local

_ZONE = r"(?: ?(?:Z|UTC|GMT|[+-]\d\d:?\d\d)\b)?"
_OTHER = re.compile(
    rf"\[?(?P<stamp>(?:(?:[A-Z][a-z]{{2}},? )?(?:[A-Z][a-z]{{2}} +\d{{1,2}},? \d{{4}}|\d{{1,2}} [^\W\d_]{{3,10}}\.? \d{{4}}),? {TIME}{_ZONE}"
    rf"|[A-Z][a-z]{{2}} [A-Z][a-z]{{2}} [ \d]\d {TIME} \d{{4}}|(?<=\[)\d{{4}}-\d\d-\d\d[T ]{TIME}{_ZONE}|\d{{10}}))\]?:? +(?:[a-z]+\d?\.[a-z]+ +)?(?P<rest>[^\s:\[\]]+ {TAG}.*)",
    re.DOTALL,
)
_HALF_DAY = re.compile(
    r"^(?P<day>\w{3} +\d{1,2} |\d{4}-\d\d-\d\d )(?P<hour>\d{1,2})(?P<rest>:\d\d:\d\d(?:\.\d+)?) (?P<half>[AP])M(?= )"
)
_ABOVE = re.compile(rf"(?P<stamp>\d{{4}}-\d\d-\d\d[T ]{TIME}{_ZONE})\s+(?P<host>[\w.-]+)\s*")
_MESSAGE = re.compile(TAG)
_DECODED = re.compile(
    r"^(?:kern|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|authpriv|ftp|local\d) *:(?:emerg|alert|crit|err|warn|notice|info|debug) *: ?"
)
_MINUTE = re.compile(r"\[(?P<month>[A-Z][a-z]{2})\s*(?P<day>\d{1,2}) (?P<time>\d\d:\d\d)\] ?")
_LATER = re.compile(r"\[\s*\+(?P<seconds>\d{1,6})\.(?P<micros>\d{6})\] ?")


def find_change(lines: list[str]) -> LineChange | None:
    """What gives each line its stamp in a form that the readers of logs know."""
    if share_of_lines(lines, _HALF_DAY) >= 0.5:
        return change_each(functools.partial(_HALF_DAY.sub, _write_hour))
    if share_of_lines(lines, _OTHER) >= 0.5:
        return change_each(_write_stamp)
    filled = [line for line in lines[:100] if line.strip()]
    for begin in (0, 1) if len(filled) > 4 else ():  # the first line may be the rest of one
        if all(map(_ABOVE.fullmatch, filled[begin::2])) and share_of_lines(filled[begin + 1 :: 2], _MESSAGE) >= 0.5:
            return _join_pairs
    return None


def _write_hour(found: re.Match[str]) -> str:
    return f"{found['day']}{int(found['hour']) % 12 + 12 * (found['half'] == 'P'):02}{found['rest']}"


def _write_stamp(line: str) -> str:
    found = _OTHER.match(line)
    moment = read_moment(found["stamp"]) if found else ""
    return f"{moment} {found['rest']}" if found and moment else line


def _join_pairs(lines: Iterable[str]) -> Iterator[str]:
    """The message behind its time and node, which stand above it."""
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
    """The same for what `dmesg` prints for people: levels decoded before the stamp, or times relative to the line before."""
    if share_of_lines(lines, _MINUTE) and share_of_lines(lines, _LATER):
        return _add_times
    return change_each(functools.partial(_DECODED.sub, "")) if share_of_lines(lines, _DECODED) * 3 >= 1 else None


def _add_times(lines: Iterable[str]) -> Iterator[str]:
    """`dmesg -H`: a date where a minute begins, below it the seconds since the line before. The seconds of the minute are not known."""
    at: int | None = None  # microseconds in a leap year, as the year is not told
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
