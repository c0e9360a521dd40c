"""Finds the guests that a failed migration left without a process on either node."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from pveforensics.common.grouping import only_name
from pveforensics.history.guests.guest_changes import PROCESS_ENDED, GuestChange, GuestChangeKind, changes_by_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.tasks import NodeTask, all_tasks
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.timebase import Instant


def losses_in_migrations(view: TimelineIndex) -> Iterator[GuestChange]:
    """Yield the end of each such guest, on the node that has its configuration afterward."""
    for task in all_tasks(view):
        if task.type not in ("qmigrate", "vzmigrate") or task.has_succeeded or not task.guest:
            continue
        find_loss = _loss_of_vm if task.type == "qmigrate" else _loss_of_container
        if task.start and task.end and (loss := find_loss(view, task, task.start, task.end)):
            yield loss


def _loss_of_container(view: TimelineIndex, task: NodeTask, start: Instant, end: Instant) -> GuestChange | None:
    """Return the stop of a container on the source if its start on the target failed."""
    exits = (change for change in _changes_during(view, task.guest, start, end) if change.what in PROCESS_ENDED)
    stop = next((change for change in exits if change.node == task.node), None)
    if stop is None:
        return None
    for restart in requests_between(view, task.guest, stop.at.us, end.us):
        if restart.type == "vzstart" and restart.node != task.node and restart.status and not restart.has_succeeded:
            return replace(stop, what=GuestChangeKind.KILLED, node=restart.node, to="ended")
    return None


def _loss_of_vm(view: TimelineIndex, task: NodeTask, start: Instant, end: Instant) -> GuestChange | None:
    """Return the loss of a VM if the task states it, or if both processes ended. Every migration ends one of them."""
    changes = _changes_during(view, task.guest, start, end)
    if any(change.to == "stop" and change.node == task.node for change in changes):
        return None
    exits = {change.node: change for change in reversed(changes) if change.what in PROCESS_ENDED}
    have_both_ended = task.node in exits and len(exits) > 1
    if not have_both_ended and "guest_stopped" not in task.details:
        return None
    has_moved = _was_handed_over(task, exits)
    owner = (task.target or only_name(exits.keys() - {task.node})) if has_moved else task.node
    logged = exits.get(owner)
    lines = distinct_lines(*(logged.evidence if logged else ()), *task.evidence[:2])
    return GuestChange(
        logged.at if logged else end, task.guest, GuestChangeKind.KILLED, owner, to="ended", evidence=lines
    )


def _changes_during(view: TimelineIndex, guest: str, start: Instant, end: Instant) -> list[GuestChange]:
    changes = [change for change in changes_by_guest(view).get(guest, ()) if start <= change.at <= end.plus(1)]
    # The start in the UPID is hours off if the time zone of the log is only assumed.
    ordered_at = max((change.at for change in changes if change.to == "move"), default=start)
    return [change for change in changes if change.at >= ordered_at]


def _was_handed_over(task: NodeTask, exits: Mapping[str, GuestChange]) -> bool:
    """Return whether the VM belongs to the target. A migration ends the source process last, and only after the handover."""
    if "guest_stopped" in task.details:
        return "resume_failed" in task.details
    has_target_ended_first = any(end.at < exits[task.node].at for end in exits.values())
    return has_target_ended_first and task.status.startswith("migration problems")
