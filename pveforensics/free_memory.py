"""Returns freed memory to the operating system."""

import sys


def return_free_memory() -> None:
    """Make glibc give up the gaps in its heap. Python keeps small objects elsewhere, so they would stay unused."""
    if sys.platform != "linux":
        return
    try:
        import ctypes  # noqa: PLC0415 - Some builds of Python lack it.

        ctypes.CDLL(None).malloc_trim(0)
    except (ImportError, OSError, AttributeError):
        return  # Other C libraries lack this function.
