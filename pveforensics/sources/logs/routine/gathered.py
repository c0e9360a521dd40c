"""Stores the routine lines of a long log until it is known which of them matter.

A storm, which is a message that is repeated at a high rate, is folded into one row per minute.
"""

from __future__ import annotations

import contextlib
import mmap
import sys
from array import array
from collections.abc import Callable, Sequence
from typing import NamedTuple

import numpy as np
import numpy.typing as npt
from isal import igzip_lib, isal_zlib

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.coverage import comparable_time
from pveforensics.sources.readings import RoutineLines, WrittenStamp
from pveforensics.timebase import MINUTE

MOST = 2_000_000
"""The limit on stored lines per file. No known fault needs more."""

_PIECE = 1 << 13
Numbers = npt.NDArray[np.int64]
Mask = npt.NDArray[np.bool_]


class RoutineColumns(NamedTuple):
    """The metadata of the routine lines of one file, in file order.

    `moment` is the timestamp in microseconds (-1 for none) and is comparable only within the file. A row represents
    `times` lines, the last of which has the timestamp `last`. `start` and `length` locate the line in the stored text.
    `signature` is a position in the signature index.
    """

    line: Numbers
    moment: Numbers
    last: Numbers
    start: Numbers
    length: Numbers
    signature: Numbers
    writer: Numbers
    boot: Numbers
    times: Numbers
    leveled: Numbers


_COLUMNS = RoutineColumns._fields
_LINE, _MOMENT, _LAST, _START, _LENGTH, _SIGNATURE, _WRITER, _BOOT, _TIMES, _LEVELED = range(len(_COLUMNS))


def unpack_columns(lines: RoutineLines) -> RoutineColumns:
    """Decompress the columns, which are stored as differences between consecutive rows, with `last` as a duration."""
    steps = np.frombuffer(unpack(lines.columns, 8 * len(_COLUMNS) * lines.count), np.int64).reshape(len(_COLUMNS), -1)
    columns = steps.cumsum(axis=1, out=steps)
    columns[_LAST] += columns[_MOMENT]
    return RoutineColumns(*columns)


def unpack(packed: bytes, size: int) -> mmap.mmap:
    """Decompress `size` bytes into a memory map. Unlike heap memory, it returns to the system once it is released."""
    unpacked = mmap.mmap(-1, size, access=mmap.ACCESS_COPY)
    if sys.platform == "linux":
        # The faults of small pages take a third of the time. Not every kernel has large ones.
        with contextlib.suppress(OSError):
            unpacked.madvise(mmap.MADV_HUGEPAGE)
    unpacker = igzip_lib.IgzipDecompressor(igzip_lib.DECOMP_ZLIB)
    for start in range(0, len(packed), _PIECE):  # The unpacker would keep a copy of a larger input.
        unpacked.write(unpacker.decompress(packed[start : start + _PIECE]))
    return unpacked


class StoredLine(NamedTuple):
    """A reference to the row of a stored line, so that later repetitions can be added to it."""

    rows: array[int]
    begin: int

    def repeat(self, times: int, _line: int, stamp: WrittenStamp | None) -> None:
        """Add repetitions, the last of which has the given timestamp."""
        self.rows[self.begin + _TIMES] += times
        if stamp is not None:
            self.rows[self.begin + _LAST] = max(self.rows[self.begin + _LAST], comparable_time(stamp)[1])


