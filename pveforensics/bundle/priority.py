"""Selects the files that are still read when a bundle has too many files. Logs take priority over small files."""

import re

from pveforensics.bundle.compression import codec_of
from pveforensics.bundle.entry import ArchiveEntry
from pveforensics.common.lazy_pattern import LazyPattern

SMALL = 1 << 16
"""A file of fewer bytes is a small file."""

_TASK_LOG = LazyPattern(r"(?:^|/)(?:tasks/[0-9A-F]/|UPID[:_][^/]*$)")
_IMPORTANT_NAME = LazyPattern(
    r"(?:^|/)(?:etc|commands)/"
    r"|(?:syslog|messages|journal|dmesg|corosync|kern|daemon|pvereport|wtmp|config\.db)[^/]*$"
    r"|\.(?:tar|zip)$",
    re.IGNORECASE,
)
_STAMPED_LINE = re.compile(rb"^.{0,40}\d\d:\d\d:\d\d\S* (?:\S+ ){1,2}(?:kernel|[\w.-]+\[\d+\]): ", re.MULTILINE)


def goes_first(entry: ArchiveEntry) -> bool:
    """Return whether an entry is a log, an archive, a configuration file or a large file, and not a task log."""
    if entry.body is None or _TASK_LOG.search(entry.name):
        return False
    head = entry.body.peek(SMALL)
    if not head:
        return False
    is_named = _IMPORTANT_NAME.search(entry.name) is not None
    return is_named or len(head) >= SMALL or codec_of(head) is not None or _STAMPED_LINE.search(head) is not None
