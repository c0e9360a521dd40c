"""Separates the archives of the collection script from what a login shell prints, and reads which nodes they lack."""

import tarfile
import zlib
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO, NamedTuple

_GZIP_MAGIC = b"\x1f\x8b\x08"
_GZIP_WINDOW = 16 + zlib.MAX_WBITS
_TAR_END = bytes(1024)
_STEP_BYTES = 2**20
_PRIVATE_BEGINS = b"\npveforensics-private-begins\n"


class MissingNode(NamedTuple):
    """A node that could not be collected, with the reason that the script recorded."""

    name: str
    reason: str


class ArchiveReceiver:
    """Writes the gzip members of a stream to a file and verifies their checksums. Text around them is dropped.

    If the script announces a private archive, the members after that line go to the file that `open_private` returns.
    """

    def __init__(self, file: BinaryIO, open_private: Callable[[], BinaryIO]) -> None:
        self.has_begun = False
        self._open_private = open_private
        self._file = file
        self._member: zlib._Decompress | None = None
        self._pending = b""
        self._tail = b""
        self._is_damaged = False

    @property
    def is_complete(self) -> bool:
        """Whether every member was intact and the last one ended the tar archive."""
        return not self._is_damaged and self._member is None and self._tail == _TAR_END

    def write(self, data: bytes) -> None:
        """Take the next bytes of the stream."""
        while data and not self._is_damaged:
            data = self._find_member(data) if self._member is None else self._continue_member(self._member, data)

    def _find_member(self, data: bytes) -> bytes:
        """Skip to the next gzip member, whose first bytes may be split between two reads, and return it."""
        data = self._pending + data
        start = data.find(_GZIP_MAGIC)
        if start < 0:
            self._pending = data[-len(_PRIVATE_BEGINS + _GZIP_MAGIC) :]
            return b""
        if data.endswith(_PRIVATE_BEGINS, 0, start):
            self._is_damaged = not self.is_complete
            self._file, self._tail = self._open_private(), b""
        self.has_begun = True
        self._pending = b""
        self._member = zlib.decompressobj(_GZIP_WINDOW)
        return data[start:]

    def _continue_member(self, member: "zlib._Decompress", data: bytes) -> bytes:
        """Store the bytes that belong to the current member, and return those that are not processed yet."""
        try:
            content = member.decompress(data, _STEP_BYTES)
        except zlib.error:
            self._is_damaged = True
            return b""
        self._tail = (self._tail + content[-len(_TAR_END) :])[-len(_TAR_END) :]
        rest = member.unused_data if member.eof else member.unconsumed_tail
        self._file.write(data[: len(data) - len(rest)])
        if member.eof:
            self._member = None
        return rest


def private_name_of(archive: str) -> str:
    """Return the name, path or URL of the archive that `collect` writes beside this one for logs that it cannot mask."""
    return f"{archive.removesuffix('.tgz').removesuffix('.tar.gz')}.PRIVATE.tgz"


def private_archive_of(archive: Path) -> Path:
    """Return the path of the archive with the logs that could not be masked."""
    return archive.with_name(private_name_of(archive.name))


def collected_archives(archive: Path) -> list[str]:
    """Return the archives of one collection, which are analyzed together."""
    private = private_archive_of(archive)
    return [str(archive), str(private)] if private.exists() else [str(archive)]


def read_missing_nodes(archive: Path) -> tuple[MissingNode, ...]:
    """Return the missing nodes from the cluster manifest, which is the first file of a cluster's archive."""
    try:
        with tarfile.open(archive, "r:gz") as files:
            first = files.next()
            manifest = files.extractfile(first) if first and first.name.endswith("/collect/cluster.tsv") else None
            text = manifest.read(_STEP_BYTES).decode(errors="replace") if manifest else ""
    except tarfile.TarError:
        return ()  # The analysis reports a damaged archive.
    rows = (line.split("\t") for line in text.splitlines())
    return tuple(MissingNode(row[1], row[2]) for row in rows if len(row) == 3 and row[0] == "missing")
