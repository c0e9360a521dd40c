"""Reads from a log line or from command output which storage is offline, slow, degraded, full or online again."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.sizes import read_size
from pveforensics.index.by_node import first_field
from pveforensics.index.command_outputs import thin_pool_fault
from pveforensics.index.evidence import distinct_lines, line_of_field, lines_of_rows
from pveforensics.index.meanings import meaning_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Snapshot, join_names
from pveforensics.resources import read_table
from pveforensics.rulepack.errors import look_up_error, what_error_means
from pveforensics.rulepack.reasons import unwrap_reason


class StorageSign(NamedTuple):
    """The state of a storage as one line or one command output shows it.

    `name` is a storage ID if `by` is `id`. Otherwise it is the server, pool, device or session that the line names.
    `state` is `offline`, `slow`, `degraded` or `full`, and empty for a recovery. `source` is who noticed it: `kernel`,
    `daemon`, `zed`, `tool` or `dump`.

    `how` refines the state: `suspended` or `missing` for a pool, `disk` if a single disk slows it, or the reason why a
    server refuses access. `devices` are the failed or slow devices of a pool. `unusable` names the failed or missing
    devices that `zpool status` lists. `how` is `device_event` if zed reports a device fault, which leaves
    the state of the pool open, and `stalled` if the journal of the storage's file system hangs. It is
    `not_activated` if a ZFS storage could not be activated, and nothing shows a fault of its pool.
    """

    name: str = ""
    by: str = ""
    kind: str = ""
    state: str = ""
    source: str = "daemon"
    how: str = ""
    devices: str = ""
    unusable: str = ""
    error: str = ""
    """The message with which a server refused access, or which says why a storage was not activated."""
    export: str = ""
    """The NFS export that could not be mounted. The other exports of its server may work."""
    pool: str = ""
    """The ZFS pool that the error of a storage names."""
    thread: str = ""
    """The kernel thread that hung."""
    is_pool_imported: bool | None = None
    """Whether the activation of a ZFS storage was past the import when it failed. It is None for other signs."""


WINDOWS_SHARE = "a Windows share"
"""The name for an SMB share whose server no line names."""
BACKUP_SERVER = "backup-server"
"""Likewise for a Proxmox Backup Server."""

_TABLE = read_table(__file__, "storage_signs.toml")
_FIXED_SIGNS = {kind: (row.pop("fields", ""), StorageSign(**row)) for kind, row in _TABLE["signs"].items()}
"""The events that always mean the same: the fields that may name the storage, and the sign with a default name."""
WAITS: Mapping[str, str] = _TABLE["waits"]
"""The name for what is waiting for a storage, by the kind of event that shows it."""


REFUSALS = frozenset(
    {"expired", "account", "login", "export", "permission", "stale", "no_share", "no_datastore", "rejected"}
)
"""The meanings of errors with which a server that responds turns a request down."""
_ON_SERVER = ("nfs", "cifs", "pbs", "iscsi")
_THIN_FAULTS = {"thin_inactive": "inactive", "thin_damaged": "damaged"}

_MOUNT = LazyPattern(
    r"(?://(?P<smb>[\w.-]+)/|(?P<nfs>[\w.-]+|\[[0-9a-f:]+\]):(?P<export>/[\w./-]*)|/mnt/pve/(?P<id>[A-Za-z][\w.-]*))"
)
_PATH_ON_STORAGE = LazyPattern(r"/mnt/pve/(?P<id>[A-Za-z][\w.-]*)")
_UNREACHABLE = LazyPattern(r"connect|timed? ?out|unreachable|refused|no route", re.IGNORECASE)
_NO_POOL = LazyPattern(r"cannot (?:open|import) '(?P<pool>[^'/\s]+)[^']*'")
_COMMAND_NOT_RUN = LazyPattern(r"open3: |failed to execute")
_FAILED_ZFS_MOUNT = LazyPattern(r"cannot mount '|'zfs mount ")
_THIN_POOL = LazyPattern(r"(?P<vg>(?:[^-]|--)+)-(?P<lv>(?:[^-]|--)+)(?:-tpool)?")
_NOT_ONLINE = LazyPattern(r"storage '(?P<id>[^']+)' is not online")


def read_storage_sign(event: Event) -> StorageSign | None:
    """Return what the event shows about a storage of this node, or None if it shows nothing."""
    text = event.text
    if event.kind in _FIXED_SIGNS:
        names, sign = _FIXED_SIGNS[event.kind]
        found: StorageSign | None = sign._replace(name=first_field(event, *names.split()) or sign.name)
    else:
        found = _READERS[event.kind](event) if event.kind in _READERS else None
    if found is None or found.kind not in _ON_SERVER or found.how:
        return found
    # A server that refuses access, as for a wrong password, is reachable, so the sign records that reason.
    message = text.partition("]: ")[2] or text.partition(" kernel: ")[2] or text
    means = what_error_means(message)
    return found._replace(how=means, error=unwrap_reason(message)) if means in REFUSALS else found


def _offline_by_id(storage: str, kind: str = "") -> StorageSign:
    return StorageSign(name=storage, by="id", kind=kind, state="offline")


def _offline_server(server: str, kind: str) -> StorageSign:
    return StorageSign(name=server, by="server", kind=kind, state="offline")


def _offline_thin_pool(pool: str, how: str, source: str) -> StorageSign:
    return StorageSign(name=pool, by="thin", kind="lvmthin", state="offline", source=source, how=how)


def _offline_volume_group(group: str, how: str, source: str) -> StorageSign:
    return StorageSign(name=group, by="vg", kind="lvm", state="offline", source=source, how=how)


def _degraded_array(array: str, source: str, devices: str = "") -> StorageSign:
    return StorageSign(name=array, by="array", kind="raid", state="degraded", source=source, devices=devices)


def _zfs_pool(pool: str, state: str, source: str, how: str = "", devices: str = "") -> StorageSign:
    return StorageSign(name=pool, by="pool", kind="zfs", state=state, source=source, how=how, devices=devices)


def _multipath_device(name: str, state: str, source: str, paths: str = "") -> StorageSign:
    return StorageSign(name=name, by="device", kind="multipath", state=state, source=source, devices=paths)


def _read_wrapped_error(event: Event) -> StorageSign | None:
    """Return the fault of a thin pool that the error of an operation on it states."""
    known = look_up_error(event.fields.get("reason", ""))
    if known is None or known.meaning.means not in _THIN_FAULTS:
        return None
    return _offline_thin_pool(known.fields["pool"], _THIN_FAULTS[known.meaning.means], "daemon")


def _read_file_on_share(event: Event) -> StorageSign | None:
    """Return the storage that is full or has a stale NFS handle, if the error names a file below /mnt/pve."""
    found = _PATH_ON_STORAGE.search(event.text)
    if found is None:
        return None
    kind, state = ("", "full") if event.kind == "host.disk_full" else ("nfs", "offline")
    return StorageSign(name=found["id"].rstrip("."), by="id", kind=kind, state=state)


def _read_failed_mount(event: Event) -> StorageSign | None:
    """Return the storage, or else the NFS or SMB server, that a failed mount names."""
    reason = event.fields.get("reason", "")
    is_mount = (event.fields.get("what") or "mount") == "mount"
    if is_mount and (found := _MOUNT.search(reason)):
        if found["id"]:
            return _offline_by_id(found["id"])
        server = _offline_server(found["smb"] or found["nfs"], "cifs" if found["smb"] else "nfs")
        return server._replace(export=found["export"] or "")
    # The errors of mount.cifs name no share.
    return _offline_server(WINDOWS_SHARE, "cifs") if reason.startswith("mount error(") else None


def _read_backup_server_error(event: Event) -> StorageSign | None:
    """Return the Proxmox Backup Server storage that failed, under a generic name if the line has none."""
    if "Datastore.Prune" in event.fields.get("reason", ""):
        return None  # The storage works for everything but the removal of backups.
    name = event.fields.get("storage")
    return _offline_by_id(name, "pbs") if name else _offline_server(BACKUP_SERVER, "pbs")


def _read_rbd_error(event: Event) -> StorageSign | None:
    """Return Ceph as offline if an RBD command could not reach it."""
    is_unreachable = _UNREACHABLE.search(event.fields.get("reason", ""))
    return _offline_server("rbd", "ceph") if is_unreachable else None


def _read_iscsi_session(event: Event) -> StorageSign | None:
    """Return the loss or the recovery of an iSCSI session, which the kernel names only by its number."""
    session = first_field(event, "conn", "session").partition(":")[0]
    if not session:
        return None
    state = "" if event.kind == "storage.iscsi_up" else "offline"
    return StorageSign(name=f"iscsi-session{session}", by="session", kind="iscsi", state=state, source="kernel")


def _read_lock_error(event: Event) -> StorageSign | None:
    """Return the storage whose outage or broken thin pool made a locked operation fail."""
    if found := _NOT_ONLINE.search(event.fields.get("reason", "")):
        return _offline_by_id(found["id"])
    return _read_wrapped_error(event)


def _read_command_timeout(event: Event) -> StorageSign | None:
    """Return a type of storage as slow if one of its command-line tools timed out."""
    if event.fields.get("reason") != "got timeout":
        return None
    tool = meaning_of("tool", event.fields.get("command", ""))
    return StorageSign(name=tool, by="tool", kind=tool, state="slow", source="tool") if tool else None


def _read_hung_task(event: Event) -> StorageSign | None:
    """Return a type of storage as slow if the kernel reports one of its threads as hung."""
    thread = event.fields.get("comm", "")
    kind = meaning_of("task", thread)
    if not kind:
        return None
    name = {"dir": "local disks", "nfs": "network storage"}.get(kind, kind)
    return StorageSign(name=name, by="tool", kind=kind, state="slow", source="kernel", thread=thread)


def _read_zfs_error(event: Event) -> StorageSign | None:
    """Return the ZFS pool that a command could not open because it is suspended or missing."""
    text = event.text
    found = _NO_POOL.search(text)
    if found is None or not ("pool I/O is currently suspended" in text or "no such pool" in text):
        return None
    return _zfs_pool(found["pool"], "offline", "daemon", how="suspended" if "suspended" in text else "missing")


def _read_failed_activation(event: Event) -> StorageSign:
    """Return the storage that could not be activated. A command that could not be run shows nothing about its pool.

    Proxmox VE first imports the pool, and then runs `zfs mount -a` (pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm).
    """
    sign = _offline_by_id(event.fields.get("storage", ""))
    reason = event.fields.get("reason", "")
    error = event.text.partition("]: ")[2] or event.text
    if _COMMAND_NOT_RUN.search(reason):
        return sign._replace(how="not_activated", error=error)
    if _FAILED_ZFS_MOUNT.search(reason):
        return sign._replace(how="not_activated", error=error, is_pool_imported=True)
    pool = pool_in_error(reason)
    return sign._replace(kind="zfspool" if pool else "", pool=pool, is_pool_imported=False)


def pool_in_error(error: str) -> str:
    """Return the ZFS pool that could not be opened or imported, or an empty string."""
    found = _NO_POOL.search(error)
    return found["pool"] if found else ""


def _read_remaining_paths(event: Event) -> StorageSign:
    """Return a multipath device as offline if no path remains, and otherwise as online."""
    state = "offline" if event.fields.get("count") in (None, "0") else ""
    return _multipath_device(event.fields.get("map", ""), state, "daemon")


def _read_failed_path(event: Event) -> StorageSign | None:
    """Return the multipath device that lost a path."""
    name = first_field(event, "map", "map2")
    # The kernel names some devices only by a number, which matches no other line.
    if not name or name[0].isdigit():
        return None
    return _multipath_device(name, "degraded", "daemon", first_field(event, "path", "path2"))


def _read_raid_event(event: Event) -> StorageSign | None:
    """Return the controller volume that went offline or the array that lost a disk; None if the array is complete."""
    fields = event.fields
    if fields.get("what") == "OFFLINE" and "/" in fields.get("disk", ""):
        return _lost_volume(fields["disk"], "kernel")
    # `left` is the number of working disks, and `of` the number that the array should have.
    if fields.get("left") and fields["left"] == fields.get("of"):
        return None
    array = (first_field(event, "array", "array2") or "RAID").rpartition("/")[2]
    disk = first_field(event, "disk", "disk2").rpartition("/")[2]
    return _degraded_array(array, "kernel", disk)


def _read_volume_group(event: Event) -> StorageSign | None:
    """Return the LVM volume group that lacks a disk, exists twice or is full."""
    name = first_field(event, "vg", "vg2", "vg3", "volume").partition("/")[0] or "LVM"
    if event.kind != "storage.full":
        return _offline_volume_group(name, "twice" if event.kind == "storage.vg_twice" else "incomplete", "kernel")
    full = StorageSign(name=name, by="vg", kind="lvm", state="full", source="kernel", how="full")
    return full if event.fields.get("vg") else None


def _lost_volume(number: str, source: str) -> StorageSign:
    """Return the sign of a RAID controller volume that lost too many disks.

    The log writes `01/1` for the volume that the controller's tool lists as `1/1`.
    """
    name = "/".join(part.lstrip("0") or "0" for part in number.split("/"))
    return StorageSign(name=f"volume {name}", by="volume", kind="raid", state="offline", source=source)


_PARTITION = LazyPattern(r"-part\d+$|(?<=\bsd[a-z])\d+$|(?<=n\d)p\d+$")


def _read_zfs_event(event: Event) -> StorageSign | None:
    """Return the ZFS pool that zed reports as suspended or slow, or in which it reports a device fault."""
    event_class, state = event.fields.get("class", ""), event.fields.get("vdev_state", "")
    sign = _zfs_pool(event.fields.get("pool", ""), "offline", "zed")
    if event_class.endswith("io_failure"):
        return sign._replace(how="suspended")
    if event_class.endswith(("deadman", "delay")):
        disk = _PARTITION.sub("", event.fields.get("vdev") or "")
        return sign._replace(state="slow", how="disk" if disk else "", devices=disk)
    if event_class.endswith("statechange") and state in ("FAULTED", "UNAVAIL", "REMOVED", "DEGRADED"):
        # A pool stays ONLINE if it loses a cache or spare device, and the line shows only the state of the device.
        device = f"{event.fields.get('vdev') or 'a device'} {state}"
        return sign._replace(state="degraded", how="device_event", devices=device)
    return None


def name_of_thin_pool(device: str) -> str:
    """Return `pve/data` for `pve-data-tpool`. The device mapper doubles any hyphen within the two names."""
    found = None if "/" in device else _THIN_POOL.fullmatch(device)
    return f"{found['vg']}/{found['lv']}".replace("--", "-") if found else device


def _read_thin_pool(event: Event) -> StorageSign | None:
    """Return the thin pool that is full, read-only, damaged or writable again."""
    damaged = event.kind == "storage.thin_damaged"
    if event.kind == "storage.thin_filling" and not event.fields.get("percent", "").startswith("100"):
        return None  # Only a pool that is completely full counts here.
    mode = "failed" if damaged else event.fields.get("mode")
    how = {"read-only": "readonly", "failure": "damaged", "failed": "damaged"}.get(mode or "", "full")
    if event.kind == "storage.thin_metadata_full" or event.fields.get("what") == "metadata":
        how = "metadata"
    name = name_of_thin_pool(first_field(event, "dev", "pool") or "LVM")
    # Only the kernel reports a mode, and its switch back to `write` mode is the recovery.
    fault = _offline_thin_pool(name, how, "kernel" if mode else "daemon")
    return fault._replace(state="") if mode == "write" else fault


_READERS: Mapping[str, Callable[[Event], StorageSign | None]] = {
    "storage.nfs_stale": _read_file_on_share,
    "host.disk_full": _read_file_on_share,
    "storage.mount_failed": _read_failed_mount,
    "storage.pbs_error": _read_backup_server_error,
    "storage.rbd_error": _read_rbd_error,
    "storage.iscsi_down": _read_iscsi_session,
    "storage.iscsi_lost": _read_iscsi_session,
    "storage.iscsi_up": _read_iscsi_session,
    "cfs_lock_error": _read_lock_error,
    "guest.volume_missing": _read_wrapped_error,
    "command.failed": _read_command_timeout,
    "hung_task": _read_hung_task,
    "storage.pool_missing": _read_failed_activation,
    "storage.dataset_missing": _read_zfs_error,
    "storage.zfs_error": _read_zfs_error,
    "storage.zed_event": _read_zfs_event,
    "zfs_deadman": _read_zfs_event,
    "storage.all_paths_down": _read_remaining_paths,
    "storage.paths_remaining": _read_remaining_paths,
    "storage.path_failed": _read_failed_path,
    "storage.raid_degraded": _read_raid_event,
    "storage.lvm_disk_missing": _read_volume_group,
    "storage.vg_twice": _read_volume_group,
    "storage.full": _read_volume_group,
    "storage.thin_full": _read_thin_pool,
    "storage.thin_metadata_full": _read_thin_pool,
    "storage.thin_filling": _read_thin_pool,
    "storage.thin_damaged": _read_thin_pool,
}
"""The reader for each kind of event whose meaning depends on its text."""


STORAGE_EVENTS = (*_FIXED_SIGNS, *_READERS)
"""The kinds of events that may show the state of a storage."""


Report = tuple[StorageSign, tuple[Evidence, ...]]

_GUEST_DISK = LazyPattern(r"(?:snap_)?(?:vm|base)-\d+-")
_FULL_BY_NATURE = LazyPattern(
    r"/dev/(?:loop|sr)\d|(?:tmpfs|overlay|squashfs|iso9660|efivarfs|udev|none)\b|\S+ /(?:snap|media/cdrom|run|sys|proc|dev)\b"
)
"""Matches file systems that are read-only or hold no data, and so always look full."""
_ACTIVE = 4
"""The position of the state in the attributes that `lvs` prints (lvs(8))."""


def read_storage_reports(view: TimelineIndex, node: str) -> Iterator[Report]:
    """Yield a sign, with its evidence, for each storage problem that the node's command output shows."""
    for outputs in _outputs_by_pool(view, node):
        yield from _pool_of_dump(outputs[-1], view.snapshots_of(node, "disk_health"))
    for dump in view.snapshots_of(node, "pvesm_status"):
        yield from _storages_of_dump(dump)
    for dump in view.snapshots_of(node, "lvs"):
        yield from _thin_pools_of_dump(dump)
    yield from _thin_pools_of_states(view.snapshots_of(node, "lv_states"))
    for dump in view.snapshots_of(node, "multipath"):
        yield from _paths_of_dump(dump)
    for dump in view.snapshots_of(node, "lvm_complaints"):
        yield _offline_volume_group(dump.fields["vg"], dump.fields["how"], "dump"), dump.evidence
    for dump in view.snapshots_of(node, "btrfs"):
        yield from _btrfs_of_dump(dump)
    for dump in view.snapshots_of(node, "raid_volumes")[-1:]:
        yield from _raid_volumes_of_dump(dump)
    for dump in view.snapshots_of(node, "df"):
        yield from _full_mounts_of_dump(dump)
    for dump in view.snapshots_of(node, "mdstat"):
        yield from _md_array_of_dump(dump)


