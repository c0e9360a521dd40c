"""Finds the tasks that should have started or stopped a guest within seconds, and have not ended."""

from collections.abc import Iterator

from pveforensics.history.guests.guest_requests import GuestRequest, guest_requests
from pveforensics.history.jobs.tasks import tasks_of_node, why_ended
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.sources.logs.routine import FEW
from pveforensics.sources.task_types import REBOOTING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND

_QUICK_TASKS = STARTING_TASKS | STOPPING_TASKS | REBOOTING_TASKS | {"qmreset", "qmresume"}
_LONGEST_US = 11 * MINUTE
"""A shutdown waits for its guest for at most ten minutes, unless it was given a longer timeout."""


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `task:<type>:<vmid>@<n>` unfinished for the last task of each guest. A later one would have met its lock."""
    last_tasks = {task.guest: task for task in guest_requests(view)}
    for task in last_tasks.values():
        if task.type not in _QUICK_TASKS or task.end or task.status or boot_end_after(view, task.node, task.at):
            continue
        if _is_listed_as_running(view, task) or _would_log_end(view, task):
            fields = {"guest": task.guest, "operation": task.type[2:]}
            subject = f"task:{task.type}:{task.guest.partition(':')[2]}@{task.node}"
            yield Interval(subject, "unfinished", task.at, None, fields, task.evidence[:1])


def _is_listed_as_running(view: TimelineIndex, request: GuestRequest) -> bool:
    """Return whether a collection long after the start of a task found it without a result."""
    collected = (manifest.at for manifest in view.snapshots_of(request.node, "collect_manifest"))
    if not any(at and at.us - request.at.us > _LONGEST_US for at in collected):
        return False
    own = (
        task for task in tasks_of_node(view, request.node) if (task.guest, task.type) == (request.guest, request.type)
    )
    return any(not task.status and not why_ended(view, task) for task in own)


def _would_log_end(view: TimelineIndex, task: GuestRequest) -> bool:
    """Return whether the log of the daemon goes on without the end of a task. Large logs drop the ends of successful ones."""
    if task.program != "pvedaemon" or not task.evidence:
        return False
    line = task.evidence[0]
    line_count = sum(log.lines or 0 for log in view.coverage_of(task.node) if log.path == line.path)
    if line_count > FEW or _may_have_ended_silently(view, task):
        return False
    due = task.at.plus(_LONGEST_US / SECOND)
    of_daemon = view.events_of_program(task.node, task.program)
    return view.covered(task.node, task.at, due) or any(event.at and event.at >= due for event in of_daemon)


def _may_have_ended_silently(view: TimelineIndex, task: GuestRequest) -> bool:
    """Return whether the guest has stopped, or the worker has exited that would have logged the end of the task."""
    kinds = ("guest.cleanup", "service.worker", "service.daemon_stop")
    later = [event for _, event in view.events_between(task.node, task.at.us, FOREVER_US, *kinds)]
    vmid = task.guest.partition(":")[2]
    return any(event.program == task.program or event.fields.get("vmid") == vmid for event in later)
