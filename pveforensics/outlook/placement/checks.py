"""The decision table for a guest's disks, devices, bridges, scripts and locks on a node that HA may choose."""

from collections.abc import Hashable, Iterable, Iterator
from enum import IntEnum
from typing import Any, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.index.evidence import distinct_lines
from pveforensics.model import Evidence
from pveforensics.model.dependencies import Defect, DefectKind, ResourceKind
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.devices import is_mapped, pci_ids_at
from pveforensics.setup.dependencies.network import lacks_bridge
from pveforensics.setup.dependencies.storage import storage_defect
from pveforensics.setup.parts import Disk, Guest, ReplicationJob, ReplicationState, Storage
from pveforensics.setup.references import GuestReference, option_references
from pveforensics.timebase import SECOND, Instant, duration_words

ORDER = ("ok", "stale", "unknown", "start_fails", "wrong_data")
"""The verdicts from best to worst. A guest gets the worst verdict of its disks and devices."""


_MOST_FAILURES = 3  # After more consecutive failures of its job, a replica no longer counts as current.


class PlacementRow(IntEnum):
    """The rows of the table in docs/reference/placement.md. Their numbers are in the JSON report and never change."""

    UNDETERMINED = 0
    SHARED_STORAGE = 1
    SHARED_STORAGE_RESTRICTED = 2
    SHARED_STORAGE_INACTIVE = 3
    REPLICATED = 4
    REPLICATION_BROKEN = 5
    REPLICATED_ELSEWHERE = 6
    NOT_REPLICATED = 7
    UNMANAGED_DATASET = 8
    LOCAL_STORAGE = 9
    FOREIGN_VOLUME = 10
    FALSELY_SHARED = 11
    EXCLUDED_FROM_REPLICATION = 12
    STORAGE_UNDEFINED = 13
    LOCAL_IMAGE = 14
    CLOUD_INIT = 15
    PCI_DEVICE = 16
    OTHER_PCI_DEVICE = 17
    RESOURCE_MAPPING = 18
    USB_DEVICE = 19
    HOST_PORT = 20
    HOST_PATH = 21
    SHARED_HOST_PATH = 22
    BRIDGE_MISSING = 23
    LOCAL_SNIPPET = 24
    LOCK_SURVIVES_RECOVERY = 25
    NO_OTHER_NODE = 26
    UNRESTRICTED_GROUP = 27
    LOCAL_MEMORY_IMAGE = 30
    FORMER_HOME = 31


class PlacementCheck(Struct, frozen=True):
    """The result of one check: the `row` of the table, a `verdict` from `ORDER`, the reason and the evidence.

    `bad` is false if the cause is not a configuration error, such as an offline storage or a lock. `age_s` is the age
    of the data, and `sure` is the confidence from 0 to 1. `never_copied` marks a disk whose replication job has never
    completed.
    """

    row: PlacementRow
    verdict: str
    why: str
    evidence: tuple[Evidence, ...] = ()
    subject: str = ""
    storage: str = ""
    age_s: float | None = None
    sure: float = 0.9
    bad: bool = True
    never_copied: bool = False
    missing: str = ""
    """The bridge or device that the node lacks, such as `bridge vmbr1`."""


class _OptionVerdict(NamedTuple):
    """The result of checking one guest option, before its evidence is added."""

    row: PlacementRow
    verdict: str
    why: str
    missing: str = ""


def check_guest(
    configuration: Configuration, guest: Guest, node: str, now: Instant | None
) -> tuple[PlacementCheck, ...]:
    """Check everything that may prevent the guest from starting on the node. Replica ages are measured at `now`."""
    return (*_check_disks(configuration, guest, node, now), *_check_options(configuration, guest, node))


def node_traits(configuration: Configuration, node: str) -> Hashable:
    """Return all that the checks of a portable guest read about a node. See `is_portable`."""
    storages = []
    for storage in (configuration.storages or {}).values():
        status, total, _ = configuration.status_of(node, storage.id)
        is_size_compared = storage.shared and storage.type == "dir"
        storages.append((storage.is_usable_on(node), storage.shared and status, is_size_compared and total))
    return tuple(storages), configuration.bridges.get(node)


