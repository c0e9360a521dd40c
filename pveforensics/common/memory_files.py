"""Files in memory, which need no free disk space. Only Linux has them."""

import os
from typing import BinaryIO

_CLOSE_ON_EXEC = 1


def open_memory_file(name: str) -> BinaryIO:
    """Open an empty file for writing and reading. Raises OSError if the system forbids such files."""
    return os.fdopen(_create(name), "w+b")


def _create(name: str) -> int:
    if hasattr(os, "memfd_create"):
        return os.memfd_create(name)
    # Portable builds of Python lack that function, because they are compiled against a glibc from before 2.27.
    import ctypes  # noqa: PLC0415 - Some other builds lack this module.

    descriptor: int = ctypes.CDLL(None, use_errno=True).memfd_create(name.encode(), _CLOSE_ON_EXEC)
    if descriptor < 0:
        number = ctypes.get_errno()
        raise OSError(number, os.strerror(number))
    return descriptor
