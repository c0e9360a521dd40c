"""Finds the VMs that stopped writing: those that spun until a reset, and those that a backup did not thaw."""

from collections.abc import Iterator, Sequence
from statistics import fmean

from msgspec.structs import replace

from pveforensics.history.guests.guest_requests import guest_requests, requests_between
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.falls import MINUTES_BEFORE, SHORTEST_MINUTES, Fall, make_fall
from pveforensics.metrics.rates import Rate, RateSeries
from pveforensics.metrics.samples import MetricSample, Quantity
from pveforensics.model import ClosedBy, Interval
from pveforensics.model.actions import Action
from pveforensics.outages.silences.traffic import TOGETHER_US, GuestMetrics
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, Instant

_HARD_TASKS = {"qmreset": "reset", "qmstop": "stop"}
_BUSY_CPUS = 0.5
"""A kernel that has locked up keeps at least one virtual CPU busy, of which an overloaded node may grant only half."""
_IDLE_PERCENT = 5
"""Timer interrupts can take this much of each idle virtual CPU, which adds up to a whole one in a large VM."""
_REMAINING_TRAFFIC = 0.05
_BOOT_US = 3 * MINUTE
"""A VM that boots has written to its disk within this time."""
_LONGEST_FREEZE_US = HOUR
"""A backup waits this long for the freeze before it tries the thaw."""


