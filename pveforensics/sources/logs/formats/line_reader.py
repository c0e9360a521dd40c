"""Parses log lines by trying each format, starting with the one that matched last."""

import functools
import re
from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.sources.logs.formats import pasted_marks
from pveforensics.sources.logs.formats.line import LineFormat, ParsedLine
from pveforensics.sources.logs.formats.shapes import STRICT, WEAK

_STAMPED_WEAK = tuple(shape for shape in WEAK if shape.decode is not None or shape.name.startswith("time-only"))
_UNSTAMPED = tuple(shape for shape in WEAK if shape not in _STAMPED_WEAK)

_WITHOUT_HEADER = re.compile(
    r"INFO: (?:[a-z]{4,} |Backup |Starting |Finished |VM |CT | *\d+%)[^\[]*"
    r'| *(?:"[\w:.-]+" : [^\s\[]+|[{}\],]+)'
)
"""The lines of backup logs and of indented JSON are so frequent that not every format is tried on them."""

_TASK_LINE = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d (?!(?:\S+ ){4}-)(?:INFO:|\d+-\d+:|[a-z]+ [a-zA-Z/]+) [^\[]*")
"""In the logs of migrations, backups and replications, the time is followed by text that no other format accepts."""
_MESSAGE_ONLY = tuple(shape for shape in WEAK if shape.name == "message-only")

_UPTIME_LINE = re.compile(r"\[ {0,9}\d{1,9}\.\d{6}\]")
_AFTER_UPTIME = tuple(shape for shape in (*STRICT, *WEAK) if shape.name in ("short-monotonic", "dmesg"))
"""Only these formats begin with an uptime. Trying the others would be most of the time that `dmesg` takes to read."""

LONGEST_HEAD = 8_192
"""The number of characters of a line that are parsed. No signature can match beyond it."""


class LineReader:
    """Parses the lines of one file, whose format may change after an upgrade or between pasted excerpts."""

    def __init__(self) -> None:
        self._strict = list(STRICT)

    def read(self, text: str) -> tuple[LineFormat, ParsedLine] | None:
        """Return the format and the parts of a line, or None if it has no header (a continuation, prose or noise).

        Offsets refer to `text` as given, including any pasted prefix.
        """
        text = text[:LONGEST_HEAD]
        if _WITHOUT_HEADER.fullmatch(text):
            return None
        if _TASK_LINE.fullmatch(text) and (found := _read_task_line(text)):
            return found
        if _UPTIME_LINE.match(text):
            return _first_that_fits(_AFTER_UPTIME, text)
        found = self._stamped(text) if pasted_marks.has_time(text) else None
        return (
            found
            or _first_that_fits(_UNSTAMPED, text)
            or _first_behind_marks(_UNSTAMPED, text, pasted_marks.pasted_marks_before_text(text))
        )

    def _stamped(self, text: str) -> tuple[LineFormat, ParsedLine] | None:
        """Return the format and the parts of a line with a timestamp, or None if no such format fits.

        Strict formats come before weak ones. Each group is tried on the whole line, and then after any pasted marks.
        """
        for index, shape in enumerate(self._strict):
            line = shape.parse(text)
            if line is not None:
                # The next line probably has the same format, so this one moves to the front.
                if index:
                    self._strict.insert(0, self._strict.pop(index))
                return shape, line
        start = pasted_marks.pasted_marks_before_stamp(text)
        return (
            _first_behind_marks(self._strict, text, start)
            or _first_that_fits(_STAMPED_WEAK, text)
            or _first_behind_marks(_STAMPED_WEAK, text, start)
        )


@functools.lru_cache(maxsize=512)  # Each guest has such logs, which are read to recognize them and again to scan them.
def _read_task_line(text: str) -> tuple[LineFormat, ParsedLine] | None:
    return _first_that_fits(_MESSAGE_ONLY, text)


def _first_that_fits(shapes: Sequence[LineFormat], text: str) -> tuple[LineFormat, ParsedLine] | None:
    for shape in shapes:
        if (line := shape.parse(text)) is not None:
            return shape, line
    return None


def _first_behind_marks(shapes: Sequence[LineFormat], text: str, start: int) -> tuple[LineFormat, ParsedLine] | None:
    """Parse the text after the pasted marks that end at `start`, with the first format that fits.

    Return None if there are no marks or no format fits. The message offset refers to the whole of `text`.
    """
    found = (
        _first_that_fits(shapes, text[start : pasted_marks.end_before_closing_marks(text, start)]) if start else None
    )
    return (found[0], replace(found[1], message_offset=found[1].message_offset + start)) if found else None
