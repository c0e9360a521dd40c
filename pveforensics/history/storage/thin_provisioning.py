"""Why a thin pool filled up: what its guests were promised, which of them grew, and since when LVM had warned."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.bundle.limits import MIB, size_words
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.storage.storage_signs import name_of_thin_pool
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Guest, parse_mib
from pveforensics.timebase import Instant

_LEAD_UP_S = 3600
_MOST_OF_WRITES = 0.8


class PromisedCapacity(NamedTuple):
    """How much of something existed at a time, and the larger amount that its guests were configured with."""

    size: str
    promised: str

    def as_fields(self) -> dict[str, str]:
        """Return the fields of a state that ran out of it."""
        return {"overcommitted": "yes", "size": self.size, "promised": self.promised}


def describe_full_pools(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the position of each full thin pool with what led up to that: its size, its writer and the first warning."""
    for position, fault in enumerate(intervals):
        if fault.state != "offline" or fault.fields.get("how") != "full" or fault.start is None:
            continue
        storage = MetricSubject("storage", fault.fields["storage"], fault.node)
        capacity = _overcommitment_of_pool(view, storage, fault.start)
        fields = capacity.as_fields() if capacity else {}
        if fault.fields.get("kind") == "lvmthin":
            warned = _find_first_warning(view, fault.node, _name_pool(view, fault), fault.start)
            fields["busiest"] = _find_grown_guest(view, storage, fault.start)
            fields["warned_at"] = warned.utc_words() if warned else ""
        if known := {name: value for name, value in fields.items() if value}:
            yield position, known


def _name_pool(view: TimelineIndex, fault: Interval) -> str:
    """Return a name such as `pve/data`. The kernel logs only a device number."""
    logged = fault.fields.get("pool", "")
    storages = setup_of(view).storages_on(fault.node, fault.start)
    pools = (each.thin_pool for each in storages if each.id == fault.fields["storage"])
    return logged if "/" in logged else next(pools, "")


def _overcommitment_of_pool(view: TimelineIndex, storage: MetricSubject, at: Instant) -> PromisedCapacity | None:
    """Return the sizes of a pool and of its disks. The samples still have the size from before an extension."""
    samples = _usage_before(view, storage, at)
    disks = [disk for guest in _local_users(view, storage, at) for disk in guest.disks if disk.storage == storage.name]
    sizes = list(filter(None, (parse_mib(disk.options.get("size", "").lower()) * MIB for disk in disks)))
    if not samples or sum(sizes) <= (size := round(samples[-1].values[Quantity.DISK_TOTAL])):
        return None
    return PromisedCapacity(size_words(size), size_words(sum(sizes)))


def _find_grown_guest(view: TimelineIndex, storage: MetricSubject, at: Instant) -> str:
    """Return the guest that did nearly all writing before a pool was full, if that accounts for the growth."""
    usage = [sample.values[Quantity.DISK_USED] for sample in _usage_before(view, storage, at)]
    guests = {guest.sid: guest for guest in _local_users(view, storage, at)}
    writes = {sid: _writes_before(view, guest, at) for sid, guest in guests.items()}
    rates = {sid: sum(map(_write_rate, samples)) / len(samples) for sid, samples in writes.items() if samples}
    if not usage or not rates:
        return ""
    busiest = max(rates, key=rates.__getitem__)
    # A restore or a disk move also fills a pool, and the samples do not show which disk a guest wrote to.
    explains_growth = 0 < usage[-1] - usage[0] <= 2 * rates[busiest] * _LEAD_UP_S
    has_no_other_disk = set(guests[busiest].storages) == {storage.name}
    is_alone = rates[busiest] >= _MOST_OF_WRITES * sum(rates.values())
    return busiest if explains_growth and has_no_other_disk and is_alone else ""


def _find_first_warning(view: TimelineIndex, node: str, pool: str, at: Instant) -> Instant | None:
    """Return the time of the first of the warnings that rose until a pool was full. Each snapshot repeats the latest one."""
    first = None
    percent = 100.0
    for logged, event in reversed(view.events_between(node, 0, at.us, "storage.thin_filling")):
        is_of_data = "percent" in event.fields and event.fields.get("what") != "metadata"  # The kernel logs no usage.
        if not is_of_data or name_of_thin_pool(event.fields.get("pool", "")) != pool:
            continue
        if float(event.fields["percent"]) > percent:
            break
        first, percent = logged, float(event.fields["percent"])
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
