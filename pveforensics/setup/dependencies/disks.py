"""What block devices, volume groups, thin pools and ZFS pools are built on."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.command_outputs import thin_pool_fault
from pveforensics.index.evidence import line_of_field, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot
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
from pveforensics.setup.dependencies.block_devices import backing_of, disk_resource
from pveforensics.setup.dependencies.listings import ListedRow, is_whole_output, listing_of

_PART_OF_DISK = LazyPattern(r"((?:sd|vd|hd|xvd)[a-z]+)\d+|([a-z]+\d+(?:n\d+)?)p\d+|(nvme\d+)n\d+")
"""Matches a partition or an NVMe namespace. The group that matches is the device that it is part of."""

_WHOLE_DISK = LazyPattern(r"(?:sd|vd|hd|xvd)[a-z]+|(?:nvme|mmcblk)\d+")
_WORKING_STATES = ("ONLINE", "DEGRADED")
_FAILED_STATES = ("FAULTED", "OFFLINE", "UNAVAIL", "REMOVED", "SUSPENDED")

_DEFECT_BY_THIN_FAULT = {
    "full": DefectKind.FULL,
    "metadata": DefectKind.FULL,
    "readonly": DefectKind.READ_ONLY,
    "damaged": DefectKind.FAILED,
}


def _needs_disks(
    view: TimelineIndex, user: Resource, devices: Iterable[str], line: Evidence | None, spare: int | None = None
) -> Requirement:
    """Return the need for disks of which `spare` may fail. By default, one of them is enough."""
    disks = tuple(dict.fromkeys(disk_resource(view, user.node, device) for device in devices))
    needed = min(len(disks), 1) if spare is None else max(len(disks) - spare, 0)
    return Requirement(user, disks, RequirementPurpose.RUN, line, needed=needed)


def describe_disk(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return what a partition, virtual device, RAID array or multipath device is stored on."""
    defect = _failed_disks(view, resource.node).get(resource.name)
    if need := _base_of_disk(view, resource):
        return ResourceState((need,), defect, is_complete=True)
    is_local = bool(_WHOLE_DISK.fullmatch(resource.name)) and _has_only_local_disks(view, resource.node)
    return ResourceState(defect=defect, is_complete=is_local)


def _base_of_disk(view: TimelineIndex, disk: Resource) -> Requirement | None:
    if part := _PART_OF_DISK.fullmatch(disk.name):
        return _needs_disks(view, disk, filter(None, part.groups()), None)
    if members := _combined_devices(view, disk.node).get(disk):
        return members
    backing = backing_of(view, disk)
    return Requirement(disk, backing, RequirementPurpose.RUN) if backing else None


@remembered
def _combined_devices(view: TimelineIndex, node: str) -> Mapping[Resource, Requirement]:
    """Return the paths of each multipath device and the members of each software RAID array."""
    needs = []
    for output in view.snapshots_of(node, "multipath"):
        device = Resource(ResourceKind.DISK, f"mapper/{output.fields['map']}", node)
        paths = (row["path"] for row in output.rows)
        needs.append(_needs_disks(view, device, paths, next(iter(output.evidence), None)))
    for output in view.snapshots_of(node, "mdstat"):
        array = Resource(ResourceKind.DISK, output.fields["array"], node)
        for line in output.evidence[:1]:
            members = re.findall(r" (\w+)\[\d+\]", line.text)
            needs.append(_needs_disks(view, array, members, line, spare=0 if " raid0 " in line.text else None))
    return {need.user: need for need in needs if need.any_of}


@remembered
def _has_only_local_disks(view: TimelineIndex, node: str) -> bool:
    """Return whether the configuration is known and nothing suggests a SAN, whose LUNs are named like local disks."""
    storages = configuration_of_view(view).storages
    if storages is None or view.snapshots_of(node, "multipath", "iscsi_sessions"):
        return False
    return not any(
        storage.type == "iscsi" or (storage.type in ("lvm", "dir") and storage.shared) for storage in storages.values()
    )


@remembered
def _failed_disks(view: TimelineIndex, node: str) -> Mapping[str, Defect]:
    """Return the devices that ZFS or multipath lists as failed."""
    of_pools = listing_of(view, node, "zpool_status", "name").rows
    paths = listing_of(view, node, "multipath", "path").rows
    return {
        name: row.defect(DefectKind.FAILED, actual=row["state"])
        for name, row in (*of_pools.items(), *paths.items())
        if row["state"] in (*_FAILED_STATES, "failed")
    }


@remembered
def _physical_volumes_by_group(view: TimelineIndex, node: str) -> Mapping[str, Sequence[ListedRow]]:
    return group_by_key((row["vg"], row) for row in listing_of(view, node, "pvs", "vg", "device").rows.values())


