"""Finds the problems of Proxmox Backup Server: full datastores, damaged snapshots, and failed backups and jobs."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.jobs.backup_tasks import (
    BACKUP,
    GC,
    PRUNE,
    SYNC,
    TAPE,
    VERIFY,
    ServerTask,
    find_server_tasks,
    guest_of,
)
from pveforensics.index.backup_servers import find_backup_servers
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.sources.documents.dumps.tasks.backup_server_tasks import LIST
from pveforensics.sources.identity import UNKNOWN
from pveforensics.timebase import DAY, HOUR, MINUTE

_NO_SPACE = LazyPattern(r"No space left on device|\bENOSPC\b|Disk quota exceeded|\bEDQUOT\b")
_SYSTEM_PATH = LazyPattern(r"[\s\"']/(?:var/(?:log|lib)/proxmox-backup|etc|run|tmp)/")
_MISSING = LazyPattern(r"No such file|non-existent")
_CORRUPT = LazyPattern(
    r"(?i)corrupt|wrong (?:digest|length|magic)|\bCRC\b|checksum|blob too small|unable to parse raw blob"
)
_DIGEST = LazyPattern(r"[0-9a-f]{64}\"?'? - ")
_DAMAGE_KINDS = ("pbs.snapshot_damaged", "pbs.chunk_damaged")

_SAME_PROBLEM_US = 6 * HOUR
"""A small backup can succeed on a datastore that is nearly full, so a success counts only if it lasts this long."""
_MOST_NAMED = 3


class _TaskSeries(Struct):
    """The tasks that failed in the same way, and the task that succeeded after them."""

    failed: list[ServerTask]
    success: ServerTask | None = None


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` backup_server, and `datastore:<name>@<n>` full, damaged, job_failed and backup_failed."""
    servers = sorted(find_backup_servers(view.timeline))
    found = [Interval(f"node:{server}", "backup_server", None, None) for server in servers]
    for node in view.nodes:
        # A name that only a file path suggests, as for a pasted task log, is not that of the server.
        name = "" if node in view.naming.name_bases or node == UNKNOWN else node
        found += (replace(problem, fields={**problem.fields, "server": name}) for problem in _problems(view, node))
    return tuple(found)


def _problems(view: TimelineIndex, node: str) -> Iterator[Interval]:
    tasks = find_server_tasks(view, node)
    full_since: dict[int, str] = {}
    for series in _find_series(tasks, _lacks_space, _has_written):
        full = _full(view, node, series)
        full_since |= dict.fromkeys(map(id, series.failed), full.start.utc_words() if full.start else "")
        yield _end_if_outdated(view, node, series, full)
    yield from (_damaged(node, series) for series in _find_series(tasks, _found_damage, _has_checked_again))
    for job in (GC, SYNC, PRUNE, TAPE, VERIFY, "unknown"):
        runs = [task for task in tasks if task.job == job]
        for series in _find_series(runs, _is_failed_job, _is_same_job, is_by_job=True):
            yield _end_if_outdated(view, node, series, _failed_job(node, series))
    for task in tasks:
        if task.job == BACKUP and task.has_failed:
            yield _failed_backup(node, task, full_since.get(id(task), ""))


def _end_if_outdated(view: TimelineIndex, node: str, series: _TaskSeries, problem: Interval) -> Interval:
    """End a problem at its last error if a later run was due, and its success would not have been logged.

    Current versions write only the errors of a task to the journal. Its start and `TASK OK` are in the task log.
    """
    latest = series.failed[-1]
    logged_only_errors = any(event.evidence[0] == latest.first_line for _, event in latest.errors)
    shows_successes = not logged_only_errors or bool(view.snapshots_of(node, LIST))
    log_end = view.last_sign(node)
    if series.success or shows_successes or latest.end is None or log_end is None:
        return problem
    previous_end = series.failed[-2:][0].end or latest.end
    next_run_us = latest.end.us + max(DAY, latest.end.us - previous_end.us)
    if log_end.us <= next_run_us + _SAME_PROBLEM_US:
        return problem
    return replace(problem, end=latest.end, fields={**problem.fields, "closed_by": ClosedBy.LAST_MESSAGE})


