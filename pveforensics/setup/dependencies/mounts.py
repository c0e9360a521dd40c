"""What mount points and host paths are stored on, and whether they are mounted, present and writable."""

from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.command_outputs import mount_point_of, mount_table
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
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
from pveforensics.setup.dependencies.block_devices import disk_resource
from pveforensics.setup.dependencies.listings import ListedRow, listing_of
from pveforensics.setup.dependencies.node_defects import NodeDefect
from pveforensics.setup.dependencies.units import ListedUnit, listed_units
from pveforensics.setup.parts import without_port

_SHARE = LazyPattern(r"//(?P<smb>[^/]+)/|(?P<nfs>[^/,]+):/")
_READ_ONLY = LazyPattern(r"[ ,](?:emergency_)?ro[, ]")

_PROBLEMS = {
    "wrong fs type": "bad_superblock",
    "can't read superblock": "unreadable",
    "Structure needs cleaning": "inconsistent",
    "unknown filesystem type": "unknown_type",
    "special device": "device_absent",
    "can't find": "device_absent",
}


@remembered
def _mounted(view: TimelineIndex, node: str) -> Mapping[str, ListedRow]:
    """Return the rows of the kernel's mount table by mount point."""
    table = mount_table(view, node)
    return {mount_point_of(row): ListedRow(row, table) for row in table.rows} if table else {}


@remembered
def known_mounts(view: TimelineIndex, node: str) -> Mapping[str, ListedRow]:
    """Return what is mounted on a node, or should be according to fstab, by mount point."""
    # The rows of `df` and of the kernel come last, because an entry of fstab may name its device by a UUID.
    tables = (*view.snapshots_of(node, "mounts"), *view.snapshots_of(node, "df"))
    rows = (ListedRow(row, table) for table in tables for row in table.rows if "noauto" not in row.get("text", ""))
    by_mount_point = {mount_point_of(row.values): row for row in sorted(rows, key=lambda row: "=" not in row["device"])}
    return {**by_mount_point, **_mounted(view, node)}


@remembered
def _expected_mounts(view: TimelineIndex, node: str) -> frozenset[str]:
    """Return the known mount points, and those that the inactive storages of a node require."""
    configuration = configuration_of_view(view)
    storages = (configuration.storages or {}).values()
    inactive = (storage for storage in storages if configuration.status_of(node, storage.id)[0] == "inactive")
    return frozenset({*known_mounts(view, node), *filter(None, (each.required_mount_point for each in inactive))})


def mount_above(view: TimelineIndex, node: str, path: str) -> Resource | None:
    """Return the mount point that holds a path or should hold it, or None if the bundle shows none."""
    mounts = _expected_mounts(view, node)
    directory = path.rstrip("/")
    while directory and directory not in mounts:
        directory = directory.rpartition("/")[0]
    directory = directory or "/"
    return Resource(ResourceKind.MOUNT, directory, node) if directory in mounts else None


