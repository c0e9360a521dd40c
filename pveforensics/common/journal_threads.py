"""Reads the device from the name of the kernel thread that writes the journal of a file system."""

from pveforensics.common.lazy_pattern import LazyPattern

LONGEST_THREAD_NAME = 15
"""The kernel cuts a longer name (`TASK_COMM_LEN`), as in `jbd2/nvme0n1p3-` and `xfsaild/nvme0n1`."""

_JOURNAL_THREAD = LazyPattern(r"jbd2/(?P<ext4>\S+)-\d*|(?:jbd2|xfsaild)/(?P<bare>\S+)")


def device_of_journal_thread(thread: str) -> str:
    """Return as much of the device as the name has, or the empty text for another thread."""
    found = _JOURNAL_THREAD.fullmatch(thread)
    return (found["ext4"] or found["bare"]) if found else ""
