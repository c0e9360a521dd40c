"""The decision table: what each disk, device, bridge, script and lock of a guest means for one node that HA may choose."""

import re
from collections.abc import Iterable, Iterator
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


class PlacementCheck(Struct, frozen=True):
    """`row` of the table, `verdict` (ok, stale, start_fails, wrong_data, unknown), why, and the lines that show it.

    `bad` is False for what is no fault of the set-up (a storage that was offline, a lock); `age_s` the age of the data, `sure` 0 to 1.
    `never_copied` is a disk that a job should replicate and never did.
    """

    row: int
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


def _judge(about: Disk | str, row: int, verdict: str, why: str, *lines: Evidence | None, **more: Any) -> PlacementCheck:
    subject, storage = (about.key, about.storage) if isinstance(about, Disk) else (about, "")
    return PlacementCheck(row, verdict, why, distinct_lines(*lines), subject, storage, **more)


# --- rows 1 to 15 and 30: disks ----------------------------------------------------------------------


def _check_disks(estate: Estate, guest: Guest, node: str, now: Instant | None) -> Iterator[PlacementCheck]:
    for disk in guest.disks:
        # kinds of disks and drives without which a guest does not start
        if disk.storage and disk.kind in {"disk", "efi", "tpm", "rootfs", "mount", "cdrom", "cloudinit"}:
            yield _check_disk(estate, guest, disk, node, now)
        elif disk.kind == "vmstate" and guest.lock == "suspended":
            found = _check_disk(estate, guest, disk, node, now)
            if found.verdict in ("start_fails", "wrong_data"):  # and recovery has removed the lock
                why = f"{guest.sid} is suspended to disk and its memory lies on {disk.storage} of {guest.node}: it cannot be resumed on {node}"
                found = _judge(disk, 30, "start_fails", why, disk.evidence, guest.lines.get("lock"))
            yield found


def _check_disk(estate: Estate, guest: Guest, disk: Disk, node: str, now: Instant | None) -> PlacementCheck:
    if estate.storages is None:
        return _judge(
            disk, 0, "unknown", f"storage.cfg is not in the bundle, so it is not known what {disk.storage} is"
        )
    storage = estate.storage(disk.storage)
    if storage is None or storage.disabled:
        how, line = ("disabled", storage.evidence) if storage is not None else ("not defined", None)
        return _judge(disk, 13, "start_fails", f"storage {disk.storage} of {disk.key} is {how}", disk.evidence, line)
    lines = (disk.evidence, storage.evidence)
    if not storage.is_usable_on(node):
        row = 2 if storage.shared else 7 if storage.type == "zfspool" else 9
        why = f"storage {storage.id} of {disk.key} is limited to {', '.join(sorted(storage.nodes or ()))}"
        return _judge(disk, row, "start_fails", why, *lines)
    if disk.kind == "cloudinit":
        return _judge(disk, 15, "ok", "the cloud-init image is made anew at each start", disk.evidence)
    if disk.kind == "cdrom":
        if storage.shared or disk.shared:
            return _judge(disk, 1, "ok", f"the image of {disk.key} lies on shared storage", storage.evidence)
        image = f"{disk.storage}:{disk.volume}"
        why = f"the image {image} in {disk.key} lies on local storage: a guest does not start where the file is missing"
        return _judge(disk, 14, "start_fails", why, *lines, sure=0.7)
    if storage.shared:
        return _on_shared_storage(estate, guest, disk, storage, node)
    if storage.type == "zfspool":
        return _on_zfs(estate, guest, disk, storage, node, now)
    if storage.type in ("dir", "btrfs", "lvm", "lvmthin"):
        return _on_local_storage(estate, guest, disk, storage, node)
    why = f"whether storage {storage.id} of type {storage.type} is the same on all nodes is not known"
    return _judge(disk, 0, "unknown", why, storage.evidence)


def _on_shared_storage(estate: Estate, guest: Guest, disk: Disk, storage: Storage, node: str) -> PlacementCheck:
    status, total, line = estate.status_of(node, storage.id)
    if status == "inactive":
        why = f"storage {storage.id} of {disk.key} was not active on {node} when its status was taken"
        return _judge(disk, 3, "start_fails", why, line, disk.evidence, bad=False)
    home_status, home_total, home_line = estate.status_of(guest.node, storage.id)
    if (
        storage.type == "dir"
        and status == home_status == "active"
        and total != home_total
        and total.isdigit()
        and home_total.isdigit()
    ):
        why = f"storage {storage.id} is said to be shared, but has another size on {node} than on {guest.node}: it is not the same"
        return _judge(disk, 11, "start_fails", why, storage.evidence, line, home_line, disk.evidence, sure=0.8)
    return _judge(disk, 1, "ok", f"{disk.key} lies on shared storage {storage.id}", storage.evidence)


