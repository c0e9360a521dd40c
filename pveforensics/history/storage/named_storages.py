"""Finds the storages that a message means, which may name only their server, pool, volume group or type."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence

from pveforensics.common.grouping import only_name
from pveforensics.history.storage.storage_signs import (
    BACKUP_SERVER,
    WINDOWS_SHARE,
    StorageSign,
    name_of_thin_pool,
    pool_in_error,
)
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Storage, without_port
from pveforensics.timebase import SECOND, Instant

_TARGETS = ("iscsi", "iscsidirect")
_SAME_FILLING_US = 70 * SECOND
"""dmeventd reads each thin pool every 10 s, and the kernel logs a full one for the last time 60 s after it filled up."""


def storages_of_sign(view: TimelineIndex, node: str, sign: StorageSign, at: Instant | None) -> Sequence[str]:
    """Return the IDs of the node's storages that a sign is about, as far as the configuration shows them."""
    if sign.by == "id":
        return _storages_on_mount(view, node, sign.name, at) or [sign.name]
    ids = _find_storages(view, node, sign.by, sign.name, sign.kind, at)
    if not sign.export:
        return ids
    on_server = (storage for storage in setup_of(view).storages_on(node, at) if storage.id in ids)
    exports = {storage.id: storage.options.get("export", "").rstrip("/") for storage in on_server}
    return [name for name, export in exports.items() if export == sign.export.rstrip("/")] or ids


def _storages_on_mount(view: TimelineIndex, node: str, name: str, at: Instant | None) -> list[str]:
    """Return the storages whose directory is on a file system, which `df` names only by its mount point."""
    if not name.startswith("/"):
        return []
    users = setup_of(view).users_of(Resource(ResourceKind.MOUNT, name, node), at).or_else(())
    on_mount = [user.name for user in users if user.kind is ResourceKind.STORAGE]
    return on_mount or storages_with_path(view, node, name, at)


def storages_with_path(view: TimelineIndex, node: str, path: str, at: Instant | None) -> list[str]:
    """Return the directory storages that contain a path."""
    storages = (storage for storage in setup_of(view).storages_on(node, at) if storage.type == "dir")
    return [storage.id for storage in storages if f"{path}/".startswith(f"{storage.directory}/")]


def thin_pool_reported_with(view: TimelineIndex, node: str, number: str, at: Instant | None) -> str:
    """Return the pool that dmeventd reported as full when the kernel said so of a device number, or the empty text."""
    names = _names_of_full_devices(view, node).get((number, view.booted_us(node, at)), ()) if at else ()
    return only_name(names)


@remembered
def _names_of_full_devices(view: TimelineIndex, node: str) -> Mapping[tuple[str, int], set[str]]:
    """Return the possible names of each full device, by its number and boot. Each boot assigns the numbers again."""
    names = defaultdict(set)
    for at, warning in view.dated_events(node, "storage.thin_filling"):
        if not warning.fields.get("percent", "").startswith("100"):
            continue
        switches = view.events_between(node, at.us - _SAME_FILLING_US, at.us + _SAME_FILLING_US, "storage.thin_full")
        numbers = {switch.fields.get("dev", "") for _, switch in switches if switch.fields.get("mode") != "write"}
        if number := only_name(numbers - {""}):
            names[number, view.booted_us(node, at)].add(name_of_thin_pool(warning.fields["pool"]))
    return names


def path_of_mount(event: Event) -> str:
    """Return the path in a `storage.mount_changed` line. A unit that the web interface created names its storage."""
    return event.fields.get("path") or f"/mnt/pve/{event.fields['storage']}"


def unmounted_path(event: Event) -> str:
    """Return the path in a `filesystem.unmounted` or `storage.unmounted` line, which has it as the name of a unit."""
    unit = event.fields.get("path") or f"mnt-pve-{event.fields['mount']}"
    return "/" + unit.replace("-", "/").replace("\\x2d", "-")


def storages_mounted_by(view: TimelineIndex, event: Event) -> list[str]:
    """Return the IDs of the storages whose directory a `storage.mount_changed` line shows to be mounted."""
    return storages_of_mount(view, event) if event.fields["done"] == "Mounted" else []


def storages_of_mount(view: TimelineIndex, event: Event) -> list[str]:
    """Return the IDs of the storages whose directory a line about a mount names."""
    path = path_of_mount(event)
    storages = setup_of(view).storages_on(event.node, event.at)
    return [storage.id for storage in storages if path in (storage.required_mount_point, storage.directory)]


