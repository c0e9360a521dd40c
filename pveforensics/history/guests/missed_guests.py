"""Finds the planned downtimes of guests that turned into outages, although no task failed."""

from statistics import median

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.restores import (
    find_backup_for_restore,
    has_run_after,
    is_same_guest,
    judge_restore,
    list_replacements,
)
from pveforensics.history.guests.starts import has_logged_autostart, starts_at_boot
from pveforensics.history.guests.startup_delays import find_startup_delay
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Evidence, Interval
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import FOREVER_US, MINUTE, Instant, duration_words

_CORRECTION_S = 86_400.0
"""A setting that is changed on the day of a manual start belongs to the repair. A later one is a new decision."""
_SHORTEST_ABSENCE_S = 60
"""A guest that is restored sooner after its deletion was deleted for that purpose."""
_SHORTEST_STALL_S = 60
_STALL_FACTOR = 10
"""A start with PCI passthrough always takes long, so a stall must also take this many times as long as usual."""


def find_missed_boot(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time since a boot that left a guest off, if “Start at boot” was enabled after its manual start."""
    node = down.fields["node_before"]
    boot = view.starts_of_boots(node).after(down.start.us) if down.start else None
    if boot is None or down.end is None:
        return None
    is_corrected = starts_at_boot(view, down.subject_name, node, down.end.plus(_CORRECTION_S))
    return _missed_since(down, boot, (), why="no_onboot", corrected="yes") if is_corrected else None


def find_boot_without_autostart(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time since a boot that was completed without the task that starts the guests, and without its failure."""
    node = down.fields["node_before"]
    boot = view.boot_at(node, down.end) if down.end and down.fields.get("request") == "node_shutdown" else None
    if boot is None or boot.start is None or down.start is None or down.end is None or boot.start < down.start:
        return None
    completed = view.events_between(node, boot.start.us, down.end.us - MINUTE, "boot_target_multiuser")
    failures = view.events_with(node, "unit", "pve-guests.service", "service.failed", "service.dependency_failed")
    if not completed or has_logged_autostart(view, boot) or any(boot.start < at < down.end for at, _ in failures):
        return None
    # The coverage of a log begins just after the kernel's banner.
    is_logged = view.covered(node, boot.start.plus(1), down.end)
    return _missed_since(down, boot.start, completed[0][1].evidence[:1], why="no_autostart") if is_logged else None


def find_renamed_boot(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time since a boot that did not find a guest, because its node had come up under another name."""
    if down.start is None or down.end is None or down.fields.get("request") != "node_shutdown":
        return None
    node = down.fields["node_before"]
    names = _names_of_pmxcfs(view, node)
    before, after = names.last_until(down.start.us), names.first_from(down.start.us)
    if before is None or after is None or after.at is None or before.fields["node"] == after.fields["node"]:
        return None
    boot = view.boot_at(node, after.at)
    if boot is None or boot.start is None or not down.start < boot.start < down.end:
        return None
    in_boot = requests_between(view, down.subject_name, boot.start.us, boot.end.us if boot.end else FOREVER_US)
    if any(task.is_start_at_boot for task in in_boot):
        return None  # The configuration had been moved before the reboot.
    names_of_node = {"former": before.fields["node"], "actual": after.fields["node"]}
    return _missed_since(down, boot.start, after.evidence[:1], why="renamed", **names_of_node)


@remembered
def _names_of_pmxcfs(view: TimelineIndex, node: str) -> TimeSequence[Event]:
    """Return the starts of pmxcfs that state the name under which it looks for the guests."""
    starts = (start for start in view.events_of(node, "pmxcfs_started") if start.fields.get("node"))
    return TimeSequence(starts, lambda start: start.at)


def find_delayed_start(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time for which a guest waited for the long startup delay of another, if somebody cut that short."""
    if down.start is None or down.end is None or down.fields.get("request") != "node_shutdown":
        return None
    delay = find_startup_delay(view, down.fields["node_before"], down.subject_name, down.start.us, down.end.us)
    if delay is None or down.end.us - delay.began.us < MINUTE:
        return None
    fields = {"waits_for": delay.start.guest, "delay_s": str(delay.seconds)}
    return _missed_since(down, delay.began, delay.evidence, why="delayed", **fields)


def find_undone_deletion(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return a whole downtime if its guest was deleted and then restored, unless that was prepared and lost nothing.

    It is `prepared` if a backup had just been made.
    """
    backup = find_backup_for_restore(view, down)
    if backup and not has_run_after(view, down, backup):
        return None
    for removal, restore in list_replacements(view, down):
        is_undone = is_same_guest(view, removal, restore)
        if down.start and is_undone and restore.at.seconds_since(removal.at) >= _SHORTEST_ABSENCE_S:
            lines = (*removal.result_lines, *removal.evidence, *restore.evidence)
            fields = {"actor": removal.requester or "a task", "prepared": "yes" if backup else ""}
            return _missed_since(down, down.start, lines, why="deleted", restore=judge_restore(view, down), **fields)
    return None


def find_stalled_start(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time for which the start that ended a downtime hung."""
    if down.start is None or down.end is None:
        return None
    during = requests_between(view, down.subject_name, down.start.us, down.end.us)
    start = next((task for task in reversed(during) if task.has_started_guest), None)
    if start is None or down.end.seconds_since(start.at) < _SHORTEST_STALL_S:
        return None
    earlier = requests_between(view, down.subject_name, 0, down.start.us)
    durations_s = [_seconds_of(task) for task in earlier if task.has_started_guest and task.end]
    if not durations_s or _loads_memory(view, start):
        return None
    usual_s = median(durations_s)
    if _seconds_of(start) < max(_SHORTEST_STALL_S, _STALL_FACTOR * usual_s):
        return None
    return _missed_since(down, start.at, start.evidence, why="stalled", usual=duration_words(usual_s))


def _loads_memory(view: TimelineIndex, start: GuestRequest) -> bool:
    """Return whether a start resumed a hibernated VM, which takes as long as reading its memory."""
    done = (task.type for task in requests_between(view, start.guest, 0, start.at.us - 1) if task.has_succeeded)
    power_changes = [kind for kind in done if kind in ("qmsuspend", "qmresume", *STARTING_TASKS)]
    return power_changes[-1:] == ["qmsuspend"]


def _seconds_of(task: GuestRequest) -> float:
    """Return how long a task took. Most sources have only whole seconds."""
    return max(1.0, task.end.seconds_since(task.at)) if task.end else 0.0


def _missed_since(down: Interval, since: Instant, lines: tuple[Evidence, ...], **fields: str) -> Interval:
    fields["closed_by"] = ClosedBy.BACK.value
    return Interval(down.subject, down.state, since, down.end, fields, distinct_lines(*lines, *down.evidence))
