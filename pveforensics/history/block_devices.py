"""Resolves a disk, partition or device-mapper name to its mount points and storages, according to command output."""

import re
from collections.abc import Iterable, Mapping

from pveforensics.common.grouping import group_by_key
from pveforensics.history.by_node import remembered
from pveforensics.history.cluster_config import Storage
from pveforensics.history.timeline_index import TimelineIndex


def device_path(view: TimelineIndex, node: str, device: str) -> str:
    """Return the path under which mount tables list a kernel name, such as `/dev/mapper/pve-root` for `dm-1`."""
    name = _mapper_names(view, node).get(device)
    return f"/dev/mapper/{name}" if name else f"/dev/{device}"


def mount_points_of(view: TimelineIndex, node: str, device: str) -> list[str]:
    """Return the mount points of a device, of its partitions, and of the logical volumes that lie entirely on it."""
    path = device_path(view, node, device)
    # The device mapper doubles each hyphen within a name.
    groups = {group.replace("-", "--") for group in _volume_groups_on(view, node, path)}
    mounts = _devices_by_mount_point(view, node).items()
    return [mount for mount, source in mounts if _is_part_of(source, path) or _group_in(source) in groups]


def storages_on_device(view: TimelineIndex, node: str, device: str, storages: Iterable[Storage]) -> list[str]:
    """Return the IDs of those storages that cannot work without the device. ZFS and RAID report their own state."""
    groups = _volume_groups_on(view, node, device_path(view, node, device))
    mounts = mount_points_of(view, node, device)
    usable = (storage for storage in storages if storage.is_usable_on(node))
    return [
        storage.id
        for storage in usable
        if storage.options.get("vgname") in groups or _mount_point_of(view, node, storage) in mounts
    ]


def _mount_point_of(view: TimelineIndex, node: str, storage: Storage) -> str:
    """Return the mount point that holds the directory of a local storage, or the empty text."""
    path = storage.options.get("path", "")
    if not path or storage.type not in ("dir", "btrfs"):
        return ""
    above = (mount for mount in _devices_by_mount_point(view, node) if f"{path}/".startswith(f"{mount.rstrip('/')}/"))
    return max(above, key=len, default="")


def _is_part_of(source: str, path: str) -> bool:
    """Return whether `source` is the device at `path`, or one of its partitions or NVMe namespaces."""
    if source == path or path.startswith("/dev/mapper/"):
        return source == path
    suffix = r"(?:n\d+)?(?:p\d+)?" if path[-1].isdigit() else r"\d+"
    return source.startswith(path) and re.fullmatch(suffix, source.removeprefix(path)) is not None


def _group_in(source: str) -> str:
    """Return the volume group in a path such as `/dev/mapper/pve-root`, or the empty text."""
    found = re.match(r"/dev/mapper/((?:[^-]|--)+)-[^-]", source)
    return found[1] if found else ""


def _volume_groups_on(view: TimelineIndex, node: str, path: str) -> set[str]:
    """Return the volume groups that have no other device. In any other group, a volume may be unaffected."""
    rows = (row for dump in view.snapshots_of(node, "pvs") for row in dump.rows)
    members = group_by_key((row["vg"], row.get("device", "")) for row in rows)
    return {group for group, sources in members.items() if all(_is_part_of(source, path) for source in sources)}


@remembered
def _devices_by_mount_point(view: TimelineIndex, node: str) -> Mapping[str, str]:
    rows = (row for dump in view.snapshots_of(node, "mounts", "df") for row in dump.rows)
    # An entry of fstab such as `UUID=...` does not show the device, and must not hide a line that does.
    return {row["mount"].rstrip("/") or "/": row["device"] for row in rows if "=" not in row["device"]}


@remembered
def _mapper_names(view: TimelineIndex, node: str) -> Mapping[str, str]:
    """Return the name of each device-mapper device by its kernel name, which has its minor number."""
    rows = (row for dump in view.snapshots_of(node, "lsblk") for row in dump.rows)
    return {f"dm-{row['minor']}": row["name"] for row in rows}
