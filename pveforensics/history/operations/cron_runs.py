"""Finds the command or script that cron ran just before a guest was stopped."""

from collections.abc import Iterator

from pveforensics.history.operations.cron_scripts import CronCommand, find_script_before
from pveforensics.history.operations.decide import all_operations
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.actions import CRON_JOB, LOCAL_COMMAND, Verb

_STOPPING_VERBS = (Verb.STOP, Verb.SHUT_DOWN, Verb.HIBERNATE)


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `cron:<node>` before_stop, from the line of cron to the end of the task that stopped a guest.

    `is_proven` is set if that line has the very command of the stop. The log does not show what a script ran.
    """
    for task in all_operations(view):
        is_stop = task.guest and task.definition.verb in _STOPPING_VERBS and not task.has_failed
        if is_stop and task.requester in (CRON_JOB, LOCAL_COMMAND) and (run := _find_run(view, task.origin)):
            fields = {"guest": task.guest, "command": run.command, "is_proven": "yes" if task.origin.command else ""}
            yield Interval(f"cron:{task.node}", "before_stop", run.at, task.end or task.at, fields, run.evidence)


def _find_run(view: TimelineIndex, task: GuestRequest) -> CronCommand | None:
    if task.command:
        return CronCommand(task.command.at, task.command.command, task.command.evidence[:1])
    return find_script_before(view, task.node, task.at)
