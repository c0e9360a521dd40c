"""Reconstructs the tasks of Proxmox Backup Server from its journal, its task logs and its task lists."""

import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import is_after_window, row_time, time_of_hex
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Snapshot
from pveforensics.sources.documents.dumps.tasks.backup_server_tasks import LIST, LOG
from pveforensics.sources.task_types import is_task_success
from pveforensics.timebase import HOUR, SECOND, Instant

BACKUP, VERIFY, GC, SYNC, PRUNE, TAPE = "backup", "verify", "gc", "sync", "prune", "tape"

_BACKUP_STARTED, _JOB_STARTED, _BACKUP_FAILED = "pbs.backup_started", "pbs.job_started", "pbs.backup_failed"
_STARTS = (_BACKUP_STARTED, _JOB_STARTED)
_ENDED, _FAILED, _FINISHED = "pbs.task_ended", "pbs.task_failed", "pbs.job_finished"
_FAILURES = (_FAILED, _BACKUP_FAILED)
_DAMAGED, _BAD_CHUNK, _REMOVED = "pbs.snapshot_damaged", "pbs.chunk_damaged", "pbs.snapshot_removed"
_JOB_OF_KIND = {
    _BACKUP_STARTED: BACKUP,
    _BACKUP_FAILED: BACKUP,
    "pbs.request_refused": BACKUP,
    "pbs.snapshot_checked": VERIFY,
    "pbs.snapshot_skipped": VERIFY,
    "pbs.sync_group_failed": SYNC,
    _DAMAGED: VERIFY,
    _BAD_CHUNK: VERIFY,
}
_KINDS = (*_JOB_OF_KIND, *_STARTS, _ENDED, _FAILED, _FINISHED, _REMOVED, "pbs.job_progress")

_JOB_OF_NAME = LazyPattern(
    r"(?i)(?P<backup>backup$)|(?P<verify>verif)|(?P<gc>garbage)|(?P<sync>sync)|(?P<prune>prun)|(?P<tape>tape.backup)"
)
"""The jobs by the beginning of their task type or of their name in a message."""
_JOB_OF_ERROR = LazyPattern(
    r"(?P<verify>^verification failed)|(?P<sync>^[Ss]ync failed|^Failed to retrieve backup groups from remote)"
    r"|(?P<gc>update atime failed|garbage-collection|^Start GC|unlinking chunk|chunk iterator|^can't (?:read|open) index"
    r"|datastore traversal|atime safety check)"
    r"|(?P<tape>^Tape backup finished)|(?P<backup>^backup ended but|inserting chunk on store)"
)
_ERROR_OF_OTHER_TASK = LazyPattern(r"connection error|command ['\"]")
"""The errors of restores, consoles and package updates, which run next to the jobs and are not tracked."""
_STORE_IN_ERROR = LazyPattern(r"store '(?P<store>[\w.-]+)'")
_GUEST = LazyPattern(r"(?:^|[/:])(?P<type>vm|ct)/(?P<vmid>\d{3,9})(?:/|$)")

_SAME_END_US = 5 * SECOND
"""The lines with which one task ends are at most this far apart."""
_LONGEST_TASK_US = 7 * 24 * HOUR
_MOST_CANDIDATES = 50
"""A line is compared with this many of the latest tasks."""


class ServerTask(Struct):
    """One run of a job. `name` is the ID of a configured job, and `guest` that of a backup or a partial verification.

    `errors` has each error with its line. `checked` and `damaged` have the snapshots that the task began to verify and
    those that it found damaged.
    """

    job: str
    store: str = ""
    name: str = ""
    guest: str = ""
    start: Instant | None = None
    end: Instant | None = None
    first_line: Evidence | None = None
    last_line: Evidence | None = None
    has_ended: bool = False
    has_failed: bool = False
    has_result: bool = False
    """Whether its last line was a result, such as `TASK OK`."""
    is_assumed_over: bool = False
    """Whether only a `TASK OK` ended it, which does not name its task."""
    is_guest_certain: bool = True
    covers_datastore: bool = False
    has_skipped: bool | None = False
    """Whether a verification skipped snapshots, or None if only its result is known."""
    errors: list[tuple[str, Event]] = field(default_factory=list)
    checked: set[str] = field(default_factory=set)
    damaged: dict[str, Event] = field(default_factory=dict)

    @property
    def has_succeeded(self) -> bool:
        """Whether the task ended without an error."""
        return self.has_ended and not self.has_failed


def guest_of(name: str) -> str:
    """Return the guest of a backup group or snapshot, such as `vm:310` for `ns/lab/vm/310/<time>`, or ""."""
    found = _GUEST.search(name)
    return f"{found['type']}:{found['vmid']}" if found else ""


