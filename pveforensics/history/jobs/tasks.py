"""Finds the failed tasks of each node, merged from all sources, and the guest locks that blocked an action."""

from __future__ import annotations

import functools
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Mapping
from itertools import chain
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import NodeEpisodes, events_of_kinds
from pveforensics.history.guests.guest_changes import name_guest, settle_guest_types
from pveforensics.index.by_node import first_lines, for_every_node, remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Evidence, Interval, NodeClock, Snapshot
from pveforensics.resources import read_table
from pveforensics.rulepack.errors import look_up_error, what_error_means
from pveforensics.rulepack.reasons import is_vague, names_failed_step, shorten_command, unwrap_reason
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import is_set
from pveforensics.sources.documents.dumps.tasks.failed_starts import START_DETAILS
from pveforensics.sources.documents.dumps.tasks.task_files import upid_of_file
from pveforensics.sources.documents.dumps.tasks.task_text import step_after_backup
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.task_types import CONSOLE_TASKS, MOVING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning, TimeBasis

NO_FAILURE = (
    "OK",
    "WARNINGS",
    "interrupted by signal",
    "received interrupt",
    "unexpected status",
    "stopped: unexpected status",
)
"""The results that are not failures: success, warnings, an abort by the user, and an unknown outcome."""

NO_RESULT = ("unexpected status", "got unexpected control message:")
"""What a daemon and a command record for a task whose process has died."""

_DETAILS = (
    "started_by",
    "said_by",
    "left_stopped",
    "restart_reason",
    "stopped_for_s",
    "guest_stopped",
    "undated_end",
    *START_DETAILS,
)

_EXCERPT_S = 30 * 60
"""A complete log that extends this far before or after an error was not cut out for that error."""
_START_RETRY_US = 15 * MINUTE
"""If a start succeeds only later than this, its guest had an outage."""
_RESTART_RETRY_US = MINUTE
"""The same for a guest that is set to start at boot, and was running before."""

_TYPES = read_table(__file__, "tasks.toml")
SETTERS = {lock: frozenset(types.split()) for lock, types in _TYPES["locks"].items()}
"""The types of tasks that legitimately hold each kind of lock."""
PURPOSES, CHANGES = (
    {name: what for what, names in _TYPES[about].items() for name in names.split()} for about in ("purpose", "changes")
)
"""The purpose of each type of task, and the permanent change that it makes."""


class NodeTask(Struct):
    """One task of a node, as far as its sources show it.

    `status` is empty while the task is running. `boot` is when its node had booted, in seconds since the epoch.
    """

    node: str
    type: str
    tid: str
    upid: str
    user: str
    target: str
    guest: str
    start: Instant | None
    boot: float | None
    end: Instant | None
    status: str
    reason: str
    evidence: tuple[Evidence, ...]
    unfinished: bool = False
    """Whether it had failed for some guests and was working on another one when its log ends."""
    details: Mapping[str, str] = {}
    """The fields of `_DETAILS` that its own log gives."""
    lacks_result: bool = False
    """Whether its process is known to have ended without writing a result, as when it is killed."""

    @property
    def pid(self) -> str:
        """Return the ID of the task's process, or an empty string if the UPID does not include it."""
        try:
            return str(int(self.upid.split(":")[1], 16))
        except (IndexError, ValueError):
            return ""

    @property
    def has_succeeded(self) -> bool:
        """Whether the task ended without an error."""
        return self.status.startswith(("OK", "WARNINGS"))

    def add(self, other: NodeTask) -> None:
        """Merge in what another source shows about the end of the same task."""
        self.evidence = tuple(dict.fromkeys((*self.evidence, *other.evidence)))[:4]
        # The log of a killed task dates only an earlier error.
        if self.end is None or (other.end and other.lacks_result and not self.lacks_result):
            self.end = other.end
        self.unfinished = self.unfinished and other.unfinished
        self.status = max(
            self.status, other.status, key=lambda status: 0 if status.endswith(NO_RESULT) else len(status)
        )
        self.lacks_result = self.lacks_result or other.lacks_result
        self.guest = self.guest or other.guest
        self.target = self.target or other.target
        self.details = {**other.details, **self.details}
        self.reason = other.reason if is_vague(self.reason) else self.reason


class _TaskMention(NamedTuple):
    """What one source shows of a task. `fields` are the parts of its UPID and any details, `status` is its result."""

    fields: Mapping[str, str]
    status: str
    start: Instant | None
    end: Instant | None
    evidence: tuple[Evidence, ...]


@remembered
def tasks_of_node(view: TimelineIndex, node: str) -> tuple[NodeTask, ...]:
    """Return each task in the journal, the task lists and the task logs once. Sources with a result take precedence."""
    tasks: dict[str, NodeTask] = {}
    for mention in _mentions_of_tasks(view, node):
        task = _task_of_mention(view, node, mention)
        # Commands that were typed in a terminal have no UPID.
        key = task.upid or " ".join((task.type, task.tid, *(line.path for line in task.evidence[:1])))
        if key in tasks and tasks[key].status and mention.status:
            tasks[key].add(task)
        elif key not in tasks or mention.status:
            tasks[key] = task
    return tuple(tasks.values())


