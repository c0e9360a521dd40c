"""Reads the table into which `collect` exports a journal. docs/reference/stored-formats.md describes it."""

import re
from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Sequence
from itertools import count

import numpy as np

from pveforensics.bundle.limits import size_words
from pveforensics.sources.logs.formats.recognize import JOURNAL_TABLE, TABLE_ENDS
from pveforensics.sources.logs.journal.entries import EntryColumns, JournalContent, number_boots
from pveforensics.sources.logs.journal.fields import LONGEST_NUMBER, NAMES, NO_NUMBER, as_line
from pveforensics.sources.logs.journal.header import JournalCounts, JournalHeader, describe_losses, header_of
from pveforensics.sources.logs.scan.log_page import Indexes

_FIELD_COLUMNS = (
    b"_SOURCE_REALTIME_TIMESTAMP=",
    b"_SOURCE_MONOTONIC_TIMESTAMP=",
    b"_HOSTNAME=",
    b"SYSLOG_IDENTIFIER=",
    b"_COMM=",
    b"_PID=",
    b"SYSLOG_PID=",
    b"_SYSTEMD_UNIT=",
    b"PRIORITY=",
    b"MESSAGE=",
)
_NUMBER_COLUMNS = _FIELD_COLUMNS[:2]
_ROW = re.compile(
    rb"^(\d{15,16})\t(\d{1,16})\t([0-9a-f]{32})\t" + rb"([^\t\n]*+)\t" * (len(_FIELD_COLUMNS) - 1) + rb"(.*)\n",
    re.MULTILINE,
)
_FACT = re.compile(rb" (\w+)=(\d{1,20})\b")
_ESCAPE = re.compile(rb"\\[\\tn0]")
_UNESCAPED = {rb"\\": b"\\", rb"\t": b"\t", rb"\n": b"\n", rb"\0": b"\0"}
_HEADER_FACTS = ("compatible", "incompatible", "state", "stated_size", "entries")


class TableValues:
    """The distinct values of a table. As in a binary journal, equal values have one position, and 0 is no value."""

    def __init__(self) -> None:
        self._positions: defaultdict[bytes, int] = defaultdict(count(1).__next__, {b"": 0})
        self._values: list[bytes] = []

    def add_column(self, name: bytes, cells: Sequence[bytes]) -> Iterable[int]:
        """Return the position of each cell. A number needs no storage, because it serves as its own position."""
        if name in _NUMBER_COLUMNS:
            return [int(cell) - NO_NUMBER if cell.isdigit() and len(cell) <= LONGEST_NUMBER else 0 for cell in cells]
        return list(map(self._positions.__getitem__, cells))

    def finish(self) -> None:
        """Prepare for `texts`, after the last column."""
        self._values = list(self._positions)
        self._positions.clear()

    def texts(self, offsets: Indexes) -> list[str]:
        """Return the value at each position as one line."""
        distinct, choices = np.unique(offsets, return_inverse=True)
        lines = [as_line(b"MESSAGE=" + _unescaped(self._values[position])) for position in distinct.tolist()]
        return list(map(lines.__getitem__, choices.tolist()))

    def whole_texts(self, offsets: Indexes) -> list[str]:
        """Return the value at each position with all its lines."""
        return [_unescaped(self._values[position]).decode("utf-8", "backslashreplace") for position in offsets.tolist()]

    def numbers(self, offsets: Indexes) -> Indexes:
        """Return the number at each position, or `NO_NUMBER`."""
        return offsets + NO_NUMBER


def read_table(chunks: Iterable[bytes], most_bytes: int) -> JournalContent:
    """Return the entries in the last `most_bytes` of a table, and what the table or its journal lacks."""
    blocks, older = _newest_blocks(chunks, most_bytes)
    last_line = blocks[-1].removesuffix(b"\n").rpartition(b"\n")[2] if blocks else b""
    values = TableValues()
    numbers, boot_ids = [np.empty((0, 2 + len(NAMES)), np.int64)], []
    while blocks:
        if rows := _ROW.findall(blocks.popleft()):
            at, monotonic, boots, *cells = zip(*rows, strict=True)
            by_name = dict(zip(_FIELD_COLUMNS, cells, strict=True))
            fields = [values.add_column(name, by_name[name]) for name in NAMES]
            numbers.append(np.array([list(map(int, at)), list(map(int, monotonic)), *fields], np.int64).T)
            boot_ids.append(bytes.fromhex(b"".join(boots).decode()))
    values.finish()
    table = np.concatenate(numbers)
    boot, boots = number_boots(np.frombuffer(b"".join(boot_ids), "<u8").reshape(-1, 2))
    entries = EntryColumns(table[:, 0], table[:, 1], boot, boots, table[:, 2:])
    header, problems = _read_last_line(last_line, older + len(table))
    if older:
        limit = f"limit: the journal exceeds {size_words(most_bytes)}, so its oldest {older:,} entries were not read"
        problems.insert(0, limit)
    return JournalContent(JOURNAL_TABLE, header, entries, values, problems)


def _newest_blocks(chunks: Iterable[bytes], most_bytes: int) -> tuple[deque[bytes], int]:
    """Return the last blocks of whole lines, and the number of lines before them."""
    blocks: deque[bytes] = deque()
    size = older = 0
    for block in _whole_lines(chunks, most_bytes):
        blocks.append(block)
        size += len(block)
        while size - len(blocks[0]) > most_bytes:
            size -= len(blocks[0])
            older += blocks.popleft().count(b"\n")
    return blocks, older


def _whole_lines(chunks: Iterable[bytes], longest: int) -> Iterator[bytes]:
    """Yield blocks that end with a line break. A line that the end of the file cuts is dropped."""
    begun = bytearray()
    for chunk in chunks:
        end = chunk.rfind(b"\n") + 1
        if end:
            yield bytes(begun) + chunk[:end]
            begun.clear()
        if len(begun) <= longest:
            begun += chunk[end:]


def _read_last_line(line: bytes, entries: int) -> tuple[JournalHeader | None, list[str]]:
    """Return the header of the exported journal, and what was lost in that journal or after its export."""
    if not line.startswith(TABLE_ENDS):
        return None, [f"the file is truncated after {entries:,} entries"]
    facts = {name.decode(): int(value) for name, value in _FACT.findall(line)}
    has_header = all(name in facts for name in _HEADER_FACTS)
    header = header_of(*(facts[name] for name in _HEADER_FACTS)) if has_header else None
    counts = JournalCounts(facts.get("size", 0), entries, facts.get("shapes", 0), facts.get("failed", 0))
    return header, list(describe_losses(header, counts))


def _unescaped(cell: bytes) -> bytes:
    return _ESCAPE.sub(lambda found: _UNESCAPED[found[0]], cell) if b"\\" in cell else cell
