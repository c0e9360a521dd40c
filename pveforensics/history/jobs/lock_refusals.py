"""Finds the guest locks that blocked an action, and the tasks that held them."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Mapping
from itertools import chain
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import NodeEpisodes, events_of_kinds
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.jobs.tasks import (
    LONGEST_TASK_US,
    SETTERS,
    guest_beside,
    is_vmid,
    when_overtaken,
)
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.sources.documents.dumps.tasks.task_files import upid_of_file
from pveforensics.sources.task_types import BEGINS_ONLY_UNLOCKED, MOVING_TASKS, STARTING_TASKS, is_task_success
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

_LOCKS_OF_COMMANDS = ("mounted", "fstrim")
"""`pct` sets these without a task."""


def blocking_locks(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the times when an action failed because its guest was locked.

    `held` is `yes` if a running task held the lock, `no` if a complete log shows no such task, and otherwise `untold`.
    """
    episodes = NodeEpisodes(view, node, 30 * MINUTE, outlives_boot=True)
    for at, event in events_of_kinds(view, node, "lock.guest_locked", "task.start", "task.end"):
        if event.kind != "lock.guest_locked":
            _end_refusals(episodes, f"lock:{_unlocked_guest(event)}@{node}")
            continue
        vmid_of_log = upid_of_file(event.evidence[0].path).get("tid") if event.evidence else ""
        vmid = event.fields.get("vmid") or vmid_of_log or _guest_of_worker(view, node, event) or guest_beside(event)
        lock = event.fields.get("lock", "")
        # A hibernated guest is locked by design, without a task that holds the lock.
        if lock == "suspended":
            continue
        if _follows_failed_mount(view, node, event):
            continue
        guest = name_guest(view, vmid, "pct" if event.fields.get("gtype") == "CT" else "") if vmid else ""
        holder = _lock_holder(view, node, vmid, lock, at)
        fields = {"guest": guest, "vmid": vmid, "lock": lock, "held": holder}
        episode = episodes.add(at, event, f"lock:{guest or 'guest'}@{node}", "met", fields, lock)
        # One attempt at which a task held the lock decides the episode. Otherwise the first known answer is kept.
        if holder == "yes" or episode.fields["held"] == "untold":
            episode.fields["held"] = holder
    return episodes.close()


def has_outlived_its_task(view: TimelineIndex, node: str, vmid: str, lock: str) -> bool:
    """Return whether a complete log shows a guest's lock without a task, both at its last refusal and at the end."""
    refusals = [met for met in _refusals_by_vmid(view, node).get(vmid, ()) if met.fields["lock"] == lock]
    if not refusals or refusals[-1].fields["held"] != "no" or refusals[-1].fields["closed_by"] == ClosedBy.LAST_MESSAGE:
        return False
    end = view.last_sign(node)
    if end is None or _lock_holder(view, node, vmid, lock, end) != "no":
        return False
    # The backup of a container also takes the locks of its temporary snapshot.
    spans = (span for kind in (lock, "backup") for span in _task_spans(view, node, vmid, kind))
    return all(ended_us < end.us for _, ended_us in spans)


@remembered
def _refusals_by_vmid(view: TimelineIndex, node: str) -> Mapping[str, list[Interval]]:
    return group_by_key((met.fields["vmid"], met) for met in blocking_locks(view, node))


def may_have_been_locked_again(
    view: TimelineIndex, node: str, vmid: str, lock: str, first: Instant, last: Instant
) -> bool:
    """Return whether a lock of one kind may have been set again in a period, as happens with every backup."""
    if lock in _LOCKS_OF_COMMANDS or not view.covered(node, first, last):
        return True
    return any(first.us < since_us < last.us for since_us, _ in _task_spans(view, node, vmid, lock))


def _unlocked_guest(step: Event) -> str:
    """Return the guest that the start or the end of a task shows to have no lock, or an empty string."""
    fields = step.fields
    if step.kind == "task.start":
        return f"vm:{fields.get('tid', '')}" if fields.get("type") == BEGINS_ONLY_UNLOCKED else ""
    needs_no_lock = fields.get("type") in STARTING_TASKS | MOVING_TASKS
    if not needs_no_lock or not is_task_success(fields.get("status", "")):
        return ""
    kind = "ct" if fields["type"].startswith("vz") else "vm"
    return f"{kind}:{fields.get('tid', '')}"


def _end_refusals(episodes: NodeEpisodes, subject: str) -> None:
    """End the refused actions of a guest with the last of them, because the guest has since been unlocked."""
    for key in [key for key in episodes.going_on if key[0] == subject]:
        episodes.end(key, episodes.going_on[key].last, ClosedBy.LAST_MESSAGE)


def _follows_failed_mount(view: TimelineIndex, node: str, refusal: Event) -> bool:
    """Return whether the cleanup after a failed mount met the lock that the same operation had just set."""
    if refusal.fields.get("lock") not in ("mounted", "create"):
        return False
    mounts = _lines_of_failed_mounts(view, node)
    above = ((line.path, line.line - step) for line in refusal.evidence[:1] for step in range(1, _CLEANUP_LINES + 1))
    return not mounts.isdisjoint(above)


