"""What each vzdump task was meant to back up, how far it got, and which guests it left without a backup."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, datetime
from functools import cached_property

from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.jobs.good_backups import good_backups_of
from pveforensics.history.jobs.tasks import (
    LONGEST_TASK_US,
    NodeTask,
    killed_at,
    lines_of_backup,
    tasks_of_node,
)
from pveforensics.index.by_node import first_lines, remembered
from pveforensics.index.evidence import distinct_lines, pid_of_line
from pveforensics.index.row_times import is_after_window, newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval, NodeClock
from pveforensics.model.wording import count_words, list_guests
from pveforensics.setup.backup_scopes import BackupJob, BackupScope, scope_of_command
from pveforensics.setup.dated import setup_of
from pveforensics.setup.schedules import next_scheduled
from pveforensics.sources.task_types import NO_RESULT
from pveforensics.timebase import DAY, SECOND, Instant, Meaning, load_zone

START_DELAY_S = 50
"""The scheduler starts a job within the minute in which it is due."""

_RESULTS = ("backup.guest_end", "backup.guest_failed")


def due_times(view: TimelineIndex, node: str, job: BackupJob, after: Instant) -> Iterator[Instant]:
    """Yield the times at which a job is due on a node, without end. A schedule with dates yields none."""
    clock = view.timeline.clocks.get(node, NodeClock())
    local = datetime.fromtimestamp(after.us / SECOND + clock.offset_s, load_zone(clock.timezone or "") or UTC)
    while due := next_scheduled(job.schedule, local):
        yield Instant(int(due.timestamp()) * SECOND).plus(-clock.offset_s)
        local = due


class BackupRun:
    """A vzdump task with a known start. Its lines are looked up on demand, because most runs are of no interest."""

    def __init__(self, view: TimelineIndex, task: NodeTask, start: Instant) -> None:
        self._view = view
        self.task = task
        self.start = start

    def lines(self, *kinds: str) -> list[Event]:
        """Return the events of these kinds that the run logged."""
        return lines_of_backup(self._view, self.task, *kinds)

    def vmids_in(self, *kinds: str) -> set[str]:
        """Return the guests that the run's events of these kinds name."""
        return {event.fields["vmid"] for event in self.lines(*kinds)}

    @cached_property
    def scope(self) -> BackupScope | None:
        """The scope according to the logged command, the only job that was due, or the ID of the task."""
        for event in self.lines("backup.job_start"):
            return scope_of_command(event.fields["cmd"])
        due_jobs = list(filter(self._may_be_run_of, setup_of(self._view).backup_jobs(self.start).or_else(())))
        if len(due_jobs) == 1:
            return due_jobs[0].scope
        return BackupScope(frozenset({self.task.tid}), self.task.target) if self.task.tid else None

    def _may_be_run_of(self, job: BackupJob) -> bool:
        task = self.task
        if task.user != "root@pam" or job.scope.node not in ("", task.node):
            return False
        if task.tid and job.scope.selects(self._view, task.tid, task.node) is False:
            return False
        due = next(due_times(self._view, task.node, job, self.start.plus(-START_DELAY_S)), None)
        return due is not None and due.us <= self.start.us + SECOND

    def selected_vmids(self) -> set[str]:
        """Return the guests that the run should have backed up."""
        view, node, scope = self._view, self.task.node, self.scope
        if self.task.tid:
            return {self.task.tid}
        if scope is None:
            return set()
        setup = setup_of(view)
        selected = (sid for sid in setup.guest_ids if self._is_selected(sid.partition(":")[2], scope))
        existing = filter(None, (setup.guest(sid, self.start).value for sid in selected))
        return {guest.vmid for guest in existing if moves_of(view, guest.sid).node_at(self.start, guest.node) == node}

    def _is_selected(self, vmid: str, scope: BackupScope) -> bool:
        is_selected = scope.selects(self._view, vmid, self.task.node)
        return vmid in self._members_of_pool if is_selected is None else is_selected

    @cached_property
    def _members_of_pool(self) -> set[str]:
        """The guests of the previous complete runs of the job, for bundles that do not list the pools.

        The runs of all nodes count, because a guest may have been migrated since.
        """
        previous = list(filter(None, map(self._previous_run_on, self._view.nodes)))
        # A node whose last member has left no longer runs the job, so its last run may be outdated.
        newest_us = max((run.start.us for run in previous), default=0)
        current = (run for run in previous if run.task.node == self.task.node or newest_us - run.start.us < DAY)
        return {vmid for run in current for vmid in run.vmids_in("backup.guest_end", "backup.guest_failed")}

    def _previous_run_on(self, node: str) -> "BackupRun | None":
        due = self.start.plus(-START_DELAY_S)  # The nodes start their parts of one job at about the same time.
        earlier = (run for run in reversed(runs_of_node(self._view, node)) if run.start < due)
        return next((run for run in earlier if not run.task.lacks_result and run.scope == self.scope), None)


