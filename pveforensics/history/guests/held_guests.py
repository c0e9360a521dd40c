"""Decides whether a failed task kept down a guest that had been stopped for it."""

from collections.abc import Sequence

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.starts import starts_at_boot
from pveforensics.history.jobs.tasks import NodeTask
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.outages import PREPARATION_US
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import MOVING_TASKS, REPLACING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_WORK_BEFORE_START = MOVING_TASKS | REPLACING_TASKS | {"qmmove", "move_volume"}
_POWER_TASKS = STARTING_TASKS | STOPPING_TASKS


def has_kept_guest_down(view: TimelineIndex, task: NodeTask) -> bool:
    """Return whether a guest waited for a failed task: it was meant to run, or was started when the work was over."""
    failed = task.end or task.start
    if task.type not in _WORK_BEFORE_START or failed is None:
        return False
    earlier = requests_between(view, task.guest, failed.us - DAY, failed.us)
    later = requests_between(view, task.guest, failed.us + 1, failed.us + DAY)
    if any(retry.type == task.type and retry.has_succeeded and retry.at.us - failed.us < MINUTE for retry in later):
        return False  # Such a short delay is part of the work.
    last = next(filter(_has_switched, reversed(earlier)), None)
    if last and _was_stopped_for(view, task, last, failed):
        return True
    # A guest that was shut down from inside has no such task, but one that was only created has never served anybody.
    is_new = last is None and any(request.type.endswith(("create", "restore")) for request in earlier[:-1])
    return not is_new and _is_started_after_work(task.type, failed, later)


def has_waited_for_storage(view: TimelineIndex, task: NodeTask, storage: str) -> bool:
    """Return whether a task missed a storage with disks of its guest, between a stop and a start of that guest.

    Any start at that time would have failed in the same way.
    """
    failed = task.end or task.start
    if failed is None or not storage or task.type in STARTING_TASKS:
        return False
    earlier = requests_between(view, task.guest, failed.us - PREPARATION_US, failed.us)
    later = requests_between(view, task.guest, failed.us + 1, failed.us + PREPARATION_US)
    last, following = (next(filter(_has_switched, requests), None) for requests in (reversed(earlier), later))
    if last is None or following is None or last.type not in STOPPING_TASKS or following.type not in STARTING_TASKS:
        return False
    guest = setup_of(view).guest(task.guest, failed).value
    return guest is not None and storage in guest.storages


def _has_switched(request: GuestRequest) -> bool:
    return request.type in _POWER_TASKS and request.has_succeeded


def _was_stopped_for(view: TimelineIndex, task: NodeTask, last: GuestRequest, failed: Instant) -> bool:
    """Return whether a guest that is meant to run had been stopped shortly before a task failed."""
    if last.type not in STOPPING_TASKS or failed.us - last.at.us > PREPARATION_US:
        return False
    is_managed = setup_of(view).ha_resource(task.guest, last.at).value is not None
    return is_managed or bool(starts_at_boot(view, task.guest, task.node, last.at))


def _is_started_after_work(work: str, failed: Instant, later: Sequence[GuestRequest]) -> bool:
    """Return whether a start soon followed the last attempt. The migration of a running guest has one before its end."""
    over_us = failed.us
    for request in later:
        if _has_switched(request):
            return request.type in STARTING_TASKS and 0 <= request.at.us - over_us <= PREPARATION_US
        if request.type == work:
            over_us = request.end.us - SECOND if request.end else failed.us + DAY
    return False
