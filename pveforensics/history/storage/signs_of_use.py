"""What shows that a pool or a file system was in use. Most of them log their failure, but not their recovery."""

from collections.abc import Collection, Iterator, Mapping
from itertools import dropwhile, pairwise
from typing import NamedTuple

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.sampled_storages import first_sample_with_less
from pveforensics.history.storage.storage_signs import name_of_thin_pool
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import Evidence, cite_sample
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import REBOOTING_TASKS, STARTING_TASKS
from pveforensics.timebase import FOREVER_US, HOUR, Instant, Meaning

_DRAINED_S = 120
"""A full thin pool queues writes for a minute, and the next sample can still count earlier ones."""
_FEWEST_SAMPLES = 3
_POOL_CHECK_S = 10
"""dmeventd reads the status of each thin pool at this interval."""
_LONGEST_BACKUP_US = 12 * HOUR
_BACKUP_EVENTS = ("backup.guest_start", "backup.guest_end", "backup.guest_failed", "backup.job_end")
_POOL_ERRORS = ("storage.thin_full", "storage.thin_metadata_full", "storage.thin_damaged")


class SignOfUse(NamedTuple):
    """A time at which something worked, with the line or sample that shows it."""

    at: Instant
    evidence: tuple[Evidence, ...]


def guest_in_backup(view: TimelineIndex, node: str, at: Instant) -> str:
    """Return the guest whose backup had started on the node and not yet ended, or the empty text."""
    events = view.events_between(node, at.us - _LONGEST_BACKUP_US, at.us, *_BACKUP_EVENTS)
    if not events:
        return ""
    started, event = events[-1]
    if event.kind != "backup.guest_start" or view.starts_of_boots(node).any_between(started.us, at.us):
        return ""
    return f"{'vm' if event.fields['gtype'] == 'qemu' else 'ct'}:{event.fields['vmid']}"


def first_start(view: TimelineIndex, node: str, guests: Collection[str], after: Instant) -> SignOfUse | None:
    """Return the first successful start or reboot of one of the guests on a node."""
    tasks = (task for guest in guests for task in requests_between(view, guest, after.us + 1, FOREVER_US))
    starts = (task for task in tasks if task.type in STARTING_TASKS | REBOOTING_TASKS and task.node == node)
    signs = filter(None, (_success_of_start(view, task) for task in starts))
    return min(signs, key=lambda sign: sign.at.us, default=None)


def _success_of_start(view: TimelineIndex, task: GuestRequest) -> SignOfUse | None:
    """Return the proof that a guest started. The system log has no result for a start at boot, but the PID of a VM."""
    if task.status:
        return SignOfUse(task.end or task.at, task.result_lines) if task.has_succeeded else None
    processes = view.events_with(task.node, "vmid", task.guest.partition(":")[2], "task.vm_started")
    return next((SignOfUse(at, process.evidence[:1]) for at, process in processes if at >= task.at), None)


def has_kept_writing(view: TimelineIndex, vmid: str, start: Instant, end: Instant | None) -> bool:
    """Return whether most samples of a guest show writes, in the first as well as in the second half of a period."""
    samples = _write_samples(view, vmid, start.plus(_DRAINED_S), end)
    if len(samples) < _FEWEST_SAMPLES:
        return False
    # Older samples are averages over longer times, so their numbers cannot be compared.
    middle_us = (start.us + (end or samples[-1].at).us) // 2
    early = [_has_written(sample) for sample in samples if sample.at.us <= middle_us]
    late = [_has_written(sample) for sample in samples if sample.at.us > middle_us]
    return all(2 * sum(half) > len(half) for half in (early, late))


def _write_samples(view: TimelineIndex, vmid: str, since: Instant, until: Instant | None) -> list[MetricSample]:
    samples = view.timeline.metric_store.samples(MetricSubject("guest", vmid), since, until)
    return [sample for sample in samples if sample.start >= since and Quantity.DISK_WRITE in sample.values]


def _has_written(sample: MetricSample) -> bool:
    return sample.values[Quantity.DISK_WRITE] > 0


def resumed_writes(view: TimelineIndex, node: str, storage: str, after: Instant) -> Iterator[SignOfUse]:
    """Yield when each guest that had stopped writing wrote again, if it then had all its disks on a storage."""
    for guest in setup_of(view).guests_on([storage], after).values():
        first = first_resumed_write(view, guest.vmid, after)
        if first is None or moves_of(view, guest.sid).node_at(first.at, guest.node) != node:
            continue
        if _storages_of(view, guest.sid, first.at) == {storage}:
            yield first


