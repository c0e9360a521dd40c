"""Looks up mount points and the health of thin pools in command output."""

from collections.abc import Mapping

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot

_HEALTH = slice(8, 9)  # This is the position of the health in the attributes that `lvs` prints.


def thin_pool_fault(row: Mapping[str, str]) -> str:
    """Return `full`, `metadata`, `readonly` or `damaged` for the row of a thin pool in `lvs`, or the empty text."""
    data_percent, metadata_percent, *_ = (*row.get("rest", "").split(), "", "")
    if metadata_percent.startswith("100"):
        return "metadata"
    if data_percent.startswith("100"):
        return "full"
    return {"D": "full", "M": "readonly", "F": "damaged"}.get(row["attr"][_HEALTH], "")


@remembered
def mount_table(view: TimelineIndex, node: str) -> Snapshot | None:
    """Return the node's complete mount table. Neither fstab nor a pasted excerpt shows what is mounted."""
    for dump in reversed(view.snapshots_of(node, "mounts")):
        is_from_kernel = any(line.path.endswith("proc/self/mounts") for line in dump.evidence)
        if is_from_kernel and "is_cut" not in dump.fields:
            return dump
    return None


def mount_point_of(row: Mapping[str, str]) -> str:
    """Return the path in a row of a mount table."""
    return row["mount"].replace("\\040", " ").rstrip("/") or "/"


@remembered
def _mount_points(view: TimelineIndex, node: str) -> frozenset[str]:
    table = mount_table(view, node)
    return frozenset(map(mount_point_of, table.rows if table else ()))


def is_unmounted(view: TimelineIndex, node: str, path: str) -> bool:
    """Return whether a node lacks a mount point that another node has. Any other path may be a symbolic link."""
    is_absent = mount_table(view, node) is not None and path not in _mount_points(view, node)
    return is_absent and any(path in _mount_points(view, other) for other in view.nodes)
