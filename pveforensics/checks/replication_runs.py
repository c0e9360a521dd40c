"""Finds the replication jobs that are failing or behind schedule."""

import functools
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.history.trackers.storage.replication import FAILED, REFUSED, TARGET_MAY_BE_DOWN
from pveforensics.index.bundle_time import end_of_logs, newest_time
from pveforensics.index.by_node import sort_times_by_name
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.logged_runs import logged_runs
from pveforensics.index.meanings import replication_cause
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.successful_runs import runs_copied_to
from pveforensics.setup.parts import Guest, ReplicationJob, ReplicationState
from pveforensics.setup.schedules import DAY_S, longest_interval
from pveforensics.timebase import MINUTE, Instant, duration_words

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


def find_refused_keys(
    _view: TimelineIndex, _configuration: Configuration, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the cause `ssh_key` for each job whose SSH connection failed as a migration to its target did on a key.

    The next run overwrites the job's log with the reason, whereas the log of the migration is kept.
    """
    migrations = (task for task in intervals if task.state == "failed" and task.fields.get("how") == "migration")
    refusals = sort_times_by_name(
        (task.fields["target"], task.start)
        for task in migrations
        if task.start and task.fields.get("target") and replication_cause(task.fields.get("reason", "")) == "ssh_key"
    )
    for index, run in enumerate(intervals if refusals else ()):
        refused = refusals.get(run.fields.get("peer", "")) if run.fields.get("cause") == "command_failed" else None
        if refused and run.start and refused.any_between(run.start.us - 2 * MINUTE, run.start.us + 2 * MINUTE):
            yield index, {"cause": "ssh_key"}


def find_recovered_jobs(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `recovered: yes`, with the interval's index, for each failure of a job that has since succeeded.

    `succeeded_at` is the time of a successful run, if the bundle has one. There may have been earlier ones. An open
    failure of a job that has moved or was removed gets `closed_by`, because its node will never log a success.
    """
    failures = {
        index: interval
        for index, interval in enumerate(intervals)
        if interval.state == "failed" and interval.subject.startswith("job:")
    }
    recoveries = _recoveries_from_last_failures(view, configuration, intervals, failures.values())
    runs_of = functools.cache(functools.partial(_runs_on_any_node, view, configuration))
    departures = _departures(intervals)
    for index, failure in failures.items():
        since = _last_failure(failure)
        if "recovered" in failure.fields or since is None:
            continue
        if fields := recoveries[failure.subject]:
            yield index, fields
        elif success := runs_of(failure.fields["jobid"]).after(since.us):
            yield index, {"recovered": "yes", "failed_again": "yes", "succeeded_at": success.utc_words()}
        elif failure.end is None and (closed_by := _why_job_is_gone(configuration, departures, failure, since)):
            yield index, {"closed_by": closed_by}


def _recoveries_from_last_failures(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval], failures: Iterable[Interval]
) -> dict[str, dict[str, str]]:
    """Return the recovery fields for the last failure of each job on each node, by its subject."""
    by_end = sorted(failures, key=lambda failure: failure.end.us if failure.end is not None else float("inf"))
    last_failures = {failure.subject: failure for failure in by_end}
    outages = [interval for interval in intervals if interval.subject.startswith("node:") and interval.state in AWAY]
    return {job: _recovery_fields(view, configuration, outages, failure) for job, failure in last_failures.items()}


def _runs_on_any_node(view: TimelineIndex, configuration: Configuration, jobid: str) -> SortedTimes:
    """Return the starts of the successful runs of a job, wherever it ran and whatever its state is now."""
    job = configuration.jobs_by_id.get(jobid)
    runs = [run for node in view.nodes for run in logged_runs(view, node, jobid)]
    failed_us = max((at.us for at, _ in view.events_of_all_with("jobid", jobid, FAILED, *REFUSED)), default=0)
    for node in configuration.listings:
        # A failed run removes its snapshot, but the newest one may be that of a run in progress.
        runs += (run for run in runs_copied_to(configuration, node, jobid) if run.us < failed_us - MINUTE)
    for sync in configuration.syncs_of(jobid.partition("-")[0]):
        is_of_job = sync.jobid == jobid or (job is not None and sync.target in (job.target, job.source))
        if is_of_job and sync.last is not None:
            runs.append(sync.last)
    return SortedTimes.build(runs)


def _departures(intervals: Sequence[Interval]) -> Mapping[str, SortedTimes]:
    """Return when each guest left each node, by keys such as `100@pve1`."""
    stays = (stay for stay in intervals if stay.state == "hosted")
    return sort_times_by_name(
        (f"{stay.subject.rpartition(':')[2]}@{stay.fields['node']}", stay.end) for stay in stays if stay.end
    )


def _why_job_is_gone(
    configuration: Configuration, departures: Mapping[str, SortedTimes], failed: Interval, since: Instant
) -> ClosedBy:
    """Return why a job no longer runs on the node on which it last failed at `since`, if that is so."""
    moves = departures.get(f"{failed.fields['guest']}@{failed.node}")
    if moves is not None and moves.after(since.us):
        return ClosedBy.MOVED
    is_configuration_known = configuration.jobs is not None and bool(configuration.guests)
    if is_configuration_known and failed.fields["jobid"] not in configuration.jobs_by_id:
        return ClosedBy.REMOVED
    return ClosedBy.NOTHING


def end_at_last_failure(interval: Interval) -> Interval:
    """Close the failures of a job that has since succeeded, moved or gone; return any other interval unchanged."""
    if not interval.subject.startswith("job:"):
        return interval
    if interval.fields.get("closed_by") in (ClosedBy.MOVED, ClosedBy.REMOVED):
        return replace(interval, end=_last_failure(interval))
    if interval.fields.get("recovered") != "yes":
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