def find_server_tasks(view: TimelineIndex, node: str) -> list[ServerTask]:
    """Return the tasks of a host by their last time, with the undated ones last."""
    logs = {dump.evidence[0].path: dump for dump in view.snapshots_of(node, LOG) if dump.evidence}
    events = [event for event in view.events_of(node, *_KINDS) if event.evidence]
    # The files of a journal form one log, whereas each task log stands alone.
    by_log = group_by_key((event.evidence[0].path if event.evidence[0].path in logs else "", event) for event in events)
    tasks = _tasks_of_lines(by_log.get("", ()))
    for path, log in logs.items():
        tasks += _tasks_of_log(view, log, by_log.get(path, ()))
    tasks += _tasks_without_log(view, node, logs.values())
    in_window = (task for task in tasks if not is_after_window(view, task.end))
    return sorted(in_window, key=lambda task: (task.end is None, task.end.us if task.end else 0))


def _tasks_without_log(view: TimelineIndex, node: str, logs: Iterable[Snapshot]) -> Iterator[ServerTask]:
    """Yield the tasks in the task lists, except those whose own log has their result."""
    logged = {_identity(log.fields) for log in logs if any("error" in row for row in log.rows)}
    for listing in view.snapshots_of(node, LIST):
        yield from (_listed_task(view, listing, row) for row in listing.rows if _identity(row) not in logged)


def _identity(upid: Mapping[str, str]) -> tuple[str, ...]:
    return upid.get("starttime", ""), upid.get("type", ""), upid.get("tid", "")


def _job_named(name: str) -> str:
    return _matched_job(_JOB_OF_NAME.match(name))


def _matched_job(found: re.Match[str] | None) -> str:
    """Return the job whose group of a pattern matched, or ""."""
    return (found.lastgroup or "") if found else ""


def _store_of_id(job: str, worker_id: str) -> str:
    """Return the datastore in the ID of a task. That of a sync job begins with the remote and its datastore."""
    parts = worker_id.split(":")
    return parts[2] if job == SYNC and len(parts) > 3 else parts[0]


def _task_of_upid(view: TimelineIndex, node: str, upid: Mapping[str, str]) -> ServerTask:
    """Return what a UPID shows. Its ID is escaped like the name of a systemd unit."""
    worker_id = re.sub(r"\\x([0-9a-f]{2})", lambda code: chr(int(code[1], 16)), upid["tid"].replace("-", "/"))
    job, guest = _job_named(upid["type"]), guest_of(worker_id)
    return ServerTask(
        job or upid["type"],
        store=_store_of_id(job, worker_id),
        name=worker_id if upid["type"].endswith("job") and job != PRUNE else "",
        guest=guest,
        start=time_of_hex(view, node, upid["starttime"]),
        covers_datastore=upid["type"] == "verificationjob" or ":" not in worker_id,
    )


def _listed_task(view: TimelineIndex, listing: Snapshot, row: Mapping[str, str]) -> ServerTask:
    """Return the task of a row in a task list. A table has no end time, so the start dates its result."""
    task = _task_of_upid(view, listing.node, row)
    end = time_of_hex(view, listing.node, row["end"]) if row["end"] else task.start
    error = "" if is_task_success(row["status"]) else row["status"].removeprefix("ERROR: ")
    _add_line(task, _event_of_row(listing, row, end, error))
    task.has_skipped = None
    return task


def _event_of_row(dump: Snapshot, row: Mapping[str, str], at: Instant | None, error: str) -> Event:
    """Return a result or a failed snapshot as the event that the journal would have for it."""
    lines = tuple(replace(line, at=at) for line in lines_of_rows(dump, row))
    if "snapshot" in row:
        return Event(_DAMAGED, dump.node, at, {"snapshot": row["snapshot"]}, lines)
    return Event(_FAILED if error else _ENDED, dump.node, at, {"error": error}, lines)


def _tasks_of_log(view: TimelineIndex, log: Snapshot, events: Iterable[Event]) -> list[ServerTask]:
    """Return the one task of a log that is named after its UPID, or all tasks in a pasted text."""
    results = (_event_of_row(log, row, _time_of_row(view, log, row), row.get("error", "")) for row in log.rows)
    lines = sorted((*events, *results), key=lambda event: event.evidence[0].line)
    if "type" not in log.fields:
        tasks = _tasks_of_lines(lines, is_task_log=True)
        return [replace(task, store=task.store or log.fields.get("store", "")) for task in tasks]
    task = _task_of_upid(view, log.node, log.fields)
    for event in lines:
        _add_line(task, event)
    return [task]


def _time_of_row(view: TimelineIndex, log: Snapshot, row: Mapping[str, str]) -> Instant | None:
    try:
        return row_time(view, log.node, str(int(datetime.fromisoformat(row.get("time", "")).timestamp())))
    except ValueError:
        return None


def _tasks_of_lines(events: Iterable[Event], *, is_task_log: bool = False) -> list[ServerTask]:
    """Assign lines to tasks, which may run at the same time. `tasks` ends with the one that logged last."""
    tasks: list[ServerTask] = []
    for event in events:
        if not is_task_log and _is_of_other_task(tasks, event):
            continue
        job = _job_of(event)
        index = next(_candidates(tasks, event, job), None)
        if index is not None:
            task = tasks.pop(index)
        elif event.kind not in (_ENDED, _REMOVED):
            task = ServerTask(job or ("unknown" if is_task_log else ""))
        else:
            continue
        # Only a later line can show which of several running backups has failed.
        if event.kind == _BACKUP_FAILED and not task.has_ended:
            others = (other for other in tasks[-_MOST_CANDIDATES:] if other.job == BACKUP and not other.has_ended)
            task.is_guest_certain = not any(other.guest != task.guest for other in others)
        _add_line(task, event)
        tasks.append(task)
    return tasks


