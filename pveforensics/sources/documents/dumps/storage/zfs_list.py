"""Reads datasets and snapshots from `zfs get` and `zfs list`, with or without a heading, exact or rounded."""

import re
from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, plain_lines, prompt_command
from pveforensics.sources.documents.dumps.dates import find_date
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "zfs_list"

COLUMNS = frozenset(
    [
        "used",
        "avail",
        "available",
        "refer",
        "referenced",
        "mountpoint",
        "guid",
        "creation",
        "createtxg",
        "written",
        "type",
        "origin",
        "compressratio",
        "ratio",
        "volsize",
        "quota",
        "refquota",
        "reserv",
        "reservation",
        "refreservation",
        "refreserv",
        "usedds",
        "usedsnap",
        "usedchild",
        "usedrefreserv",
        "usedbysnapshots",
        "userrefs",
        "canmount",
        "mounted",
        "encryption",
        "clones",
        "logicalused",
        "lused",
        "lrefer",
    ]
)
"""Commonly listed properties, which the heading shows in uppercase (openzfs/zfs:cmd/zfs/zfs_main.c).

One of them is enough to identify a heading, which may also have other columns, such as user properties.
"""

_ALIASES = {"available": "avail", "referenced": "refer"}
_CHOSEN = LazyPattern(
    r"(?:\b|_)zfs[\s_-]+list(?:\b|_).*?[\s_-][a-zA-Z]*o[\s_-]*(?P<columns>name(?:,[a-z][a-z:]*|_(?:"
    + "|".join(sorted(COLUMNS))
    + r")(?![a-z]))*)"
)
"""The columns that `-o` selects, in a command or in a file name where `-` or `_` replaces spaces and commas."""
_COLUMN = LazyPattern(r"[A-Z][A-Z0-9:._-]*", re.ASCII)
_NO_DATASETS = "no datasets available"
"""The output for an empty list (openzfs/zfs:cmd/zfs/zfs_main.c `zfs_do_list`)."""
_GET = LazyPattern(r"^NAME\s+PROPERTY\s+VALUE\s+SOURCE\s*$")
_PROPERTY_ROW = LazyPattern(
    r"^(?P<name>\S+)\s+(?P<property>[a-z][\w:.-]*)\s+(?P<value>\S.*?)\s+(?:-|local|default|temporary|received|inherited from \S+)\s*$"
)
GOTTEN = frozenset(
    {"used", "available", "referenced", "guid", "creation", "createtxg", "written", "type", "origin", "mountpoint"}
)
"""The properties that are kept from `zfs get all`, which prints every property of every dataset and snapshot."""
_NAME = LazyPattern(r"[A-Za-z][\w.:+ %-]{0,200}(?:/[\w.:+%-]+){0,20}(?:@[\w.:+%-]+)?", re.ASCII)
_SIZE = LazyPattern(r"(?:\d+(?:[.,]\d+)?[KMGTPEB]?B?|-)", re.ASCII)
_WORDY_DATE = LazyPattern(r"[A-Z][a-z]{2} +[A-Z][a-z]{2} +\d{1,2} +\d{1,2}:\d\d(?::\d\d)? +\d{4}")
_SECONDLESS = LazyPattern(r"(\d{1,2}:\d\d) (\d{4})$")
_BARE_ROWS = (
    (("name", "guid", "creation"), LazyPattern(r"[^\t]*[/@][^\t]*\t\d{15,20}\t[12]\d{9}", re.ASCII)),
    (("name", "guid"), LazyPattern(r"[^\t]*[/@][^\t]*\t\d{15,20}", re.ASCII)),
    (("name", "creation"), LazyPattern(r"[^\t]*@[^\t]*\t[12]\d{9}", re.ASCII)),
    (
        ("name", "used", "avail", "refer", "mountpoint"),
        LazyPattern(rf"[^\t]+(?:\t{_SIZE.pattern}){{3}}\t(?:/.*|-|none|legacy)"),
    ),
)
"""The columns of rows without a heading, by their pattern. They apply if the command is unknown."""