def _outputs_by_pool(view: TimelineIndex, node: str) -> list[list[Snapshot]]:
    """Return the outputs about each pool in each file. A terminal session with a repair shows a pool several times."""
    dumps = view.snapshots_of(node, "zpool_status", "zpool_list")
    return list(group_by_key(((dump.evidence[0].path, dump.fields.get("pool")), dump) for dump in dumps).values())


def read_repaired_pools(view: TimelineIndex, node: str) -> Iterator[Report]:
    """Yield the first fault of each pool that the same terminal session finally shows as healthy."""
    for *earlier, last in _outputs_by_pool(view, node):
        faults = [fault for dump in earlier if _has_failed_device(dump) for fault in _pool_of_dump(dump)]
        if faults and is_healthy_pool(last):
            sign, lines = faults[0]
            yield sign, (*lines, *line_of_field(last, "state"))


def _has_failed_device(dump: Snapshot) -> bool:
    states = {row.get("state") for row in dump.rows if row.get("role") == "device"}
    return not states.isdisjoint(("FAULTED", "UNAVAIL", "REMOVED", "DEGRADED"))


def _storages_of_dump(dump: Snapshot) -> Iterator[Report]:
    """Yield the storages that `pvesm status` shows as full or inactive."""
    for row in dump.rows:
        # It is normal for all space of a volume group to be allocated.
        can_fill_up = row.get("status") == "active" and row.get("type") != "lvm"
        is_full = can_fill_up and _is_full(row.get("available", ""), row.get("total", ""))
        if row.get("storage") and (is_full or row.get("status") == "inactive"):
            state = "full" if is_full else "offline"
            sign = StorageSign(name=row["storage"], by="id", kind=row.get("type", ""), state=state, source="dump")
            yield sign, lines_of_rows(dump, row)


