"""Finds the command or script with which cron stopped a guest."""

from collections.abc import Iterator
from pathlib import PurePosixPath

from pveforensics.history.operations.cron_scripts import CronCommand, find_script_before
from pveforensics.history.operations.decide import all_operations
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.actions import CRON_JOB, Verb
from pveforensics.timebase import FOREVER_US

_STOPPING_VERBS = (Verb.STOP, Verb.SHUT_DOWN, Verb.HIBERNATE)


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `cron:<node>` before_stop, from the line of cron to the end of the task with which it stopped a guest."""
    for task in all_operations(view):
        is_stop = task.guest and task.definition.verb in _STOPPING_VERBS and not task.has_failed
        if is_stop and task.requester == CRON_JOB and (run := _find_run(view, task.origin)):
            fields = {"guest": task.guest, "command": run.command, "later_edit": _find_later_edit(view, task.node, run)}
            yield Interval(f"cron:{task.node}", "before_stop", run.at, task.end or task.at, fields, run.evidence)


def _find_later_edit(view: TimelineIndex, node: str, run: CronCommand) -> str:
    """Return the table of cron that has the name of a script, if it was changed after that ran."""
    edits = view.events_between(node, run.at.us, FOREVER_US, "cron.table_changed")
    tables = (edit.fields["path"] for _, edit in edits)
    return next((table for table in tables if PurePosixPath(table).name == PurePosixPath(run.command).stem), "")


def _find_run(view: TimelineIndex, task: GuestRequest) -> CronCommand | None:
    if task.command:
        return CronCommand(task.command.at, task.command.command, task.command.evidence[:1])
    return find_script_before(view, task.node, task.at)