def _on_local_storage(estate: Estate, guest: Guest, disk: Disk, storage: Storage, node: str) -> PlacementCheck:
    """A volume that cannot be replicated: absent on the node, or a leftover of the same name."""
    group = storage.options.get("vgname", "")
    if storage.type == "lvm" and estate.same_group(group, guest.node, node):
        why = f"{guest.node} and {node} list the very same volumes in {group}: it may be one LUN that both see, though {storage.id} is not set to shared"
        return _judge(disk, 0, "unknown", why, storage.evidence, disk.evidence)
    there = estate.volumes.get(node, {}).get((group, disk.name))
    if there is not None:
        why = f"{node} has another volume named {disk.name} on its own {storage.id}: it would be started with the data of that one"
        return _judge(disk, 10, "wrong_data", why, there, disk.evidence, storage.evidence)
    why = (
        f"{disk.key} lies on {storage.id} ({storage.type}), which each node has for itself and which is not replicated"
    )
    return _judge(disk, 9, "start_fails", why, disk.evidence, storage.evidence)


def _on_zfs(
    estate: Estate, guest: Guest, disk: Disk, storage: Storage, node: str, now: Instant | None
) -> PlacementCheck:
    lines = (disk.evidence, storage.evidence)
    if estate.jobs is None:
        return _judge(
            disk,
            0,
            "unknown",
            "replication.cfg is not in the bundle, so it is not known whether the disk is replicated",
            *lines,
        )
    jobs, dataset, there = estate.jobs_of(guest.vmid), estate.dataset(disk), estate.holds(node, disk)
    job = next((job for job in jobs if job.target == node and not job.removing), None)
    if there is not False and _is_former_home(estate, guest, disk, node):
        why = f"{disk.key} lies on {node} as the guest left it there: it would start without what was written since"
        return _judge(disk, 31, "stale", why, guest.landing, *lines, bad=False)
    if there and (job is None or not disk.replicated):
        why = f"{node} has a dataset {dataset} that no replication job keeps: HA would start the guest from it, however old or foreign it is, without any error"
        return _judge(disk, 8, "wrong_data", why, estate.listing(node).evidence.get(dataset), *lines)
    if job is not None:
        return _replicated(estate, guest, disk, job, now)
    known = "" if there is False else f"; whether an old copy lies on {node}, `zfs list` of {node} would show"
    if jobs:
        targets = ", ".join(sorted({each.target for each in jobs}))
        why = f"{disk.key} is replicated to {targets}, not to {node}{known}"
        return _judge(disk, 6, "start_fails", why, *lines, *(each.evidence for each in jobs))
    return _judge(
        disk,
        7,
        "start_fails",
        f"{disk.key} lies on the pool of {guest.node} and no job replicates it to {node}{known}",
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
            12,
            "start_fails",
            f"{disk.key} is excluded from replication (replicate=0)",
            disk.evidence,
            job.evidence,
        )
    status, _, line = estate.status_of(node, disk.storage)
    if status == "inactive":
        why = f"job {job.id} is set up, but storage {disk.storage} was not active on {node} when its status was taken"
        return _judge(disk, 5, "start_fails", why, line, disk.evidence, job.evidence)
    # the copy is of its own newest snapshot's run, unless a later run is recorded than the list can know of
    sync, runs = estate.sync(guest.vmid, guest.node, node), estate.copied_runs(node, disk, job.id)
    newest, last, shown = max(runs, default=0), sync.last, None
    if runs and (last is None or last.us <= max(newest, estate.listing(node).latest) * SECOND):
        last, shown = Instant(newest * SECOND, SECOND), runs[newest]
    lines = (disk.evidence, job.evidence, sync.evidence, shown)
    if sync.last_known and sync.last is None and not there:
        return _judge(disk, 5, "start_fails", f"job {job.id} to {node} never finished a run", *lines, never_copied=True)
    if there is False:
        return _judge(
            disk, 5, "start_fails", f"job {job.id} is set up, but {node} has no dataset {estate.dataset(disk)}", *lines
        )
    age = now.seconds_since(last) if last is not None and now is not None and now.us >= last.us else None
    before = f", {duration_words(age)} before" if age is not None else ""
    data = (
        f"the data of the last run{before}"
        if last is not None
        else "the data of the last run, which nothing in the bundle dates"
    )
    # failures in a row after which a copy is no longer trusted to be fresh
    if job.disabled or sync.failures > 3:
        how = "is disabled" if job.disabled else f"has failed {sync.failures} times in a row"
        return _judge(
            disk, 5, "stale", f"job {job.id} to {node} {how}: {disk.key} would start with {data}", *lines, age_s=age
        )
    if last is None and not there:
        return _judge(
            disk,
            4,
            "unknown",
            f"job {job.id} replicates {disk.key} to {node}; whether it ever ran is not in the bundle",
            *lines,
        )
    return _judge(disk, 4, "stale", f"{disk.key} would start with {data}", *lines, bad=False, age_s=age)


