"""What volumes and storages need (pve-storage:src/PVE/Storage/*Plugin.pm)."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.command_outputs import is_unmounted
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import (
    Defect,
    DefectKind,
    Requirement,
    RequirementPurpose,
    Resource,
    ResourceKind,
    ResourceState,
)
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.block_devices import device_of_volume
from pveforensics.setup.dependencies.disks import lack_of_space
from pveforensics.setup.dependencies.listings import listing_of, missing, option_line, sections_of
from pveforensics.setup.dependencies.mounts import known_mounts, mount_above, state_of_path
from pveforensics.setup.parts import SERVER_OPTIONS, Storage, without_port

_OWNED_VOLUME = LazyPattern(r"(?:vm|base|subvol|basevol)-(?P<vmid>\d+)-[^/@]*$")
_DISTRIBUTED = ("rbd", "cephfs", "glusterfs")
"""The storage types whose servers are only the first contact, so that they need further hosts."""

_OPTION_OF_DEFECT = {DefectKind.DISABLED: "disable", DefectKind.RESTRICTED: "nodes"}

_LOGICAL_VOLUMES: tuple[str, ...] = ("lvs", "vg", "lv")
_DATASETS: tuple[str, ...] = ("zfs_list", "name")
"""The kind of output that lists volumes, followed by the columns that name them."""


def storage_defect(configuration: Configuration, name: str, node: str) -> Defect | None:
    """Return why storage.cfg or the storage status shows that a node cannot use a storage, or None."""
    storage = configuration.storage(name)
    if storage is None:
        return None if configuration.storages is None else Defect(DefectKind.MISSING, name)
    if storage.disabled:
        return Defect(DefectKind.DISABLED, "enabled", "disabled", evidence=distinct_lines(storage.evidence))
    if not storage.is_usable_on(node) and node not in ("", "unknown"):
        allowed = ", ".join(sorted(storage.nodes or ()))
        return Defect(DefectKind.RESTRICTED, node, allowed, evidence=distinct_lines(storage.evidence))
    status, _, line = configuration.status_of(node, name)
    return (
        Defect(DefectKind.INACTIVE, "active", status, evidence=distinct_lines(line)) if status == "inactive" else None
    )


def content_defect(view: TimelineIndex, name: str, content: str) -> Defect | None:
    """Return the defect of a storage that does not allow a content type such as `images`."""
    storage = configuration_of_view(view).storage(name)
    if storage is None or storage.may_hold(content):
        return None
    lines = distinct_lines(option_line(view, storage.evidence, "content"))
    return Defect(DefectKind.MISMATCH, content, storage.options["content"], evidence=lines)


def describe_storage(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return what a storage is built on, and whether the node can use it."""
    configuration = configuration_of_view(view)
    storage = configuration.storage(resource.name)
    if storage is None:
        return ResourceState(defect=_undefined_storage(view, resource))
    defect = storage_defect(configuration, resource.name, resource.node)
    if defect is not None and defect.kind in _OPTION_OF_DEFECT:
        line = option_line(view, storage.evidence, _OPTION_OF_DEFECT[defect.kind])
        return ResourceState(defect=replace(defect, evidence=distinct_lines(line, *defect.evidence)), is_seen=True)
    is_active = configuration.status_of(resource.node, storage.id)[0] == "active"
    needs = tuple(
        Requirement(resource, parts, _purpose_of(storage, key), option_line(view, storage.evidence, key), key)
        for key, parts in _parts_of(view, storage, resource.node, is_active=is_active)
    )
    return ResourceState(
        requirements=needs,
        defect=defect or _full_share(view, storage, resource.node),
        is_seen=True,
        is_complete=bool(needs) and storage.type not in _DISTRIBUTED,
        # The server may be a guest of this node, which a bridge reaches even without an uplink.
        is_working=is_active and bool(storage.servers),
    )


def _purpose_of(storage: Storage, key: str) -> RequirementPurpose:
    """Return what a storage needs a part for. A directory of ISO images or templates may well be read-only."""
    is_written = storage.may_hold_disks or not storage.content.isdisjoint(("backup", "vm-state"))
    return RequirementPurpose.START if key == "path" and not is_written else RequirementPurpose.RUN


def _undefined_storage(view: TimelineIndex, resource: Resource) -> Defect | None:
    """Return the defect of a storage that storage.cfg lacks, unless the file is an excerpt of a longer one."""
    sections = sections_of(view, "storage_cfg")
    is_original = any(line.path.endswith(("etc/pve/storage.cfg", "config.db/storage.cfg")) for line in sections.proof)
    if not is_original and "local" not in sections.rows:
        return None
    return sections.absence_of(resource.name, sections.rows)


def _full_share(view: TimelineIndex, storage: Storage, node: str) -> Defect | None:
    """Return the defect of a network share without free space, which `df` is not asked about."""
    row = listing_of(view, node, "pvesm_status", "storage").rows.get(storage.id)
    if row is None or storage.type not in ("nfs", "cifs", "pbs"):
        return None
    return row.defect(DefectKind.FULL, actual="0") if row["available"] == "0" and row["total"] != "0" else None


