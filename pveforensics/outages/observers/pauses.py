"""The pauses of guests that have ended. QEMU does not log when it pauses a VM, or why."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_requests import guest_requests
from pveforensics.history.guests.listed_changes import may_be_of_backup
from pveforensics.history.guests.paused_guests import paused_guests
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.resumed_writers import (
    PAUSE_TASKS,
    REPAIR_S,
    exhausted_storages,
    find_resume_by_monitor,
)
from pveforensics.history.storage.sampled_storages import Exhaustion
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import Quantity
from pveforensics.model import Interval, cite_sample
from pveforensics.model.dependencies import Defect, DefectKind
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages.observers.samples import of_full_storage
from pveforensics.outages.observers.states import is_fault_of_pool
from pveforensics.sources.task_types import noun_of_task
from pveforensics.timebase import Meaning

_SHORTEST_PAUSE_S = 5
"""A backup log has whole seconds and does not date its steps, so it cannot place a shorter pause."""
_OPERATIONS_WITHOUT_GUEST = (noun_of_task("qmstop"), noun_of_task("qmsuspend"))
"""A stop and a hibernation need no help from the guest, so they also succeed while it is paused."""


def observe_pauses(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each pause that a backup, a task or a stop ended, or that a task tried to end.

    A task that resumes a running VM also succeeds, so a pause needs a second sign: its request, or a full storage.
    """
    yield from _for_backups(view)
    relevant = (task for task in guest_requests(view) if task.type in PAUSE_TASKS and task.has_succeeded)
    downtimes = group_by_key((down.guest, down) for down in intervals if down.state == "down")
    for guest, tasks in group_by_key((task.guest, task) for task in relevant).items():
        stops = TimeSequence(downtimes[guest], lambda down: down.start)
        for previous, task, following in zip((None, *tasks), tasks, (*tasks[1:], None), strict=False):
            is_after_pause = previous is not None and previous.type == "qmpause"
            if task.type == "qmpause" and not may_be_of_backup(view, task):
                yield from _on_request(view, task, following, stops.first_from(task.at.us))
            elif task.type == "qmresume" and not is_after_pause:
                yield from _on_full_storage(view, intervals, previous, task, following)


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
    begun = replace(_of_task(pause, Effect.PAUSED), is_message=True)
    if stop and stop.start and (following is None or stop.start <= following.at):
        if _is_forced(stop) and view.covered(pause.node, pause.at, stop.start):
            yield begun
            yield Observation(begun.capability, stop.start, None, stop.evidence[:1], node=pause.node)
    elif following and (following.type == "qmresume" or may_be_of_backup(view, following)):
        yield begun
        yield _of_task(following, None)


def _is_forced(stop: Interval) -> bool:
    """Return whether a VM ended without its own doing. One that shuts down was continued before, as in its monitor."""
    return stop.is_unplanned or stop.fields.get("operation") in _OPERATIONS_WITHOUT_GUEST


def _of_task(task: GuestRequest, effect: Effect | None) -> Observation:
    at = task.at if effect else task.end or task.at
    unpaused = Capability(Aspect.UNPAUSED, task.guest)
    # Both tasks can be logged in one second, and their order is already known.
    until_us = task.at.us - task.at.error_us - 1
    return Observation(unpaused, at, effect, task.evidence, until_us=until_us, node=task.node, actor=task.requester)


def _on_full_storage(
    view: TimelineIndex,
    intervals: Sequence[Interval],
    previous: GuestRequest | None,
    resume: GuestRequest,
    following: GuestRequest | None,
) -> Iterator[Observation]:
    """Yield the pause before a resume, if a storage of the VM had filled up, and whether that resume helped."""
    for storage, full in exhausted_storages(view, resume, previous.at if previous else None, resume.at):
        defect = Defect(DefectKind.FULL, actual=storage, evidence=(cite_sample(full.first, Quantity.DISK_USED),))
        pause = replace(_of_task(resume, Effect.PAUSED), at=resume.at.meant_as(Meaning.DETECTED), defect=defect)
        yield from of_full_storage(view, full.last.subject, full.last.at, ())
        if (logged := _find_logged_exhaustion(intervals, full, previous)) and logged.start:
            yield replace(pause, at=logged.start.meant_as(Meaning.LAST_LINE), evidence=logged.evidence[:1])
        elif full.last_free:
            lines = (cite_sample(full.last_free, Quantity.DISK_USED),)
            yield replace(pause, at=full.last_free.at.meant_as(Meaning.LAST_LINE), evidence=lines)
        yield pause
        if command := find_resume_by_monitor(view, resume):
            cited = (*resume.evidence, *command.evidence)
            yield Observation(pause.capability, command.at, None, cited, node=resume.node, actor=command.user)
        else:
            yield from _end_of_pause(view, resume, following, is_still_full=full.persists)
        return


def _find_logged_exhaustion(
    intervals: Sequence[Interval], full: Exhaustion, previous: GuestRequest | None
) -> Interval | None:
    """Return the kernel's report of the full thin pool. It is more exact than the samples, which are averages."""
    storage, sampled = full.first.subject, full.first.at
    for fault in intervals:
        if fault.node != storage.node or fault.fields.get("how") != "full" or not is_fault_of_pool(fault):
            continue
        covers_sample = fault.start is not None and fault.start <= sampled <= (fault.end or sampled)
        if covers_sample and storage.name in fault.fields["ids"].split():
            return None if previous and fault.start and fault.start < previous.at else fault
    return None


def _end_of_pause(
    view: TimelineIndex, resume: GuestRequest, following: GuestRequest | None, *, is_still_full: bool
) -> Iterator[Observation]:
    """Yield the task after which a VM kept running. On a storage that is still full, it pauses again at once."""
    if following is None:
        if resume.guest not in paused_guests(view):
            yield _of_task(resume, None)
        return
    is_next_attempt = following.type != "qmpause" and following.at.seconds_since(resume.at) < REPAIR_S
    if not (is_still_full and is_next_attempt):
        yield _of_task(resume, None)
    elif following.type == "qmstart":
        yield _of_task(following, None)
