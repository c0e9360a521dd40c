"""The runs of the replication jobs that have failed. A successful run rarely leaves a log line."""

from collections.abc import Iterator, Sequence

from pveforensics.history.jobs.replication import last_failure_of_job
from pveforensics.history.jobs.retries import RUN_S, end_of_silent_retry
from pveforensics.history.jobs.runs import FAILED, REFUSED, runs_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation, SeenIn
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.replication_states import runs_copied_to
from pveforensics.setup.parts import ReplicationJob, ReplicationState
from pveforensics.timebase import MINUTE, Instant, Meaning

_AWAY = ("unreachable", "fence_claimed", "inquorate", "ended")  # No job can replicate to a node in these states.


def observe_jobs(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the failures of each job, and the successes that its logs, states and snapshots show."""
    configuration = configuration_of_view(view)
    absences = [state for state in intervals if state.is_about("node") and state.state in _AWAY]
    dated = [(last, failed) for failed in intervals if (last := last_failure_of_job(failed))]
    dated.sort(key=lambda pair: pair[0].us)
    newest = {}
    for last, failed in dated:
        job = Capability(Aspect.JOB, failed.fields["jobid"])
        yield Observation(
            job, failed.start or last, Effect.FAILING, failed.evidence[:1], until_us=last.us, node=failed.node
        )
        newest[job, failed.node] = (failed, last)
    last_of_job = {failed.fields["jobid"]: last for last, failed in dated}
    for (job, _), (failed, last) in newest.items():
        runs = _runs_on_any_node(view, configuration, job.name)
        yield from (Observation(job, run, source=SeenIn.INFERENCE) for run in runs)
        # If the job worked and then failed on another node, its state tells only about that later failure.
        if not any(last < run < last_of_job[job.name] for run in runs):
            yield from _after_last_failure(view, absences, failed, last)


def _after_last_failure(
    view: TimelineIndex, absences: Sequence[Interval], failed: Interval, last: Instant
) -> Iterator[Observation]:
    """Yield how a job has done since its last logged failure on a node.

    The job's replication state decides if the bundle has it. The next best evidence is a success in the log or a
    snapshot on the target, and the last is that the errors have stopped.
    """
    configuration = configuration_of_view(view)
    jobid = failed.fields["jobid"]
    capability = Capability(Aspect.JOB, jobid)
    job = configuration.jobs_by_id.get(jobid)
    states = _current_states(configuration, jobid, failed.node, job)
    if failing := [sync for sync in states if sync.failures]:
        since = max((last, *(sync.last.plus(1) for sync in failing if sync.last)))
        yield Observation(capability, since, Effect.FAILING, source=SeenIn.INFERENCE, is_open=True)
        return
    runs = _known_successes(view, failed.node, jobid, states)
    if job is not None and not states:
        runs += runs_copied_to(configuration, job.target, jobid)
    later = [run for run in runs if run.us > last.us]
    if not later and not states and (over := _end_of_successful_retry(view, absences, failed, job, last)):
        later.append(over.meant_as(Meaning.DETECTED))
    if later:
        yield from _date_recovery(view, capability, last, min(later))
    yield from (Observation(capability, run, source=SeenIn.INFERENCE) for run in later)


def _date_recovery(view: TimelineIndex, job: Capability, failed: Instant, proven: Instant) -> Iterator[Observation]:
    """Yield the first whole run after a failure. Logins do not prove that a job works, but they date such a proof."""
    if run := runs_of(view, job.name).first_whole(failed.us, proven.us):
        yield Observation(job, run.end.meant_as(Meaning.DETECTED), evidence=run.evidence, source=SeenIn.INFERENCE)


def _runs_on_any_node(view: TimelineIndex, configuration: Configuration, jobid: str) -> list[Instant]:
    """Return the starts of the successful runs of a job, wherever it ran and whatever its state is now."""
    runs = list(runs_of(view, jobid).recorded.at)
    failed_us = max((at.us for at, _ in view.events_of_all_with("jobid", jobid, FAILED, *REFUSED)), default=0)
    for node in configuration.listings:
        # A failed run removes its snapshot, but the newest one may be that of a run in progress.
        runs += (run for run in runs_copied_to(configuration, node, jobid) if run.us < failed_us - MINUTE)
    return runs


def _known_successes(view: TimelineIndex, node: str, jobid: str, states: Sequence[ReplicationState]) -> list[Instant]:
    """Return the times of the successful runs that a job's replication states and the node's logs show."""
    recorded = [sync.last for sync in states if sync.last is not None]
    logged = [at for at, _ in view.events_with(node, "jobid", jobid, "replication.run_ok")]
    return recorded + logged


def _end_of_successful_retry(
    view: TimelineIndex, outages: Sequence[Interval], failed: Interval, job: ReplicationJob | None, since: Instant
) -> Instant | None:
    """Return by when an enabled job must have been retried, if it has logged no error since. It may have worked earlier.

    There is no retry while the scheduler is stopped, or while either node is outside the quorate partition.
    """
    is_silent = failed.fields.get("closed_by") in (ClosedBy.QUIET, ClosedBy.NOTHING)
    if not is_silent or failed.fields.get("awaits_retry") or job is None or job.disabled:
        return None
    over = end_of_silent_retry(view, failed.node, failed.start or since, since, int(failed.fields.get("count", 1)))
    # The job moves with its guest, so it may have failed again on another node.
    failures = view.events_of_all_with("jobid", job.id, FAILED, *REFUSED)
    if over is None or any(since < at <= over and event.node != failed.node for at, event in failures):
        return None
    moments = (over.plus(-RUN_S), over)
    was_held_up = any(_was_unavailable(outages, node, at) for node in (failed.node, job.target) for at in moments)
    return None if was_held_up else over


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
