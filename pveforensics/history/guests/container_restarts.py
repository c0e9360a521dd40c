"""The starts of containers that have no task of their own.

A reboot, a backup in stop mode and a failed migration start the unit of their container as their last step. So does a
reboot from inside. systemd logs `Started` before the container is set up, so that line alone does not show it running
(pve-container:src/pve-container@.service).
"""

from collections.abc import Iterator
from itertools import zip_longest

from msgspec import Struct

from pveforensics.history.guests.backup_processes import BACKUP_LINES, mode_of_backup
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.sources.task_types import NO_FAILURE
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

START_TAKES_US = 5 * MINUTE
_EXIT_FOLLOWS_US = 15 * SECOND
"""The unit of a container that could not be set up has exited within this time."""


class ContainerRestart(Struct, frozen=True):
    """An attempt to start a container, dated by when it was over."""

    at: Instant
    has_worked: bool
    evidence: tuple[Evidence, ...]


@remembered
def restarts_of(view: TimelineIndex, node: str, guest: str) -> TimeSequence[ContainerRestart]:
    """Return the attempts to start a container on a node without a start task, in order of time."""
    restarts = (*_reboots(view, node, guest), *_starts_of_unit(view, node, guest))
    return TimeSequence(sorted(restarts, key=lambda restart: restart.at.us), lambda restart: restart.at)


def task_under_way(view: TimelineIndex, node: str, guest: str, task_type: str, at: Instant) -> GuestRequest | None:
    """Return the task of a type that was running at a time. A task list rounds its end down to the second."""
    task = _tasks_of_type(view, node, guest, task_type).last_until(at.us)
    if task is None:
        return None
    until_us = task.end.us + SECOND if task.end else task.at.us + START_TAKES_US
    return task if at.us <= until_us else None


def has_unit_ended(view: TimelineIndex, node: str, guest: str, since: Instant, until: Instant) -> bool:
    """Return whether the unit of a container ended in a period."""
    return _times_of_unit(view, node, guest, "noise.unit_done").any_between(since.us, until.us + SECOND)


def _reboots(view: TimelineIndex, node: str, guest: str) -> Iterator[ContainerRestart]:
    """Yield the result of each reboot that got as far as stopping its container."""
    for reboot in _tasks_of_type(view, node, guest, "vzreboot").between(0, FOREVER_US):
        if reboot.end and _has_clear_result(reboot) and has_unit_ended(view, node, guest, reboot.at, reboot.end):
            yield ContainerRestart(reboot.end, reboot.has_succeeded, reboot.result_lines)


def _has_clear_result(task: GuestRequest) -> bool:
    """Return whether a task succeeded or failed. Once systemd has a start, an abort no longer stops it."""
    return task.has_succeeded or (bool(task.status) and not task.status.startswith(NO_FAILURE))


def _starts_of_unit(view: TimelineIndex, node: str, guest: str) -> Iterator[ContainerRestart]:
    """Yield the starts of a unit of which no task has the result. Such a start worked unless the unit failed."""
    starts = view.events_with(node, "unit", _unit_of(guest), "service.started")
    failures = _times_of_unit(view, node, guest, "service.exited", "service.failed")
    for (began, start), following in zip_longest(starts, starts[1:]):
        if _is_decided_by_task(view, node, guest, began):
            continue
        over = _end_of_operation(view, node, guest, began) or began
        until_us = min(over.us + _EXIT_FOLLOWS_US, following[0].us if following else FOREVER_US)
        yield ContainerRestart(over, not failures.any_between(began.us, until_us), start.evidence[:1])


def _is_decided_by_task(view: TimelineIndex, node: str, guest: str, began: Instant) -> bool:
    start = task_under_way(view, node, guest, "vzstart", began)
    # A bulk start logs no end, but it was over once its container had stopped again.
    if start and (start.end or not has_unit_ended(view, node, guest, start.at, began.plus(-1))):
        return True
    reboot = task_under_way(view, node, guest, "vzreboot", began)
    return reboot is not None and _has_clear_result(reboot)


def _end_of_operation(view: TimelineIndex, node: str, guest: str, began: Instant) -> Instant | None:
    """Return the end of the migration or backup that began a start. Like a start task, both wait until it is done."""
    migration = task_under_way(view, node, guest, "vzmigrate", began)
    result = result_of_backup(view, node, guest, began)
    ends = (migration.end if migration else None, result.at if result else None)
    return next((end for end in ends if end and 0 <= end.us - began.us <= START_TAKES_US), None)


def result_of_backup(view: TimelineIndex, node: str, guest: str, at: Instant) -> Event | None:
    """Return the closing line of the backup of a guest that was running at a time."""
    lines = _backup_lines(view, node, guest)
    before, after = lines.last_until(at.us - 1), lines.first_from(at.us)
    if before is None or after is None:
        return None
    is_running = before.kind == "backup.guest_start" and after.kind != "backup.guest_start"
    return after if is_running else None


def is_stop_of_unfinished_backup(view: TimelineIndex, node: str, guest: str, at: Instant) -> bool:
    """Return whether a backup in stop mode, whose result is not logged, ended the unit of a container at a time."""
    last = _backup_lines(view, node, guest).last_until(FOREVER_US)
    if last is None or last.at is None or last.kind != "backup.guest_start" or not guest.startswith("ct:"):
        return False
    is_in_this_boot = last.at <= at and view.starts_of_boots(node).after(last.at.us) is None
    # A backup stops its container once. One that was killed logs no result, and does not explain any later end.
    is_first_end = not has_unit_ended(view, node, guest, last.at, at.plus(-2))
    return is_in_this_boot and is_first_end and mode_of_backup(view, node, guest, at) == "stop"


@remembered
def _backup_lines(view: TimelineIndex, node: str, guest: str) -> TimeSequence[Event]:
    """Return the lines of the system log on the backups of a guest. Those of a task log all have the time of its start."""
    lines = view.events_with(node, "vmid", guest.partition(":")[2], *BACKUP_LINES)
    return TimeSequence((line for at, line in lines if at.error_us < MINUTE), lambda line: line.at)


@remembered
def _tasks_of_type(view: TimelineIndex, node: str, guest: str, task_type: str) -> TimeSequence[GuestRequest]:
    tasks = requests_between(view, guest, 0, FOREVER_US)
    return TimeSequence((task for task in tasks if (task.type, task.node) == (task_type, node)), lambda task: task.at)


@remembered
def _times_of_unit(view: TimelineIndex, node: str, guest: str, *kinds: str) -> SortedTimes:
    return SortedTimes.build(at for at, _ in view.events_with(node, "unit", f"{_unit_of(guest)}.service", *kinds))


def _unit_of(guest: str) -> str:
    return f"pve-container@{guest.partition(':')[2]}"
