"""Decides which of the collected requirements of a resource applied at a time."""

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import Requirement, Resource, ResourceKind, ResourceState
from pveforensics.setup.basis import Basis, Dated, date_by_file
from pveforensics.setup.earlier.guests import guest_at, known_guests
from pveforensics.setup.earlier.storages import storages_at
from pveforensics.setup.references import references_of
from pveforensics.setup.versions.earlier_values import differences_at
from pveforensics.setup.versions.file_times import written_at
from pveforensics.setup.versions.settings import INTERFACES, STORAGE_CFG, FileId
from pveforensics.timebase import Instant

_INTERFACES = (ResourceKind.BRIDGE, ResourceKind.BOND, ResourceKind.VLAN, ResourceKind.NIC, ResourceKind.ROUTE)
_ON_DISKS = (ResourceKind.POOL, ResourceKind.VOLUME_GROUP, ResourceKind.MOUNT)
"""Each boot may give the disks below these other names."""


def requirements_at(
    view: TimelineIndex, resource: Resource, collected: ResourceState, at: Instant | None
) -> Dated[tuple[Requirement, ...]]:
    """Return what a resource needed at a time."""
    needs = collected.requirements
    if resource.kind is ResourceKind.GUEST:
        return _of_guest(view, resource, needs, at)
    if resource.kind is ResourceKind.STORAGE:
        unedited = _without_edited(view, needs, FileId(STORAGE_CFG), f"storage:{resource.name}", at)
        return storages_at(view, at).with_value(unedited)
    if resource.kind in _INTERFACES:
        unedited = _without_edited(view, needs, FileId(INTERFACES, resource.node), f"interface:{resource.name}", at)
        return date_by_file(unedited, network_written_at(view, resource.node), at)
    boots = view.boots_of(resource.node)
    if resource.kind in _ON_DISKS and len(boots) > 1:
        return date_by_file(needs, boots[-1].start, at)
    return Dated(needs, Basis.SHOWN if resource.kind is ResourceKind.VOLUME or not needs else Basis.ASSUMED)


def earlier_state(view: TimelineIndex, resource: Resource, collected: ResourceState, at: Instant) -> ResourceState:
    """Return the requirements at a time. After a later edit or boot, they do not prove that nothing else was needed."""
    dated = requirements_at(view, resource, collected, at)
    # Every backup and migration rewrites the file of a guest.
    may_differ = dated.rewritten is not None and resource.kind is not ResourceKind.GUEST
    is_unchanged = dated.value == collected.requirements and not may_differ
    return collected if is_unchanged else ResourceState(dated.or_else(()))


@remembered
def network_written_at(view: TimelineIndex, node: str) -> Instant | None:
    """Return when the network configuration of a node was last saved."""
    lines = (line for file in view.snapshots_of(node, "interfaces") for line in file.evidence[:1])
    times = (written_at(view, line) for line in lines if line.path.endswith(INTERFACES[1:]))
    return max(filter(None, times), default=None)


def _without_edited(
    view: TimelineIndex, needs: tuple[Requirement, ...], file: FileId, section: str, at: Instant | None
) -> tuple[Requirement, ...]:
    edited = differences_at(view, file, at)
    return tuple(need for need in needs if (section, need.key) not in edited)


def _of_guest(
    view: TimelineIndex, user: Resource, needs: tuple[Requirement, ...], at: Instant | None
) -> Dated[tuple[Requirement, ...]]:
    dated = guest_at(view, user.name, at)
    if dated.value is None:
        return dated.with_value(None)
    collected = known_guests(view)[user.name]
    if dated.value is collected:
        return dated.with_value(needs)
    earlier = list(references_of(dated.value))
    current = list(references_of(collected))
    edited_keys = {reference.key for reference in current if reference not in earlier}
    former = []
    for reference in earlier:
        if reference not in current:
            part = Resource(reference.kind, reference.name, user.node)
            former.append(Requirement(user, (part,), reference.purpose, reference.evidence, reference.key))
    return dated.with_value((*(need for need in needs if need.key not in edited_keys), *former))
