"""Finds the tasks that took the locks of a guest, how they ended, and the tasks that those locks refused."""

from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from itertools import chain
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.jobs.backup_runs import interrupted_vmid, runs_of_node
from pveforensics.history.jobs.good_backups import good_backups_of
from pveforensics.history.jobs.tasks import (
    LONGEST_TASK_US,
    SETTERS,
    NodeTask,
    TaskMention,
    killed_at,
    task_of_mention,
    tasks_of_node,
    upid_of,
    when_overtaken,
    why_ended,
)
from pveforensics.index.by_node import first_lines, remembered
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.row_times import newest_time
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.rulepack.errors import look_up_error
from pveforensics.rulepack.reasons import unwrap_reason
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import ABORTED, REBOOTING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US, Instant, Meaning

LOCK_FILE = "file"
"""A task that starts or stops a guest holds its lock file throughout. Others write a lock into its configuration."""
POWER_TASKS = STARTING_TASKS | STOPPING_TASKS | REBOOTING_TASKS | {"qmreset"}
LOCKS_OF_COMMANDS = ("mounted", "fstrim")
"""`pct` sets these without a task."""
_GUEST_LOCK_FILES = ("/qemu-server/lock-", "/lxc/pve-config-")
_ERRORS_BEFORE_BACKUP = ("could not activate storage", "can't acquire lock")
_JOB_ERRORS = "job errors"
_STEPS_OF_BACKUP = ("backup.guest_start", "backup.guest_end", "backup.guest_failed")


class TaskEnding(StrEnum):
    """How the task of a lock ended."""

    RUNNING = "running"
    """A task list or its own log has it without a result."""
    UNLOGGED = "unlogged"
    """Only its start is logged. The scheduler logs nothing for a task that is killed."""
    DONE = "done"
    FAILED = "failed"
    INTERRUPTED = "interrupted"
    REBOOTED = "rebooted"
    KILLED = "killed"
    OVERTAKEN = "overtaken"


class LockHolder(NamedTuple):
    """A task that took a lock, and by when it was over, if that is known."""

    task: NodeTask
    ending: TaskEnding
    end: Instant | None = None

    @property
    def may_be_running(self) -> bool:
        """Whether nothing shows its end."""
        return self.ending in (TaskEnding.RUNNING, TaskEnding.UNLOGGED)

    def may_run_at(self, at: Instant) -> bool:
        """Return whether it can have been running at a time."""
        return self.span[0] <= at.us <= self.span[1]

    @property
    def span(self) -> Span:
        """The period in which it can have been running."""
        start_us = self.task.start_us
        if self.may_be_running:
            return start_us, FOREVER_US if self.ending is TaskEnding.RUNNING else start_us + LONGEST_TASK_US
        return start_us, max(start_us, self.end.us - 1) if self.end else start_us


def lock_in_error(error: str) -> str:
    """Return the guest lock that an error names, `LOCK_FILE` for a guest's lock file, or an empty string."""
    known = look_up_error(error)
    if known is not None and known.meaning.id == "guest-locked":
        return known.fields.get("lock", "")
    is_timeout = known is not None and known.meaning.id == "lock-file"
    return LOCK_FILE if is_timeout and any(path in error for path in _GUEST_LOCK_FILES) else ""


def refusing_lock(task: NodeTask) -> str:
    """Return the lock on which a task failed, or an empty string."""
    return "" if task.has_succeeded else lock_in_error(task.reason)


@remembered
def tasks_by_vmid(view: TimelineIndex, node: str) -> Mapping[str, Sequence[NodeTask]]:
    """Return the dated tasks of a node, oldest first. A backup job counts as one task for each guest that it reached."""
    tasks = {(task.tid, task.upid): task for task in tasks_of_node(view, node) if task.upid}
    for at, begun in view.dated_events(node, "task.start"):
        key = begun.fields.get("tid", ""), upid_of(begun.fields)
        if key not in tasks:
            tasks[key] = _task_of_start(view, begun.fields, at, begun)
    jobs = [task for task in tasks.values() if task.type == "vzdump"]
    for backup in (*_interrupted_backups(view, node), *_backups_of_guests(view, node, jobs)):
        tasks[backup.tid, backup.upid or str(backup.start_us)] = backup
    dated = sorted((task for task in tasks.values() if task.start and task.tid), key=lambda task: task.start_us)
    return group_by_key((task.tid, task) for task in dated)


