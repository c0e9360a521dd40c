"""What each vzdump task was meant to back up, and how far it got."""

from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from functools import cached_property

from pveforensics.history.guests.moves import moves_of
from pveforensics.history.jobs.tasks import NodeTask, lines_of_backup, tasks_of_node
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, NodeClock
from pveforensics.setup.backup_scopes import BackupJob, BackupScope, scope_of_command
from pveforensics.setup.dated import setup_of
from pveforensics.setup.schedules import next_scheduled
from pveforensics.timebase import DAY, SECOND, Instant, load_zone

START_DELAY_S = 50
"""The scheduler starts a job within the minute in which it is due."""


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