def score(page: DocumentPage) -> float:
    """Recognize the list by its heading, or by rows that look like the output of `zfs list -H`."""
    lines = plain_lines(page)
    if any(_heading(line) or _GET.match(line) for line in lines):
        return 0.95
    if _NO_DATASETS in lines:
        return 0.9 if len(lines) <= 3 else 0.5
    selected_columns = next(filter(None, map(_columns_of_command, (page.name, *lines[:100]))), ())
    rows = sum(1 for line in lines if _row(line, _columns_of_row(line, selected_columns)))
    # Without a heading, at least half of the lines that are not prompts must be valid rows.
    return 0.85 if rows and 2 * rows >= sum(prompt_command(line) is None for line in lines) else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each list, with a row for each dataset or ZFS snapshot.

    Columns are named after properties. `creation` is in epoch seconds or local time. A list has no rows only if the
    tool reported that there are no datasets.
    """
    heading_columns: tuple[str, ...] = ()
    command_columns = _columns_of_command(page.name)
    is_in_zfs_get = False
    output = CommandOutput(page)
    lists = output.dumps = [DumpDraft()]
    for text in output:
        heading, is_get_heading = _heading(text), bool(_GET.match(text))
        if output.command is not None or heading or is_get_heading:
            lists.append(DumpDraft(node=output.node))
            heading_columns, is_in_zfs_get = heading, is_get_heading
            command_columns = command_columns if output.command is None else _columns_of_command(output.command)
        elif text.strip() == _NO_DATASETS:
            output.begin()
        elif is_in_zfs_get:
            _take_property(output, text)
        elif row := _row(text, heading_columns or _columns_of_row(text, command_columns)):
            output.add(row)
    output.dumps = [each for each in lists if each.rows or each.text]
    return output.reading(KIND)


def _take_property(output: CommandOutput, text: str) -> None:
    """Add a property from `zfs get` to the row of its dataset. The row cites the line of the GUID, if there is one."""
    found = _PROPERTY_ROW.match(text)
    if not found or found["property"] not in GOTTEN or not _NAME.fullmatch(found["name"]):
        return
    rows = output.rows
    if not rows or rows[-1]["name"] != found["name"]:
        output.add({"name": found["name"]})
    value = _creation(" ".join(found["value"].split())) if found["property"] == "creation" else found["value"]
    rows[-1][_ALIASES.get(found["property"], found["property"])] = value
    if found["property"] == "guid":
        rows[-1] |= output.line_and_text()


def _heading(text: str) -> tuple[str, ...]:
    """Return the columns of a heading, or an empty tuple for any other line."""
    parts = text.split()
    if (
        parts[:1] != ["NAME"]
        or "MAJ:MIN" in parts  # This is lsblk, which also has TYPE and MOUNTPOINT.
        or not all(map(_COLUMN.fullmatch, parts))
        or not any(word.lower() in COLUMNS for word in parts)
    ):
        return ()
    return tuple(_ALIASES.get(word.lower(), word.lower()) for word in parts)


def _columns_of_command(command: str) -> tuple[str, ...]:
    """Return the columns that `zfs list -o` selects in a command or a file name, or an empty tuple."""
    found = _CHOSEN.search(command)
    return tuple(_ALIASES.get(word, word) for word in re.split("[,_]", found["columns"])) if found else ()


def _columns_of_row(text: str, selected_columns: tuple[str, ...]) -> tuple[str, ...]:
    """Return the columns of a row without a heading: as selected by the command, or as its cells suggest."""
    cells = _cells(text)
    if selected_columns:
        return selected_columns if selected_columns[0] == "name" and len(selected_columns) == len(cells) else ()
    return next((columns for columns, form in _BARE_ROWS if form.fullmatch("\t".join(cells))), ())


def _cells(text: str) -> list[str]:
    """Split a row at its tabs or, without tabs, at spaces. A date such as `Sat Mar 14 2:14 2026` remains one cell."""
    if "\t" in text:
        return [cell.strip() for cell in text.split("\t")]
    return [
        cell.replace("\0", " ") for cell in _WORDY_DATE.sub(lambda found: re.sub(r" +", "\0", found[0]), text).split()
    ]


def _row(text: str, columns: Sequence[str]) -> dict[str, str]:
    """Return the cells of a line by column, or an empty mapping if it is not a valid row."""
    cells = _cells(text)
    if columns[-1:] == ("mountpoint",) and len(cells) > len(columns):  # A mount point may contain spaces.
        cells = [*cells[: len(columns) - 1], " ".join(cells[len(columns) - 1 :])]
    if not cells or not _NAME.fullmatch(cells[0]) or not 2 <= len(cells) <= len(columns):
        return {}
    row = dict(zip(columns, cells, strict=False))
    if not all(_SIZE.fullmatch(row[name]) for name in ("used", "avail", "refer", "written") if name in row):
        return {}
    return {**row, "creation": _creation(row["creation"])} if row.get("creation") else row


def _creation(text: str) -> str:
    """Return a creation time as epoch seconds if the list is exact, or else as local time, accurate to the minute."""
    stated = None if text.isdigit() else find_date(_SECONDLESS.sub(r"\1:00 \2", text))
    return stated.local if stated else text


READERS = (DocumentReader(KIND, score, read, pasted=True),)