def _btrfs_of_dump(dump: Snapshot) -> Iterator[Report]:
    """Yield a Btrfs file system as degraded if the output shows a fault.

    A missing device is the plain case of `degraded`, so `missing` is removed from the detail in `how`.
    """
    if how := dump.fields["how"]:
        sign = _degraded_array(dump.fields["name"], "dump")
        yield sign._replace(kind="btrfs", how=how.replace("missing", "")), dump.evidence


def _raid_volumes_of_dump(dump: Snapshot) -> Iterator[Report]:
    """Yield the volumes that a RAID controller lists as offline or degraded."""
    for row in dump.rows:
        if row["state"] == "offline":
            yield _lost_volume(row["volume"], "dump"), lines_of_rows(dump, row)
        elif row["state"]:
            name = row["name"] or f"volume {row['volume']}"
            yield _degraded_array(name, "dump"), lines_of_rows(dump, row)


def _is_on_root(row: Mapping[str, str], dump: Snapshot) -> bool:
    """Return whether a row of `df` is the root file system, or a bind mount or FUSE view of a directory on it."""
    root = next((other for other in dump.rows if other["mount"] == "/"), None)
    if root is None:
        return False
    is_directory = row["device"].startswith("/") and not row["device"].startswith(("/dev/", "//"))
    has_same_figures = (row["size"], row["available"]) == (root["size"], root["available"])
    return row["mount"] == "/" or (has_same_figures and (is_directory or row["device"] == root["device"]))


