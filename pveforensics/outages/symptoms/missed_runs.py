"""Finds the backup jobs that were due and did not start. Such a job creates no task and sends no notification."""

from collections.abc import Iterator, Sequence
from itertools import islice, takewhile

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.jobs.backup_runs import START_DELAY_S, BackupRun, due_times, runs_of_node
from pveforensics.history.jobs.good_backups import first_sign_on_node, good_backups_of
from pveforensics.history.jobs.retries import PASS_S
from pveforensics.history.jobs.tasks import why_ended
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.finished_tasks import start_of_task_index
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import GoodBackup, Interval, NodeClock
from pveforensics.setup.backup_scopes import BackupJob, BackupScope, scope_of_command
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.jobs import backup_jobs
from pveforensics.setup.dependencies.listings import last_change_of, option_line
from pveforensics.setup.parts import Guest
from pveforensics.timebase import DAY, Instant, Meaning, duration_words, load_zone

_LOCK_TIMEOUT_S = 10
"""A pass of the scheduler waits this long for the lock of its jobs."""
_MOST_RUNS = 1000
"""Missed runs are counted up to this number."""


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `backup:job@<n>` not_run, from the first run that an enabled job has missed on a node.

    The state is `missed` for the runs that were due while the scheduler could not work, if the job is not idle now.
    """
    standstills = group_by_key((state.node, state) for state in intervals if _stops_scheduler(state))
    by_node = group_by_key((guest.current_node, guest) for guest in configuration.guests.values())
    for node, local in by_node.items():
        end = view.last_sign(node)
        for job in backup_jobs(view):
            guests = [guest for guest in local if job.scope.selects(view, guest.vmid, node)]
            if not guests or end is None:
                continue
            on_node = _JobOnNode(view, job, node, guests, end)
            gaps = list(on_node.find_gap()) if job.is_enabled else []
            yield from gaps or on_node.find_missed(standstills[node])


def _stops_scheduler(state: Interval) -> bool:
    is_out = state.state in ("blocked", "down", "inactive") and state.is_about("service")
    return is_out and state.subject_name in ("pve-cluster", "pvescheduler")


class _JobOnNode:
    """A job and the guests that it selects on one node, whose logs reach until `end`."""

    def __init__(self, view: TimelineIndex, job: BackupJob, node: str, guests: Sequence[Guest], end: Instant) -> None:
        self._view = view
        self._job = job
        self._node = node
        self._guests = guests
        self._end = end

    def find_gap(self) -> Iterator[Interval]:
        """Yield the state if the job has missed its latest runs."""
        last_run = next(filter(self._may_be_own, reversed(runs_of_node(self._view, self._node))), None)
        since = self._idle_since(last_run)
        recorded_from = _start_of_records(self._view, self._node)
        if since is None or recorded_from is None:
            return
        missed, cause = self._without_single_outage(self._missed_times(max(since, recorded_from)))
        if last_run is not None and self._is_running(last_run):
            cause = "still_running"
        if missed and self._is_conclusive(missed, cause):
            start = missed[0].meant_as(Meaning.LOG_START) if since < recorded_from else missed[0]
            yield self._describe(start, len(missed), cause, last_run)

    def find_missed(self, standstills: Sequence[Interval]) -> Iterator[Interval]:
        """Yield the runs that each standstill of the scheduler cost."""
        counted: set[Instant] = set()
        for standstill in standstills if self._job.id else ():
            missed = [due for due in self._skipped_during(standstill) if due not in counted]
            counted.update(missed)
            if missed:
                gap = self._describe(missed[0], len(missed), "", None)
                yield replace(gap, state="missed", end=missed[-1], evidence=gap.evidence[:1])

    def _skipped_during(self, standstill: Interval) -> list[Instant]:
        """Return the due times without a run, if the job had kept its present schedule until then."""
        view, node, start = self._view, self._node, standstill.start
        if start is None:
            return []
        last = (standstill.end or self._end).plus(-START_DELAY_S)
        due = list(islice(takewhile(lambda at: at <= last, due_times(view, node, self._job, start)), _MOST_RUNS))
        if not due or not view.covered(node, start, last):
            return []
        earlier = (run for run in reversed(runs_of_node(view, node)) if run.start <= last)
        previous = next(filter(self._may_be_own, earlier), None)
        if previous is None:
            return []
        schedule = due_times(view, node, self._job, previous.start.plus(-START_DELAY_S))
        was_on_schedule = next(schedule, last) <= previous.start.plus(1) and next(schedule, None) == due[0]
        if not was_on_schedule:
            return []
        return due[:-1] if self._has_run_late(due[-1], standstill) else due

    def _has_run_late(self, due: Instant, standstill: Interval) -> bool:
        """Return whether the scheduler made up for a run in its next pass (`run_jobs` in pve-manager:PVE/Jobs.pm)."""
        if standstill.end is None:
            return False
        next_pass = standstill.end.plus(PASS_S + _LOCK_TIMEOUT_S)
        next_due = next(due_times(self._view, self._node, self._job, due.plus(1)), next_pass)
        runs = (run for run in runs_of_node(self._view, self._node) if due < run.start < min(next_pass, next_due))
        return any(map(self._may_be_own, runs))

    def _may_be_own(self, run: BackupRun) -> bool:
        return run.scope is None or self._overlaps(run.scope)

    def _overlaps(self, scope: BackupScope) -> bool:
        """Return whether a command may have come from the job. A manual backup of one of several guests did not."""
        own = self._job.scope
        if not own.may_use(scope.storage):
            return False
        included = (scope.selects(self._view, guest.vmid, self._node) is not False for guest in self._guests)
        is_manual = bool(scope.storage) and len(scope.vmids) == 1 and scope.vmids != own.vmids
        return all(included) if is_manual else any(included)

    def _is_running(self, run: BackupRun) -> bool:
        has_no_result = not run.task.status or run.task.unfinished
        is_listed = start_of_task_index(self._view, self._node) is not None
        return has_no_result and is_listed and not why_ended(self._view, run.task)

    def _idle_since(self, last_run: BackupRun | None) -> Instant | None:
        """Return the time since which the job has had work and has not started, or None if that is unknown."""
        has_work_since = min(filter(None, map(self._waiting_since, self._guests)), default=None)
        if has_work_since is None:
            return None
        starts = reversed(list(self._view.dated_events(self._node, "backup.job_start")))
        logged = next((at for at, event in starts if self._overlaps(scope_of_command(event.fields["cmd"]))), None)
        # The job may have been created, enabled or rescheduled when its file was last written.
        edited = last_change_of(self._view, self._node, self._job.path)
        ran = (last_run.task.end or last_run.start) if last_run else None
        return max(filter(None, (has_work_since, logged, edited, ran, self._last_unlisted_task())))

    def _last_unlisted_task(self) -> Instant | None:
        """Return the last start of a backup task on a node without a task list, where its scope may be unknown."""
        if start_of_task_index(self._view, self._node) is not None:
            return None
        return max((at for at, _ in self._view.events_with(self._node, "type", "vzdump", "task.start")), default=None)

    def _waiting_since(self, guest: Guest) -> Instant | None:
        """Return since when a guest is known to be on the node and in the job without getting a backup."""
        view, node = self._view, self._node
        backups = self._backups_of(guest)
        # Without a backup, the job or the guest's membership in the pool may be new.
        if not backups and (self._job.scope.pool or last_change_of(view, node, self._job.path) is None):
            return self._first_logged_run() if self._job.scope.has_all else None
        configured = last_change_of(view, node, f"etc/pve/nodes/{node}/{guest.type_directory}/{guest.vmid}.conf")
        local = [backup.at for backup in backups[-1:] if any(line.node == node for line in backup.evidence)]
        present = first_sign_on_node(view, guest.vmid, node, [*local, *filter(None, [configured])])
        return max(present, backups[-1].at) if present and backups else present

    def _first_logged_run(self) -> Instant | None:
        runs = runs_of_node(self._view, self._node)
        return next((run.start for run in runs if run.scope == self._job.scope), None)

    def _backups_of(self, guest: Guest) -> list[GoodBackup]:
        return good_backups_of(self._view, guest.vmid, self._job.scope.storage)

    def _missed_times(self, since: Instant) -> list[Instant]:
        """Return the due times after the last one at which a run could have gone unrecorded."""
        last = self._end.plus(-START_DELAY_S)
        schedule = due_times(self._view, self._node, self._job, since)
        indexed_from = start_of_task_index(self._view, self._node)
        missed: list[Instant] = []
        for due in islice(takewhile(lambda due: due <= last, schedule), _MOST_RUNS):
            is_indexed = indexed_from is not None and indexed_from <= due
            if is_indexed or self._view.covered(self._node, due, due.plus(START_DELAY_S)):
                missed.append(due)
            else:
                missed.clear()
        return missed

    def _without_single_outage(self, missed: list[Instant]) -> tuple[list[Instant], str]:
        """Return the missed runs and their cause. A node that was down once has its own finding for that."""
        next_boots = {due: boot for due in missed if (boot := self._boot_after_downtime(due))}
        while_up = [due for due in missed if due not in next_boots]
        days_with_boots = {boot.us // DAY for boot in next_boots.values()}
        is_habit = len(days_with_boots) > 1 and not any(self._view.covered(self._node, due, due) for due in while_up)
        return (missed, "node_off") if is_habit else (while_up, "")

    def _boot_after_downtime(self, at: Instant) -> Instant | None:
        """Return the next boot if the node was down at a time."""
        view, node = self._view, self._node
        is_between_boots = view.boot_at(node, at) is None and view.boots_by_end(node).last_until(at.us) is not None
        return view.starts_of_boots(node).after(at.us) if is_between_boots else None

    def _is_conclusive(self, missed: Sequence[Instant], cause: str) -> bool:
        """Return whether neither a long run, a restart of the scheduler nor an unknown time zone explains the gap."""
        if self._end.us - missed[0].us > DAY:
            return True
        zone = load_zone(self._view.timeline.clocks.get(self._node, NodeClock()).timezone or "")
        has_rebooted = len(missed) > 1 and self._view.starts_of_boots(self._node).after(missed[-2].us) is not None
        return len(missed) > 1 and zone is not None and not cause and not has_rebooted

    def _describe(self, start: Instant, count: int, cause: str, last_run: BackupRun | None) -> Interval:
        job = self._job
        latest = [backups[-1] for guest in self._guests if (backups := self._backups_of(guest))]
        oldest = min(latest, key=lambda backup: backup.at.us, default=None)
        is_lower_bound = count == _MOST_RUNS or start.meaning is Meaning.LOG_START
        fields = {
            "backup_job": job.id,
            "schedule": job.schedule,
            "scheduler": "pvescheduler" if job.id else "cron",
            "target": job.scope.storage,
            **job.scope.mode_fields,
            "guest": " ".join(guest.sid for guest in self._guests),
            "pending": ",".join(guest.vmid for guest in self._guests) if job.scope.plain_storage else "",
            "missed": f"at least {count}" if is_lower_bound else str(count),
            "cause": cause,
            "oldest": name_guest(self._view, oldest.vmid) if oldest else "",
            "age": duration_words(self._end.seconds_since(oldest.at)) if oldest else "",
        }
        lines = distinct_lines(
            option_line(self._view, job.line, "schedule") if job.id else job.line,
            *(last_run.task.evidence[:1] if last_run else ()),
            *(oldest.evidence if oldest else ()),
        )
        return Interval(f"backup:job@{self._node}", "not_run", start, None, fields, lines)


def _start_of_records(view: TimelineIndex, node: str) -> Instant | None:
    starts_of_logs = (start for start, _ in view.whole_coverage(node))
    return min(filter(None, (start_of_task_index(view, node), *starts_of_logs)), default=None)