def _task_of_mention(view: TimelineIndex, node: str, mention: _TaskMention) -> NodeTask:
    """Return the task as one source shows it.

    A UPID holds the start in seconds since the epoch, and the uptime at that time in hundredths of a second.
    """
    fields = mention.fields
    tid, task_type = fields.get("tid", ""), fields.get("type", "")
    guest = settle_guest_types(view, fields["guests"]) if fields.get("guests") else ""
    if not guest and _is_vmid(tid, task_type):
        guest = name_guest(view, tid, task_type)
    started_s = int(fields.get("starttime") or "0", 16)
    uptime_ticks = int(fields.get("pstart") or "0", 16)
    return NodeTask(
        node=node,
        type=task_type,
        tid=tid,
        upid=upid_of(fields) if started_s else "",
        user=fields.get("user", ""),
        target=fields.get("target", ""),
        guest=guest,
        start=_time_of_hex(view, node, fields.get("starttime")) or mention.start,
        boot=started_s - uptime_ticks / 100 if uptime_ticks else None,
        end=mention.end,
        status=mention.status.strip(),
        reason=fields.get("reason") or _reason_of_status(mention.status),
        evidence=mention.evidence,
        unfinished=fields.get("unfinished") == "yes",
        details={name: fields[name] for name in _DETAILS if fields.get(name)},
        lacks_result=mention.status.strip().endswith(NO_RESULT),
    )


@functools.lru_cache(maxsize=256)  # Nearly all tasks end with the same few results.
def _reason_of_status(status: str) -> str:
    return unwrap_reason(status)


def _mentions_of_tasks(view: TimelineIndex, node: str) -> Iterator[_TaskMention]:
    """Yield what the journal, the task logs and the task lists each show about the tasks of a node."""
    for event in view.events_of(node, "task.end"):
        fields = {**event.fields, "started_by": "ha"} if event.program == "pve-ha-lrm" else event.fields
        yield _TaskMention(fields, fields.get("status", ""), start=None, end=event.at, evidence=event.evidence[:1])
    for begun, refusal in _refused_tasks(view, node):
        error = refusal.evidence[0].text.partition("]: ")[2]
        yield _TaskMention(begun.fields, error, begun.at, refusal.at, (*refusal.evidence[:1], *begun.evidence[:1]))
    for dump in view.snapshots_of(node, "task_log"):
        result = dump.fields.get("result", "")
        status = (dump.fields.get("error") or "?") if result == "error" else result.upper()
        yield _TaskMention(dump.fields, status, dump.at, _failure_time(dump), _lines_of_task_log(dump))
    for dump in view.snapshots_of(node, "task_list"):
        for row in dump.rows:
            if row.get("node") in ("", node):
                end = _time_of_hex(view, node, row.get("end"))
                status = (row.get("status") or "unexpected status") if end else ""
                yield _TaskMention(row, status, start=None, end=end, evidence=_lines_of_listed_task(dump, row, end))


def _lines_of_listed_task(task_list: Snapshot, row: Mapping[str, str], end: Instant | None) -> tuple[Evidence, ...]:
    """Return the line of a task in a task list, dated by the end time that it states in hexadecimal."""
    line = task_list.line_of_row(row)
    return () if line is None else (replace(line, at=line.at or end),)


def _failure_time(task_log: Snapshot) -> Instant | None:
    """Return when a task failed, if its log shows how long after the start that was."""
    delay = task_log.fields.get("failed_after_s")
    return task_log.at.plus(int(delay)) if task_log.at is not None and delay else None


def _lines_of_task_log(task_log: Snapshot) -> tuple[Evidence, ...]:
    """Return the line with the reason and the line with the result.

    A task log is dated by the start of its task, but the result of a failed task is written when it fails.
    """
    lines = task_log.evidence
    if task_log.fields.get("text"):
        lines = distinct_lines(task_log.line_of_row(task_log.fields), *lines)
    failed_at = _failure_time(task_log)
    if failed_at is None:
        return lines
    results = {line.line for line in task_log.evidence}
    return tuple(replace(line, at=failed_at) if line.line in results else line for line in lines)


def names_in_backup_logs(view: TimelineIndex) -> dict[str, str]:
    """Return the guest names that backup logs state, by ID such as `vm:101`. The latest log counts."""
    logs = [dump for dump in view.dumps("task_log") if "names" in dump.fields]
    logs.sort(key=lambda dump: dump.at.us if dump.at is not None else 0)
    pairs = (pair.partition("=") for dump in logs for pair in dump.fields["names"].split())
    return {settle_guest_types(view, guest): name for guest, _, name in pairs}


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return the intervals `task:<type>:<id>@<n>` failed and breaks_off, and `lock:<guest>@<n>` met."""
    return (*_failed_tasks(view, node), *_logs_without_end(view, node), *_blocking_locks(view, node))


def _logs_without_end(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield each task log that shows no result, unless another record has the result of that task."""
    ended = {task.upid for task in tasks_of_node(view, node) if task.status}
    for log in view.snapshots_of(node, "task_log"):
        # The end of a log that a limit or damage has cut is unknown.
        if not log.fields.get("breaks_off") or log.fields.get("is_cut"):
            continue
        kind, number = log.fields.get("type", ""), log.fields.get("tid", "")
        if kind not in CONSOLE_TASKS and upid_of(log.fields) not in ended:
            yield Interval(f"task:{kind}:{number}@{node}", "breaks_off", None, None, {}, log.evidence[:1])