@remembered
def _lines_of_failed_mounts(view: TimelineIndex, node: str) -> frozenset[tuple[str, int]]:
    """Return the path and line number of each failed mount of a container."""
    mounts = view.events_of(node, "guest.container_mount_failed")
    return frozenset((line.path, line.line) for mount in mounts for line in mount.evidence[:1])


_CLEANUP_LINES = 4  # The error of mount(8) is followed by a hint and by the lines of the programs that pass it on.

_UPID_GUEST = LazyPattern(r"UPID:[^:\s]+(?::[0-9A-F]{8,9}){3}:(?:qm|vz|ha)[a-z]*:(\d{3,9}):")


def _guest_of_worker(view: TimelineIndex, node: str, event: Event) -> str:
    """Return the VMID of the task that a line names, or whose process has just logged it."""
    text = event.text
    if named := _UPID_GUEST.search(text):
        return named[1]
    pid = pid_of_line(text)
    if not pid or event.at is None:
        return ""
    for _, start in view.events_between(node, event.at.us - MINUTE, event.at.us + SECOND, "task.start"):
        if int(start.fields["pid"], 16) == int(pid) and is_vmid(start.fields.get("tid", ""), start.fields["type"]):
            return start.fields["tid"]
    return ""


def _lock_holder(view: TimelineIndex, node: str, vmid: str, lock: str, at: Instant | None) -> str:
    """Return whether a task on any node held the guest's lock at that time: `yes`, `no` or `untold` (unknown)."""
    if at is None:
        return "untold"
    for other in view.nodes:
        spans = _task_spans(view, other, vmid, lock)
        first, last = bisect_left(spans, (at.us - LONGEST_TASK_US, 0)), bisect_right(spans, (at.us, FOREVER_US))
        if any(at.us < end for _, end in spans[first:last]):
            return "yes"
    # To rule out a holder, the log must be complete since the boot, or for as long as a task can run.
    boot = view.boot_at(node, at)
    since = boot.start if boot is not None and boot.start is not None else at.plus(-LONGEST_TASK_US / SECOND)
    return "no" if lock and view.covered(node, since, at) else "untold"


@remembered
def _task_spans(view: TimelineIndex, node: str, vmid: str, lock: str) -> list[tuple[int, int]]:
    """Return the sorted (start, end) times of the tasks on a node that would hold the given lock of guest `vmid`.

    An empty `vmid` or `lock` is unknown and matches any task. Every span is cut off at the end of the boot in which it
    began, because a reboot ends a task.
    """
    running: dict[str, int] = {}
    spans: list[tuple[int, int]] = []
    steps = _steps_of_lock_holders(view, node, lock)
    # A task that names no guest may lock any of them.
    relevant = (steps.get(vmid, ()), steps.get("", ())) if vmid else steps.values()
    for step in sorted(chain.from_iterable(relevant)):
        if step.is_start:
            running[step.key] = step.us
        elif step.key in running:
            spans.append((running.pop(step.key), step.us))
    # A task without a logged end keeps its lock, except that a much later backup job shows that a backup was over.
    is_backup = lock in ("", "backup")
    spans += [(since, when_overtaken(view, node, since) if is_backup else FOREVER_US) for since in running.values()]
    ends = view.ends_of_boots(node)
    return sorted(
        (since, min(end, boot_end.us if (boot_end := ends.after(since - 1)) else end)) for since, end in spans
    )


class _TaskStep(NamedTuple):
    """The start or end of a task, or of the backup of one guest. `key` pairs a start with its end."""

    position: int
    us: int
    key: str
    is_start: bool


@remembered
def _steps_of_lock_holders(view: TimelineIndex, node: str, lock: str) -> Mapping[str, list[_TaskStep]]:
    """Return the starts and ends of the tasks that set a kind of lock, by VMID. An unknown lock matches every task."""
    if lock in _LOCKS_OF_COMMANDS:
        return {}
    types = SETTERS.get(lock)
    logs_each_guest = bool(view.events_of(node, "backup.guest_start"))
    kinds = ("task.start", "task.end", "backup.guest_start", "backup.guest_end", "backup.guest_failed")
    steps = []
    for position, (at, event) in enumerate(view.dated_events(node, *kinds)):
        fields = event.fields
        if event.kind.startswith("backup."):
            task_type, vmid = "vzdump", fields.get("vmid", "")
            key = f"backup {vmid}"
        else:
            task_type, vmid, key = fields.get("type", ""), fields.get("tid", ""), fields.get("upid", "")
        # A backup job for several guests locks only the one that it is working on.
        is_covered_by_guests = task_type == "vzdump" and not vmid and logs_each_guest
        if key and not is_covered_by_guests and (types is None or task_type in types):
            steps.append((vmid, _TaskStep(position, at.us, key, is_start=event.kind.endswith("start"))))
    return group_by_key(steps)
