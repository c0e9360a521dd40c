"""The last good backup of each guest, why it has no newer one, and the storages that still lack space for it."""

import re
from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.jobs.backup_runs import runs_of_node
from pveforensics.history.jobs.good_backups import created_us, find_good_backups, first_sign_on_node, good_backups_of
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.finished_tasks import start_of_task_index
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, GoodBackup, Interval
from pveforensics.model.backups import BackupState, GuestBackup
from pveforensics.model.wording import list_guests
from pveforensics.setup.backup_scopes import BackupJob
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.jobs import backup_jobs, lacks_backup_job
from pveforensics.setup.dependencies.listings import listing_of
from pveforensics.setup.parts import Guest
from pveforensics.setup.schedules import DAY_S, longest_interval
from pveforensics.sources.documents.dumps.tasks.task_text import step_after_backup
from pveforensics.timebase import DAY, SECOND, Instant, duration_words

_SHORTEST_OUTDATED_S = 7 * DAY_S

NEARLY_FULL = re.compile(r"(?:9\d|100)\b")
"""A failed backup removes its partial archive, so its storage no longer shows 100%."""


def find_guest_backups(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> tuple[GuestBackup, ...]:
    """Return a row for each guest that exists, in the order of their IDs."""
    setbacks = group_by_key(_setbacks(intervals))
    rows = []
    for guest in sorted(configuration.guests.values(), key=lambda guest: guest.vmid.zfill(9)):
        last = _last_backup(view, guest)
        since_us = last.at.us + SECOND if last else created_us(view, guest.vmid)
        later = (setback for setback in setbacks.get(guest.sid, ()) if setback[0] > since_us)
        _, state = max(later, default=(0, _state_without_setback(view, guest, last, since_us)))
        if last is None:
            rows.append(GuestBackup(guest.sid, guest.name, state))
        else:
            rows.append(GuestBackup(guest.sid, guest.name, state, last.at, last.storage, last.evidence[:1]))
    return tuple(rows)


def _last_backup(view: TimelineIndex, guest: Guest) -> GoodBackup | None:
    """Return the newest backup. Its sources differ by a second or two, and not all of them name the storage."""
    backups = good_backups_of(view, guest.vmid)
    newest = (backup for backup in reversed(backups) if backups[-1].at.seconds_since(backup.at) <= 2)
    return max(newest, key=lambda backup: bool(backup.storage), default=None)


def _setbacks(intervals: Sequence[Interval]) -> Iterator[tuple[str, tuple[int, BackupState]]]:
    """Yield each guest that did not get a backup, with the time and the reason."""
    for interval in intervals:
        fields = interval.fields
        if interval.qualified_state == "task.failed" and fields["type"] == "vzdump" and not fields.get("saved"):
            state = BackupState.FAILED
        elif interval.is_about("backup"):
            state = BackupState.NOT_RUN if interval.state == "missed" else BackupState(interval.state)
        else:
            continue
        if at := interval.end or interval.start:
            yield from ((guest, (at.us, state)) for guest in fields["guest"].split())


def _state_without_setback(view: TimelineIndex, guest: Guest, last: GoodBackup | None, since_us: int) -> BackupState:
    node = guest.current_node
    if _has_logged_failure(view, guest, since_us):
        return BackupState.FAILED
    if lacks_backup_job(view, guest.vmid, node):
        return BackupState.JOB_DISABLED if _jobs_of(view, guest) else BackupState.NO_JOB
    if node not in view.nodes or view.last_sign(node) is None:
        return BackupState.NO_LOGS
    return BackupState.SUCCEEDED if last else BackupState.NOT_LOGGED


def _has_logged_failure(view: TimelineIndex, guest: Guest, since_us: int) -> bool:
    """Return whether the journal has a newer error, for bundles without the tasks."""
    errors = view.events_with(guest.node, "vmid", guest.vmid, "backup.guest_failed")
    return any(at.us > since_us and not step_after_backup(error.fields.get("reason", "")) for at, error in errors)


def _jobs_of(view: TimelineIndex, guest: Guest) -> list[BackupJob]:
    return [job for job in backup_jobs(view) if job.scope.selects(view, guest.vmid, guest.current_node)]


def find_outdated_backups(
    view: TimelineIndex, configuration: Configuration, backups: Sequence[GuestBackup]
) -> Iterator[Interval]:
    """Yield `backup:age@<n>` outdated for the guests of a job whose backups are old, although no run has failed."""
    outdated = []
    for backup in backups:
        guest = configuration.guests[backup.guest]
        has_no_finding = backup.state in (BackupState.SUCCEEDED, BackupState.JOB_DISABLED)
        if has_no_finding and not guest.template and (age_s := _excessive_age_s(view, guest, backup)):
            outdated.append(((guest.node, backup.state), (age_s, backup)))
    for (node, state), found in group_by_key(outdated).items():
        age_s, newest = min(found, key=lambda pair: pair[0])
        fields = {
            "guests": list_guests(backup.guest for _, backup in found),
            "age": duration_words(age_s),
            "disabled": "yes" if state is BackupState.JOB_DISABLED else "no",
        }
        job = _jobs_of(view, configuration.guests[newest.guest])[0]
        yield Interval(f"backup:age@{node}", "outdated", None, None, fields, distinct_lines(*newest.evidence, job.line))


def _excessive_age_s(view: TimelineIndex, guest: Guest, backup: GuestBackup) -> float | None:
    """Return the age of a backup if it exceeds a week and two turns of each job, and no later one can be missing."""
    end = view.last_sign(guest.node)
    turns_s = [longest_interval(job.schedule) for job in _jobs_of(view, guest)]
    if backup.at is None or end is None or not turns_s or None in turns_s:
        return None
    age_s = end.seconds_since(backup.at)
    if age_s - _time_off_s(view, guest.node, backup.at) <= max(_SHORTEST_OUTDATED_S, 2 * max(filter(None, turns_s))):
        return None
    is_local = any(line.node == guest.node for line in backup.evidence)
    arrival = first_sign_on_node(view, guest.vmid, guest.node, [backup.at])
    has_stayed = is_local and arrival is not None and arrival <= backup.at
    nodes = {guest.node} if has_stayed else {guest.node, *configuration_of_view(view).nodes}
    return age_s if all(_shows_all_backups(view, node, backup.at) for node in nodes) else None


def _time_off_s(view: TimelineIndex, node: str, since: Instant) -> float:
    """Return for how long a node was shut down since a time. Its guests did not change then, and no job was due."""
    gaps = ((boot.end, boot.next_start) for boot in view.boots_of(node) if boot.manner is BootManner.CLEAN)
    return sum(on.seconds_since(off) for off, on in gaps if off and on and off >= since)


def _shows_all_backups(view: TimelineIndex, node: str, since: Instant) -> bool:
    if listing_of(view, node, "last_backups", "vmid").proof:
        return True
    end = view.last_sign(node)
    if end is not None and view.covered(node, since, end):
        return True
    indexed_from = start_of_task_index(view, node)
    has_later_job = any(run.start > since and not run.task.tid for run in runs_of_node(view, node))
    return indexed_from is not None and indexed_from.us <= since.us + DAY and not has_later_job


def track_full_storages(view: TimelineIndex, _: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `storage:<s>@<n>` still_full, from the last backup that did not fit and has not succeeded since."""
    failed = [task for task in intervals if task.fields.get("full_storage") and task.fields["guest"]]
    if not failed:
        return
    last_good_us = {backup.vmid: backup.at.us for backup in find_good_backups(view)}
    unrepeated = {
        f"storage:{task.fields['full_storage']}@{task.node}": task
        for task in failed
        for guest in task.fields["guest"].split()
        if task.end is not None and last_good_us.get(guest.partition(":")[2], 0) < task.end.us
    }
    reported = {full.subject for full in intervals if full.state == "full" and full.end is None}
    for subject, task in unrepeated.items():
        if subject not in reported:
            yield from _shown_as_full(view, subject, task)


def _shown_as_full(view: TimelineIndex, subject: str, task: Interval) -> Iterator[Interval]:
    """Yield the state if the node's last storage status is newer than the task and shows little free space."""
    name = task.fields["full_storage"]
    for dump in view.snapshots_of(task.node, "pvesm_status")[-1:]:
        is_later = dump.at is not None and task.start is not None and dump.at >= task.start
        for row in dump.rows:
            if is_later and row["storage"] == name and (usage := NEARLY_FULL.match(row.get("percent", ""))):
                lines = (*lines_of_rows(dump, row), *task.evidence[:1])
                yield Interval(subject, "still_full", task.end, None, {"storage": name, "percent": usage[0]}, lines)
