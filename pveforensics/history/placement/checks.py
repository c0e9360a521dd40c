"""The decision table: what each disk, device, bridge, script and lock of a guest means for one node that HA may choose."""

import re
from collections.abc import Iterable, Iterator
from enum import IntEnum
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.estate import Disk, Estate, Guest, ReplicationJob, Storage
from pveforensics.history.evidence import distinct_lines
from pveforensics.model import Evidence
from pveforensics.timebase import SECOND, Instant, duration_words

ORDER = ("ok", "stale", "unknown", "start_fails", "wrong_data")
"""Verdicts from harmless to worst: the guest gets the worst of its disks and devices."""


_PCI = re.compile(
    r"^(?:host=)?(?:0000:)?(?P<address>(?:[0-9a-fA-F]{4}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}(?:\.[0-7])?)", re.ASCII
)
_VOLUME = re.compile(r"(?P<storage>[A-Za-z][\w.-]*):(?P<file>\S+)", re.ASCII)

_MAPPED = {
    "hostpci": ("pci", re.compile(r"(?:^|,)mapping=(?P<name>[\w.-]+)")),
    "usb": ("usb", re.compile(r"(?:^|,)mapping=(?P<name>[\w.-]+)")),
    "virtiofs": ("directory", re.compile(r"^(?:dirid=)?(?P<name>[\w.-]+)")),
}
"""Options that may name a mapping: its type, and where it stands."""


