"""Finds hangs that are in progress at collection: commands that timed out, and processes that wait for a file system.

A hung mount or pmxcfs often logs nothing. One waiting process proves nothing either, because any I/O waits briefly.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import newest_of
from pveforensics.history.storage.signs_of_use import guest_in_backup
from pveforensics.index.by_node import for_every_node, remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.storage_status import timed_out_paths, times_of_metrics
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Snapshot, join_names
from pveforensics.setup.dated import setup_of
from pveforensics.setup.service_table import ServiceRole, units_with
from pveforensics.timebase import Instant

_ETC_PVE_PROGRAMS = frozenset({"pvecm", "ha-manager", "pvesr", "pvesh", "qm", "pct"})
"""These read /etc/pve first. They can also time out on an overloaded node, or while they wait for a storage."""

_LAYER_OF_PROGRAM = {"df": "", "zpool": "zfs", "zfs": "zfs", "lvs": "disk", "pvs": "disk", "lsblk": "disk"}
"""The programs that normally finish at once, with what they wait for. `df` can wait for any mount."""

_LISTS_SNAPSHOTS = re.compile(r"-t (?:snapshot|all)")
_LAYER_OF_MOUNT = {"nfs": "nfs", "nfs4": "nfs", "cifs": "cifs", "smb3": "cifs", "ceph": "cephfs", "fuse": "fuse"}
_SYSTEM_MOUNT = LazyPattern(r"/etc/pve$|/var/lib/lxcfs$|/(?:proc|sys|run)/")

_BACKUP_PROGRAMS = frozenset({"vzdump", "cstream", "tar", "rsync", "vma", "zstd", "lzop", "gzip", "pigz"})

_SILENT_S = 60
"""pvestatd sends metrics every 10 s. If it has sent none for this long, it has not just begun to wait."""

_Row = Mapping[str, str]


class _HungMount(NamedTuple):
    """A mount point, if known, with its kind of file system and the lines of the lookups that timed out on it."""

    path: str
    layer: str
    lookups: tuple[Evidence, ...] = ()


class _Collection(NamedTuple):
    """The newest manifest and process list of a node. Either can be missing."""

    manifest: Snapshot | None
    waits: Snapshot | None

    @property
    def commands(self) -> Sequence[_Row]:
        """The rows of the manifest for the commands that were run, in their order."""
        return [row for row in self.manifest.rows if row["command"]] if self.manifest else ()

    @property
    def processes(self) -> Sequence[_Row]:
        """The processes that wait for a file system or were stopped by a signal."""
        return self.waits.rows if self.waits else ()

    @property
    def at(self) -> Instant | None:
        """The time of the process list, or else the start of the collection."""
        return next((dump.at for dump in (self.waits, self.manifest) if dump and dump.at), None)

    def lines(self, commands: Sequence[_Row], processes: Sequence[_Row]) -> tuple[Evidence, ...]:
        """Return the first lines of each kind."""
        timeouts = lines_of_rows(self.manifest, *commands[:2]) if self.manifest else ()
        waiting = lines_of_rows(self.waits, *processes[:3]) if self.waits else ()
        return distinct_lines(*timeouts[:1], *waiting[:2], *timeouts[1:], *waiting[2:])


def track(view: TimelineIndex) -> list[Interval]:
    """Return `service:pve-cluster@<n>` hung, `mount:<layer>@<n>` hung and the suspended daemons of each node.

    All of them start at the time of the collection.
    """
    hangs = (hang for node in view.nodes for hang in (hung_pmxcfs(view, node), _hung_storage(view, node)))
    return [*filter(None, hangs), *_suspended_daemons(view)]


@for_every_node
def _suspended_daemons(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `service:<unit>@<n>` suspended for each daemon that a signal has stopped. systemd shows it as active."""
    collection = _collection_of(view, node)
    for unit in units_with(ServiceRole.DAEMON, ServiceRole.ESSENTIAL):
        if stopped := _stopped_by_signal(collection, unit):
            lines = collection.lines((), stopped)
            yield Interval(f"service:{unit}@{node}", "suspended", collection.at, None, {"unit": unit}, lines)


