"""Recognizes the failed tasks that are no failure: invalid requests, and attempts that soon succeeded."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.start_at_boot import starts_at_boot
from pveforensics.history.jobs.tasks import PURPOSES, TASK_TABLE, NodeTask, tasks_of_node
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.rulepack.errors import look_up_error
from pveforensics.sources.task_types import CONSOLE_TASKS, STOPPING_TASKS
from pveforensics.timebase import DAY, MINUTE, Instant

_EXCERPT_S = 30 * 60
"""A complete log that extends this far before or after an error was not cut out for that error."""
_START_RETRY_US = 15 * MINUTE
"""If a start succeeds only later than this, its guest had an outage."""
_RESTART_RETRY_US = MINUTE
"""The same for a guest that is set to start at boot, and was running before."""


def mark_ordinary_work(view: TimelineIndex, task: NodeTask) -> NodeTask:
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
    if not {"*", task.type}.isdisjoint(TASK_TABLE["invalid_requests"].get(error_id, "").split()):
        return replace(task, details={**task.details, "ordinary": "refused"})
    retry = _successful_retry(view, task, failed_at)
    if retry is None or error_id in TASK_TABLE["retries"]["serious_errors"]:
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
    if successes is None or not (task.tid or task.type in TASK_TABLE["retries"]["types_without_id"]):
        return None
    is_start = PURPOSES.get(task.type) == "start"
    if is_start and not _was_off_on_purpose(view, task.node, successes, failed_at):
        return None
    last_us = failed_at.us + (_tolerated_delay_us(view, task, successes.last_until(failed_at.us)) if is_start else DAY)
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
