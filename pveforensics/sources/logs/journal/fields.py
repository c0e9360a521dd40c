"""Locates the journal fields that make up a log line.

They are identified in bulk by the first bytes of their payload.
"""

import re
from collections.abc import Iterator
from typing import Any

import numpy as np
import numpy.typing as npt

from pveforensics.sources.logs.journal.carve import JournalObjects, entry_blocks
from pveforensics.sources.logs.journal.payload import LONGEST, FieldUnpacker
from pveforensics.sources.logs.scan.log_page import Indexes, Mask

_REACH = 9_000
"""The number of bytes of a message that are read. Signatures examine 2,048 characters, and time hints 4,096."""

_LONGEST_WHOLE = 64 << 20
"""The number of bytes of a message that are exported, as in `collect`."""

_CUT_MARK = " … [cut]"

NAMES = (
    b"MESSAGE=",
    b"SYSLOG_IDENTIFIER=",
    b"_COMM=",
    b"_HOSTNAME=",
    b"_PID=",
    b"SYSLOG_PID=",
    b"_SYSTEMD_UNIT=",
    b"_SOURCE_MONOTONIC_TIMESTAMP=",
    b"_SOURCE_REALTIME_TIMESTAMP=",
)
NO_NUMBER = -1
_OBJECT_HEAD = re.compile(rb"[\x01-\x07][\0-\x04]\0{6}[^\0].{2}\0{5}", re.DOTALL)
_OTHER_FIELD, _FIRST_NAME = 1, 2
_WORD = 8
LONGEST_NUMBER = 17
_PLACE_VALUES = 10 ** np.arange(15, -1, -1, dtype=np.int64)
"""The microseconds since 1970 have had 16 digits since 2001."""