def describe_volume_group(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the physical volumes of a group. If it has several, a volume may survive the loss of any one."""
    members = _physical_volumes_by_group(view, resource.node).get(resource.name)
    if members:
        need = _needs_disks(view, resource, (row["device"] for row in members), members[0].line)
        return ResourceState((need,), is_seen=True, is_complete=True)
    if resource.name in listing_of(view, resource.node, "lvs", "vg").rows:
        return ResourceState(is_seen=True)
    groups = listing_of(view, resource.node, "pvs", "vg")
    return ResourceState(defect=groups.absence_of(resource.name, groups.rows))


def describe_thin_pool(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the volume group of a thin pool such as `pve/data`, and whether the pool accepts writes."""
    group = Resource(ResourceKind.VOLUME_GROUP, resource.name.partition("/")[0], resource.node)
    volumes = listing_of(view, resource.node, "lvs", "vg", "lv")
    row = volumes.rows.get(resource.name)
    defect = volumes.absence_of(resource.name, _thin_pools(view, resource.node))
    if row is not None and (fault := thin_pool_fault(row.values)):
        defect = row.defect(_DEFECT_BY_THIN_FAULT[fault], actual=fault)
    need = Requirement(resource, (group,), RequirementPurpose.RUN)
    return ResourceState((need,), defect, is_seen=row is not None, is_complete=True)


def name_thin_pool(view: TimelineIndex, node: str, fault: Mapping[str, str]) -> str:
    """Return a name such as `pve/data` for the fields of a fault, or nothing. The kernel logs only a device number."""
    if "/" in fault.get("pool", ""):
        return fault["pool"]
    storage = configuration_of_view(view).storage(fault.get("storage", ""))
    if storage is not None and storage.thin_pool:
        return storage.thin_pool
    return only_name(list(_thin_pools(view, node)))


def _thin_pools(view: TimelineIndex, node: str) -> Iterator[str]:
    volumes = listing_of(view, node, "lvs", "vg", "lv").rows
    return (name for name, row in volumes.items() if row["attr"].startswith("t"))


def describe_dataset(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the pool of a ZFS dataset, and whether the dataset exists and has free space."""
    datasets = listing_of(view, resource.node, "zfs_list", "name")
    pool = Resource(ResourceKind.POOL, resource.name.partition("/")[0], resource.node)
    parents = (name for name in datasets.rows if "-disk-" not in name and "@" not in name)
    defect = datasets.absence_of(resource.name, parents)
    need = Requirement(resource, (pool,), RequirementPurpose.RUN)
    row = datasets.rows.get(resource.name)
    return ResourceState((need,), defect or lack_of_space(row), is_seen=row is not None, is_complete=True)


def lack_of_space(dataset: ListedRow | None) -> Defect | None:
    """Return the defect of a dataset for which `zfs list` shows no available space."""
    return dataset.defect(DefectKind.FULL, actual="0") if dataset and dataset["avail"] in ("0", "0B") else None


def describe_pool(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the disks of a ZFS pool, and whether it is imported and works."""
    statuses = view.snapshots_of(resource.node, "zpool_status")
    outputs = [output for output in statuses if output.fields["pool"] == resource.name]
    if not outputs:
        datasets = listing_of(view, resource.node, "zfs_list", "name")
        pools = (name for name, row in datasets.rows.items() if "/" not in name and row["avail"])
        return ResourceState(defect=datasets.absence_of(resource.name, pools), is_seen=resource.name in datasets.rows)
    state = outputs[-1].fields.get("state", "")
    failure = Defect(DefectKind.FAILED, "ONLINE", state, evidence=line_of_field(outputs[-1], "state"))
    needs = tuple(_vdev_requirements(view, resource, max(reversed(outputs), key=lambda output: len(output.rows))))
    return ResourceState(
        requirements=needs,
        defect=failure if state in _FAILED_STATES else None,
        is_seen=True,
        is_complete=bool(needs),
        is_working=state in _WORKING_STATES,
    )


def is_listed_pool(view: TimelineIndex, node: str, pool: str) -> bool:
    """Return whether command output shows that a pool is imported."""
    has_status = any(output.fields["pool"] == pool for output in view.snapshots_of(node, "zpool_status"))
    return has_status or pool in listing_of(view, node, "zfs_list", "name").rows


def prove_missing_pool(view: TimelineIndex, node: str, pool: str) -> tuple[Evidence, ...]:
    """Return the complete list of pools or datasets that lacks a pool, if there is one."""
    if not pool or is_listed_pool(view, node, pool):
        return ()
    # Only `zpool list` has sizes. `zpool status` is often limited to one pool, or to those with errors.
    lists = (output for output in view.snapshots_of(node, "zpool_status") if "size" in output.fields)
    of_pools = next((output.evidence[:1] for output in lists if is_whole_output(view, output)), ())
    return of_pools or listing_of(view, node, "zfs_list", "name").proof


def _vdev_requirements(view: TimelineIndex, pool: Resource, status: Snapshot) -> Iterator[Requirement]:
    """Yield the need for each mirror, RAIDZ group or single disk. Log, cache and spare devices are optional."""
    vdevs: list[tuple[Mapping[str, str], list[str]]] = []
    optional = []
    for position, row in enumerate(status.rows[1:], 1):
        # A heading such as `cache` has no row, so it leaves a gap in the line numbers.
        follows_heading = whole_number(row.get("line")) != whole_number(status.rows[0].get("line")) + position
        is_device = row["role"] == "device"
        if follows_heading:
            optional += [row["name"]] if is_device else []
        elif row["name"].startswith(("mirror-", "raidz", "draid")):
            vdevs.append((row, []))
        elif is_device and vdevs and vdevs[-1][0]["role"] == "group":
            vdevs[-1][1].append(row["name"])
        elif is_device:
            vdevs.append((row, [row["name"]]))
    for row, devices in vdevs:
        parity = re.match(r"(?:raidz|draid)([123])", row["name"])
        yield _needs_disks(view, pool, devices, status.line_of_row(row), int(parity[1]) if parity else None)
    if optional:
        yield _needs_disks(view, pool, optional, None, spare=len(optional))