def _find_series(
    tasks: Sequence[ServerTask],
    is_failure: Callable[[ServerTask], bool],
    ends: Callable[[ServerTask, _TaskSeries], bool],
    *,
    is_by_job: bool = False,
) -> list[_TaskSeries]:
    """Group the failures by datastore, or also by job. `ends` decides whether a successful task ends a series."""
    has_one_store = len({task.store for task in tasks} - {""}) <= 1
    found: list[_TaskSeries] = []
    for task in tasks:
        alike = [
            series
            for series in found
            if series.failed[0].store == task.store or (has_one_store and "" in (series.failed[0].store, task.store))
        ]
        if is_failure(task):
            _add_failure(found, alike, task, is_by_job=is_by_job)
        elif task.has_succeeded:
            for series in alike:
                if series.success is None and _began_after(task, series.failed[-1]) and ends(task, series):
                    series.success = task
    return found


def _add_failure(found: list[_TaskSeries], alike: Sequence[_TaskSeries], task: ServerTask, *, is_by_job: bool) -> None:
    """Add a failure to the series of its datastore that is not over, or else begin a new series."""
    for series in reversed(alike):
        if is_by_job and not _is_same_job(task, series):
            continue
        ended = series.success.end if series.success else None
        if series.success is None or (ended and task.end and task.end.us - ended.us < _SAME_PROBLEM_US):
            series.failed.append(task)
            series.success = None
            return
    found.append(_TaskSeries([task]))


def _began_after(task: ServerTask, failed: ServerTask) -> bool:
    return task.start is not None and failed.end is not None and task.start.us >= failed.end.us


def _space_errors(task: ServerTask) -> list[tuple[str, Event]]:
    """Return the errors of a full datastore. A job that cannot start fails to write its log to the root file system."""
    return [
        (error, event)
        for error, event in task.errors
        if _NO_SPACE.search(error) and not _SYSTEM_PATH.search(error) and event.signature != "pbs-job-not-started"
    ]


def _lacks_space(task: ServerTask) -> bool:
    return task.job in (BACKUP, GC, SYNC, PRUNE, VERIFY, "unknown", "") and bool(_space_errors(task))


def _has_written(task: ServerTask, series: _TaskSeries) -> bool:
    """Return whether a task stored data, or is the only kind of task that the lack of space had stopped."""
    return task.job == BACKUP or all(failed.job == task.job for failed in series.failed)


def _found_damage(task: ServerTask) -> bool:
    is_failed_check = any(error.startswith("verification failed") for error, _ in task.errors)
    return is_failed_check or any(event.kind in _DAMAGE_KINDS for _, event in task.errors)


def _damaged_snapshots(series: _TaskSeries) -> dict[str, Event]:
    return {name: event for task in series.failed for name, event in task.damaged.items()}


def _has_checked_again(task: ServerTask, series: _TaskSeries) -> bool:
    """Return whether a task repeated the check that found the damage. A job normally skips the failed snapshots."""
    if task.job == GC:
        return all(failed.job == GC for failed in series.failed)
    # The lines about one snapshot differ in whether they name its namespace.
    damaged = {_without_namespace(name) for name in _damaged_snapshots(series)}
    if damaged and damaged <= set(map(_without_namespace, task.checked)):
        return True
    return task.job == VERIFY and task.covers_datastore and not task.has_skipped and _is_same_job(task, series)


def _without_namespace(snapshot: str) -> str:
    return "/".join(snapshot.split("/")[-3:])


def _is_failed_job(task: ServerTask) -> bool:
    has_failed = task.has_failed or any(event.kind == "pbs.sync_group_failed" for _, event in task.errors)
    return has_failed and not (task.job == VERIFY and _found_damage(task))


def _is_same_job(task: ServerTask, series: _TaskSeries) -> bool:
    names = {failed.name for failed in series.failed} - {""}
    return not task.name or not names or task.name in names


def _as_interval(node: str, state: str, series: _TaskSeries, proofs: Sequence[Event], **fields: str) -> Interval:
    """Return the interval from the first of the `proofs` to the success."""
    store = next((task.store for task in series.failed if task.store), "")
    success = series.success
    times = [event.at for event in proofs if event.at]
    lines = [event.evidence[0] for event in (*proofs[:3], *proofs[-1:])]
    return Interval(
        f"datastore:{store or 'unknown'}@{node}",
        state,
        min(times, default=series.failed[0].end),
        success.end if success else None,
        {"store": store, "closed_by": ClosedBy.SUCCEEDED if success else ClosedBy.NOTHING, **fields},
        distinct_lines(*lines, success.last_line if success else None),
    )


