"""The failed backups, and the good backups of the same guests and jobs."""

from collections.abc import Iterator, Sequence

from pveforensics.history.jobs.backup_runs import runs_of_node
from pveforensics.history.jobs.good_backups import good_backups_of
from pveforensics.history.jobs.guest_lives import last_removal
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation


def observe_backups(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield observations of `backup:<guest>[:<storage>]`, and of `backups@<node>` if a failure names no guest."""
    storages = {}
    for failure in filter(_is_backup_failure, intervals):
        storage = failure.fields["target"]
        names = (f"{guest}:{storage}" if storage else guest for guest in failure.fields["guest"].split())
        failed = [Capability(Aspect.BACKUP, name) for name in names] or [Capability(Aspect.BACKUPS, node=failure.node)]
        storages.update(dict.fromkeys(failed, storage))
        if at := failure.end or failure.start:
            yield from (Observation(capability, at, Effect.FAILING, failure.evidence[:1]) for capability in failed)
    for capability, storage in storages.items():
        yield from _good_backups(view, capability, storage) if capability.name else _good_jobs(view, capability)


def _is_backup_failure(interval: Interval) -> bool:
    if interval.state == "failed":
        return interval.fields.get("how") == "backup"
    return interval.state == "aborted" and interval.is_about("backup")


def _good_jobs(view: TimelineIndex, capability: Capability) -> Iterator[Observation]:
    for run in runs_of_node(view, capability.node):
        if run.task.has_succeeded and not run.task.tid:
            yield Observation(capability, run.task.end or run.start, None, run.task.evidence[:1])


def _good_backups(view: TimelineIndex, capability: Capability, storage: str) -> Iterator[Observation]:
    """Yield the good backups of a guest, and its removal, after which it needs none."""
    vmid = capability.resource.name.partition(":")[2]
    backups = [backup for backup in good_backups_of(view, vmid, storage) if not backup.has_later_error]
    # A task log repeats a backup of the journal, but only with its start.
    last_end_us = max((backup.end.us for backup in backups if backup.end), default=0)
    for backup in backups:
        if backup.end or backup.at.us > last_end_us:
            yield Observation(capability, backup.end or backup.at, None, backup.evidence[:1])
    removal = last_removal(view, vmid)
    if removal is not None and removal.end is not None:
        yield Observation(capability, removal.end, None, removal.evidence[:1])
