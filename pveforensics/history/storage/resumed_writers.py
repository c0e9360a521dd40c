"""What the samples of its storages show about a VM that somebody tried to resume."""

from collections.abc import Iterator

from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.sampled_storages import Exhaustion, find_exhaustion
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import Instant

PAUSE_TASKS = ("qmpause", "qmresume", "qmstart")
REPAIR_S = 1800
"""The steps of one repair follow each other within this time."""
_NEVER_FULL_UNLOGGED = ("lvm", "lvmthin", "iscsi", "iscsidirect", "rbd")
"""Their volumes are fully allocated, or the kernel or Ceph logs a lack of space."""


def storages_of_resumed(view: TimelineIndex, resume: GuestRequest) -> set[str]:
    """Return the storages with the disks of a resumed VM. The repair may have moved a disk away before the resume."""
    times = (resume.at.plus(-REPAIR_S), resume.at)
    return {disk.storage for at in times for disk in setup_of(view).disks(resume.guest, at).value or ()}


def storages_maybe_full(view: TimelineIndex, resume: GuestRequest, paused: Instant) -> tuple[str, ...]:
    """Return the storages of a paused VM whose usage no sample shows. `werror` can make any I/O error pause it."""
    disks = setup_of(view).disks(resume.guest, paused).or_else(())
    if any("werror" in disk.options or "rerror" in disk.options for disk in disks):
        return ()
    spared = {each.id for each in setup_of(view).storages_on(resume.node, paused) if each.type in _NEVER_FULL_UNLOGGED}
    names = sorted({disk.storage for disk in disks if disk.holds_data and disk.storage} - spared)
    storages = (MetricSubject("storage", name, resume.node) for name in names)
    store = view.timeline.metric_store
    return tuple(each.name for each in storages if not store.samples(each, paused, resume.at, coarsest_s=60))


def exhausted_storages(
    view: TimelineIndex, resume: GuestRequest, since: Instant | None, until: Instant
) -> Iterator[tuple[str, Exhaustion]]:
    """Yield the storages of a resumed VM that had no free space in a period."""
    for storage in sorted(storages_of_resumed(view, resume)):
        subject = MetricSubject("storage", storage, resume.node)
        if full := find_exhaustion(view.timeline.metric_store, subject, since, until):
            yield storage, full
