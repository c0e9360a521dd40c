"""Finds the file systems that the kernel has made read-only or shut down."""

from collections.abc import Iterator, Mapping

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.storage_facts import (
    guest_records,
    name_on_node,
    open_faults,
    running_guests,
    unguarded_storages,
    users_of_mount,
)
from pveforensics.model import StepMatch
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.dependencies.block_devices import disk_resource

_SYSTEM_MOUNTS = frozenset({"/", "/usr", "/var", "/var/log"})


def find_read_only_file_systems(context: StateContext) -> Iterator[Need]:
    """Yield a need for each file system that no longer accepts writes."""
    running = running_guests(context)
    for fault, findings in open_faults(context, "filesystem-damaged"):
        if fault.fields["how"] not in ("readonly", "stopped"):
            continue
        if (owner := fault.fields["owner"]).startswith("ct:"):
            of_guest: RepairFacts = {**context.guest_facts(owner), "node": fault.node, "name": owner}
            yield Need("container-read-only", owner, of_guest, findings, guests=[owner])
            continue
        device = _path_of(context, fault)
        mount = _mount_of(context, fault.node, device) if fault.fields["listed_as"] else {}
        path = mount.get("mount", "")
        with_files = users_of_mount(context, fault.node, path, ResourceKind.GUEST)
        users = sorted({*fault.fields.get("guests", "").split(), *with_files})
        facts: RepairFacts = {
            "node": fault.node,
            "device": device,
            "mount": path,
            "directories": unguarded_storages(context, fault.node, path),
            "type": mount.get("type", ""),
            "is_system": path in _SYSTEM_MOUNTS,
            "users": users,
            "running": guest_records(context, running.intersection(users)),
        }
        yield Need("file-system-read-only", subject=name_on_node(device, fault.node), facts=facts, findings=findings)


def _path_of(context: StateContext, fault: StepMatch) -> str:
    """Return the path of the device. The field `listed_as` is set only if its present name is known."""
    name = fault.fields["dev"]
    if fault.fields["mount"] and fault.fields["listed_as"]:
        name = disk_resource(context.view, fault.node, fault.fields["listed_as"]).name
    return f"/dev/{name}"


def _mount_of(context: StateContext, node: str, device: str) -> Mapping[str, str]:
    """Return the row with the mount point and type of a device. It is empty unless the device has exactly one."""
    rows = (row for dump in context.view.snapshots_of(node, "df", "mounts") for row in dump.rows)
    mounts = {row["mount"]: row for row in rows if row["device"] == device and row.get("type")}
    return next(iter(mounts.values())) if len(mounts) == 1 else {}
