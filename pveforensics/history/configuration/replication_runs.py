"""Reads the replication state of each node and finds jobs that are failing or behind schedule."""

import functools
import itertools
import re
from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.bundle_time import end_of_logs, newest_time
from pveforensics.history.configuration import Configuration, Guest, ReplicationJob, ReplicationState
from pveforensics.history.configuration.successful_runs import runs_copied_to
from pveforensics.history.copies_of_etc_pve import CopiesOfEtcPve
from pveforensics.history.evidence import distinct_lines, evidence_of_row, whole_number
from pveforensics.history.meanings import replication_cause
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.node.boot_records import row_time
from pveforensics.history.trackers.storage.replication import TARGET_MAY_BE_DOWN
from pveforensics.model import ClosedBy, Interval, NodeClock, Snapshot
from pveforensics.rulepack.reasons import shorten_command
from pveforensics.timebase import SECOND, Instant, duration_words, load_zone

DAY_S = 86_400.0
DAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")

NAMED_DAYS = {
    "daily": 1,
    "weekly": 7,
    "monthly": 31,
    "quarterly": 92,
    "semiannually": 184,
    "semi-annually": 184,
    "yearly": 366,
    "annually": 366,
}
"""The longest interval of each named schedule, in days."""

_NAMED_INTERVALS_S = {"minutely": 60.0, "hourly": 3600.0} | {name: days * DAY_S for name, days in NAMED_DAYS.items()}

_PART = LazyPattern(r"(?P<first>\*|\d{1,2})(?:\.\.(?P<last>\d{1,2}))?(?:/(?P<step>\d{1,2}))?$", re.ASCII)
_DAY = LazyPattern(rf"({'|'.join(DAYS)})[a-z]*")
_MINUTES_PER_DAY = 24 * 60


@functools.lru_cache(maxsize=64)  # Hundreds of jobs share a few schedules.
def longest_interval(schedule: str) -> float | None:
    """Return the longest time between two runs of a schedule, in seconds.

    For example, `*/15` gives 900. Return None for a schedule that is not supported, such as one with a date.
    """
    parts = schedule.strip().lower().split()
    if len(parts) == 1 and parts[0] in _NAMED_INTERVALS_S:
        return _NAMED_INTERVALS_S[parts[0]]
    runs = _minutes_of_week(schedule)
    if not runs:
        return None
    runs += (runs[0] + 7 * _MINUTES_PER_DAY,)  # The last gap ends with the first run of the next week.
    return 60.0 * max(later - earlier for earlier, later in itertools.pairwise(runs))