def first_nodes_alike(configuration: Configuration, nodes: Iterable[str]) -> dict[str, str]:
    """Return, for each node, the first one that has the same `node_traits`."""
    first_by_traits: dict[Hashable, str] = {}
    return {node: first_by_traits.setdefault(node_traits(configuration, node), node) for node in nodes}


def is_portable(configuration: Configuration, guest: Guest) -> bool:
    """Return whether a guest has no local disk and no PCI, USB or mapped device.

    If such a guest passes all checks on one node, it has the same checks on every node with the same `node_traits`.
    """
    for disk in guest.disks:
        storage = configuration.storage(disk.storage)
        if storage is not None and not storage.shared and disk.kind not in ("cdrom", "cloudinit"):
            return False
    return not any(key.startswith(("hostpci", "usb", "virtiofs")) for key in guest.options)


def decisive_check(verdicts: Iterable[PlacementCheck]) -> PlacementCheck | None:
    """Return the first of the worst checks, with the evidence of all equally bad ones, or None if there are none."""
    every = list(verdicts)
    if not every:
        return None
    top = max(every, key=lambda each: ORDER.index(each.verdict))
    same = [each for each in every if each.verdict == top.verdict]
    age = max((each.age_s for each in same if each.age_s is not None), default=None)
    return replace(top, evidence=distinct_lines(*(line for each in same for line in each.evidence))[:12], age_s=age)


def overall_check(checks: Iterable[PlacementCheck]) -> PlacementCheck:
    """Return the decisive check of a guest on a node. A guest with nothing to check can start."""
    why = "the guest does not depend on any local resources"
    return decisive_check(checks) or PlacementCheck(PlacementRow.SHARED_STORAGE, "ok", why)


def _check_result(
    about: Disk | str, row: PlacementRow, verdict: str, why: str, *lines: Evidence | None, **more: Any
) -> PlacementCheck:
    """Build the result of a check of a disk, or of the option with the given key."""
    subject, storage = (about.key, about.storage) if isinstance(about, Disk) else (about, "")
    return PlacementCheck(row, verdict, why, distinct_lines(*lines), subject, storage, **more)


# --- disks -------------------------------------------------------------------------------------------


def _check_disks(
    configuration: Configuration, guest: Guest, node: str, now: Instant | None
) -> Iterator[PlacementCheck]:
    """Check the volumes that the guest needs to start, including the saved memory of a hibernated VM."""
    for disk in guest.disks:
        # A guest does not start without these kinds of disks and drives.
        if disk.storage and disk.kind in {"disk", "efi", "tpm", "rootfs", "mount", "cdrom", "cloudinit"}:
            yield _check_disk(configuration, guest, disk, node, now)
        elif disk.kind == "vmstate" and guest.lock == "suspended":
            found = _check_disk(configuration, guest, disk, node, now)
            # HA recovery removes the lock, so the start is attempted.
            if found.verdict in ("start_fails", "wrong_data"):
                why = f"the guest is hibernated, and its saved memory on storage {disk.storage} is not available on {node}"
                found = _check_result(
                    disk, PlacementRow.LOCAL_MEMORY_IMAGE, "start_fails", why, disk.evidence, guest.lines.get("lock")
                )
            yield found


