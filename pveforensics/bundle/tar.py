"""Reads tar archives with Python's `tarfile`, which is restarted after damage and between concatenated archives."""

import re
import tarfile
from collections.abc import Generator, Iterator
from typing import Any

from pveforensics.bundle.compression import Step, unpack_steps
from pveforensics.bundle.entry import DIRECTORY, FILE, HARDLINK, SPECIAL, SYMLINK, ArchiveEntry, NoteProblem, sane_mtime
from pveforensics.bundle.names import decode_name
from pveforensics.bundle.stream import PIECE, StreamFault, StreamReader, limit_to_section
from pveforensics.model.evidence import TRUNCATED_ARCHIVE

BLOCK = tarfile.BLOCKSIZE
WINDOW = 1 << 16
MOST_CANDIDATES = 200_000
"""The maximum number of positions that are tried when searching for a header after damage."""
LONGEST_HEADER = 1 << 20
"""The size limit for all headers of one member, including long names, PAX records and the sparse map."""
MOST_EXTENSIONS = 64
"""`tarfile` recurses for each extended header of a member, and a RecursionError within the stream would end it."""

_EXTENSIONS = (b"x", b"X", b"g", b"L", b"K")
"""The types of PAX headers and of GNU headers for long names."""
_MAGIC = re.compile(rb"ustar[\0 ]")
_OCTAL = re.compile(rb" *[0-7]+[\0 ]*")
_SIZE = slice(124, 136)
_CHECKSUM = slice(148, 156)
_TYPE = slice(156, 157)
_OPTIONAL_NUMBERS = (slice(100, 108), slice(108, 116), slice(116, 124), slice(136, 148))
"""The mode, owner, group and time of a member."""
_BEGINS_NUMBER = re.compile(rb"\s*[0-7+\x80]")
_PLAIN_HEADER = re.compile(
    rb"(?P<name>.{100})(?:[0-7]{7}\0){3}(?P<size>[0-7]{11})\0(?P<mtime>[0-7]{11})\0(?P<checksum>[0-7]{6})\0 "
    rb"0\0.{171}(?:0000000\0|\0{8}){2}\0.{166}",
    re.DOTALL,
)
"""The header of a regular file (type `0`) with octal numbers, and without a link, device numbers or a name prefix."""
_KINDS = {
    tarfile.LNKTYPE: HARDLINK,
    tarfile.SYMTYPE: SYMLINK,
    tarfile.CHRTYPE: SPECIAL,
    tarfile.BLKTYPE: SPECIAL,
    tarfile.FIFOTYPE: SPECIAL,
    tarfile.DIRTYPE: DIRECTORY,
    b"D": DIRECTORY,
    b"V": DIRECTORY,
}
"""All other types are files. `D` is a directory in an incremental backup, and `V` a volume label without content."""

_DAMAGE = (tarfile.TarError, ValueError, LookupError, OverflowError, RecursionError)
"""The exceptions that `tarfile` raises for invalid headers."""


def begins_tar(head: bytes) -> bool:
    """Return whether data starts like a tar archive, even if its first header is damaged or missing."""
    # The magic bytes are at offset 257 of a header.
    return _MAGIC.match(head, 257) is not None or (len(head) >= BLOCK and _find_header(head) >= 0)


def walk_tar(reader: StreamReader, note: NoteProblem) -> Iterator[ArchiveEntry]:
    """Yield the entries of a tar stream in order. Problems of the archive are passed to `note` instead of raised."""
    # Each round finds the next header and reads entries from there. `lost` counts the bytes of the damaged headers that
    # ended the previous round.
    lost, has_repaired = 0, False
    while True:
        has_end_marker = _skip_zeros(reader)
        if not has_end_marker and _repair_header(reader) and not has_repaired:
            note("the tar archive has damaged headers, so the names and contents of its files may be wrong")
            has_repaired = True
        skipped = lost + _skip_to_header(reader)
        is_at_end = not reader.peek(1)
        if skipped and has_end_marker and not lost:
            note(f"note: {skipped:,} bytes after the end of the tar archive were ignored", damage=False)
        elif is_at_end and skipped < BLOCK and not (has_end_marker or reader.faults):
            note(f"{TRUNCATED_ARCHIVE}: it is cut off at byte {reader.position:,}, without an end marker")
        elif skipped and not reader.faults:
            note(f"the tar archive is damaged, so {skipped:,} bytes before byte {reader.position:,} were skipped")
        if is_at_end:
            return
        lost = yield from _entries(reader)


