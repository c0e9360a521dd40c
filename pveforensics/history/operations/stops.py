"""Finds the operation that took a guest down. A request explains only its own effect."""

from collections.abc import Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.history.actions.commands import logged_commands
from pveforensics.history.guests.guest_changes import ORDER_HOLDS_US, SAME_END_US
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.operations.decide import all_operations
from pveforensics.history.operations.record import GuestRequest, TaskOutcome
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import CRON_JOB, Verb
from pveforensics.sources.task_types import MOVING_TASKS, STARTING_TASKS, TaskEffect
from pveforensics.timebase import FOREVER_US, SECOND, Instant

_DIRECT_EFFECTS = (TaskEffect.STOPS, TaskEffect.REBOOTS, TaskEffect.HIBERNATES)
"""Other tasks, such as a rollback, stop their guest only if it is still running."""


def stop_request_at(view: TimelineIndex, guest: str, at: Instant) -> GuestRequest | None:
    """Return the task that explains why a guest went down at a time."""
    return max(_stop_requests(view, guest).around(at), key=lambda task: _precedence(task, at), default=None)


def _precedence(task: GuestRequest, stopped: Instant) -> tuple[bool, bool, bool, int]:
    """Rank the tasks that can have stopped a guest. The last one decides only if the outcomes do not."""
    is_direct = task.definition.effect in _DIRECT_EFFECTS
    return task.at.us <= stopped.us, not task.has_failed, is_direct, task.at.us


@remembered
def _stop_requests(view: TimelineIndex, guest: str) -> SpanIndex[GuestRequest]:
    tasks = requests_between(view, guest, 0, FOREVER_US)
    starts = [task.at for task in tasks if task.type in STARTING_TASKS and not task.has_failed]
    processes = [at for at, _ in view.events_of_all_with("vmid", guest.partition(":")[2], "task.vm_started")]
    # A reset keeps the process, but its guest boots again and forgets a shutdown that was under way.
    resets = [task.at for task in tasks if task.effect is TaskEffect.RESETS]
    returns = SortedTimes.build((*starts, *processes, *resets, *_shutdowns_without_tasks(view).get(guest, ())))
    delegated = {id(task.parent) for task in tasks if task.definition.downtime}
    stops = (task for task in tasks if _can_stop_guest(task) and id(task) not in delegated)
    return SpanIndex(stops, lambda task: _period_of_effect(task, returns))


@remembered
def _shutdowns_without_tasks(view: TimelineIndex) -> Mapping[str, Sequence[Instant]]:
    """Return when somebody shut each guest down from inside or through its agent, which supersedes earlier requests."""
    with_tasks = {id(task.command) for task in all_operations(view)}
    typed = (command for command in logged_commands(view) if command.actor != CRON_JOB)
    shutdowns = (command for command in typed if command.verb is Verb.SHUT_DOWN and id(command) not in with_tasks)
    return group_by_key((command.guest, command.at) for command in shutdowns)


def _can_stop_guest(task: GuestRequest) -> bool:
    # A migration that fails stops only the unused process on its target.
    is_on_target = task.parent is not None and task.parent.type in MOVING_TASKS
    return bool(task.definition.downtime) and task.effect is not TaskEffect.NONE and not is_on_target


def _period_of_effect(task: GuestRequest, returns: SortedTimes) -> Span:
    """Return when the end of a guest's process can be the work of a task. The next start begins another process."""
    ended_us = max(task.at.us, (task.end or task.at).us) + SECOND
    last_us = ended_us + _aftermath_us(task)
    if back := returns.after(task.at.us):
        last_us = min(last_us, max(ended_us, back.us))
    return task.at.us - SECOND, last_us


def _aftermath_us(task: GuestRequest) -> int:
    """Return how long after the end of a task its stop can still be logged."""
    if task.outcome is TaskOutcome.UNKNOWN:
        return ORDER_HOLDS_US["stop"]
    if task.has_succeeded:
        return 0 if task.definition.restarts else ORDER_HOLDS_US["stop"]
    # A guest goes on with its shutdown after the task has given up.
    has_given_up = task.outcome is not TaskOutcome.FAILED and task.definition.effect in _DIRECT_EFFECTS
    return ORDER_HOLDS_US["stop"] if has_given_up else SAME_END_US