class PlacementRow(IntEnum):
    """The rows of the decision table in docs/placement.md. The numbers appear in the JSON report and never change."""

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
    """`row` of the table, `verdict` (ok, stale, start_fails, wrong_data, unknown), why, and the lines that show it.

    `bad` is False for what is no fault of the set-up (a storage that was offline, a lock); `age_s` the age of the data, `sure` 0 to 1.
    `never_copied` is a disk that a job should replicate and never did.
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


def check_guest(estate: Estate, guest: Guest, node: str, now: Instant | None) -> tuple[PlacementCheck, ...]:
    """A verdict for all of the guest that may tie it to another node; `now` is when the age of copies is counted."""
    return (*_check_disks(estate, guest, node, now), *_check_options(estate, guest, node))


def decisive_check(verdicts: Iterable[PlacementCheck]) -> PlacementCheck | None:
    """The verdict that decides, with the lines of all that are as bad; the first of equals. None if there is none."""
    every = list(verdicts)
    if not every:
        return None
    top = max(every, key=lambda each: ORDER.index(each.verdict))
    same = [each for each in every if each.verdict == top.verdict]
    age = max((each.age_s for each in same if each.age_s is not None), default=None)
    return replace(top, evidence=distinct_lines(*(line for each in same for line in each.evidence))[:12], age_s=age)


def _judge(
    about: Disk | str, row: PlacementRow, verdict: str, why: str, *lines: Evidence | None, **more: Any
) -> PlacementCheck:
    subject, storage = (about.key, about.storage) if isinstance(about, Disk) else (about, "")
    return PlacementCheck(row, verdict, why, distinct_lines(*lines), subject, storage, **more)


# --- disks -------------------------------------------------------------------------------------------


def _check_disks(estate: Estate, guest: Guest, node: str, now: Instant | None) -> Iterator[PlacementCheck]:
    for disk in guest.disks:
        # kinds of disks and drives without which a guest does not start
        if disk.storage and disk.kind in {"disk", "efi", "tpm", "rootfs", "mount", "cdrom", "cloudinit"}:
            yield _check_disk(estate, guest, disk, node, now)
        elif disk.kind == "vmstate" and guest.lock == "suspended":
            found = _check_disk(estate, guest, disk, node, now)
            if found.verdict in ("start_fails", "wrong_data"):  # and recovery has removed the lock
                why = f"the guest is hibernated, and its saved memory on storage {disk.storage} is not available on {node}"
                found = _judge(
                    disk, PlacementRow.LOCAL_MEMORY_IMAGE, "start_fails", why, disk.evidence, guest.lines.get("lock")
                )
            yield found


def _check_disk(estate: Estate, guest: Guest, disk: Disk, node: str, now: Instant | None) -> PlacementCheck:
    if estate.storages is None:
        return _judge(
            disk,
            PlacementRow.UNDETERMINED,
            "unknown",
            f"storage.cfg is not in the bundle, so the type of storage {disk.storage} is unknown",
        )
    storage = estate.storage(disk.storage)
    if storage is None or storage.disabled:
        how, line = ("disabled", storage.evidence) if storage is not None else ("not defined", None)
        return _judge(
            disk,
            PlacementRow.STORAGE_UNDEFINED,
            "start_fails",
            f"storage {disk.storage} of {disk.key} is {how}",
            disk.evidence,
            line,
        )
    lines = (disk.evidence, storage.evidence)
    if not storage.is_usable_on(node):
        row = _row_of_restricted(storage)
        why = f"storage {storage.id} of {disk.key} is restricted to {', '.join(sorted(storage.nodes or ()))}"
        return _judge(disk, row, "start_fails", why, *lines)
    if disk.kind == "cloudinit":
        return _judge(
            disk, PlacementRow.CLOUD_INIT, "ok", "the cloud-init image is regenerated at each start", disk.evidence
        )
    if disk.kind == "cdrom":
        if storage.shared or disk.shared:
            return _judge(
                disk,
                PlacementRow.SHARED_STORAGE,
                "ok",
                f"the image in {disk.key} is on shared storage",
                storage.evidence,
            )
        image = f"{disk.storage}:{disk.volume}"
        why = f"the image {image} in {disk.key} is on local storage, and the guest cannot start on a node that lacks the file"
        return _judge(disk, PlacementRow.LOCAL_IMAGE, "start_fails", why, *lines, sure=0.7)
    if storage.shared:
        return _on_shared_storage(estate, guest, disk, storage, node)
    if storage.type == "zfspool":
        return _on_zfs(estate, guest, disk, storage, node, now)
    if storage.type in ("dir", "btrfs", "lvm", "lvmthin"):
        return _on_local_storage(estate, guest, disk, storage, node)
    why = f"it is unknown whether all nodes share storage {storage.id} of type {storage.type}"
    return _judge(disk, PlacementRow.UNDETERMINED, "unknown", why, storage.evidence)


def _row_of_restricted(storage: Storage) -> PlacementRow:
    if storage.shared:
        return PlacementRow.SHARED_STORAGE_RESTRICTED
    return PlacementRow.NOT_REPLICATED if storage.type == "zfspool" else PlacementRow.LOCAL_STORAGE


def _on_shared_storage(estate: Estate, guest: Guest, disk: Disk, storage: Storage, node: str) -> PlacementCheck:
    status, total, line = estate.status_of(node, storage.id)
    if status == "inactive":
        why = f"storage {storage.id} of {disk.key} was inactive on {node} when its status was collected"
        return _judge(disk, PlacementRow.SHARED_STORAGE_INACTIVE, "start_fails", why, line, disk.evidence, bad=False)
    home_status, home_total, home_line = estate.status_of(guest.node, storage.id)
    if (
        storage.type == "dir"
        and status == home_status == "active"
        and total != home_total
        and total.isdigit()
        and home_total.isdigit()
    ):
        why = f"storage {storage.id} is marked as shared, but its size differs between {guest.node} and {node}"
        return _judge(
            disk,
            PlacementRow.FALSELY_SHARED,
            "start_fails",
            why,
            storage.evidence,
            line,
            home_line,
            disk.evidence,
            sure=0.8,
        )
    return _judge(
        disk, PlacementRow.SHARED_STORAGE, "ok", f"{disk.key} is on shared storage {storage.id}", storage.evidence
    )


def _on_local_storage(estate: Estate, guest: Guest, disk: Disk, storage: Storage, node: str) -> PlacementCheck:
    """A volume that cannot be replicated: absent on the node, or a leftover of the same name."""
    group = storage.options.get("vgname", "")
    if storage.type == "lvm" and estate.same_group(group, guest.node, node):
        why = f"{guest.node} and {node} list identical volumes in {group}, so it may be a shared LUN although {storage.id} is not marked as shared"
        return _judge(disk, PlacementRow.UNDETERMINED, "unknown", why, storage.evidence, disk.evidence)
    there = estate.volumes.get(node, {}).get((group, disk.name))
    if there is not None:
        why = f"{node} has a different volume named {disk.name} on its local storage {storage.id}"
        return _judge(disk, PlacementRow.FOREIGN_VOLUME, "wrong_data", why, there, disk.evidence, storage.evidence)
    why = f"{disk.key} is on local storage {storage.id} ({storage.type}), which is not replicated"
    return _judge(disk, PlacementRow.LOCAL_STORAGE, "start_fails", why, disk.evidence, storage.evidence)


def _on_zfs(
    estate: Estate, guest: Guest, disk: Disk, storage: Storage, node: str, now: Instant | None
) -> PlacementCheck:
    lines = (disk.evidence, storage.evidence)
    if estate.jobs is None:
        return _judge(
            disk,
            PlacementRow.UNDETERMINED,
            "unknown",
            "replication.cfg is not in the bundle, so it is unknown whether the disk is replicated",
            *lines,
        )
    jobs, dataset, there = estate.jobs_of(guest.vmid), estate.dataset(disk), estate.holds(node, disk)
    job = next((job for job in jobs if job.target == node and not job.removing), None)
    if there is not False and _is_former_home(estate, guest, disk, node):
        why = f"{disk.key} has not been replicated back to {node}, so it lacks the data written since the guest left that node"
        return _judge(disk, PlacementRow.FORMER_HOME, "stale", why, guest.landing, *lines, bad=False)
    if there and (job is None or not disk.replicated):
        why = f"{node} has a dataset {dataset} that no replication job updates"
        return _judge(
            disk, PlacementRow.UNMANAGED_DATASET, "wrong_data", why, estate.listing(node).evidence.get(dataset), *lines
        )
    if job is not None:
        return _replicated(estate, guest, disk, job, now)
    known = "" if there is False else f" (run `zfs list` on {node} to check for an old replica)"
    if jobs:
        targets = ", ".join(sorted({each.target for each in jobs}))
        why = f"{disk.key} is replicated to {targets}, not to {node}{known}"
        return _judge(
            disk, PlacementRow.REPLICATED_ELSEWHERE, "start_fails", why, *lines, *(each.evidence for each in jobs)
        )
    return _judge(
        disk,
        PlacementRow.NOT_REPLICATED,
        "start_fails",
        f"{disk.key} is on a local ZFS pool of {guest.node}, and no job replicates it to {node}{known}",
        *lines,
    )


def _is_former_home(estate: Estate, guest: Guest, disk: Disk, node: str) -> bool:
    """True if the guest came from the node and no run has copied it back yet: by HA's word, or by a copy that only the node can have sent."""
    sync = estate.sync(guest.vmid, guest.node, node)
    if sync.last is not None or guest.came_from == node:
        return sync.last is None
    jobs = [job for job in estate.jobs_of(guest.vmid) if job.target == node]
    return sync.last_known and any(estate.copied_runs(guest.node, disk, job.id) for job in jobs[:1])


