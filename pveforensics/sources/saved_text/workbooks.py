"""Converts the rows of a spreadsheet to tab-separated lines, using its sheets and its shared strings."""

import re
from collections.abc import Iterator, Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.character_references import resolve_references

# The search for the end of an element stops at the next one of its name, so unclosed elements take linear time.
_TEXT = LazyPattern(r"<si\b[^<>]*>((?:(?!<si\b).)*?)</si>|<si\s*/>", re.DOTALL)
_PIECE = LazyPattern(r"<t\b[^<>/]*>([^<]*)</t>", re.DOTALL)
_ROW = LazyPattern(r"<row\b[^<>]*>((?:(?!<row\b).)*?)</row>", re.DOTALL)
_CELL = LazyPattern(r"<c\b(?P<attributes>[^<>]*?)(?:/>|>(?P<content>(?:(?!<c\b).)*?)</c>)", re.DOTALL)
_VALUE = LazyPattern(r"<v>([^<]*)</v>", re.DOTALL)
_COLUMN = LazyPattern(r'\br="([A-Z]{1,3})\d')
_INDEX = LazyPattern(r"\d{1,18}")
_PART_OF_DAY = LazyPattern(r"0\.\d+")
"""A spreadsheet stores a time of day as a fraction of a day."""
_MOST_COLUMNS = 64


def sheets_of_workbook(parts: Mapping[str, bytes]) -> Iterator[tuple[str, bytes]]:
    """Yield the name and the text of each sheet, sorted by name."""
    shared = parts.get("xl/sharedStrings.xml", b"").decode("utf-8", "replace")
    texts = [_text(found[1] or "") for found in _TEXT.finditer(shared)]
    for name, data in sorted(parts.items()):
        if name.startswith("xl/worksheets/"):
            rows = _ROW.findall(data.decode("utf-8", "replace"))
            yield name, "\n".join("\t".join(_cells(row, texts)).rstrip("\t") for row in rows).encode()


def _text(piece: str) -> str:
    """Return the plain text of an XML string, which may consist of several differently formatted runs."""
    return resolve_references("".join(_PIECE.findall(piece)))


def _cells(row: str, texts: list[str]) -> list[str]:
    """Return the texts of the cells in a row, including the empty cells that the file omits."""
    cells: list[str] = []
    for found in _CELL.finditer(row):
        column = _COLUMN.search(found["attributes"])
        while column is not None and len(cells) < min(_column_number(column[1]), _MOST_COLUMNS):
            cells.append("")
        cells.append(_cell(found["attributes"], found["content"] or "", texts))
    return cells


def _cell(attributes: str, content: str, texts: list[str]) -> str:
    """Return the text of a cell, without line breaks and tabs, which would break up the row."""
    value = _VALUE.search(content)
    # A cell of type `s` holds an index into the shared strings.
    if 't="s"' in attributes and value is not None and _INDEX.fullmatch(value[1]):
        text = texts[int(value[1])] if int(value[1]) < len(texts) else ""
    else:
        text = resolve_references(value[1]) if value is not None else _text(content)
        # A fraction in a cell with a style is taken as a time of day, which is stored as a fraction of a day.
        if ' s="' in attributes and _PART_OF_DAY.fullmatch(text):
            minutes, seconds = divmod(round(float(text) * 86_400), 60)
            text = f"{minutes // 60:02}:{minutes % 60:02}:{seconds:02}"
    return text.replace("\r", "").replace("\n", " ").replace("\t", " ")


def _column_number(letters: str) -> int:
    """Return the index of a column, which is 0 for `A` and 26 for `AA`."""
    number = 0
    for letter in letters:
        number = number * 26 + ord(letter) - 64
    return number - 1