@remembered
def runs_of_node(view: TimelineIndex, node: str) -> Sequence[BackupRun]:
    """Return the backup tasks of a node, oldest first."""
    tasks = (task for task in tasks_of_node(view, node) if task.type == "vzdump" and task.upid)
    return sorted((BackupRun(view, task, task.start) for task in tasks if task.start), key=lambda run: run.start.us)


def track_aborted_runs(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `backup:<vmid>@<n>` aborted for each run that was killed, or was stopped before it reached all guests."""
    for node in view.nodes:
        runs = runs_of_node(view, node)
        last_success_us = max((run.start.us for run in runs if run.task.has_succeeded), default=0)
        for run in runs:
            if not _has_ended_early(run) or is_after_window(view, run.task.start or run.task.end):
                continue
            # The task list reaches back for months. Without its log, a run matters only until the next success.
            if run.start.us > last_success_us or run.lines("backup.guest_start"):
                yield from _describe_abort(view, run)


def track_closing_lines(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `task:vzdump:@<n>` summed_up for the last line of a job that only sums up the errors of its guests.

    The job goes on with the other guests, so those errors can be hours older.
    """
    for node in view.nodes:
        failed_us: dict[str, int] = {}
        for at, event in view.dated_events(node, "backup.guest_failed", "backup.job_end"):
            worker = pid_of_line(event.text)
            if event.kind == "backup.guest_failed":
                failed_us[worker] = at.us
            elif worker and at.us - failed_us.get(worker, 0) <= LONGEST_TASK_US and not event.fields.get("reason"):
                yield Interval(f"task:vzdump:@{node}", "summed_up", at, at, {}, event.evidence[:1])


def _has_ended_early(run: BackupRun) -> bool:
    task = run.task
    if task.has_succeeded:
        return False
    if task.status.startswith("interrupted by signal"):
        return not task.tid and bool(run.lines("backup.guest_start"))
    if not task.lacks_result or run.lines("backup.job_end"):
        return False
    # A task that times out while it waits for another backup logs its error, but no result.
    return task.status.endswith(NO_RESULT) or bool(run.lines("backup.guest_start"))


def interrupted_vmid(run: BackupRun) -> str:
    """Return the guest that a run was working on when it ended, or an empty string."""
    begun = run.vmids_in("backup.guest_start", *_RESULTS)
    last = max(begun, key=int, default=run.task.tid)
    errors = (event.fields for event in run.lines("backup.guest_failed"))
    failed = {error["vmid"] for error in errors if "interrupted by signal" not in error.get("reason", "")}
    return "" if last in failed | run.vmids_in("backup.guest_end") else last


def _skipped_vmids(run: BackupRun) -> list[str]:
    """Return the guests that a run did not reach. vzdump works in the order of their IDs."""
    begun = run.vmids_in("backup.guest_start", *_RESULTS)
    if run.task.tid or not (begun or run.lines("backup.job_start")):
        return []
    last = max(map(int, begun), default=0)
    return sorted((vmid for vmid in run.selected_vmids() if int(vmid) > last), key=int)


def _end_of_run(view: TimelineIndex, run: BackupRun) -> tuple[str, Instant]:
    """Return how and when a run ended early. The task list records a lost task only when it is next updated."""
    task = run.task
    if not task.lacks_result:
        return "stopped", task.end or run.start.meant_as(Meaning.TASK_START)
    if task.end is None:
        return "killed", run.start.meant_as(Meaning.TASK_START)
    oom_kill = killed_at(view, task)
    if oom_kill is not None and oom_kill <= task.end.plus(1):
        return "out_of_memory", oom_kill
    boot = view.starts_of_boots(task.node).after(run.start.us)
    node_end = view.ends_of_boots(task.node).after(run.start.us)
    if boot is not None and node_end is not None and boot <= task.end:
        return "node_down", node_end
    return "killed", task.end.meant_as(Meaning.DETECTED)


def _describe_abort(view: TimelineIndex, run: BackupRun) -> Iterator[Interval]:
    interrupted, skipped = interrupted_vmid(run), _skipped_vmids(run)
    how, at = _end_of_run(view, run)
    unsaved = list(filter(None, (interrupted, *skipped)))
    is_all_saved = not unsaved and bool(run.lines(*_RESULTS))
    if is_all_saved or (how == "stopped" and not skipped):
        return
    scope = run.scope or BackupScope()
    pending = (vmid for vmid in unsaved if _is_pending(view, run, vmid))
    fields = {
        "how": how,
        "guest": " ".join(_guests(view, unsaved)),
        "interrupted": name_guest(view, interrupted) if interrupted else "",
        "skipped": list_guests(_guests(view, skipped), 12),
        "skipped_count": count_words(len(skipped), "guest") if skipped else "",
        "pending": ",".join(pending),
        "target": scope.storage,
        **scope.mode_fields,
    }
    starts = [event for event in run.lines("backup.guest_start") if event.fields["vmid"] == interrupted]
    lines = (*run.task.evidence[:1], *first_lines(starts, 1), *first_lines(run.lines("backup.job_start"), 1))
    yield Interval(f"backup:{interrupted}@{run.task.node}", "aborted", at, at, fields, distinct_lines(*lines))


def _is_pending(view: TimelineIndex, run: BackupRun, vmid: str) -> bool:
    """Return whether a guest still lacks the backup, and a plain command on the same node can make up for it."""
    setup = setup_of(view)
    guest = setup.guest(setup.id_of(vmid), newest_time(view)).value
    is_local = guest.node == run.task.node if guest else not setup.has_all_guests
    scope = run.scope or BackupScope()
    if not is_local or not scope.plain_storage:
        return False
    return not any(backup.at > run.start for backup in good_backups_of(view, vmid, scope.storage))


def _guests(view: TimelineIndex, vmids: Iterable[str]) -> list[str]:
    return [name_guest(view, vmid) for vmid in vmids]


def find_guests_of_failed_jobs(
    view: TimelineIndex, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the position of each failed backup task, with its storage, its guests and those that still need a backup."""
    runs = {f"UPID:{run.task.upid}:{run.task.user}:": run for node in view.nodes for run in runs_of_node(view, node)}
    for position, task in enumerate(intervals):
        run = runs.get(task.fields.get("upid", "")) if task.state == "failed" else None
        if run is not None and run.scope is not None and not task.fields.get("failed_part"):
            guests = task.fields["guest"].split() or _guests(view, _vmids_of_failed_start(run))
            vmids = (guest.partition(":")[2] for guest in guests)
            pending = ",".join(vmid for vmid in vmids if _is_pending(view, run, vmid))
            target = task.fields["target"] or run.scope.storage
            shared = {} if task.fields["guest"] else {"same_error": "yes"}
            fields = {"guest": " ".join(guests), "target": target, "pending": pending}
            scope = BackupScope() if _was_mode_refused(run, task) else run.scope
            yield position, {**fields, **scope.mode_fields, **shared}


def _was_mode_refused(run: BackupRun, task: Interval) -> bool:
    """Return whether vzdump refused to stop an HA guest, so that a repeat in the same mode would fail too."""
    errors = (task.fields, *(event.fields for event in run.lines("backup.guest_failed")))
    return any("stop mode on a HA managed" in error.get("reason", "") for error in errors)


def _vmids_of_failed_start(run: BackupRun) -> list[str]:
    """Return all guests of a run that failed before it reached the first of them."""
    has_begun = run.task.status == "job errors" or bool(run.lines("backup.guest_start"))
    return [] if has_begun else sorted(run.selected_vmids())
