"""Readers of the lists of cluster locks and guest lock files.

A held lock is no fault, because every task takes one. The snapshots only add to a finding about a lock timeout.
"""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

CLUSTER, FILES = "cluster_lock", "lock_file"

_DIRECTORY = LazyPattern(
    r"^d[rwx-]{9} +\d+ root +www-data +0 \d{4}-\d\d-\d\d [\d:.]+ [+-]\d{4} (?:/etc/pve/priv/lock/)?"
    r"(?P<name>ha_manager_lock|ha_agent_\S+_lock|(?:storage|file|domain|firewall|acme)-\S+|authkey)$",
    re.ASCII,
)
_FILE = LazyPattern(r"^(?P<device>\d{1,20}) (?P<inode>\d{1,20}) run/lock/(?P<name>\S+)$", re.ASCII)
_HOLDER = LazyPattern(
    r"^\d+: FLOCK +ADVISORY +(?:READ|WRITE) +(?P<pid>[1-9]\d*)"
    r" (?P<major>[0-9a-f]{2,3}):(?P<minor>[0-9a-f]{2,5}):(?P<inode>\d+) ",
    re.ASCII,
)
"""A line of /proc/locks. The line of a waiting process has an arrow before FLOCK and does not match."""


def read_cluster_locks(page: DocumentPage) -> DocumentReading:
    """Return a snapshot with the `lock` for each directory in /etc/pve/priv/lock, which exists until it is released."""
    output = CommandOutput(page)
    for text in output.printed():
        if found := _DIRECTORY.match(text):
            output.begin(lock=found["name"])
    return output.reading(CLUSTER)


def read_lock_files(page: DocumentPage) -> DocumentReading:
    """Return a snapshot with the holder's `pid` and the file's `paths` for each lock file that is currently locked.

    The page lists the lock files with their device and inode, followed by /proc/locks. A lock file remains after its
    release, so it counts only if /proc/locks has the same device and inode. If no file is locked, the result is one
    snapshot without fields.
    """
    output = CommandOutput(page)
    names: dict[tuple[int, str], str] = {}
    for text in output.printed():
        if found := _FILE.match(text):
            names[int(found["device"]), found["inode"]] = found["name"]
        elif (found := _HOLDER.match(text)) and (name := names.get((_device(found), found["inode"]))):
            output.begin(pid=found["pid"], paths=f"/run/lock/{name} /var/lock/{name}")
    if not output.dumps:
        output.begin()
    return output.reading(FILES)


def _device(holder: re.Match[str]) -> int:
    """Return the device number as Linux encodes it. `os.makedev` would use the encoding of the analyzing system."""
    major, minor = int(holder["major"], 16), int(holder["minor"], 16)
    return (minor & 0xFF) | (major << 8) | (minor >> 8 << 20)


READERS = (
    DocumentReader(CLUSTER, score_by_lines(_DIRECTORY), read_cluster_locks, pasted=True),
    DocumentReader(FILES, score_by_lines(_FILE), read_lock_files),
)
