"""Follows a file system whose journal thread hung to its storage, and to the first sign that it worked again."""

from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.common.grouping import only_name
from pveforensics.common.journal_threads import LONGEST_THREAD_NAME, device_of_journal_thread
from pveforensics.history.episodes import HUNG_TASK_CHECK_US
from pveforensics.history.guests.unresponsive_guests import find_timed_out
from pveforensics.history.storage.file_systems import describe_place
from pveforensics.history.storage.mount_history import is_partition, mount_history
from pveforensics.history.storage.signs_of_use import SignOfUse, guest_in_backup, resumed_writes, starts_from_storage
from pveforensics.history.storage.storage_signs import StorageSign
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import ClosedBy, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import SECOND, Instant, Meaning

_ON_BLOCK_DEVICES = ("dir", "lvm", "lvmthin")
"""A share and Ceph report their own outages, of which a hung journal is only an effect."""


def with_stalled_storage(view: TimelineIndex, node: str, sign: StorageSign, at: Instant | None) -> StorageSign:
    """Return the sign of a hung journal with the storage on or below its file system, if that is the only one."""
    device = device_of_journal_thread(sign.thread)
    if not device:
        return sign
    if len(sign.thread) == LONGEST_THREAD_NAME and sign.thread.endswith(device):
        device = only_name(mount_history(view, node).devices_starting_with(device)) or device
    file_system = describe_place(view, node, device, at)
    storage = only_name(file_system["ids"].split()) or _storage_of_volume(view, node, file_system, at)
    if not storage and not file_system["owner"] and _is_of_container(view, node, device, at):
        storage = _only_lvm_storage_of_containers(view, node, at)
    if not storage and not file_system["place"] and is_partition(device) and at is not None:
        storage = _only_mount_with_silent_vm(view, node, at)
    sign = sign._replace(devices=device)
    return sign._replace(name=storage, by="id", how="stalled") if storage else sign


def _only_mount_with_silent_vm(view: TimelineIndex, node: str, at: Instant) -> str:
    """Return the node's only storage on a disk of its own, if VMs on it, and no others, did not answer pvestatd then."""
    setup = setup_of(view)
    directories = (storage for storage in setup.storages_on(node, at) if storage.type == "dir")
    name = only_name({storage.id for storage in directories if storage.required_mount_point or storage.mounted_by_hand})
    vmids = {guest.vmid for sid, guest in setup.guests_on([name], at).items() if sid.startswith("vm:")}
    # A VM also waits for the target of its backup.
    return name if not guest_in_backup(view, node, at) and _are_only_silent_vms(view, node, vmids, at) else ""


def _are_only_silent_vms(view: TimelineIndex, node: str, vmids: set[str], at: Instant) -> bool:
    first, last = at.plus(-HUNG_TASK_CHECK_US / SECOND), next_check_for_hangs(at)
    if timed_out := find_timed_out(view, node, first, last):
        return timed_out <= vmids
    store = view.timeline.metric_store
    polls = (poll for vmid in vmids for poll in store.latest(MetricSubject("guest", vmid)) if first <= poll.at <= last)
    return any(poll.is_running and store.bytes_read(poll) is None for poll in polls)


def _storage_of_volume(view: TimelineIndex, node: str, file_system: Mapping[str, str], at: Instant | None) -> str:
    """Return the storage with the file system of a guest. If its volume is unknown, all must be on one storage."""
    if not file_system["owner"]:
        return ""
    setup = setup_of(view)
    disks = setup.disks(file_system["owner"], at).or_else(())
    name = file_system["volume"].partition(":")[0] or only_name({disk.storage for disk in disks if disk.holds_data})
    local = {storage.id for storage in setup.storages_on(node, at) if storage.type in _ON_BLOCK_DEVICES}
    return name if name in local else ""


def _is_of_container(view: TimelineIndex, node: str, device: str, at: Instant | None) -> bool:
    """Return whether a logical volume whose mount is older than the log is that of a container.

    Proxmox VE formats only those with multi-mount protection (pve-container:src/PVE/LXC.pm), whose thread hangs too.
    """
    if at is None or not device.startswith("dm-"):
        return False
    reports = view.events_between(node, at.us - HUNG_TASK_CHECK_US, at.us + HUNG_TASK_CHECK_US, "hung_task")
    return any(report.fields.get("comm") == f"kmmpd-{device}" for _, report in reports)


def _only_lvm_storage_of_containers(view: TimelineIndex, node: str, at: Instant | None) -> str:
    setup = setup_of(view)
    on_lvm = (storage.id for storage in setup.storages_on(node, at) if storage.type in ("lvm", "lvmthin"))
    return only_name({name for name in on_lvm if any(guest.startswith("ct:") for guest in setup.guests_on([name], at))})


def end_stall(view: TimelineIndex, stall: Interval) -> Interval:
    """End a stall with its recovery. The kernel reports only ten hung tasks in a boot, so silence may prove nothing."""
    is_muted = stall.state == "slow" and stall.fields["closed_by"] == ClosedBy.LAST_MESSAGE
    if is_muted and stall.end:
        stall = replace(stall, end=stall.end.meant_as(Meaning.LAST_LINE))
    if stall.fields["how"] != "stalled" or stall.start is None:
        return stall
    last_report = stall.end or max((line.at for line in stall.evidence if line.at), default=stall.start)
    use = _first_use(view, stall, stall.start, last_report)
    if use is None:
        return stall
    end = min(use.at, next_check_for_hangs(last_report)) if stall.fields["closed_by"] == ClosedBy.QUIET else use.at
    fields = {**stall.fields, "closed_by": ClosedBy.BACK}
    return replace(stall, end=end, fields=fields, evidence=(*stall.evidence, *use.evidence))


def next_check_for_hangs(last_report: Instant) -> Instant:
    """Return by when the kernel would have reported a thread again if it still hung."""
    return last_report.plus(HUNG_TASK_CHECK_US / SECOND).meant_as(Meaning.DETECTED)


def _first_use(view: TimelineIndex, stall: Interval, start: Instant, last_report: Instant) -> SignOfUse | None:
    """Return the first write of a guest that had been blocked, the next mount, or a start that needed the storage.

    A start can have used another volume, so it counts only after a boot or after the kernel found the thread released.
    """
    mounts = mount_history(view, stall.node).later_mounts(stall.fields["devices"], start)
    signs = [SignOfUse(mount.at.meant_as(Meaning.DETECTED), mount.evidence) for mount in mounts]
    signs += resumed_writes(view, stall.node, stall.subject_name, start)
    is_quiet = stall.fields["closed_by"] == ClosedBy.QUIET
    released = next_check_for_hangs(last_report) if is_quiet else None
    if since := min(filter(None, (released, view.starts_of_boots(stall.node).after(last_report.us))), default=None):
        signs += starts_from_storage(view, stall.node, stall.subject_name, since)
    return min((sign for sign in signs if sign.at >= last_report), key=lambda sign: sign.at.us, default=None)