def describe_mount(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the disk, dataset or server of a mount point, and whether it is mounted and writable."""
    node = resource.node
    row = known_mounts(view, node).get(resource.name)
    line = row.line if row else None
    source = _source_of(view, node, row) if row else None
    table = mount_table(view, node)
    is_mounted = resource.name in _mounted(view, node) or resource.name in listing_of(view, node, "df", "mount").rows
    defect = _write_defect(view, resource)
    if table is not None and not is_mounted:
        lines = distinct_lines(line, *table.evidence[:1])
        defect = Defect(DefectKind.INACTIVE, "mounted", "not mounted", evidence=lines)
        if row is None and (comment := _commented_entry(view, resource)):
            defect = replace(defect, problem="commented_out", evidence=distinct_lines(comment.line, *lines))
        defect = with_logged_reason(view, resource, _device_path(row) if row else "", defect)
    return ResourceState(
        requirements=(Requirement(resource, (source,), RequirementPurpose.RUN, line),) if source else (),
        defect=defect,
        is_seen=is_mounted,
        is_complete=source is not None and table is not None,
        # A name of the device mapper can look like a logical volume without being one.
        is_working=is_mounted and source is not None and source.name.startswith("mapper/"),
        is_in_fstab=resource.name in _mounts_in_fstab(view, node),
    )


@remembered
def _mounts_in_fstab(view: TimelineIndex, node: str) -> frozenset[str]:
    tables = view.snapshots_of(node, "mounts")
    of_fstab = (table for table in tables if any(line.path.endswith("fstab") for line in table.evidence))
    return frozenset(mount_point_of(row) for table in of_fstab for row in table.rows)


def _commented_entry(view: TimelineIndex, mount: Resource) -> ListedRow | None:
    """Return the entry of a mount point that is commented out in fstab."""
    entries = listing_of(view, mount.node, "disabled_mounts", "mount").rows.values()
    return next((entry for entry in entries if mount_point_of(entry.values) == mount.name), None)


def _device_path(mount: ListedRow) -> str:
    """Return the path of a mount's device, which fstab can name by a UUID or label. It is empty for a share."""
    tag, _, value = mount["device"].replace('"', "").partition("=")
    path = f"/dev/disk/by-{tag.lower()}/{value}" if value else tag
    return path if path.startswith("/dev/") else ""


def _source_of(view: TimelineIndex, node: str, mount: ListedRow) -> Resource | None:
    device = mount["device"]
    if mount["type"] == "zfs":
        return Resource(ResourceKind.DATASET, device, node)
    if share := _SHARE.match(device):
        return Resource(ResourceKind.SERVER, without_port(share["smb"] or share["nfs"]), node)
    if device.startswith(("UUID=", "LABEL=", "PARTUUID=", "PARTLABEL=")):
        return Resource(ResourceKind.DEVICE, _device_path(mount), node)
    return disk_resource(view, node, device) if device.startswith("/dev/") else None


@remembered
def _writable_devices(view: TimelineIndex, node: str) -> frozenset[str]:
    """Return the devices with a writable mount. The sandbox of a service adds read-only views of them."""
    return frozenset(row["device"] for row in _mounted(view, node).values() if not _READ_ONLY.search(row["text"]))


def _write_defect(view: TimelineIndex, mount: Resource) -> Defect | None:
    """Return why a file system accepts no writes. Reserved blocks keep the usage of a full one below 100%."""
    mounted = _mounted(view, mount.node).get(mount.name)
    if mounted and mounted["device"] not in _writable_devices(view, mount.node):
        return mounted.defect(DefectKind.READ_ONLY, "rw", "ro")
    space = listing_of(view, mount.node, "df", "mount").rows.get(mount.name)
    if space and space["available"] == "0" and space["size"] != "0":
        return space.defect(DefectKind.FULL, actual="0")
    inodes = listing_of(view, mount.node, "inodes", "mount").rows.get(mount.name)
    # Btrfs and FAT have no fixed number of inodes, and report a total of 0.
    if inodes and inodes["available"] == "0" and inodes["total"] != "0":
        return inodes.defect(DefectKind.NO_INODES, actual="0")
    return None


def describe_path(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return whether a host directory, file or device node exists, and the mount point of a directory or file."""
    paths = listing_of(view, resource.node, "referenced_paths", "path").rows
    state = state_of_path(paths.get(resource.name) or paths.get(resource.name.rstrip("/")))
    mount = mount_above(view, resource.node, resource.name)
    if mount is None or resource.kind is ResourceKind.DEVICE:
        return state
    need = Requirement(resource, (mount,), RequirementPurpose.RUN)
    return replace(state, requirements=(need,), is_complete=True, is_working=state.is_seen)


def state_of_path(row: ListedRow | None) -> ResourceState:
    """Return what the collector found at a path. For a missing one, `actual` is the nearest existing directory."""
    if row is None or row["state"] != "missing":
        return ResourceState(is_seen=row is not None and row["state"] == "present")
    siblings = tuple(filter(None, row["siblings"].split("/")))
    return ResourceState(defect=replace(row.defect(DefectKind.MISSING, row["path"], row["parent"]), similar=siblings))


def with_logged_reason(view: TimelineIndex, mount: Resource, device: str, defect: Defect) -> Defect:
    """Return the defect of an unmounted file system with its `problem`, and with its device as the `actual` value."""
    if error := _last_in_this_boot(view, mount.node, "filesystem.mount_failed", "path", mount.name):
        problem = _PROBLEMS[error.fields["what"]]
        device = error.fields.get("device") or device
    elif error := _last_in_this_boot(view, mount.node, "service.failed", "unit", _check_unit(device)):
        problem = "inconsistent"
    else:
        return defect
    if problem == "bad_superblock" and not device:
        return defect  # A share fails with these words if its mount helper is not installed.
    lines = distinct_lines(*error.evidence[:1], *defect.evidence)
    return replace(defect, actual=device, problem=problem, evidence=lines)


def _check_unit(device: str) -> str:
    """Return the unit in which systemd runs fsck for a device."""
    escaped = device.removeprefix("/").replace("-", r"\x2d").replace("/", "-")
    return f"systemd-fsck@{escaped}.service"


def _last_in_this_boot(view: TimelineIndex, node: str, kind: str, field: str, value: str) -> Event | None:
    booted_us = max((boot.start.us for boot in view.boots_of(node)[-1:] if boot.start), default=0)
    return next((event for at, event in view.events_with(node, field, value, kind)[-1:] if at.us >= booted_us), None)


@remembered
def find_boot_mount(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return a mount that the boot requires and that systemd has given up on. An entry with `nofail` is only wanted."""
    units = listed_units(view, node)
    target = units.get("local-fs.target", ListedUnit())
    has_booted = units.get("multi-user.target", ListedUnit()).active == "active"
    if not target.is_down or has_booted or mount_table(view, node) is None:
        return None
    failed = {name: units[name] for name in target.requires if name in units and units[name].is_down}
    for path, entry in known_mounts(view, node).items():
        unit = failed.get(_unit_of_mount(path))
        if unit is not None and not unit.is_queued:
            lines = distinct_lines(entry.line, *unit.evidence)
            facts = {"file": "/etc/fstab", "number": entry["line"]}
            if entry["device"].startswith("/") and not entry["device"].startswith(("/dev/", "//")):
                facts["source_path"] = entry["device"]
            return NodeDefect(
                DefectKind.INACTIVE, path, entry["device"], evidence=lines, problem="boot_mount", facts=facts
            )
    return None


def _unit_of_mount(path: str) -> str:
    escaped = path.strip("/").replace("-", r"\x2d").replace(" ", r"\x20")
    return f"{escaped.replace('/', '-')}.mount"
