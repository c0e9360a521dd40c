"""Finds the planned downtimes of guests that turned into outages, although no task failed."""

from itertools import pairwise

from pveforensics.common.medians import median
from pveforensics.history.guests.guest_requests import GuestRequest, requester_of, requests_between
from pveforensics.history.guests.starts import starts_at_boot
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Evidence, Interval
from pveforensics.sources.task_types import REMOVING_TASKS, REPLACING_TASKS
from pveforensics.timebase import Instant, duration_words

_CORRECTION_S = 3600.0
"""A setting that is changed this soon after a guest was started manually belongs to the repair."""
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
    return _missed_since(down, boot, (), why="no_onboot") if is_corrected else None


def find_undone_deletion(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return a whole downtime if its guest was deleted and then restored."""
    if down.start is None or down.end is None:
        return None
    tasks = requests_between(view, down.subject_name, down.start.us, down.end.us)
    for removal, following in pairwise(task for task in tasks if task.has_succeeded):
        is_undone = removal.type in REMOVING_TASKS and following.type in REPLACING_TASKS
        if is_undone and following.at.seconds_since(removal.at) >= _SHORTEST_ABSENCE_S:
            actor = requester_of(view, removal.node, removal.guest, removal.at, removal.actor)
            lines = (*removal.evidence, *following.evidence)
            return _missed_since(down, down.start, lines, why="deleted", actor=actor or "a task")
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
    if not durations_s:
        return None
    usual_s = median(durations_s)
    if _seconds_of(start) < max(_SHORTEST_STALL_S, _STALL_FACTOR * usual_s):
        return None
    return _missed_since(down, start.at, start.evidence, why="stalled", usual=duration_words(usual_s))


def _seconds_of(task: GuestRequest) -> float:
    """Return how long a task took. Most sources have only whole seconds."""
    return max(1.0, task.end.seconds_since(task.at)) if task.end else 0.0


def _missed_since(down: Interval, since: Instant, lines: tuple[Evidence, ...], **fields: str) -> Interval:
    fields["closed_by"] = ClosedBy.BACK.value
    return Interval(down.subject, down.state, since, down.end, fields, distinct_lines(*lines, *down.evidence))
