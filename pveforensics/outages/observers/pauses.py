"""The pauses of guests that a user or a backup asked for."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_requests import guest_requests
from pveforensics.history.guests.listed_changes import may_be_of_backup
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.resumed_writers import (
    PAUSE_TASKS,
)
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.sources.task_types import noun_of_task

_SHORTEST_PAUSE_S = 5
"""A backup log has whole seconds and does not date its steps, so it cannot place a shorter pause."""
_OPERATIONS_WITHOUT_GUEST = (noun_of_task("qmstop"), noun_of_task("qmsuspend"))
"""A stop and a hibernation need no help from the guest, so they also succeed while it is paused."""


def observe_pauses(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each requested pause that a backup, a task or a stop ended."""
    yield from _for_backups(view)
    relevant = (task for task in guest_requests(view) if task.type in PAUSE_TASKS and task.has_succeeded)
    downtimes = group_by_key((down.guest, down) for down in intervals if down.state == "down")
    for guest, tasks in group_by_key((task.guest, task) for task in relevant).items():
        stops = TimeSequence(downtimes[guest], lambda down: down.start)
        for task, following in zip(tasks, (*tasks[1:], None), strict=True):
            if task.type == "qmpause" and not may_be_of_backup(view, task):
                yield from _on_request(view, task, following, stops.first_from(task.at.us))


def _for_backups(view: TimelineIndex) -> Iterator[Observation]:
    """Yield the pauses for backups in suspend mode, of which only the task log has the length.

    Such a backup continues a VM without a task once the copy has begun. Its `qm resume` at the end changes nothing
    (qemu-server:src/PVE/VZDump/QemuServer.pm).
    """
    for dump in view.dumps("backup_pauses"):
        for row in dump.rows:
            began = row_time(view, dump.node, row["at"])
            paused_s = int(row["paused_s"])
            if began is None or paused_s < _SHORTEST_PAUSE_S:
                continue
            start = began.plus(int(row["after_s"]))
            unpaused = Capability(Aspect.UNPAUSED, name_guest(view, row["vmid"]))
            resume = Observation(unpaused, start.plus(paused_s), None, lines_of_rows(dump, row), node=dump.node)
            yield replace(resume, at=start, effect=Effect.PAUSED, is_message=True, condition="backup")
            yield resume


def _on_request(
    view: TimelineIndex, pause: GuestRequest, following: GuestRequest | None, stop: Interval | None
) -> Iterator[Observation]:
    """Yield a pause that somebody asked for, if the logs show the stop or the task that ended it."""
    begun = replace(of_pause_task(pause, Effect.PAUSED), is_message=True)
    if stop and stop.start and (following is None or stop.start <= following.at):
        if _is_forced(stop) and view.covered(pause.node, pause.at, stop.start):
            yield begun
            yield Observation(begun.capability, stop.start, None, stop.evidence[:1], node=pause.node)
    elif following and (following.type == "qmresume" or may_be_of_backup(view, following)):
        yield begun
        yield of_pause_task(following, None)


def _is_forced(stop: Interval) -> bool:
    """Return whether a VM ended without its own doing. One that shuts down was continued before, as in its monitor."""
    return stop.is_unplanned or stop.fields.get("operation") in _OPERATIONS_WITHOUT_GUEST


def of_pause_task(task: GuestRequest, effect: Effect | None) -> Observation:
    """Return the beginning of a task as a pause, or else its end as the end of one."""
    at = task.at if effect else task.end or task.at
    unpaused = Capability(Aspect.UNPAUSED, task.guest)
    # Both tasks can be logged in one second, and their order is already known.
    until_us = task.at.us - task.at.error_us - 1
    lines = (*task.result_lines, *task.evidence)
    return Observation(unpaused, at, effect, lines, until_us=until_us, node=task.node, actor=task.requester)
