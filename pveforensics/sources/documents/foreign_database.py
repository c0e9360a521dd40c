"""Opens untrusted SQLite databases in memory, so that they cannot run code, write files or loop indefinitely."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import sqlite3

MAGIC = b"SQLite format 3\0"
MOST_BYTES = 256 << 20

_MOST_STEPS = 20_000
"""The work limit for a connection, in units of 10,000 SQLite instructions."""


def damage_errors() -> tuple[type[Exception], ...]:
    """Return the exceptions that reading a damaged database may raise."""
    import sqlite3  # noqa: PLC0415 - Pasted logs need no database library.

    return sqlite3.Error, ValueError, OverflowError


@contextmanager
def open_foreign_database(data: bytes) -> Iterator[sqlite3.Connection]:
    """Open a read-only connection to the database in `data`. A damaged one raises one of `damage_errors`."""
    import sqlite3  # noqa: PLC0415 - Pasted logs need no database library.

    connection = sqlite3.connect(":memory:")
    try:
        connection.deserialize(data)
        connection.setlimit(sqlite3.SQLITE_LIMIT_LENGTH, 4 << 20)
        for pragma in ("trusted_schema = OFF", "query_only = ON", "cell_size_check = ON"):
            connection.execute(f"PRAGMA {pragma}")
        steps = itertools.count()
        connection.set_progress_handler(lambda: next(steps) > _MOST_STEPS, 10_000)
        yield connection
    finally:
        connection.close()


def is_database(head: bytes, table: str) -> bool:
    """Return whether a file begins like a SQLite database with the given table."""
    return head.startswith(MAGIC) and f"CREATE TABLE {table}".encode() in head[:65536]


def has_table(connection: sqlite3.Connection, name: str) -> bool:
    """Return whether the database has a real table with this name. A view does not count."""
    return bool(connection.execute("SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = ?", (name,)).fetchone())
