"""Sorts every log line by time without pyarrow. A temporary SQLite database keeps the memory use bounded."""

import itertools
import sqlite3
from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from pveforensics.common.grouping import in_batches
from pveforensics.common.structure_masking import secrets_in
from pveforensics.errors import UsageError
from pveforensics.model import Event
from pveforensics.model.known_secrets import KnownSecrets, services_of
from pveforensics.sources.logs.scan.line_batches import LONGEST_LINE
from pveforensics.timebase import SECOND
from pveforensics.timeline.line_parts import NumberedFile, WrittenLine, decode_lines
from pveforensics.timeline.line_times import BASES, DATING_COLUMNS, Indexes, LineCalendar
from pveforensics.timeline.rows import TimelineRow, encodable, kinds_by_line, shown_rows
from pveforensics.timeline.selection import RowSelection

_BLOCK_ROWS = 1 << 14
_TABLES = """
    PRAGMA journal_mode = OFF;
    CREATE TABLE lines (file, line, at, pid, form, host, program, message);
    CREATE INDEX lines_of_file ON lines (file);
    CREATE TABLE times (id INTEGER PRIMARY KEY, key, basis, error_us);
    CREATE TABLE files (file INTEGER PRIMARY KEY, position);
"""
_LINES_OF_FILE = f"SELECT {', '.join(DATING_COLUMNS)} FROM lines WHERE file = ? ORDER BY rowid"  # noqa: S608 - constants
_IN_TIME_ORDER = """
    SELECT file, line, host, key, basis, error_us, program, pid, message
    FROM times JOIN lines ON lines.rowid = id JOIN files USING (file)
    ORDER BY key, position, id
"""


class LineDatabase:
    """Collects the lines of all logs in a bundle, and yields them as rows in time order."""

    def __init__(self) -> None:
        self._database = sqlite3.connect("")  # This creates an anonymous file in the temporary directory.
        self._database.executescript(_TABLES)
        self._files: list[DatabaseSink] = []
        self._programs = {"": 0}
        self._failed: sqlite3.OperationalError | None = None

    def open(self, path: str) -> "DatabaseSink":
        """Return the sink for the lines of the file at `path`."""
        self._files.append(DatabaseSink(path, self._programs, self, len(self._files)))
        return self._files[-1]

    def add(self, file: int, lines: Iterable[WrittenLine]) -> None:
        """Store lines. An error is raised later, so that a full disk is not blamed on the log that is being read."""
        values = ((file, *line[:-1], line[-1].encode("utf-8", "replace").decode()) for line in lines)
        try:
            self._database.executemany("INSERT INTO lines VALUES (?, ?, ?, ?, ?, ?, ?, ?)", values)
        except sqlite3.OperationalError as error:
            self._failed = self._failed or error

    def sort(
        self, calendar: LineCalendar, events: Sequence[Event], chosen: RowSelection
    ) -> Iterator[list[TimelineRow]]:
        """Return the lines in the window, of the chosen nodes and kinds. Raises UsageError if the disk is full."""
        if self._failed:
            raise _out_of_space(self._failed)
        try:
            self._date_files(calendar, chosen)
            # An unmarked copy of a secret can precede the line that marks it.
            messages = self._database.execute("SELECT message FROM lines JOIN files USING (file)")
            secrets = (secret for block in in_batches(messages, _BLOCK_ROWS) for secret in secrets_in(block))
            known = KnownSecrets(secrets, itertools.chain(self._programs, services_of(events)))
            lines = self._database.execute(_IN_TIME_ORDER)
        except sqlite3.OperationalError as error:
            raise _out_of_space(error) from error
        rows = self._rows(lines, calendar, events, chosen)
        return (shown_rows(block, known, chosen) for block in in_batches(rows, _BLOCK_ROWS))

    def close(self) -> None:
        """Close the database, which frees its disk space."""
        self._database.close()

    def _date_files(self, calendar: LineCalendar, chosen: RowSelection) -> None:
        """Store the times of the lines in the window, and the order of the files for lines with equal times."""
        beginnings = []
        for file in filter(calendar.knows, self._files):
            ids = self._database.execute("SELECT rowid FROM lines WHERE file = ? ORDER BY rowid", (file.number,))
            earliest = []
            for moments in calendar.date(file, self._dating_columns(file)):
                earliest.append(int(moments.us.min()))
                table = np.column_stack([ids.fetchmany(len(moments.us)), *moments])
                self._database.executemany(
                    "INSERT INTO times VALUES (?, ?, ?, ?)", table[chosen.inside(moments.us)].tolist()
                )
            if earliest:
                beginnings.append((min(earliest), file.path, file.number))
        # The file that began earlier comes first, such as the older file of a rotated log.
        positions = [(number, position) for position, (_, _, number) in enumerate(sorted(beginnings))]
        self._database.executemany("INSERT INTO files VALUES (?, ?)", positions)

    def _dating_columns(self, file: "DatabaseSink") -> Iterator[list[Indexes]]:
        for block in in_batches(self._database.execute(_LINES_OF_FILE, (file.number,)), _BLOCK_ROWS):
            yield list(np.array(block, np.int64).T)

    def _rows(
        self, lines: sqlite3.Cursor, calendar: LineCalendar, events: Sequence[Event], chosen: RowSelection
    ) -> Iterator[TimelineRow]:
        kinds = kinds_by_line(events)
        programs = [encodable(program) for program in self._programs]
        nodes = {file.number: calendar.nodes(file) for file in filter(calendar.knows, self._files)}
        for file, line, host, key, basis, error_us, program, pid, message in lines:
            path, node = self._files[file].path, nodes[file][host]
            kind = kinds.get(path, {}).get(line)
            has_kind = kind is not None or not chosen.only_events
            if not (has_kind and chosen.has_node(node)):
                continue
            is_dated = basis >= 0
            yield {
                "time": key if is_dated else None,
                "basis": BASES[basis].value if is_dated else None,
                "error_s": error_us / SECOND if is_dated else None,
                "node": encodable(node),
                "kind": kind,
                "program": programs[program] or None,
                "pid": pid or None,
                "message": message,
                "path": encodable(path),
                "line": line,
            }


class DatabaseSink(NumberedFile):
    """Receives the lines of one file from the scan. `number` identifies it in the database."""

    def __init__(self, path: str, programs: dict[str, int], database: LineDatabase, number: int) -> None:
        super().__init__(path, programs)
        self.number = number
        self._database = database

    def text(self, first: int, data: bytes) -> None:
        """Add complete lines, numbered from `first`. `data` has no final newline."""
        lines = (line[:LONGEST_LINE] for line in decode_lines(data))
        self._database.add(self.number, self.parse(enumerate(lines, first)))


def _out_of_space(error: sqlite3.OperationalError) -> UsageError:
    return UsageError(
        f"Cannot write the temporary file for sorting: {error}. "
        "Set TMPDIR to a directory with free space for three times the uncompressed logs."
    )