def _stopped_by_signal(collection: _Collection, name: str) -> list[_Row]:
    return [row for row in collection.processes if (row["name"], row["waits_for"]) == (name, "signal")]


def _collection_of(view: TimelineIndex, node: str) -> _Collection:
    # The manifest of a cluster archive names no node, because its rows are about all of them.
    manifests = [dump for dump in view.snapshots_of(node, "collect_manifest") if dump.fields["node"]]
    return _Collection(newest_of(manifests), newest_of(view.snapshots_of(node, "process_waits")))


@remembered
def hung_pmxcfs(view: TimelineIndex, node: str) -> Interval | None:
    """Return the `hung` state of pmxcfs if its process is stopped or /etc/pve did not respond during the collection."""
    collection = _collection_of(view, node)
    stopped = _stopped_by_signal(collection, "pmxcfs")
    accesses = [row for row in collection.commands if _reads_etc_pve(row)]
    timeouts = sorted((row for row in accesses if row["timed_out"]), key=lambda row: not row["on_etc_pve"])
    waiting = _waiting_for(collection, "fuse")
    is_file_access_hung = any(row["on_etc_pve"] for row in timeouts)
    # /etc/pve also blocks for some seconds while a new membership forms, and then the last commands succeed.
    has_lasted = any(row["timed_out"] for row in accesses[-2:])
    if not stopped and not (is_file_access_hung and has_lasted and len(timeouts) + len(waiting) > 1):
        return None
    fields = {
        "sign": "stopped" if stopped else "timeouts",
        "stopped_by": "signal" if stopped else "",
        "waiting": _names(waiting),
    }
    lines = collection.lines(timeouts, [*stopped, *waiting])
    return Interval(f"service:pve-cluster@{node}", "hung", collection.at, None, fields, lines)


def _reads_etc_pve(command: _Row) -> bool:
    return bool(command["on_etc_pve"]) or _program(command) in _ETC_PVE_PROGRAMS


def _program(command: _Row) -> str:
    return command["command"].partition(" ")[0]


def _waiting_for(collection: _Collection, layer: str) -> list[_Row]:
    """Return the processes that wait for a kind of file system, with pvestatd first."""
    waiting = (row for row in collection.processes if row["waits_for"] == layer)
    return sorted(waiting, key=lambda row: row["name"] != "pvestatd")


def _names(processes: Sequence[_Row], *, is_backup_running: bool = False) -> str:
    """Return the names of the processes. The helper programs of a running backup mean little to the reader."""
    names = (row["name"] for row in processes)
    shown = ("a backup" if is_backup_running and name in _BACKUP_PROGRAMS else name for name in names)
    return join_names(list(dict.fromkeys(shown)), 3)


def _hung_storage(view: TimelineIndex, node: str) -> Interval | None:
    """Return the `hung` state of a storage on which something quick timed out or pvestatd has long been waiting."""
    collection = _collection_of(view, node)
    # /etc/pve is a FUSE mount too, so its hang explains the waits for FUSE and a timeout of `df`.
    is_pmxcfs_hung = hung_pmxcfs(view, node) is not None
    explained = {"signal", "fuse"} if is_pmxcfs_hung else {"signal"}
    processes = [row for row in collection.processes if row["waits_for"] not in explained]
    timeouts = [row for row in collection.commands if _is_storage_timeout(row, is_pmxcfs_hung=is_pmxcfs_hung)]
    stuck = _stuck_processes(processes, is_pvestatd_silent=_is_pvestatd_silent(view, node, collection.at))
    mount = _find_silent_mount(view, node, processes)
    if mount is None and (timeouts or stuck):
        layer = _choose_layer(timeouts, stuck, processes)
        mount = _HungMount(_only_mount(view, node, layer), layer)
    return _describe_hang(view, node, mount, timeouts) if mount else None