def _full_mounts_of_dump(dump: Snapshot) -> Iterator[Report]:
    """Yield the writable file systems, other than the root file system, that `df` shows as full.

    The datasets of a ZFS pool share its free space, so a full pool stands for all of them.
    """
    full = [row for row in dump.rows if _is_full(row["available"], row["size"]) and not _is_on_root(row, dump)]
    pools = {row["device"] for row in full if _is_top_dataset(row)}
    for row in full:
        lines = lines_of_rows(dump, row)
        is_in_full_pool = row["device"].partition("/")[0] in pools
        if row["device"] in pools:
            yield _zfs_pool(row["device"], "full", "dump"), lines
        elif not is_in_full_pool and not _is_full_by_nature(row):
            name = row["mount"].removeprefix("/mnt/pve/")
            yield StorageSign(name=name, by="id", kind="", state="full", source="dump"), lines


def _is_full_by_nature(row: Mapping[str, str]) -> bool:
    """Return whether a row of `df` always looks full. A loop device usually has an image, unless its type is writable."""
    device = row["type"] if row.get("type") in ("ext4", "xfs", "btrfs") else row["device"]
    return bool(_FULL_BY_NATURE.match(f"{device} {row['mount']}"))


def _is_top_dataset(row: Mapping[str, str]) -> bool:
    """Return whether a row of `df` is a ZFS pool itself. Without a type column, its default mount point shows that."""
    is_zfs = row["type"].endswith("zfs") if row.get("type") else row["mount"] == f"/{row['device']}"
    return is_zfs and "/" not in row["device"]


