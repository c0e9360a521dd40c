"""Finds the failed replication jobs that may work again, which only the state of the job would show."""

from collections.abc import Iterable, Iterator

from pveforensics.history.actions.resources import vmids_in
from pveforensics.history.jobs.replication import LASTING_CAUSES, TARGET_MAY_BE_DOWN, last_failure_of_job
from pveforensics.history.jobs.retries import EARLY_RETRIES, PASS_S
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Finding, Interval
from pveforensics.model.changes import JOBS_FILE, Change
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect, Capability
from pveforensics.timebase import FOREVER_US, Instant

_CLASSES = ("replication_failure", "replication_divergence")


def is_unconfirmed(index: CaseIndex, finding: Finding) -> bool:
    """Return whether a finding reports failed runs, and nothing shows whether its jobs still fail."""
    is_of_runs = finding.class_ in _CLASSES and finding.impact.effect == "unknown" and index.is_from_logs(finding)
    if not is_of_runs or not finding.jobs or finding.recovered_by:
        return False
    return all(_may_work_again(index, job) for job in finding.jobs)


def find_unrepaired_divergences(index: CaseIndex, findings: Iterable[Finding]) -> Iterator[str]:
    """Yield the unconfirmed jobs that lacked a common snapshot in their last logged run, and have no logged repair."""
    unconfirmed = (finding for finding in findings if finding.id in index.case.at_end.unconfirmed)
    for job in (job for finding in unconfirmed for job in finding.jobs):
        failed = _last_series(index, job)
        last = last_failure_of_job(failed) if failed and failed.fields["cause"] == "diverged" else None
        if last and not _was_worked_on(index, job, last):
            yield job


def find_good_runs(index: CaseIndex, findings: Iterable[Finding]) -> list[Interval]:
    """Return the logins of a whole run for each unconfirmed job of these findings, or nothing if one has none."""
    unconfirmed = (finding for finding in findings if finding.id in index.case.at_end.unconfirmed)
    series = (_last_series(index, job) for job in dict.fromkeys(job for each in unconfirmed for job in each.jobs))
    runs = [_find_run_after(index, failed) if failed else None for failed in series]
    return list(filter(None, runs)) if all(runs) else []


def find_run_before(index: CaseIndex, failure: Finding) -> Interval | None:
    """Return the last whole run before the only job of a finding began to fail."""
    if len(failure.jobs) != 1 or failure.class_ not in _CLASSES or failure.start is None:
        return None
    series = (index.intervals(f"job:{failure.jobs[0]}@{node}", "last_good_run") for node in failure.nodes)
    failed_at = failure.start.utc_words()
    return next((run for runs in series for run in runs if run.fields["failed_at"] == failed_at), None)


def find_edit_of_jobs(index: CaseIndex, since: Instant, until: Instant) -> Change | None:
    """Return the last write to replication.cfg, if that was in a period. It may concern any job."""
    edits = (change for change in index.case.history.changes if change.subject == JOBS_FILE and not change.key)
    return next((edit for edit in edits if edit.at and since < edit.at < until), None)


def _find_run_after(index: CaseIndex, failed: Interval) -> Interval | None:
    last = last_failure_of_job(failed)
    runs = index.intervals(failed.subject, "next_good_run")
    return next((run for run in runs if last and run.start and run.start > last), None)


def find_returned_target(index: CaseIndex, finding: Finding) -> str:
    """Return the node that has come back since the last failure of a finding's only job, if no retry has followed."""
    if finding.class_ != "replication_failure" or len(finding.jobs) != 1:
        return ""
    series = (index.intervals(f"job:{finding.jobs[0]}@{node}", "failed") for node in finding.nodes)
    for failed in (failures[-1] for failures in series if failures):
        last = last_failure_of_job(failed)
        if last and failed.fields.get("awaits_retry") and (target := _target_back_since(index, failed, last)):
            return target
    return ""


def _target_back_since(index: CaseIndex, failed: Interval, last: Instant) -> str:
    if failed.fields["cause"] not in TARGET_MAY_BE_DOWN:
        return ""
    target = failed.fields["peer"]
    return target if index.returns_of(target).any_between(last.us, FOREVER_US) else ""


def _last_series(index: CaseIndex, job: str) -> Interval | None:
    """Return the last failures of a job, unless something shows whether they are over."""
    outage = index.outages.unrecovered(Capability(Aspect.JOB, job))
    if outage is None or outage.is_open:
        return None
    series = index.intervals(f"job:{job}@{outage.failures[-1].node}", "failed")
    return series[-1] if series else None


def _may_work_again(index: CaseIndex, job: str) -> bool:
    """Return whether a job can have succeeded since its last error. A successful run leaves no line."""
    failed = _last_series(index, job)
    if failed is None or index.end is None:
        return False
    if _find_run_after(index, failed):
        return True
    last = last_failure_of_job(failed)
    if last is None or index.end.seconds_since(last) <= PASS_S:
        return False
    return _was_worked_on(index, job, last) or not _is_persistent(index, failed, last)


def _is_persistent(index: CaseIndex, failed: Interval, last: Instant) -> bool:
    """Return whether an error has outlasted the early retries, or needs a repair that no run can have followed."""
    cause = failed.fields["cause"]
    if _target_back_since(index, failed, last):
        return False
    if int(failed.fields["count"]) > EARLY_RETRIES or "no_run_since" in failed.fields:
        return True
    had_shell = any(login.end > last for login in reversed(index.case.history.logins))
    return cause in LASTING_CAUSES and not had_shell


def _was_worked_on(index: CaseIndex, job: str, since: Instant) -> bool:
    """Return whether somebody has changed a job or a volume of its guest."""
    resource = Resource(ResourceKind.JOB, job)
    vmid = job.partition("-")[0]
    actions = index.actions.around_resources([resource], since.us, FOREVER_US)
    return any(action.resource == resource or vmid in vmids_in(action.operands) for action in actions)
