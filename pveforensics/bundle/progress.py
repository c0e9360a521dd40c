"""Counts how many bytes of the inputs have been read, for a progress bar."""

import contextlib
import os
import stat
from collections.abc import Callable
from pathlib import Path
from typing import TypeAlias

from msgspec import Struct

ShowBytes: TypeAlias = Callable[[int, int | None], None]
"""Receives the number of bytes read and their total, which is None if an input is a pipe."""


class FilePosition(Struct, frozen=True):
    """The number of bytes that have been read from the start of a file on disk or a pipe."""

    file: str
    position: int


class InputProgress:
    """Adds up the furthest position in each file, so that bytes that are read twice count once."""

    def __init__(self, show: ShowBytes | None = None, total: int | None = None) -> None:
        self._show = show
        self._total = total
        self._done = 0
        self._positions: dict[str, int] = {}
        self._send: Callable[[FilePosition], None] | None = None

    def redirect(self, send: Callable[[FilePosition], None]) -> None:
        """Pass all further positions to `send`. A worker does this, because only its parent may draw."""
        self._send = send

    def advance(self, reached: FilePosition) -> None:
        """Record that a file has been read up to a position."""
        if self._show is None:
            return
        if self._send is not None:
            self._send(reached)
            return
        gained = reached.position - self._positions.get(reached.file, 0)
        if gained > 0:
            self._positions[reached.file] = reached.position
            self._done += gained
            # The first bytes of a file that is then read in parts can count twice.
            self._show(min(self._done, self._total or self._done), self._total)


def size_on_disk(path: str) -> int | None:
    """Return the size of a file or of all regular files below a directory, or None for a pipe."""
    try:
        info = Path(path).stat()
    except OSError:
        return 0
    if stat.S_ISDIR(info.st_mode):
        return _size_of_directory(path)
    return info.st_size if stat.S_ISREG(info.st_mode) else None


def _size_of_directory(root: str) -> int:
    """Return the size of the regular files below a directory. Links and unreadable entries do not count."""
    size = 0
    waiting = [root]
    while waiting:
        with contextlib.suppress(OSError), os.scandir(waiting.pop()) as entries:
            for entry in entries:
                if entry.is_dir(follow_symlinks=False):
                    waiting.append(entry.path)
                elif entry.is_file(follow_symlinks=False):
                    size += entry.stat().st_size
    return size
