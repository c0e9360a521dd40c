"""Reads what each node has recorded about the runs of its replication jobs."""

import re
from collections.abc import Mapping, Sequence
from datetime import datetime

from msgspec.structs import replace

from pveforensics.index.copies_of_etc_pve import CopiesOfEtcPve
from pveforensics.index.evidence import whole_number
from pveforensics.index.logged_runs import instants_of_epochs
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import NodeClock, Snapshot
from pveforensics.rulepack.reasons import shorten_command
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import ReplicationJob, ReplicationState, copied_runs
from pveforensics.setup.schedules import next_scheduled
from pveforensics.timebase import SECOND, Instant, load_zone

_LAST_EPOCH = 2**32  # A later time is damage, and may be beyond the range of datetime.
_LONGEST_ERROR = 300
NAMELESS = ("", "unknown")  # A dump has one of these as its node if its origin is unknown.


def replication_states(
    view: TimelineIndex, copies: CopiesOfEtcPve, jobs: Sequence[ReplicationJob]
) -> tuple[ReplicationState, ...]:
    """Return one replication state for each guest, source and target.

    A dump from an unknown node is used only for jobs that no dump from a known node covers.
    """
    found: dict[tuple[str, str, str], ReplicationState] = {}
    schedules = {(job.vmid, job.target): job.schedule for job in jobs if not job.disabled and not job.removing}
    for dump in (*copies.all("replication_state"), *copies.all("pvesr_status")):
        # A dump cannot have been collected before the latest time that it shows.
        shown = (_epoch(row, key) for row in dump.rows for key in ("last_iteration", "last_try", "last_sync"))
        seen = dump.at or max(filter(None, shown), default=None)
        for row in dump.rows:
            sync = _state(view, dump, row, seen)
            due = _next_run(view, dump, row, schedules.get((sync.vmid, sync.target)))
            _record_state(found, replace(sync, next_run=due))
    jobs_with_known_source = {(vmid, target) for vmid, source, target in found if source not in NAMELESS}
    return tuple(
        sync
        for (vmid, source, target), sync in found.items()
        if source not in NAMELESS or (vmid, target) not in jobs_with_known_source
    )


def _record_state(found: dict[tuple[str, str, str], ReplicationState], sync: ReplicationState) -> None:
    """Keep the first state of a job, with the next run from the last dump that has one, which is `pvesr status`."""
    key = sync.vmid, sync.source, sync.target
    first = found.get(key, sync)
    found[key] = replace(first, next_run=sync.next_run or first.next_run)


def _epoch(row: Mapping[str, str], key: str) -> Instant | None:
    """Return the time in a field of epoch seconds, without its fraction, or None if it is missing or 0."""
    epoch = whole_number(row.get(key, "").partition(".")[0])
    return Instant(epoch * SECOND, SECOND) if epoch else None


def _state(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str], seen: Instant | None) -> ReplicationState:
    """Parse a row of the replication state file or of `pvesr status`.

    The state file has epoch seconds and the PID of a running job. `pvesr status` has local times and a state word.
    """
    last_text = row.get("last_sync", "")
    last = _epoch(row, "last_sync") if dump.kind == "replication_state" else row_time(view, dump.node, last_text)
    is_local_time = last is not None and dump.kind == "pvesr_status" and "mail" not in row
    tried = _epoch(row, "last_try")
    # A run cannot survive a reboot, even if the state file still has its PID.
    cut_at = view.starts_of_boots(dump.node).after(tried.us) if tried and "pid" in row else None
    state = row.get("state", "")
    error_in_state = "" if state in ("OK", "SYNCING") else state
    duration = re.match(r"\d{1,9}(?:\.\d{1,6})?", row.get("duration", ""), re.ASCII)
    return ReplicationState(
        vmid=row.get("vmid") or row["job"].partition("-")[0],
        source=dump.node,
        target=row["target"],
        last=last,
        # `0` and `-` state that no run has succeeded, which is different from a missing value.
        last_known=last is not None or last_text in ("0", "-"),
        failures=whole_number(row.get("fail_count")),
        error=_shorten_error(row.get("error") or error_in_state),
        duration_s=float(duration[0]) if duration else None,
        seen=seen,
        running=("pid" in row and cut_at is None) or state == "SYNCING",
        cut_at=cut_at,
        jobid=row.get("job", ""),
        evidence=dump.line_of_row(row),
        last_written=last_text if is_local_time else "",
    )


def _shorten_error(error: str) -> str:
    """Shorten a long error within its command, because the end states how it failed."""
    return error if len(error) <= _LONGEST_ERROR else shorten_command(error)[:_LONGEST_ERROR]


def _next_run(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str], schedule: str | None) -> Instant | None:
    """Return the next run of a job, unless the logs of the node already extend past it.

    `pvesr status` shows that time. For the state file, it follows from the `schedule` of an enabled job.
    """
    due_text = row.get("next_sync", "").replace("_", " ")
    if dump.kind == "replication_state" and schedule is not None:
        clock = view.timeline.clocks.get(dump.node, NodeClock())
        due_text = str(_due_epoch(row, schedule, clock.timezone or "") or "")
    due = row_time(view, dump.node, due_text)
    last_sign = view.last_sign(dump.node)
    is_past = due is not None and last_sign is not None and due.us < last_sign.us
    return None if is_past else due


def _due_epoch(row: Mapping[str, str], schedule: str, zone_name: str) -> int | None:
    """Return when the scheduler runs a job of the state file next (pve-guest-common:src/PVE/ReplicationState.pm)."""
    tried = whole_number(row.get("last_try"))
    if not 0 < tried < _LAST_EPOCH:
        return None
    failures = whole_number(row.get("fail_count"))
    if failures:
        delay_minutes = 5 * failures if failures <= 3 else 30
        return tried + 60 * delay_minutes
    zone = load_zone(zone_name)
    due = next_scheduled(schedule, datetime.fromtimestamp(tried, zone)) if zone else None
    return int(due.timestamp()) if due else None


def runs_copied_to(configuration: Configuration, node: str, job_id: str) -> list[Instant]:
    """Return the runs of a job that left a snapshot of any disk on the node."""
    listing = configuration.listing(node)
    snapshots_of_disks = (listing.snapshots[dataset] for dataset in listing.datasets_of_job(job_id))
    return instants_of_epochs(epoch for snapshots in snapshots_of_disks for epoch in copied_runs(snapshots, job_id))
