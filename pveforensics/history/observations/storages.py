"""What shows that a storage worked again after a boot. Nothing logs that, and its status may be collected much later."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.episodes import is_stopping
from pveforensics.history.jobs.good_backups import find_good_backups
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import ClosedBy, Interval, cite_sample
from pveforensics.model.outages import Aspect, Capability, Observation, SeenIn
from pveforensics.setup.service_table import unit_of
from pveforensics.timebase import FOREVER_US, Instant

_POLL_S = 30
_STARTUP_S = 600


def observe_storages(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the first signs of life of each storage that was offline until a boot of its node ended."""
    offline = (state for state in intervals if state.is_about("storage") and state.state == "offline")
    by_storage = group_by_key(
        (Capability(Aspect.STORAGE, name, outage.node), outage)
        for outage in offline
        for name in outage.fields.get("ids", "").split()
    )
    for storage, outages in by_storage.items():
        for outage in outages:
            if outage.end and _has_lasted_until_boot_end(view, outage, outage.end):
                yield from _after_boot(view, storage, outage.end, outages)


def _has_lasted_until_boot_end(view: TimelineIndex, outage: Interval, end: Instant) -> bool:
    """Return whether the errors stopped only with their boot. Those of a clean shutdown are no part of the outage."""
    return outage.fields["closed_by"] == ClosedBy.BOOT_END or is_stopping(view, outage.node, end.plus(_POLL_S))


def _after_boot(
    view: TimelineIndex, storage: Capability, last_error: Instant, outages: Sequence[Interval]
) -> Iterator[Observation]:
    """Yield what the next boot shows of a storage, unless it failed again before that."""
    boot = view.starts_of_boots(storage.node).after(last_error.us)
    if boot is None:
        return
    relapses = (outage.start for outage in outages if outage.start and outage.start >= boot)
    relapse = min(relapses, default=Instant(FOREVER_US))
    signs = list(_first_sample(view, storage, boot)) or list(_first_backup(view, storage, boot))
    if all(sign.at < relapse for sign in signs):
        yield from signs


def _first_sample(view: TimelineIndex, storage: Capability, boot: Instant) -> Iterator[Observation]:
    """Yield the first usage that pvestatd measured after a boot."""
    subject = MetricSubject("storage", storage.name, storage.node)
    samples = view.timeline.metric_store.samples(subject, boot, boot.plus(_STARTUP_S))
    for sample in [sample for sample in samples if sample.start >= boot and sample.values][:1]:
        yield Observation(storage, sample.at, None, (cite_sample(sample, Quantity.DISK_USED),))


def _first_backup(view: TimelineIndex, storage: Capability, boot: Instant) -> Iterator[Observation]:
    """Yield the first backup to a storage soon after a boot, and the start of pvestatd, which then found no fault."""
    later = (backup for backup in find_good_backups(view) if backup.storage == storage.name and backup.at >= boot)
    backup = next((backup for backup in later if any(line.node == storage.node for line in backup.evidence)), None)
    if backup is None or backup.at.seconds_since(boot) > _STARTUP_S:
        return
    yield Observation(storage, backup.end or backup.at, None, backup.evidence[:1])
    for at, start in view.events_between(storage.node, boot.us, boot.plus(_STARTUP_S).us, "service.started"):
        is_pvestatd = unit_of(start.fields.get("unit", ""), start.fields.get("desc", "")) == "pvestatd"
        if is_pvestatd and view.covered(storage.node, at, backup.at):
            yield Observation(storage, at, None, start.evidence[:1], SeenIn.RESTART)
