"""Extracts the files of /etc/pve from the pmxcfs database config.db, including its write-ahead log (WAL).

Sources: pve-cluster:src/pmxcfs/database.c (table `tree`, WAL mode) and https://www.sqlite.org/fileformat2.html (pages,
WAL frames).
"""

import contextlib
import itertools
import struct
from collections.abc import Iterator, Mapping
from typing import Annotated, NamedTuple

import msgspec
from msgspec import Meta, Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.foreign_database import MOST_BYTES, damage_errors, has_table, open_foreign_database

WAL_MAGIC = (b"\x37\x7f\x06\x82", b"\x37\x7f\x06\x83")
MOST_WAL = 64 << 20
MOST_ROWS = 300_000
DEEPEST = 32
FILE, FOLDER = 8, 4
LOST = "?"
"""The placeholder for a directory whose row could not be read."""
LONGEST_FILE = 2 << 20
"""The size limit of a file. pmxcfs itself allows only 1 MiB."""

_SECRET = LazyPattern(r"(?:^|/)priv(?:/|$)|\.(?:key|pw)$|(?:^|/)(?:authkey|pve-root-ca)")
# The content of an oversized file is not selected, because SQLite would end the query with an error.
_ROWS = """SELECT inode, parent, version, writer, mtime, type, CAST(name AS TEXT),
    CASE WHEN length(data) <= :longest THEN CAST(data AS BLOB) END, coalesce(length(data), 0) FROM tree"""
# The sort is much faster if it meets the newest rows first. Without a LIMIT, SQLite would ignore the inner order.
_MOST_NEEDED = """WHERE inode IN (SELECT inode
    FROM (SELECT inode, type, name, version FROM tree ORDER BY inode DESC LIMIT -1)
    ORDER BY inode = 0 DESC, type = :folder OR name GLOB '*.cfg' OR name = 'corosync.conf' DESC, version DESC
    LIMIT :most)"""
"""Selects the state of the database, the directories, the settings of the cluster, and then the newest files."""
_Number = Annotated[int, Meta(ge=0)]


class TreeRow(NamedTuple):
    """A row of the table `tree`: a file or directory of /etc/pve or, for inode 0, the state of the database."""

    inode: _Number
    parent: _Number
    version: _Number
    writer: _Number
    mtime: _Number
    type: _Number
    name: Annotated[str, Meta(min_length=1)]
    data: bytes | None = None
    size: _Number = 0


class ConfigDatabase(Struct, frozen=True):
    """The readable content of config.db.

    `files` are named by their path and exclude secrets. `head` is the state of the database, or None if it is lost.
    `frames` is the number of WAL frames that were applied.
    """

    files: tuple[TreeRow, ...]
    head: TreeRow | None
    frames: int
    problems: tuple[str, ...]


def is_wal(head: bytes) -> bool:
    """Return whether a file begins like a SQLite write-ahead log."""
    return head[:4] in WAL_MAGIC and head[4:8] == struct.pack(">I", 3_007_000)


def read_config_db(data: bytes, wal: bytes = b"") -> ConfigDatabase:
    """Return the files in the database after applying the committed transactions in its WAL. Damage never raises."""
    pages, frames = apply_wal(data[:MOST_BYTES], wal[:MOST_WAL])
    pages = _make_openable(pages)
    rows, is_whole = _read_rows(pages)
    problems = []
    if not is_whole and len(data) >= MOST_BYTES:
        problems.append(f"limit: only the rows in the first {MOST_BYTES >> 20} MiB of config.db were read")
    elif not is_whole:
        problems.append(f"config.db is damaged, and only {len(rows)} rows could be read")
    if len(rows) > MOST_ROWS:
        needed, is_selected = _select_rows(pages, _MOST_NEEDED)
        rows = needed if is_selected else rows
        which = "the cluster settings and the newest files" if is_selected else "some of them"
        problems.append(f"limit: config.db has more than {MOST_ROWS:,} rows, so only {which} were read")
    return ConfigDatabase(tuple(_files(rows)), rows.get(0), frames, (*problems, *_limits_reached(rows, wal)))


def _limits_reached(rows: Mapping[int, TreeRow], wal: bytes) -> Iterator[str]:
    if len(wal) > MOST_WAL:
        yield f"limit: only the first {MOST_WAL >> 20} MiB of the write-ahead log were read"
    if any(row.size > LONGEST_FILE for row in rows.values()):
        yield f"limit: files in config.db that are larger than {LONGEST_FILE >> 20} MiB were not read"


# --- the write-ahead log ---------------------------------------------------------------------