def _task_of_start(view: TimelineIndex, fields: Mapping[str, str], at: Instant, begun: Event) -> NodeTask:
    task = task_of_mention(view, begun.node, TaskMention(fields, "", at, None, begun.evidence[:1]))
    return replace(task, start=at, has_only_start=True)


def _interrupted_backups(view: TimelineIndex, node: str) -> Iterator[NodeTask]:
    """Yield the backup at which each job for several guests broke off, according to its task log."""
    for run in runs_of_node(view, node):
        if not run.task.tid and not run.task.has_succeeded and (vmid := interrupted_vmid(run)):
            lines = (*run.task.evidence[:1], *first_lines(run.lines("backup.job_start"), 1))
            yield replace(run.task, tid=vmid, guest=name_guest(view, vmid), evidence=lines)


def _backups_of_guests(view: TimelineIndex, node: str, jobs: Sequence[NodeTask]) -> Iterator[NodeTask]:
    """Yield the backup of each guest that the system log shows. One without a result ends as its job does."""
    jobs_by_pid = group_by_key((job.pid, job) for job in jobs)
    unfinished: dict[tuple[str, str], NodeTask] = {}
    for at, step in view.dated_events(node, *_STEPS_OF_BACKUP):
        if not step.program:
            continue
        vmid, pid = key = step.fields["vmid"], pid_of_line(step.text)
        backup = unfinished.pop(key, None)
        if backup is None or step.kind == "backup.guest_start":
            yield from filter(None, [backup])
            backup = _task_of_start(view, {"type": "vzdump", "tid": vmid}, at, step)
            if job := next((job for job in jobs_by_pid[pid] if abs(at.us - job.start_us) < LONGEST_TASK_US), None):
                backup = replace(job, tid=vmid, guest=backup.guest)
        if step.kind == "backup.guest_start":
            unfinished[key] = replace(backup, evidence=(*backup.evidence[:1], *step.evidence[:1]))
        else:
            yield _with_result(backup, at, step)
    yield from unfinished.values()


def _with_result(backup: NodeTask, at: Instant, result: Event) -> NodeTask:
    status = "OK" if result.kind == "backup.guest_end" else result.fields.get("reason") or _JOB_ERRORS
    ended = replace(backup, end=at, status=status, reason=unwrap_reason(status), evidence=result.evidence[:1])
    return replace(ended, unfinished=False, lacks_result=False, has_only_start=False)


def as_holder(view: TimelineIndex, task: NodeTask) -> LockHolder:
    """Return a task with its ending. A task list dates a task that died only when it is next updated."""
    if task.status and not (task.unfinished or task.lacks_result):
        failure = TaskEnding.INTERRUPTED if task.status.endswith(ABORTED) else TaskEnding.FAILED
        return LockHolder(task, TaskEnding.DONE if task.has_succeeded else failure, task.end)
    ends = {
        TaskEnding.REBOOTED: view.starts_of_boots(task.node).after(task.start_us),
        TaskEnding.KILLED: killed_at(view, task),
    }
    if task.lacks_result and not task.unfinished:
        earlier = ((why, at) for why, at in ends.items() if at and task.end and at <= task.end.plus(1))
        noticed = task.end.meant_as(Meaning.DETECTED) if task.end else None
        return LockHolder(task, *next(earlier, (TaskEnding.INTERRUPTED, noticed)))
    why = why_ended(view, task)
    if not why:
        return LockHolder(task, TaskEnding.UNLOGGED if task.has_only_start else TaskEnding.RUNNING)
    ends[TaskEnding.OVERTAKEN] = Instant(when_overtaken(view, task.node, task.start_us)).meant_as(Meaning.DETECTED)
    return LockHolder(task, TaskEnding(why), ends[TaskEnding(why)])


@remembered
def holders_of(view: TimelineIndex, node: str, vmid: str, lock: str) -> Sequence[LockHolder]:
    """Return the tasks that took a lock of a guest, oldest first. An empty `vmid` or `lock` matches any."""
    found: list[NodeTask] = []
    # A migration runs on the node that the guest leaves.
    for other in view.nodes if lock in ("migrate", "") else (node,):
        tasks = tasks_by_vmid(view, other)
        own = tasks.get(vmid, ()) if vmid else chain.from_iterable(tasks.values())
        found += (task for task in own if _may_have_taken(task, lock))
    return [as_holder(view, task) for task in sorted(found, key=lambda task: task.start_us)]