def _check_disk(
    configuration: Configuration, guest: Guest, disk: Disk, node: str, now: Instant | None
) -> PlacementCheck:
    """Check whether a disk is available on the node, depending on the type of its storage."""
    if configuration.storages is None:
        why = f"storage.cfg is not in the bundle, so the type of storage {disk.storage} is unknown"
        return _check_result(disk, PlacementRow.UNDETERMINED, "unknown", why)
    storage = configuration.storage(disk.storage)
    defect = storage_defect(configuration, disk.storage, node)
    if storage is None or (defect is not None and defect.kind is not DefectKind.INACTIVE):
        return _on_unusable_storage(disk, storage, defect)
    lines = (disk.evidence, storage.evidence)
    if disk.kind == "cloudinit":
        why = "the cloud-init image is regenerated at each start"
        return _check_result(disk, PlacementRow.CLOUD_INIT, "ok", why, disk.evidence)
    if disk.kind == "cdrom":
        if storage.shared or disk.shared:
            why = f"the image in {disk.key} is on shared storage"
            return _check_result(disk, PlacementRow.SHARED_STORAGE, "ok", why, storage.evidence)
        image = f"{disk.storage}:{disk.volume}"
        why = f"the image {image} in {disk.key} is on local storage, and the guest cannot start on a node that lacks the file"
        # The confidence is lower because the node may have its own copy of the image.
        return _check_result(disk, PlacementRow.LOCAL_IMAGE, "start_fails", why, *lines, sure=0.7)
    if storage.shared:
        return _on_shared_storage(configuration, guest, disk, storage, node)
    if storage.type == "zfspool":
        return _on_zfs(configuration, guest, disk, storage, node, now)
    if storage.type in ("dir", "btrfs", "lvm", "lvmthin"):
        return _on_local_storage(configuration, guest, disk, storage, node)
    why = f"it is unknown whether all nodes share storage {storage.id} of type {storage.type}"
    return _check_result(disk, PlacementRow.UNDETERMINED, "unknown", why, storage.evidence)


def _on_unusable_storage(disk: Disk, storage: Storage | None, defect: Defect | None) -> PlacementCheck:
    """Return the result for a disk whose storage is not defined, disabled or restricted to other nodes."""
    row, how = PlacementRow.STORAGE_UNDEFINED, "disabled" if storage else "not defined"
    if storage is not None and defect is not None and defect.kind is DefectKind.RESTRICTED:
        row, how = _row_of_restricted(storage), f"restricted to {defect.actual}"
    why = f"storage {disk.storage} of {disk.key} is {how}"
    return _check_result(disk, row, "start_fails", why, disk.evidence, storage.evidence if storage else None)


def _row_of_restricted(storage: Storage) -> PlacementRow:
    """Return the table row for a disk whose storage is restricted to other nodes."""
    if storage.shared:
        return PlacementRow.SHARED_STORAGE_RESTRICTED
    return PlacementRow.NOT_REPLICATED if storage.type == "zfspool" else PlacementRow.LOCAL_STORAGE


def _on_shared_storage(
    configuration: Configuration, guest: Guest, disk: Disk, storage: Storage, node: str
) -> PlacementCheck:
    """Check that a shared storage is active on the node, and that a shared directory has the same size there."""
    status, total, line = configuration.status_of(node, storage.id)
    if status == "inactive":
        why = f"storage {storage.id} of {disk.key} was inactive on {node} when its status was collected"
        return _check_result(
            disk, PlacementRow.SHARED_STORAGE_INACTIVE, "start_fails", why, line, disk.evidence, bad=False
        )
    home_status, home_total, home_line = configuration.status_of(guest.node, storage.id)
    are_sizes_known = status == home_status == "active" and total.isdigit() and home_total.isdigit()
    # `shared` is only a claim. Different sizes show that each node has its own file system at that path.
    if storage.type == "dir" and are_sizes_known and total != home_total:
        why = f"storage {storage.id} is marked as shared, but its size differs between {guest.node} and {node}"
        lines = (storage.evidence, line, home_line, disk.evidence)
        return _check_result(disk, PlacementRow.FALSELY_SHARED, "start_fails", why, *lines, sure=0.8)
    why = f"{disk.key} is on shared storage {storage.id}"
    return _check_result(disk, PlacementRow.SHARED_STORAGE, "ok", why, storage.evidence)


def _on_local_storage(
    configuration: Configuration, guest: Guest, disk: Disk, storage: Storage, node: str
) -> PlacementCheck:
    """Check a volume that cannot be replicated. The node either lacks it or has another with the same name."""
    group = storage.options.get("vgname", "")
    if storage.type == "lvm" and configuration.same_group(group, guest.node, node):
        why = f"{guest.node} and {node} list identical volumes in {group}, so it may be a shared LUN although {storage.id} is not marked as shared"
        return _check_result(disk, PlacementRow.UNDETERMINED, "unknown", why, storage.evidence, disk.evidence)
    namesake_line = configuration.volumes.get(node, {}).get((group, disk.name))
    if namesake_line is not None:
        why = f"{node} has a different volume named {disk.name} on its local storage {storage.id}"
        return _check_result(
            disk, PlacementRow.FOREIGN_VOLUME, "wrong_data", why, namesake_line, disk.evidence, storage.evidence
        )
    why = f"{disk.key} is on local storage {storage.id} ({storage.type}), which is not replicated"
    return _check_result(disk, PlacementRow.LOCAL_STORAGE, "start_fails", why, disk.evidence, storage.evidence)


