"""Adds the starts and ends of guests that no single line states."""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Mapping, Sequence
from itertools import zip_longest

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import is_stopping
from pveforensics.history.guests.bridges import first_forwarding
from pveforensics.history.guests.container_restarts import (
    START_TAKES_US,
    is_stop_of_unfinished_backup,
    restarts_of,
    task_under_way,
)
from pveforensics.history.guests.guest_changes import (
    DEACTIVATED,
    ORDER_HOLDS_US,
    PROCESS_ENDED,
    SAME_END_US,
    STOPS,
    GuestChange,
    GuestChangeKind,
    guest_changes,
)
from pveforensics.history.guests.guest_listings import listed_as_stopped
from pveforensics.history.guests.guest_requests import guest_requests, is_stop_for_unlogged_reboot, requests_between
from pveforensics.history.guests.listed_changes import with_listed_changes
from pveforensics.history.guests.starts import autostarts_after, last_autostart
from pveforensics.history.guests.unlogged_starts import stops_in_broken_shutdowns
from pveforensics.history.nodes.boot_ends import FINAL
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.operations.stops import stop_request_at
from pveforensics.index.by_node import sort_times_by_name
from pveforensics.index.process_owners import OWNER
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Event, Evidence
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US, HOUR, SECOND, Instant, Meaning

_PROMPT_CLEANUP_US = 2 * SECOND
_STATED_ENDS = (GuestChangeKind.ENDED, GuestChangeKind.STOPPED, GuestChangeKind.KILLED, GuestChangeKind.MOVED)
_SIGNS_OF_PROCESS = (*_STATED_ENDS, GuestChangeKind.STARTED, GuestChangeKind.UNIT_ENDED, GuestChangeKind.SEEN)

_OOM_KINDS = ("host.oom_detail", "oom_kill", "service.oom_killed")
_CRASH_KINDS = ("process.segfault", "process.trap")
_SCOPE = LazyPattern(r"(?:^|/)(?P<vmid>[1-9]\d{2,8})\.scope$", re.ASCII)
_QEMU = LazyPattern(r"kvm|qemu-system-\w*|CPU \d+/KVM", re.ASCII)
_CLEANUP_FOLLOWS_US = 15 * SECOND
_SAME_KILL_US = 5 * SECOND


def with_implied_changes(view: TimelineIndex, logged: Sequence[GuestChange]) -> list[GuestChange]:
    """Return the changes by time, with the starts at boot and the ends that only systemd or a task list recorded."""
    starts = (*_starts_at_boot(view, logged), *_restarts_of_containers(view, logged))
    changes = sorted((*_cite_ends_of_units(logged), *starts), key=lambda change: change.at.us)
    ends = (*_ends_of_units(view, changes), *_stops_after_end_of_log(view, changes))
    changes = sorted((*_backdate_late_cleanups(changes), *ends), key=lambda change: change.at.us)
    changes = with_listed_changes(view, changes)
    stops = (*_stops_with_node(view, changes), *stops_in_broken_shutdowns(view, changes))
    return sorted((*changes, *stops), key=lambda change: change.at.us)


