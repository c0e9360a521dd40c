"""Converts the tables that `pvesh` draws for people into the JSON that it prints for programs."""

from collections.abc import Iterable, Iterator

import msgspec

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_changes import LineChange

_RULE = LazyPattern(r"\s*[┌├╞└╒╘+][─═┬┼╪┴┐┤╡┘╤╧╕╛=+-]{2,}\s*$")
_ROW = LazyPattern(r"\s*[│|](?P<cells>.*)[│|][\s\0]*$")
_HEAD_RULE = LazyPattern(r"\s*(?:╞|\+=)")
_MAX_LINES_ABOVE = 40
_BAR = LazyPattern(r"[│|]")
_CROSSING = LazyPattern(r"[┬┼╪┴╤╧+]")
_MOST_PARTS = 9
_MAX_OTHER_LINES = 4
"""A prompt and a title take at most this many lines. A file with more is a text that merely contains a table."""


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that converts the file to JSON if it consists of a single table."""
    lines = list(_join_rows(lines))
    first = next((index for index, line in enumerate(lines[:_MAX_LINES_ABOVE]) if _RULE.match(line)), None)
    other_lines = sum(bool(line.strip()) and not (_RULE.match(line) or _ROW.match(line)) for line in lines)
    if first is None or other_lines > _MAX_OTHER_LINES:
        return None
    # A second top edge means a second table. The double rule below the header must follow within five lines.
    tops = sum(line.lstrip().startswith(("┌", "╒")) for line in lines)
    return _make_json if tops <= 1 and any(map(_HEAD_RULE.match, lines[first + 1 : first + 6])) else None


def _join_rows(lines: Iterable[str]) -> Iterator[str]:
    """Rejoin rows that a mail program wrapped. A complete row has as many bars as the table has vertical edges."""
    bars = 0
    parts: list[str] = []
    for line in lines:
        if _RULE.match(line):
            bars = len(_CROSSING.findall(line.strip()[1:-1])) + 2
            yield from (*parts, line)
            parts = []
        elif parts or (bars and _BAR.match(line.lstrip())):
            parts.append(line)
            if sum(len(_BAR.findall(part)) for part in parts) >= bars or len(parts) == _MOST_PARTS:
                yield " ".join(parts)
                yield from [""] * (len(parts) - 1)
                parts = []
        else:
            yield line
    yield from parts


def _make_json(lines: Iterable[str]) -> Iterator[str]:
    """Yield the table as a JSON list with one object per line, or as one object if its columns are key and value."""
    table, lines_above = _read_table(lines)
    names, *rows = table or [[]]
    yield from [""] * max(lines_above - 1, 0)
    if [name.lower() for name in names] == ["key", "value"]:
        yield msgspec.json.encode({row[0]: row[1] for row in rows if len(row) > 1}).decode()
        return
    for index, row in enumerate(rows, 1):
        record = {name: value for name, value in zip(names, row, strict=False) if value}
        opening = "[" if index == 1 else ""
        closing = "," if index < len(rows) else "]"
        yield f"{opening}{msgspec.json.encode(record).decode()}{closing}"


def _read_table(lines: Iterable[str]) -> tuple[list[list[str]], int]:
    """Return the rows of the table, with multiline cells joined, and the number of other lines above it.

    A rule starts a new row, which is empty until its first line is read. Further lines continue its cells, unless they
    look like a row of their own.
    """
    table: list[list[str]] = [[]]
    lines_above = 0
    for line in _join_rows(lines):
        if _RULE.match(line):
            table.append([])
        elif found := _ROW.match(line):
            text = found["cells"].encode("utf-8", "replace").decode()  # JSON cannot hold bytes that are not UTF-8.
            cells = [cell.strip() for cell in _BAR.split(text)]
            is_below_header = len(table) > 2
            if not table[-1]:
                table[-1] = cells
            elif is_below_header and "│" in line and _starts_new_row(cells, table[-1]):
                table.append(cells)
            else:
                table[-1] = [start + rest for start, rest in zip(table[-1], cells, strict=False)]
        elif not any(table):
            lines_above += 1
    return [row for row in table if any(row)], lines_above


def _starts_new_row(cells: list[str], previous: list[str]) -> bool:
    """Return whether a line is a new row although no rule precedes it. A continuation leaves most cells empty."""
    return bool(cells[0]) and sum(map(bool, cells)) * 2 > sum(map(bool, previous))
