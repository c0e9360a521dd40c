"""What a VM or container needs from a node."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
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
from pveforensics.setup.dependencies.capacity import capacity_requirements
from pveforensics.setup.dependencies.guest_networks import network_requirements
from pveforensics.setup.dependencies.listings import listing_of
from pveforensics.setup.dependencies.storage import content_defect
from pveforensics.setup.parts import Guest
from pveforensics.setup.references import GuestReference, option_references, references_of


def describe_guest(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return what a guest needs on the node of `resource`, which may be another than its own."""
    guest = configuration_of_view(view).guests.get(resource.name)
    if guest is None:
        return ResourceState()
    needs = [need for reference in references_of(guest) for need in _requirements(view, guest, resource, reference)]
    needs += _content_requirements(view, guest, resource)
    needs += capacity_requirements(view, guest, resource)
    # Raw QEMU arguments and hook scripts can use anything.
    is_complete = bool(guest.disks) and guest.options.keys().isdisjoint(("args", "hookscript"))
    return ResourceState(tuple(needs), is_seen=True, is_complete=is_complete)


def _requirements(
    view: TimelineIndex, guest: Guest, user: Resource, reference: GuestReference
) -> Iterator[Requirement]:
    """Yield what one reference requires, including what the resource must be like for this guest."""
    if reference.kind is ResourceKind.BRIDGE:
        yield from network_requirements(view, guest, user, reference)
        return
    resource = Resource(reference.kind, reference.name, user.node)
    defect = None
    if reference.key == "hookscript":
        defect = _lack_of_permission(view, resource)
    elif reference.kind is ResourceKind.PCI_DEVICE:
        defect = _use_by_other_vm(view, guest, resource)
    elif reference.key.startswith("dev"):
        defect = _wrong_file_type(view, resource)
    needed = 0 if reference.is_optional else 1
    yield Requirement(user, (resource,), reference.purpose, reference.evidence, reference.key, defect, needed)


def _lack_of_permission(view: TimelineIndex, script: Resource) -> Defect | None:
    """Return the defect of a script that nobody may execute. The digit of a mode is odd if it allows that."""
    row = listing_of(view, script.node, "referenced_paths", "volume").rows.get(script.name)
    if row is None or not row["mode"] or any(digit in "1357" for digit in row["mode"][-3:]):
        return None
    return row.defect(DefectKind.NOT_EXECUTABLE, row["path"], row["mode"])


def _wrong_file_type(view: TimelineIndex, device: Resource) -> Defect | None:
    row = listing_of(view, device.node, "referenced_paths", "path").rows.get(device.name)
    return (
        row.defect(DefectKind.MISMATCH, "device", row["type"]) if row and row["type"] in ("file", "directory") else None
    )


def _use_by_other_vm(view: TimelineIndex, guest: Guest, device: Resource) -> Defect | None:
    """Return the defect of a PCI device that another running VM holds, as a whole or by the same function."""
    holders = [
        (sid, reference)
        for sid, reference in _held_pci_devices(view, device.node).get(device.name.partition(".")[0], ())
        if reference.name.startswith(device.name) or device.name.startswith(reference.name)
    ]
    if not holders or any(sid == guest.sid for sid, _ in holders):
        return None
    sid, reference = holders[0]
    return Defect(DefectKind.IN_USE, device.name, sid, evidence=distinct_lines(reference.evidence))


@remembered
def _held_pci_devices(view: TimelineIndex, node: str) -> Mapping[str, Sequence[tuple[str, GuestReference]]]:
    """Return the PCI devices of a node's running VMs by slot. A mediated device can serve several VMs."""
    listed = listing_of(view, node, "qm_list", "vmid").rows
    running = (configuration_of_view(view).guest_of(vmid) for vmid, row in listed.items() if row["status"] == "running")
    return group_by_key(
        (reference.name.partition(".")[0], (guest.sid, reference))
        for guest in filter(None, running)
        for reference in option_references(guest)
        if reference.kind is ResourceKind.PCI_DEVICE and "mdev=" not in guest.options[reference.key]
    )


def _content_requirements(view: TimelineIndex, guest: Guest, user: Resource) -> Iterator[Requirement]:
    """Yield an unmet requirement for each drive whose storage does not allow its content type."""
    is_vm = guest.sid.startswith("vm:")
    content = "images" if is_vm else "rootdir"
    # The start of a container checks only the storages of its images.
    for disk in (disk for disk in guest.disks if is_vm or disk.name.startswith("vm-")):
        defect = content_defect(view, disk.storage, "iso" if disk.volume.startswith("iso/") else content)
        if defect is not None and disk.kind != "unused":
            storage = Resource(ResourceKind.STORAGE, disk.storage, user.node)
            yield Requirement(user, (storage,), RequirementPurpose.START, disk.evidence, disk.key, defect)