def _stops_with_node(view: TimelineIndex, changes: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield the stop of each guest that a shutdown did not get to, as when it hung. No guest outlives its node."""
    telling = (change for change in changes if change.what not in (GuestChangeKind.ORDER, GuestChangeKind.SEEN))
    for own in group_by_key((change.guest, change) for change in telling).values():
        for start, later in zip_longest(own, own[1:]):
            boot = view.boot_at(start.node, start.at) if start.what is GuestChangeKind.STARTED else None
            if boot is None or boot.end is None or boot.manner is not BootManner.CLEAN:
                continue
            if (later is None or boot.end < later.at) and _was_due_after_boot(view, start, boot.end, later):
                at = _end_of_shutdown(view, start.node, boot.end)
                yield GuestChange(at, start.guest, GuestChangeKind.STOPPED, start.node, evidence=boot.evidence[:1])


def _end_of_shutdown(view: TimelineIndex, node: str, last_line: Instant) -> Instant:
    """Return when a shutdown ended the remaining guests. Its log can break off long before, as when a disk has stalled."""
    is_complete = bool(view.events_between(node, last_line.us - SAME_END_US, last_line.us, *FINAL))
    return last_line if is_complete else last_line.meant_as(Meaning.LAST_LINE)


def _was_due_after_boot(view: TimelineIndex, start: GuestChange, boot_end: Instant, later: GuestChange | None) -> bool:
    """Return whether the node on which a guest had started also started it after its shutdown, or tried to."""
    is_started_again = later is not None and later.what is GuestChangeKind.STARTED and later.node == start.node
    if later and is_started_again and _is_start_with_node(view, later):
        return True
    is_logged_throughout = view.covered(start.node, start.at, boot_end)
    return is_logged_throughout and start.guest in autostarts_after(view, start.node, boot_end)


def _is_start_with_node(view: TimelineIndex, start: GuestChange) -> bool:
    """Return whether a guest started at boot. The scope of a VM is logged first, and names no requester."""
    boot = view.boot_at(start.node, start.at)
    is_early = boot is not None and boot.start is not None and start.at.us - boot.start.us <= START_TAKES_US
    return start.to == "boot" or (is_early and not start.to)


def _stops_after_end_of_log(view: TimelineIndex, changes: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield the stops for a reboot that only the task list recorded, for the guests that the node started again.

    A start on another node does not count, because the guest may have run unseen until a later failure.
    """
    starts = (change for change in changes if change.what is GuestChangeKind.STARTED)
    last_starts_us = {(start.guest, start.node): start.at.us for start in starts}
    for request in guest_requests(view):
        if request.end is None or not request.has_succeeded or not is_stop_for_unlogged_reboot(view, request):
            continue
        if last_starts_us.get((request.guest, request.node), 0) > request.end.us:
            yield GuestChange(
                request.end, request.guest, GuestChangeKind.STOPPED, request.node, evidence=request.result_lines
            )


def _cite_ends_of_units(changes: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield the changes, in which the end of a process first cites the line in which systemd deactivated its unit.

    The CPU time of that unit and the cleanup by qmeventd follow it, but a reader cannot see a stop in them.
    """
    deactivations: dict[tuple[str, str], GuestChange] = {}
    for change in changes:
        process = change.guest, change.node
        end = deactivations.pop(process, None)
        if change.what is GuestChangeKind.UNIT_ENDED and change.to == DEACTIVATED:
            deactivations[process] = change
            yield change
        elif end and change.what in PROCESS_ENDED and change.at.us - end.at.us <= SAME_END_US:
            deactivations[process] = end
            yield replace(change, evidence=(*end.evidence, *change.evidence))
        else:
            yield change


def _backdate_late_cleanups(changes: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield the changes, in which a cleanup that qmeventd began late has the time at which the guest's unit ended."""
    unit_ends: dict[tuple[str, str], GuestChange] = {}
    for change in changes:
        process = change.guest, change.node
        end = unit_ends.pop(process, change)
        delay_us = change.at.us - end.at.us
        if change.what is GuestChangeKind.UNIT_ENDED:
            # The CPU time of a unit is logged right after its end.
            unit_ends[process] = end if delay_us <= SECOND else change
        if change.what is GuestChangeKind.ENDED and _PROMPT_CLEANUP_US < delay_us <= SAME_END_US:
            yield replace(change, at=end.at, evidence=(*end.evidence, *change.evidence))
        else:
            yield change


def _starts_at_boot(view: TimelineIndex, logged: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield the starts by the task `startall`, which logs no result for a guest unless its start fails."""
    starts = sort_times_by_name(
        (f"{change.guest}@{change.node}", change.at) for change in logged if change.what is GuestChangeKind.STARTED
    )
    for request in guest_requests(view):
        # A VM logs the start of its process.
        is_of_container = request.type == "vzstart" and bool(request.program)
        if not (request.is_start_at_boot or is_of_container):
            continue
        until_us = max(request.at, request.end).us + SECOND if request.end else request.at.us + START_TAKES_US
        next_boot = view.starts_of_boots(request.node).after(request.at.us)
        if next_boot is not None:
            until_us = min(until_us, next_boot.us)
        until_us = _until_next_stop_us(view, request, until_us)
        on_same_node = starts.get(f"{request.guest}@{request.node}")
        is_logged = on_same_node is not None and on_same_node.any_between(request.at.us, until_us)
        if not is_logged and _has_started(view, request):
            at, lines = _completion_of_start(view, request, until_us)
            starter = "boot" if request.is_start_at_boot else "user"
            yield GuestChange(at, request.guest, GuestChangeKind.STARTED, request.node, to=starter, evidence=lines)


def _until_next_stop_us(view: TimelineIndex, start: GuestRequest, until_us: int) -> int:
    """Return until when a line can belong to a start. After the next task that stops the guest, it is another one."""
    later = requests_between(view, start.guest, start.at.us + 1, until_us)
    return next((task.at.us for task in later if task.definition.downtime and not task.has_failed), until_us)


def _restarts_of_containers(view: TimelineIndex, logged: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield the starts without a task that worked, of the containers that were seen to stop."""
    ends = (change for change in reversed(logged) if change.what is GuestChangeKind.UNIT_ENDED)
    first_ends_us = {(end.node, end.guest): end.at.us for end in ends if end.guest.startswith("ct:")}
    for (node, guest), first_end_us in first_ends_us.items():
        for restart in restarts_of(view, node, guest).between(first_end_us, FOREVER_US):
            if restart.has_worked:
                yield GuestChange(restart.at, guest, GuestChangeKind.STARTED, node, evidence=restart.evidence)


def _completion_of_start(
    view: TimelineIndex, request: GuestRequest, until_us: int
) -> tuple[Instant, tuple[Evidence, ...]]:
    """Return the end of a start task with its lines, unless its task list is on another clock than the log.

    Without that end, the port of a container shows when it ran, or else the end of a `startall` that was only
    waiting for it. The beginning of the task is the last resort.
    """
    if request.end is not None and 0 <= request.end.us - request.at.us <= START_TAKES_US:
        return request.end, request.result_lines
    port = _port_of_start(view, request, until_us)
    if port is not None and port.at is not None:
        return port.at, (*port.evidence[:1], *request.evidence)
    return _end_of_start_at_boot(view, request, until_us) or request.at, request.evidence


def _end_of_start_at_boot(view: TimelineIndex, request: GuestRequest, until_us: int) -> Instant | None:
    """Return the end of `startall` if it had nothing left to do but to wait for the start of this container."""
    ends = (at for at, _ in view.events_with(request.node, "type", "startall", "task.end"))
    end = min((at for at in ends if request.at.us <= at.us <= until_us), default=None)
    if end is None or request.type != "vzstart" or last_autostart(view, request.node, end.us) != request:
        return None
    has_delay = "up=" in (setup_of(view).option(request.guest, "startup", request.at).value or "")
    return None if has_delay or view.events_between(request.node, request.at.us, end.us, "task.startup_delay") else end


def _port_of_start(view: TimelineIndex, request: GuestRequest, until_us: int) -> Event | None:
    """Return the line in which a starting container got its network. A VM has its port before its process runs."""
    if request.type != "vzstart":
        return None
    # The task `startall` waits for each start, so a port that comes up after its end has another reason.
    ends = view.events_with(request.node, "type", "startall", "task.end")
    over_us = min((at.us for at, _ in ends if request.at.us <= at.us <= until_us), default=until_us)
    return first_forwarding(view, request.node, request.guest.partition(":")[2], request.at.us, over_us)


def _has_started(view: TimelineIndex, request: GuestRequest) -> bool:
    """Return whether a start succeeded according to its result, or because `startall` ended without reporting it."""
    if request.status:
        return request.has_succeeded
    ends = view.events_with(request.node, "type", "startall", "task.end")
    until = view.starts_of_boots(request.node).after(request.at.us) or Instant(request.at.us + HOUR)
    return any(request.at.us <= at.us <= until.us for at, _ in ends)


def _signs_by_guest(changes: Sequence[GuestChange]) -> Mapping[str, Sequence[GuestChange]]:
    """Return the changes that show whether the process of each guest runs."""
    return group_by_key((change.guest, change) for change in changes if change.what in _SIGNS_OF_PROCESS)


def _ends_of_units(view: TimelineIndex, changes: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield an end for each unit of a guest that ended, if a shutdown, start or listing shows that it stayed off.

    The line alone proves little, because the unit of a container also ends when it is rebooted from inside.
    """
    stopped = {listing.guest: listing for listing in listed_as_stopped(view)}
    for guest, signs in _signs_by_guest(changes).items():
        for end, following in _unstated_ends(signs):
            if following is not None and following.what is not GuestChangeKind.STARTED:
                if _was_off_before_stop(view, end, following):
                    yield replace(end, what=GuestChangeKind.ENDED)
                continue
            proof = following or stopped.get(guest)
            is_left_off = _has_restart_failed(view, end, following) or _was_killed_by_task(view, end)
            if task_under_way(view, end.node, guest, "vzmigrate", end.at) and (proof or is_left_off):
                # Unlike a VM, a container does not keep running on the target when its process ends.
                yield replace(end, what=GuestChangeKind.STOPPED)
            elif is_left_off or _has_stayed_off(view, end, proof):
                yield replace(end, what=GuestChangeKind.ENDED)


def _was_off_before_stop(view: TimelineIndex, end: GuestChange, following: GuestChange) -> bool:
    """Return whether a VM did not run again after its unit ended, so that the `following` stop found no process."""
    if following.what is not GuestChangeKind.STOPPED or not end.guest.startswith("vm:"):
        return False
    requests = requests_between(view, end.guest, end.at.us, following.at.us)
    starts = [request for request in requests if request.type in STARTING_TASKS]
    has_died = stop_request_at(view, end.guest, end.at) is None and any(task.type in STOPS for task in requests)
    has_stayed_down = all(start.has_failed for start in starts) if starts else has_died
    return has_stayed_down and _has_stayed_off(view, end, following)


def _was_killed_by_task(view: TimelineIndex, end: GuestChange) -> bool:
    """Return whether a unit ended for a forced removal or a rollback, after which only a start task brings it back."""
    return any(task_under_way(view, end.node, end.guest, kind, end.at) for kind in ("vzdestroy", "vzrollback"))


def _has_restart_failed(view: TimelineIndex, end: GuestChange, following: GuestChange | None) -> bool:
    """Return whether a container was started in vain between the end of its unit and the `following` start."""
    until_us = following.at.us if following else FOREVER_US
    restarts = restarts_of(view, end.node, end.guest).between(end.at.us - SECOND, until_us)
    return any(not restart.has_worked for restart in restarts)


def _unstated_ends(signs: Sequence[GuestChange]) -> Iterator[tuple[GuestChange, GuestChange | None]]:
    """Yield each end of a guest's unit that no other line has just reported, with the next sign of its process."""
    stated: GuestChange | None = None
    for sign, following in zip_longest(signs, signs[1:]):
        if sign.what in _STATED_ENDS:
            stated = sign
        elif sign.what is GuestChangeKind.STARTED and stated is not None and sign.node == stated.node:
            stated = None  # The next end is that of a new process.
        elif sign.what is GuestChangeKind.UNIT_ENDED and not (stated and _is_same_end(stated, sign)):
            yield sign, following


def _is_same_end(stated: GuestChange, unit_end: GuestChange) -> bool:
    """Return whether a line has just reported the end of a unit. A migration ends only the process on its source."""
    is_on_target = stated.what is GuestChangeKind.MOVED and stated.node != unit_end.node
    return not is_on_target and unit_end.at.us - stated.at.us <= SAME_END_US


def _has_stopped_on_request(view: TimelineIndex, end: GuestChange) -> bool:
    """Return whether a unit ended during a stop. A bulk stop, such as that of a shutdown, logs no result for a guest."""
    requests = requests_between(view, end.guest, end.at.us - ORDER_HOLDS_US["stop"], end.at.us)
    last = requests[-1] if requests else None
    if last is None or last.type not in STOPPING_TASKS:
        return False
    if last.program == "pve-guests" and is_stopping(view, end.node, end.at):
        return True
    return last.node == end.node and not last.status


def _has_stayed_off(view: TimelineIndex, end: GuestChange, proof: GuestChange | None) -> bool:
    """Return whether a guest ran until its unit ended, and was off from then until a start, a listing or a shutdown."""
    if proof is None:
        return _has_stopped_on_request(view, end) or is_stop_of_unfinished_backup(view, end.node, end.guest, end.at)
    if proof.node != end.node or proof.at.us <= end.at.us:
        return False
    for request in requests_between(view, end.guest, end.at.us - START_TAKES_US, end.at.us):
        is_under_way = request.end is not None and request.end.us + SECOND >= end.at.us
        if request.type in STARTING_TASKS and is_under_way:
            return False  # The unit belongs to a failed start, or was left over from an earlier run.
    has_rebooted = view.starts_of_boots(end.node).any_between(end.at.us, proof.at.us)
    if not has_rebooted or is_stopping(view, end.node, end.at):
        return True
    return _has_stopped_on_request(view, end) or _was_left_by_backup(view, end)


def _was_left_by_backup(view: TimelineIndex, end: GuestChange) -> bool:
    """Return whether a container stopped in a backup that then failed."""
    backup = task_under_way(view, end.node, end.guest, "vzdump", end.at) if end.guest.startswith("ct:") else None
    return backup is not None and backup.end is not None and not backup.has_succeeded


def guest_kills(view: TimelineIndex) -> Iterator[GuestChange]:
    """Yield a `killed` change for each line that shows an OOM kill or a crash of a known VM's process."""
    for node in view.nodes:
        for at, event in view.dated_events(node, *_OOM_KINDS, *_CRASH_KINDS):
            if guest := _guest_of(view, at, event):
                how = "killed" if event.kind in _OOM_KINDS else "crashed"
                yield GuestChange(at, guest, GuestChangeKind.KILLED, node, to=how, evidence=event.evidence[:1])


def _guest_of(view: TimelineIndex, at: Instant, event: Event) -> str:
    """Return the VM whose process the line is about; empty for another process, or if the VM is unknown."""
    scope = _SCOPE.search(event.fields.get("memcg") or event.fields.get("unit", ""))
    if event.kind == "service.oom_killed":
        return f"vm:{scope['vmid']}" if scope and not _killed_only_others(view, at, event.node) else ""
    if not _is_qemu(event):
        return ""
    if scope:
        return f"vm:{scope['vmid']}"
    return event.fields.get(OWNER) or _only_guest_that_ended(guest_changes(view), at, event.node)


def _is_qemu(event: Event) -> bool:
    """Return whether a kill or crash concerns QEMU, by the name of the process or thread, or by the faulting binary."""
    process = event.fields.get("task") or event.fields.get("comm") or event.fields.get("process", "")
    return bool(_QEMU.fullmatch(process)) or event.fields.get("object", "").startswith("qemu-system-")


def _killed_only_others(view: TimelineIndex, at: Instant, node: str) -> bool:
    """Return whether the kernel names victims at that time and none is QEMU; a VM's scope also holds its helpers."""
    kills = view.events_between(node, at.us - _SAME_KILL_US, at.us + _SAME_KILL_US, "oom_kill", "host.oom_detail")
    return bool(kills) and not any(_is_qemu(kill) for _, kill in kills)


def _only_guest_that_ended(changes: Sequence[GuestChange], at: Instant, node: str) -> str:
    """Return the VM whose process ended on the node right after the line, if there is exactly one."""
    first = bisect_left(changes, at.us - SECOND, key=lambda change: change.at.us)
    last = bisect_right(changes, at.us + _CLEANUP_FOLLOWS_US, key=lambda change: change.at.us)
    ends = (change for change in changes[first:last] if change.node == node and change.what in PROCESS_ENDED)
    return only_name({change.guest for change in ends if change.guest.startswith("vm:")})