def _md_array_of_dump(dump: Snapshot) -> Iterator[Report]:
    """Yield a software RAID array as degraded if /proc/mdstat shows that it lacks a disk."""
    if dump.fields.get("left") != dump.fields.get("of"):
        yield _degraded_array(dump.fields["array"], "dump", dump.fields["failed"]), dump.evidence


def is_healthy_pool(dump: Snapshot) -> bool:
    """Return whether `zpool status` shows a pool as online, and shows no problem with its devices."""
    return dump.fields.get("state") == "ONLINE" and not any(_pool_of_dump(dump))


def _pool_of_dump(dump: Snapshot, smart_reports: Sequence[Snapshot] = ()) -> Iterator[Report]:
    """Yield the problems that `zpool status` shows for one pool: a slow disk, and an offline or degraded state.

    The problems have no time. The only date in that output is that of a scrub, which does not date them.
    """
    state = dump.fields.get("state", "")
    devices = [row for row in dump.rows if row.get("role") == "device"]
    yield from _slow_disk_of_dump(dump, devices)
    bad = _bad_devices(dump, devices)
    listed = ", ".join(f"{row.get('name')} {_state_of_device(row)}" for row in bad[:4])
    pool = _zfs_pool(dump.fields.get("pool", ""), "degraded", "dump", devices=listed)
    pool = pool._replace(unusable=_unusable_devices(devices, smart_reports))
    state_line = line_of_field(dump, "state") if state != "ONLINE" else ()
    lines = distinct_lines(*state_line, *lines_of_rows(dump, *bad[:4]), *dump.evidence)
    if state in {"SUSPENDED", "UNAVAIL", "FAULTED"}:
        how = "suspended" if state == "SUSPENDED" else "faulted"
        yield pool._replace(state="offline", how=how), lines
    # A device that is OFFLINE was taken out on purpose, so it is no fault unless the pool is degraded.
    elif state == "DEGRADED" or any(row["state"] != "OFFLINE" for row in bad):
        is_rebuilding = "resilver in progress" in dump.fields.get("scan", "")
        yield pool._replace(how="rebuilding" if is_rebuilding else _fault_of_pool(state, bad)), lines