def _replicated(estate: Estate, guest: Guest, disk: Disk, job: ReplicationJob, now: Instant | None) -> PlacementCheck:
    """A disk of a guest that a job replicates to the node: fresh, old, or missing in spite of it."""
    node, there = job.target, estate.holds(job.target, disk)
    if not disk.replicated:
        return _judge(
            disk,
            PlacementRow.EXCLUDED_FROM_REPLICATION,
            "start_fails",
            f"{disk.key} is excluded from replication (replicate=0)",
            disk.evidence,
            job.evidence,
        )
    status, _, line = estate.status_of(node, disk.storage)
    if status == "inactive":
        why = f"replication job {job.id} is configured, but storage {disk.storage} was inactive on {node} when its status was collected"
        return _judge(disk, PlacementRow.REPLICATION_BROKEN, "start_fails", why, line, disk.evidence, job.evidence)
    # the copy is of its own newest snapshot's run, unless a later run is recorded than the list can know of
    sync, runs = estate.sync(guest.vmid, guest.node, node), estate.copied_runs(node, disk, job.id)
    newest, last, shown = max(runs, default=0), sync.last, None
    if runs and (last is None or last.us <= max(newest, estate.listing(node).latest) * SECOND):
        last, shown = Instant(newest * SECOND, SECOND), runs[newest]
    lines = (disk.evidence, job.evidence, sync.evidence, shown)
    if sync.last_known and sync.last is None and not there:
        return _judge(
            disk,
            PlacementRow.REPLICATION_BROKEN,
            "start_fails",
            f"replication job {job.id} to {node} has never completed",
            *lines,
            never_copied=True,
        )
    if there is False:
        return _judge(
            disk,
            PlacementRow.REPLICATION_BROKEN,
            "start_fails",
            f"replication job {job.id} is configured, but {node} has no dataset {estate.dataset(disk)}",
            *lines,
        )
    age = now.seconds_since(last) if last is not None and now is not None and now.us >= last.us else None
    before = f" ({duration_words(age)} old)" if age is not None else ""
    data = f"the data of the last sync{before}" if last is not None else "the data of the last sync (age unknown)"
    # failures in a row after which a copy is no longer trusted to be fresh
    if job.disabled or sync.failures > 3:
        how = "is disabled" if job.disabled else f"has failed {sync.failures} times in a row"
        return _judge(
            disk,
            PlacementRow.REPLICATION_BROKEN,
            "stale",
            f"replication job {job.id} to {node} {how}, so {disk.key} would start with {data}",
            *lines,
            age_s=age,
        )
    if last is None and not there:
        return _judge(
            disk,
            PlacementRow.REPLICATED,
            "unknown",
            f"job {job.id} replicates {disk.key} to {node}, but the bundle does not show whether it has ever run",
            *lines,
        )
    return _judge(
        disk, PlacementRow.REPLICATED, "stale", f"{disk.key} would start with {data}", *lines, bad=False, age_s=age
    )


