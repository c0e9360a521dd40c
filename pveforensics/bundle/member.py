"""One file of a bundle, which is read once from start to end."""

import io
from collections.abc import Iterator

from msgspec import Struct

from pveforensics.bundle.layouts import guess_node_from_path
from pveforensics.bundle.limits import Budget, Limits, size_words
from pveforensics.bundle.progress import InputProgress
from pveforensics.bundle.stream import SizeAndHash, StreamFault, StreamReader

HEAD = 1 << 16


class StreamPlace(Struct, frozen=True):
    """The location of a stream in the bundle.

    `path` is its path as a file, and `prefix` is prepended to its entries if it is an archive. `bundle_name` names the
    input, `mtime` is the time in the archive, and `depth` is the nesting level.
    """

    path: str
    prefix: str
    bundle_name: str
    mtime: float | None = None
    depth: int = 0


class FileSection(Struct, frozen=True):
    """The bytes of a file from offset `start` up to, but not including, `end`."""

    start: int
    end: int


class ReadJob(Struct, frozen=True):
    """A file on disk to be read later, with its real path, its place in the bundle and its current size.

    If `part` is set, the job covers only that node's part of an archive from `collect --cluster`.
    """

    file: str
    origin: StreamPlace
    limits: Limits
    size: int
    progress: InputProgress
    part: FileSection | None = None


def defer_file(origin: StreamPlace, tally: SizeAndHash, budget: Budget) -> ReadJob:
    """Leave a file on disk to a later reader, which must report its size and hash to `tally`."""
    tally.is_left = True
    return ReadJob(tally.file, origin, budget.limits, tally.stated, budget.progress)


class BundleMember:
    """One decompressed file. It can be read until the next one is requested. Its size and hash remain available.

    `path` is its location in the bundle. `mtime` is in seconds since 1970, as the archive states it (for a zip without
    extended timestamps, local time is taken as UTC). `link_target` is set for a symbolic link, which has no content.
    """

    def __init__(
        self, origin: StreamPlace, reader: StreamReader, stored: tuple[StreamReader, SizeAndHash], link_target: str = ""
    ) -> None:
        self.path = origin.path
        self.mtime = origin.mtime
        self.link_target = link_target
        self._origin = origin
        self._reader = reader
        self.budget = reader.meter.budget
        self._limit = self.budget.limits.member
        self._stored, self._tally = stored
        self._size = 0
        self._head = b""
        self._open = True
        self._is_finished = False

    @property
    def node_hint(self) -> str:
        """The node that the path or the bundle name suggests, or an empty string (see `guess_node_from_path`)."""
        return guess_node_from_path(self.path, self._origin.bundle_name)

    def head(self, n: int = HEAD) -> bytes:
        """Return the first `n` bytes without consuming them. Once reading has begun, at most 64 KiB are available."""
        if not self._size and self._open:
            return self._reader.peek(n)
        return self._head[:n]

    def chunks(self, size: int = 1 << 20) -> Iterator[bytes]:
        """Yield the remaining content in pieces of at most `size` bytes.

        Raises ValueError if the next member has already been requested.
        """
        while piece := self._take(size):
            yield piece

    def read(self, limit: int) -> bytes:
        """Read up to `limit` bytes from the current position."""
        content = io.BytesIO()  # Joining a list of pieces would hold a large file twice.
        while limit > 0 and (piece := self._take(min(limit, 1 << 20))):
            content.write(piece)
            limit -= len(piece)
        return content.getvalue()

    @property
    def size(self) -> int:
        """The size of the file as stored, before any decompression. This consumes the rest of the content."""
        self._finish()
        return self._tally.size

    @property
    def sha256(self) -> str:
        """The SHA-256 of the file as stored, as `sha256sum` prints it. This consumes the rest of the content."""
        self._finish()
        return self._tally.sha256

    @property
    def deferrable_size(self) -> int:
        """The size of the file if it is directly on disk and still unread, otherwise 0."""
        return self._tally.stated if self._tally.file and not self._size and self._open else 0

    def defer(self) -> tuple[ReadJob, SizeAndHash]:
        """Hand the file over to another reader, which must report its size and hash to the returned counter.

        Raises ValueError if the file cannot be deferred.
        """
        if not self.deferrable_size:
            raise ValueError(f"{self.path}: reading cannot be deferred")
        self._open = False
        return defer_file(self._origin, self._tally, self.budget), self._tally

    def leave_stream(self) -> None:
        """Complete the size and hash, and never touch the stream again. A forked process shares its file position."""
        self._finish()
        self._stored = StreamReader(iter(()), [], self._stored.meter)
        self.close()

    def with_content(self, chunks: Iterator[bytes]) -> "BundleMember":
        """Return this file as an unread member. `chunks` yields all of its content, such as from a copy."""
        return BundleMember(self._origin, StreamReader(chunks, [], self._reader.meter), (self._stored, self._tally))

    def close(self) -> None:
        """End the access to this member, so that the stream can move on to the next one."""
        self._head = b""
        self._open = False

    def _finish(self) -> None:
        """Consume the rest of the file, up to the size limit, so that its size and hash are complete."""
        if self._is_finished:
            return
        self._is_finished = True
        while self._open and self._take(1 << 20):
            pass
        allowed = self._limit - self._tally.size
        # Bytes after the end of the compressed data are also part of the hash.
        while self._open and allowed > 0 and (piece := self._stored.take()):
            allowed -= len(piece)

    def _take(self, size: int) -> bytes:
        """Consume up to `size` bytes. At the size limit, return no more bytes and record a fault."""
        if not self._open:
            raise ValueError(f"{self.path}: the member was read after the next one had been requested")
        if not self._size:
            self._head = self._reader.peek(HEAD)
        piece = self._reader.take(min(size, self._limit - self._size)) if self._size < self._limit else b""
        if not piece and self._size >= self._limit and self._reader.peek(1):
            reason = f"limit: the file is larger than {size_words(self._limit)}, so the rest was not read"
            if not any(fault.reason == reason for fault in self._reader.faults):
                self._reader.faults.append(StreamFault(reason))
        self._size += len(piece)
        return piece