def _on_zfs(
    configuration: Configuration, guest: Guest, disk: Disk, storage: Storage, node: str, now: Instant | None
) -> PlacementCheck:
    """Check a disk on a local ZFS pool, which is available on another node only through replication."""
    lines = (disk.evidence, storage.evidence)
    if configuration.jobs is None:
        why = "replication.cfg is not in the bundle, so it is unknown whether the disk is replicated"
        return _check_result(disk, PlacementRow.UNDETERMINED, "unknown", why, *lines)
    jobs = configuration.jobs_of(guest.vmid)
    dataset = configuration.dataset(disk)
    has_dataset = configuration.holds(node, disk)  # This is None if no dataset list shows it either way.
    job = next((job for job in jobs if job.target == node and not job.removing), None)
    if has_dataset is not False and _is_former_home(configuration, guest, disk, node):
        why = f"{disk.key} has not been replicated back to {node}, so it lacks the data written since the guest left that node"
        return _check_result(disk, PlacementRow.FORMER_HOME, "stale", why, guest.landing, *lines, bad=False)
    if has_dataset and (job is None or not disk.replicated):
        why = f"{node} has a dataset {dataset} that no replication job updates"
        listed = configuration.listing(node).evidence.get(dataset)
        return _check_result(disk, PlacementRow.UNMANAGED_DATASET, "wrong_data", why, listed, *lines)
    if job is not None:
        return _replicated(configuration, guest, disk, job, now)
    hint = "" if has_dataset is False else f" (run `zfs list` on {node} to check for an old replica)"
    if jobs:
        targets = ", ".join(sorted({each.target for each in jobs}))
        why = f"{disk.key} is replicated to {targets}, not to {node}{hint}"
        return _check_result(
            disk, PlacementRow.REPLICATED_ELSEWHERE, "start_fails", why, *lines, *(each.evidence for each in jobs)
        )
    why = f"{disk.key} is on a local ZFS pool of {guest.node}, and no job replicates it to {node}{hint}"
    return _check_result(disk, PlacementRow.NOT_REPLICATED, "start_fails", why, *lines)


def _is_former_home(configuration: Configuration, guest: Guest, disk: Disk, node: str) -> bool:
    """Return whether the guest used to run on `node` and has not been replicated back to it yet.

    A successful replication to `node` rules this out. Without one, a logged HA recovery from `node` proves it.
    Otherwise the job to `node` must be known never to have succeeded, while the guest's current node has snapshots of
    that job. Only `node` can have sent those, before the job changed direction.
    """
    sync = configuration.sync(guest.vmid, guest.node, node)
    if sync.last is not None:
        return False
    if guest.came_from == node:
        return True
    jobs = [job for job in configuration.jobs_of(guest.vmid) if job.target == node]
    return sync.last_known and any(configuration.copied_runs(guest.node, disk, job.id) for job in jobs[:1])


