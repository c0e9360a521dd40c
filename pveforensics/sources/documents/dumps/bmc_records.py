"""Readers of a BMC's power state, and of its event log as exported by iDRAC, iLO, XCC, Redfish and `ipmitool -v`."""

import csv
import json
import re
from collections.abc import Iterator, Mapping
from itertools import islice
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.cut_lists import limit_rows
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.dumps.dates import find_date, iso_date, to_24_hours
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "sel"
MOST_ROWS = 20_000

_PAIR = LazyPattern(r"(?P<name>[A-Za-z][\w /-]{1,30}?)\s*[:=]\s*(?P<value>\S.*)", re.ASCII)
_TIME_KEYS = (
    "date/time",
    "timestamp",
    "date",
    "time",
    "created",
    "event timestamp",
    "initial time",
    "initial update",
    "date and time",
)
_MESSAGE_KEYS = ("description", "message", "event", "event message")
_SEVERITY_KEYS = ("severity", "sensor type", "sensor")
"""The key and column names for the time, the text and the severity or sensor. A BMC record needs all three."""

_HPLOG = LazyPattern(r"\s*\d{4}\s+\w+\s+(?P<time>\d\d:\d\d)\s+(?P<date>\d\d/\d\d/\d{4})\s")
_HPLOG_TEXT = LazyPattern(r"\s*LOG:\s*(?P<text>\S.*)")
_DATE = LazyPattern(r"\d{1,2}[/.]\d{1,2}[/.]\d{4}", re.ASCII)
_TIME = LazyPattern(r"(?P<time>\d\d:\d\d(?::\d\d)?)(?: (?P<half>[AP]M))?", re.ASCII)
_RECOVERED = LazyPattern(
    r"(?i)deassert|within (?:the )?(?:normal )?range|to (?:normal|ok)\b|has recovered|\brepaired|less severe|restored"
)
_MOST_JSON = 16 << 20


_Record = tuple[int, str, str]
"""The line number, the timestamp and the text of an entry."""
POWER = "chassis_status"

_POWER_STATE = LazyPattern(
    r"^\s*(?:System Power\s*:|Chassis Power is|Server power status:) *(?P<power>on|off)\s*$", re.IGNORECASE
)


def score(page: DocumentPage) -> float:
    """Recognize the log by one of its first entries, which needs a time, a text, and a severity or sensor."""
    head = page.data[:4096].lower()
    if not any(word in head for word in (b"severity", b"sensor", b"log:")):
        return 0.0
    return 0.9 if any(_local_time(written) for _, written, _ in islice(_records(page), 3)) else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return one dump with the same rows as `ipmitool sel list`."""
    output = CommandOutput(page)
    for output.number, written, event in _records(page):
        if at := _local_time(written):
            output.text = f"{written} {event}"
            direction = "deasserted" if _RECOVERED.search(event) else "asserted"
            output.add({"at": at, "sensor": "", "event": event[:300], "direction": direction})
    reading = output.table(KIND, sorted(output.rows, key=lambda row: row["at"]))
    return limit_rows(reading, MOST_ROWS, keeps_last=True)


def _records(page: DocumentPage) -> Iterator[_Record]:
    """Yield the entries of a log in whichever format it has: Redfish JSON, `hplog -v`, CSV or key-value pairs."""
    if page.data[:200].lstrip()[:1] in (b"{", b"["):
        yield from _redfish(json.loads(page.data[:_MOST_JSON].decode("utf-8", "replace")))
    elif (lines := page.filled()) and any(_HPLOG_TEXT.match(line) for _, line in lines[:200]):
        yield from _hplog(lines)
    elif lines and {*_columns(lines[0][1])}.intersection(_MESSAGE_KEYS):
        yield from _csv_records(lines)
    else:
        yield from _key_value_records(lines)


def _key_value_records(lines: tuple[tuple[int, str], ...]) -> Iterator[_Record]:
    """Yield the records of a log made of key-value pairs.

    Pairs are on separate lines or separated by semicolons. The message is the last pair of a record.
    """
    known: dict[str, str] = {}
    for number, line in lines:
        for part in line.split("; ") if " = " in line else (line,):
            found = _PAIR.fullmatch(part.strip())
            if not found:
                continue
            name = found["name"].strip().lower()
            known[name] = found["value"].strip()
            if name in _MESSAGE_KEYS:
                if any(each in known for each in _SEVERITY_KEYS):
                    parts = (known.get("sensor type"), known[name], known.get("event direction"))
                    yield number, _time_of(known), " ".join(filter(None, parts))
                known = {}


def _csv_records(lines: tuple[tuple[int, str], ...]) -> Iterator[_Record]:
    """Yield the records of a CSV file with a heading."""
    names = _columns(lines[0][1])
    for number, line in lines[1:]:
        row = dict(zip(names, next(csv.reader([line], delimiter=_delimiter(lines[0][1]))), strict=False))
        text = next((row[name] for name in _MESSAGE_KEYS if row.get(name)), "")
        if text and any(name in row for name in _SEVERITY_KEYS):
            yield number, _time_of(row), text


def _columns(line: str) -> list[str]:
    return [name.strip().lower() for name in next(csv.reader([line], delimiter=_delimiter(line)), [])]


def _delimiter(line: str) -> str:
    return max(",;\t", key=line.count)


def _hplog(lines: tuple[tuple[int, str], ...]) -> Iterator[_Record]:
    """Yield the records of `hplog -v`, each of which is a line of columns followed by the message."""
    written = ""
    for number, line in lines:
        if head := _HPLOG.match(line):
            written = f"{head['date']} {head['time']}"
        elif written and (text := _HPLOG_TEXT.match(line)):
            yield number, written, text["text"]


def _redfish(value: Any) -> Iterator[_Record]:
    """Yield the Redfish log entries at any depth. The service lists them under `Members`, but some tools do not."""
    if isinstance(value, list):
        for each in value:
            yield from _redfish(each)
    elif isinstance(value, dict):
        if isinstance(value.get("Message"), str) and isinstance(value.get("Created"), str) and "Severity" in value:
            yield 1, value["Created"], value["Message"]
        else:
            yield from _redfish([each for each in value.values() if isinstance(each, (dict, list))])


def _time_of(values: Mapping[str, str]) -> str:
    """Return the time of a record as written. Date and time may be separate values, so all of them are joined."""
    return " ".join(values[name] for name in _TIME_KEYS if name in values)


def _local_time(written: str) -> str:
    """Return a time as `YYYY-MM-DD HH:MM:SS`, followed by the zone if it has one.

    An ambiguous date is read with the month first. Text that is not a time gives an empty string.
    """
    if stated := find_date(written):
        return stated.with_zone
    date, time = _DATE.search(written), _TIME.search(written)
    if not date or not time:
        return ""
    with_seconds = f"{time['time']}:00" if len(time["time"]) == len("HH:MM") else time["time"]
    stated = find_date(f"{iso_date(date[0])} {to_24_hours(with_seconds, time['half'])}")
    return stated.local if stated else ""


def read_power(page: DocumentPage) -> DocumentReading:
    """Return one snapshot for each run of `ipmitool`, `ipmi-chassis` or `racadm`, with `power` as `on` or `off`."""
    output = CommandOutput(page)
    for line in output.printed():
        if found := _POWER_STATE.match(line):
            # A prompt names the machine that queried the BMC, which cannot be the one that is off.
            output.begin(power=found["power"].lower()).node = ""
    return output.reading(POWER, runs=True)


READERS = (DocumentReader(KIND, score, read), DocumentReader(POWER, score_by_lines(_POWER_STATE, sure=0.8), read_power))
