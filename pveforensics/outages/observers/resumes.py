"""The pauses that nobody asked for. QEMU does not log them, so only the task that resumed the VM remains.

A resume also succeeds for a running VM. It therefore shows a pause only if a second sign agrees.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_requests import guest_requests, requests_between
from pveforensics.history.guests.paused_guests import paused_guests
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.resumed_writers import (
    PAUSE_TASKS,
    REPAIR_S,
    exhausted_storages,
    storages_maybe_full,
    storages_of_resumed,
)
from pveforensics.history.storage.sampled_storages import Exhaustion
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import Quantity
from pveforensics.model import Interval, cite_sample
from pveforensics.model.actions import AUTOMATIC_ACTORS
from pveforensics.model.dependencies import Defect, DefectKind
from pveforensics.model.outages import Effect, Observation
from pveforensics.outages.observers.pauses import of_pause_task
from pveforensics.outages.observers.samples import of_full_storage
from pveforensics.outages.observers.states import is_fault_of_pool
from pveforensics.timebase import SECOND, Meaning

_PAUSING_TASKS = ("qmigrate", "qmmove", "qmpause", "qmrollback", "qmsnapshot", "qmsuspend", "vzdump")
"""These pause a VM themselves, so people and scripts resume it afterward as a precaution."""
_DOUBLE_CLICK_S = 5
_SHORTEST_IDLE_S = 600
"""A desktop system in a VM goes back to sleep only after it has been idle for this long, and then needs a resume too."""


class _ResumeSeries(NamedTuple):
    """The resumes of one VM in close succession. `previous` is the start, pause or resume before them."""

    previous: GuestRequest | None
    resumes: list[GuestRequest]

    @property
    def since_us(self) -> int:
        """The earliest time at which another task or a fault can be part of it."""
        return self.resumes[0].at.us - REPAIR_S * SECOND

    @property
    def ran_us(self) -> int:
        """When a task last left the VM running, or 0."""
        return self.previous.at.us if self.previous else 0


class _ShownPause(NamedTuple):
    """A pause that has its own second sign, and the resume that ended it."""

    pause: Observation
    resume: GuestRequest


def observe_resumes(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each pause that a resume ended, or tried to end."""
    relevant = (task for task in guest_requests(view) if task.type in PAUSE_TASKS and task.has_succeeded)
    unmeasured: list[_ResumeSeries] = []
    for tasks in group_by_key((task.guest, task) for task in relevant).values():
        measured = set()
        for previous, task, following in zip((None, *tasks), tasks, (*tasks[1:], None), strict=False):
            if task.type != "qmresume" or (previous is not None and previous.type == "qmpause"):
                continue
            if seen := list(_on_full_storage(view, intervals, previous, task, following)):
                measured.add(task.at)
                yield from seen
        unmeasured += (repair for repair in _repairs(tasks) if measured.isdisjoint(each.at for each in repair.resumes))
    yield from _from_logs(view, intervals, unmeasured)


def _repairs(tasks: Sequence[GuestRequest]) -> list[_ResumeSeries]:
    """Return the resumes among the tasks of a VM, without those that end a requested pause or belong to another task."""
    repairs: list[_ResumeSeries] = []
    for previous, task in zip((None, *tasks), tasks, strict=False):
        if task.type != "qmresume" or task.parent:
            continue
        if repairs and repairs[-1].resumes[-1] is previous and task.at.seconds_since(previous.at) < REPAIR_S:
            repairs[-1].resumes.append(task)
        else:
            repairs.append(_ResumeSeries(previous, [task]))
    return [repair for repair in repairs if repair.previous is None or repair.previous.type != "qmpause"]


def _from_logs(
    view: TimelineIndex, intervals: Sequence[Interval], repairs: Sequence[_ResumeSeries]
) -> Iterator[Observation]:
    """Yield the pauses that no sample of a storage explains. Their first sign is only a bound."""
    exhaustions = [state for state in intervals if _lacks_space(state)] if repairs else []
    shown: list[_ShownPause] = []
    doubtful: list[_ResumeSeries] = []
    for repair in repairs:
        is_routine = _is_routine(view, repair)
        pause = _pause_on_logged_storage(view, exhaustions, repair)
        if pause is None and not is_routine:
            pause = _pause_at_futile_task(view, repair)
        if pause:
            shown.append(_ShownPause(pause, repair.resumes[-1]))
            yield from _until_last_resume(view, pause, repair)
        elif not is_routine:
            doubtful.append(repair)
    others = TimeSequence(shown, lambda other: other.resume.at)
    for repair in doubtful:
        if pause := _pause_beside_other_vm(view, others, repair):
            yield from _until_last_resume(view, pause, repair)


def _until_last_resume(view: TimelineIndex, pause: Observation, repair: _ResumeSeries) -> Iterator[Observation]:
    last = repair.resumes[-1]
    yield replace(pause, until_us=last.at.us - last.at.error_us - 1)
    if last.guest not in paused_guests(view):
        yield of_pause_task(last, None)


def _likely_pause(task: GuestRequest, sign: str) -> Observation:
    """Return a pause that had begun by the time of a task."""
    pause = of_pause_task(task, Effect.PAUSED)
    return replace(pause, at=task.at.meant_as(Meaning.DETECTED), actor="", condition=sign, is_inferred=True)


