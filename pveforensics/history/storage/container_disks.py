"""Finds the root disks of containers that had been full before somebody enlarged them. The node logs nothing about that."""

from collections.abc import Iterator, Sequence
from itertools import dropwhile, takewhile

from pveforensics.history.guests.guest_requests import GuestRequest, guest_requests
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import ClosedBy, Interval, cite_sample
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import Meaning, duration_words

_BLOCK = 4096
_RESERVED_FOR_ROOT = 0.05
"""An unprivileged container cannot use this part of an ext4 volume. It is the default of `-m` in mke2fs(8)."""
_RESERVED_FOR_EXTENTS, _MOST_FOR_EXTENTS = 0.02, 4096 * _BLOCK
"""ext4 keeps the smaller of these for itself (`ext4_set_resv_clusters` in linux:fs/ext4/super.c)."""
_MOST_OVERHEAD = 0.1
"""The reserves are parts of the volume, whereas the sampled size lacks its journal and inode tables."""
_FULL_SUBVOLUME_PERCENT = 99.9
"""A subvolume has only its `refquota` (pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm), and no reserve."""
_STEADY_PERCENT = 0.02
"""The usage of a full disk hardly changes, because only deleted data makes room."""
_FEWEST_SAMPLES = 5
_LOOKED_BACK_S = 7 * 86_400
_GROWN_WITHIN_S = 3600
"""The averages of older days each cover up to this time."""


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` disk_was_full, from the first sample of a full root disk until its resize."""
    if not view.timeline.metric_store:
        return
    for task in guest_requests(view):
        if task.type == "resize" and task.has_succeeded and task.guest.startswith("ct:"):
            yield from _full_before(view, task)


def _full_before(view: TimelineIndex, resize: GuestRequest) -> Iterator[Interval]:
    subject = MetricSubject("guest", resize.guest.partition(":")[2])
    samples = view.timeline.metric_store.samples(
        subject, resize.at.plus(-_LOOKED_BACK_S), resize.at.plus(_GROWN_WITHIN_S)
    )
    measured = [sample for sample in samples if sample.percent(Quantity.DISK_USED)]
    before = [sample for sample in measured if sample.at <= resize.at]
    full = _last_plateau(before)
    # A disk that had always been at this level did not stop growing for lack of space.
    has_filled_up = _FEWEST_SAMPLES <= len(full) < len(before) and _usage(before[-len(full) - 1]) < _usage(full[0])
    if not has_filled_up or _usage(full[0]) < _limit_percent(view, resize.guest, full[0]):
        return
    is_of_root_disk = measured[-1].values[Quantity.DISK_TOTAL] > full[-1].values[Quantity.DISK_TOTAL]
    if not is_of_root_disk:
        return
    start, end = full[0].at.meant_as(Meaning.DETECTED), resize.end or resize.at
    fields = {
        "guest": resize.guest,
        "percent": f"{_usage(full[0]):.0f}",
        "lasted": duration_words(end.seconds_since(start)),
        "closed_by": ClosedBy.BACK,
    }
    lines = (cite_sample(full[0], Quantity.DISK_USED), *resize.evidence[:1])
    yield Interval(f"guest:{resize.guest}@{resize.node}", "disk_was_full", start, end, fields, lines)


def _last_plateau(samples: Sequence[MetricSample]) -> list[MetricSample]:
    """Return the last samples that all show the same usage, in order of time."""
    steady = takewhile(lambda sample: abs(_usage(sample) - _usage(samples[-1])) <= _STEADY_PERCENT, reversed(samples))
    # On a large disk, hours of growth fit into the tolerance.
    return list(dropwhile(lambda sample: _used(sample) < _used(samples[-1]) - _BLOCK, reversed(list(steady))))


def _limit_percent(view: TimelineIndex, guest: str, sample: MetricSample) -> float:
    """Return the lowest usage at which the root disk of a container can refuse writes."""
    disks = setup_of(view).disks(guest, sample.at).or_else(())
    if any(disk.kind == "rootfs" and disk.is_subvolume for disk in disks):
        return _FULL_SUBVOLUME_PERCENT
    size = sample.values[Quantity.DISK_TOTAL]
    volume = size / (1 - _MOST_OVERHEAD)
    reserved = volume * _RESERVED_FOR_ROOT + min(volume * _RESERVED_FOR_EXTENTS, _MOST_FOR_EXTENTS)
    return 100 * (1 - reserved / size)


def _used(sample: MetricSample) -> float:
    return sample.values[Quantity.DISK_USED]


def _usage(sample: MetricSample) -> float:
    return sample.percent(Quantity.DISK_USED) or 0.0
