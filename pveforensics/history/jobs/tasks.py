"""The tasks of each node, merged from the logs, the task lists and the task logs, and whether they can still run."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import pairwise
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_ids import name_guest, settle_guest_types
from pveforensics.index.by_node import first_lines, remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows, pid_of_line
from pveforensics.index.row_times import from_node_clock
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import NO_FIELDS, BootManner, Event, Evidence, Snapshot
from pveforensics.resources import read_table
from pveforensics.rulepack.reasons import is_bare_timeout, is_vague, unwrap_reason
from pveforensics.sources.documents.dumps.tasks.task_text import START_DETAILS
from pveforensics.sources.task_types import NO_RESULT, TASK_TYPES, is_task_success
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, SECOND, Instant

_DETAILS = (
    "started_by",
    "said_by",
    "left_stopped",
    "restart_reason",
    "stopped_for_s",
    "guest_stopped",
    "resize_error",
    "resume_failed",
    "left_paused",
    "undated_end",
    "archive",
    "incoming",
    *START_DETAILS,
)

TASK_TABLE = read_table(__file__, "tasks.toml")
_HOLDERS = group_by_key((lock, name) for name, entry in TASK_TYPES.items() for lock in entry.locks)
SETTERS = {lock: frozenset(types) for lock, types in _HOLDERS.items()}
"""The types of tasks that legitimately hold each kind of lock."""
PURPOSES = {name: entry.purpose for name, entry in TASK_TYPES.items() if entry.purpose}
CHANGES = {name: entry.change for name, entry in TASK_TYPES.items() if entry.change}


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
    details: Mapping[str, str] = NO_FIELDS
    """The fields of `_DETAILS` that its own log gives."""
    lacks_result: bool = False
    """Whether its process is known to have ended without writing a result, as when it is killed."""
    has_only_start: bool = False
    """Whether the system log has its start, and no task list has the task."""

    @property
    def start_us(self) -> int:
        """The start in microseconds, or 0 if it is unknown."""
        return self.start.us if self.start else 0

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
        return is_task_success(self.status)

    @property
    def result_lines(self) -> tuple[Evidence, ...]:
        """The line that has its status, or else its last line. A task that is still running has none."""
        with_status = tuple(line for line in self.evidence if self.status in line.text)
        return (with_status[:1] or self.evidence[-1:]) if self.status else ()

    @property
    def stated_error(self) -> str:
        """The error with which the task itself gave up. A backup job only sums up those of its guests."""
        is_silent = self.has_succeeded or self.lacks_result or self.type == "vzdump"
        return "" if is_silent else self.reason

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
        self.details = {**other.details, **self.details} or NO_FIELDS
        if is_vague(self.reason) or (is_bare_timeout(self.reason) and not is_vague(other.reason)):
            self.reason = other.reason


class TaskMention(NamedTuple):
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
        task = task_of_mention(view, node, mention)
        # Commands that were typed in a terminal have no UPID.
        key = task.upid or " ".join((task.type, task.tid, *(line.path for line in task.evidence[:1])))
        if key in tasks and tasks[key].status and mention.status:
            tasks[key].add(task)
        elif key not in tasks or mention.status:
            tasks[key] = task
    for mention in (*_failed_bulk_starts(view, node), *_failed_backup_jobs(view, node), *_backups_cut_off(view, node)):
        task = task_of_mention(view, node, mention)
        if task.upid not in tasks or not tasks[task.upid].status:
            tasks[task.upid] = task
    return tuple(tasks.values())


def all_tasks(view: TimelineIndex) -> Iterator[NodeTask]:
    """Return the tasks of one node after another."""
    return (task for node in view.nodes for task in tasks_of_node(view, node))


def task_of_mention(view: TimelineIndex, node: str, mention: TaskMention) -> NodeTask:
    """Return the task as one source shows it.

    A UPID holds the start in seconds since the epoch, and the uptime at that time in hundredths of a second.
    """
    fields = mention.fields
    tid, task_type = fields.get("tid", ""), fields.get("type", "")
    guest = settle_guest_types(view, fields["guests"]) if fields.get("guests") else ""
    # The move of a disk to another guest has an ID such as `100-scsi1>101-scsi1`.
    vmid = tid.partition("-")[0] if ">" in tid else tid
    if not guest and is_vmid(vmid, task_type):
        guest = name_guest(view, vmid, task_type)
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
        reason=fields.get("reason") or unwrap_reason(mention.status),
        evidence=mention.evidence,
        unfinished=fields.get("unfinished") == "yes",
        details={name: fields[name] for name in _DETAILS if fields.get(name)} or NO_FIELDS,
        lacks_result=mention.status.strip().endswith(NO_RESULT),
    )


def _mentions_of_tasks(view: TimelineIndex, node: str) -> Iterator[TaskMention]:
    """Yield what the journal, the task logs and the task lists each show about the tasks of a node."""
    for event in view.events_of(node, "task.end"):
        fields = {**event.fields, "started_by": "ha"} if event.program == "pve-ha-lrm" else event.fields
        yield TaskMention(fields, fields.get("status", ""), start=None, end=event.at, evidence=event.evidence[:1])
    for begun, refusal in _refused_tasks(view, node):
        error = refusal.evidence[0].text.partition("]: ")[2]
        yield TaskMention(begun.fields, error, begun.at, refusal.at, (*refusal.evidence[:1], *begun.evidence[:1]))
    for dump in view.snapshots_of(node, "task_log"):
        result = dump.fields.get("result", "")
        status = (dump.fields.get("error") or "?") if result == "error" else result.upper()
        yield TaskMention(dump.fields, status, dump.at, _failure_time(dump), _lines_of_task_log(dump))
    for dump in view.snapshots_of(node, "task_list"):
        for row in dump.rows:
            if row.get("node") in ("", node):
                end = _time_of_hex(view, node, row.get("end"))
                status = (row.get("status") or "unexpected status") if end else ""
                yield TaskMention(row, status, start=None, end=end, evidence=_lines_of_listed_task(dump, row, end))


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


def upid_of(fields: Mapping[str, str]) -> str:
    """Return the parts of a UPID that identify a task in every source."""
    return ":".join([fields.get(key, "") for key in ("node", "pid", "pstart", "starttime", "type", "tid")])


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
    events = view.events_of(node, kind)
    return group_by_key((pid_of_line(line.text) or line.path, event) for event in events for line in event.evidence)


@remembered
def task_logs_by_upid(view: TimelineIndex, node: str) -> Mapping[str, list[Snapshot]]:
    """Return the logs of the tasks of a node."""
    return group_by_key((upid_of(log.fields), log) for log in view.snapshots_of(node, "task_log"))


def is_vmid(number: str, task_type: str) -> bool:
    """Return whether the ID of a task is a VMID. A short number can also be that of a Ceph OSD."""
    return number.isdigit() and len(number) <= 9 and (len(number) >= 3 or task_type.startswith(("qm", "vz", "ha")))


_STORAGE = LazyPattern(r" --storage (\S+)")


def storage_of_backup_job(start: Event) -> str:
    """Return the storage that the first line of a backup job names, or an empty string."""
    found = _STORAGE.search(start.fields["cmd"])
    return found[1] if found else ""


def _time_of_hex(view: TimelineIndex, node: str, digits: str | None) -> Instant | None:
    """Return the time that a UPID or a task list states as hexadecimal seconds since the epoch."""
    seconds = int(digits or "0", 16)
    is_plausible = 10**8 <= seconds < 10**11
    return from_node_clock(view, node, Instant(seconds * SECOND, SECOND)) if is_plausible else None


def _refused_tasks(view: TimelineIndex, node: str) -> Iterator[tuple[Event, Event]]:
    """Yield the start of each task without a logged end, together with the error that its worker process logged."""
    ended = {event.fields.get("upid") for event in view.events_of(node, "task.end")}
    starts = {event.fields["upid"]: event for event in view.events_of(node, "task.start") if "upid" in event.fields}
    # The starts at boot get nearly the same PIDs after every reboot.
    running = group_by_key((int(start.fields["pid"], 16), start) for upid, start in starts.items() if upid not in ended)
    for error in view.events_of(node, *_REFUSALS, _MISSING_VOLUME, *_BEFORE_BACKUP) if running else ():
        pid = pid_of_line(error.text)
        candidates = running.get(int(pid), ()) if pid else ()
        begun = next((start for start in reversed(candidates) if _has_ended_task(error, start)), None)
        if begun and begun.fields["upid"] not in ended:
            ended.add(begun.fields["upid"])
            yield begun, error


def _failed_backup_jobs(view: TimelineIndex, node: str) -> Iterator[TaskMention]:
    """Yield the backups whose worker logged that they finished with errors. The scheduler logs no end of its tasks."""
    starts = view.events_with(node, "type", "vzdump", "task.start")
    by_worker = group_by_key((int(start.fields.get("pid", "0"), 16), (at, start)) for at, start in starts)
    for ended, end in view.events_with(node, "result", "with errors", "backup.job_end"):
        worker = pid_of_line(end.text)
        begun = [pair for pair in by_worker.get(int(worker or -1), ()) if 0 <= ended.us - pair[0].us <= LONGEST_TASK_US]
        for at, start in begun[-1:]:
            errors = (error for _, error in view.events_between(node, at.us, ended.us, "backup.guest_failed"))
            own = [error for error in errors if pid_of_line(error.text) == worker]
            yield TaskMention(start.fields, "job errors", at, ended, first_lines((*own[:3], end), 4))


def _failed_bulk_starts(view: TimelineIndex, node: str) -> Iterator[TaskMention]:
    """Yield the starts that a bulk action reports as failed. The journal has no end for the tasks that it runs."""
    for at, failure in view.dated_events(node, "task.guest_of_all"):
        if failure.fields.get("action") != "Starting":
            continue
        if begun := _start_by_bulk_action(view, node, failure.fields["vmid"], at):
            lines = (*failure.evidence[:1], *begun.evidence[:1])
            yield TaskMention(begun.fields, failure.fields["error"], begun.at, at, lines)


def _backups_cut_off(view: TimelineIndex, node: str) -> Iterator[TaskMention]:
    """Yield the backups that were at work on a guest when their node crashed. Only a task list has an end for them."""
    for boot, following in pairwise(view.boots_of(node)):
        if boot.manner is not BootManner.UNCLEAN or boot.end is None or following.start is None:
            continue
        span = max(boot.end.us - LONGEST_TASK_US, boot.start.us if boot.start else 0), boot.end.us
        steps = view.events_between(node, *span, *_STEPS_OF_BACKUP)
        at, last = steps[-1] if steps else (None, None)
        if at is None or last is None or last.kind != "backup.guest_start" or not view.covered(node, at, boot.end):
            continue
        starts = view.events_between(node, span[0], at.us, "task.start")
        for begun_at, begun in starts:
            if begun.fields["type"] == "vzdump" and str(int(begun.fields["pid"], 16)) == pid_of_line(last.text):
                yield TaskMention(begun.fields, "unexpected status", begun_at, following.start, begun.evidence[:1])


def _start_by_bulk_action(view: TimelineIndex, node: str, vmid: str, failed_at: Instant) -> Event | None:
    """Return the task with which the current bulk action started a guest. A guest that it refused at once has none."""
    first_us = max(failed_at.us - LONGEST_TASK_US, view.booted_us(node, failed_at))
    for _, begun in reversed(view.events_between(node, first_us, failed_at.us, "task.start")):
        task_type = begun.fields.get("type", "")
        if task_type == "startall":
            return None
        if begun.fields.get("tid") == vmid and PURPOSES.get(task_type) == "start":
            return begun
    return None


def _has_ended_task(error: Event, begun: Event) -> bool:
    """Return whether an error with the PID of a task is its result. A backup job goes on without a missing volume."""
    if error.kind == _MISSING_VOLUME and PURPOSES.get(begun.fields["type"]) != "start":
        return False
    if error.kind in _BEFORE_BACKUP and not (begun.fields["type"] == "vzdump" and _END_OF_JOB.search(error.text)):
        return False
    # Another process may reuse the PID later, so the error must follow within a day.
    return begun.at is None or error.at is None or 0 <= error.at.us - begun.at.us <= DAY


_GUEST = LazyPattern(
    r"/lxc/(\d{3,9})\b|\b(?:vm|subvol|base)--?(\d{3,9})--?disk|\b(?:VM|CT|qm|pct|[Cc]ontainer(?: ID is)?|-id|guest|vmid) (\d{3,9})\b"
)

_STEPS_OF_BACKUP = ("backup.guest_start", "backup.guest_end", "backup.guest_failed", "backup.job_end")
_MISSING_VOLUME = "guest.volume_missing"
_REFUSALS = (
    "guest.start_refused",
    "guest.start_failed",
    "guest.device_missing",
    "guest.bridge_missing",
    "guest.snapshot_failed",
    "migration.failed",
)
_BEFORE_BACKUP = (
    "lock.file_lock_open_error",
    "storage.mount_failed",
    "storage.not_mounted",
    "storage.offline",
    "storage.pbs_error",
    "storage.pool_missing",
    "storage.unreachable",
)
_END_OF_JOB = LazyPattern(r"\]: (?:could not activate storage |can't ac?quire lock '(?:/var)?/run/vzdump\.lock')")
"""A backup job gives up with these words before it reaches any guest. The scheduler logs no other end of its task."""

LONGEST_TASK_US = 24 * HOUR

_BACKUP_WAITS_US = 3 * HOUR
"""A backup waits this long for another one that is running on its node (`lockwait` in vzdump.conf(5))."""


def when_overtaken(view: TimelineIndex, node: str, start_us: int) -> int:
    """Return the latest time at which a backup that started at `start_us` can still have been running.

    A node runs one backup at a time, so a much later job shows that it was over. Otherwise, this is `FOREVER_US`.
    """
    later = view.times_of(node, "backup.job_start").after(start_us + _BACKUP_WAITS_US - 1)
    return later.us - 1 if later is not None else FOREVER_US


def guest_beside(event: Event) -> str:
    """Return the VMID that the command output around a line mentions, if it mentions exactly one.

    Log lines get no result, because their neighbors may be about other guests.
    """
    line = event.evidence[0] if event.evidence else None
    around = "\n".join((*line.before, line.text, *line.after)) if line is not None and not line.written else ""
    found = {next(filter(None, each)) for each in _GUEST.findall(around)}
    return only_name(found)


def why_ended(view: TimelineIndex, task: NodeTask) -> str:
    """Return why a task without a recorded end cannot be running, or an empty string if it may still be running.

    The reason is `rebooted`, `killed` (by the OOM killer) or `overtaken` (the node has started a much later backup).
    """
    if task.start is None:
        return ""
    if _has_rebooted_since(view, task, task.start):
        return "rebooted"
    if killed_at(view, task) is not None:
        return "killed"
    if task.type == "vzdump" and when_overtaken(view, task.node, task.start.us) < FOREVER_US:
        return "overtaken"
    return ""


def _has_rebooted_since(view: TimelineIndex, task: NodeTask, start: Instant) -> bool:
    """Return whether the node booted after a task started, in which case the task cannot be running.

    The logs may show the boot. Otherwise it is derived from the ID (UPID) of a later task, which implies the boot time
    of its node. That boot time must be after `start` and more than ten minutes after the boot time in the task's own
    ID.
    """
    if view.starts_of_boots(task.node).after(start.us + MINUTE):
        return True
    latest_boot_s = _latest_boot_of_tasks_after(view, task.node, start)
    start_s = start.us / SECOND
    # The boot time in a UPID is the start time minus the uptime, so it shifts whenever the clock is adjusted.
    return latest_boot_s > max(start_s, (task.boot or start_s) + 600)


def _latest_boot_of_tasks_after(view: TimelineIndex, node: str, start: Instant) -> float:
    """Return the latest boot time, in epoch seconds, that a task after `start` implies, or 0 if there is none."""
    return next((boot_s for boot_s, last_start in _last_starts_by_boot(view, node) if last_start > start), 0)


@remembered
def _last_starts_by_boot(view: TimelineIndex, node: str) -> list[tuple[float, Instant]]:
    """Return the boot time and start of the tasks, latest boot first, without those that an earlier entry outlasts."""
    tasks = ((task.boot or 0, task.start) for task in tasks_of_node(view, node) if task.start is not None)
    found: list[tuple[float, Instant]] = []
    for boot_s, start in sorted(tasks, reverse=True):
        if not found or start > found[-1][1]:
            found.append((boot_s, start))
    return found


def killed_at(view: TimelineIndex, task: NodeTask) -> Instant | None:
    """Return when the OOM killer terminated the task's process, or None if it did not."""
    kills = (at for at, _ in view.events_with(task.node, "pid", task.pid, "oom_kill"))
    later = (at for at in kills if task.start is not None and at.us >= task.start.us)
    return min(later, key=lambda at: at.us, default=None)
