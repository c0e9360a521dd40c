"""Decides whether a task without a recorded end can still be running."""

from pveforensics.history.jobs.tasks import NodeTask, tasks_of_node, when_overtaken
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant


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
