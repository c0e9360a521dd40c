"""Finds what is still worth mentioning in a bundle that shows no failure."""

from collections.abc import Iterable

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Case, Change, Event, Finding, Interval
from pveforensics.model.history import GoodBackup
from pveforensics.timebase import DAY, MINUTE, longest_pause_us


def find_last_rollback(case: Case) -> Change | None:
    """Return the last rollback to a snapshot, if all rollbacks concern the same guest."""
    rollbacks = [change for change in case.history.changes if change.topic == "rollback"]
    return rollbacks[-1] if len({rollback.guest for rollback in rollbacks}) == 1 else None


def find_backup_despite_habit(case: Case, incident: AssessedIncident) -> GoodBackup | None:
    """Return the last good backup to a storage that is offline by habit, if it is newer than the first such outage."""
    backups = [backup for backup in case.history.backups if backup.storage in incident.view.head.storages]
    if incident.view.incident.is_habit and backups and backups[-1].at.us > incident.main.first.start_us:
        return backups[-1]
    return None


def find_failed_units(case: Case) -> list[str]:
    """Return the failed units that are not among the services of Proxmox VE, sorted by name."""
    return sorted({each.fields["unit"] for each in case.history.intervals if each.state == "listed_failed"})


def count_tasks_without_end(case: Case) -> int:
    """Return the number of task logs that end without a result."""
    return sum(each.state == "breaks_off" for each in case.history.intervals)


def count_unexplained_ends(index: CaseIndex, nodes: Iterable[str]) -> int:
    """Return how often some nodes went down in an unknown manner. Only the newest of these ends have a finding."""
    ends = (end for node in nodes for end in index.intervals(f"node:{node}", "ended"))
    return sum(end.fields.get("manner") == "unknown" for end in ends)


def find_silent_network(index: CaseIndex) -> Interval | None:
    """Return when the guests of one network received nothing."""
    return index.case.history.silent_network


def find_unexplained_restarts(case: Case) -> list[Finding]:
    """Return the gaps in the evidence that are about something that a node did, which is to boot or to go down."""
    gaps = (finding for finding in case.findings if finding.class_ == "evidence_gap")
    return [gap for gap in gaps if gap.headline.says and gap.headline.about == "nodes"]


def has_new_error(index: CaseIndex) -> bool:
    """Return whether an unrecognized error or an unexplained restart of the last day may be a new failure."""
    day_ago_us = index.end.us - DAY if index.end else 0
    times = [error.at for error in index.case.unresolved_errors if not _is_as_old_as_logs(index, error)]
    times += (restart.end for restart in find_unexplained_restarts(index.case))
    return any(at is None or at.us > day_ago_us for at in times)


def _is_as_old_as_logs(index: CaseIndex, error: Event) -> bool:
    """Return whether a program keeps repeating an error that is there from the first minute of the logs.

    A log is often cut to begin with a failure, so neither a burst nor an error of the kernel counts as old.
    """
    if index.start is None or index.end is None or error.at is None or error.program == "kernel":
        return False
    last = error.last or error.at
    continues = error.count > 1 and index.end.us - last.us <= longest_pause_us(error.at, last, error.count)
    return continues and error.at.us - index.start.us <= MINUTE
