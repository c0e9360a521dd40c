"""Finds the time before a guest's first start, in which complete logs show that it was not running."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.history.by_node import remembered
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest_changes import GuestChange, GuestChangeKind, name_guest
from pveforensics.history.trackers.guest_listings import guests_listed_as_running
from pveforensics.history.trackers.tasks import tasks_of_node
from pveforensics.model import Boot, Interval
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import Instant


def find_unstarted(view: TimelineIndex, changes: Sequence[GuestChange], homes: Mapping[str, str]) -> Iterator[Interval]:
    """Yield `guest:<sid>` not_started, from a boot of the guest's node until its first start, if there is one.

    `homes` maps the guests to their configured nodes. A guest that shows any sign of life without a start is left out.
    """
    first_changes = {change.guest: change for change in reversed(changes) if change.to != "backup"}
    seen_elsewhere = {change.guest for change in changes if change.node != homes.get(change.guest)}
    running = guests_listed_as_running(view)
    for guest, node in homes.items():
        since = _fully_logged_since(view, node)
        if since is None or since.start is None or guest in seen_elsewhere:
            continue
        until = _first_start_tasks(view, node, since.start).get(guest)
        first = first_changes.get(guest)
        if first is not None and (first.what is not GuestChangeKind.STARTED or until is None):
            continue
        if until is not None or guest not in running:
            yield Interval(f"guest:{guest}", "not_started", since.start, until, {"node": node}, since.evidence[:1])


@remembered
def _fully_logged_since(view: TimelineIndex, node: str) -> Boot | None:
    """Return the first boot from which on the node's log would show every start of a guest."""
    first = None
    for boot in reversed(view.boots_of(node)):
        end = boot.end or view.last_sign(node)
        if boot.start is None or end is None or not view.covered(node, boot.start, end):
            break
        # Every boot runs the task `startall`, so a boot without tasks is an excerpt.
        if view.times_of(node, "task.start").any_between(boot.start.us, end.us):
            first = boot
        elif first is not None:
            break
    return first


@remembered
def _first_start_tasks(view: TimelineIndex, node: str, since: Instant) -> Mapping[str, Instant]:
    """Return when each guest was first asked to start on a node after a time, whatever the result."""
    starts = [
        (task.start, task.guest) for task in tasks_of_node(view, node) if task.type in STARTING_TASKS and task.start
    ]
    for at, event in view.dated_events(node, "task.start", "task.guest_action"):
        if event.fields.get("type") in STARTING_TASKS:
            starts.append((at, name_guest(view, event.fields["tid"], event.fields["type"])))
    return {guest: at for at, guest in sorted(starts, reverse=True) if at.us >= since.us}