def _bad_devices(dump: Snapshot, devices: Sequence[Mapping[str, str]]) -> list[Mapping[str, str]]:
    """Return the devices that are not online or, if all are and no data is damaged, those that count errors."""
    failed = [row for row in devices if row.get("state") in ("FAULTED", "UNAVAIL", "REMOVED", "OFFLINE", "DEGRADED")]
    # The first letter is left out to match both `Permanent errors` and `permanent errors`.
    if failed or "ermanent errors" in dump.fields.get("errors", ""):
        return failed
    return [row for row in devices if any(row.get(column, "0") != "0" for column in ("read", "write", "cksum"))]


def _fault_of_pool(state: str, bad: Sequence[Mapping[str, str]]) -> str:
    """Return what is wrong with a pool that is still online, as it is after the loss of a cache or spare device.

    The result is `errors` if devices only count errors, `device` if one is not online, and empty for any other pool
    state.
    """
    if state != "ONLINE":
        return ""
    return "errors" if all(row["state"] == "ONLINE" for row in bad) else "device"


def _unusable_devices(devices: Sequence[Mapping[str, str]], smart_reports: Sequence[Snapshot]) -> str:
    """Return the names of the devices that `zpool status` lists as failed or missing."""
    failed = (row for row in devices if row.get("state") in ("FAULTED", "UNAVAIL", "REMOVED"))
    return join_names([_identify_device(row, smart_reports) for row in failed], 3)


