"""Locates the journal fields that make up a log line.

They are identified in bulk by the first bytes of their payload.
"""

from collections.abc import Callable
from typing import Any

import numpy as np
import numpy.typing as npt

from pveforensics.sources.logs.journal.carve import JournalObjects, entry_blocks
from pveforensics.sources.logs.journal.payload import FieldUnpacker
from pveforensics.sources.logs.scan.log_page import Indexes, Mask

_REACH = 9_000
"""The number of bytes of a message that are read. Signatures examine 2,048 characters, and time hints 4,096."""

_CUT_MARK = " … [cut]"

NAMES = (
    b"MESSAGE=",
    b"SYSLOG_IDENTIFIER=",
    b"_COMM=",
    b"_HOSTNAME=",
    b"_PID=",
    b"SYSLOG_PID=",
    b"_SOURCE_MONOTONIC_TIMESTAMP=",
    b"_SOURCE_REALTIME_TIMESTAMP=",
)
_DATA = 1 << 8
_WORD = 8
_LONGEST_NUMBER = 17


class JournalFields:
    """Classifies each word of the file.

    Bit k marks the start of an object of the field `NAMES[k]`, and `_DATA` marks the start of any DATA object.
    """

    def __init__(self, found: JournalObjects, buffer: Any, unpacker: FieldUnpacker) -> None:
        """Classify the DATA objects by the beginning of their payload."""
        self._found = found
        self._classes: npt.NDArray[np.uint16] = np.zeros(len(found.cells), np.uint16)
        self._buffer = buffer
        self._unpacker = unpacker
        self._head = found.layout.head
        self._word_at: Callable[[int], int] = found.cells.item
        self._classes[found.data] = _DATA
        # Uncompressed objects are classified in bulk, by comparing up to 16 bytes with each field name.
        places = found.data.compress(found.data_flags == 0)
        heads = places + self._head // _WORD
        first = found.cells.take(heads)
        for field, name in enumerate(NAMES):
            fits = np.flatnonzero((first if len(name) >= _WORD else first & _mask(name)) == _word(name[:8]))
            if len(name) > _WORD:
                second = found.cells.take(heads.take(fits) + 1, mode="clip")
                fits = fits.compress((second & _mask(name[8:16])) == _word(name[8:16]))
            self._classes[places.take(fits)] = _DATA | 1 << field
        # Compressed objects must be unpacked one by one to see their field name.
        for offset in found.data.compress(found.data_flags != 0).tolist():
            payload = self._payload(offset)
            if (name := payload[: payload.find(b"=") + 1]) in NAMES:
                self._classes[offset] |= np.uint16(1 << NAMES.index(name))

    def _payload(self, offset: int) -> bytes:
        """Return the beginning of the payload at a position, or empty bytes if it cannot be read."""
        start = offset * _WORD
        begin, end = start + self._head, start + self._word_at(offset + 1)
        if flags := self._buffer[start + 1]:
            return self._unpacker.unpack(bytes(self._buffer[begin:end]), flags)
        return bytes(self._buffer[begin : min(end, begin + _REACH + 1)])

    def text(self, offset: int) -> str:
        """Return the value of the field at a position as one line.

        Position 0 means no field. A truncated value is marked.
        """
        payload = self._payload(offset) if offset else b""
        value = payload[:_REACH].partition(b"=")[2].replace(b"\n", b" ").decode("utf-8", "replace")
        return value + _CUT_MARK if len(payload) > _REACH else value

    def number(self, offset: int) -> int | None:
        """Return the value of the field at a position as an integer, or None if it is not one."""
        if not offset:
            return None
        value = self._payload(offset).partition(b"=")[2]
        return int(value) if value.isdigit() and len(value) <= _LONGEST_NUMBER else None

    def places(self) -> tuple[Mask, Indexes]:
        """Return a mask of the intact entries, and the positions of their fields.

        There is a column for each of `NAMES`, with 0 for a missing field. An entry is intact if at least half of its
        items refer to DATA objects.
        """
        sound = np.zeros(len(self._found.entry), np.bool_)
        table = np.zeros((len(self._found.entry), len(NAMES)), np.int64)
        for block in entry_blocks(self._found):
            kinds = self._classes[block.objects]
            sound[block.rows] = 2 * np.count_nonzero(kinds & _DATA, axis=1) >= kinds.shape[1]
            for field in range(len(NAMES)):
                has = (kinds & (1 << field)) != 0
                first = has.argmax(axis=1)[:, None]  # If a field occurs twice, journalctl shows the first.
                offsets = np.take_along_axis(block.objects, first, axis=1)[:, 0]
                table[block.rows, field] = np.where(np.take_along_axis(has, first, axis=1)[:, 0], offsets, 0)
        return sound, table


def _word(text: bytes) -> np.uint64:
    """Return up to eight bytes as the number that they form in a word of the file."""
    return np.uint64(int.from_bytes(text, "little"))


def _mask(text: bytes) -> np.uint64:
    """Return a mask that keeps the first `len(text)` bytes of a word."""
    return np.uint64((1 << 8 * len(text)) - 1)