# --- rows 16 to 25: devices, bridges, scripts and locks ----------------------------------------------


def _check_options(estate: Estate, guest: Guest, node: str) -> Iterator[PlacementCheck]:
    for key, value in guest.options.items():
        if key in ("hookscript", "cicustom"):
            yield from _snippets(estate, guest, key, value, node)
        elif found := _check_option(estate, guest, key, value, node):
            yield _judge(key, *found, guest.lines.get(key))
    for disk in guest.disks:
        if disk.kind in ("bind", "device") and guest.sid.startswith("ct:"):
            how = "starts with what lies there" if disk.shared else "does not start where it is missing"
            why = f"{disk.key} is the host's own {disk.volume}: the container {how}"
            yield _judge(disk, 22 if disk.shared else 21, "unknown", why, guest.lines.get(disk.key))
    if guest.lock and guest.lock != "suspended" and guest.lock not in estate.recovery_clears:
        why = f"{guest.sid} is locked ({guest.lock}) and recovery does not remove that lock: its start is refused"
        yield _judge("lock", 25, "start_fails", why, guest.lines.get("lock"), bad=False)


def _snippets(estate: Estate, guest: Guest, key: str, value: str, node: str) -> Iterator[PlacementCheck]:
    for found in _VOLUME.finditer(value.replace("=", " ").replace(",", " ")):
        storage = estate.storage(found["storage"]) if estate.storages is not None else None
        if storage is not None and not (storage.shared and storage.is_usable_on(node)):
            why = f"{key} {found['storage']}:{found['file']} lies on local storage: the guest does not start where the file is missing"
            yield _judge(
                Disk(key, "", storage.id), 24, "start_fails", why, guest.lines.get(key), storage.evidence, sure=0.7
            )


def _check_option(estate: Estate, guest: Guest, key: str, value: str, node: str) -> tuple[int, str, str] | None:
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
            (23, "start_fails", f"{key} needs bridge {bridge['bridge']}, which {node} does not have")
            if bridge and lacks
            else None
        )
    if kind in ("serial", "parallel") and value.startswith("/dev/"):
        return 20, "unknown", f"{key} is the host's own {value}: the guest does not start where it is missing"
    if kind == "dev" != key:
        return 21, "unknown", f"{key} passes a device of the host: the container does not start where it is missing"
    if kind not in _MAPPED or kind == key:
        return None
    mapped, name = _MAPPED[kind]
    if found := name.search(value):
        if not any(entry[0] == mapped for entry in estate.mappings or ()):
            return 18, "unknown", f"{key} uses the mapping {found['name']}; the mappings are not in the bundle"
        if (mapped, found["name"], node) not in (estate.mappings or ()):
            return 18, "start_fails", f"the mapping {found['name']} of {key} has no entry for {node}"
        return 18, "ok", f"the mapping {found['name']} has an entry for {node}"
    if kind == "hostpci":
        return _check_pci_device(estate, guest, key, value, node)
    why = f"{key} is a USB device of the host: the guest starts without it where it is not plugged in"
    return (19, "unknown", why) if "host=" in value else None


def _check_pci_device(estate: Estate, guest: Guest, key: str, value: str, node: str) -> tuple[int, str, str]:
    found, by_address = _PCI.match(value), f"{key} is a device of the host by its address"
    if not found or node not in estate.devices:
        return 16, "unknown", f"{by_address}: what {node} has at that address is not in the bundle"
    address = found["address"]
    # an address without function stands for its first one
    ours, theirs = (
        devices.get(address) or devices.get(f"{address}.0")
        for devices in (estate.devices.get(guest.node, {}), estate.devices[node])
    )
    if not theirs:
        return 16, "start_fails", f"{node} has no device at {address} for {key}"
    if not ours:
        return (
            16,
            "unknown",
            f"{by_address}: what {guest.node} has there is not in the bundle, so it cannot be compared with {node}",
        )
    if ours != theirs:
        return 17, "wrong_data", f"at {address} {node} has another device ({theirs}): it would be taken from the host"
    return 16, "ok", f"{node} has the same device at {address}"
