"""What the logins between two nodes suggest about the replication of a recovered guest.

A successful run leaves only a series of logins on its target, and none of them names its job. A migration or a console
logs in too. The results therefore choose between "may" and "likely", and must never decide a status or a step.
"""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.findings.replicas.reversed_runs import due_from, possible_from
from pveforensics.history.actions.node_logins import NodeConnection, find_connections
from pveforensics.history.guests.data_ages import RecoveredGuest
from pveforensics.history.guests.moves import MIGRATION_TASKS
from pveforensics.history.jobs.replication import FAILED, REFUSED
from pveforensics.history.jobs.retries import PASS_S, RUN_S, can_scheduler_run
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import ReplicationJob
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

_LOGINS_BESIDE_DISKS = 2
"""A run logs in to prepare the target, for each disk, and to finalize (pve-guest-common:src/PVE/Replication.pm)."""
_NETWORK_KEYS = ("/datacenter.migration.network", "/datacenter.replication.network")
_ERROR_DELAY_S = 10
"""The command of a login has started by then, and the source has logged its refusal."""


class LoginSeries(NamedTuple):
    """Enough completed logins from one node to another for a run of every job between them."""

    first: Instant
    last: Instant
    evidence: tuple[Evidence, ...]


def has_logged_in(view: TimelineIndex, found: RecoveredGuest) -> bool:
    """Return whether the new node has logged in to the old one since a run back became possible."""
    possible = possible_from(view, found)
    return possible is not None and bool(find_connections(view, found.after, found.before, possible.us + 1))


def find_likely_run(view: TimelineIndex, configuration: Configuration, found: RecoveredGuest) -> LoginSeries | None:
    """Return the logins of a run back, if the job was enabled and due, and its source then logged no error."""
    jobs = _jobs_to_old_node(configuration, found)
    due = due_from(view, found)
    if due is None or all(job.id != found.job.id for job in jobs):
        return None
    next_pass_us = due.us - due.us % MINUTE + PASS_S * SECOND
    logins = _outside_migrations(view, found.after, find_connections(view, found.after, found.before, next_pass_us))
    # A node runs one job at a time, so fewer logins could be those of the other jobs alone.
    needed = sum(_count_logins_of_run(view, configuration, job) for job in jobs)
    series = _find_series(logins, needed, len(jobs) * RUN_S)
    if series is None:
        return None
    is_watched = view.covered(found.after, due, series.last.plus(_ERROR_DELAY_S))
    return series if is_watched and can_scheduler_run(view, found.after, series.first) else None


def find_run_before_recovery(
    view: TimelineIndex, configuration: Configuration, found: RecoveredGuest
) -> Instant | None:
    """Return when the old node, which had booted again but still had the guest, logged in to the new one as for a run.

    Such a run copies the newest data to the replica. The snapshots of the replica or a logged error rule it out.
    The logins may be those of any job between the two nodes, so they make a copy possible, and never likely.
    """
    moved = found.moved_at or found.left_by
    booted = view.starts_of_boots(found.before).after(found.lost.us) if found.lost else None
    if booted is None or moved is None or found.disks:
        return None
    before_move = [each for each in find_connections(view, found.before, found.after, booted.us) if each.start <= moved]
    logins = _outside_migrations(view, found.before, before_move)
    if len(logins) < _count_logins_of_run(view, configuration, found.job):
        return None
    errors = view.events_with(found.before, "jobid", found.job.id, FAILED, *REFUSED)
    has_failed = any(booted < at < moved for at, _ in errors)
    return None if has_failed else logins[0].start


def _find_series(logins: Sequence[NodeConnection], needed: int, longest_s: float) -> LoginSeries | None:
    """Return the first series of logins that is long enough. One that is still open can be a job that blocks the rest."""
    for position, login in enumerate(logins):
        if login.end is None:
            return None
        first = logins[position + 1 - needed] if position + 1 >= needed else None
        if first and login.start.seconds_since(first.start) <= longest_s:
            return LoginSeries(first.start, login.start, (*first.evidence, *login.evidence))
    return None


def _outside_migrations(view: TimelineIndex, source: str, logins: Sequence[NodeConnection]) -> list[NodeConnection]:
    tasks = (task for task in tasks_of_node(view, source) if task.type in MIGRATION_TASKS)
    # The times of a task are whole seconds.
    periods = [(task.start.us, task.end.us + SECOND if task.end else FOREVER_US) for task in tasks if task.start]
    return [login for login in logins if not any(first <= login.start.us < last for first, last in periods)]


def _count_logins_of_run(view: TimelineIndex, configuration: Configuration, job: ReplicationJob) -> int:
    """Return the logins of one run. With a network for the transfer, it first asks the target for its address there."""
    guest = configuration.guest_of(job.vmid)
    disks = sum(disk.holds_data and disk.replicated and not disk.shared for disk in guest.disks) if guest else 0
    has_network = any(setting.subject.endswith(_NETWORK_KEYS) for setting in view.timeline.settings)
    return _LOGINS_BESIDE_DISKS + max(disks, 1) + has_network


def _jobs_to_old_node(configuration: Configuration, found: RecoveredGuest) -> list[ReplicationJob]:
    """Return the enabled jobs that run from the new node to the old one."""
    jobs = []
    for job in configuration.jobs or ():
        guest = configuration.guest_of(job.vmid)
        is_on_route = guest is not None and guest.current_node == found.after and job.target == found.before
        if is_on_route and not job.disabled and not job.removing:
            jobs.append(job)
    return jobs
