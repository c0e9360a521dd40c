"""Looks up guests, mount points and the health of thin pools in command output."""

from collections.abc import Iterator, Mapping

from pveforensics.index.by_node import remembered
from pveforensics.index.reported_guests import reported_guests
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot

GUEST_TYPES = {"qm_list": "vm", "pct_list": "ct"}

_HEALTH = slice(8, 9)  # This is the position of the health in the attributes that `lvs` prints.


def listed_guests(
    view: TimelineIndex, types: Mapping[str, str] = GUEST_TYPES
) -> Iterator[tuple[str, Snapshot, Mapping[str, str]]]:
    """Yield each guest in the command output of these kinds, with the output and the row that lists it."""
    for dump in view.dumps(*types):
        for row in dump.rows:
            yield f"{types[dump.kind]}:{row.get('vmid', '')}", dump, row
    yield from _reported_by_pvestatd(view)


@remembered
def _reported_by_pvestatd(view: TimelineIndex) -> list[tuple[str, Snapshot, Mapping[str, str]]]:
    """Return the last status of the guests that no list has, as in a plain bundle or when `qm list` timed out."""
    listed = {row.get("vmid") for dump in view.dumps(*GUEST_TYPES) for row in dump.rows}
    reports = reported_guests(view).items()
    return [(guest, dump, row) for (guest, _), (dump, row, _) in reports if row["vmid"] not in listed]


@remembered
def listed_as_running(view: TimelineIndex) -> Mapping[tuple[str, str], tuple[Snapshot, Mapping[str, str]]]:
    """Return the row that shows a guest running, by guest and node."""
    found = {}
    for dump in view.dumps("ha_status"):
        for row in dump.rows:
            # A node without quorum shows an outdated status.
            if row.get("status") == "started" and dump.fields.get("quorate") != "no":
                found[row.get("name", ""), view.resolve(row.get("node", ""))] = dump, row
    for guest, dump, row in listed_guests(view):
        if row.get("status") == "running":
            found[guest, dump.node] = dump, row
    return found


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
        # A copy that has lost its directory still has the name, and the file systems that nobody would select.
        has_its_name = any(line.path.rpartition("/")[2] == "mounts" for line in dump.evidence)
        is_whole_copy = has_its_name and {"/", "/proc"} <= set(map(mount_point_of, dump.rows))
        if (is_from_kernel or is_whole_copy) and "is_cut" not in dump.fields:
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
