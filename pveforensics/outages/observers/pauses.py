"""The pauses of VMs that were resumed. QEMU does not log when it pauses a VM, or why."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_requests import guest_requests
from pveforensics.history.guests.paused_guests import paused_guests
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.resumed_writers import (
    PAUSE_TASKS,
    REPAIR_S,
    exhausted_storages,
    find_resume_by_monitor,
)
from pveforensics.history.storage.sampled_storages import Exhaustion
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import Quantity
from pveforensics.model import Interval, cite_sample
from pveforensics.model.dependencies import Defect, DefectKind
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages.observers.samples import of_full_storage
from pveforensics.outages.observers.states import is_fault_of_pool
from pveforensics.timebase import Meaning


def observe_pauses(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each pause that a task ended or tried to end.

    A task that resumes a running VM also succeeds, so a pause needs a second sign: its request, or a full storage.
    """
    relevant = (task for task in guest_requests(view) if task.type in PAUSE_TASKS and task.has_succeeded)
    for tasks in group_by_key((task.guest, task) for task in relevant).values():
        for previous, task, following in zip((None, *tasks), tasks, (*tasks[1:], None), strict=False):
            if task.type != "qmresume":
                continue
            if previous and previous.type == "qmpause":
                yield replace(_of_task(previous, Effect.PAUSED), is_message=True)  # Somebody asked for it.
                yield _of_task(task, None)
            else:
                yield from _on_full_storage(view, intervals, previous, task, following)


def _of_task(task: GuestRequest, effect: Effect | None) -> Observation:
    at = task.at if effect else task.end or task.at
    unpaused = Capability(Aspect.UNPAUSED, task.guest)
    # Both tasks can be logged in one second, and their order is already known.
    until_us = task.at.us - task.at.error_us - 1
    return Observation(unpaused, at, effect, task.evidence, until_us=until_us, node=task.node, actor=task.actor)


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
