"""Reads zip archives by their central directory, or by the local file headers if that is cut off or damaged."""

import contextlib
import stat
import struct
import zipfile
import zlib
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any, BinaryIO

from pveforensics.bundle.compression import BZIP2, DEFLATE, LZMA, XZ, ZSTD, decompressed
from pveforensics.bundle.entry import DIRECTORY, FILE, SYMLINK, ArchiveEntry, NoteProblem, sane_mtime
from pveforensics.bundle.folder import stream_of_file
from pveforensics.bundle.limits import Budget
from pveforensics.bundle.names import decode_name
from pveforensics.bundle.stream import PIECE, SizeAndHash, StreamFault, StreamReader, limit_to_section
from pveforensics.model.evidence import EMPTY_ARCHIVE, TRUNCATED_ARCHIVE

LOCAL = b"PK\3\4"
_HEADER = struct.Struct("<4s2x4H3L2H")
_CODECS = {8: DEFLATE, 12: BZIP2, 14: LZMA, 93: ZSTD, 95: XZ}
_IS_ENCRYPTED, _IS_STREAMED, _IS_UTF8 = 1, 8, 0x800
"""Flag bits of a member. A streamed member has its sizes and checksum after its data."""
_FROM_WINDOWS, _FROM_UNIX = (0, 10, 11), (3, 19)
_LONGEST_DIRECTORY = 256 << 20
_DAMAGE = (zipfile.BadZipFile, struct.error, ValueError, NotImplementedError, OSError)
"""The exceptions that `zipfile` raises for an invalid central directory."""


class _DirectoryFile:
    """Wraps a file for `zipfile`, and refuses to read a central directory that would exhaust the memory."""

    def __init__(self, file: BinaryIO) -> None:
        self.seek, self.tell, self._read = file.seek, file.tell, file.read

    def read(self, size: int = -1) -> bytes:
        if size > _LONGEST_DIRECTORY:
            raise zipfile.BadZipFile
        return self._read(size)


def walk_zip(file: BinaryIO, size: int, budget: Budget, note: NoteProblem) -> Iterator[ArchiveEntry]:
    """Yield the entries of a zip of `size` bytes in the order of their data. Problems of the archive go to `note`."""
    directory: Any = _DirectoryFile(file)
    try:
        members = sorted(zipfile.ZipFile(directory).infolist(), key=lambda member: member.header_offset)
    except _DAMAGE:
        # A zip ends with the record that locates its directory.
        fault = (
            "the zip directory is damaged"
            if zipfile.is_zipfile(file)
            else f"{TRUNCATED_ARCHIVE}: its zip directory is cut off"
        )
        note(f"{fault}, so the local file headers were used")
        yield from _entries_by_headers(file, size, budget)
        return
    if not members:
        note(EMPTY_ARCHIVE)
    end = 0
    for member in members:
        file.seek(min(max(member.header_offset, 0), size))
        header = file.read(_HEADER.size)
        if len(header) < _HEADER.size or not header.startswith(LOCAL):
            yield _unreadable_entry(member, "the zip header is damaged")
        elif member.header_offset < end:
            yield _unreadable_entry(member, "unsafe: the data overlaps another file in the archive")
        else:
            # The last two fields of the header are the lengths of the name and the extra field, which follow it.
            start = member.header_offset + _HEADER.size + sum(_HEADER.unpack(header)[-2:])
            end = start + member.compress_size
            yield _entry(file, member, start, member.compress_size, budget)


def _entries_by_headers(file: BinaryIO, size: int, budget: Budget) -> Iterator[ArchiveEntry]:
    """Yield the entries of a zip without a usable central directory, by searching for their local headers."""
    at = _next_header(file, 0, size)
    while at < size and not budget.exhausted:
        file.seek(at)
        header = file.read(_HEADER.size).ljust(_HEADER.size, b"\0")
        _, flags, method, time, date, crc, packed_size, _, name_length, extra_length = _HEADER.unpack(header)
        member = zipfile.ZipInfo(file.read(name_length).decode("cp437"))
        member.extra, member.flag_bits, member.compress_type, member.CRC = file.read(extra_length), flags, method, crc
        # Date and time are bit fields in the MS-DOS format, with years from 1980 and seconds in steps of two.
        member.date_time = ((date >> 9) + 1980, date >> 5 & 15, date & 31, time >> 11, time >> 5 & 63, time % 32 * 2)
        start = at + _HEADER.size + name_length + extra_length
        # If the stated size is missing or impossible, the data is taken to reach up to the next header.
        packed_size = 0 if flags & _IS_STREAMED or start + packed_size > size else packed_size
        next_header = _next_header(file, max(start + packed_size, at + 4), size)
        if name_length and start <= size:
            yield _entry(file, member, start, packed_size or next_header - start, budget)
        at = next_header