@remembered
def _find_storages(view: TimelineIndex, node: str, by: str, name: str, kind: str, at: Instant | None) -> list[str]:
    """Return the storages on a part. Without a usable name, as for an iSCSI session, a single storage must fit."""
    storages = setup_of(view).storages_on(node, at)
    if by == "thin" and not storages:
        return _listed_storage_on_pool(view, node, name)
    if by == "pool" and not storages:
        return _storages_that_missed_pool(view, node, name)
    is_device_number = by == "thin" and re.fullmatch(r"\d+:\d+", name)
    if name in (WINDOWS_SHARE, BACKUP_SERVER) or is_device_number:
        return _only_storage_of_type(storages, kind)
    if kind == "multipath":
        return _storages_on_multipath(view, node, name, storages, at)
    if by == "volume":
        # A RAID volume that has a name is usually named after the volume group on it.
        by, name = "vg", _name_of_raid_volume(view, node, name)
    if by == "session":
        return _with_disks_of_target(storages, _only_storage_of_type(storages, *_TARGETS))
    return _with_disks_of_target(
        storages, [storage.id for storage in storages if _lies_on(view, node, storage, by, name, at)]
    )


def _storages_that_missed_pool(view: TimelineIndex, node: str, pool: str) -> list[str]:
    """Return the storages whose activation failed with an error that names a ZFS pool."""
    errors = view.events_of(node, "storage.pool_missing")
    return sorted({error.fields["storage"] for error in errors if pool_in_error(error.fields["reason"]) == pool})


def _listed_storage_on_pool(view: TimelineIndex, node: str, pool: str) -> list[str]:
    """Return the thin storage in `pvesm status` that has the pool's usual name, or else the only full one."""
    rows = [row for dump in view.snapshots_of(node, "pvesm_status") for row in dump.rows if row["type"] == "lvmthin"]
    usual_names = ["local-lvm"] if pool == "pve/data" else pool.split("/")
    ids = {row["storage"] for row in rows if row["storage"] in usual_names}
    logged_pools = {event.fields.get("pool") for event in view.events_of(node, "storage.thin_filling")}
    if not ids and len(logged_pools) <= 1:
        ids = {row["storage"] for row in rows if row.get("percent", "").startswith("100")}
    return list(ids) if len(ids) == 1 else []


def _lies_on(view: TimelineIndex, node: str, storage: Storage, by: str, name: str, at: Instant | None) -> bool:
    """Return whether a storage has the server, ZFS pool, volume group or thin pool of this name."""
    if by == "server":
        parts = setup_of(view).needs_of(Resource(ResourceKind.STORAGE, storage.id, node), at).or_else(())
        hosts = (part.name for part in parts if part.kind in (ResourceKind.SERVER, ResourceKind.ROUTE))
        return not storage.base and without_port(name) in (*hosts, *map(without_port, storage.servers))
    pool = storage.options.get("pool", "")
    group = storage.options.get("vgname")
    names = {
        "pool": (pool, pool.partition("/")[0]),
        "vg": (group,),
        "thin": (storage.thin_pool, storage.options.get("thinpool"), group),
    }
    return bool(name) and name in names.get(by, ())


def _only_storage_of_type(storages: Sequence[Storage], *types: str) -> list[str]:
    """Return the ID of the storage of these types if there is exactly one, and otherwise an empty list."""
    ids = [storage.id for storage in storages if storage.type in types]
    return ids if len(ids) == 1 else []


def _storages_on_multipath(
    view: TimelineIndex, node: str, name: str, storages: Sequence[Storage], at: Instant | None
) -> list[str]:
    """Return the storages on a multipath device. Without `pvs`, the only shared LVM storage is on the only device."""
    users = setup_of(view).users_of(Resource(ResourceKind.DISK, f"mapper/{name}", node), at).or_else(())
    if ids := [user.name for user in users if user.kind is ResourceKind.STORAGE]:
        return ids
    shared = [storage.id for storage in storages if storage.type == "lvm" and storage.shared]
    return shared if len(shared) == len(_multipath_maps(view, node)) == 1 else []


def _with_disks_of_target(storages: Sequence[Storage], ids: list[str]) -> list[str]:
    """Replace a single iSCSI target with the only LVM storage on it, since that holds the guest disks."""
    groups = [storage.id for storage in storages if [storage.base] == ids]
    return groups if len(groups) == 1 else ids


@remembered
def _multipath_maps(view: TimelineIndex, node: str) -> frozenset[str]:
    return frozenset(event.fields["map"] for event in view.events_of(node, "storage.paths_remaining"))


def _name_of_raid_volume(view: TimelineIndex, node: str, label: str) -> str:
    """Return the name that the RAID controller lists for a label such as `volume 1/1`, or the empty text."""
    rows = (row for dump in view.snapshots_of(node, "raid_volumes") for row in dump.rows)
    return next((row["name"] for row in rows if f"volume {row['volume']}" == label), "")