def _replicated(
    configuration: Configuration, guest: Guest, disk: Disk, job: ReplicationJob, now: Instant | None
) -> PlacementCheck:
    """Check a disk whose guest has a replication job to the node. The replica may be current, outdated or missing."""
    node = job.target
    if not disk.replicated:
        why = f"{disk.key} is excluded from replication (replicate=0)"
        return _check_result(
            disk, PlacementRow.EXCLUDED_FROM_REPLICATION, "start_fails", why, disk.evidence, job.evidence
        )
    status, _, line = configuration.status_of(node, disk.storage)
    if status == "inactive":
        why = (
            f"replication job {job.id} is configured, "
            f"but storage {disk.storage} was inactive on {node} when its status was collected"
        )
        return _check_result(
            disk, PlacementRow.REPLICATION_BROKEN, "start_fails", why, line, disk.evidence, job.evidence
        )
    sync = configuration.sync(guest.vmid, guest.node, node)
    last, snapshot_line = _last_sync(configuration, disk, job, sync)
    lines = (disk.evidence, job.evidence, sync.evidence, snapshot_line)
    has_replica = configuration.holds(node, disk)
    if sync.last_known and sync.last is None and not has_replica:
        why = f"replication job {job.id} to {node} has never completed"
        return _check_result(disk, PlacementRow.REPLICATION_BROKEN, "start_fails", why, *lines, never_copied=True)
    if has_replica is False:
        why = f"replication job {job.id} is configured, but {node} has no dataset {configuration.dataset(disk)}"
        return _check_result(disk, PlacementRow.REPLICATION_BROKEN, "start_fails", why, *lines)
    age, data = _age_of_replica(last, now)
    if job.disabled or sync.failures > _MOST_FAILURES:
        how = "is disabled" if job.disabled else f"has failed {sync.failures} times in a row"
        why = f"replication job {job.id} to {node} {how}, so {disk.key} would start with {data}"
        return _check_result(disk, PlacementRow.REPLICATION_BROKEN, "stale", why, *lines, age_s=age)
    if last is None and not has_replica:
        why = f"job {job.id} replicates {disk.key} to {node}, but the bundle does not show whether it has ever run"
        return _check_result(disk, PlacementRow.REPLICATED, "unknown", why, *lines)
    why = f"{disk.key} would start with {data}"
    # Even a healthy replica lacks the writes since its last sync, so it is `stale`, but not a configuration error.
    return _check_result(disk, PlacementRow.REPLICATED, "stale", why, *lines, bad=False, age_s=age)


def _last_sync(
    configuration: Configuration, disk: Disk, job: ReplicationJob, sync: ReplicationState
) -> tuple[Instant | None, Evidence | None]:
    """Return when the replica of a disk was last synced, and the line of the snapshot that shows it, if any.

    The newest replication snapshot on the target decides. The last run that the source recorded (`sync.last`) is used
    instead if the target lists no such snapshot, or if that run is newer than everything in the target's list, which
    may then have been collected before it.
    """
    runs = configuration.copied_runs(job.target, disk, job.id)
    if not runs:
        return sync.last, None
    newest = max(runs)
    if sync.last is not None and sync.last.us > max(newest, configuration.listing(job.target).latest) * SECOND:
        return sync.last, None
    return Instant(newest * SECOND, SECOND), runs[newest]


def _age_of_replica(last_sync: Instant | None, now: Instant | None) -> tuple[float | None, str]:
    """Return the age of a replica in seconds, if it is known, and a phrase that describes its data."""
    if last_sync is None or now is None or now.us < last_sync.us:
        return None, "the data of the last sync (age unknown)"
    age = now.seconds_since(last_sync)
    return age, f"the data of the last sync ({duration_words(age)} old)"


# --- devices, bridges, scripts and locks -------------------------------------------------------------


def _check_options(configuration: Configuration, guest: Guest, node: str) -> Iterator[PlacementCheck]:
    """Check the guest's devices, bridges, snippets, host paths and lock."""
    for reference in option_references(guest):
        if reference.kind is ResourceKind.VOLUME:
            yield from _check_snippet(configuration, reference, node)
        elif found := _judge_reference(configuration, guest, reference, node):
            yield _check_result(
                reference.key, found.row, found.verdict, found.why, reference.evidence, missing=found.missing
            )
    for disk in guest.disks:
        if disk.kind in ("bind", "device") and guest.is_container:
            how = (
                "uses whatever that path holds on each node" if disk.shared else "cannot start on a node that lacks it"
            )
            why = f"{disk.key} is the host path {disk.volume}, and the container {how}"
            row = PlacementRow.SHARED_HOST_PATH if disk.shared else PlacementRow.HOST_PATH
            yield _check_result(disk, row, "unknown", why, guest.lines.get(disk.key))
    if guest.lock and guest.lock != "suspended" and guest.lock not in configuration.recovery_clears:
        why = f"the guest is locked ({guest.lock}), and HA recovery does not remove that lock"
        yield _check_result(
            "lock", PlacementRow.LOCK_SURVIVES_RECOVERY, "start_fails", why, guest.lines.get("lock"), bad=False
        )