def first_resumed_write(view: TimelineIndex, vmid: str, after: Instant) -> SignOfUse | None:
    """Return when a guest that had stopped writing wrote again."""
    since_stall = dropwhile(_has_written, _write_samples(view, vmid, after, None))
    first = next((pair[0] for pair in pairwise(since_stall) if all(map(_has_written, pair))), None)
    if first is None:
        return None
    return SignOfUse(first.at.meant_as(Meaning.DETECTED), (cite_sample(first, Quantity.DISK_WRITE),))


def _storages_of(view: TimelineIndex, guest: str, at: Instant) -> set[str]:
    return {disk.storage for disk in setup_of(view).disks(guest, at).or_else(())}


def first_use_of_pool(view: TimelineIndex, node: str, fault: Mapping[str, str], after: Instant) -> SignOfUse | None:
    """Return the first sign that a thin pool or a ZFS pool worked after the last error of a fault."""
    signs = (sign for storage in fault["ids"].split() for sign in _uses_of_storage(view, node, storage, fault, after))
    return min((*_activations(view, node, fault, after), *signs), key=lambda sign: sign.at.us, default=None)


def _is_inactive_thin_pool(view: TimelineIndex, node: str, fault: Mapping[str, str], at: Instant) -> bool:
    """Return whether LVM could not activate a pool. One that the kernel has switched to failure mode is still active."""
    errors = view.events_between(node, at.plus(-_DRAINED_S).us, at.us, *_POOL_ERRORS)
    is_active = any(error.kind == "storage.thin_full" or error.signature == "thin-needs-check" for _, error in errors)
    return fault["kind"] == "lvmthin" and fault["how"] in ("damaged", "inactive") and not is_active


def _activations(view: TimelineIndex, node: str, fault: Mapping[str, str], after: Instant) -> Iterator[SignOfUse]:
    """Yield the activations that end a fault. A pool starts in write mode, and the kernel logs only a change of mode."""
    if fault["kind"] != "lvmthin" or fault["how"] not in ("damaged", "inactive", "metadata", "readonly"):
        return
    was_inactive = _is_inactive_thin_pool(view, node, fault, after)
    storages = (storage for storage in setup_of(view).storages_on(node, after) if storage.id in fault["ids"].split())
    names = {fault["pool"], *(storage.thin_pool for storage in storages)}
    for at, event in view.events_between(node, after.us + 1, FOREVER_US, "storage.thin_active"):
        if name_of_thin_pool(event.fields["pool"]) in names and (was_inactive or _is_clean_activation(view, node, at)):
            yield SignOfUse(at, event.evidence[:1])


def _is_clean_activation(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether a pool was activated without an error. LVM also monitors an active pool again after each change."""
    since_us = at.plus(-_POOL_CHECK_S).us
    if view.events_between(node, since_us, at.us, "storage.thin_unmonitored"):
        return False
    messages = view.events_between(node, since_us, at.plus(_DRAINED_S).us, *_POOL_ERRORS)
    return all(message.fields.get("mode") == "write" for _, message in messages)


def _uses_of_storage(
    view: TimelineIndex, node: str, storage: str, fault: Mapping[str, str], after: Instant
) -> Iterator[SignOfUse]:
    """Yield what the fault would have prevented. Guests still start on a full pool, and overwrite their own blocks."""
    if fault["kind"] == "lvmthin" and fault["how"] == "full":
        if free := first_sample_with_less(view.timeline.metric_store, MetricSubject("storage", storage, node), after):
            yield SignOfUse(free.at.meant_as(Meaning.DETECTED), (cite_sample(free, Quantity.DISK_USED),))
    elif fault["how"] == "suspended":
        yield from resumed_writes(view, node, storage, after)
    elif _is_inactive_thin_pool(view, node, fault, after):
        yield from starts_from_storage(view, node, storage, after)


def starts_from_storage(view: TimelineIndex, node: str, storage: str, after: Instant) -> Iterator[SignOfUse]:
    """Yield the next start of each guest that has a disk on a storage. A start fails unless its storages are active."""
    for guest in setup_of(view).guests_on([storage], after):
        start = first_start(view, node, [guest], after)
        if start and storage in _storages_of(view, guest, start.at):
            yield start._replace(at=start.at.meant_as(Meaning.DETECTED))
