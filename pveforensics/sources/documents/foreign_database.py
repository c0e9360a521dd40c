"""Opens untrusted SQLite databases in memory, so that they cannot run code, write files or loop indefinitely."""

import itertools
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager

MAGIC = b"SQLite format 3\0"
MOST_BYTES = 256 << 20
DAMAGE = (sqlite3.Error, ValueError, OverflowError)
"""The exceptions that reading a damaged database may raise."""

_MOST_STEPS = 20_000
"""The work limit for a connection, in units of 10,000 SQLite instructions."""


@contextmanager
def open_foreign_database(data: bytes) -> Iterator[sqlite3.Connection]:
    """Open a read-only connection to the database in `data`. A damaged one raises an exception in `DAMAGE`."""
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