class RoutineCollector:
    """Collects the routine lines of one file, in any order."""

    def __init__(self) -> None:
        self.lost = 0
        self._writers: dict[str, int] = {}
        self._rows = array("q")
        self._packer = isal_zlib.compressobj(1)
        self._text = bytearray()
        self._length = 0

    def __len__(self) -> int:
        return len(self._rows) // len(_COLUMNS)

    def add(
        self,
        number: int,
        text: bytes,
        stamp: WrittenStamp | None,
        writer: str,
        signature: int,
        boot: int,
        *,
        leveled: bool = False,
    ) -> StoredLine | None:
        """Store a line, or return None at the limit.

        `leveled` marks the duplicate that corosync 2 writes with a log level.
        """
        if len(self) >= MOST:
            self.lost += 1
            return None
        at = comparable_time(stamp)[1] if stamp is not None else -1
        self._rows.extend(
            (number, at, at, self._keep_text(text), len(text), signature, self.writer(writer), boot, 1, leveled)
        )
        return StoredLine(self._rows, len(self._rows) - len(_COLUMNS))

    def extend(
        self,
        read: Callable[[Numbers], list[bytes]],
        columns: dict[str, Numbers | Mask | int],
        storms: Mask,
        fit: Callable[[list[bytes], Numbers], Mask],
    ) -> None:
        """Store many routine log lines at once. Rapidly repeated messages are merged into one row per minute.

        `columns` holds the `line`, `moment`, `signature`, `writer`, `boot` and `leveled` value of each line. A
        signature is the pattern of a known message, and `storms` marks those that repeat rapidly. `read` returns the
        texts of the lines at given positions. `fit` returns which texts really match their signatures, which must be
        checked before one line may represent a whole minute. If the rows would exceed the limit, all these lines are
        counted as lost.
        """
        rows = np.ones((np.size(columns["line"]), len(_COLUMNS)), np.int64, order="F")  # It is used by column.
        for name, column in columns.items():
            rows[:, _COLUMNS.index(name)] = column
        # Until the texts are stored, the start column holds the position of each line for `read`.
        rows[:, _LAST], rows[:, _START] = rows[:, _MOMENT], np.arange(len(rows))
        alike = (_BOOT, _WRITER, _SIGNATURE, _LEVELED)
        folded = _fold_storms(rows, storms, alike)
        texts = read(folded[:, _START])
        # A row for a single line is matched later, if it is selected. The others are matched now, as is the last
        # minute, which may continue in the next page.
        checked_now = np.flatnonzero((folded[:, _TIMES] > 1) | (folded[:, _MOMENT] > folded[-1, _MOMENT] - MINUTE))
        # If any of them does not match, all lines are checked and only the matching ones are folded.
        if not fit([texts[position] for position in checked_now.tolist()], folded[checked_now, _SIGNATURE]).all():
            folded = _fold_storms(rows[fit(read(rows[:, _START]), rows[:, _SIGNATURE])], storms, alike)
            texts = read(folded[:, _START])
        if len(self) + len(folded) > MOST:
            self.lost += len(rows)
            return
        folded[:, _LENGTH] = [*map(len, texts)]
        folded[:, _START] = np.cumsum(folded[:, _LENGTH]) - folded[:, _LENGTH] + self._keep_text(b"".join(texts))
        self._rows.frombytes(folded.tobytes())

    def _keep_text(self, text: bytes) -> int:
        """Append to the compressed text, and return the offset of the addition."""
        self._text += self._packer.compress(text)
        self._length += len(text)
        return self._length - len(text)

    def writer(self, name: str) -> int:
        """Return the number that identifies a host and program in this file."""
        return self._writers.setdefault(name, len(self._writers))

    def finish(self, index: SignatureIndex) -> RoutineLines | None:
        """Return all stored lines compressed in file order, or None if there are none.

        Messages that repeat rapidly or for days are first merged into one row per minute.
        """
        if not len(self):
            return None
        rows = np.frombuffer(self._rows, np.int64).reshape(-1, len(_COLUMNS))
        rows[:] = rows[np.argsort(rows[:, _LINE], kind="stable")]
        rows = _fold_storms(rows, counted_signatures(index), (_BOOT, _WRITER, _SIGNATURE))
        rows[:, _LAST] -= rows[:, _MOMENT]  # This is zero for most rows, so it takes no space.
        packer = isal_zlib.compressobj(1)
        steps = (np.diff(column, prepend=0) for column in rows.T)  # Small differences compress well.
        columns = b"".join([*(packer.compress(each.tobytes()) for each in steps), packer.flush()])
        return RoutineLines(len(rows), columns, bytes(self._text + self._packer.flush()), self._length)


def storms_of(index: SignatureIndex) -> Mask:
    """Return a mask of the signatures that are storms."""
    return np.array([signature.storm for signature in index.signatures], np.bool_)


def counted_signatures(index: SignatureIndex) -> Mask:
    """Return a mask of the signatures whose stored lines are counted by the minute: storms and habits."""
    return np.array([signature.storm or signature.everyday is None for signature in index.signatures], np.bool_)


def _fold_storms(rows: Numbers, storms: Mask, alike: Sequence[int]) -> Numbers:
    """Merge the log lines of a rapidly repeated message (a storm) into one row per minute. The rows keep their order.

    `storms` marks the message types to merge, and only rows that are equal in the `alike` columns are merged. The first
    row of a minute receives the total count and the last timestamp. Under systemd, corosync 2 logs each line twice,
    once with its log level, so the two variants are counted separately and the larger count is used.
    """
    storm = storms[rows[:, _SIGNATURE]]
    if not storm.any():
        return rows
    positions = np.flatnonzero(storm)
    key = np.zeros(len(positions), np.int64)
    for column in alike:
        values = rows[positions, column]
        key = key * (values.max() + 1) + values
    # The stable sort keeps file order, so a minute that the clock shows twice is not merged.
    order = np.argsort(key, kind="stable")
    positions = positions[order]
    minutes = rows[positions, _MOMENT] // MINUTE
    begins = np.flatnonzero(np.append(True, (np.diff(key[order]) != 0) | (np.diff(minutes) != 0)))
    times = rows[positions, _TIMES]
    copies = times * rows[positions, _LEVELED]
    remains = ~storm
    remains[positions[begins]] = True
    folded: Numbers = rows[remains]
    merged = np.cumsum(remains)[positions[begins]] - 1
    folded[merged, _TIMES] = np.maximum(np.add.reduceat(times - copies, begins), np.add.reduceat(copies, begins))
    folded[merged, _LAST] = np.maximum.reduceat(rows[positions, _LAST], begins)
    return folded
