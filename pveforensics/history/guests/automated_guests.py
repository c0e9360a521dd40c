"""Recognizes the guests that a script starts or stops, which are then off as intended."""

from itertools import pairwise, takewhile

from pveforensics.history.guests.guest_listings import guests_listed_as_running
from pveforensics.history.guests.guest_requests import GuestRequest, guest_requests, requests_between
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_COMMANDS = ("qm", "pct", "pvesh")
_SCHEDULE_STEP_US = 5 * MINUTE
_JITTER_US = 10 * SECOND
_LONGEST_SCHEDULE_US = 8 * DAY
_COMPARED_TASKS = 4


def is_scheduled_run(view: TimelineIndex, guest: str, ended: Instant) -> bool:
    """Return whether a run that ended by itself was a job: commands start the guest on a schedule, and nothing stops it."""
    tasks = requests_between(view, guest, ended.us - _LONGEST_SCHEDULE_US, ended.us)[-_COMPARED_TASKS:]
    since_last_stop = takewhile(lambda task: task.type not in STOPPING_TASKS, reversed(tasks))
    starts = [task.at.us for task in since_last_stop if _is_successful_start(task) and task.program in _COMMANDS]
    intervals_us = (later - earlier for later, earlier in pairwise(starts))
    return any(_fits_schedule(interval_us) and ended.us - starts[0] < interval_us for interval_us in intervals_us)


def _fits_schedule(interval_us: int) -> bool:
    steps, offset_us = divmod(interval_us + _JITTER_US, _SCHEDULE_STEP_US)
    return steps > 0 and offset_us <= 2 * _JITTER_US


def is_swapped_out(view: TimelineIndex, guest: str, node: str) -> bool:
    """Return whether the hook script of a guest that is running now stopped this one, as to take over its GPU."""
    stop = _last_power_tasks(view).get(guest)
    if stop is None or stop.program not in _COMMANDS:
        return False
    starts = (start for start in _starts_with_hooks(view) if start.node == node)
    return any(start.end and start.at <= stop.at <= start.end for start in starts)


def _is_successful_start(task: GuestRequest) -> bool:
    return task.type in STARTING_TASKS and task.has_succeeded


@remembered
def _last_power_tasks(view: TimelineIndex) -> dict[str, GuestRequest]:
    types = STARTING_TASKS | STOPPING_TASKS
    return {task.guest: task for task in guest_requests(view) if task.type in types}


@remembered
def _starts_with_hooks(view: TimelineIndex) -> list[GuestRequest]:
    """Return the last start of each running guest that has a hook script."""
    running = guests_listed_as_running(view)
    starts = (task for sid, task in _last_power_tasks(view).items() if sid in running and _is_successful_start(task))
    return [start for start in starts if setup_of(view).option(start.guest, "hookscript", start.at).value]
