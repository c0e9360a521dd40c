"""Keeps the text of a log for the excerpts of the report: all of a short log, and a bounded part of a long one.

The text is cut into blocks at offsets that depend only on the content, so the size of the chunks has no effect.
"""

from collections import Counter, deque
from typing import NamedTuple

from isal import isal_zlib
from msgspec.structs import replace

from pveforensics.sources.logs.scan.records import LogRecords
from pveforensics.sources.readings import LineBlock

BLOCK = 16 << 10
"""A block ends with the first line that reaches this many bytes."""

WHOLE = 1 << 20
"""A log of up to this many bytes is kept completely."""

MOST_BLOCKS = 192
"""The number of blocks that are kept of a longer log."""

_LONGEST_BLOCK = 4 * BLOCK  # Only an overlong last line is affected, which no excerpt shows in full.
_HEAD = 256
_FIRST_RECORDS = 3  # This many records of a signature are significant, however close together they are.
_QUIET_LINES = 2_000  # A later record is significant if its signature was absent for this many lines.
_FEWEST_JOINED, _JOINED_SHARE = 4, 256


class _RawBlock(NamedTuple):
    """A block whose fate is still open. `signatures` are those of its significant records."""

    first: int
    lines: int
    data: bytes
    signatures: frozenset[str]


class LineKeeper:
    """Receives the text of one log after it was scanned, and keeps the blocks around its significant records.

    The first and last blocks are kept too, because a log often ends with the failure of its node.
    """

    def __init__(self, records: LogRecords) -> None:
        self._records = records
        self._blocks: list[LineBlock] = []
        self._reasons: dict[int, frozenset[str]] = {}
        """The signatures for which each block with text was kept, by its index."""
        self._waiting: deque[_RawBlock] = deque()
        self._rest = b""
        self._next_line = 1
        self._size = 0
        self._next_record = 0
        self._counts: Counter[str] = Counter()
        self._last_lines: dict[str, int] = {}
        self._signatures_above = frozenset({"start of the log"})
        self._joined = 0

    def take(self, piece: bytes) -> None:
        """Receive the next complete lines, without the last newline."""
        start = 0
        while True:
            least_end = start + max(BLOCK - len(self._rest), 0)
            if least_end > len(piece):
                self._rest += piece[start:] + b"\n"
                return
            end = piece.find(b"\n", least_end)
            self._add(self._rest + piece[start : end if end >= 0 else None])
            self._rest = b""
            if end < 0:
                return
            start = end + 1

    def finish(self) -> tuple[LineBlock, ...]:
        """Return all blocks of the log in order, with or without their text."""
        if self._rest:
            self._add(self._rest[:-1])
        self._blocks += map(_with_text, self._waiting)
        return tuple(self._blocks)

    def _add(self, data: bytes) -> None:
        """Add a block. Once the log is known to be long, decide about each block that has two others after it."""
        first, lines = self._next_line, data.count(b"\n") + 1
        self._next_line += lines
        self._size += len(data)
        self._waiting.append(_RawBlock(first, lines, data, self._significant_signatures()))
        while self._size > WHOLE and len(self._waiting) > 2:
            block = self._waiting.popleft()
            reasons = self._signatures_above | block.signatures | self._waiting[0].signatures
            self._signatures_above = block.signatures
            if reasons:
                self._keep(block, reasons)
            else:
                self._drop(block)

    def _significant_signatures(self) -> frozenset[str]:
        """Return the signatures that are new or have returned in the latest block. A constant message is neither."""
        drafts = self._records.drafts
        found = set()
        while self._next_record < len(drafts) and drafts[self._next_record].record.line < self._next_line:
            record = drafts[self._next_record].record
            self._next_record += 1
            is_new = self._counts[record.signature] < _FIRST_RECORDS
            if is_new or record.line - self._last_lines[record.signature] > _QUIET_LINES:
                self._counts[record.signature] += 1
                found.add(record.signature)
            self._last_lines[record.signature] = record.line
        return frozenset(found)

    def _keep(self, block: _RawBlock, reasons: frozenset[str]) -> None:
        """Keep the text of a block. At the limit, the oldest block with only the most common messages loses its own."""
        self._reasons[len(self._blocks)] = reasons
        self._blocks.append(_with_text(block))
        self._joined = 0
        if len(self._reasons) > MOST_BLOCKS:
            count_of = self._counts.__getitem__
            index = max(self._reasons, key=lambda candidate: min(map(count_of, self._reasons[candidate])))
            del self._reasons[index]
            self._blocks[index] = replace(self._blocks[index], packed=None)

    def _drop(self, block: _RawBlock) -> None:
        """Keep only the position of a block. The longer the log is, the more such blocks are joined into one."""
        if 0 < self._joined < max(_FEWEST_JOINED, self._size // BLOCK // _JOINED_SHARE):
            self._blocks[-1] = replace(self._blocks[-1], lines=self._blocks[-1].lines + block.lines)
            self._joined += 1
            return
        self._blocks.append(_without_text(block))
        self._joined = 1


def _without_text(block: _RawBlock) -> LineBlock:
    return LineBlock(block.first, block.lines, block.data.lstrip(b"\0\r\n")[:_HEAD])


def _with_text(block: _RawBlock) -> LineBlock:
    # A run of NUL bytes is shortened first, so that the line after it survives the limit.
    data = block.data
    if len(data) > _LONGEST_BLOCK:
        data = b"\0".join(filter(None, data.split(b"\0")))[:_LONGEST_BLOCK]
    return replace(_without_text(block), packed=isal_zlib.compress(data, 1))
