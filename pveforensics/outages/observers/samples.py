"""What the samples of pvestatd show: that it stopped taking them, and for how long a storage was full."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.history.storage.sampled_storages import find_exhaustion, first_free_sample
from pveforensics.history.storage.silenced_polls import POLLER, SLOW_ROUND_S
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import Evidence, Interval, cite_sample
from pveforensics.model.outages import Aspect, Capability, Effect, Observation, SeenIn
from pveforensics.outages.observers.states import failed
from pveforensics.setup.service_table import unit_named_by
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

_RESUMED_US = MINUTE
"""The first sample follows the start of pvestatd, or the end of its slow round, within this time."""


def observe_samples(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the gaps in the samples of each node, and the periods in which a storage was too full for a task."""
    store = view.timeline.metric_store
    for subject in store.subjects("node"):
        for before, after in pairwise(store.runs(subject, SLOW_ROUND_S)):
            yield from _of_gap(view, view.resolve(subject.name), before.last, after.first)
    for task in intervals:
        if task.end and (storage := task.fields.get("full_storage")):
            yield from of_full_storage(view, MetricSubject("storage", storage, task.node), task.end, task.evidence[:1])


def _of_gap(view: TimelineIndex, node: str, last: MetricSample, resumed: MetricSample) -> Iterator[Observation]:
    """Yield a gap if the log shows that pvestatd itself was stuck. Samples also get lost on their way to the disk."""
    has_rebooted = view.starts_of_boots(node).any_between(last.at.us, resumed.at.us)
    if has_rebooted or not view.covered(node, last.at, resumed.at) or _was_stopped(view, node, last.at):
        return
    revival = next(_revivals(view, node, last.at, resumed.at), None)
    if revival is None:
        return
    end, lines = revival
    work = Capability(Aspect.WORK, POLLER, node)
    stall = failed(work, Effect.HUNG, last.at.meant_as(Meaning.LAST_LINE_BEFORE_LOSS), end)
    yield replace(stall, evidence=(cite_sample(last),), node=node)
    yield Observation(work, end, None, lines, SeenIn.STATE)


def _was_stopped(view: TimelineIndex, node: str, at: Instant) -> bool:
    stops = view.events_between(node, at.us, at.us + _RESUMED_US, "service.stopped")
    return any(unit_named_by(stop) == POLLER for _, stop in stops)


def _revivals(
    view: TimelineIndex, node: str, last: Instant, resumed: Instant
) -> Iterator[tuple[Instant, tuple[Evidence, ...]]]:
    """Yield the start of pvestatd just before its samples resumed, or its report of a round that lasted the whole gap."""
    first_us, last_us = resumed.us - _RESUMED_US, resumed.us + 5 * SECOND
    for at, event in view.events_between(node, first_us, last_us, "service.started", "pvestatd_slow"):
        if event.kind == "pvestatd_slow":
            is_revival = float(event.fields.get("seconds") or 0) >= resumed.seconds_since(last) / 2
        else:
            is_revival = unit_named_by(event) == POLLER
        if is_revival:
            yield at, event.evidence[:1]


def of_full_storage(
    view: TimelineIndex, storage: MetricSubject, at: Instant, lines: tuple[Evidence, ...]
) -> Iterator[Observation]:
    """Yield the lack of space that something met at a time, from its first sample to the first with free space."""
    store = view.timeline.metric_store
    space = Capability(Aspect.SPACE, storage.name, storage.node)
    full = find_exhaustion(store, storage, None, at)
    if full is None:
        yield Observation(space, at.meant_as(Meaning.DETECTED), Effect.FAILING, lines, node=storage.node)
        return
    since = full.first.at.meant_as(Meaning.DETECTED)
    free = first_free_sample(store, storage, full.last.at)
    cited = (cite_sample(full.first, Quantity.DISK_USED), *lines)
    until_us = free.at.us - 1 if free else at.us
    yield Observation(space, since, Effect.FAILING, cited, until_us=until_us, node=storage.node)
    if free:
        yield Observation(space, free.at.meant_as(Meaning.DETECTED), None, (cite_sample(free, Quantity.DISK_USED),))
