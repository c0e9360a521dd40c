"""What a VM or container needs from a node. What the bundle does not show is not required."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, line_of_field, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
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
from pveforensics.setup.dependencies.guest_networks import network_requirements
from pveforensics.setup.dependencies.listings import ListedRow, listing_of
from pveforensics.setup.dependencies.storage import content_defect
from pveforensics.setup.parts import FIRST_MAPPED_ID, Guest, is_set
from pveforensics.setup.references import GuestReference, option_references, parse_properties, references_of

_FLAGS_OF_CPU_TYPE = {
    "x86-64-v2": ("sse4_2",),
    "x86-64-v2-AES": ("sse4_2", "aes"),
    "x86-64-v3": ("aes", "avx2"),
    "x86-64-v4": ("aes", "avx2", "avx512f"),
}
"""The flags that distinguish the generic CPU types (qemu-server:src/PVE/QemuServer/CPUConfig.pm)."""

_ID_MAP = LazyPattern(r"(?a)([ug])\s+(\d{1,10})\s+(\d{1,10})\s+(\d{1,10})")
_DEFAULT_ID_COUNT = 65_536
_KVM = "/dev/kvm"


def describe_guest(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return what a guest needs on the node of `resource`, which may be another than its own."""
    guest = configuration_of_view(view).guests.get(resource.name)
    if guest is None:
        return ResourceState()
    needs = [need for reference in references_of(guest) for need in _requirements(view, guest, resource, reference)]
    needs += _content_requirements(view, guest, resource)
    needs += _capacity_requirements(view, guest, resource)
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
    if row is None or row["type"] not in ("file", "directory"):
        return None
    return row.defect(DefectKind.MISMATCH, "device", row["type"])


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
    content = "rootdir" if guest.is_container else "images"
    # The start of a container checks only the storages of its images.
    for disk in (disk for disk in guest.disks if not guest.is_container or disk.name.startswith("vm-")):
        defect = content_defect(view, disk.storage, "iso" if disk.volume.startswith("iso/") else content)
        # No start checks the content type of an unused disk or a saved state.
        if defect is not None and disk.kind not in ("unused", "vmstate"):
            storage = Resource(ResourceKind.STORAGE, disk.storage, user.node)
            yield Requirement(user, (storage,), RequirementPurpose.START, disk.evidence, disk.key, defect)


class _IdMapping(NamedTuple):
    """A range of user or group IDs of a container, and the file that must grant its IDs on the host."""

    file: str
    inside: int
    outside: int
    size: int
    key: str
    evidence: Evidence | None


def _capacity_requirements(view: TimelineIndex, guest: Guest, user: Resource) -> Iterator[Requirement]:
    """Yield the unmet requirements of a guest that concern the node as a whole."""
    if guest.is_container:
        yield from _id_requirements(view, guest, user)
        return
    uses_kvm = guest.options.get("kvm") != "0" and guest.options.get("arch", "x86_64") == "x86_64"
    host = listing_of(view, user.node, "host_capacity").rows.get("")
    cpu_count_key = "cores" if "cores" in guest.options else "sockets"
    checks = (
        (ResourceKind.MEMORY, "memory", _lack_of_memory(view, guest, user.node)),
        (ResourceKind.CPU, cpu_count_key, _lack_of_cpus(view, guest, user.node, host)),
        (ResourceKind.CPU, "cpu", _lack_of_flags(guest, host) if host and uses_kvm else None),
    )
    for kind, key, defect in checks:
        if defect is not None:
            part = Resource(kind, key, user.node)
            yield Requirement(user, (part,), RequirementPurpose.START, guest.lines.get(key), key, defect)
    if uses_kvm and _KVM in listing_of(view, user.node, "referenced_paths", "path").rows:
        device = Resource(ResourceKind.DEVICE, _KVM, user.node)
        yield Requirement(user, (device,), RequirementPurpose.START, guest.lines.get("kvm"), "kvm")