def next_scheduled(schedule: str, after: datetime) -> datetime | None:
    """Return the first run of a schedule after a local time, or None if the schedule is not supported."""
    runs = _minutes_of_week(schedule)
    if not runs:
        return None
    monday = after.replace(hour=0, minute=0, second=0, microsecond=0) - timedelta(days=after.weekday())
    index = bisect_right(runs, (after - monday) // timedelta(minutes=1))
    weeks, index = divmod(index, len(runs))
    return monday + timedelta(weeks=weeks, minutes=runs[index])


@functools.lru_cache(maxsize=64)
def _minutes_of_week(schedule: str) -> tuple[int, ...]:
    """Return the sorted minutes after Monday midnight that a schedule selects, or none if it is not supported."""
    parts = schedule.strip().lower().split()
    days = set(range(7))
    if parts and parts[0][:3] in DAYS:
        numbered_days = _DAY.sub(lambda day: str(DAYS.index(day[1])), parts.pop(0).strip(","))
        days = _values(numbered_days, 7)
    minutes = _minutes_of_day(parts[0] if parts else "0:00")
    if not days or not minutes or len(parts) > 1:
        return ()
    return tuple(sorted(day * _MINUTES_PER_DAY + minute for day in days for minute in minutes))


def _minutes_of_day(time: str) -> list[int]:
    """Return the minutes after midnight that `hours:minutes` selects. A value without a colon selects minutes."""
    hours, minutes = time.split(":")[:2] if ":" in time else ("*", time)
    return [60 * hour + minute for hour, minute in itertools.product(_values(hours, 24), _values(minutes, 60))]


def _values(text: str, limit: int) -> set[int]:
    """Expand a schedule field such as `8..17,22`, `*/15` or `30/10` into numbers below `limit`.

    A range of weekdays such as `5..1` wraps around the end of the week. The result is empty if any part is invalid.
    """
    found: set[int] = set()
    for part in map(_PART.match, text.split(",")):
        numbers = _range_of_part(part, limit) if part else None
        if not numbers:
            return set()
        found |= {value % limit for value in numbers}
    return found


def _range_of_part(part: re.Match[str], limit: int) -> range | None:
    """Return the numbers of one part of a schedule field, such as `8..17`, or None if the part is invalid."""
    is_weekday_field = limit == 7  # Only a range of weekdays may run past the limit.
    first = 0 if part["first"] == "*" else int(part["first"])
    last = limit - 1 if part["step"] or part["first"] == "*" else first
    if part["last"]:
        last = int(part["last"])
    if last < first and is_weekday_field:
        last += 7
    step = int(part["step"] or 1)
    exceeds_limit = first >= limit or (last >= limit and not is_weekday_field)
    if first > last or exceeds_limit or step < 1:
        return None
    return range(first, last + 1, step)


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
        evidence=evidence_of_row(dump, row),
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


_LAST_EPOCH = 2**32  # A later time is damage, and may be beyond the range of datetime.
_LONGEST_ERROR = 300
_BARE_STATES = ("failed", "error")  # These states say that a job failed, but not why.
INTERVALS = 2  # A job may miss one run before it counts as late.
GRACE_S = 600.0
AWAY = ("unreachable", "fence_claimed", "inquorate", "ended")  # No job can replicate to a node in these states.


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `failing` and `stale` states of `job:<id>@<source>`. A stale job's `level` is late, old or never.

    A job is `failing` if its replication state shows errors, and `stale` if its last success is too old for its
    schedule. Staleness is checked only if the configurations of both the job and the guest are in the bundle. The
    field `ha` says whether HA manages the guest.
    """
    jobs = {(job.vmid, job.target): job for job in configuration.jobs or ()}
    for sync in configuration.syncs:
        guest = configuration.guest_of(sync.vmid)
        job = jobs.get((sync.vmid, sync.target))
        if _is_obsolete(configuration, sync, job, guest):
            continue
        sid = guest.sid if guest is not None else ""
        ha = "unknown"
        if sid and job is not None:
            ha = "yes" if configuration.is_under_ha(sid) else "no"
        if sync.failures or sync.error:
            yield _interval("failing", sync.last, job or _job_from_state(sync), sync, sid, ha)
        if sid and job is not None:
            yield from _stale(view, job, sync, sid, ha)


def _is_obsolete(
    configuration: Configuration, sync: ReplicationState, job: ReplicationJob | None, guest: Guest | None
) -> bool:
    """Return whether a replication state belongs to a job that no longer runs on that node.

    A state outlives its job and remains on a node that the guest has left. Not every bundle has the guest's
    configuration, so a missing guest proves nothing.
    """
    if job is None:
        return configuration.jobs is not None and bool(configuration.guests)
    has_moved = guest is not None and guest.node != sync.source
    return job.disabled or job.removing or has_moved


def _job_from_state(sync: ReplicationState) -> ReplicationJob:
    """Return a placeholder for a job whose configuration is not in the bundle."""
    return ReplicationJob(sync.jobid or f"{sync.vmid}-?", sync.vmid, sync.target)


def _stale(view: TimelineIndex, job: ReplicationJob, sync: ReplicationState, guest: str, ha: str) -> Iterator[Interval]:
    """Yield the `stale` state if a job has never succeeded or its last success is older than its schedule allows.

    The level is `never` if all runs have failed, `old` if the last success was more than a day ago, and otherwise
    `late`. A job that is running is not judged.
    """
    # The age is measured at the latest known time, from the replication state and the node's logs or the bundle.
    known_until = view.last_sign(sync.source) if end_of_logs(view) else newest_time(view)
    now = max(filter(None, (sync.seen, known_until)), default=None)
    allowed = longest_interval(job.schedule)
    if not sync.last_known or sync.running or now is None:
        return
    if sync.last is None:
        if sync.seen is not None and sync.failures:
            yield _interval("stale", None, job, sync, guest, ha, level="never")
        return
    age = now.seconds_since(sync.last)
    if allowed is not None and age > INTERVALS * allowed + (sync.duration_s or 0) + GRACE_S:
        level = "old" if age > DAY_S and age > INTERVALS * allowed else "late"
        facts = {
            "level": level,
            "age_s": f"{age:.0f}",
            "age": duration_words(round(age)),
            "allowed": duration_words(allowed),
        }
        yield _interval("stale", sync.last, job, sync, guest, ha, **facts)


def _interval(
    state: str, start: Instant | None, job: ReplicationJob, sync: ReplicationState, guest: str, ha: str, **age: str
) -> Interval:
    """Return the open `failing` or `stale` state of a job. `age` fills the fields that only a stale job has."""
    error = " ".join(sync.error.split()).rstrip(".")
    fields = {
        # An ID that ends with `?` is a placeholder from `_job_from_state`.
        "jobid": "" if job.id.endswith("?") else job.id,
        "guest": guest,
        "target": job.target,
        "failures": str(sync.failures),
        "error": "" if error.lower() in _BARE_STATES else error,
        "cause": replication_cause(sync.error),
        "ha": ha,
        "last_written": sync.last_written,
        **dict.fromkeys(("level", "age_s", "age", "allowed"), ""),
        **age,
    }
    return Interval(
        f"job:{job.id}@{sync.source}", state, start, None, fields, distinct_lines(sync.evidence, job.evidence)
    )


def find_recovered_jobs(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `recovered: yes`, with the interval's index, for each failure of a job that has since succeeded.

    `succeeded_at` is the time of a successful run, if the bundle has one. There may have been earlier ones.
    """
    failures = {
        index: interval
        for index, interval in enumerate(intervals)
        if interval.state == "failed" and interval.subject.startswith("job:")
    }
    by_end = sorted(failures.values(), key=lambda failure: failure.end.us if failure.end is not None else float("inf"))
    last_failures = {failure.subject: failure for failure in by_end}
    outages = [interval for interval in intervals if interval.subject.startswith("node:") and interval.state in AWAY]
    recoveries = {
        job: _recovery_fields(view, configuration, outages, failure) for job, failure in last_failures.items()
    }
    for index, failure in failures.items():
        if "recovered" not in failure.fields and (fields := recoveries[failure.subject]):
            yield index, fields


def end_at_last_failure(interval: Interval) -> Interval:
    """Close the failures of a job that has succeeded since; return any other interval unchanged."""
    if not interval.subject.startswith("job:") or interval.fields.get("recovered") != "yes":
        return interval
    return replace(interval, end=_last_failure(interval), fields={**interval.fields, "closed_by": ClosedBy.SUCCEEDED})


def _last_failure(failed: Interval) -> Instant | None:
    """Return when a job last failed within an interval of failures, or None if that is unknown.

    An interval that was closed because the errors stopped (`quiet`) or by a success ends at its last failure. Any other
    may end later, so its latest dated line is used.
    """
    if failed.fields.get("closed_by") in (ClosedBy.QUIET, ClosedBy.SUCCEEDED):
        return failed.end
    times = (failed.start, *(line.at for line in failed.evidence))
    return max(filter(None, times), key=lambda at: at.us, default=failed.end)


def _recovery_fields(
    view: TimelineIndex, configuration: Configuration, outages: Sequence[Interval], failed: Interval
) -> dict[str, str]:
    """Return the fields of a job that has succeeded since the last failure in `failed`, or none if it has not.

    The job's replication state decides if the bundle has it. The next best evidence is a success in the log or a
    snapshot on the target, and the last is that the errors have stopped.
    """
    since = _last_failure(failed)
    if since is None:
        return {}
    jobid, _, node = failed.subject.removeprefix("job:").partition("@")
    job = configuration.jobs_by_id.get(jobid)
    states = _current_states(configuration, jobid, node, job)
    if any(sync.failures for sync in states):
        return {}
    successes = _known_successes(view, node, jobid, states)
    if job is not None and not states:
        successes += runs_copied_to(configuration, job.target, jobid)
    if later := [at for at in successes if at.us > since.us]:
        return {"recovered": "yes", "succeeded_at": min(later).utc_words()}
    return {"recovered": "yes"} if not states and _does_silence_show_success(outages, failed, job, since) else {}


def _known_successes(view: TimelineIndex, node: str, jobid: str, states: Sequence[ReplicationState]) -> list[Instant]:
    """Return the times of the successful runs that a job's replication states and the node's logs show."""
    recorded = [sync.last for sync in states if sync.last is not None]
    logged = [at for at, _ in view.events_with(node, "jobid", jobid, "replication.run_ok")]
    return recorded + logged


def _does_silence_show_success(
    outages: Sequence[Interval], failed: Interval, job: ReplicationJob | None, since: Instant
) -> bool:
    """Return whether the errors of an enabled job have stopped, which shows a success because a failed run is retried.

    That does not hold if the errors suggest that the target was down, and the target was indeed unavailable then.
    """
    if failed.fields.get("closed_by") != ClosedBy.QUIET or job is None or job.disabled:
        return False
    return failed.fields.get("cause") not in TARGET_MAY_BE_DOWN or not _was_unavailable(outages, job.target, since)


def _current_states(
    configuration: Configuration, jobid: str, node: str, job: ReplicationJob | None
) -> list[ReplicationState]:
    """Return the replication states that show how a job that failed on `node` is doing now.

    The state moves with the guest. If the job is not configured or the configuration is missing, its state is found by
    its ID. Failing that, the guest's jobs on the node are used instead, unless their IDs show that it is not among them.
    """
    syncs = [sync for sync in configuration.syncs_of(jobid.partition("-")[0]) if sync.last_known]
    if job is not None:
        sources = (node, job.source)
        return [sync for sync in syncs if sync.target == job.target and sync.source in sources]
    if named := [sync for sync in syncs if sync.jobid == jobid]:
        return named
    was_deleted = configuration.jobs is not None
    return [sync for sync in syncs if sync.source == node and (was_deleted or not sync.jobid)]


def _was_unavailable(outages: Sequence[Interval], node: str, at: Instant) -> bool:
    """Return whether the node could not receive replication data at the given time."""
    own = (outage for outage in outages if outage.subject == f"node:{node}")
    begun = (outage for outage in own if outage.start is None or outage.start.us <= at.us)
    return any(outage.end is None or outage.end.us > at.us for outage in begun)