def find_spinning_vms(view: TimelineIndex, actions: Sequence[Action]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` stalled for each time without work that a hard reset or stop ended."""
    of_jobs = {(line.path, line.line) for action in actions if action.is_automatic for line in action.evidence}
    for task in guest_requests(view):
        if task.type in _HARD_TASKS and task.has_succeeded:
            is_automatic = any((line.path, line.line) in of_jobs for line in task.evidence)
            yield from _spin_before(GuestMetrics(view, task.guest), task, is_automatic=is_automatic)


def _spin_before(metrics: GuestMetrics, task: GuestRequest, *, is_automatic: bool) -> Iterator[Interval]:
    # Most VMs were writing when they were stopped, and the last minutes show that.
    recent = RateSeries(metrics.samples(task.at, task.at), Quantity.DISK_WRITE)
    stop = recent.position_at(task.at)
    last_minutes = recent.minutes_before(stop, SHORTEST_MINUTES)
    if not last_minutes or any(last_minutes) or task.at.us - recent.rates[stop - 1].end.us > 2 * TOGETHER_US:
        return
    samples = metrics.samples(None, task.at)
    writes = RateSeries(samples, Quantity.DISK_WRITE)
    stop = writes.position_at(task.at)
    first = _first_without_writes(writes, stop)
    has_spun = _has_spun(writes, first, stop, is_automatic=is_automatic)
    if not has_spun or not _has_traffic_ended(samples, writes.rates[first], task.at):
        return
    # A VM that has never written anything is waiting for an installation or a network boot.
    if any(writes.minutes_before(max(first - 1, 0), MINUTES_BEFORE)):
        fall = make_fall(writes, first, _next_with_writes(writes, stop))
        fields = {"how": "spinning", "ended_by": _HARD_TASKS[task.type], "cpu": _cpu_words(writes.rates[first:stop])}
        yield _ended_by(task, metrics.as_state("stalled", task.node, fall, fields, task.evidence[:1]))


def _ended_by(task: GuestRequest, hang: Interval) -> Interval:
    """Return a hang that ends with a stop, or with a reset after which the VM booted. Otherwise, it has outlasted that."""
    ended = task.end or task.at
    if task.type == "qmstop":
        return replace(hang, end=ended, fields={**hang.fields, "closed_by": ClosedBy.STOPPED})
    has_booted = hang.fields["closed_by"] == ClosedBy.BACK and hang.end and hang.end.us - ended.us <= _BOOT_US
    return replace(hang, end=ended) if has_booted else hang


def _first_without_writes(writes: RateSeries, stop: int) -> int:
    """Return where the rates without writes begin that end before a position. A stop of the VM interrupts them."""
    first = stop
    while first > 0 and not writes.rates[first - 1].value:
        first -= 1
        if first and writes.rates[first].start.us - writes.rates[first - 1].end.us > 2 * TOGETHER_US:
            return 0
    return first


def _next_with_writes(writes: RateSeries, start: int) -> int:
    positions = range(start, len(writes.rates))
    return next((position for position in positions if writes.rates[position].value), len(writes.rates))


def _has_spun(writes: RateSeries, first: int, stop: int, *, is_automatic: bool) -> bool:
    """Return whether a CPU was busy between two positions. Where an idle VM would look the same, its load must rise."""
    during = writes.rates[first:stop]
    if not during:
        return False
    busy = fmean(_busy_cpus(rate.sample) for rate in during)
    may_be_idle = is_automatic or fmean(rate.sample.values[Quantity.CPU] for rate in during) <= _IDLE_PERCENT
    before = writes.rates[writes.position_at(during[0].start.plus(-60 * MINUTES_BEFORE)) : first]
    usual = fmean(_busy_cpus(rate.sample) for rate in before) if may_be_idle and before else 0
    return busy - usual >= _BUSY_CPUS


def _busy_cpus(sample: MetricSample) -> float:
    return sample.values[Quantity.CPU] / 100 * sample.values.get(Quantity.CPUS, 1)


def _cpu_words(rates: Sequence[Rate]) -> str:
    return f"{fmean(rate.sample.values[Quantity.CPU] for rate in rates):.0f} %"


def _has_traffic_ended(samples: Sequence[MetricSample], first: Rate, end: Instant) -> bool:
    """Return whether a VM sent almost nothing while it did not write. One that only computes still replies."""
    sent = RateSeries(samples, Quantity.NET_OUT)
    position = sent.position_at(first.start)
    before = sent.minutes_before(position, MINUTES_BEFORE)
    return bool(before) and sent.mean_between(position, sent.position_at(end)) <= _REMAINING_TRAFFIC * fmean(before)


def find_failed_thaws(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` stalled for each failed thaw at which the regular writes of a VM had ended."""
    reached_us: dict[str, int] = {}
    for at, failure in view.events_of_all("guest.files_held"):
        guest = f"vm:{failure.fields.get('vmid', '')}"
        if guest == "vm:" or at.us <= reached_us.get(guest, 0):
            continue
        metrics = GuestMetrics(view, guest)
        if fall := _freeze_around(metrics, at):
            reached_us[guest] = fall.last.end.us
            fields = {"how": "thaw"}
            freeze = metrics.as_state("stalled", failure.node, fall, fields, failure.evidence[:1])
            tasks = requests_between(view, guest, at.us, freeze.end.us if freeze.end else FOREVER_US)
            stop = next((task for task in tasks if task.type == "qmstop" and task.has_succeeded), None)
            yield _ended_by(stop, freeze) if stop else freeze


def _freeze_around(metrics: GuestMetrics, failed: Instant) -> Fall | None:
    """Return the time without writes that outlasted a failed thaw. Often only the reply to the thaw is lost."""
    earliest = Instant(failed.us - _LONGEST_FREEZE_US)
    writes = RateSeries(metrics.samples(earliest, None), Quantity.DISK_WRITE)
    after = writes.position_at(Instant(failed.us + TOGETHER_US))
    following = writes.minutes_from(after, SHORTEST_MINUTES)
    if len(following) < SHORTEST_MINUTES or any(following) or writes.rates[after].start.us > failed.us + TOGETHER_US:
        return None
    first = _first_without_writes(writes, after)
    before = writes.minutes_before(max(first - 1, 0), MINUTES_BEFORE)
    return make_fall(writes, first, _next_with_writes(writes, after)) if before and all(before) else None
