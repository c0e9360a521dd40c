"""How the values of a timeline are written, with or without pyarrow."""

import datetime as dt
import functools
from collections.abc import Sequence
from pathlib import PurePath

from pveforensics.errors import UsageError
from pveforensics.model.wording import MONTHS, zone_words
from pveforensics.report.safe_text import LONGEST, as_one_line, show_hidden_characters
from pveforensics.timebase import MINUTE, Instant

NOT_A_TIME = "1970-01-01T00:00:00.000000+00:00"
"""The date that plaso writes for an undated event, labeled `Not a time`. Timesketch rejects rows without a date."""

FORMULA = r"^[\t\r\n]*[=+@-]"
"""A spreadsheet evaluates a cell that begins like this."""

_MARKS = {
    "zone inferred": ("z", "The log states no time zone, so it was inferred or assumed."),
    "year inferred": ("y", "The log states no year, so it was inferred or assumed."),
    "aligned": ("a", "The time was corrected for the clock offset of its node."),
}
"""The letter after a time that the log does not state as it is shown, with its meaning."""

TABLE_SUFFIXES = (".parquet", ".csv", ".jsonl")
_BLANKS = str.maketrans("\n\t", "  ")
_SECONDS = "\0"
_BOLD, _PALE = 1, 2
_COLOURS = (36, 33, 32, 35, 34, 96, 93, 92, 95, 94)


def table_suffix(path: str) -> str:
    """Return the suffix that selects the format of a file. Raises UsageError for an unknown one."""
    suffix = PurePath(path).suffix.lower()
    if suffix not in TABLE_SUFFIXES:
        raise UsageError(f"{path}: The file name must end in {', '.join(TABLE_SUFFIXES[:-1])} or {TABLE_SUFFIXES[-1]}.")
    return suffix


def describe_basis(basis: str) -> str:
    """Return the value of `timestamp_desc` for Timesketch."""
    return "Time logged" if basis == "stated" else f"Time logged ({basis})"


class TextStyle:
    """Formats, pads and colors the parts of a line of text.

    Times are shown in the given time zone. With None, a time and its mark are one field, in RFC 3339 and UTC.
    """

    def __init__(self, nodes: Sequence[str], zone: dt.tzinfo | None = dt.UTC, *, colour: bool = False) -> None:
        self._zone = zone
        self._marked: set[str] = set()
        self._width = max(map(len, nodes), default=0)
        self._codes = {node: _COLOURS[index % len(_COLOURS)] for index, node in enumerate(nodes)}
        self._colour = colour

    def around_seconds(self, minute: int) -> tuple[str, str]:
        """Return what precedes and follows the seconds of a time in this minute since 1970."""
        before, after = self._paint(_write_minute(minute, self._zone), _PALE).split(_SECONDS)
        return before, after

    def no_time(self) -> str:
        """Return the column of an undated row, which is as wide as a time."""
        width = len(_write_minute(0, self._zone).replace(_SECONDS, "00.000"))
        return self._paint("(no time)".ljust(width), _PALE)

    def mark(self, basis: str | None) -> str:
        """Return the column that shows how a time was determined, and remember the mark for the legend."""
        gap = "" if self._zone is None else " "
        if basis not in _MARKS:
            return f"{gap} "
        self._marked.add(basis)
        return gap + _MARKS[basis][0]

    def legend(self) -> list[str]:
        """Return a line for each mark that has been written."""
        return [f"{mark} after a time: {meaning}" for basis, (mark, meaning) in _MARKS.items() if basis in self._marked]

    def node(self, name: str) -> str:
        """Return the column of a node with the spaces around it."""
        return f" {self._paint(as_one_line(name).ljust(self._width), self._codes.get(name))}  "

    def kind(self, name: str) -> str:
        """Return an event kind with the spaces after it."""
        return self._paint(name, _BOLD) + "  "

    def _paint(self, text: str, code: int | None) -> str:
        return f"\x1b[{code}m{text}\x1b[0m" if self._colour and code else text


@functools.lru_cache(maxsize=64)
def _write_minute(minute: int, zone: dt.tzinfo | None) -> str:
    """Return `14 Mar 2026 02:31:` and ` CET` around a placeholder for the seconds, or RFC 3339 without a zone."""
    if zone is None:
        return f"{Instant(minute * MINUTE).as_datetime():%Y-%m-%dT%H:%M}:{_SECONDS}Z"
    local = Instant(minute * MINUTE).as_datetime().astimezone(zone)
    return f"{local.day:>2} {MONTHS[local.month - 1][:3]} {local.year} {local:%H:%M}:{_SECONDS} {zone_words(local)}"


def repetitions(count: int) -> str:
    """Return the note after a message that occurred more than once."""
    return f" (× {count:,})" if count > 1 else ""


def printable_message(message: str) -> str:
    """Return the message as one line, with control characters and invisible characters made visible."""
    if len(message) <= LONGEST and message.isprintable():
        return message
    return str(show_hidden_characters(message)).translate(_BLANKS)
