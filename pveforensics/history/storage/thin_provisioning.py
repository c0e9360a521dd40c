"""Why a thin pool filled up: what its guests were promised, which of them grew, and since when LVM had warned."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.bundle.limits import MIB, size_words
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.storage.storage_signs import name_of_thin_pool
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import Event, Evidence, Interval, cite_sample
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Guest, parse_mib
from pveforensics.timebase import Instant

_LEAD_UP_S = 3600
_MOST_OF_WRITES = 0.8


class PromisedCapacity(NamedTuple):
    """How much of something existed at a time, and the larger amount that its guests were configured with."""

    size: str
    promised: str
    user_count: int
    evidence: tuple[Evidence, ...]


def find_overcommitted_pools(
    view: TimelineIndex, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the position of each full thin pool that was smaller than its guest disks."""
    for position, fault in enumerate(intervals):
        is_full_pool = fault.state == "offline" and fault.fields.get("how") == "full"
        if is_full_pool and fault.start and overcommitment_of_pool(view, _subject_of(fault), fault.start):
            yield position, {"overcommitted": "yes"}


def _subject_of(fault: Interval) -> MetricSubject:
    return MetricSubject("storage", fault.fields["storage"], fault.node)


def overcommitment_of_pool(view: TimelineIndex, storage: MetricSubject, at: Instant) -> PromisedCapacity | None:
    """Return the sizes of a pool and of its disks. The samples still have the size from before an extension."""
    samples = _usage_before(view, storage, at)
    disks = [disk for guest in _local_users(view, storage, at) for disk in guest.disks if disk.storage == storage.name]
    sizes = list(filter(None, (parse_mib(disk.options.get("size", "").lower()) * MIB for disk in disks)))
    if not samples or sum(sizes) <= (size := round(samples[-1].values[Quantity.DISK_TOTAL])):
        return None
    lines = distinct_lines(cite_sample(samples[-1], Quantity.DISK_TOTAL), *(disk.evidence for disk in disks[:4]))
    return PromisedCapacity(size_words(size), size_words(sum(sizes)), len(sizes), lines)


def find_grown_guest(view: TimelineIndex, storage: MetricSubject, at: Instant) -> tuple[str, Evidence] | None:
    """Return the guest that did nearly all writing before a pool was full, if that accounts for the growth."""
    usage = [sample.values[Quantity.DISK_USED] for sample in _usage_before(view, storage, at)]
    guests = {guest.sid: guest for guest in _local_users(view, storage, at)}
    writes = {sid: _writes_before(view, guest, at) for sid, guest in guests.items()}
    rates = {sid: sum(map(_write_rate, samples)) / len(samples) for sid, samples in writes.items() if samples}
    if not usage or not rates:
        return None
    busiest = max(rates, key=rates.__getitem__)
    # A restore or a disk move also fills a pool, and the samples do not show which disk a guest wrote to.
    explains_growth = 0 < usage[-1] - usage[0] <= 2 * rates[busiest] * _LEAD_UP_S
    has_no_other_disk = set(guests[busiest].storages) == {storage.name}
    if explains_growth and has_no_other_disk and rates[busiest] >= _MOST_OF_WRITES * sum(rates.values()):
        return busiest, cite_sample(max(writes[busiest], key=_write_rate), Quantity.DISK_WRITE)
    return None


def find_first_warning(view: TimelineIndex, node: str, pool: str, at: Instant) -> Event | None:
    """Return the first of the warnings that rose until a pool was full. Each snapshot repeats the latest one."""
    first = None
    percent = 100.0
    for _, event in reversed(view.events_between(node, 0, at.us, "storage.thin_filling")):
        if event.fields.get("what") == "metadata" or name_of_thin_pool(event.fields.get("pool", "")) != pool:
            continue
        if float(event.fields["percent"]) > percent:
            break
        first, percent = event, float(event.fields["percent"])
    return first if percent < 100 else None


def _local_users(view: TimelineIndex, storage: MetricSubject, at: Instant) -> list[Guest]:
    users = setup_of(view).guests_on([storage.name], at).values()
    return [guest for guest in users if moves_of(view, guest.sid).node_at(at, guest.node) == storage.node]


def _usage_before(view: TimelineIndex, storage: MetricSubject, at: Instant) -> list[MetricSample]:
    samples = view.timeline.metric_store.samples(storage, at.plus(-_LEAD_UP_S), at)
    return [sample for sample in samples if sample.percent(Quantity.DISK_USED)]


def _writes_before(view: TimelineIndex, guest: Guest, at: Instant) -> list[MetricSample]:
    return view.timeline.metric_store.samples(MetricSubject("guest", guest.vmid), at.plus(-_LEAD_UP_S), at)


def _write_rate(sample: MetricSample) -> float:
    return sample.values.get(Quantity.DISK_WRITE, 0)
