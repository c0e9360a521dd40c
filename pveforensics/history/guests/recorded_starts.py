"""Reads the starts and stops of guests from task lists, where the system log that would show them is missing."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind, outcome_of_task
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval

_SAME_TASK_S = 60.0
"""A system log reports the outcome of a task at most this far from the end time in the task list."""


def recorded_changes(
    view: TimelineIndex, logged: Sequence[GuestChange], downs: Sequence[Interval]
) -> list[GuestChange]:
    """Return the outcomes of tasks that no system log shows, from each guest's first start that ends a downtime.

    Earlier tasks are left out, because an old start does not show that the guest was still running much later.
    """
    unproven = group_by_key((down.subject, down) for down in downs if down.fields["end_basis"] != "start_logged")
    if not unproven or not any(view.dumps("task_list")):
        return []
    logged_by_kind = group_by_key(((change.guest, change.what), change.at) for change in logged)
    restarted: set[str] = set()
    changes = []
    for change in sorted(_task_outcomes(view), key=lambda outcome: outcome.at.us):
        times = logged_by_kind.get((change.guest, change.what), ())
        if any(abs(at.seconds_since(change.at)) <= _SAME_TASK_S for at in times):
            continue
        if any(_ends_downtime(change, down) for down in unproven.get(f"guest:{change.guest}", ())):
            restarted.add(change.guest)
        if change.guest in restarted:
            changes.append(change)
    return changes


def _task_outcomes(view: TimelineIndex) -> Iterator[GuestChange]:
    """Yield what each finished task did to its guest."""
    for node in sorted(view.nodes):
        for task in tasks_of_node(view, node):
            what = outcome_of_task(task.type, task.status)
            if what is not None and task.end is not None and task.guest:
                yield GuestChange(task.end, task.guest, what, node, evidence=task.evidence[:1])


def _ends_downtime(change: GuestChange, down: Interval) -> bool:
    """Return whether a change is a start within a downtime, or the one that HA had ordered at its end."""
    if change.what is not GuestChangeKind.STARTED or down.start is None or change.at.us <= down.start.us:
        return False
    margin_s = _SAME_TASK_S if down.fields["end_basis"] == "handed_to_lrm" else 0
    return down.end is None or change.at.seconds_since(down.end) < margin_s