def _parts_of(
    view: TimelineIndex, storage: Storage, node: str, *, is_active: bool
) -> Iterator[tuple[str, tuple[Resource, ...]]]:
    """Yield each option of a storage that names something below it, with the resources of which one must work."""
    options = storage.options
    if storage.servers:
        key = next(key for key in SERVER_OPTIONS if key in options)
        yield key, tuple(Resource(ResourceKind.SERVER, without_port(host), node) for host in storage.servers)
    if storage.base:
        yield "base", (Resource(ResourceKind.STORAGE, storage.base, node),)
    if storage.thin_pool:
        yield "thinpool", (Resource(ResourceKind.THIN_POOL, storage.thin_pool, node),)
    elif "vgname" in options:
        yield "vgname", (Resource(ResourceKind.VOLUME_GROUP, options["vgname"], node),)
    elif storage.type == "zfspool" and "pool" in options:
        yield "pool", (Resource(ResourceKind.DATASET, options["pool"], node),)
    elif storage.type == "rbd" and not storage.servers:
        yield "pool", (Resource(ResourceKind.CEPH_POOL, options.get("pool", "rbd"), node),)
    elif mount := _mount_of(view, storage, node, is_active=is_active):
        yield "path", (mount,)


def _mount_of(view: TimelineIndex, storage: Storage, node: str, *, is_active: bool) -> Resource | None:
    """Return the mount point of a directory storage, or None if it is unknown."""
    if storage.type not in ("dir", "btrfs") or "path" not in storage.options:
        return None
    required = storage.required_mount_point
    if not required:
        return mount_above(view, node, storage.options["path"])
    is_known = required in known_mounts(view, node) or is_unmounted(view, node, required)
    # An active storage whose path no table has is reached through a symbolic link.
    return None if is_active and not is_known else Resource(ResourceKind.MOUNT, required, node)


def describe_volume(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the storage of a disk, ISO image or snippet such as `local:iso/a.iso`, and whether it is there."""
    storage_id = resource.name.partition(":")[0]
    storage = configuration_of_view(view).storage(storage_id)
    state = _look_up_volume(view, storage, resource) if storage else ResourceState()
    device = device_of_volume(view, storage, resource) if storage else None
    parts = filter(None, (Resource(ResourceKind.STORAGE, storage_id, resource.node), device))
    needs = tuple(Requirement(resource, (part,), RequirementPurpose.RUN) for part in parts)
    return replace(state, requirements=needs, is_complete=True)


def _look_up_volume(view: TimelineIndex, storage: Storage, volume: Resource) -> ResourceState:
    """Return what `lvs`, `zfs list` or the collector's list of paths shows about a volume."""
    if storage.type in ("lvm", "lvmthin"):
        parent, table = storage.options.get("vgname"), _LOGICAL_VOLUMES
    elif storage.type == "zfspool":
        parent, table = storage.options.get("pool"), _DATASETS
    else:
        return _look_up_file(view, storage, volume)
    # The name of a linked clone follows that of its base image.
    name = volume.name.partition(":")[2].rpartition("/")[2]
    listing = listing_of(view, volume.node, *table)
    if row := listing.rows.get(f"{parent}/{name}"):
        has_space = row["avail"] not in ("", "-", "0", "0B")
        return ResourceState(defect=lack_of_space(row), is_seen=True, has_space=has_space)
    if not parent or not listing.proof:
        return ResourceState()
    owned = _OWNED_VOLUME.match(name)
    unused = _unused_volumes(view, volume.node, table).get(owned["vmid"], ()) if owned else ()
    return ResourceState(defect=missing(name, (each.removeprefix(f"{parent}/") for each in unused), listing.proof))


def _look_up_file(view: TimelineIndex, storage: Storage, volume: Resource) -> ResourceState:
    """Return whether a file exists. If it does, a mount that only fstab expects is not needed for it."""
    row = listing_of(view, volume.node, "referenced_paths", "volume").rows.get(volume.name)
    if row is not None and _is_unmounted_share(storage, row["mount"]):
        return ResourceState()
    state = state_of_path(row)
    is_usable = storage_defect(configuration_of_view(view), storage.id, volume.node) is None
    is_plain_directory = storage.type == "dir" and not storage.required_mount_point
    return replace(state, is_working=state.is_seen and is_usable and is_plain_directory)


def _is_unmounted_share(storage: Storage, mount: str) -> bool:
    """Return whether the collector saw only the empty mount point of a share, which says nothing about its files."""
    path = storage.directory
    is_above = bool(mount) and path.rstrip("/").startswith(f"{mount.rstrip('/')}/")
    return storage.type in ("nfs", "cifs", "cephfs", "glusterfs") and is_above


@remembered
def _unused_volumes(view: TimelineIndex, node: str, table: tuple[str, ...]) -> Mapping[str, Sequence[str]]:
    """Return the listed volumes that no guest has attached, by the VMID in their name."""
    guests = configuration_of_view(view).guests.values()
    attached = {disk.name for guest in guests for disk in guest.disks if disk.kind != "unused"}
    owned = filter(None, map(_OWNED_VOLUME.search, listing_of(view, node, *table).rows))
    return group_by_key((found["vmid"], found.string) for found in owned if found[0] not in attached)
