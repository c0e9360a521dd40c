"""Walks a directory in sorted order. Links are not followed, and pipes, sockets and devices are never opened."""

import contextlib
import errno
import os
import stat
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO

from pveforensics.bundle.entry import DIRECTORY, FILE, SPECIAL, SYMLINK, ArchiveEntry, NoteProblem, sane_mtime
from pveforensics.bundle.limits import Budget, ExpansionMeter
from pveforensics.bundle.names import name_of_file
from pveforensics.bundle.progress import FilePosition
from pveforensics.bundle.stream import PIECE, SizeAndHash, StreamFault, StreamReader


def stream_of_file(
    file: BinaryIO,
    budget: Budget,
    tally: SizeAndHash,
    *,
    at_random: bool = True,
    length: int = sys.maxsize,
    path: Path | None = None,
) -> StreamReader:
    """Return the next `length` bytes of an open file as a counted stream. A read error ends it with a fault.

    `at_random` must be False for a pipe, which is not seekable. A file whose size is stated is read only to that size,
    because a log can be written faster than it is read. If the file's `path` is given, its bytes count as progress.
    """
    faults: list[StreamFault] = []
    length = tally.stated or length

    def pieces() -> Iterator[bytes]:
        try:
            while piece := file.read(min(PIECE, length - tally.size)):
                tally.add(piece)
                if path is not None:
                    budget.progress.advance(FilePosition(str(path), tally.size))
                yield piece
            if tally.stated and (change := _describe_change(os.fstat(file.fileno()).st_size, tally)):
                tally.has_changed = True
                faults.append(StreamFault(change))
        except (OSError, ValueError) as error:
            faults.append(
                StreamFault(f"cannot be read at byte {tally.size:,}: {getattr(error, 'strerror', None) or error}")
            )

    return StreamReader(pieces(), faults, ExpansionMeter(budget), file if at_random else None, tally)


def _describe_change(size_now: int, tally: SizeAndHash) -> str:
    """Return how a file changed while it was read, or an empty string.

    A file that merely has fewer bytes than it states, as in /sys, has not changed.
    """
    if size_now > tally.stated:
        return f"the file grew while it was read, so only its first {tally.size:,} bytes were analyzed"
    if size_now < tally.stated and tally.size < tally.stated:
        return f"the file shrank while it was read, so only {tally.size:,} of {tally.stated:,} bytes were analyzed"
    return ""


@contextlib.contextmanager
def open_regular_file(path: Path) -> Iterator[BinaryIO]:
    """Open a regular file without buffering. Raises OSError.

    This does not block if the file has been replaced with a pipe.
    """
    # Each operating system has only some of these flags.
    safe_flags = sum(getattr(os, name, 0) for name in ("O_NONBLOCK", "O_CLOEXEC", "O_NOFOLLOW", "O_BINARY"))
    with os.fdopen(os.open(path, os.O_RDONLY | safe_flags), "rb", buffering=0) as file:
        if not stat.S_ISREG(os.fstat(file.fileno()).st_mode):
            raise OSError(errno.EINVAL, "not a regular file")
        yield file


@contextlib.contextmanager
def open_file_stream(path: Path, budget: Budget, tally: SizeAndHash) -> Iterator[StreamReader]:
    """Open a regular file as a stream, and count it to its end on exit. Raises OSError."""
    with open_regular_file(path) as file:
        reader = stream_of_file(file, budget, tally, path=path)
        yield reader
        if not tally.is_left and not budget.exhausted:
            reader.skip(max(budget.limits.member - reader.position, 0))


def walk_folder(root: str, budget: Budget, hashes: dict[str, SizeAndHash], note: NoteProblem) -> Iterator[ArchiveEntry]:
    """Yield the entries below a directory, sorted by path.

    A file's size and SHA-256 in `hashes` are complete once the next entry is requested.
    """
    waiting = [""]
    while waiting:
        relative = waiting.pop()
        path = Path(root, relative) if relative else Path(root)
        try:
            info = path.lstat() if relative else path.stat()
            if stat.S_ISDIR(info.st_mode):
                names = sorted((item.name for item in path.iterdir()), reverse=True)
                waiting.extend(f"{relative}/{name}" if relative else name for name in names)
                if relative:
                    yield ArchiveEntry(name_of_file(relative), DIRECTORY)
            elif stat.S_ISLNK(info.st_mode):
                yield _link(root, path, relative, info)
            elif stat.S_ISREG(info.st_mode):
                tally = SizeAndHash(str(path), info.st_size)
                with open_file_stream(path, budget, tally) as reader:
                    hashes[name_of_file(relative)] = tally
                    yield ArchiveEntry(name_of_file(relative), FILE, sane_mtime(info.st_mtime), body=reader)
            else:
                yield ArchiveEntry(name_of_file(relative), SPECIAL)
        except OSError as error:
            reason = f"cannot be read: {error.strerror or error}"
            if relative:
                yield ArchiveEntry(name_of_file(relative), FILE, problem=reason)
            else:
                note(reason)


def _link(root: str, path: Path, relative: str, info: os.stat_result) -> ArchiveEntry:
    """Return the entry of a symbolic link, with a note if it points to a file outside the directory."""
    target = str(path.readlink())
    problem = ""
    with contextlib.suppress(OSError, ValueError, RuntimeError):
        inside = path.resolve().is_relative_to(Path(root).resolve())
        # The link etc/localtime is expected to point outside, and only the name of its target is needed.
        if not inside and path.is_file() and not relative.endswith("etc/localtime"):
            problem = "note: this symbolic link points outside the directory and was not followed"
    return ArchiveEntry(
        name_of_file(relative), SYMLINK, sane_mtime(info.st_mtime), link=name_of_file(target), problem=problem
    )
