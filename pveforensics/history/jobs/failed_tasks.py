"""Finds the failed tasks of each node, with their reasons and their guests.

Invalid requests, and attempts that soon succeeded, are marked as ordinary work.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Mapping
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.held_guests import has_kept_guest_down, has_waited_for_storage
from pveforensics.history.guests.lock_holders import has_met_task_at_work
from pveforensics.history.guests.starts import starts_at_boot
from pveforensics.history.jobs.tasks import (
    PURPOSES,
    TASK_TABLE,
    NodeTask,
    TaskMention,
    lines_of_backup,
    storage_of_backup_job,
    task_of_mention,
    tasks_of_node,
    upid_of,
    when_overtaken,
)
from pveforensics.history.operations.decide import failed_arrivals
from pveforensics.index.by_node import first_lines, for_every_node, remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import is_after_window
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import Event, Interval, NodeClock
from pveforensics.rulepack.errors import look_up_error, what_error_means
from pveforensics.rulepack.reasons import is_vague, names_failed_step, names_helper, shorten_command, unwrap_reason
from pveforensics.setup.dated import setup_of
from pveforensics.sources.documents.dumps.tasks.task_text import START_DETAILS, step_after_backup
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.task_types import (
    ABORTED,
    CONSOLE_TASKS,
    NO_FAILURE,
    NO_RESULT,
    REBOOTING_TASKS,
    REPLACING_TASKS,
    STARTING_TASKS,
    STOPPING_TASKS,
)
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, SECOND, Instant, Meaning, TimeBasis

_ATTEMPTS = STARTING_TASKS | REBOOTING_TASKS
_SIZING_TASKS = ("resize", "vzdestroy", "vzrestore")
"""These resize a file system of a container, or delete it."""
_COMMAND_OF_RESUME = LazyPattern(r"qmp command '(?:query-status|cont|system_wakeup)' failed")
_EXCERPT_S = 30 * 60
"""A complete log that extends this far before or after an error was not cut out for that error."""
_START_RETRY_US = 15 * MINUTE
"""If a start succeeds only later than this, its guest had an outage."""
_RESTART_RETRY_US = MINUTE
"""The same for a guest that is set to start at boot, and was running before."""


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return the intervals `task:<type>:<id>@<n>` of what failed in whole or in part."""
    finders = (_failed_tasks, _logs_without_end, _backups_without_restart, _partial_resizes)
    return tuple(interval for find in finders for interval in find(view, node))


