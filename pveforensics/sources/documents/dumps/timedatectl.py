"""Reads the time zone and the current time of a node from `timedatectl` and `date`."""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.dumps.dates import find_date, time_in_file_name
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, TimeHint, UndatedSnapshot

_KEYS = (
    "local time",
    "universal time",
    "rtc time",
    "time zone",
    "timezone",
    "system clock synchronized",
    "ntp service",
    "rtc in local tz",
)
_PAIR = LazyPattern(r"^\s*(?P<key>[A-Za-z][A-Za-z ]{2,40}?)\s*[:=]\s*(?P<value>\S.*?)\s*$")
_ZONE = LazyPattern(
    r"^(?P<name>[A-Za-z_]+(?:/[\w+-]+)*)(?: \((?P<word>[^,)]*)(?:,\s*(?P<offset>[+-]\d{4}))?\))?$", re.ASCII
)


def _printed_lines(page: DocumentPage) -> list[tuple[int, str]]:
    output = CommandOutput(page)
    return [(output.number, text) for text in output.printed()]


def read_timedatectl(page: DocumentPage) -> DocumentReading:
    """Return the time zone and a snapshot. The local and the universal time together form an exact time hint."""
    pairs = _numbered_pairs(page)
    fields = {key.replace(" ", "_"): value for _, key, value in pairs if key in _KEYS}
    zone = _ZONE.match(fields.get("time_zone") or fields.get("timezone", ""))
    local = find_date(fields.get("local_time", ""))
    universal = find_date(fields.get("universal_time", ""))
    epoch = universal._replace(zone="UTC").epoch_us if universal else None
    offset = (zone["offset"] or local.zone) if zone and local else ""
    local_line = next((number for number, key, _ in pairs if key == "local time"), 1)
    quoted_line = next((number for number, *pair in pairs if pair == ["system clock synchronized", "no"]), local_line)
    text = page.lines[quoted_line - 1].strip()[:200]
    snapshot = UndatedSnapshot(
        "timedatectl", quoted_line, text, local=local.local if local else "", zone=offset, epoch_us=epoch, fields=fields
    )
    hints: tuple[TimeHint, ...] = ()
    if local and epoch is not None:
        hints = (TimeHint(local_line, "timedatectl", None, epoch, local.local, offset, exact=True),)
    return DocumentReading(timezone=_zone_name(zone), snapshots=(snapshot,), hints=hints)


def _numbered_pairs(page: DocumentPage) -> list[tuple[int, str, str]]:
    """Return the line number, the lowercase key and the value of each `Key: value` line."""
    matches = ((number, _PAIR.match(text)) for number, text in _printed_lines(page))
    return [(number, pair["key"].lower(), pair["value"]) for number, pair in matches if pair]


def _zone_name(zone: re.Match[str] | None) -> str:
    """Return a zone name such as `Europe/Berlin` or `UTC`. Any other single word gives an empty string."""
    name = zone["name"] if zone else ""
    return name if "/" in name or name in ("UTC", "GMT") else ""


def _date_lines(page: DocumentPage) -> list[tuple[int, str]]:
    """Return the numbered lines that may be the output of `date`, which excludes prompts and the bare command."""
    return [
        (number, text.strip())
        for number, text in _printed_lines(page)
        if text.strip() not in ("date", "date -R", "# date -R")
    ]


def score_date(page: DocumentPage) -> float:
    """Recognize a single line that consists of a full date, optionally below the command."""
    lines = _date_lines(page) if len(page.filled()) <= 4 else []
    text = lines[0][1] if len(lines) == 1 else ""
    return 0.9 if re.fullmatch(r"[\w ,.:+()/-]{12,64}", text) and find_date(text) else 0.0


def read_date(page: DocumentPage) -> DocumentReading:
    """Return a snapshot and a time hint for the date.

    If its zone is ambiguous, the file name may supply the UTC time.
    """
    for number, text in _date_lines(page):
        if shown := find_date(text):
            at = shown.epoch_us if shown.epoch_us is not None else time_in_file_name(page.path)
            snapshot = UndatedSnapshot(
                "date", number, text[:200], local=shown.local, zone=shown.zone, epoch_us=at, fields={"date": text[:200]}
            )
            hint = TimeHint(number, "date", None, at, shown.local, shown.zone, exact=True)
            return DocumentReading(snapshots=(snapshot,), hints=(hint,))
    return DocumentReading()


_SCORE = score_by_lines(*(LazyPattern(rf"^\s*{key}\s*[:=]", re.IGNORECASE) for key in _KEYS), least=2)
READERS = (
    DocumentReader("timedatectl", _SCORE, read_timedatectl, pasted=True),
    DocumentReader("date", score_date, read_date),
)
