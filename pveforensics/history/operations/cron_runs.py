"""Finds the command or script with which cron stopped a guest, or which it had started just before a stop."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.logins import logins_at
from pveforensics.history.operations.decide import all_operations
from pveforensics.history.operations.record import LAUNCH_US, ROOT, Channel, GuestRequest
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval
from pveforensics.model.actions import CRON_JOB, Verb
from pveforensics.timebase import MINUTE, Instant

_SCRIPT = LazyPattern(r"\) CMD \((?:(?:/\S*/)?(?:ba|da)?sh )?(?P<path>/(?:usr/local|opt|root|srv)/[\w./+-]*\w)[ )]")
_STOPPING_VERBS = (Verb.STOP, Verb.SHUT_DOWN, Verb.HIBERNATE)
_FREQUENT_US = 15 * MINUTE
"""A script that runs this often precedes many stops by chance."""


class _CronCommand(NamedTuple):
    at: Instant
    command: str
    evidence: tuple[Evidence, ...]


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `cron:<node>` before_stop, from the line of cron to the end of the task that stopped a guest.

    `is_requester` is `yes` if the task is known to have run within a cron job. Only a binary journal or the command
    itself shows that.
    """
    for task in all_operations(view):
        if not task.guest or task.definition.verb not in _STOPPING_VERBS or task.has_failed:
            continue
        if run := _find_run(view, task.origin):
            is_requester = "yes" if task.requester == CRON_JOB else ""
            fields = {"guest": task.guest, "command": run.command, "is_requester": is_requester}
            yield Interval(f"cron:{task.node}", "before_stop", run.at, task.end or task.at, fields, run.evidence)


def _find_run(view: TimelineIndex, task: GuestRequest) -> _CronCommand | None:
    if task.command:
        is_of_cron = task.command.actor == CRON_JOB
        return _CronCommand(task.command.at, task.command.command, task.command.evidence[:1]) if is_of_cron else None
    if task.requester != CRON_JOB and not _is_of_unknown_script(view, task):
        return None
    recent = view.events_between(task.node, task.at.us - LAUNCH_US, task.at.us, "cron.command")
    scripts = [_CronCommand(at, path, event.evidence[:1]) for at, event in recent if (path := _script_of(event))]
    rare = [script for script in scripts if not _is_frequent(view, task.node, script)]
    return rare[0] if len(rare) == 1 else None


def _is_of_unknown_script(view: TimelineIndex, task: GuestRequest) -> bool:
    """Return whether root ran a tool while nobody was logged in."""
    is_of_root = task.channel is Channel.TOOL and task.requester == ROOT
    return is_of_root and not logins_at(view, task.node, task.at.us, task.at.us)


def _script_of(event: Event) -> str:
    found = _SCRIPT.search(event.text)
    return found["path"] if found else ""


def _is_frequent(view: TimelineIndex, node: str, script: _CronCommand) -> bool:
    around = view.events_between(node, script.at.us - _FREQUENT_US, script.at.us + _FREQUENT_US, "cron.command")
    return sum(event.count for _, event in around if _script_of(event) == script.command) > 1