def _may_have_taken(task: NodeTask, lock: str) -> bool:
    if refusing_lock(task) or (task.type == "vzdump" and task.status.startswith(_ERRORS_BEFORE_BACKUP)):
        return False
    if task.type == "vzdump" and task.guest.startswith("ct:") and lock.startswith("snapshot"):
        return True  # The backup of a container also takes the locks of its temporary snapshot.
    return not lock or task.type in (POWER_TASKS if lock == LOCK_FILE else SETTERS.get(lock, ()))


def find_holder(view: TimelineIndex, node: str, vmid: str, lock: str, at: Instant) -> LockHolder | None:
    """Return the task that can have held a lock at a time, or else the last one, unless the lock was set again since."""
    running, by_start = _index_holders(view, node, vmid, lock)
    last = by_start.last_until(at.us)
    # A task that got the lock and released it shows that no earlier one still had it.
    released_us = last.task.start_us if last and last.ending is TaskEnding.DONE else 0
    at_work = (holder for holder in running.around(at) if holder.task.start_us >= released_us)
    last = max(at_work, key=lambda holder: holder.task.start_us, default=last)
    manual = when_locked_manually(view, node, vmid, at)
    return None if last and manual and manual.us > last.span[1] else last


@remembered
def _index_holders(
    view: TimelineIndex, node: str, vmid: str, lock: str
) -> tuple[SpanIndex[LockHolder], TimeSequence[LockHolder]]:
    holders = holders_of(view, node, vmid, lock)
    # A backup that reports only "job errors" has either been refused or has unlocked its guest.
    certain = [holder for holder in holders if holder.task.reason != _JOB_ERRORS]
    return SpanIndex(holders, lambda holder: holder.span), TimeSequence(certain, lambda holder: holder.task.start)


def has_met_task_at_work(view: TimelineIndex, refused: NodeTask) -> bool:
    """Return whether a task was refused by the lock of another, which then succeeded."""
    lock = refusing_lock(refused)
    if not lock or refused.end is None:
        return False
    holder = find_holder(view, refused.node, refused.tid, lock, refused.end)
    return holder is not None and holder.ending is TaskEnding.DONE and holder.may_run_at(refused.end)


@remembered
def unnamed_holders(view: TimelineIndex, node: str, vmid: str, lock: str) -> Sequence[LockHolder]:
    """Return the tasks that can lock a guest without naming it: clones, and backup jobs that have yet to finish it."""
    if lock in ("create", "clone"):
        clone = "vzclone" if lock == "create" else "qmclone"
        return [as_holder(view, task) for task in tasks_of_node(view, node) if task.type == clone]
    jobs = (run.task for run in runs_of_node(view, node) if not run.task.tid and lock in ("backup", ""))
    results = view.events_with(node, "vmid", vmid, "backup.guest_end", "backup.guest_failed")
    finished_us = max((at.us for at, _ in results), default=0)
    return [as_holder(view, job) for job in jobs if (job.unfinished or not job.status) and job.start_us > finished_us]


def find_last_holder(view: TimelineIndex, node: str, vmid: str, lock: str) -> LockHolder | None:
    """Return the newest task that can have set the lock which a guest has in its configuration."""
    last = find_holder(view, node, vmid, lock, Instant(FOREVER_US))
    if last is None or lock != "backup" or last.ending is TaskEnding.DONE:
        return last
    # A job for several guests may be listed only where it broke off, so a later one that worked is not a holder.
    return None if any(backup.at.us > last.task.start_us for backup in good_backups_of(view, vmid)[-1:]) else last


def when_locked_manually(view: TimelineIndex, node: str, vmid: str, until: Instant) -> Instant | None:
    """Return when somebody last set the lock option of a guest."""
    updates = view.events_with(node, "vmid", vmid, "guest.updated")
    times = (at for at, update in updates if at <= until and "-lock" in update.fields.get("options", "").split())
    return max(times, default=None)


def configured_lock(view: TimelineIndex, guest: str) -> str:
    """Return the lock in the last configuration of a guest, or an empty string."""
    configured = setup_of(view).guest(guest, newest_time(view)).value
    return configured.lock if configured else ""


def find_lasting_lock(view: TimelineIndex, guest: str) -> Instant | None:
    """Return since when a guest has had the lock that is in its last configuration, if a failed task left that.

    A later success then shows only that somebody used `--skiplock`.
    """
    configured = setup_of(view).guest(guest, newest_time(view)).value
    if configured is None or not configured.lock:
        return None
    last = find_last_holder(view, configured.current_node, configured.vmid, configured.lock)
    return last.task.start if last and last.ending is not TaskEnding.DONE else None