def _lack_of_memory(view: TimelineIndex, guest: Guest, node: str) -> Defect | None:
    """Return the defect of a node whose RAM and swap are smaller than a VM. The kernel refuses such an allocation."""
    wanted_mib = whole_number(parse_properties(guest.options.get("memory", ""), "current").get("current"))
    for meminfo in view.snapshots_of(node, "meminfo")[-1:]:
        total_mib = whole_number(meminfo.fields.get("total_mib"))
        swap_kib = meminfo.fields.get("swap_kib")
        if total_mib and swap_kib and wanted_mib > total_mib + whole_number(swap_kib) // 1024:
            lines = line_of_field(meminfo, "total_kib")
            return Defect(DefectKind.INSUFFICIENT, f"{wanted_mib} MiB", f"{total_mib} MiB", evidence=lines)
    return None


def _lack_of_cpus(view: TimelineIndex, guest: Guest, node: str, host: ListedRow | None) -> Defect | None:
    wanted = whole_number(guest.options.get("sockets", "1")) * whole_number(guest.options.get("cores", "1"))
    row = host or listing_of(view, node, "metrics", "name").rows.get(node)
    if row is None or not 0 < whole_number(row["cpus"]) < wanted:
        return None
    return row.defect(DefectKind.INSUFFICIENT, str(wanted), row["cpus"])


def _lack_of_flags(guest: Guest, host: ListedRow) -> Defect | None:
    properties = parse_properties(guest.options.get("cpu", ""), "cputype")
    cpu_type = properties.get("cputype", "")
    turned_off = properties.get("flags", "").split(";")
    present = host["flags"].split()
    needed = _FLAGS_OF_CPU_TYPE.get(cpu_type, ())
    absent = [flag for flag in needed if flag not in present and f"-{flag}" not in turned_off]
    return host.defect(DefectKind.MISMATCH, cpu_type, f"no {absent[0]}") if present and absent else None


def _id_requirements(view: TimelineIndex, guest: Guest, user: Resource) -> Iterator[Requirement]:
    """Yield an unmet requirement for each range of an ID map that overlaps another or is not granted to root."""
    mappings = _id_mappings(guest)
    ungranted = ((mapping, _lack_of_grant(view, user.node, mapping)) for mapping in mappings)
    for mapping, defect in (*ungranted, *_overlaps(mappings)):
        if defect is not None:
            resource = Resource(ResourceKind.ID_MAP, mapping.file, user.node)
            yield Requirement(user, (resource,), RequirementPurpose.START, mapping.evidence, mapping.key, defect)


def _id_mappings(guest: Guest) -> list[_IdMapping]:
    mappings = []
    for entry in guest.lxc_entries:
        if entry.key == "lxc.idmap" and (found := _ID_MAP.fullmatch(entry.value)):
            inside, outside, size = map(int, found.groups()[1:])
            mappings.append(_IdMapping(f"sub{found[1]}id", inside, outside, size, entry.key, entry.evidence))
    if mappings or not is_set(guest.options, "unprivileged"):
        return mappings
    line = guest.lines.get("unprivileged")
    return [
        _IdMapping(file, 0, FIRST_MAPPED_ID, _DEFAULT_ID_COUNT, "unprivileged", line) for file in ("subuid", "subgid")
    ]


def _lack_of_grant(view: TimelineIndex, node: str, mapping: _IdMapping) -> Defect | None:
    """Return the defect of a range that /etc/subuid or /etc/subgid does not cover. Root may always map its own ID."""
    listing = listing_of(view, node, "id_ranges", "file", "first", "count")
    grants = [row for row in listing.rows.values() if row["file"] == mapping.file]
    next_id = max(mapping.outside, 1)
    for first, count in sorted((whole_number(row["first"]), whole_number(row["count"])) for row in grants):
        if first <= next_id:
            next_id = max(next_id, first + count)
    if not listing.proof or next_id >= mapping.outside + mapping.size:
        return None
    granted = ", ".join(f"root:{row['first']}:{row['count']}" for row in grants)
    lines = distinct_lines(*(row.line for row in grants)) or listing.proof
    return Defect(DefectKind.MISSING, f"root:{mapping.outside}:{mapping.size}", granted, evidence=lines)


def _overlaps(mappings: Sequence[_IdMapping]) -> Iterator[tuple[_IdMapping, Defect]]:
    """Yield the ranges that map an ID of the container a second time, which the kernel rejects."""
    for earlier, later in pairwise(sorted(mappings, key=lambda mapping: (mapping.file, mapping.inside))):
        if earlier.file == later.file and later.inside < earlier.inside + earlier.size:
            yield later, Defect(DefectKind.IN_USE, actual=str(later.inside), evidence=distinct_lines(earlier.evidence))
