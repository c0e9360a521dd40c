"""What numbered devices such as `dm-8`, `loop0`, `zd16` and `rbd0` stood for at the time of collection."""

import posixpath
from collections.abc import Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.setup.dependencies.listings import listing_of
from pveforensics.setup.parts import Storage

_LOGICAL_VOLUME = LazyPattern(r"mapper/(?P<group>(?:[^-]|--)+)-(?!part\d+$)(?P<volume>[^-](?:[^-]|--)*)")
_KINDS_BY_COLUMN = {"path": ResourceKind.PATH, "dataset": ResourceKind.DATASET, "pool": ResourceKind.CEPH_POOL}


def disk_resource(view: TimelineIndex, node: str, device: str) -> Resource:
    """Return a block device under its path below /dev in the mount table, such as `mapper/pve-root` for `dm-1`."""
    name = device.removeprefix("/dev/")
    return Resource(ResourceKind.DISK, _mapped_names(view, node).get(name, name), node)


@remembered
def _mapped_names(view: TimelineIndex, node: str) -> Mapping[str, str]:
    by_minor = listing_of(view, node, "lsblk", "minor").rows
    queried = listing_of(view, node, "block_devices", "dev").rows
    names = {f"dm-{minor}": row["name"] for minor, row in by_minor.items()}
    names |= {device: row["mapped"] for device, row in queried.items() if row["mapped"]}
    return {device: f"mapper/{name}" for device, name in names.items()}


def logical_volume_of(device: Resource) -> str:
    """Return a name such as `pve/root`, or nothing. The device mapper doubles each hyphen within the two parts."""
    found = _LOGICAL_VOLUME.match(device.name)
    return f"{found['group']}/{found['volume']}".replace("--", "-") if found else ""


def backing_of(view: TimelineIndex, device: Resource) -> tuple[Resource, ...]:
    """Return the pool, volume group, file, dataset or devices that hold the data of a virtual device."""
    node = device.node
    if row := listing_of(view, node, "block_devices", "dev").rows.get(device.name):
        return tuple(Resource(kind, row[column], node) for column, kind in _KINDS_BY_COLUMN.items() if row[column])
    volume = logical_volume_of(device)
    group = volume.partition("/")[0]
    listed = listing_of(view, node, "lvs", "vg", "lv").rows.get(volume)
    if listed and listed["attr"].startswith("V") and listed["rest"]:
        return (Resource(ResourceKind.THIN_POOL, f"{group}/{listed['rest'].split()[0]}", node),)
    mapped = listing_of(view, node, "block_devices", "mapped").rows.get(device.name.removeprefix("mapper/"))
    if mapped and not listed:
        return tuple(disk_resource(view, node, name) for name in mapped["below"].split())
    return (Resource(ResourceKind.VOLUME_GROUP, group, node),) if group else ()


def device_of_volume(view: TimelineIndex, storage: Storage, volume: Resource) -> Resource | None:
    """Return the device through which the node uses a guest's volume, if a listing has it."""
    relative = volume.name.partition(":")[2]
    name = relative.rpartition("/")[2]  # The name of a linked clone follows that of its base image.
    options = storage.options
    if storage.type in ("lvm", "lvmthin"):
        key = "lvm", f"{options.get('vgname')}/{name}"
    elif storage.type in ("zfspool", "rbd"):
        key = storage.type, f"{options.get('pool', 'rbd')}/{name}"
    else:
        key = "file", posixpath.join(storage.directory, "images", relative)
    return _devices_by_content(view, volume.node).get(key)


@remembered
def _devices_by_content(view: TimelineIndex, node: str) -> Mapping[tuple[str, str], Resource]:
    # The inner layers of a volume, such as `-real`, have longer names. The volume itself replaces them here.
    names = sorted(_mapped_names(view, node).values(), key=len, reverse=True)
    mapped = (Resource(ResourceKind.DISK, name, node) for name in names)
    devices = {("lvm", logical_volume_of(device)): device for device in mapped}
    for name, row in listing_of(view, node, "block_devices", "dev").rows.items():
        keys = (("file", row["path"]), ("zfspool", row["dataset"]), ("rbd", f"{row['pool']}/{row['image']}"))
        devices |= dict.fromkeys(keys, Resource(ResourceKind.DISK, name, node))
    return devices