def _is_routine(view: TimelineIndex, repair: _ResumeSeries) -> bool:
    """Return whether a job resumed the VM, or somebody did so after a snapshot, a backup or a migration."""
    first, last = repair.resumes[0], repair.resumes[-1]
    if all(resume.requester in AUTOMATIC_ACTORS for resume in repair.resumes):
        return True
    earlier = requests_between(view, first.guest, repair.ran_us, last.at.us)
    if any(task.type in _PAUSING_TASKS and (task.end or task.at).us >= repair.since_us for task in earlier):
        return True
    # The task of a backup job names no guest.
    kinds = ("backup.guest_start", "backup.guest_end", "backup.guest_failed")
    backups = view.events_between(first.node, repair.since_us, last.at.us, *kinds)
    return any(f"vm:{line.fields['vmid']}" == first.guest for _, line in backups)


def _lacks_space(state: Interval) -> bool:
    is_full_pool = is_fault_of_pool(state) and state.fields["how"] in ("full", "metadata")
    return is_full_pool or state.qualified_state in ("storage.full", "filesystem.full")


def _pause_on_logged_storage(
    view: TimelineIndex, exhaustions: Sequence[Interval], repair: _ResumeSeries
) -> Observation | None:
    """Return the pause of a VM whose storage was logged as full since it last ran, and until about its resume."""
    resume = repair.resumes[0]
    for full in exhaustions:
        if full.node != resume.node or full.start is None or full.start > repair.resumes[-1].at:
            continue
        if full.end is not None and full.end.us < max(repair.ran_us, repair.since_us):
            continue
        for storage in sorted(storages_of_resumed(view, resume).intersection(full.fields.get("ids", "").split())):
            defect = Defect(DefectKind.FULL, actual=storage, evidence=full.evidence[:1])
            pause = replace(_likely_pause(resume, ""), defect=defect)
            # Only a pool reports the moment at which it fills up.
            if is_fault_of_pool(full) and repair.ran_us < full.start.us < resume.at.us:
                return replace(pause, at=full.start.meant_as(Meaning.LAST_LINE), evidence=full.evidence[:1])
            return pause
    return None


def _pause_at_futile_task(view: TimelineIndex, repair: _ResumeSeries) -> Observation | None:
    """Return the pause of a VM that needed a second resume, or that somebody took for stopped and tried to start.

    By default, QEMU pauses a VM only for a lack of space. One that pauses again at once likely still lacks it.
    """
    first, last = repair.resumes[0], repair.resumes[-1]
    tasks = requests_between(view, last.guest, max(repair.since_us, repair.ran_us), last.at.us)
    starts = (task for task in tasks if task.type == "qmstart" and task.requester not in AUTOMATIC_ACTORS)
    refused = [start for start in starts if start.status.endswith("already running")]
    gaps_s = [later.at.seconds_since(earlier.at) for earlier, later in pairwise(repair.resumes)]
    is_repeated = sum(gaps_s) > _DOUBLE_CLICK_S
    if not is_repeated and not refused:
        return None
    sign = min((first, *refused), key=lambda task: task.at)
    suspects = storages_maybe_full(view, first, sign.at)
    has_relapsed = any(_DOUBLE_CLICK_S < gap_s < _SHORTEST_IDLE_S for gap_s in gaps_s)
    defect = Defect(DefectKind.FULL, actual=" or ".join(suspects) if has_relapsed else "", similar=suspects)
    return replace(_likely_pause(sign, "repeated_resume" if is_repeated else "refused_start"), defect=defect)


def _pause_beside_other_vm(
    view: TimelineIndex, others: TimeSequence[_ShownPause], repair: _ResumeSeries
) -> Observation | None:
    """Return the pause of a VM that was resumed together with a paused one on the same storage."""
    resume = repair.resumes[0]
    own = storages_of_resumed(view, resume)
    for other in others.between(repair.since_us, resume.at.plus(REPAIR_S).us):
        is_since_last_run = repair.ran_us < other.pause.at.us < resume.at.us
        if is_since_last_run and not own.isdisjoint(storages_of_resumed(view, other.resume)):
            return replace(_likely_pause(resume, "other_vm"), at=other.pause.at)
    return None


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
        pause = replace(of_pause_task(resume, Effect.PAUSED), at=resume.at.meant_as(Meaning.DETECTED), defect=defect)
        yield from of_full_storage(view, full.last.subject, full.last.at, ())
        if (logged := _find_logged_exhaustion(intervals, full, previous)) and logged.start:
            yield replace(pause, at=logged.start.meant_as(Meaning.LAST_LINE), evidence=logged.evidence[:1])
        elif full.last_free:
            lines = (cite_sample(full.last_free, Quantity.DISK_USED),)
            yield replace(pause, at=full.last_free.at.meant_as(Meaning.LAST_LINE), evidence=lines)
        yield pause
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
            yield of_pause_task(resume, None)
        return
    is_next_attempt = following.type != "qmpause" and following.at.seconds_since(resume.at) < REPAIR_S
    if not (is_still_full and is_next_attempt):
        yield of_pause_task(resume, None)
    elif following.type == "qmstart":
        yield of_pause_task(following, None)
