"""An entry of an archive or directory, before its name is checked and its content is identified."""

from collections.abc import Callable
from typing import TypeAlias

from msgspec import Struct

from pveforensics.bundle.stream import StreamReader

FILE, SYMLINK, HARDLINK, DIRECTORY, SPECIAL = "file", "symlink", "hard link", "directory", "device, pipe or socket"

NoteProblem: TypeAlias = Callable[..., None]
"""Records a problem of the archive itself. It takes the reason, and `damage=False` if no evidence is lost."""


class ArchiveEntry(Struct, frozen=True):
    """One entry. `body` is set for files, and `problem` explains why an entry cannot be read. `size` is as stated."""

    name: str
    kind: str
    mtime: float | None = None
    link: str = ""
    body: StreamReader | None = None
    problem: str = ""
    size: int = 0


def sane_mtime(seconds: float) -> float | None:
    """Return the modification time, or None if it is zero (as in reproducible archives) or implausible."""
    # The upper limit is the start of the year 3000.
    return seconds if 0 < seconds < 32_503_680_000 else None