def apply_wal(data: bytes, wal: bytes) -> tuple[bytes, int]:
    """Return the database with the WAL applied up to its last complete commit, and the number of applied frames."""
    page_size = int.from_bytes(wal[8:12], "big")
    # A WAL has a header of 32 bytes, and SQLite's page size is a power of two from 512 to 65,536.
    if len(wal) < 32 or not is_wal(wal) or not 512 <= page_size <= 65_536 or page_size & (page_size - 1):
        return data, 0
    pages: dict[int, bytes] = {}
    pending: dict[int, bytes] = {}
    applied_frames, page_count = 0, 0
    for index, (number, pages_after_commit, page) in enumerate(_frames(wal, page_size), 1):
        pending[number] = page
        if pages_after_commit:
            pages |= pending
            pending, applied_frames, page_count = {}, index, min(pages_after_commit, MOST_BYTES // page_size)
    if not pages:
        return data, 0
    database = bytearray(data[: page_count * page_size].ljust(page_count * page_size, b"\0"))
    for number, page in pages.items():
        if number <= page_count:
            database[(number - 1) * page_size : number * page_size] = page
    return bytes(database), applied_frames


def _frames(wal: bytes, size: int) -> Iterator[tuple[int, int, bytes]]:
    """Yield the frames of a WAL, up to the first one with a wrong salt or checksum.

    Each has the page number, the database size in pages after a commit (0 within a transaction), and the page.
    """
    order = ">" if wal[:4] == WAL_MAGIC[1] else "<"
    # The header of 32 bytes ends with the salt (at 16) and the checksum (at 24). Each frame has a header of 24 bytes
    # with the same salt and a checksum that continues the previous one.
    sums = _checksum(wal[:24], order, (0, 0))
    if struct.pack(">2I", *sums) != wal[24:32]:
        return
    for start in range(32, len(wal) - 24 - size + 1, 24 + size):
        head, page = wal[start : start + 24], wal[start + 24 : start + 24 + size]
        sums = _checksum(page, order, _checksum(head[:8], order, sums))
        if head[8:] != wal[16:24] + struct.pack(">2I", *sums):
            return
        number, commit = struct.unpack(">2I", head[:8])
        if number:
            yield number, commit, page


def _checksum(data: bytes, order: str, sums: tuple[int, int]) -> tuple[int, int]:
    """Return SQLite's two WAL checksums, continued from `sums` over `data` in the byte order `order`."""
    first, second = sums
    for one, two in struct.iter_unpack(f"{order}2I", data):
        first = (first + one + second) & 0xFFFFFFFF
        second = (second + two + first) & 0xFFFFFFFF
    return first, second


# --- rows ------------------------------------------------------------------------------------


def _make_openable(data: bytes) -> bytes:
    """Return the database with a header that matches its size, because SQLite refuses to open a truncated file."""
    # The header has the page size at offset 16, where 1 stands for 65,536, and the number of pages at offset 28.
    page_size = int.from_bytes(data[16:18], "big")
    if page_size <= 1:
        page_size = 65_536
    page_count = min(int.from_bytes(data[28:32], "big"), MOST_BYTES // page_size)
    padding = bytes(max(0, page_count * page_size - len(data)))
    # The header must not request a WAL, because that has been merged. The memoryview avoids a copy.
    header = data[:18] + b"\x01\x01" + data[20:28] + page_count.to_bytes(4, "big")
    return b"".join((header, memoryview(data)[32:], padding))


def _read_rows(data: bytes) -> tuple[dict[int, TreeRow], bool]:
    """Return the rows by inode, and whether no damage was met.

    A damaged table is read from both ends, which recovers the rows before and after the damage.
    """
    rows, is_whole = _select_rows(data, "ORDER BY inode")
    if not is_whole:
        rows |= _select_rows(data, "ORDER BY inode DESC")[0]
    return rows, is_whole


def _select_rows(data: bytes, clause: str) -> tuple[dict[int, TreeRow], bool]:
    """Return the rows of a query by inode, up to one more than `MOST_ROWS`, and whether no damage was met."""
    rows: dict[int, TreeRow] = {}
    parameters = {"longest": LONGEST_FILE, "folder": FOLDER, "most": MOST_ROWS}
    try:
        with open_foreign_database(data) as connection:
            if not has_table(connection, "tree"):
                return rows, False
            cursor = connection.execute(f"{_ROWS} {clause}", parameters)
            for values in itertools.islice(cursor, MOST_ROWS + 1):
                with contextlib.suppress(msgspec.ValidationError):
                    row = msgspec.convert(values, TreeRow, builtin_types=(bytes,))
                    rows[row.inode] = row
            # Invalid rows must not hide that the table continues.
            return rows, len(rows) > MOST_ROWS or cursor.fetchone() is None
    except damage_errors():
        return rows, False


# --- files -----------------------------------------------------------------------------------


def _files(rows: Mapping[int, TreeRow]) -> Iterator[TreeRow]:
    """Yield the files with their path as name, except secrets. Files whose directory is lost appear under `?/`."""
    for row in rows.values():
        path = _path(row, rows) if row.inode and row.type == FILE else ""
        if path and not _SECRET.search(path) and row.size <= LONGEST_FILE:
            yield row._replace(name=path)


def _path(row: TreeRow, rows: Mapping[int, TreeRow]) -> str:
    """Return the path of a row relative to /etc/pve, which begins with `?/` if a parent directory is lost.

    The path is empty if a name could escape the directory or if the parents form a cycle.
    """
    names, number = [row.name], row.parent
    while number:
        folder = rows.get(number)
        if len(names) > DEEPEST or (folder and folder.type != FOLDER):
            return ""
        names.append(folder.name if folder else LOST)
        number = folder.parent if folder else 0
    if any(name in (".", "..") or "/" in name or not name.isprintable() for name in names):
        return ""
    return "/".join(reversed(names))