def _next_header(file: BinaryIO, at: int, size: int) -> int:
    """Return the offset of the next local header at or after `at`, or `size` if there is none."""
    length = 1 << 12  # The header is usually right at the start.
    while at < size:
        file.seek(at)
        window = file.read(length)
        found = window.find(LOCAL)
        if found >= 0:
            return at + found
        if len(window) < length:
            break
        # The windows overlap by three bytes, because the four magic bytes can span their boundary.
        at += len(window) - 3
        length = min(2 * length, PIECE)
    return size


def _entry(file: BinaryIO, member: zipfile.ZipInfo, start: int, length: int, budget: Budget) -> ArchiveEntry:
    """Return the entry for a member whose compressed data is the `length` bytes at offset `start`."""
    if _name(member).endswith("/"):
        return ArchiveEntry(_name(member), DIRECTORY)
    if member.flag_bits & _IS_ENCRYPTED:
        return _unreadable_entry(
            member, "the file is encrypted, so unpack it with its password and provide the directory"
        )
    method = member.compress_type
    if method and method not in _CODECS:
        problem = f"zip method {method} is not supported, so provide the files as a tar archive or a directory"
        return _unreadable_entry(member, problem)
    file.seek(start)
    tally = SizeAndHash()
    tally.counts = False
    packed = limit_to_section(stream_of_file(file, budget, tally, length=length), length)
    # Convert the header to the .lzma format, which lacks the four bytes of version and length, and ends with the size.
    if method and _CODECS[method] is LZMA:
        packed.unread(packed.read(9)[4:] + struct.pack("<Q", member.file_size or 0xFFFFFFFFFFFFFFFF))
    body = decompressed(packed, _CODECS[method], chains=False) if method else packed
    if member.create_system in _FROM_UNIX and stat.S_ISLNK(member.external_attr >> 16):
        return ArchiveEntry(_name(member), SYMLINK, _mtime(member), link=decode_name(body.read(budget.limits.name)))
    body = _with_checksum_test(body, packed, member)
    return ArchiveEntry(_name(member), FILE, _mtime(member), body=body, size=member.file_size)


def _unreadable_entry(member: zipfile.ZipInfo, problem: str) -> ArchiveEntry:
    return ArchiveEntry(_name(member), FILE, _mtime(member), problem=problem)


def _with_checksum_test(body: StreamReader, packed: StreamReader, member: zipfile.ZipInfo) -> StreamReader:
    """Return the body as a stream that verifies the checksum at its end.

    Faults of the compressed data are listed before those of the decompressed data.
    """
    faults = packed.faults if body is packed else []

    def pieces() -> Iterator[bytes]:
        crc = 0
        while piece := body.take():
            crc = zlib.crc32(piece, crc)
            yield piece
        if body is not packed:
            faults.extend((*packed.faults, *body.faults))
        # The local header of a streamed member has 0 in place of its checksum, which cannot be verified.
        if not faults and crc != member.CRC and (member.CRC or not member.flag_bits & _IS_STREAMED):
            faults.append(StreamFault("damaged: the content does not match the checksum"))

    return StreamReader(pieces(), faults, body.meter)


def _name(member: zipfile.ZipInfo) -> str:
    """Return a member's name, decoded as UTF-8 if possible even without that flag.

    Windows backslashes become slashes.
    """
    name = member.filename
    if not member.flag_bits & _IS_UTF8:
        with contextlib.suppress(UnicodeError):
            name = name.encode("cp437").decode("utf-8")
    return name.replace("\\", "/") if member.create_system in _FROM_WINDOWS and "/" not in name else name


def _mtime(member: zipfile.ZipInfo) -> float | None:
    """Return the time in the extended timestamp field, or otherwise the archiver's local time as if it were UTC."""
    extra = member.extra
    while len(extra) >= 4:
        kind, length = struct.unpack_from("<HH", extra)
        # 0x5455 is the extended timestamp field. Its first flag bit means that the modification time follows.
        if kind == 0x5455 and length >= 5 and len(extra) >= 9 and extra[4] & 1:
            return sane_mtime(struct.unpack_from("<l", extra, 5)[0])
        extra = extra[4 + length :]
    try:
        return sane_mtime(datetime(*member.date_time, tzinfo=UTC).timestamp())
    except ValueError:
        return None
