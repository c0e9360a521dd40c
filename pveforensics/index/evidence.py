"""Helpers that find the source lines to cite for rows and fields of command output."""

from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Evidence, Snapshot

_PROCESS = LazyPattern(r"\[(\d{1,10})\]: ")


def whole_number(text: str | None) -> int:
    """Parse a non-negative integer. Return 0 for other text and for numbers too long to be a time or count."""
    return int(text) if text and text.isascii() and text.isdigit() and len(text) < 16 else 0


def distinct_lines(*lines: Evidence | None) -> tuple[Evidence, ...]:
    """Return the lines in their order, without duplicates and None values."""
    return tuple(dict.fromkeys(line for line in lines if line is not None))


def lines_of_rows(dump: Snapshot, *rows: Mapping[str, str]) -> tuple[Evidence, ...]:
    """Return the source lines of the given rows of a dump."""
    return distinct_lines(*(dump.line_of_row(row) for row in rows))


def line_of_field(dump: Snapshot, name: str) -> tuple[Evidence, ...]:
    """Return the line that shows a field, or the dump's first line if the reader did not record one for it."""
    if f"{name}_line" not in dump.fields:
        return dump.evidence[:1]
    return lines_of_rows(dump, {"line": dump.fields[f"{name}_line"], "text": dump.fields[f"{name}_text"]})


def line_before(line: Evidence, substring: str) -> tuple[Evidence, ...]:
    """Return the nearest of the lines just above another one that has this substring. It inherits the time of that one."""
    for distance, text in enumerate(reversed(line.before), 1):
        if substring in text:
            above = line.before[:-distance]
            below = (*line.before[len(above) + 1 :], line.text)
            return (replace(line, line=line.line - distance, text=text, match=None, before=above, after=below),)
    return ()


def pid_of_line(text: str) -> str:
    """Return the ID of the process that logged a line, or an empty string."""
    found = _PROCESS.search(text)
    return found[1] if found else ""