# --- devices, bridges, scripts and locks -------------------------------------------------------------


def _check_options(estate: Estate, guest: Guest, node: str) -> Iterator[PlacementCheck]:
    for key, value in guest.options.items():
        if key in ("hookscript", "cicustom"):
            yield from _snippets(estate, guest, key, value, node)
        elif found := _check_option(estate, guest, key, value, node):
            yield _judge(key, *found, guest.lines.get(key))
    for disk in guest.disks:
        if disk.kind in ("bind", "device") and guest.sid.startswith("ct:"):
            how = (
                "uses whatever that path holds on each node" if disk.shared else "cannot start on a node that lacks it"
            )
            why = f"{disk.key} is the host path {disk.volume}, and the container {how}"
            yield _judge(
                disk,
                PlacementRow.SHARED_HOST_PATH if disk.shared else PlacementRow.HOST_PATH,
                "unknown",
                why,
                guest.lines.get(disk.key),
            )
    if guest.lock and guest.lock != "suspended" and guest.lock not in estate.recovery_clears:
        why = f"the guest is locked ({guest.lock}), and HA recovery does not remove that lock"
        yield _judge(
            "lock", PlacementRow.LOCK_SURVIVES_RECOVERY, "start_fails", why, guest.lines.get("lock"), bad=False
        )


