"""Reads the tables that log servers and spreadsheets export, delimited by commas, semicolons, tabs or bars."""

import contextlib
import csv
import functools
import itertools
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.json_exports import read_object
from pveforensics.sources.saved_text.line_changes import LineChange, share_of_lines
from pveforensics.sources.saved_text.log_records import RecordReader
from pveforensics.sources.saved_text.whole_lines import WHOLE_LINE

_DELIMITERS = (",", ";", "\t", "|")
_BLANKS = "  "
_WHOLE = LazyPattern(WHOLE_LINE)
_NAME = LazyPattern(r"[\w@. #&/()\[\]-]{0,60}")
_ILO_COLUMNS = {"severity", "class", "description"}
"""These columns identify iLO's Integrated Management Log, which has its own reader."""
_ANYTHING = LazyPattern(r"\w")
"""This matches in every row except the rule below the header."""
_SAMPLE = 50
_MAX_TITLE_LINES = 6
_LEAST_COLUMNS = 3


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that turns the rows of a table into log lines, if its columns are those of a log."""
    return _find_split_lines(lines) or _find_with_header(lines) or _find_without_header(lines)


def _find_with_header(lines: list[str]) -> LineChange | None:
    """Return a change for a delimited table that has a header row among its first lines."""
    for index, delimiter in itertools.product(range(min(_MAX_TITLE_LINES, len(lines))), _DELIMITERS):
        if delimiter not in lines[index]:
            continue
        names = next(read_rows([lines[index].strip("\r")], delimiter), [])
        if not _is_header(names):
            continue
        rows = _read_filled_rows(lines[index + 1 : index + 1 + _SAMPLE], delimiter)
        reader = RecordReader([_record(names, row, delimiter) for row in rows])
        # If many rows are shorter, the supposed header is only a title that contains a comma.
        are_filled = sum(len(row) >= len(names) for row in rows) * 10 >= len(rows) * 9
        if reader.is_log and are_filled:
            return functools.partial(_lines_of_rows, reader, names, delimiter, index + 1)
    return None


def _is_header(names: list[str]) -> bool:
    """Return whether the cells look like column names, other than those of an iLO log."""
    if len(names) < 2 or len(set(names)) < len(names) // 2:
        return False
    if not all(_NAME.fullmatch(name.strip()) for name in names):
        return False
    begins_with_number = any(character.isdigit() for character in names[0][:4])
    is_ilo_log = {name.strip().lower() for name in names} >= _ILO_COLUMNS
    return not begins_with_number and not is_ilo_log


def _read_filled_rows(lines: list[str], delimiter: str) -> list[list[str]]:
    """Return the rows that are neither empty nor a horizontal rule."""
    return [row for row in read_rows(lines, delimiter) if _ANYTHING.search("".join(row))]


def _find_split_lines(lines: list[str]) -> LineChange | None:
    """Return a change that rejoins log lines that a spreadsheet or `column -t` split into cells.

    The split may be at every space or only after the timestamp, and some programs also remove the colon.
    """
    filled = [line for line in lines[:_SAMPLE] if line.strip()]
    for delimiter, before_message in itertools.product((*_DELIMITERS, _BLANKS), (" ", ": ")):
        if filled and delimiter in filled[0]:
            joined = [*_join_cells(delimiter, before_message, filled)]
            # If the first line is not a log line, it is a header row.
            if share_of_lines(joined[:1], _WHOLE) and share_of_lines(joined, _WHOLE) >= 0.5:
                return functools.partial(_join_cells, delimiter, before_message)
    return None


def _join_cells(delimiter: str, last: str, lines: Iterable[str]) -> Iterator[str]:
    """Join the cells of each row with spaces, but put `last` before the final cell, which is the message."""
    rows = map(str.split, lines) if delimiter == _BLANKS else read_rows(lines, delimiter)
    for cells in rows:
        *first, message = [cell.strip("\r\n").replace("\n", " ") for cell in cells if cell.strip()] or [""]
        yield " ".join(first) + last * bool(first) + message


def _find_without_header(lines: list[str]) -> LineChange | None:
    """Return a change for a table without a header row, whose columns are identified by their content."""
    first = [line for line in lines[:_MAX_TITLE_LINES] if line.strip()]
    for delimiter in _DELIMITERS if len(first) > 1 else ():
        # The smallest count is ignored, because the first line may be incomplete.
        if sorted(line.count(delimiter) for line in first)[1] < _LEAST_COLUMNS - 1:
            continue
        rows = _read_filled_rows(lines[:_SAMPLE], delimiter)
        # Messages with delimiters make rows longer, and damage makes the first row and a few others shorter.
        width = sorted(map(len, rows))[min(1 + len(rows) // 10, len(rows) - 1)] if rows else 0
        names = [str(column) for column in range(width)]
        records = [_record(names, row, delimiter) for row in rows if len(row) >= width]
        if width >= _LEAST_COLUMNS and (reader := RecordReader(records)).is_log:
            return functools.partial(_lines_of_rows, reader, names, delimiter, 0)
    return None


def _record(names: list[str], row: list[str], delimiter: str) -> dict[str, str]:
    """Return the cells of a row by column name. Surplus cells belong to the last column."""
    last = len(names) - 1
    row = row if any(row[len(names) :]) else row[: len(names)]  # A sheet may be wider than its table.
    record = dict(zip(names, [*row[:last], delimiter.join(row[last:])], strict=False))
    for name, cell in [*record.items()]:
        if cell == "-":
            record[name] = ""
        # Some exports hold the whole event as JSON in one cell, whose fields then replace that cell.
        elif cell.startswith('{"') and (event := read_object(cell)):
            record |= {name: "", **event}
    return record


def read_rows(lines: Iterable[str], delimiter: str) -> Iterator[list[str]]:
    """Yield the rows one at a time. The table ends at the first row that the csv module cannot parse."""
    with contextlib.suppress(csv.Error):
        cleaned = (line.replace("\0", "").replace("\r", "") + "\n" for line in lines)
        yield from csv.reader(cleaned, delimiter=delimiter)


def _lines_of_rows(
    reader: RecordReader, names: list[str], delimiter: str, titles: int, lines: Iterable[str]
) -> Iterator[str]:
    """Yield an empty line for each of the first `titles` lines, and then one log line per row."""
    source = iter(lines)
    yield from ("" for _ in itertools.islice(source, titles))
    for row in read_rows(source, delimiter):
        yield reader.line(_record(names, row, delimiter)).replace("\r", "")