def _is_of_other_task(tasks: list[ServerTask], event: Event) -> bool:
    """Return whether a result in the journal is that of an untracked task. A backup logs its failure before it."""
    if event.kind != _FAILED or not _ERROR_OF_OTHER_TASK.match(event.fields["error"]):
        return False
    return not any(task.has_failed and not task.has_result for task in tasks[-1:])


def _job_of(event: Event) -> str:
    """Return the job that can have logged a line, or "" if any job can."""
    fields = event.fields
    if named := next((job for job in (GC, PRUNE, VERIFY, BACKUP) if job in fields), ""):
        return named
    if "job" in fields:
        return _job_named(fields["job"])
    if event.kind == _FAILED:
        return _matched_job(_JOB_OF_ERROR.search(fields["error"]))
    return SYNC if event.kind in (_JOB_STARTED, _FINISHED) else _JOB_OF_KIND.get(event.kind, "")


def _candidates(tasks: list[ServerTask], event: Event, job: str) -> Iterator[int]:
    """Yield the positions of the tasks that a line can belong to, the one that logged last first."""
    store = event.fields.get("store", "")
    for index in reversed(range(max(len(tasks) - _MOST_CANDIDATES, 0), len(tasks))):
        task = tasks[index]
        is_same_job = job in ("", task.job) and (not store or task.store in ("", store))
        if is_same_job and _can_have_logged(task, event, is_job_known=bool(job)):
            yield index


def _can_have_logged(task: ServerTask, event: Event, *, is_job_known: bool) -> bool:
    """Return whether a line fits the state of a task of the right job and datastore."""
    idle_us = event.at.us - task.end.us if event.at and task.end else 0
    is_next_line = idle_us <= _SAME_END_US
    if event.kind in _STARTS:
        # A job logs its ID first and its datastore next.
        return is_next_line and bool(task.name) and "name" not in event.fields and not task.has_ended
    if event.kind == _REMOVED:
        return is_next_line and task.job == BACKUP and task.has_failed
    if not task.has_ended:
        return idle_us <= _LONGEST_TASK_US
    if is_next_line and _repeats_outcome(task, event):
        return True
    # A `TASK OK` of another task may have been taken for the end of this one.
    return is_job_known and task.is_assumed_over and idle_us <= _LONGEST_TASK_US


def _repeats_outcome(task: ServerTask, event: Event) -> bool:
    """Return whether a line closes a task that has ended. A task logs its outcome in its own words before its result."""
    closing_kinds = _FAILURES if task.has_failed else (_ENDED,)
    return event.kind in closing_kinds and not task.has_result


def _add_line(task: ServerTask, event: Event) -> None:
    """Update a task with one of its lines."""
    fields = event.fields
    _add_names(task, event)
    if task.first_line is None:
        task.first_line = event.evidence[0]
        task.start = task.start or event.at
    task.end = event.last or event.at or task.end
    error = fields.get("error") or fields.get("reason") or fields.get("reason2") or fields.get("corrupt", "")
    if error or event.kind in (_DAMAGED, _BACKUP_FAILED):
        task.errors.append((error, event))
    if event.kind == _DAMAGED and "snapshot" in fields:
        task.damaged.setdefault(fields["snapshot"], event)
    elif event.kind == "pbs.snapshot_checked":
        task.checked.add(fields["snapshot"])
    elif event.kind == "pbs.snapshot_skipped":
        task.has_skipped = True
    _add_result(task, event)


def _add_names(task: ServerTask, event: Event) -> None:
    """Take the job ID, the datastore and the guest from a line that names them."""
    fields = event.fields
    task.name = task.name or fields.get("name", "")
    in_error = _STORE_IN_ERROR.search(event.evidence[0].text)
    stores = (fields.get("store"), _store_of_id(task.job, task.name), in_error["store"] if in_error else "")
    task.store = task.store or next(filter(None, stores), "")
    if event.kind == _BACKUP_STARTED:
        task.guest = guest_of(f"{fields['gtype']}/{fields['vmid']}")
    elif event.kind == _JOB_STARTED:
        task.covers_datastore = True
    elif event.kind == _REMOVED and task.job == BACKUP:
        task.guest = guest_of(fields["snapshot"])
        task.is_guest_certain = True


def _add_result(task: ServerTask, event: Event) -> None:
    """Record whether a line ends the task, and how."""
    if event.kind == _REMOVED:
        return
    is_failure = event.kind in _FAILURES
    task.is_assumed_over = event.kind == _ENDED and not task.has_ended
    task.has_ended = is_failure or event.kind in (_ENDED, _FINISHED)
    task.has_failed = task.has_failed or is_failure
    task.has_result = event.kind in (_ENDED, _FAILED)
    task.last_line = event.evidence[0]