_FORMER_PATH = LazyPattern(r"\bwas (?P<path>/dev/\S+)")


def _identify_device(row: Mapping[str, str], smart_reports: Sequence[Snapshot]) -> str:
    """Return the name by which a failed pool member can be found. ZFS lists a missing one by its GUID.

    The kernel name of a disk that is missing or has a foreign label may now belong to a healthy one. A serial number is
    therefore looked up only for a disk that ZFS has taken out of service for its errors.
    """
    name, note = row["name"], row.get("note", "")
    if former := _FORMER_PATH.search(note):
        path = former["path"].removesuffix("/old")
        directory, _, link = path.rpartition("/")
        return _PARTITION.sub("", link) if directory == "/dev/disk/by-id" else f"{name} (formerly {path})"
    disk = _PARTITION.sub("", name.removeprefix("/dev/"))
    serial = only_name({report.fields.get("serial", "") for report in smart_reports if report.fields["dev"] == disk})
    return f"{name} (serial number {serial})" if serial and "too many errors" in note else name


def _is_full(available: str, size: str) -> bool:
    """Return whether less than 0.01 % is free. `df` rounds up, so at 100 % a large disk may still have gigabytes."""
    free, whole = read_size(available, base=1000), read_size(size, base=1000)
    return free is not None and bool(whole) and free * 10_000 < (whole or 0)