def _snippets(estate: Estate, guest: Guest, key: str, value: str, node: str) -> Iterator[PlacementCheck]:
    for found in _VOLUME.finditer(value.replace("=", " ").replace(",", " ")):
        storage = estate.storage(found["storage"]) if estate.storages is not None else None
        if storage is not None and not (storage.shared and storage.is_usable_on(node)):
            why = f"{key} {found['storage']}:{found['file']} is on local storage, and the guest cannot start on a node that lacks the file"
            yield _judge(
                Disk(key, "", storage.id),
                PlacementRow.LOCAL_SNIPPET,
                "start_fails",
                why,
                guest.lines.get(key),
                storage.evidence,
                sure=0.7,
            )


def _check_option(
    estate: Estate, guest: Guest, key: str, value: str, node: str
) -> tuple[PlacementRow, str, str] | None:
    """Row, verdict and reason for an option that may need something of the host."""
    kind = key.rstrip("0123456789")
    if kind == "net" != key:
        # a bridge that the guest's own node defines in its file and the other does not; SDN's networks are the cluster's
        bridge, there = re.search(r"(?:^|,)bridge=(?P<bridge>[\w.-]+)", value), estate.bridges.get(node)
        lacks = (
            bridge
            and there is not None
            and bridge["bridge"] in estate.bridges.get(guest.node, frozenset()) - there - estate.vnets
        )
        return (
            (
                PlacementRow.BRIDGE_MISSING,
                "start_fails",
                f"{key} needs bridge {bridge['bridge']}, which {node} does not have",
            )
            if bridge and lacks
            else None
        )
    if kind in ("serial", "parallel") and value.startswith("/dev/"):
        return (
            PlacementRow.HOST_PORT,
            "unknown",
            f"{key} is the host device {value}, and the guest cannot start on a node that lacks it",
        )
    if kind == "dev" != key:
        return (
            PlacementRow.HOST_PATH,
            "unknown",
            f"{key} passes through a host device, and the container cannot start on a node that lacks it",
        )
    if kind not in _MAPPED or kind == key:
        return None
    mapped, name = _MAPPED[kind]
    if found := name.search(value):
        if not any(entry[0] == mapped for entry in estate.mappings or ()):
            return (
                PlacementRow.RESOURCE_MAPPING,
                "unknown",
                f"{key} uses the mapping {found['name']}, but the resource mappings are not in the bundle",
            )
        if (mapped, found["name"], node) not in (estate.mappings or ()):
            return (
                PlacementRow.RESOURCE_MAPPING,
                "start_fails",
                f"the mapping {found['name']} of {key} has no entry for {node}",
            )
        return PlacementRow.RESOURCE_MAPPING, "ok", f"the mapping {found['name']} has an entry for {node}"
    if kind == "hostpci":
        return _check_pci_device(estate, guest, key, value, node)
    why = f"{key} passes through a USB device, and the guest starts without it on a node where it is not plugged in"
    return (PlacementRow.USB_DEVICE, "unknown", why) if "host=" in value else None


def _check_pci_device(estate: Estate, guest: Guest, key: str, value: str, node: str) -> tuple[PlacementRow, str, str]:
    found, by_address = _PCI.match(value), f"{key} passes through a PCI device by address"
    if not found or node not in estate.devices:
        return (
            PlacementRow.PCI_DEVICE,
            "unknown",
            f"{by_address}, and the bundle does not show the device at that address on {node}",
        )
    address = found["address"]
    # an address without function stands for its first one
    ours, theirs = (
        devices.get(address) or devices.get(f"{address}.0")
        for devices in (estate.devices.get(guest.node, {}), estate.devices[node])
    )
    if not theirs:
        return PlacementRow.PCI_DEVICE, "start_fails", f"{node} has no device at {address} for {key}"
    if not ours:
        return (
            PlacementRow.PCI_DEVICE,
            "unknown",
            f"{by_address}, and the bundle does not show the device at that address on {guest.node}",
        )
    if ours != theirs:
        return PlacementRow.OTHER_PCI_DEVICE, "wrong_data", f"{node} has a different device ({theirs}) at {address}"
    return PlacementRow.PCI_DEVICE, "ok", f"{node} has the same device at {address}"
