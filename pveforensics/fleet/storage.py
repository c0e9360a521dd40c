"""The few operations that a run needs from the storage of its bundles and results.

A location is an absolute path or a URL, with `/` between its parts. Every operation raises OSError if it fails.
"""

import os
import shutil
import stat
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from pathlib import Path
from typing import Protocol

from msgspec import Struct

from pveforensics.common.disk import writing_atomically


class StoredFile(Struct, frozen=True):
    """A file with its size in bytes and its modification time in microseconds since the epoch, or 0 if unknown.

    `error` says why a file or directory could not be examined. It is listed anyway, so that the user hears of it.
    """

    location: str
    size: int = 0
    modified_us: int = 0
    error: str | None = None


class FleetStorage(Protocol):
    """A file system. `storage_choice.storage_for` returns the one that serves a location."""

    def list_files(self, location: str, skip: str | None = None) -> Iterator[StoredFile]:
        """Yield the file at `location`, or all files below it except those in the directory `skip`, in any order.

        No file is opened. Raises FileNotFoundError if nothing exists at `location`.
        """

    def read(self, location: str) -> bytes:
        """Return the content of a small file."""

    def local_copy(self, location: str, max_bytes: int) -> AbstractContextManager[str]:
        """Provide a local path with the content and the base name of a file. A copy ends with the block.

        Raises OSError with `errno.EFBIG` if more than `max_bytes` would have to be copied.
        """

    def write(self, location: str, data: bytes) -> None:
        """Create or replace a file and its directories. A reader sees the old or the new content, never a part."""

    def delete(self, location: str) -> None:
        """Remove a file, or a directory with its content. It is no error if nothing exists there."""

    def free_bytes(self, location: str) -> int | None:
        """Return the free space in an existing directory, or None if the storage does not report it."""


class LocalStorage:
    """The file system of this machine. What it creates is accessible to its owner alone."""

    def list_files(self, location: str, skip: str | None = None) -> Iterator[StoredFile]:
        """Yield the regular files. Links to files are followed, but links to directories are not, as they can loop."""
        status = Path(location).stat()
        if not stat.S_ISDIR(status.st_mode):
            yield _describe_file(location, status)
            return
        skipped = Path(skip).stat() if skip and Path(skip).is_dir() else None
        pending = [location]
        while pending:
            directory = pending.pop()
            try:
                if skipped and os.path.samestat(Path(directory).stat(), skipped):
                    continue
                with os.scandir(directory) as listing:
                    entries = list(listing)
            except OSError as error:
                yield StoredFile(directory, error=error.strerror or str(error))
                continue
            pending.extend(entry.path for entry in entries if entry.is_dir(follow_symlinks=False))
            yield from filter(None, map(_describe_entry, entries))

    def read(self, location: str) -> bytes:
        """Return the content of a small file."""
        return Path(location).read_bytes()

    @contextmanager
    def local_copy(self, location: str, max_bytes: int) -> Iterator[str]:  # noqa: ARG002 - Nothing is copied.
        """Provide the file itself."""
        yield location

    def write(self, location: str, data: bytes) -> None:
        """Write the file under a hidden name, and then rename it."""
        target = Path(location)
        make_private_directory(target.parent)
        with writing_atomically(target) as file:
            file.write(data)

    def delete(self, location: str) -> None:
        """Remove a file, or a directory with its content."""
        path = Path(location)
        with suppress(FileNotFoundError):
            if path.is_dir() and not path.is_symlink():
                shutil.rmtree(path)
            else:
                path.unlink()

    def free_bytes(self, location: str) -> int | None:
        """Return the free space of the file system."""
        return shutil.disk_usage(location).free


def make_private_directory(path: Path) -> None:
    """Create a directory and its missing parents with mode 0700."""
    if not path.is_dir():
        make_private_directory(path.parent)
        path.mkdir(mode=0o700, exist_ok=True)


def _describe_entry(entry: os.DirEntry[str]) -> StoredFile | None:
    """Return None for directories, and for pipes and devices, since reading them may never end."""
    try:
        status = entry.stat()
    except OSError as error:
        return StoredFile(entry.path, error=error.strerror or str(error))
    return _describe_file(entry.path, status) if stat.S_ISREG(status.st_mode) else None


def _describe_file(location: str, status: os.stat_result) -> StoredFile:
    error = None if stat.S_ISREG(status.st_mode) else "Not a regular file"
    return StoredFile(location, status.st_size, status.st_mtime_ns // 1000, error)
