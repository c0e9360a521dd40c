"""When the replication job of a recovered guest was due to run back to the old node, and how its runs ended.

A successful run logs nothing on its source, so only `run_traces.py` can suggest that there was one.
"""

from collections.abc import Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.commands import find_commands
from pveforensics.history.guests.data_ages import RecoveredGuest
from pveforensics.history.jobs.replication import FAILED, REFUSED
from pveforensics.history.jobs.retries import next_retry
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.timebase import Instant

_IMPORT = LazyPattern(r"\bpvesm import\b|\bzfs recv\b|\bcannot receive\b")


def possible_from(view: TimelineIndex, found: RecoveredGuest) -> Instant | None:
    """Return since when the guest has been gone, its old node back, and the reversed job free of errors."""
    if found.returned is None:
        return None
    return max((found.returned, found.left_by or found.returned, *_failures(view, found)))


def due_from(view: TimelineIndex, found: RecoveredGuest) -> Instant | None:
    """Return since when the reversed job has been due. A retry waits even if its target returns in the meantime."""
    possible = possible_from(view, found)
    if possible is None:
        return None
    commands = _commands_by_job(view).get(found.job.id, ())
    conditions = [possible, *(command.at for command in commands if command.verb is Verb.ENABLE)]
    if failures := _failures(view, found):
        last_failure = max(failures)
        requests = (command.at for command in commands if command.verb is Verb.START and command.at > last_failure)
        conditions.append(min((next_retry(last_failure, len(failures)), *requests)))
    return max(conditions)


def find_failed_import(view: TimelineIndex, found: RecoveredGuest) -> Event | None:
    """Return the error of a run back that had begun to transfer a disk.

    If `zfs recv` fails, the old node rolls that disk back to the last sync, and the disks before it are already
    replaced (pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm).
    """
    errors = (error for _, error in _errors_since_loss(view, found))
    return next((error for error in errors if _IMPORT.search(error.fields.get("error", ""))), None)


def _failures(view: TimelineIndex, found: RecoveredGuest) -> list[Instant]:
    return [error.last or at for at, error in _errors_since_loss(view, found)]


def _errors_since_loss(view: TimelineIndex, found: RecoveredGuest) -> list[tuple[Instant, Event]]:
    since = found.lost or found.left_by or found.returned
    errors = view.events_with(found.after, "jobid", found.job.id, FAILED, *REFUSED)
    return [(at, error) for at, error in errors if since is None or at > since]


@remembered
def _commands_by_job(view: TimelineIndex) -> Mapping[str, Sequence[Action]]:
    return group_by_key(
        (command.resource.name, command)
        for command in find_commands(view)
        if command.resource and command.resource.kind is ResourceKind.JOB
    )
