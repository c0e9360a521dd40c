"""Finds the tasks of guests that should have ended long ago, and have no result."""

from collections.abc import Iterator

from pveforensics.history.guests.guest_changes import PROCESS_ENDED, GuestChangeKind, changes_by_guest
from pveforensics.history.guests.guest_requests import guest_requests
from pveforensics.history.jobs.tasks import tasks_of_node, why_ended
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.row_times import is_after_window
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.sources.logs.routine import FEW
from pveforensics.sources.task_types import REBOOTING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant

_QUICK_TASKS = STARTING_TASKS | STOPPING_TASKS | REBOOTING_TASKS | {"qmreset", "qmresume", "vzresume", "qmpause"}
_SLOW_TASKS = {f"{tool}{verb}" for tool in ("qm", "vz") for verb in ("snapshot", "delsnapshot", "rollback", "suspend")}
_LONGEST_US = dict.fromkeys(_QUICK_TASKS, 11 * MINUTE) | dict.fromkeys(_SLOW_TASKS, HOUR)
"""A shutdown waits for at most ten minutes, unless it was given a longer timeout. A slow task may write the memory."""
_LOG_RESULTS = ("pvedaemon", "qm", "pct", "pve-ha-lrm")
"""These programs log the end of each task that they start. A bulk action does not."""


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `task:<type>:<vmid>@<n>` unfinished for the last task of each guest. A later one would have met its lock."""
    last_tasks = {task.guest: task for task in guest_requests(view)}
    for task in last_tasks.values():
        if task.type not in _LONGEST_US or task.end or task.status or boot_end_after(view, task.node, task.at):
            continue
        if is_after_window(view, task.at):
            continue
        due = task.at.plus(_LONGEST_US[task.type] / SECOND)
        if _is_listed_as_running(view, task, due) or would_log_end(view, task, due):
            fields = {"guest": task.guest, "operation": task.type[2:].replace("delsnapshot", "snapshot removal")}
            subject = f"task:{task.type}:{task.guest.partition(':')[2]}@{task.node}"
            yield Interval(subject, "unfinished", task.at, None, fields, task.evidence[:1])


def _is_listed_as_running(view: TimelineIndex, request: GuestRequest, due: Instant) -> bool:
    """Return whether a task list from after the time when a task was due has it without a result."""
    tasks = tasks_of_node(view, request.node)
    own = (task for task in tasks if (task.guest, task.type) == (request.guest, request.type))
    lists = {line.path for task in own if not task.status and not why_ended(view, task) for line in task.evidence}
    collected = (manifest.at for manifest in view.snapshots_of(request.node, "collect_manifest"))
    listed = (task.start for task in tasks if any(line.path in lists for line in task.evidence))
    return bool(lists) and any(at and at > due for at in (*collected, *listed))


def would_log_end(view: TimelineIndex, task: GuestRequest, due: Instant) -> bool:
    """Return whether the log of a task goes on without its end."""
    if task.program not in _LOG_RESULTS or not task.evidence:
        return False
    spans = [log for log in view.coverage_of(task.node) if log.path == task.evidence[0].path]
    line_count = sum(log.lines or 0 for log in spans)
    if _may_have_dropped_end(view, task, line_count) or _may_have_ended_silently(view, task):
        return False
    if view.covered(task.node, task.at, due) or any(log.start <= task.at.plus(1) and due <= log.end for log in spans):
        return True
    return any(event.at and event.at >= due for event in view.events_of_program(task.node, task.program))


def _may_have_dropped_end(view: TimelineIndex, task: GuestRequest, line_count: int) -> bool:
    """Return whether a success can be unread. A large log keeps all tasks only of a VM that qmeventd has cleaned up."""
    vmid = task.guest.partition(":")[2]
    return line_count > FEW and not view.events_with(task.node, "vmid", vmid, "guest.cleanup")


def _may_have_ended_silently(view: TimelineIndex, task: GuestRequest) -> bool:
    """Return whether the guest has started or stopped, or the worker has exited that would have logged the end."""
    changes = (change for change in changes_by_guest(view).get(task.guest, ()) if change.at >= task.at)
    if any(change.what in (GuestChangeKind.STARTED, GuestChangeKind.STOPPED, *PROCESS_ENDED) for change in changes):
        return True
    worker = pid_of_line(task.evidence[0].text)
    later = view.events_between(task.node, task.at.us, FOREVER_US, "service.worker", "service.daemon_stop")
    return any(event.program == task.program and _concerns_worker(event, worker) for _, event in later)


def _concerns_worker(event: Event, pid: str) -> bool:
    named = (event.fields.get("pid"), event.fields.get("killed"), pid_of_line(event.text))
    return event.kind == "service.daemon_stop" or not pid or pid in named