def _backups_without_restart(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield each successful backup that could not start its guest again. vzdump only warns of that."""
    for task in tasks_of_node(view, node):
        if (
            task.details.get("left_stopped")
            and task.has_succeeded
            and not is_after_window(view, task.start or task.end)
        ):
            fields = fields_of_failed_restart(task.details["left_stopped"], task.details.get("restart_reason", ""))
            subject = f"task:{task.type}:{task.tid}@{node}"
            yield Interval(subject, "left_guest_off", task.start, task.end, fields, task.evidence)


def _partial_resizes(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield each resize that enlarged a volume but not its file system, unless it is superseded. It ends with OK."""
    sizing = (task for task in tasks_of_node(view, node) if task.type in _SIZING_TASKS and task.has_succeeded)
    newest = {task.tid: task for task in sorted(sizing, key=lambda task: task.start or Instant(0))}
    for task in newest.values():
        if "resize_error" in task.details and not is_after_window(view, task.start or task.end):
            fields = {"guest": f"ct:{task.tid}", "error": task.details["resize_error"]}
            yield Interval(f"task:resize:{task.tid}@{node}", "partial", task.start, task.end, fields, task.evidence)


def fields_of_failed_restart(guest: str, reason: str = "") -> dict[str, str]:
    """Return the fields of the state left_guest_off, which include those by which a failed start is diagnosed."""
    return {"left_stopped": guest, "restart_reason": reason, "guest": guest, "reason": reason, "error": reason}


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
    for task in _separate_failures(view, node):
        failure = replace(task, start=_start_on_clock_of_end(view, task))
        if task.type == "vzdump":
            failure = _with_lines_of_backup(view, failure)
        if task.type in ("vzstart", "vzreboot") and is_vague(task.reason):
            failure = replace(failure, reason=_error_of_hook(view, node, failure) or task.reason)
        if PURPOSES.get(task.type) == "migration" and is_vague(task.reason):
            failure = _with_error_of_target(view, failure)
        if not is_after_window(view, failure.start or failure.end):
            failures.append(mark_ordinary_work(view, _with_waiting_guest(view, failure)))
    failures = _with_errors_of_qemu(view, node, failures)
    failures = _with_errors_of_mounts(_with_errors_of_retries(view, failures))
    parts = [part for failure in _join_guest_backup_logs(failures) for part in _split_by_error(view, failure)]
    for failure in (*parts, *_later_errors_without_task(view, node, parts)):
        yield _failure_interval(failure, _guests_of_undated_errors(view, node))


def _separate_failures(view: TimelineIndex, node: str) -> Iterator[NodeTask]:
    """Return the failed tasks without the starts for a live migration. That has their error, and its VM keeps running."""
    arrivals = set(failed_arrivals(view).values())
    return (task for task in tasks_of_node(view, node) if _has_failed(task) and task.upid not in arrivals)


def _with_error_of_target(view: TimelineIndex, migration: NodeTask) -> NodeTask:
    """Give a migration without a reason that of the start which it requested on its target."""
    if migration.start is None or migration.end is None:
        return migration
    for start in _explained_starts(view).get(migration.guest, ()):
        is_during = start.start is not None and migration.start.us <= start.start.us <= migration.end.us
        if is_during and start.node != migration.node:
            lines = distinct_lines(*migration.evidence, *start.evidence[-1:])
            details = {**migration.details, "said_by": start.node}
            return replace(migration, reason=start.reason, evidence=lines, details=details)
    return migration


@remembered
def _explained_starts(view: TimelineIndex) -> Mapping[str, list[NodeTask]]:
    """Return the failed starts on all nodes that state a reason, by guest."""
    starts = (task for node in view.nodes for task in tasks_of_node(view, node) if task.type in STARTING_TASKS)
    return group_by_key((start.guest, start) for start in starts if _has_failed(start) and not is_vague(start.reason))


def _with_waiting_guest(view: TimelineIndex, task: NodeTask) -> NodeTask:
    """Set the detail `kept_down` if the guest of a failed task was stopped and waited for it, or for its `storage`."""
    if has_kept_guest_down(view, task):
        return replace(task, details={**task.details, "kept_down": "yes"})
    if has_waited_for_storage(view, task, _unavailable_storage(task.reason)):
        return replace(task, details={**task.details, "kept_down": "storage"})
    return task


def _with_errors_of_qemu(view: TimelineIndex, node: str, failures: list[NodeTask]) -> list[NodeTask]:
    """Give each start without a reason the option that QEMU rejected meanwhile, unless another start failed too.

    Only a starting QEMU logs such an error. It reaches the system log if a service runs the task.
    """
    explained = list(failures)
    spans = {
        position: (task.start.us, task.end.us + SECOND)
        for position, task in enumerate(failures)
        if task.type == "qmstart" and task.start and task.end
    }
    starts = SpanIndex(spans, spans.__getitem__)
    for at, event in view.dated_events(node, "guest.qemu_error"):
        during = list(starts.touching(at.us, at.us))
        if len(during) == 1 and is_vague(failures[during[0]].reason):
            task = failures[during[0]]
            lines = distinct_lines(*task.evidence, *event.evidence)
            explained[during[0]] = replace(task, reason=unwrap_reason(f"kvm: {event.fields['error']}"), evidence=lines)
    return explained


def _with_errors_of_retries(view: TimelineIndex, failures: list[NodeTask]) -> list[NodeTask]:
    """Give each start without a reason that of the next attempt that failed in the same way, such as one with `--debug`.

    A reason is never passed on to a later attempt, because whoever read it may have corrected that fault.
    """
    explained = list(failures)
    starts = (
        (task.start.us, position) for position, task in enumerate(failures) if task.start and task.type in _ATTEMPTS
    )
    retries: dict[str, NodeTask] = {}
    for _, position in sorted(starts, reverse=True):
        task = failures[position]
        retry = retries.get(task.guest)
        if not is_vague(task.reason):
            retries[task.guest] = task
        elif retry is not None and _is_same_failure(view, task, retry):
            stating = [line for line in retry.evidence if retry.reason in line.text]
            lines = distinct_lines(*task.evidence[:1], *stating[:1], *task.evidence[1:])
            failed_step = {name: retry.details[name] for name in START_DETAILS if name in retry.details}
            details = {**task.details, **failed_step}
            explained[position] = replace(task, reason=retry.reason, evidence=lines, details=details)
    return explained


def _with_errors_of_mounts(failures: list[NodeTask]) -> list[NodeTask]:
    """Give each start that failed in its pre-start hook the reason of the `pct mount` that was typed next.

    That hook mounts the same volumes, but LXC hides what it prints.
    """
    explained = list(failures)
    for positions in group_by_key((task.guest, position) for position, task in enumerate(failures)).values():
        for position, following in pairwise(positions):
            start, mount = failures[position], failures[following]
            has_failed_hook = start.type == "vzstart" and "pre-start" in start.details.get("hook_error", "")
            is_soon = start.start is None or mount.start is None or 0 <= mount.start.us - start.start.us <= DAY
            if has_failed_hook and is_vague(start.reason) and mount.type == "vzmount" and is_soon:
                lines = distinct_lines(*start.evidence[:2], *mount.evidence)
                explained[position] = replace(start, reason=mount.reason or start.reason, evidence=lines)
    return explained


def _is_same_failure(view: TimelineIndex, task: NodeTask, retry: NodeTask) -> bool:
    """Return whether two starts, within a day and without a success in between, failed at the same step."""
    if task.start is None or retry.start is None or retry.start.us - task.start.us > DAY:
        return False
    successes = _successes_by_id(view, task.node).get(task.tid)
    between = successes.between(task.start.us, retry.start.us) if successes else ()
    if task.status != retry.status or any(success.type in _ATTEMPTS for success in between):
        return False
    return all(task.details[name] == retry.details.get(name) for name in START_DETAILS if name in task.details)


def _has_failed(task: NodeTask) -> bool:
    if task.type == "vzdump" and task.upid and task.status.endswith(NO_RESULT):
        return False  # `backup_runs.py` reports it, with the guests that it skipped.
    if task.type.endswith("rollback") and task.status.endswith((*ABORTED, *NO_RESULT)):
        return True  # Unlike other interrupted work, it can leave the disks partly reverted.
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


_FAILED_PRUNE = LazyPattern(r"error pruning backups|ERROR: prune '")
_NUMBER = LazyPattern(r"\d+")


def _split_by_error(view: TimelineIndex, task: NodeTask) -> Iterator[NodeTask]:
    """Yield a failed task, in parts if the backups of its guests failed at different steps or for different reasons."""
    if task.type != "vzdump":
        yield task
        return
    guests = {guest.partition(":")[2]: guest for guest in task.guest.split()}
    logged = {event.fields["vmid"]: event for event in lines_of_backup(view, task, "backup.guest_failed")}
    errors = [logged[vmid] for vmid in guests if vmid in logged]
    by_kind = group_by_key((_kind_of_error(error), error) for error in errors)
    if len(by_kind) < 2:
        step = _failed_step(errors[0]) if errors else _step_without_guest_error(task)
        yield _as_written(task, step) if step else _with_shared_error(_with_finished_backup(view, task), errors)
        return
    for kind, own in by_kind.items():
        step = _failed_step(own[0])
        part = replace(
            task,
            guest=" ".join(guests[error.fields["vmid"]] for error in own),
            reason=_cause_of(own[0]),
            # The result of the job is what links its parts.
            evidence=distinct_lines(*first_lines(own, 3), *task.result_lines),
            details={**task.details, "error_kind": kind},
        )
        yield _as_written(part, step) if step else _with_shared_error(part, own)


def _failed_step(error: Event) -> str:
    return step_after_backup(error.fields.get("reason", ""))


def _kind_of_error(error: Event) -> str:
    """Return what the errors of guests that failed alike have in common. Their texts differ in IDs and times."""
    cause = _cause_of(error)
    known = look_up_error(cause)
    if known is None:
        return _failed_step(error) or _NUMBER.sub("", cause)
    return _failed_step(error) or f"{known.meaning.id} {known.fields.get('storage', '')}"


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
            mention = TaskMention(fields, error, at, at, event.evidence[:1])
            yield _as_written(task_of_mention(view, node, mention), step)


def _with_finished_backup(view: TimelineIndex, task: NodeTask) -> NodeTask:
    """Note that a failed task had backed up its only guest."""
    vmid = task.guest.partition(":")[2]
    ends = lines_of_backup(view, task, "backup.guest_end") if task.upid else ()
    lines = [line for event in ends if event.fields.get("vmid") == vmid for line in event.evidence[:1]]
    if not lines:
        return task
    details = {**task.details, "saved": task.guest, "failed_part": "task"}
    return replace(task, details=details, evidence=distinct_lines(*task.evidence[:3], *lines[:2]))


def _with_failed_guests(view: TimelineIndex, task: NodeTask, failed: list[Event]) -> NodeTask:
    """Add the lines of the guests whose backup failed and, where the task lacks them, those guests and the reason."""
    if not failed:
        return task
    by_position = {(line.path, line.line): line for line in (*task.evidence, *first_lines(failed, 4))}
    # The result of the job names neither the guest nor the reason, so it goes last.
    lines = sorted(tuple(by_position.values())[:4], key=lambda line: line.text.rstrip().endswith("job errors"))
    task = replace(task, evidence=tuple(lines))
    if task.guest:
        own = (event for event in failed if event.fields["vmid"] == task.tid and is_vague(task.reason))
        return replace(task, reason=next(map(_cause_of, own), task.reason))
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


_VOLUME_NAME = LazyPattern(r"\b(?:vm|subvol|base)-\d+-disk-\d+")
_ARCHIVE_WRITER = LazyPattern(r"(?:\b(?:zstd|gzip|pigz|lzop|vma_queue_write|tar: -): |/dump/vzdump-).*No space left")


def _full_backup_storage(task: NodeTask) -> str:
    """Return the storage of a backup if a write to it failed. The temporary directory can be elsewhere."""
    may_differ = len(task.guest.split()) > 1 and "same_error" not in task.details
    if task.type != "vzdump" or may_differ or what_error_means(task.reason) != "full":
        return ""
    return task.target if any(_ARCHIVE_WRITER.search(line.text) for line in task.evidence) else ""


_ACTIVATION = LazyPattern(r"(?:could not|unable to) activate storage '([^']+)'")
"""These words precede the error of any type of storage, which may name only a path, a pool or a server."""


def _unavailable_storage(reason: str) -> str:
    """Return the storage that an error reports as unavailable. Such a backup fails before it logs its target."""
    if activation := _ACTIVATION.search(reason):
        return activation[1]
    known = look_up_error(reason)
    return known.fields.get("storage", "") if known and known.meaning.means in ("unavailable", "disabled") else ""


def _quotable_error(task: NodeTask, reason: str) -> str:
    """Return the reason of a failure, or else the line that says at least which hook of a container failed."""
    return reason or task.details.get("hook_error", "")


def _purpose_of(task: NodeTask, error: str) -> str:
    """Return what a failed task was for. A resume starts a hibernated VM, but sends only commands to one that runs."""
    if task.type == "qmresume" and _COMMAND_OF_RESUME.search(error):
        return "other"
    return PURPOSES.get(task.type, "start" if error.startswith("start failed") else "other")


_HELPER = LazyPattern(r"^start failed: command '(?:/\S*/)?(?P<program>[\w.-]+)[ ']")
_LAUNCHERS = ("kvm", "qemu-system-", "taskset", "numactl", "set", "systemd-run")
"""These run QEMU itself, whose exit does not show which part of the VM failed."""


def _failed_helper(error: str, reason: str) -> str:
    """Return the program other than QEMU with whose exit a start failed, unless a reason says more."""
    found = None if reason else _HELPER.match(error)
    return found["program"] if found and not found["program"].startswith(_LAUNCHERS) else ""


def _failure_interval(task: NodeTask, undated_errors: Mapping[str, list[str]]) -> Interval:
    """Return the state of a failed task. Its `reason` is the original error, without the lines that passed it on."""
    error = shorten_command(task.status)[:300]
    is_informative = not is_vague(task.reason) or names_failed_step(task.reason) or names_helper(task.reason)
    reason = task.reason.rstrip(".! ")[:300] if is_informative else ""
    fields = {
        **task.details,
        "type": task.type,
        "how": _purpose_of(task, error),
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
        "quote": _quotable_error(task, reason),
        "volume": _volume_in(reason),
        "helper": _failed_helper(task.status, reason),
        "named_volume": next(iter(_VOLUME_NAME.findall(task.status)), ""),
        "full_storage": _full_backup_storage(task),
        "unavailable_storage": _unavailable_storage(reason),
        **_missing_disk(reason),
        "upid": f"UPID:{task.upid}:{task.user}:" if task.upid and task.user else "",
    }
    subject = f"task:{task.type or 'task'}:{task.guest.partition(':')[2]}@{task.node}"
    start = task.start.meant_as(Meaning.TASK_START) if task.start else None
    return Interval(subject, "failed", start, task.end, fields, task.evidence)


def _error_of_hook(view: TimelineIndex, node: str, task: NodeTask) -> str:
    """Return what a container's hook printed while this task was starting it. An undated line is assumed to fit."""
    lines = _hook_messages(view, node).get(task.guest.partition(":")[2], [])
    since_us = task.start.us if task.start else -FOREVER_US
    first = bisect_left(lines, since_us, key=lambda each: each.at.us if each.at is not None else FOREVER_US)
    # The candidates are the first message after the start of the task and the last message, which may be undated.
    for event in (*lines[first : first + 1], *lines[-1:]):
        if task.start is None or event.at is None or 0 <= event.at.seconds_since(task.start) <= 60:
            return event.fields["reason"]
    return ""


@remembered
def _hook_messages(view: TimelineIndex, node: str) -> Mapping[str, list[Event]]:
    """Return the messages of container hooks by VMID, sorted by time with the undated ones last."""
    return group_by_key((event.fields["vmid"], event) for event in view.events_of(node, "guest.container_hook_said"))


def mark_ordinary_work(view: TimelineIndex, task: NodeTask) -> NodeTask:
    """Set the detail `ordinary` if a failed task was an invalid request (`refused`) or then succeeded (`repeated`)."""
    known = look_up_error(task.reason)
    error_id = known.meaning.id if known else ""
    # This refusal shows that the guest runs, whoever asked for the start.
    if error_id == "guest-already-running" and task.type in STARTING_TASKS:
        return replace(task, details={**task.details, "ordinary": "refused"})
    # A failed backup leaves a gap between restore points, and HA makes no typing mistakes.
    is_unattended = PURPOSES.get(task.type) == "backup" or task.details.get("started_by") == "ha"
    failed_at = task.end or task.start
    has_harmed_guest = "guest_stopped" in task.details or "left_paused" in task.details
    if is_unattended or has_harmed_guest or failed_at is None:
        return task
    if _is_picked_by_user(view, task.node, failed_at):
        return task
    if not {"*", task.type}.isdisjoint(TASK_TABLE["invalid_requests"].get(error_id, "").split()):
        return replace(task, details={**task.details, "ordinary": "refused"})
    if "kept_down" in task.details:
        return task
    retry = _successful_retry(view, task, failed_at)
    if retry is None or error_id in TASK_TABLE["retries"]["serious_errors"]:
        return task
    lines = distinct_lines(*task.evidence[:3], *retry.evidence[:1])
    return replace(task, details={**task.details, "ordinary": "repeated"}, evidence=lines)


def _is_picked_by_user(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether the input is only an excerpt around an error. That error is then what the user asks about."""
    if view.snapshots_of(node, "collect_manifest") or _is_in_gathered_log(view, node, at):
        return False
    return not view.covered(node, at.plus(-_EXCERPT_S), at) and not view.covered(node, at, at.plus(_EXCERPT_S))


def _is_in_gathered_log(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether the log comes with /etc/pve, and is complete since the boot or until that was copied."""
    boot = view.boot_at(node, at)
    # The journal begins a moment after its boot.
    is_whole_boot = boot is not None and boot.start is not None and view.covered(node, min(boot.start.plus(60), at), at)
    statuses = view.timeline.metric_store.latest(MetricSubject("node", node))[-1:]
    reaches_copy = any(view.covered(node, at, max(at, status.at.plus(-60))) for status in statuses)
    return (is_whole_boot or reaches_copy) and setup_of(view).has_all_guests


def _successful_retry(view: TimelineIndex, task: NodeTask, failed_at: Instant) -> NodeTask | None:
    """Return the task that soon completed the same operation, unless a guest may have been needed in between."""
    successes = _successes_by_id(view, task.node).get(task.tid)
    if successes is None or not (task.tid or task.type in TASK_TABLE["retries"]["types_without_id"]):
        return None
    if task.type == "qmigrate" and _missing_disk(task.reason):
        return None  # An offline migration succeeds even if its target still lacks the disk.
    previous = successes.last_until(failed_at.us)
    if task.type in REPLACING_TASKS and previous is not None and previous.type in STOPPING_TASKS:
        return None  # The guest had been stopped for it, and so stayed down for longer.
    is_start = PURPOSES.get(task.type) == "start"
    if is_start and not (
        _was_off_on_purpose(view, task.node, successes, failed_at) or has_met_task_at_work(view, task)
    ):
        return None
    last_us = failed_at.us + (_tolerated_delay_us(view, task, previous) if is_start else DAY)
    return next((later for later in successes.between(failed_at.us + 1, last_us) if later.type == task.type), None)


def _tolerated_delay_us(view: TimelineIndex, start: NodeTask, previous: NodeTask | None) -> int:
    is_restart = previous is not None and previous.type in STOPPING_TASKS
    was_in_service = is_restart and starts_at_boot(view, start.guest, start.node, start.start)
    return _RESTART_RETRY_US if was_in_service else _START_RETRY_US


def _was_off_on_purpose(view: TimelineIndex, node: str, successes: TimeSequence[NodeTask], at: Instant) -> bool:
    """Return whether the last task of a guest left it stopped, and its node has not rebooted since."""
    last = successes.last_until(at.us)
    if last is None or last.end is None or last.type not in TASK_TABLE["retries"]["types_that_leave_stopped"]:
        return False
    return not view.starts_of_boots(node).any_between(last.end.us, at.us)


@remembered
def _successes_by_id(view: TimelineIndex, node: str) -> Mapping[str, TimeSequence[NodeTask]]:
    """Return the successful tasks of a node by the ID in their UPID, for queries by their end."""
    tasks = [task for task in tasks_of_node(view, node) if task.has_succeeded and task.type not in CONSOLE_TASKS]
    tasks.sort(key=lambda task: task.end.us if task.end else 0)
    by_id = group_by_key((task.tid, task) for task in tasks)
    return {tid: TimeSequence(own, lambda task: task.end) for tid, own in by_id.items()}
