"""What the samples of a storage show: that it is full, and how it filled up before a failure."""

from collections.abc import Iterator
from itertools import dropwhile, takewhile
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.history.guests.paused_guests import paused_guests
from pveforensics.history.storage.storage_signs import Report, StorageSign
from pveforensics.index.row_times import newest_time
from pveforensics.index.storage_status import CACHE_EXPIRES_S
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.metrics.store import MetricStore
from pveforensics.model import History, Interval, cite_sample
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import Instant

_FULL_PERCENT = 90
"""A failed backup removes its partial archive, so the samples often miss the last percent."""
_EXHAUSTED_PERCENT = 97
"""A full ext4 file system shows less than 100%, because it keeps up to 2% for its metadata."""
_FILE_SYSTEMS = ("dir", "nfs", "cifs")
_NO_SPACE_PERCENT = 99.99
_LEAST_FREED_PERCENT = 0.5
_LEAST_RISE_PERCENT = 5
_MARGIN_S = 120  # This includes the first average of a whole minute after a failure.
_LOOKED_BACK_S = 1800
_LONGEST_EXHAUSTION_S = 24 * 3600


def cite_storage_usage(store: MetricStore, history: History) -> History:
    """Return the history with the usage of each full storage as further evidence."""
    if not store:
        return history
    return replace(history, intervals=tuple(_with_usage(store, interval) for interval in history.intervals))


def read_full_storages(view: TimelineIndex, node: str) -> Iterator[Report]:
    """Yield the storages that /etc/pve/.rrd shows as full, unless the node has a listing of their free space.

    The file has no available space. A usage just below 100% counts only for a file system that has the disk of a VM
    with an I/O error. A pool at that usage still accepts writes.
    """
    now = newest_time(view)
    if now is None or view.snapshots_of(node, "pvesm_status"):
        return
    refusing = _storages_of_paused_writers(view, node, now)
    for storage in setup_of(view).storages_on(node, now):
        may_be_exhausted = storage.id in refusing and storage.type in _FILE_SYSTEMS
        least_percent = _EXHAUSTED_PERCENT if may_be_exhausted else _NO_SPACE_PERCENT
        for sample in view.timeline.metric_store.latest(MetricSubject("storage", storage.id, node))[-1:]:
            is_current = now.seconds_since(sample.at) <= CACHE_EXPIRES_S
            # It is normal for all space of a volume group or an iSCSI target to be allocated.
            can_fill_up = storage.type not in ("lvm", "iscsi", "iscsidirect")
            if is_current and can_fill_up and (sample.percent(Quantity.DISK_USED) or 0) >= least_percent:
                sign = StorageSign(name=storage.id, by="id", kind=storage.type, state="full", source="dump")
                yield sign, (cite_sample(sample, Quantity.DISK_USED),)


def _storages_of_paused_writers(view: TimelineIndex, node: str, at: Instant) -> set[str]:
    """Return the storages of the VMs of a node that QEMU has paused after an I/O error."""
    setup = setup_of(view)
    writers = (pause.guest for pause in paused_guests(view).values() if pause.status == "io-error")
    own_writers = (guest for guest in writers if setup.last_nodes.get(guest) == node)
    return {disk.storage for guest in own_writers for disk in setup.disks(guest, at).value or ()}


class Exhaustion(NamedTuple):
    """The samples between which a storage ran out of space. `persists` is true if its last sample still shows that."""

    last_free: MetricSample | None
    first: MetricSample
    last: MetricSample
    persists: bool


def find_exhaustion(
    store: MetricStore, storage: MetricSubject, since: Instant | None, until: Instant
) -> Exhaustion | None:
    """Return the last time in a period that a storage had no free space, if that was so shortly before its end."""
    earliest = until.plus(-_LONGEST_EXHAUSTION_S)
    samples = store.samples(storage, max(earliest, since or earliest), until)
    measured = [sample for sample in samples if sample.percent(Quantity.DISK_USED) is not None]
    newest_first = list(dropwhile(lambda sample: not _is_exhausted(sample), reversed(measured)))
    full = list(takewhile(_is_exhausted, newest_first))
    if not full or until.seconds_since(full[0].at) > _LOOKED_BACK_S:
        return None
    free = newest_first[len(full) :]
    if free and free[0].is_average:
        del free[0]  # The storage may have filled up within the time of this average.
    return Exhaustion(next(iter(free), None), full[-1], full[0], persists=full[0] is measured[-1])


def first_free_sample(store: MetricStore, storage: MetricSubject, full_at: Instant) -> MetricSample | None:
    """Return the first sample with free space after a time at which a storage was full."""
    samples = store.samples(storage, full_at, full_at.plus(_LONGEST_EXHAUSTION_S))
    measured = (sample for sample in samples if sample.percent(Quantity.DISK_USED) is not None)
    return next((sample for sample in measured if not _is_exhausted(sample)), None)


def first_sample_with_less(store: MetricStore, subject: MetricSubject, full_at: Instant) -> MetricSample | None:
    """Return the first sample after space was freed, if the samples confirm that none was left at a time."""
    samples = store.samples(subject, full_at.plus(-_MARGIN_S), full_at.plus(_LONGEST_EXHAUSTION_S))
    highest = 0.0
    for sample in samples:
        percent = sample.percent(Quantity.DISK_USED)
        if percent is None:
            continue
        if highest < _EXHAUSTED_PERCENT and sample.start.seconds_since(full_at) > _MARGIN_S:
            return None
        if highest >= _EXHAUSTED_PERCENT and sample.at > full_at and percent <= highest - _LEAST_FREED_PERCENT:
            return sample
        highest = max(highest, percent)
    return None


def _is_exhausted(sample: MetricSample) -> bool:
    return (sample.percent(Quantity.DISK_USED) or 0) >= _EXHAUSTED_PERCENT


def _with_usage(store: MetricStore, failure: Interval) -> Interval:
    """Cite the highest usage near a failure, and the lowest before it if the usage rose."""
    if failure.state == "full":
        storage, at = failure.fields.get("storage"), failure.start
    else:
        storage, at = failure.fields.get("full_storage"), failure.end
    if not storage or at is None:
        return failure
    subject = MetricSubject("storage", storage, failure.node)
    samples = store.samples(subject, at.plus(-_LOOKED_BACK_S), at.plus(_MARGIN_S))
    usages = [(percent, sample) for sample in samples if (percent := sample.percent(Quantity.DISK_USED)) is not None]
    if not usages:
        return failure
    highest, peak = max(usages, key=lambda usage: usage[0])
    if highest < _FULL_PERCENT:
        return failure
    earlier = (usage for usage in reversed(usages) if usage[1].at.us <= peak.at.us)
    lowest, low = min(earlier, key=lambda usage: round(usage[0]))
    cited = (low, peak) if highest - lowest >= _LEAST_RISE_PERCENT else (peak,)
    lines = (cite_sample(sample, Quantity.DISK_USED) for sample in cited)
    # A finding cites only the first few lines, so the samples directly follow the error and its reason.
    return replace(failure, evidence=(*failure.evidence[:2], *lines, *failure.evidence[2:]))
