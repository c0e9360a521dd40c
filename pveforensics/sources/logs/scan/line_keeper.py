"""Keeps the text of a log for the excerpts of the report: all of a short log, and a bounded part of a long one.

The text is cut into blocks at offsets that depend only on the content, so the size of the chunks has no effect.

The incidents are known only after reading, so the blocks around rare messages are kept. Each file is decided on its
own, so the result does not depend on the number of workers.
"""

from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict, deque
from collections.abc import Sequence
from operator import attrgetter

from isal import isal_zlib
from msgspec import Struct, msgpack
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


class _RawBlock(Struct, frozen=True, gc=False):
    """A block whose fate is still open. `signatures` are those of its significant records."""

    first: int
    lines: int
    data: bytes | memoryview
    signatures: frozenset[str]


class _KeptTexts:
    """The texts of at most `MOST_BLOCKS` blocks, by the index of the block.

    `counts` has the number of significant records of each signature.
    """

    def __init__(self) -> None:
        self.texts: dict[int, bytes] = {}
        self.counts: Counter[str] = Counter()
        self._reasons: dict[int, frozenset[str]] = {}
        self._blocks_of: dict[str, set[int]] = defaultdict(set)
        self._rarest_counts: dict[int, int] = {}

    def count(self, signature: str) -> None:
        """Count a significant record, which makes the blocks that are kept for its signature more common."""
        self.counts[signature] += 1
        for index in self._blocks_of[signature]:
            self._rate(index)

    def add(self, index: int, text: bytes, reasons: frozenset[str]) -> None:
        """Keep a text for these signatures. At the limit, the oldest with only the most common messages is dropped."""
        self.texts[index] = text
        self._reasons[index] = reasons
        self._rate(index)
        for signature in reasons:
            self._blocks_of[signature].add(index)
        if len(self.texts) > MOST_BLOCKS:
            highest = max(self._rarest_counts.values())
            self._remove(next(block for block, count in self._rarest_counts.items() if count == highest))

    def _rate(self, index: int) -> None:
        self._rarest_counts[index] = min(map(self.counts.__getitem__, self._reasons[index]))

    def _remove(self, index: int) -> None:
        del self.texts[index], self._rarest_counts[index]
        for signature in self._reasons.pop(index):
            self._blocks_of[signature].remove(index)


class LineKeeper:
    """Receives the text of one log after it was scanned, and keeps the blocks around its significant records.

    The first and last blocks are kept too, because a log often ends with the failure of its node.
    """

    def __init__(self, records: LogRecords) -> None:
        self._records = records
        self._blocks: list[LineBlock] = []
        self._heads: list[bytes] = []
        self._texts = _KeptTexts()
        self._waiting: deque[_RawBlock] = deque()
        self._rest = b""
        self._next_line = 1
        self._size = 0
        self._last_lines: dict[str, int] = {}
        self._signatures_above = frozenset({"start of the log"})
        self._joined = 0

    def take(self, piece: bytes, line_starts: Sequence[int] = ()) -> None:
        """Receive the next complete lines, without the last newline. Known `line_starts` save counting the lines."""
        self._split(piece, line_starts)
        # A view would keep the whole piece in memory.
        self._waiting = deque(replace(block, data=bytes(block.data)) for block in self._waiting)

    def _split(self, piece: bytes, line_starts: Sequence[int]) -> None:
        """Add the blocks of a piece. Most of them are dropped at once, so their text is not copied."""
        view = memoryview(piece)
        start = lines_above = 0
        while True:
            least_end = start + max(BLOCK - len(self._rest), 0)
            if least_end > len(piece):
                self._rest += piece[start:] + b"\n"
                return
            end = piece.find(b"\n", least_end)
            text = view[start : end if end >= 0 else None]
            lines_so_far = bisect_right(line_starts, end, lines_above) if end >= 0 else len(line_starts)
            if line_starts and not self._rest:
                self._add(text, lines_so_far - lines_above)
            else:
                data = self._rest + text
                self._add(data, data.count(b"\n") + 1)
            lines_above = lines_so_far
            self._rest = b""
            if end < 0:
                return
            start = end + 1

    def finish(self) -> tuple[tuple[LineBlock, ...], bytes]:
        """Return all blocks of the log in order, with or without their text, and their compressed heads."""
        if self._rest:
            self._add(self._rest[:-1], self._rest.count(b"\n"))
        # Most texts of a long log are dropped again, so they are compressed only now.
        for index, text in self._texts.texts.items():
            self._blocks[index] = _with_text(self._blocks[index], text)
        for block in self._waiting:
            self._note_position(block)
            self._blocks[-1] = _with_text(self._blocks[-1], _shortened(bytes(block.data)))
        return tuple(self._blocks), isal_zlib.compress(msgpack.encode(self._heads), 1)

    def _add(self, data: bytes | memoryview, lines: int) -> None:
        """Add a block. Once the log is known to be long, decide about each block that has two others after it."""
        first = self._next_line
        self._next_line += lines
        self._size += len(data)
        self._waiting.append(_RawBlock(first, lines, data, self._significant_signatures(first)))
        while self._size > WHOLE and len(self._waiting) > 2:
            block = self._waiting.popleft()
            reasons = self._signatures_above | block.signatures | self._waiting[0].signatures
            self._signatures_above = block.signatures
            if reasons:
                self._keep(block, reasons)
            else:
                self._drop(block)

    def _significant_signatures(self, first_line: int) -> frozenset[str]:
        """Return the signatures that are new or have returned in the latest block. A constant message is neither."""
        drafts = self._records.drafts
        found = set()
        # Folding removes records, so their positions change.
        first, end = (
            bisect_left(drafts, line, key=attrgetter("record.line")) for line in (first_line, self._next_line)
        )
        for record in (draft.record for draft in drafts[first:end]):
            is_new = self._texts.counts[record.signature] < _FIRST_RECORDS
            if is_new or record.line - self._last_lines[record.signature] > _QUIET_LINES:
                self._texts.count(record.signature)
                found.add(record.signature)
            self._last_lines[record.signature] = record.line
        return frozenset(found)

    def _keep(self, block: _RawBlock, reasons: frozenset[str]) -> None:
        """Keep the position of a block, and its text for as long as there is space."""
        self._texts.add(len(self._blocks), _shortened(bytes(block.data)), reasons)
        self._note_position(block)
        self._joined = 0

    def _drop(self, block: _RawBlock) -> None:
        """Keep only the position of a block. The longer the log is, the more such blocks are joined into one."""
        if 0 < self._joined < max(_FEWEST_JOINED, self._size // BLOCK // _JOINED_SHARE):
            last = self._blocks[-1]
            self._blocks[-1] = LineBlock(last.first, last.lines + block.lines)
            self._joined += 1
            return
        self._note_position(block)
        self._joined = 1

    def _note_position(self, block: _RawBlock) -> None:
        self._blocks.append(LineBlock(block.first, block.lines))
        self._heads.append(bytes(block.data).lstrip(b"\0\r\n")[:_HEAD])


def _with_text(block: LineBlock, text: bytes) -> LineBlock:
    return replace(block, packed=isal_zlib.compress(text, 1))


def _shortened(data: bytes) -> bytes:
    if len(data) <= _LONGEST_BLOCK:
        return data
    # A run of NUL bytes is shortened first, so that the line after it survives the limit.
    return b"\0".join(filter(None, data.split(b"\0")))[:_LONGEST_BLOCK]
