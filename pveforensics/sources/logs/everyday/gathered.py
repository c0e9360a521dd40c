"""Everyday lines of a long log: kept as they stand, folded by the minute where they are a storm, until it is known which of them matter."""

from __future__ import annotations

import mmap
from array import array
from collections.abc import Callable, Sequence
from typing import NamedTuple

import numpy as np
import numpy.typing as npt
from isal import igzip_lib, isal_zlib

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.coverage import comparable_time
from pveforensics.sources.readings import EverydayLines, WrittenStamp
from pveforensics.timebase import SECOND

MOST = 2_000_000
"""Lines of one file that are kept; there is no fault that needs more."""

_MINUTE_US, _PIECE = 60 * SECOND, 1 << 17
Numbers = npt.NDArray[np.int64]
Mask = npt.NDArray[np.bool_]


class EverydayColumns(NamedTuple):
    """What is known of the everyday lines of one file, one behind the other as they stand there.

    `moment` is the stamp as a number that can be compared within the file (microseconds, -1 for none), `last` that of the last line that a row
    stands for, `times` how many they are; `start` and `length` tell where the line stands in the text, `signature` its place in the index.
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


_COLUMNS = EverydayColumns._fields
_LINE, _MOMENT, _LAST, _START, _LENGTH, _SIGNATURE, _WRITER, _BOOT, _TIMES, _LEVELED = range(len(_COLUMNS))


def unpack_columns(lines: EverydayLines) -> EverydayColumns:
    """The columns of lines that were packed."""
    steps = np.frombuffer(unpack(lines.columns, 8 * len(_COLUMNS) * lines.count), np.int64).reshape(len(_COLUMNS), -1)
    return EverydayColumns(*steps.cumsum(axis=1, out=steps))


def unpack(packed: bytes, size: int) -> mmap.mmap:
    """So many bytes, in memory that goes back to the system when nobody needs them: what the heap has grown by would stay."""
    unpacked, unpacker = (
        mmap.mmap(-1, size, access=mmap.ACCESS_COPY),
        igzip_lib.IgzipDecompressor(igzip_lib.DECOMP_ZLIB),
    )
    while not unpacker.eof:
        unpacked.write(unpacker.decompress(packed, _PIECE))
        packed = b""
    return unpacked


class StoredLine(NamedTuple):
    """A line that was kept, by where its row begins: it may still be counted more often."""

    rows: array[int]
    begin: int

    def repeat(self, times: int, _line: int, stamp: WrittenStamp | None) -> None:
        """Count it so many times more, the last time at that stamp."""
        self.rows[self.begin + _TIMES] += times
        if stamp is not None:
            self.rows[self.begin + _LAST] = max(self.rows[self.begin + _LAST], comparable_time(stamp)[1])


class EverydayCollector:
    """Gathers everyday lines of one file, in any order."""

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
        """Keep one line; `leveled` is corosync 2's second copy. None if there are too many."""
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
        """Keep many lines of a page at once, those of storms by the minute; `columns` are `line`, `moment`, `signature`, `writer`, `boot` and `leveled`.

        `read` gives the texts of lines by their places in the columns, `fit` which texts their signatures match: the line that stands for a minute must.
        """
        rows = np.ones((np.size(columns["line"]), len(_COLUMNS)), np.int64)
        for name, column in columns.items():
            rows[:, _COLUMNS.index(name)] = column
        rows[:, _LAST], rows[:, _START] = rows[:, _MOMENT], np.arange(len(rows))
        alike = (_BOOT, _WRITER, _SIGNATURE, _LEVELED)
        folded = _fold_storms(rows, storms, alike)
        texts = read(folded[:, _START])
        # a line that stands for itself alone is tried if it is recalled; the last minute may go on in the next page
        many = np.flatnonzero((folded[:, _TIMES] > 1) | (folded[:, _MOMENT] > folded[-1, _MOMENT] - _MINUTE_US))
        if not fit([texts[position] for position in many.tolist()], folded[many, _SIGNATURE]).all():
            folded = _fold_storms(rows[fit(read(rows[:, _START]), rows[:, _SIGNATURE])], storms, alike)
            texts = read(folded[:, _START])
        if len(self) + len(folded) > MOST:
            self.lost += len(rows)
            return
        folded[:, _LENGTH] = [*map(len, texts)]
        folded[:, _START] = np.cumsum(folded[:, _LENGTH]) - folded[:, _LENGTH] + self._keep_text(b"".join(texts))
        self._rows.frombytes(folded.tobytes())

    def _keep_text(self, text: bytes) -> int:
        """Where in the text of all lines this begins."""
        self._text += self._packer.compress(text)
        self._length += len(text)
        return self._length - len(text)

    def writer(self, name: str) -> int:
        """The number that stands for a host and program here."""
        return self._writers.setdefault(name, len(self._writers))

    def finish(self, index: SignatureIndex) -> EverydayLines | None:
        """All lines in file order, those of a storm folded by the minute; None if there are none."""
        if not len(self):
            return None
        rows = np.frombuffer(self._rows, np.int64).reshape(-1, len(_COLUMNS))
        rows = _fold_storms(
            rows[np.argsort(rows[:, _LINE], kind="stable")], counted_signatures(index), (_BOOT, _WRITER, _SIGNATURE)
        )
        packer = isal_zlib.compressobj(1)
        steps = (np.diff(column, prepend=0) for column in rows.T)  # what grows by little takes little room
        columns = b"".join([*(packer.compress(each.tobytes()) for each in steps), packer.flush()])
        return EverydayLines(len(rows), columns, bytes(self._text + self._packer.flush()), self._length)


def storms_of(index: SignatureIndex) -> Mask:
    """Which signatures are of storms."""
    return np.array([signature.storm for signature in index.signatures], np.bool_)


def counted_signatures(index: SignatureIndex) -> Mask:
    """Of which signatures the lines that are kept are counted by the minute: storms, and what is kept for being a habit."""
    return np.array([signature.storm or signature.everyday is None for signature in index.signatures], np.bool_)


def _fold_storms(rows: Numbers, storms: Mask, alike: Sequence[int]) -> Numbers:
    """Rows in file order; of a storm the first one of a minute stands for all others that are equal in these columns.

    Corosync 2 under systemd leaves each line twice, once with its level: the larger number counts.
    """
    storm = storms[rows[:, _SIGNATURE]]
    if not storm.any():
        return rows
    others, rows = rows[~storm], rows[storm]
    key = np.zeros(len(rows), np.int64)
    for column in alike:
        key = key * (rows[:, column].max() + 1) + rows[:, column]
    order = np.argsort(
        key, kind="stable"
    )  # alike rows stay in file order, so a minute that the clock shows twice is two
    rows = rows[order]
    begins = np.flatnonzero(
        np.append(True, (np.diff(key[order]) != 0) | (np.diff(rows[:, _MOMENT] // _MINUTE_US) != 0))
    )
    copies = rows[:, _TIMES] * rows[:, _LEVELED]
    folded = rows[begins]
    folded[:, _TIMES] = np.maximum(np.add.reduceat(rows[:, _TIMES] - copies, begins), np.add.reduceat(copies, begins))
    folded[:, _LAST] = np.maximum.reduceat(rows[:, _LAST], begins)
    rows = np.concatenate((others, folded))
    return rows[np.argsort(rows[:, _LINE], kind="stable")]