def _skip_zeros(reader: StreamReader) -> bool:
    """Skip blocks of zeros, and return whether there were any. They are end markers or padding between archives."""
    found = False
    while (window := reader.peek(WINDOW)) and (zeros := (len(window) - len(window.lstrip(b"\0"))) // BLOCK * BLOCK):
        found = True
        reader.skip(zeros)
    return found


def _repair_header(reader: StreamReader) -> bool:
    """Make the next header valid if it still has a name and a size, and no intact one follows. Return whether it did.

    A decompressor copies one damaged byte into all similar headers, so skipping to an intact one would lose every file.
    """
    window = reader.peek(WINDOW)
    if len(window) < BLOCK or not _MAGIC.match(window, 257) or _find_header(window) >= 0:
        return False
    header = bytearray(window[:BLOCK])
    # Unless the damage shows in another field, it may be in the size, which would swallow the files that follow.
    damaged = [field for field in _OPTIONAL_NUMBERS if not _OCTAL.fullmatch(header[field])]
    if not damaged or not header[0] or not _OCTAL.fullmatch(header[_SIZE]):
        return False
    for field in damaged:
        header[field] = bytes(len(header[field]))
    header[_CHECKSUM] = b" " * 8
    header[_CHECKSUM] = b"%06o\0 " % sum(header)
    if _find_header(bytes(header)) != 0:
        return False
    reader.skip(BLOCK)
    reader.unread(bytes(header))
    return True


def _skip_to_header(reader: StreamReader) -> int:
    """Advance to the next header or to the end of the stream, and return the number of bytes skipped."""
    begin, tried = reader.position, 0
    while window := reader.peek(WINDOW):
        tried += len(_MAGIC.findall(window))
        offset = _find_header(window) if tried < MOST_CANDIDATES else -1
        if offset >= 0:
            reader.skip(offset)
            break
        reader.skip(WINDOW - BLOCK + 1)  # A header can span the boundary between two windows.
    return reader.position - begin


def _find_header(window: bytes) -> int:
    """Return the offset of the first header with a valid checksum, or -1 if there is none."""
    # The magic bytes are at offset 257 of a header. Offset 0 is always tried, because old formats have none.
    for start in (0, *(found.start() - 257 for found in _MAGIC.finditer(window, 257))):
        if not _BEGINS_NUMBER.match(window, start + _CHECKSUM.start):
            continue  # Every file is tested for being an archive, and `tarfile` takes much longer to reject it.
        try:
            tarfile.TarInfo.frombuf(window[start : start + BLOCK], "utf-8", "replace")
        except (tarfile.HeaderError, ValueError):
            continue
        return start
    return -1


def _read_plain_header(archive: Any, reader: StreamReader) -> Any:
    """Return the next member with only its name, size and time, or None to leave an unusual header to `tarfile`.

    Parsing all fields takes longer than reading a small file.
    """
    padding = archive.offset - reader.position
    if archive.firstmember or archive.pax_headers or not 0 <= padding < BLOCK:
        return None
    header = reader.peek(padding + BLOCK)[padding:]
    plain = _PLAIN_HEADER.fullmatch(header)
    # The checksum counts its own field as spaces. Most bytes are zeros, which need not be added.
    checksum = sum(header.translate(None, b"\0")) - sum(header[_CHECKSUM]) + 8 * ord(" ")
    if plain is None or int(plain["checksum"], 8) != checksum:
        return None
    member = tarfile.TarInfo(decode_name(plain["name"].partition(b"\0")[0]))
    member.size, member.mtime = int(plain["size"], 8), int(plain["mtime"], 8)
    reader.take(padding + BLOCK)
    archive.fileobj.last = header
    archive.offset = reader.position + member.size + -member.size % BLOCK
    return member


class _HeaderFile:
    """Presents a stream as the file from which `tarfile` reads headers. It only seeks forward and limits their size."""

    def __init__(self, reader: StreamReader) -> None:
        self._reader = reader
        self.unread = LONGEST_HEADER
        self.last = b""

    def tell(self) -> int:
        return self._reader.position

    def seek(self, offset: int) -> None:
        """Skip forward to an offset. The stream cannot go back, which only a negative size in a header would ask for."""
        self.last = b""
        if offset < self._reader.position:
            raise tarfile.ReadError("a size is negative")
        self._reader.skip(offset - self._reader.position)

    def read(self, size: int) -> bytes:
        """Return the next `size` bytes, and keep them in `last` so that they can be put back after damage.

        `unread` is how many header bytes the current member may still use. Raises ReadError if that is exceeded.
        """
        self.last = b""
        self.unread -= size
        if size < 0 or self.unread < 0:
            raise tarfile.ReadError("headers are too long")
        self.last = self._reader.read(size)
        if self.last[_TYPE] in _EXTENSIONS:
            self.unread -= LONGEST_HEADER // MOST_EXTENSIONS
        return self.last


def _entries(reader: StreamReader) -> Generator[ArchiveEntry, None, int]:
    """Yield the entries up to the end marker or the first damage.

    The generator returns the number of bytes consumed from damaged headers.
    """
    file: Any = _HeaderFile(reader)
    begin = next_header = reader.position
    try:
        archive: Any = tarfile.TarFile(fileobj=file, encoding="utf-8", errors="backslashreplace")
        while (member := _read_plain_header(archive, reader) or archive.next()) and archive.offset >= reader.position:
            archive.members.clear()  # Otherwise `tarfile` keeps all members in memory.
            next_header, file.unread = archive.offset, LONGEST_HEADER
            kind = DIRECTORY if member.name.endswith("/") else _KINDS.get(member.type, FILE)
            stored_size = next_header - reader.position if member.sparse else member.size
            body = limit_to_section(reader, stored_size if kind == FILE else 0)
            content = unpack_steps(body, _fill_holes(body, member.sparse, member.size)) if member.sparse else body
            name = _name(member.name, file.last)
            yield ArchiveEntry(name, kind, sane_mtime(member.mtime), member.linkname, content, size=member.size)
            body.skip()
    except _DAMAGE:
        pass  # The caller searches for the next header from here.
    # The last block may begin an end marker or a header, so it is put back, unless that would undo all progress.
    if reader.position - len(file.last) > begin:
        reader.unread(file.last)
    return max(reader.position - next_header, 0)


def _name(name: str, header: bytes) -> str:
    """Return a member's name without a false prefix. Incremental GNU archives store times in the prefix field."""
    # The prefix field is at bytes 345 to 499, and the magic bytes at 257 identify the GNU format.
    time = header[345:500].partition(b"\0")[0] if header[257:265] == b"ustar  \0" else b""
    return name.removeprefix(f"{decode_name(time)}/")


def _fill_holes(body: StreamReader, pieces: list[tuple[int, int]], size: int) -> Generator[Step, None, None]:
    """Yield the content of a sparse file: its stored `pieces` (offset and length), with zeros between them."""
    at = 0
    # Entries of (0, 0) are unused slots of the map. The added last piece produces the zeros up to the full size.
    for offset, length in (*filter(any, pieces), (size, 0)):
        if offset < at or offset + length > size:
            yield StreamFault("the sparse map is damaged")
            return
        while at < offset + length:
            data = bytes(min(offset - at, PIECE)) if at < offset else body.take(min(offset + length - at, PIECE))
            if not data:
                yield StreamFault(f"cut off: {at:,} of {size:,} bytes are present")
                return
            at += len(data)
            yield data, body.position