class JournalFields:
    """Classifies each word of the file.

    An object of the field `NAMES[k]` starts at class `_FIRST_NAME + k`, and any other DATA object at `_OTHER_FIELD`.
    """

    def __init__(self, found: JournalObjects, buffer: Any, unpacker: FieldUnpacker) -> None:
        """Classify the DATA objects by the beginning of their payload."""
        self._found = found
        self._classes: npt.NDArray[np.uint8] = np.zeros(len(found.cells), np.uint8)
        self._buffer = buffer
        self._unpacker = unpacker
        self._head = found.layout.head
        self._classes[found.data] = _OTHER_FIELD
        # Uncompressed objects are classified in bulk, by comparing up to 16 bytes with each field name.
        places = found.data.compress(found.data_flags == 0)
        heads = places + self._head // _WORD
        first = found.cells.take(heads)
        for field, name in enumerate(NAMES):
            fits = np.flatnonzero((first if len(name) >= _WORD else first & _mask(name)) == _word(name[:8]))
            if len(name) > _WORD:
                second = found.cells.take(heads.take(fits) + 1, mode="clip")
                fits = fits.compress((second & _mask(name[8:16])) == _word(name[8:16]))
            self._classes[places.take(fits)] = _FIRST_NAME + field
        # Compressed objects must be unpacked one by one to see their field name.
        compressed = found.data.compress(found.data_flags != 0)
        for offset, payload in zip(compressed.tolist(), self._payloads(compressed), strict=True):
            if (name := payload[: payload.find(b"=") + 1]) in NAMES:
                self._classes[offset] = _FIRST_NAME + NAMES.index(name)

    def _payloads(self, offsets: Indexes, reach: int = _REACH) -> Iterator[bytes]:
        """Return the beginning of the payload at each position, or empty bytes for position 0 or an unreadable one."""
        cells = self._found.cells
        starts = offsets * _WORD
        begins = starts + self._head
        # The first word of an object holds its flags in the second byte, and the next word holds its size.
        all_flags = np.where(offsets, cells.take(offsets).astype(np.int64) >> 8 & 0xFF, 0)
        ends = np.where(offsets, starts + cells.take(offsets + 1).astype(np.int64), 0)
        ends = np.where(all_flags, ends, np.minimum(ends, begins + reach + 1))
        payloads = (self._buffer[begin:end] for begin, end in zip(begins.tolist(), ends.tolist(), strict=True))
        if not all_flags.any():
            return payloads
        flagged = zip(payloads, all_flags.tolist(), strict=True)
        longest = max(reach + 1, LONGEST)
        return (self._unpacker.unpack(stored, flags, longest) if flags else stored for stored, flags in flagged)

    def texts(self, offsets: Indexes) -> list[str]:
        """Return the value of the field at each position as one line.

        Position 0 means no field. A truncated value is marked.
        """
        # journald stores equal fields once, so most positions repeat.
        distinct, choices = np.unique(offsets, return_inverse=True)
        values = _as_lines(list(self._payloads(distinct)))
        return list(map(values.__getitem__, choices.tolist()))

    def whole_texts(self, offsets: Indexes) -> list[str]:
        """Return the value of the field at each position with all its lines. One that cannot be read whole is marked."""
        distinct, choices = np.unique(offsets, return_inverse=True)
        values = []
        for offset, payload in zip(distinct.tolist(), self._payloads(distinct, _LONGEST_WHOLE), strict=True):
            # A damaged size can reach into the next objects, which may be fields that are not for others to see.
            value = _OBJECT_HEAD.split(payload.partition(b"=")[2], maxsplit=1)[0].decode("utf-8", "backslashreplace")
            is_whole = not offset or 0 < len(payload) <= _LONGEST_WHOLE
            values.append(value if is_whole else value + _CUT_MARK)
        return list(map(values.__getitem__, choices.tolist()))

    def numbers(self, offsets: Indexes) -> Indexes:
        """Return the value of the field at each position as an integer, or `NO_NUMBER` if it is not one."""
        numbers = self._plain_times(offsets)
        is_left = (offsets != 0) & (numbers == NO_NUMBER)
        values = [payload.partition(b"=")[2] for payload in self._payloads(offsets[is_left])]
        numbers[is_left] = [
            int(value) if value.isdigit() and len(value) <= LONGEST_NUMBER else NO_NUMBER for value in values
        ]
        return numbers

    def _plain_times(self, offsets: Indexes) -> Indexes:
        """Convert in bulk the time that nearly every entry states. Any other field gives `NO_NUMBER`."""
        cells = self._found.cells
        length = len(NAMES[-1]) + len(_PLACE_VALUES)
        is_uncompressed = cells.take(offsets) >> np.uint64(8) == 0
        rows = np.flatnonzero((offsets != 0) & is_uncompressed & (cells.take(offsets + 1) == self._head + length))
        windows = np.lib.stride_tricks.sliding_window_view(cells.view(np.uint8), len(_PLACE_VALUES))
        values = offsets[rows] * _WORD + self._head + len(NAMES[-1])
        digits = windows[values] - np.uint8(ord("0"))
        is_time = (windows[values - 1, 0] == ord("=")) & (digits < 10).all(axis=1)
        times = np.full(len(offsets), NO_NUMBER, np.int64)
        times[rows] = np.where(is_time, digits @ _PLACE_VALUES, NO_NUMBER)
        return times

    def places(self) -> tuple[Mask, Indexes]:
        """Return a mask of the intact entries, and the positions of their fields.

        There is a column for each of `NAMES`, with 0 for a missing field. An entry is intact if at least half of its
        items refer to DATA objects.
        """
        sound = np.zeros(len(self._found.entry), np.bool_)
        table = np.zeros((len(self._found.entry), _FIRST_NAME + len(NAMES)), np.int64)
        for block in entry_blocks(self._found):
            # The last value that is put in a cell stays, and journalctl shows the first of two equal fields.
            objects = np.ascontiguousarray(block.objects[:, ::-1])
            classes = self._classes.take(objects)
            sound[block.rows] = 2 * np.count_nonzero(classes, axis=1) >= classes.shape[1]
            table.put((block.rows * table.shape[1])[:, None] + classes, objects)
        return sound, table[:, _FIRST_NAME:]


def _as_lines(payloads: list[bytes]) -> list[str]:
    """Return `as_line` of each payload. They are decoded together unless one is truncated or has a NUL byte."""
    texts = b"\0".join(payloads).replace(b"\n", b" ").decode("utf-8", "replace").split("\0")
    if len(texts) != len(payloads) or max(map(len, payloads)) > _REACH:
        return list(map(as_line, payloads))
    return [text.partition("=")[2] for text in texts]


def as_line(payload: bytes) -> str:
    """Return the value in a payload as one line, with a mark if it is truncated."""
    value = payload[:_REACH].partition(b"=")[2].replace(b"\n", b" ").decode("utf-8", "replace")
    return value + _CUT_MARK if len(payload) > _REACH else value


def _word(text: bytes) -> np.uint64:
    """Return up to eight bytes as the number that they form in a word of the file."""
    return np.uint64(int.from_bytes(text, "little"))


def _mask(text: bytes) -> np.uint64:
    """Return a mask that keeps the first `len(text)` bytes of a word."""
    return np.uint64((1 << 8 * len(text)) - 1)
