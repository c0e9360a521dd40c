"""What a VM or container needs from its node."""

from pveforensics.history.cluster_config import bridge_of
from pveforensics.history.cluster_config.build import configuration_of_view
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model.dependencies import (
    Defect,
    DefectKind,
    Requirement,
    RequirementPurpose,
    Resource,
    ResourceKind,
    ResourceState,
)


def describe_guest(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the volumes and bridges that a guest needs."""
    guest = configuration_of_view(view).guests.get(resource.name)
    if guest is None:
        return ResourceState()
    needs = []
    for disk in guest.disks:
        if disk.storage and disk.kind not in ("unused", "cloudinit"):
            volume = Resource(ResourceKind.VOLUME, f"{disk.storage}:{disk.volume}", resource.node)
            needs.append(Requirement(resource, (volume,), RequirementPurpose.RUN, disk.evidence, disk.key))
    for key, value in guest.options.items():
        if key.startswith("net") and bridge_of(value):
            bridge = Resource(ResourceKind.BRIDGE, bridge_of(value), resource.node)
            needs.append(Requirement(resource, (bridge,), RequirementPurpose.START, guest.lines.get(key), key))
    return ResourceState(tuple(needs), is_seen=True)


def describe_volume(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the storage of a volume, and whether `lvs` lacks the volume."""
    configuration = configuration_of_view(view)
    storage_id, _, name = resource.name.partition(":")
    need = Requirement(resource, (Resource(ResourceKind.STORAGE, storage_id, resource.node),), RequirementPurpose.RUN)
    storage = configuration.storage(storage_id)
    group = storage.options.get("vgname") if storage else None
    listed = configuration.volumes.get(resource.node)
    is_missing = group and listed and (group, name) not in listed
    return ResourceState((need,), Defect(DefectKind.MISSING, name) if is_missing else None)


def describe_storage(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return whether a storage is defined and enabled."""
    configuration = configuration_of_view(view)
    storage = configuration.storage(resource.name)
    if storage is None:
        return ResourceState(defect=Defect(DefectKind.MISSING, resource.name) if configuration.storages else None)
    disabled = Defect(DefectKind.DISABLED, evidence=distinct_lines(storage.evidence))
    return ResourceState(defect=disabled if storage.disabled else None, is_seen=True)


def describe_bridge(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return whether `ip address` lists a bridge."""
    for dump in view.snapshots_of(resource.node, "interface_counters"):
        if any(row["iface"] == resource.name for row in dump.rows):
            return ResourceState(is_seen=True)
        if "is_cut" not in dump.fields:
            return ResourceState(defect=Defect(DefectKind.MISSING, resource.name, evidence=dump.evidence[:1]))
    return ResourceState()
