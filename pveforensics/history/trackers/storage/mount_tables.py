"""Compares the storages with the kernel's mount table, which is current while pvestatd lags by up to 10 s."""

from collections.abc import Mapping

from pveforensics.history.by_node import remembered
from pveforensics.history.options import is_set
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Snapshot


def required_mount_point(options: Mapping[str, str]) -> str:
    """Return the path that the `is_mountpoint` option of a storage requires to be mounted, or the empty text."""
    if not is_set(options, "is_mountpoint"):
        return ""
    value = options["is_mountpoint"]
    return (value if value.startswith("/") else options.get("path", "")).rstrip("/")


def mount_table(view: TimelineIndex, node: str) -> Snapshot | None:
    """Return the node's complete mount table. Neither fstab nor a pasted excerpt shows what is mounted."""
    for dump in reversed(view.snapshots_of(node, "mounts")):
        is_from_kernel = any(line.path.endswith("proc/self/mounts") for line in dump.evidence)
        if is_from_kernel and "is_cut" not in dump.fields:
            return dump
    return None


def is_unmounted(view: TimelineIndex, table: Snapshot, path: str) -> bool:
    """Return whether the table lacks a mount point that another node has. Any other path may be a symbolic link."""
    return path in _mount_points(view) and all(row["mount"] != path for row in table.rows)


@remembered
def _mount_points(view: TimelineIndex) -> frozenset[str]:
    tables = filter(None, (mount_table(view, dump.node) for dump in view.dumps("mounts")))
    return frozenset(row["mount"] for table in tables for row in table.rows)
