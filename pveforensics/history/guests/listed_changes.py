"""The starts, stops and migrations of guests whose results only a task list has.

A list reaches further back than the journal, and also has the members of bulk actions. It lacks whatever happens
without a task, so it only continues a history that a log has begun.
"""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex, index_intervals, span_of_times
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind, outcome_of_task
from pveforensics.history.guests.guest_requests import guest_requests
from pveforensics.history.jobs.tasks import NodeTask, tasks_of_node
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.by_node import remembered, sort_times_by_name
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.sources.task_types import MOVING_TASKS
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND

_ERROR_OF_START = LazyPattern(r"^startup for container |^hookscript error for \d+ on pre-start")
_ROUNDING_US = 2 * SECOND
_SAME_START_US = MINUTE
"""An LRM has carried out the order to start a guest within this time."""


def with_listed_changes(view: TimelineIndex, logged: Sequence[GuestChange]) -> list[GuestChange]:
    """Return the changes by time, with the tasks that the logs miss after their first line about each guest.

    Without these, an old line in `systemctl status` or in the longer log of another node would hold indefinitely.
    """
    telling = (change for change in reversed(logged) if change.what is not GuestChangeKind.ORDER or change.to == "move")
    first_lines_us = {change.guest: change.at.us for change in telling}
    until_us = end_of_logs_us(view)
    missed = (
        change
        for change in _unlogged_changes(view, logged)
        if first_lines_us.get(change.guest, FOREVER_US) <= change.at.us <= until_us
    )
    return sorted((*logged, *missed), key=lambda change: change.at.us)


def listed_returns(view: TimelineIndex, known: Sequence[GuestChange], downs: Sequence[Interval]) -> list[GuestChange]:
    """Return the remaining tasks of each guest from its first start that ends a downtime.

    Earlier tasks are left out, because an old start does not show that the guest was still running much later.
    """
    if not downs:
        return []
    by_span = index_intervals(downs)
    restarted: set[str] = set()
    changes = []
    for change in sorted(_unlogged_changes(view, known), key=lambda outcome: outcome.at.us):
        own = (down for down in by_span.around(change.at, _SAME_START_US) if down.guest == change.guest)
        if any(_ends_downtime(change, down) for down in own):
            restarted.add(change.guest)
        if change.guest in restarted:
            changes.append(change)
    return changes


def _ends_downtime(change: GuestChange, down: Interval) -> bool:
    """Return whether a change is a start within a downtime, or the one that HA had ordered at its end."""
    if change.what is not GuestChangeKind.STARTED or down.start is None or change.at.us <= down.start.us:
        return False
    margin_us = _SAME_START_US if down.fields["end_basis"] == "handed_to_lrm" else 0
    return down.end is None or change.at.us < down.end.us + margin_us


def _unlogged_changes(view: TimelineIndex, known: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield what each finished task did to its guest, unless a known change already shows that."""
    if not any(view.dumps("task_list")):
        return
    known_times = sort_times_by_name((_effect_of(change), change.at) for change in known)
    for task in guest_requests(view):
        what = _outcome_of(task)
        if what is None or task.end is None:
            continue
        outcome = GuestChange(max(task.at, task.end), task.guest, what, task.node, evidence=task.result_lines)
        if _is_known(task, outcome, known_times) or may_be_of_backup(view, task):
            continue
        if task.type in MOVING_TASKS:
            yield replace(outcome, at=task.at, what=GuestChangeKind.ORDER, to="move")
        yield outcome


def _outcome_of(task: GuestRequest) -> GuestChangeKind | None:
    """Return what a task did. A reboot that ends with an error of its start has stopped its container."""
    if task.type == "vzreboot" and _ERROR_OF_START.search(task.status):
        return GuestChangeKind.STOPPED
    return outcome_of_task(task.type, task.status)


def _effect_of(change: GuestChange) -> str:
    """Return a key that is equal for the changes that have the same effect on the same process."""
    what = GuestChangeKind.STOPPED if change.what is GuestChangeKind.ENDED else change.what
    return f"{change.guest}@{change.node} {what}"


def _is_known(task: GuestRequest, outcome: GuestChange, known_times: Mapping[str, SortedTimes]) -> bool:
    times = known_times.get(_effect_of(outcome))
    return times is not None and times.any_between(task.at.us - _ROUNDING_US, outcome.at.us + _ROUNDING_US)


def may_be_of_backup(view: TimelineIndex, task: GuestRequest) -> bool:
    """Return whether a backup can have shut a VM down or paused it. It then lets the VM run again without a task.

    A task list does not show which guest a job had reached, so the parent of such a task can be unknown.
    """
    if task.type not in ("qmshutdown", "qmpause") or not task.may_be_of_tool:
        return False
    if task.parent or task.command:
        return task.origin.type == "vzdump"
    vmid = task.guest.partition(":")[2]
    return any(backup.tid in ("", vmid) for backup in _backups_of(view, task.node).around(task.at))


@remembered
def _backups_of(view: TimelineIndex, node: str) -> SpanIndex[NodeTask]:
    backups = (task for task in tasks_of_node(view, node) if task.type == "vzdump")
    return SpanIndex(backups, lambda backup: span_of_times(backup.start, backup.end))
