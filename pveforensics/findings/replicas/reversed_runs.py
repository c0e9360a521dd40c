"""When the replication job of a recovered guest was due to run back to the old node, and whether it likely did.

A successful run logs nothing on its source. Its only trace in a journal is a series of logins on its target.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.history.actions.commands import find_commands
from pveforensics.history.actions.logins import nodes_by_address
from pveforensics.history.guests.data_ages import RecoveredGuest
from pveforensics.history.jobs.replication import FAILED, REFUSED
from pveforensics.history.jobs.retries import PASS_S, RUN_S, can_scheduler_run, next_retry
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

_LOGINS_OF_RUN = 3
"""A run logs in to prepare the target, to send a disk and to finalize (pve-guest-common:src/PVE/Replication.pm)."""
_ERROR_DELAY_S = 10
"""The command of a login has started by then, and the source has logged its refusal."""


class LoginSeries(NamedTuple):
    """Enough logins from one node to another for a run of every job between them."""

    first: Instant
    last: Instant
    evidence: tuple[Evidence, ...]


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


def find_likely_run(view: TimelineIndex, configuration: Configuration, found: RecoveredGuest) -> LoginSeries | None:
    """Return the logins of a run back, if the job was enabled and due, and its source then logged no error."""
    job = configuration.jobs_by_id.get(found.job.id)
    if job is None or job.id not in _jobs_to_old_node(configuration, found):
        return None
    due = due_from(view, found)
    logins = find_login_series(view, configuration, found, due) if due else None
    if due is None or logins is None:
        return None
    is_watched = view.covered(found.after, due, logins.last.plus(_ERROR_DELAY_S))
    return logins if is_watched and can_scheduler_run(view, found.after, logins.first) else None


def find_login_series(
    view: TimelineIndex, configuration: Configuration, found: RecoveredGuest, since: Instant
) -> LoginSeries | None:
    """Return the first series of logins on the old node from the scheduler's next pass on.

    A login does not name its job, so fewer logins could be those of the other jobs alone.
    """
    jobs = len(_jobs_to_old_node(configuration, found))
    if not jobs:
        return None
    next_pass_us = since.us - since.us % MINUTE + PASS_S * SECOND
    sessions = view.events_between(found.before, next_pass_us, FOREVER_US, "session.opened")
    logins = [(at, login) for at, login in sessions if _is_login_of_node(view, login, found.after)]
    for (first, opening), (last, closing) in zip(logins, logins[jobs * _LOGINS_OF_RUN - 1 :], strict=False):
        if last.seconds_since(first) <= jobs * RUN_S:
            return LoginSeries(first, last, (*opening.evidence[:1], *closing.evidence[:1]))
    return None


def find_login_before_recovery(view: TimelineIndex, found: RecoveredGuest) -> Instant | None:
    """Return when the old node, which had booted again but still had the guest, logged in to the new one as for a run.

    Such a run copies the newest data to the replica. The snapshots of the replica or a logged error rule it out.
    """
    moved = found.moved_at or found.left_by
    booted = view.starts_of_boots(found.before).after(found.lost.us) if found.lost else None
    if booted is None or moved is None or found.disks:
        return None
    sessions = view.events_between(found.after, booted.us, moved.us, "session.opened")
    logins = [at for at, login in sessions if _is_login_of_node(view, login, found.before)]
    if len(logins) < _LOGINS_OF_RUN:
        return None
    errors = view.events_with(found.before, "jobid", found.job.id, FAILED, *REFUSED)
    has_failed = any(booted < at < moved for at, _ in errors)
    return None if has_failed else logins[0]


def _is_login_of_node(view: TimelineIndex, login: Event, node: str) -> bool:
    return login.fields.get("user") == "root" and nodes_by_address(view).get(login.fields.get("address", "")) == node


def _jobs_to_old_node(configuration: Configuration, found: RecoveredGuest) -> list[str]:
    """Return the enabled jobs that run from the new node to the old one."""
    jobs = []
    for job in configuration.jobs or ():
        guest = configuration.guest_of(job.vmid)
        is_on_route = guest is not None and guest.current_node == found.after and job.target == found.before
        if is_on_route and not job.disabled and not job.removing:
            jobs.append(job.id)
    return jobs


def _failures(view: TimelineIndex, found: RecoveredGuest) -> list[Instant]:
    since = found.lost or found.left_by or found.returned
    errors = view.events_with(found.after, "jobid", found.job.id, FAILED, *REFUSED)
    return [error.last or at for at, error in errors if since is None or at > since]


@remembered
def _commands_by_job(view: TimelineIndex) -> Mapping[str, Sequence[Action]]:
    return group_by_key(
        (command.resource.name, command)
        for command in find_commands(view)
        if command.resource and command.resource.kind is ResourceKind.JOB
    )
