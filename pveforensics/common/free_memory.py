"""Returns freed memory to the operating system."""

import sys


def return_free_memory() -> None:
    """Make glibc give up the gaps in its heap. Python keeps small objects elsewhere, so they would stay unused."""
    has_read_long_logs = "numpy" in sys.modules  # Short ones leave too little to be worth the import of ctypes.
    if sys.platform != "linux" or not has_read_long_logs:
        return
    try:
        import ctypes  # noqa: PLC0415 - Some builds of Python lack it.

        ctypes.CDLL(None).malloc_trim(0)
    except (ImportError, OSError, AttributeError):
        return  # Other C libraries lack this function.
