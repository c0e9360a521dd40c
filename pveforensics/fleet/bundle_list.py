"""Reads the CSV list of `--from` as spreadsheets and scripts save it."""

import csv
import io
import os
import re
from collections.abc import Sequence

from pveforensics.common.user_text import decode_text, plain_spacing
from pveforensics.errors import UsageError

_COLUMNS = ("path", "customer", "ticket")
_DELIMITERS = ",;\t"
_HEADER_LINES = 20
"""The header is looked for in this many lines, because a title, a date or a comment may precede it."""

_PART_OF_PATH = re.compile(r"/|\.\w+$")


def read_list(data: bytes, name: str) -> list[dict[str, str]]:
    """Return the rows by column. Without a header, the columns are path, customer and ticket.

    Raises UsageError with a message that begins with `name` if the data is no such list.
    """
    try:
        return _parse_rows(decode_text(data, f"{name}: The file"), name)
    except csv.Error as error:
        raise UsageError(f"{name}: The file is not valid CSV ({error}).") from error


def _parse_rows(text: str, name: str) -> list[dict[str, str]]:
    rows = _split_rows(text)
    start = next((number for number, row in enumerate(rows[:_HEADER_LINES]) if "path" in _as_header(row)), None)
    columns: Sequence[str] = _COLUMNS
    if start is None:
        _refuse_unknown_header(rows, name)
    else:
        _refuse_bundles_above_header(rows[:start], name)
        columns = _as_header(rows[start])
        # Lists that were appended to each other repeat their title and header.
        rows = [row for row in rows[start:] if row not in rows[: start + 1]]
    return [_as_record(columns, row, name) for row in rows]


def _split_rows(text: str) -> list[list[str]]:
    """Return the rows that are not empty. Spreadsheets write semicolons in some countries."""
    lines = text.lstrip().split("\n", _HEADER_LINES)[:_HEADER_LINES]
    headers = (line for line in lines if "path" in _as_header(re.split(f"[{_DELIMITERS}]", line.replace('"', ""))))
    delimiter = max(_DELIMITERS, key=next(headers, lines[0]).count)
    rows = ([cell.strip() for cell in row] for row in csv.reader(io.StringIO(text, newline=""), delimiter=delimiter))
    return [row for row in rows if any(row)]


def _as_header(row: Sequence[str]) -> list[str]:
    return [plain_spacing(cell).strip().lower() for cell in row]


def _refuse_unknown_header(rows: Sequence[Sequence[str]], name: str) -> None:
    """Raise UsageError if a list without the column `path` begins with something other than a bundle."""
    for row in rows[:_HEADER_LINES]:
        if os.path.lexists(row[0]):
            return
        if set(_as_header(row)) & set(_COLUMNS):
            raise UsageError(f"{name}: The header has no column named path. Its columns are {', '.join(row)}.")
    if rows and (rows[0][0].startswith(("#", "sep=")) or not _PART_OF_PATH.search(rows[0][0])):
        raise UsageError(
            f"{name}: The first row begins with {rows[0][0][:80]!r}, which is neither a file nor a known header. "
            "Use the header path,customer,ticket."
        )


def _refuse_bundles_above_header(titles: Sequence[Sequence[str]], name: str) -> None:
    for row in titles:
        if os.path.isfile(row[0]):  # noqa: PTH113 - A title may be too long for Path.is_file.
            raise UsageError(f"{name}: {row[0]} is listed above the header. Move the header to the first row.")


def _as_record(columns: Sequence[str], row: Sequence[str], name: str) -> dict[str, str]:
    """Return the cells without no-break spaces and invisible marks, unless a file really has them in its name."""
    cells = dict(zip(columns, row, strict=False))
    record = {column: plain_spacing(cell).strip() for column, cell in cells.items()}
    if not record.get("path"):
        raise UsageError(f"{name}: The row '{','.join(row)}' has no path.")
    is_exact = record["path"] == cells["path"] or "://" in cells["path"] or os.path.lexists(cells["path"])
    return record | {"path": cells["path"]} if is_exact else record