def _describe_hang(view: TimelineIndex, node: str, mount: _HungMount, timeouts: Sequence[_Row]) -> Interval:
    collection = _collection_of(view, node)
    layer = mount.layer
    waiting = _waiting_for(collection, layer)
    is_backup_waiting = any(row["name"] in _BACKUP_PROGRAMS for row in waiting)
    backing_up = guest_in_backup(view, node, collection.at) if is_backup_waiting and collection.at else ""
    fields = {
        "layer": layer,
        "storage": _storage_on(view, mount.path, collection.at),
        "waiting": _names(waiting, is_backup_running=bool(backing_up)),
        "backing_up": backing_up,
        "command": _program(timeouts[0]) if timeouts else "",
        "signs": str(len(timeouts) + len(waiting) + len(mount.lookups)),
    }
    lines = (*mount.lookups, *collection.lines(timeouts, waiting))
    return Interval(f"mount:{layer or 'unknown'}@{node}", "hung", collection.at, None, fields, lines)


def _find_silent_mount(view: TimelineIndex, node: str, processes: Sequence[_Row]) -> _HungMount | None:
    """Return a share on which a lookup timed out while processes waited. A timeout alone may be a disk in standby."""
    awaited = {row["waits_for"] for row in processes}
    for dump, row in timed_out_paths(view, node):
        layer = _LAYER_OF_MOUNT.get(row["fstype"].partition(".")[0], "")
        if layer and layer in awaited and not _SYSTEM_MOUNT.match(row["mount"]):
            return _HungMount(row["mount"], layer, lines_of_rows(dump, row))
    return None


def _stuck_processes(waiting: Sequence[_Row], *, is_pvestatd_silent: bool) -> list[_Row]:
    """Return the waiting processes that are known to have made no progress for a long time."""
    return [row for row in waiting if row["is_overdue"] or (row["name"] == "pvestatd" and is_pvestatd_silent)]


def _is_storage_timeout(command: _Row, *, is_pmxcfs_hung: bool) -> bool:
    """Return whether a timeout points to a storage. Listing many thousands of snapshots is slow on a healthy pool."""
    program = _program(command)
    if not command["timed_out"] or program not in _LAYER_OF_PROGRAM or _LISTS_SNAPSHOTS.search(command["command"]):
        return False
    return not (program == "df" and is_pmxcfs_hung)


def _choose_layer(timeouts: Sequence[_Row], stuck: Sequence[_Row], processes: Sequence[_Row]) -> str:
    """Return what hangs, such as `nfs`, or the empty text if the signs do not single out one kind of file system."""
    proven = [*(row["waits_for"] for row in stuck), *(_LAYER_OF_PROGRAM[_program(row)] for row in timeouts)]
    if layer := next(filter(None, proven), ""):
        return layer
    # `df -l` skips network file systems, so processes that wait for those do not explain its timeout.
    local = {row["waits_for"] for row in processes} & {"fuse", "zfs"}
    return only_name(local)


def _is_pvestatd_silent(view: TimelineIndex, node: str, now: Instant | None) -> bool:
    """Return whether the newest metrics of a node are old at the time `now`."""
    last = max(times_of_metrics(view, node), default=None)
    return now is not None and last is not None and now.seconds_since(last) > _SILENT_S


def _only_mount(view: TimelineIndex, node: str, layer: str) -> str:
    """Return the node's only mount point of a kind, or the empty text."""
    rows = (row for dump in view.snapshots_of(node, "shared_mounts") for row in dump.rows)
    mounts = {row["mount"] for row in rows if _LAYER_OF_MOUNT[row["type"]] == layer}
    return only_name([mount for mount in mounts if not _SYSTEM_MOUNT.match(mount)])


def _storage_on(view: TimelineIndex, mount: str, at: Instant | None) -> str:
    """Return the ID of the storage at a mount point, or the empty text."""
    storages = setup_of(view).storages(at).or_else({})
    return next((name for name, storage in storages.items() if storage.directory == mount), "")
