"""A byte stream with look-ahead. Each layer of an archive is one such stream that wraps another."""

import hashlib
import sys
from collections.abc import Generator, Iterator
from typing import BinaryIO

from msgspec import Struct

from pveforensics.bundle.limits import ExpansionMeter

PIECE = 1 << 20
"""The largest number of bytes that is requested at once."""

SMALL = 1 << 16
"""A file of fewer bytes is a small file."""


class StreamFault(Struct, frozen=True):
    """The reason why a stream ended early or lost data. `damage` is False if no evidence is lost.

    `is_cut` is True if the stream's own source ended too early, unlike that of an archive around it.
    """

    reason: str
    damage: bool = True
    is_cut: bool = False


class SizeAndHash:
    """Computes the size and SHA-256 of the bytes that pass through a stream.

    For a file directly on disk, `file` is its path and `stated` its size. Such a file can be left to another reader
    (`is_left`), which reports both values through `tell`.
    """

    def __init__(self, file: str = "", stated: int = 0) -> None:
        self.file = file
        self.stated = stated
        self.is_left = False
        self.has_changed = False
        self.counts = True
        self.size = 0
        self._digest = hashlib.sha256()
        self._given_hash: str | None = None

    def add(self, data: bytes) -> None:
        """Count the next bytes. They are not hashed if `counts` is False, which saves time if no hash is needed."""
        if self.counts:
            self._digest.update(data)
        self.size += len(data)

    def tell(self, size: int, sha256: str) -> None:
        """Store the size and hash that another reader computed. A file that was not read has an empty hash."""
        self.size, self._given_hash = size, sha256

    @property
    def sha256(self) -> str:
        """The hash of the counted bytes, in hexadecimal."""
        return self._digest.hexdigest() if self._given_hash is None else self._given_hash


class StreamReader:
    """A forward-only stream over pieces of bytes. If the source fails, the stream ends and `faults` has the reason.

    `position` is the number of bytes consumed. `file` is set if the same bytes are available in a seekable file, and
    `tally` is set if they are already being counted.
    """

    __slots__ = ("_at", "_buffer", "_pieces", "faults", "file", "meter", "position", "tally")

    def __init__(
        self,
        pieces: Iterator[bytes],
        faults: list[StreamFault],
        meter: ExpansionMeter,
        file: BinaryIO | None = None,
        tally: SizeAndHash | None = None,
    ) -> None:
        self._pieces = pieces
        self._buffer = b""
        self._at = 0
        self.faults = faults
        self.meter = meter
        self.file = file
        self.position = 0
        self.tally = tally

    def _more(self) -> bool:
        """Append the next piece to the buffer, and return False at the end of the stream."""
        for piece in self._pieces:
            if piece:
                self._buffer = self._buffer[self._at :] + piece if self._at < len(self._buffer) else piece
                self._at = 0
                return True
        return False

    def peek(self, size: int) -> bytes:
        """Return the next `size` bytes without consuming them. The result is shorter only at the end."""
        while len(self._buffer) - self._at < size and self._more():
            pass
        return self._buffer[self._at : self._at + size]

    def take(self, size: int = PIECE) -> bytes:
        """Consume and return up to `size` bytes, as available. The result is empty only at the end."""
        if self._at >= len(self._buffer) and not self._more():
            return b""
        piece = self._buffer[self._at : self._at + size]
        self._at += len(piece)
        self.position += len(piece)
        if self._at >= len(self._buffer):
            self._buffer, self._at = b"", 0
        return piece

    def read(self, size: int) -> bytes:
        """Consume and return exactly `size` bytes. The result is shorter only at the end."""
        self.peek(size)
        return self.take(size)

    def unread(self, data: bytes) -> None:
        """Put back the bytes that were consumed last."""
        self._buffer = data + self._buffer[self._at :]
        self._at = 0
        self.position -= len(data)

    def skip(self, size: int = sys.maxsize) -> None:
        """Discard up to `size` bytes, or by default the rest of the stream."""
        while size > 0 and (piece := self.take(min(size, PIECE))):
            size -= len(piece)

    def discard(self) -> None:
        """End the stream without reading its rest, which leaves a file on disk without a hash."""
        self._pieces, self._buffer, self._at = iter(()), b"", 0
        if self.tally is not None:
            self.tally.tell(self.tally.stated, "")

    def close(self) -> None:
        """Stop producing data. If a thread decompresses the stream, it has ended when this returns."""
        if isinstance(self._pieces, Generator):
            self._pieces.close()


def count_and_hash(reader: StreamReader) -> tuple[StreamReader, SizeAndHash]:
    """Return a stream that counts and hashes its bytes, and the counter. A file on disk already has one."""
    if reader.tally is not None:
        return reader, reader.tally
    tally = SizeAndHash()
    if len(content := reader.peek(SMALL)) < SMALL:  # This spares thousands of small files a second stream.
        tally.add(content)
        return reader, tally

    def pieces() -> Iterator[bytes]:
        while piece := reader.take():
            tally.add(piece)
            yield piece

    return StreamReader(pieces(), reader.faults, reader.meter, reader.file), tally


def limit_to_section(reader: StreamReader, size: int) -> StreamReader:
    """Return the next `size` bytes as a separate stream, which records a fault if they are incomplete."""
    faults: list[StreamFault] = []

    def pieces() -> Iterator[bytes]:
        missing = size
        while missing > 0:
            piece = reader.take(min(missing, PIECE))
            if not piece:
                faults.append(StreamFault(f"cut off: {size - missing:,} of {size:,} bytes are present"))
                return
            missing -= len(piece)
            yield piece

    return StreamReader(pieces(), faults, reader.meter)
