"""Finds the backups that were written, in every source that shows one, and since when each guest could have had one."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.moves import MoveKind, moves_of
from pveforensics.history.jobs.tasks import NodeTask, all_tasks, storage_of_backup_job
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import GoodBackup
from pveforensics.sources.documents.dumps.tasks.task_text import step_after_backup
from pveforensics.sources.task_types import REMOVING_TASKS
from pveforensics.timebase import MINUTE, Instant

_CREATIONS = ("qmcreate", "vzcreate")


@remembered
def find_good_backups(view: TimelineIndex) -> tuple[GoodBackup, ...]:
    """Return the successful backups, sorted by their start time, which determines the age of their data."""
    logged = (backup for node in view.nodes for backup in _backups_in_system_log(view, node))
    found = [*logged, *_backups_in_task_lists(view), *_backups_in_dumps(view)]
    return tuple(sorted(found, key=lambda backup: (backup.at.us, backup.vmid)))


def good_backups_of(view: TimelineIndex, vmid: str, storage: str = "") -> list[GoodBackup]:
    """Return the backups of the guest that has an ID now, oldest first, except those on another than a given storage."""
    since_us = created_us(view, vmid)
    backups = [backup for backup in _backups_by_vmid(view).get(vmid, ()) if backup.at.us >= since_us]
    if not storage:
        return backups
    # Some sources repeat a backup without its storage.
    elsewhere = SortedTimes.build(backup.at for backup in backups if backup.storage not in ("", storage))
    return [
        backup
        for backup in backups
        if backup.storage == storage or not elsewhere.any_between(backup.at.us - MINUTE, backup.at.us + MINUTE)
    ]


@remembered
def _backups_by_vmid(view: TimelineIndex) -> Mapping[str, list[GoodBackup]]:
    return group_by_key((backup.vmid, backup) for backup in find_good_backups(view))


def _backups_in_system_log(view: TimelineIndex, node: str) -> Iterator[GoodBackup]:
    """Yield a backup for each line that reports its completion, or the failure of a step that follows it."""
    storage = ""
    starts: dict[str, Instant] = {}
    kinds = ("backup.job_start", "backup.guest_start", "backup.guest_end", "backup.guest_failed")
    for at, event in view.dated_events(node, *kinds):
        vmid = event.fields.get("vmid", "")
        if event.kind == "backup.job_start":
            storage = storage_of_backup_job(event)
            starts.clear()
        elif at.error_us > MINUTE:
            continue  # The line is from a task log, which `_backups_in_dumps` reads as a whole.
        elif event.kind == "backup.guest_start":
            starts[vmid] = at
        elif event.kind == "backup.guest_end":
            hours, minutes, seconds = map(int, (event.fields.get("duration") or "0:0:0").split(":"))
            duration_s = hours * 3600 + minutes * 60 + seconds
            yield GoodBackup(vmid, at.plus(-duration_s), event.evidence[:1], storage=storage, end=at)
        elif step_after_backup(event.fields.get("reason", "")):
            start = starts.pop(vmid, at)
            yield GoodBackup(vmid, start, event.evidence[:1], storage=storage, end=at, has_later_error=True)


def _backups_in_task_lists(view: TimelineIndex) -> Iterator[GoodBackup]:
    """Yield the successful backup tasks of single guests. A task for several guests names them only in its log."""
    for task in all_tasks(view):
        start = task.start or task.end
        if task.type == "vzdump" and task.tid and start is not None and task.has_succeeded:
            yield GoodBackup(task.tid, start, task.evidence[:1], storage=task.target, end=task.end)


def _backups_in_dumps(view: TimelineIndex) -> Iterator[GoodBackup]:
    """Yield the backups that storage listings and task logs show, including the logs that stayed on the node."""
    for dump in view.dumps("last_backups", "backup_list", "task_log"):
        task_start = dump.at if dump.kind == "task_log" else None
        for row in dump.rows:
            start = row_time(view, dump.node, row.get("at", "")) or task_start
            if start is not None and "kind" not in row:
                yield GoodBackup(
                    vmid=row.get("vmid", ""),
                    at=start,
                    evidence=lines_of_rows(dump, row),
                    volume=row.get("volume", ""),
                    storage=row.get("storage") or dump.fields.get("target", ""),
                    has_later_error=bool(row.get("failed_step")),
                )


@remembered
def _tasks_by_vmid(view: TimelineIndex) -> defaultdict[str, list[tuple[Instant, NodeTask]]]:
    dated = [(task.start, task) for task in all_tasks(view) if task.start and task.guest and task.has_succeeded]
    dated.sort(key=lambda pair: pair[0].us)
    return group_by_key((task.tid, (at, task)) for at, task in dated)


def created_us(view: TimelineIndex, vmid: str) -> int:
    """Return when the guest that has an ID now was created, or 0. Earlier backups are those of another guest."""
    return max((at.us for at, task in _tasks_by_vmid(view)[vmid] if task.type in _CREATIONS), default=0)


def last_removal(view: TimelineIndex, vmid: str) -> NodeTask | None:
    """Return the last task that destroyed a guest with this ID."""
    return next((task for _, task in reversed(_tasks_by_vmid(view)[vmid]) if task.type in REMOVING_TASKS), None)


def first_sign_on_node(view: TimelineIndex, vmid: str, node: str, signs: Sequence[Instant]) -> Instant | None:
    """Return since when a guest has been on a node, from its tasks and other `signs` of its presence."""
    tasks = _tasks_by_vmid(view)[vmid]
    migrations = moves_of(view, name_guest(view, vmid)).between(MoveKind.MIGRATION, 0)
    removals = (at for at, task in tasks if task.type in REMOVING_TASKS)
    absent_us = max((at.us for at in (*removals, *(move.at for move in migrations))), default=0)
    arrivals = [move.at.plus(1) for move in migrations if move.target == node]
    # HA requests can be made on any node.
    local = (at for at, task in tasks if task.node == node and not task.type.startswith("ha"))
    return min((at for at in (*local, *arrivals, *signs) if at.us > absent_us), default=None)