def _slow_disk_of_dump(dump: Snapshot, parts: Sequence[Mapping[str, str]]) -> Iterator[Report]:
    """Yield the disk that has ten times the slow I/Os of any other, by the SLOW column of `zpool status -s`."""
    slow_counts = sorted(
        (
            (count, index)
            for index, row in enumerate(parts)
            if (count := read_size(row.get("note", ""), base=1000)) is not None
        ),
        reverse=True,
    )
    # If all disks are slow, the cause is the controller or the load.
    if len(slow_counts) > 1 and slow_counts[0][0] >= 10 * max(slow_counts[1][0], 1):
        row = parts[slow_counts[0][1]]
        disk = _PARTITION.sub("", row["name"])
        sign = _zfs_pool(dump.fields.get("pool", ""), "slow", "dump", how="disk", devices=disk)
        yield sign, distinct_lines(dump.line_of_row(row), *dump.evidence)


def _state_of_device(row: Mapping[str, str]) -> str:
    """Return the state of a pool device or, if it is online but counts errors, those counts."""
    labels = {"read": "read", "write": "write", "cksum": "checksum"}
    counted = [f"{row[key]} {word}" for key, word in labels.items() if row.get(key, "0") != "0"]
    return f"({' and '.join(counted)} errors)" if counted and row.get("state") == "ONLINE" else row.get("state", "")


def _thin_pools_of_dump(dump: Snapshot) -> Iterator[Report]:
    """Yield the thin pools in `lvs` that are full, damaged, or inactive in an otherwise active volume group."""
    active = {row["vg"] for row in dump.rows if row["attr"][_ACTIVE : _ACTIVE + 1] == "a"}
    for row in dump.rows:
        attributes = row["attr"]
        # In the attributes of `lvs`, the type `t` marks a thin pool.
        if not attributes.startswith("t"):
            continue
        how = thin_pool_fault(row)
        if not how and attributes[_ACTIVE : _ACTIVE + 1] == "-" and row["vg"] in active:
            how = "inactive"
        if how:
            yield _offline_thin_pool(f"{row['vg']}/{row['lv']}", how, "dump"), lines_of_rows(dump, row)


def _thin_pools_of_states(volumes: Sequence[Snapshot]) -> Iterator[Report]:
    """Yield the thin pools that are inactive while other volumes of their group are active.

    `lvscan` does not mark pools. An inactive volume that is no guest disk therefore counts if it is known to be a pool,
    or if its group has guest disks. A group with any active guest disk is skipped.
    """
    for vg, members in group_by_key((volume.fields["vg"], volume) for volume in volumes).items():
        disks = [volume for volume in members if _GUEST_DISK.match(volume.fields["lv"])]
        others = [volume for volume in members if not _GUEST_DISK.match(volume.fields["lv"])]
        if not _is_any_active(others) or _is_any_active(disks):
            continue
        disk_lines = [line for disk in disks[:4] for line in disk.evidence]
        for volume in others:
            if volume.fields["active"] == "no" and (volume.fields["pool"] or disks):
                sign = _offline_thin_pool(f"{vg}/{volume.fields['lv']}", "inactive", "dump")
                yield sign, distinct_lines(*volume.evidence, *disk_lines)


def _is_any_active(volumes: Sequence[Snapshot]) -> bool:
    return any(volume.fields["active"] == "yes" for volume in volumes)


def _paths_of_dump(dump: Snapshot) -> Iterator[Report]:
    """Yield a multipath device as degraded if some of its paths failed, or as offline if all did."""
    bad = [row for row in dump.rows if row["state"] == "failed" or row.get("checker") in ("faulty", "shaky")]
    if not bad:
        return
    devices = ", ".join(row["path"] for row in bad[:8])
    state = "offline" if len(bad) == len(dump.rows) else "degraded"
    lines = distinct_lines(*dump.evidence, *(dump.line_of_row(row) for row in bad[:4]))
    yield _multipath_device(dump.fields["map"], state, "dump", devices), lines