def _full(view: TimelineIndex, node: str, series: _TaskSeries) -> Interval:
    proofs = [event for task in series.failed for _, event in _space_errors(task)[:1]]
    store = next((task.store for task in series.failed if task.store), "")
    backups = [task for task in series.failed if task.job in (BACKUP, "", "unknown")]
    guests = [task.guest for task in backups if task.is_guest_certain]
    guests += _failed_on_nodes(view, store, [task for task in backups if not task.guest or not task.is_guest_certain])
    return _as_interval(node, "full", series, proofs, guests=_join_guests(guests))


def _failed_on_nodes(view: TimelineIndex, store: str, unnamed: Sequence[ServerTask]) -> Iterator[str]:
    """Yield the guests whose backup failed on a node together with a backup that the server's log does not name."""
    ends = [task.end.us for task in unnamed if task.end]
    for at, event in view.events_of_all("backup.guest_failed"):
        reason = event.fields.get("reason", "")
        is_other_store = "store '" in reason and bool(store) and f"store '{store}'" not in reason
        is_of_server = re.search(
            "protocol canceled|inserting chunk|proxmox-backup-client|pipelined|backup write data", reason
        )
        if is_of_server and not is_other_store and any(abs(at.us - end) <= MINUTE for end in ends):
            yield f"{'ct' if 'proxmox-backup-client' in reason else 'vm'}:{event.fields['vmid']}"


def _join_guests(guests: Iterable[str]) -> str:
    return " ".join(sorted(set(filter(None, guests))))


def _damaged(node: str, series: _TaskSeries) -> Interval:
    damaged = _damaged_snapshots(series)
    errors = [error for task in series.failed for error in task.errors]
    chunk_errors = [(text, event) for text, event in errors if event.kind == "pbs.chunk_damaged" or GC in event.fields]
    proofs = [*(event for _, event in chunk_errors[:1]), *damaged.values(), errors[-1][1]]
    names = sorted({_without_namespace(name) for name in damaged})
    others = len(names) - _MOST_NAMED
    how = _how_damaged(text for text, _ in chunk_errors)
    interval = _as_interval(
        node,
        "damaged",
        series,
        proofs,
        job=series.failed[0].job,
        how=how,
        error=_DIGEST.split(chunk_errors[0][0])[-1].rstrip('"') if how == "unreadable" else "",
        snapshots=", ".join(names[:_MOST_NAMED]) + (f" and {others} more" if others > 0 else ""),
        guests=_join_guests((*map(guest_of, damaged), *(task.guest for task in series.failed))),
    )
    # A task list does not show whether the successful job skipped the damaged snapshots.
    if series.success and series.success.job == VERIFY and series.success.has_skipped is None:
        return replace(interval, fields={**interval.fields, "closed_by": ClosedBy.LAST_WORD})
    return interval


def _how_damaged(chunk_errors: Iterable[str]) -> str:
    """Return what is wrong with the chunks. A corrupt chunk is renamed, so that it is missing from then on."""
    error = next(iter(chunk_errors), "")
    if _MISSING.search(error):
        return "missing"
    if _CORRUPT.search(error):
        return "corrupt"
    return "unreadable" if error else ""


def _reason(task: ServerTask) -> str:
    """Return the most specific error of a task, without the path of the chunk that it happened to concern."""
    errors = _space_errors(task) or task.errors
    error = next((text for text, event in errors if text and event.kind not in _DAMAGE_KINDS), "")
    return _DIGEST.split(error)[-1]


def _failed_job(node: str, series: _TaskSeries) -> Interval:
    latest = series.failed[-1]
    proofs = [event for task in series.failed for _, event in task.errors if event.kind not in _DAMAGE_KINDS]
    groups = (event.fields.get("group", "") for event in proofs)
    guests = _join_guests(map(guest_of, groups))
    return _as_interval(node, "job_failed", series, proofs, job=latest.job, error=_reason(latest), guests=guests)


def _failed_backup(node: str, task: ServerTask, full_since: str) -> Interval:
    """Return a failed backup. If it failed for lack of space, `full_since` is when its datastore became full."""
    refusals = [event for _, event in task.errors if event.kind == "pbs.request_refused"]
    ending = next(event for _, event in task.errors if event.kind != "pbs.request_refused")
    fields = {
        "store": task.store,
        "guests": task.guest if task.is_guest_certain else "",
        "likely": "" if task.is_guest_certain else task.guest.upper().replace(":", " "),
        "error": _reason(task),
        "full_since": full_since,
    }
    lines = distinct_lines(*(event.evidence[0] for event in (ending, *refusals[-1:])), task.first_line)
    return Interval(f"datastore:{task.store or 'unknown'}@{node}", "backup_failed", ending.at, ending.at, fields, lines)
