"""Reads the rows of `NAME=VALUE` pairs that the queries of `pveforensics collect` print."""

import functools
from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table
from pveforensics.sources.documents.cut_lists import limit_rows, mark_cut
from pveforensics.sources.documents.dumps.collect_manifest import Heading
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

MOST_ROWS = 100_000

_TABLE = read_table(__file__, "queries.toml")
QUERY_COLUMNS: dict[str, list[str]] = {kind: columns.split() for kind, columns in _TABLE["columns"].items()}
_NUMBER_COLUMNS = frozenset(_TABLE["types"]["numbers"].split())
_NUMBER = LazyPattern(r"[0-9]{1,18}")


def find_reader(heading: Heading) -> DocumentReader | None:
    """Return the reader for the output below a heading, or None unless it is that of a known query."""
    program, _, kind = heading.command.partition(" ")
    if program != "query" or kind not in QUERY_COLUMNS:
        return None
    return DocumentReader(kind, lambda _: 1.0, functools.partial(_read, kind, heading))


def _read(kind: str, heading: Heading, page: DocumentPage) -> DocumentReading:
    """Return one snapshot, which is marked as cut if the query failed or a line is damaged."""
    columns = QUERY_COLUMNS[kind]
    # The lines of a page are shortened, but a target can be ordered after hundreds of units.
    lines = page.data.decode("utf-8", "replace").split("\n")
    numbered = ((number, line.strip()) for number, line in enumerate(lines, 1))
    parsed = [_parse_row(number, line, columns) for number, line in numbered if line and not line.startswith("#")]
    rows = tuple(filter(None, parsed))
    names = tuple((column, row[column]) for row in rows for column in ("user", "pool") if row.get(column))
    snapshot = UndatedSnapshot(kind, 1, lines[0].strip(), rows=rows)
    reading = limit_rows(DocumentReading(snapshots=(snapshot,), private_names=names), MOST_ROWS)
    return reading if heading.outcome == "ok" and len(rows) == len(parsed) else mark_cut(reading)


def _parse_row(number: int, line: str, columns: Sequence[str]) -> dict[str, str] | None:
    """Return a row with all columns, or None if the line lacks the first one, as an error message does."""
    row = dict.fromkeys(columns, "")
    for cell in line.split("\t"):
        name, _, value = cell.partition("=")
        if name in row and (name not in _NUMBER_COLUMNS or _NUMBER.fullmatch(value)):
            row[name] = value
    return row | {"line": str(number), "text": line.replace("\t", " ")[:300]} if row[columns[0]] else None
