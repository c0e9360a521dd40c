"""Private files, locks, and writes that survive a crash or a power failure."""

import errno
import os
import shutil
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO, Any, BinaryIO

from pveforensics.common.interrupts import cleaning_up
from pveforensics.errors import UsageError


def hidden_name(path: Path) -> Path:
    """Return an unused name next to a file. It is shortened, so that it cannot exceed the length limit of a name."""
    return path.with_name(f".{path.name[:40]}.{os.urandom(6).hex()}")


def create_private(path: Path) -> BinaryIO:
    """Create and open a file that only its owner can read."""
    return open(path, "x+b", opener=lambda name, flags: os.open(name, flags, 0o600))


def sync_path(path: Path) -> None:
    """Wait until a file's content or a directory's entries are on the disk."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def sync_tree(directory: Path) -> None:
    """Wait until a directory and everything in it is on the disk."""
    for path in (*directory.rglob("*"), directory):
        sync_path(path)


@contextmanager
def writing_atomically(path: Path, publish: Callable[[Path, Path], object] = os.replace) -> Iterator[BinaryIO]:
    """Provide a hidden, private file. If the block succeeds, it is synced, and `publish` gives it the name `path`."""
    temporary = hidden_name(path)
    with cleaning_up(lambda: temporary.unlink(missing_ok=True)):
        with create_private(temporary) as file:
            yield file
            file.flush()
            os.fsync(file.fileno())  # After a power loss, a later run would trust an empty file.
        publish(temporary, path)


def replace_file(path: Path, data: bytes) -> None:
    """Write a small file that only its owner can read, and wait until its name is on the disk too."""
    with writing_atomically(path) as file:
        file.write(data)
    sync_path(path.parent)


def try_lock(file: IO[Any]) -> bool:
    """Lock an open file, or return False if another process has. The kernel releases it however the process ends."""
    assert sys.platform != "win32"  # The commands that need a lock refuse to start there.
    import fcntl  # noqa: PLC0415 - Windows lacks it.

    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def free_bytes(directory: Path) -> int:
    """Return the space that is available on the file system of a directory."""
    return shutil.disk_usage(directory).free


def is_disk_full(error: BaseException | None) -> bool:
    """Return whether an error was caused by a full disk or an exhausted quota."""
    return isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT)


@contextmanager
def naming_failures(path: str) -> Iterator[None]:
    """Turn an error of the operating system into one line that names the output."""
    try:
        yield
    except OSError as error:
        raise UsageError(f"Cannot write {path}: {error.strerror or error}") from error