def _failed_tasks(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield each failed task from its start to its failure. The interval has no end if that time is unknown."""
    failures = []
    for task in filter(_has_failed, tasks_of_node(view, node)):
        failure = replace(task, start=_start_on_clock_of_end(view, task))
        if task.type == "vzdump":
            failure = _with_lines_of_backup(view, failure)
        if task.type == "vzstart" and is_vague(task.reason):
            failure = replace(failure, reason=_error_of_hook(view, node, failure) or task.reason)
        if not is_outside_window(view, failure):
            failures.append(_mark_ordinary_work(view, failure))
    parts = [part for failure in _join_guest_backup_logs(failures) for part in _split_off_written(view, failure)]
    for failure in (*parts, *_later_errors_without_task(view, node, parts)):
        yield _failure_interval(failure, _guests_of_undated_errors(view, node))


def _has_failed(task: NodeTask) -> bool:
    if task.type == "vzdump" and task.upid and task.status.endswith(NO_RESULT):
        return False  # `backups/aborted_runs.py` reports it, with the guests that it skipped.
    return bool(task.status) and task.type not in CONSOLE_TASKS and not task.status.startswith(NO_FAILURE)


def _join_guest_backup_logs(failures: list[NodeTask]) -> list[NodeTask]:
    """Return the failures without those that only repeat a backup task. vzdump also logs each guest without a UPID."""
    jobs = [task for task in failures if task.type == "vzdump" and task.upid and task.start]
    jobs.sort(key=lambda job: job.start or Instant(0))
    jobs_by_start = TimeSequence(jobs, lambda job: job.start)
    distinct = []
    for task in failures:
        if task.type != "vzdump" or task.upid or task.end is None:
            distinct.append(task)
            continue
        job = jobs_by_start.last_until(task.end.us + SECOND)
        if job is None or not _is_part_of_job(task.guest, task.end, job):
            distinct.append(task)
        elif job.guest == task.guest:
            job.add(task)
        elif job.reason != task.reason:  # A job for several guests states only the reason of the first.
            distinct.append(replace(task, target=job.target))
    return distinct


def _is_part_of_job(guest: str, failed_at: Instant, job: NodeTask) -> bool:
    return guest in job.guest.split() and job.end is not None and failed_at.us <= job.end.us + SECOND


def _mark_ordinary_work(view: TimelineIndex, task: NodeTask) -> NodeTask:
    """Set the detail `ordinary` if a failed task was an invalid request (`refused`) or then succeeded (`repeated`)."""
    # A failed backup leaves a gap between restore points, and HA makes no typing mistakes.
    is_unattended = PURPOSES.get(task.type) == "backup" or task.details.get("started_by") == "ha"
    failed_at = task.end or task.start
    if is_unattended or "guest_stopped" in task.details or failed_at is None:
        return task
    if _is_picked_by_user(view, task.node, failed_at):
        return task
    known = look_up_error(task.reason)
    error_id = known.meaning.id if known else ""
    if not {"*", task.type}.isdisjoint(_TYPES["invalid_requests"].get(error_id, "").split()):
        return replace(task, details={**task.details, "ordinary": "refused"})
    retry = _successful_retry(view, task, failed_at)
    if retry is None or error_id in _TYPES["retries"]["serious_errors"]:
        return task
    lines = distinct_lines(*task.evidence[:3], *retry.evidence[:1])
    return replace(task, details={**task.details, "ordinary": "repeated"}, evidence=lines)


def _is_picked_by_user(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether the input is only an excerpt around an error. That error is then what the user asks about."""
    if view.snapshots_of(node, "collect_manifest"):
        return False
    return not view.covered(node, at.plus(-_EXCERPT_S), at) and not view.covered(node, at, at.plus(_EXCERPT_S))


def _successful_retry(view: TimelineIndex, task: NodeTask, failed_at: Instant) -> NodeTask | None:
    """Return the task that soon completed the same operation, unless a guest may have been needed in between."""
    successes = _successes_by_id(view, task.node).get(task.tid)
    if successes is None or not (task.tid or task.type in _TYPES["retries"]["types_without_id"]):
        return None
    is_start = PURPOSES.get(task.type) == "start"
    if is_start and not _was_off_on_purpose(view, task.node, successes, failed_at):
        return None
    last_us = failed_at.us + (_tolerated_delay_us(view, task, successes.last_until(failed_at.us)) if is_start else DAY)
    return next((later for later in successes.between(failed_at.us + 1, last_us) if later.type == task.type), None)


def _tolerated_delay_us(view: TimelineIndex, start: NodeTask, previous: NodeTask | None) -> int:
    guest = setup_of(view).guest(start.guest, start.start).value
    is_restart = previous is not None and previous.type in STOPPING_TASKS
    return _RESTART_RETRY_US if is_restart and guest and is_set(guest.options, "onboot") else _START_RETRY_US


def _was_off_on_purpose(view: TimelineIndex, node: str, successes: TimeSequence[NodeTask], at: Instant) -> bool:
    """Return whether the last task of a guest left it stopped, and its node has not rebooted since."""
    last = successes.last_until(at.us)
    if last is None or last.end is None or last.type not in _TYPES["retries"]["types_that_leave_stopped"]:
        return False
    return not view.starts_of_boots(node).any_between(last.end.us, at.us)


@remembered
def _successes_by_id(view: TimelineIndex, node: str) -> Mapping[str, TimeSequence[NodeTask]]:
    """Return the successful tasks of a node by the ID in their UPID, for queries by their end."""
    tasks = [task for task in tasks_of_node(view, node) if task.has_succeeded and task.type not in CONSOLE_TASKS]
    tasks.sort(key=lambda task: task.end.us if task.end else 0)
    by_id = group_by_key((task.tid, task) for task in tasks)
    return {tid: TimeSequence(own, lambda task: task.end) for tid, own in by_id.items()}


def is_outside_window(view: TimelineIndex, task: NodeTask) -> bool:
    """Return whether a task ended before `--since` or began after `--until`. Task lists are read in full."""
    since, until = view.timeline.window
    first, last = task.start or task.end, task.end or task.start
    if first is None or last is None:
        return False
    return (since is not None and last.us < since.us) or (until is not None and first.us > until.us)


def _start_on_clock_of_end(view: TimelineIndex, task: NodeTask) -> Instant | None:
    """Return a start time for the task that is comparable with its end, and never later than that end.

    The start comes from the UPID, which holds UTC. If the time zone of the end's timestamp is only assumed, the two
    cannot be compared. The timestamp of the `starting task` line is then used instead, or else the end itself.
    """
    if task.start is None or task.end is None:
        return task.start
    clock = view.timeline.clocks.get(task.node, NodeClock())
    if task.end.basis is TimeBasis.STATED or clock.timezone is not None:
        return min(task.start, task.end)
    return min(_logged_starts(view, task.node).get(task.upid, task.end), task.end)


@remembered
def _logged_starts(view: TimelineIndex, node: str) -> Mapping[str, Instant]:
    """Return the timestamps of the `starting task` lines of a node by UPID."""
    return {upid_of(event.fields): at for at, event in view.dated_events(node, "task.start")}


def upid_of(fields: Mapping[str, str]) -> str:
    """Return the parts of a UPID that identify a task in every source."""
    return ":".join(fields.get(key, "") for key in ("node", "pid", "pstart", "starttime", "type", "tid"))


def _with_lines_of_backup(view: TimelineIndex, task: NodeTask) -> NodeTask:
    """Return a failed backup task with the details from the lines that were logged while it ran.

    The task itself ends only with "job errors". The lines supply the target storage, the guests that failed and the
    reason. If those failures have exact times, the first and last replace the start and end of the task.
    """
    if task.start is None:
        return task
    until_us = task.end.us if task.end is not None else when_overtaken(view, task.node, task.start.us)
    span = task.start.us - SECOND, until_us + SECOND
    jobs = view.events_between(task.node, *span, "backup.job_start")
    storages = (storage_of_backup_job(event) for _, event in jobs)
    task = replace(task, target=task.target or next(filter(None, storages), ""))
    failed = view.events_between(task.node, *span, "backup.guest_failed")
    # Lines of a task log that have no timestamp are dated by the start of the task, which is not when they failed.
    if dated := [each for each in failed if each[0].error_us < MINUTE]:
        failed, task = dated, replace(task, start=dated[0][0], end=dated[-1][0])
    return _with_failed_guests(view, task, [event for _, event in failed])


def lines_of_backup(view: TimelineIndex, task: NodeTask, *kinds: str) -> list[Event]:
    """Return the events of these kinds from the log of a backup task, and from its process in the system log."""
    paths = [line.path for line in task.evidence[:1]]
    if task.upid:
        logs = task_logs_by_upid(view, task.node).get(task.upid, ())
        paths = [line.path for log in logs for line in log.evidence[:1]]
    found = []
    for kind in kinds:
        by_origin = _events_by_origin(view, task.node, kind)
        found += [event for event in by_origin.get(task.pid, ()) if _is_during(event, task)]
        for path in paths:
            found += [*by_origin.get(path, ()), *_events_of_rows(view, task.node, path, kind)]
    return found


def _events_of_rows(view: TimelineIndex, node: str, path: str, kind: str) -> Iterator[Event]:
    """Yield the rows of a task log as events. The timeline lacks most of its lines, because they have no time."""
    for log in _task_logs_by_path(view, node).get(path, ()):
        rows = (row for row in log.rows if row.get("kind", "backup.guest_end") == kind)
        yield from (Event(kind, node, None, row, lines_of_rows(log, row)) for row in rows)


@remembered
def _task_logs_by_path(view: TimelineIndex, node: str) -> Mapping[str, list[Snapshot]]:
    return group_by_key((line.path, log) for log in view.snapshots_of(node, "task_log") for line in log.evidence[:1])


def _is_during(event: Event, task: NodeTask) -> bool:
    """Return whether a line can be of a task, whose PID another task may have had before or later."""
    if event.at is None or task.start is None:
        return False
    end_us = task.end.us if task.end else task.start.us + LONGEST_TASK_US
    return task.start.us - MINUTE <= event.at.us <= end_us + MINUTE


@remembered
def _events_by_origin(view: TimelineIndex, node: str, kind: str) -> Mapping[str, list[Event]]:
    """Return the events of a kind by the PID in their line, or else by their file."""
    origins = []
    for event in view.events_of(node, kind):
        for line in event.evidence:
            process = _PROCESS.search(line.text)
            origins.append((process[1] if process else line.path, event))
    return group_by_key(origins)


_FAILED_PRUNE = LazyPattern(r"error pruning backups|ERROR: prune '")


def _split_off_written(view: TimelineIndex, task: NodeTask) -> Iterator[NodeTask]:
    """Yield a failed task, in parts if some of its backups were written before their pruning or hook script failed."""
    if task.type != "vzdump":
        yield task
        return
    guests = {guest.partition(":")[2]: guest for guest in task.guest.split()}
    logged = {event.fields["vmid"]: event for event in lines_of_backup(view, task, "backup.guest_failed")}
    errors = [logged[vmid] for vmid in guests if vmid in logged]
    by_step = group_by_key((step_after_backup(error.fields.get("reason", "")), error) for error in errors)
    if len(by_step) < 2:
        step = next(iter(by_step)) if errors else _step_without_guest_error(task)
        yield _as_written(task, step) if step else _with_shared_error(_with_finished_backup(view, task), errors)
        return
    for step, own in by_step.items():
        part = replace(
            task,
            guest=" ".join(guests[error.fields["vmid"]] for error in own),
            reason=_cause_of(own[0]),
            evidence=first_lines(own, 4),
        )
        yield _as_written(part, step) if step else _with_shared_error(part, own)


def _cause_of(error: Event) -> str:
    """Return why the backup of a guest failed. Its task log can have a better reason than its closing line."""
    return error.fields.get("cause") or unwrap_reason(error.fields.get("reason", ""))


def _with_shared_error(task: NodeTask, errors: list[Event]) -> NodeTask:
    """Set the detail `same_error` if all guests of a task failed for the same known reason."""
    known = map(look_up_error, (task.reason, *map(_cause_of, errors)))
    kinds = {(error.meaning.id, *sorted(error.fields.items())) if error else None for error in known}
    is_shared = len(errors) == len(task.guest.split()) > 1 and len(kinds) == 1 and None not in kinds
    return replace(task, details={**task.details, "same_error": "yes"}) if is_shared else task


def _step_without_guest_error(task: NodeTask) -> str:
    has_prune_error = len(task.guest.split()) == 1 and any(_FAILED_PRUNE.search(line.text) for line in task.evidence)
    return "prune" if has_prune_error else step_after_backup(task.status)


def _as_written(task: NodeTask, failed_step: str) -> NodeTask:
    return replace(task, details={**task.details, "saved": task.guest, "failed_part": failed_step})


def _later_errors_without_task(view: TimelineIndex, node: str, failures: list[NodeTask]) -> Iterator[NodeTask]:
    """Yield a task for each failed pruning or hook that only the system log shows. The scheduler logs no task ends."""
    kinds = ("backup.guest_failed", "backup.job_end")
    backups = (task for task in failures if task.type == "vzdump")
    known = {event.evidence for task in backups for event in lines_of_backup(view, task, *kinds)}
    for at, event in view.dated_events(node, *kinds):
        error = event.fields.get("reason", "")
        step = step_after_backup(error)
        if step and event.program and event.evidence not in known:
            fields = {"type": "vzdump", "tid": event.fields.get("vmid", "")}
            mention = _TaskMention(fields, error, at, at, event.evidence[:1])
            yield _as_written(_task_of_mention(view, node, mention), step)


def _with_finished_backup(view: TimelineIndex, task: NodeTask) -> NodeTask:
    """Note that a failed task had backed up its only guest."""
    vmid = task.guest.partition(":")[2]
    ends = lines_of_backup(view, task, "backup.guest_end") if task.upid else ()
    lines = [line for event in ends if event.fields.get("vmid") == vmid for line in event.evidence[:1]]
    if not lines:
        return task
    details = {**task.details, "saved": task.guest, "failed_part": "task"}
    return replace(task, details=details, evidence=distinct_lines(*task.evidence[:3], *lines[:2]))


@remembered
def task_logs_by_upid(view: TimelineIndex, node: str) -> Mapping[str, list[Snapshot]]:
    """Return the logs of the tasks of a node."""
    return group_by_key((upid_of(log.fields), log) for log in view.snapshots_of(node, "task_log"))


def _with_failed_guests(view: TimelineIndex, task: NodeTask, failed: list[Event]) -> NodeTask:
    """Add the lines of the guests whose backup failed and, if the task names no guest, those guests and the reason."""
    if not failed:
        return task
    by_position = {(line.path, line.line): line for line in (*task.evidence, *first_lines(failed, 4))}
    task = replace(task, evidence=tuple(by_position.values())[:4])
    if task.guest:
        return task
    guests = " ".join(dict.fromkeys(name_guest(view, event.fields["vmid"]) for event in failed))
    return replace(task, guest=guests, reason=unwrap_reason(failed[0].fields.get("reason", "")))


@remembered
def _guests_of_undated_errors(view: TimelineIndex, node: str) -> Mapping[str, list[str]]:
    """Return the VMIDs of the `Backup of VM ... failed` lines without a timestamp, by file."""
    events = (event for event in view.events_of(node, "backup.guest_failed") if event.at is None and event.evidence)
    return group_by_key((event.evidence[0].path, event.fields["vmid"]) for event in events)


_VOLUME = LazyPattern(r"(?<![\w./:-])\w[\w.-]*[:/][\w./-]*\b(?:vm|subvol|base)-\d+-disk-\d+(?:\.\w+)?")
"""Matches the disk of a guest with its storage, volume group or pool, such as `san:100/vm-100-disk-0.raw`."""


def _volume_in(error: str) -> str:
    """Return the first guest disk that an error names, or an empty string."""
    found = _VOLUME.search(error)
    return found[0] if found else ""


_MISSING_VOLUME = ("volume-missing", "zvol-link")
_MISSING_STORAGE = {
    "storage-not-on-node": "storage",
    "storage-undefined": "storage",
    "pool-missing": "pool",
    "thin-pool-missing": "pool",
    "volume-group-missing": "vg",
}
"""The entries of `errors.yaml` for a storage that a node lacks, each with the field that names it."""


def _missing_disk(error: str) -> dict[str, str]:
    """Return what the node `lacks` according to an error (a disk, `storage`, `pool` or `vg`), with the latter's name."""
    known = look_up_error(error)
    if known is not None and known.meaning.id in _MISSING_STORAGE:
        layer = _MISSING_STORAGE[known.meaning.id]
        return {"lacks": layer, "lacked_name": known.fields[layer]}
    # A missing ISO image or hook script is reported in the same words as a missing disk.
    is_disk = known is not None and known.meaning.id in _MISSING_VOLUME and "-disk-" in error
    if not is_disk:
        return {}
    return {"lacks": "disk" if _volume_in(error) else "unnamed_disk"}


_ARCHIVE_WRITER = LazyPattern(r"(?:\b(?:zstd|gzip|pigz|lzop|vma_queue_write|tar: -): |/dump/vzdump-).*No space left")


def _full_backup_storage(task: NodeTask) -> str:
    """Return the storage of a backup if a write to it failed. The temporary directory can be elsewhere."""
    may_differ = len(task.guest.split()) > 1 and "same_error" not in task.details
    if task.type != "vzdump" or may_differ or what_error_means(task.reason) != "full":
        return ""
    return task.target if any(_ARCHIVE_WRITER.search(line.text) for line in task.evidence) else ""


def _failure_interval(task: NodeTask, undated_errors: Mapping[str, list[str]]) -> Interval:
    """Return the state of a failed task. Its `reason` is the original error, without the lines that passed it on."""
    error = shorten_command(task.status)[:300]
    is_informative = not is_vague(task.reason) or names_failed_step(task.reason)
    reason = task.reason.rstrip(".! ")[:300] if is_informative else ""
    fields = {
        **task.details,
        "type": task.type,
        "how": PURPOSES.get(task.type, "start" if error.startswith("start failed") else "other"),
        "guest": task.guest,
        "tid": task.tid,
        "error": error,
        "told": error if reason in error else f"{error} ({reason})",
        "further_reason": "" if reason in error else reason,
        "undated_guests": " ".join(
            sorted({vmid for line in task.evidence for vmid in undated_errors.get(line.path, ())})
        ),
        "dated": "no" if task.start is None and task.end is None else "yes",
        "user": task.user,
        # A log in the directory of the migration's target does not show where the guest came from.
        "from_node": "" if task.node in (task.target, UNKNOWN) else task.node,
        "target": task.target,
        "reason": reason,
        "volume": _volume_in(reason),
        "full_storage": _full_backup_storage(task),
        **_missing_disk(reason),
        "upid": f"UPID:{task.upid}:{task.user}:" if task.upid and task.user else "",
    }
    subject = f"task:{task.type or 'task'}:{task.guest.partition(':')[2]}@{task.node}"
    start = task.start.meant_as(Meaning.TASK_START) if task.start else None
    return Interval(subject, "failed", start, task.end, fields, task.evidence)


def _is_vmid(number: str, task_type: str) -> bool:
    """Return whether the ID of a task is a VMID. A short number can also be that of a Ceph OSD."""
    return number.isdigit() and len(number) <= 9 and (len(number) >= 3 or task_type.startswith(("qm", "vz", "ha")))


_STORAGE = LazyPattern(r" --storage (\S+)")


def storage_of_backup_job(start: Event) -> str:
    """Return the storage that the first line of a backup job names, or an empty string."""
    found = _STORAGE.search(start.fields["cmd"])
    return found[1] if found else ""


def _error_of_hook(view: TimelineIndex, node: str, task: NodeTask) -> str:
    """Return what a container's hook printed while this task was starting it. An undated line is assumed to fit."""
    lines = _hook_messages(view, node).get(task.guest.partition(":")[2], [])
    first = (
        0
        if task.start is None
        else bisect_left(lines, task.start.us, key=lambda each: each.at.us if each.at is not None else FOREVER_US)
    )
    # The candidates are the first message after the start of the task and the last message, which may be undated.
    for event in (*lines[first : first + 1], *lines[-1:]):
        if task.start is None or event.at is None or 0 <= event.at.seconds_since(task.start) <= 60:
            return event.fields["reason"]
    return ""


@remembered
def _hook_messages(view: TimelineIndex, node: str) -> Mapping[str, list[Event]]:
    """Return the messages of container hooks by VMID, sorted by time with the undated ones last."""
    return group_by_key((event.fields["vmid"], event) for event in view.events_of(node, "guest.container_hook_said"))


def _time_of_hex(view: TimelineIndex, node: str, digits: str | None) -> Instant | None:
    """Return the time that a UPID or a task list states as hexadecimal seconds since the epoch."""
    at = row_time(view, node, str(int(digits or "0", 16)))
    return replace(at, error_us=SECOND) if at is not None else None


def _refused_tasks(view: TimelineIndex, node: str) -> Iterator[tuple[Event, Event]]:
    """Yield the start of each task without a logged end, together with the error that its worker process logged."""
    ended = {event.fields.get("upid") for event in view.events_of(node, "task.end")}
    running = {
        int(event.fields["pid"], 16): event
        for event in view.events_of(node, "task.start")
        if "upid" in event.fields and event.fields["upid"] not in ended
    }
    for event in view.events_of(node, *_REFUSALS) if running else ():
        found = _PROCESS.search(event.evidence[0].text) if event.evidence else None
        begun = running.get(int(found[1])) if found else None
        # Another process may reuse the PID later, so the error must follow within a day.
        if begun and (begun.at is None or event.at is None or 0 <= event.at.us - begun.at.us <= DAY):
            del running[int(begun.fields["pid"], 16)]
            yield begun, event


_GUEST = LazyPattern(
    r"/lxc/(\d{3,9})\b|\b(?:vm|subvol|base)--?(\d{3,9})--?disk|\b(?:VM|CT|qm|pct|[Cc]ontainer(?: ID is)?|-id|guest|vmid) (\d{3,9})\b"
)

_REFUSALS = (
    "guest.start_refused",
    "guest.start_failed",
    "guest.device_missing",
    "guest.bridge_missing",
    "guest.snapshot_failed",
    "migration.failed",
)
_PROCESS = LazyPattern(r"\[(\d{1,10})\]: ")

LONGEST_TASK_US = 24 * HOUR

_BACKUP_WAITS_US = 3 * HOUR
"""A backup waits this long for another one that is running on its node (`lockwait` in vzdump.conf(5))."""


def when_overtaken(view: TimelineIndex, node: str, start_us: int) -> int:
    """Return the latest time at which a backup that started at `start_us` can still have been running.

    A node runs one backup at a time, so a much later job shows that it was over. Otherwise, this is `FOREVER_US`.
    """
    later = view.times_of(node, "backup.job_start").after(start_us + _BACKUP_WAITS_US - 1)
    return later.us - 1 if later is not None else FOREVER_US


def _blocking_locks(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the times when an action failed because its guest was locked.

    `held` is `yes` if a running task held the lock, `no` if a complete log shows no such task, and otherwise `untold`.
    """
    episodes = NodeEpisodes(view, node, 30 * MINUTE, outlives_boot=True)
    for at, event in events_of_kinds(view, node, "lock.guest_locked", "task.end"):
        if event.kind == "task.end":
            _end_refusals(episodes, f"lock:{_unlocked_guest(event)}@{node}")
            continue
        vmid_of_log = upid_of_file(event.evidence[0].path).get("tid") if event.evidence else ""
        vmid, lock = (
            event.fields.get("vmid") or vmid_of_log or _guest_of_worker(view, node, event) or guest_beside(event),
            event.fields.get("lock", ""),
        )
        # A hibernated guest is locked by design, without a task that holds the lock.
        if lock == "suspended":
            continue
        if _follows_failed_mount(view, node, event):
            continue
        guest = name_guest(view, vmid, "pct" if event.fields.get("gtype") == "CT" else "") if vmid else ""
        holder = _lock_holder(view, node, vmid, lock, at)
        fields = {"guest": guest, "vmid": vmid, "lock": lock, "held": holder}
        episode = episodes.add(at, event, f"lock:{guest or 'guest'}@{node}", "met", fields, lock)
        # One attempt at which a task held the lock decides the episode. Otherwise the first known answer is kept.
        if holder == "yes" or episode.fields["held"] == "untold":
            episode.fields["held"] = holder
    return episodes.close()


def _unlocked_guest(task_end: Event) -> str:
    """Return the guest that the end of a task shows to have no lock, or an empty string."""
    fields = task_end.fields
    needs_no_lock = fields.get("type") in STARTING_TASKS | MOVING_TASKS
    if not needs_no_lock or not fields.get("status", "").startswith(("OK", "WARNINGS")):
        return ""
    kind = "ct" if fields["type"].startswith("vz") else "vm"
    return f"{kind}:{fields.get('tid', '')}"


def _end_refusals(episodes: NodeEpisodes, subject: str) -> None:
    """End the refused actions of a guest with the last of them, because the guest has since been unlocked."""
    for key in [key for key in episodes.going_on if key[0] == subject]:
        episodes.end(key, episodes.going_on[key].last, ClosedBy.LAST_MESSAGE)


def _follows_failed_mount(view: TimelineIndex, node: str, refusal: Event) -> bool:
    """Return whether the cleanup after a failed mount met the lock that the same operation had just set."""
    if refusal.fields.get("lock") not in ("mounted", "create"):
        return False
    mounts = _lines_of_failed_mounts(view, node)
    above = ((line.path, line.line - step) for line in refusal.evidence[:1] for step in range(1, _CLEANUP_LINES + 1))
    return not mounts.isdisjoint(above)


@remembered
def _lines_of_failed_mounts(view: TimelineIndex, node: str) -> frozenset[tuple[str, int]]:
    """Return the path and line number of each failed mount of a container."""
    mounts = view.events_of(node, "guest.container_mount_failed")
    return frozenset((line.path, line.line) for mount in mounts for line in mount.evidence[:1])


_CLEANUP_LINES = 4  # The error of mount(8) is followed by a hint and by the lines of the programs that pass it on.

_UPID_GUEST = LazyPattern(r"UPID:[^:\s]+(?::[0-9A-F]{8,9}){3}:(?:qm|vz|ha)[a-z]*:(\d{3,9}):")


def _guest_of_worker(view: TimelineIndex, node: str, event: Event) -> str:
    """Return the VMID of the task that a line names, or whose process has just logged it."""
    text = event.evidence[0].text if event.evidence else ""
    if named := _UPID_GUEST.search(text):
        return named[1]
    process = _PROCESS.search(text)
    if process is None or event.at is None:
        return ""
    for _, start in view.events_between(node, event.at.us - MINUTE, event.at.us + SECOND, "task.start"):
        if int(start.fields["pid"], 16) == int(process[1]) and _is_vmid(
            start.fields.get("tid", ""), start.fields["type"]
        ):
            return start.fields["tid"]
    return ""


def guest_beside(event: Event) -> str:
    """Return the VMID that the command output around a line mentions, if it mentions exactly one.

    Log lines get no result, because their neighbors may be about other guests.
    """
    line = event.evidence[0] if event.evidence else None
    around = "\n".join((*line.before, line.text, *line.after)) if line is not None and not line.written else ""
    found = {next(filter(None, each)) for each in _GUEST.findall(around)}
    return found.pop() if len(found) == 1 else ""


def _lock_holder(view: TimelineIndex, node: str, vmid: str, lock: str, at: Instant | None) -> str:
    """Return whether a task on any node held the guest's lock at that time: `yes`, `no` or `untold` (unknown)."""
    if at is None:
        return "untold"
    for other in view.nodes:
        spans = _task_spans(view, other, vmid, lock)
        first, last = bisect_left(spans, (at.us - LONGEST_TASK_US, 0)), bisect_right(spans, (at.us, FOREVER_US))
        if any(at.us < end for _, end in spans[first:last]):
            return "yes"
    # To rule out a holder, the log must be complete since the boot, or for as long as a task can run.
    boot = view.boot_at(node, at)
    since = boot.start if boot is not None and boot.start is not None else at.plus(-LONGEST_TASK_US / SECOND)
    return "no" if lock and view.covered(node, since, at) else "untold"


@remembered
def _task_spans(view: TimelineIndex, node: str, vmid: str, lock: str) -> list[tuple[int, int]]:
    """Return the sorted (start, end) times of the tasks on a node that would hold the given lock of guest `vmid`.

    An empty `vmid` or `lock` is unknown and matches any task. Every span is cut off at the end of the boot in which it
    began, because a reboot ends a task.
    """
    running: dict[str, int] = {}
    spans: list[tuple[int, int]] = []
    steps = _steps_of_lock_holders(view, node, lock)
    # A task that names no guest may lock any of them.
    relevant = (steps.get(vmid, ()), steps.get("", ())) if vmid else steps.values()
    for step in sorted(chain.from_iterable(relevant)):
        if step.is_start:
            running[step.key] = step.us
        elif step.key in running:
            spans.append((running.pop(step.key), step.us))
    # A task without a logged end keeps its lock, except that a much later backup job shows that a backup was over.
    is_backup = lock in ("", "backup")
    spans += [(since, when_overtaken(view, node, since) if is_backup else FOREVER_US) for since in running.values()]
    ends = view.ends_of_boots(node)
    return sorted(
        (since, min(end, boot_end.us if (boot_end := ends.after(since - 1)) else end)) for since, end in spans
    )


class _TaskStep(NamedTuple):
    """The start or end of a task, or of the backup of one guest. `key` pairs a start with its end."""

    position: int
    us: int
    key: str
    is_start: bool


@remembered
def _steps_of_lock_holders(view: TimelineIndex, node: str, lock: str) -> Mapping[str, list[_TaskStep]]:
    """Return the starts and ends of the tasks that set a kind of lock, by VMID. An unknown lock matches every task."""
    types = SETTERS.get(lock)
    logs_each_guest = bool(view.events_of(node, "backup.guest_start"))
    kinds = ("task.start", "task.end", "backup.guest_start", "backup.guest_end", "backup.guest_failed")
    steps = []
    for position, (at, event) in enumerate(view.dated_events(node, *kinds)):
        fields = event.fields
        if event.kind.startswith("backup."):
            task_type, vmid = "vzdump", fields.get("vmid", "")
            key = f"backup {vmid}"
        else:
            task_type, vmid, key = fields.get("type", ""), fields.get("tid", ""), fields.get("upid", "")
        # A backup job for several guests locks only the one that it is working on.
        is_covered_by_guests = task_type == "vzdump" and not vmid and logs_each_guest
        if key and not is_covered_by_guests and (types is None or task_type in types):
            steps.append((vmid, _TaskStep(position, at.us, key, is_start=event.kind.endswith("start"))))
    return group_by_key(steps)