def _check_snippet(configuration: Configuration, snippet: GuestReference, node: str) -> Iterator[PlacementCheck]:
    """Yield a failed check for a hook script or cloud-init snippet that is not on storage shared with the node."""
    storage = configuration.storage(snippet.name.partition(":")[0]) if configuration.storages is not None else None
    if storage is not None and not (storage.shared and storage.is_usable_on(node)):
        why = f"{snippet.key} {snippet.name} is on local storage, and the guest cannot start on a node that lacks the file"
        lines = distinct_lines(snippet.evidence, storage.evidence)
        yield PlacementCheck(PlacementRow.LOCAL_SNIPPET, "start_fails", why, lines, snippet.key, storage.id, sure=0.7)


def _judge_reference(
    configuration: Configuration, guest: Guest, reference: GuestReference, node: str
) -> _OptionVerdict | None:
    """Return the row for the bridge or device that an option names, or None if there is nothing to say."""
    key, name = reference.key, reference.name
    match reference.kind:
        case ResourceKind.BRIDGE if lacks_bridge(configuration, name, node, home=guest.node):
            why = f"{key} needs bridge {name}, which {node} does not have"
            return _OptionVerdict(PlacementRow.BRIDGE_MISSING, "start_fails", why, f"bridge {name}")
        case ResourceKind.MAPPING:
            return _judge_mapping(configuration, reference, node)
        case ResourceKind.PCI_DEVICE:
            return _judge_pci_device(configuration, guest, reference, node)
        case ResourceKind.USB_DEVICE:
            why = f"{key} passes through a USB device, and the guest starts without it on a node where it is not plugged in"
            return _OptionVerdict(PlacementRow.USB_DEVICE, "unknown", why)
        case ResourceKind.DEVICE if key.startswith("dev"):
            why = f"{key} passes through a host device, and the container cannot start on a node that lacks it"
            return _OptionVerdict(PlacementRow.HOST_PATH, "unknown", why)
        case ResourceKind.DEVICE:
            why = f"{key} is the host device {name}, and the guest cannot start on a node that lacks it"
            return _OptionVerdict(PlacementRow.HOST_PORT, "unknown", why)
    return None


def _judge_mapping(configuration: Configuration, mapping: GuestReference, node: str) -> _OptionVerdict:
    name = mapping.name.partition("/")[2]
    has_entry = is_mapped(configuration, mapping.name, node)
    if has_entry is None:
        why = f"{mapping.key} uses the mapping {name}, but the resource mappings are not in the bundle"
        return _OptionVerdict(PlacementRow.RESOURCE_MAPPING, "unknown", why)
    if not has_entry:
        why = f"the mapping {name} of {mapping.key} has no entry for {node}"
        return _OptionVerdict(PlacementRow.RESOURCE_MAPPING, "start_fails", why, f"resource mapping {name}")
    return _OptionVerdict(PlacementRow.RESOURCE_MAPPING, "ok", f"the mapping {name} has an entry for {node}")


def _judge_pci_device(configuration: Configuration, guest: Guest, device: GuestReference, node: str) -> _OptionVerdict:
    """Check whether the node has the same device as the guest's own node at a passed-through PCI address."""
    key, address = device.key, device.name
    unlisted = f"{key} passes through a PCI device by address, and the bundle does not show the device at that address"
    at_home = pci_ids_at(configuration, address, guest.node)
    at_target = pci_ids_at(configuration, address, node)
    if at_target is None:
        return _OptionVerdict(PlacementRow.PCI_DEVICE, "unknown", f"{unlisted} on {node}")
    if not at_target:
        why = f"{node} has no device at {address} for {key}"
        return _OptionVerdict(PlacementRow.PCI_DEVICE, "start_fails", why, f"PCI device {address}")
    if not at_home:
        return _OptionVerdict(PlacementRow.PCI_DEVICE, "unknown", f"{unlisted} on {guest.node}")
    if at_home != at_target:
        why = f"{node} has a different device ({at_target}) at {address}"
        return _OptionVerdict(PlacementRow.OTHER_PCI_DEVICE, "wrong_data", why)
    return _OptionVerdict(PlacementRow.PCI_DEVICE, "ok", f"{node} has the same device at {address}")
