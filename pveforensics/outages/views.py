"""Presents outages as the states that rules and the JSON report read. Nothing is decided here."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.jobs.replication import last_failure_of_job
from pveforensics.model import ClosedBy, Interval
from pveforensics.model.outages import Aspect, Capability, Observation, Outage, Outages, SeenIn
from pveforensics.timebase import HOUR, Instant, Meaning


def states_of_outages(outages: Outages) -> Iterator[Interval]:
    """Yield `working.shown` for the newest output of each capability, and the states of the outages that have ended."""
    for (capability, source), successes in outages.successes.items():
        if source is SeenIn.OUTPUT:
            newest = max(successes, key=lambda success: success.at.us)
            earliest = newest.at.plus(-newest.age_s)
            yield Interval(f"working:{capability}", "shown", earliest, newest.at, evidence=newest.evidence)
    for outage in (outage for own in outages.by_capability.values() for outage in own):
        proof = outage.worked_again
        if proof is None or proof.source is not SeenIn.LOG:
            continue
        if outage.capability.aspect is Aspect.UNPAUSED:
            yield _resumed(outage, proof)
        elif outage.capability.aspect is Aspect.LOGIN:
            yield from _was_locked_out(outage, proof)
        else:
            at = proof.at.meant_as(Meaning.DETECTED)
            yield Interval(f"worked:{outage.capability}", "again", at, at, evidence=proof.evidence)


def _resumed(outage: Outage, resume: Observation) -> Interval:
    pause = outage.failures[0]
    guest = outage.capability.name
    full = pause.defect
    fields = {
        "guest": guest,
        "actor": resume.actor,
        "why": pause.condition or ("full" if full else "request"),
        "paused_by": "" if full else pause.actor,
        "storage": full.actual if full else "",
        "suspects": " or ".join(full.similar) if full else "",
        "closed_by": ClosedBy.BACK.value,
    }
    lines = dict.fromkeys((*pause.evidence, *(full.evidence if full else ()), *resume.evidence))
    return Interval(f"guest:{guest}@{pause.node}", "resumed", pause.at, resume.at, fields, tuple(lines))


def _was_locked_out(outage: Outage, login: Observation) -> Iterator[Interval]:
    """Yield the lockout of the user who logged in next. If somebody else got in first, nobody was locked out."""
    own = [refusal for refusal in outage.failures if refusal.actor == login.actor]
    first = next((refusal for refusal in own if login.at.us - refusal.at.us <= HOUR), None)
    if first and first.defect:
        fields = {"account": login.actor, "problem": first.defect.problem, "closed_by": ClosedBy.BACK.value}
        lines = (*first.evidence, *login.evidence)
        yield Interval(f"node:{outage.node}", "was_locked_out", first.at, login.at, fields, lines)


def close_failed_jobs(intervals: Sequence[Interval], outages: Outages) -> Iterator[Interval]:
    """Yield all intervals. The failures of a replication job that has since succeeded end at the last of them."""
    for interval in intervals:
        last = last_failure_of_job(interval)
        if last is None:
            yield interval
            continue
        fields = dict(interval.fields)
        if "recovered" not in fields:
            fields |= _recovery_fields(Capability(Aspect.JOB, fields["jobid"]), last, outages)
        if fields.get("recovered") == "yes":
            fields["closed_by"] = ClosedBy.SUCCEEDED
        is_closed = fields.get("closed_by") in (ClosedBy.SUCCEEDED, ClosedBy.MOVED, ClosedBy.REMOVED)
        yield replace(interval, end=last, fields=fields) if is_closed else interval


def _recovery_fields(job: Capability, last_failure: Instant, outages: Outages) -> dict[str, str]:
    run = outages.first_success(job, last_failure.us, (SeenIn.INFERENCE,))
    if run is None:
        return {}
    fields = {"recovered": "yes"}
    if run.at.meaning is not Meaning.DETECTED:
        fields["succeeded_at"] = run.at.utc_words()
    if outages.by_capability[job][-1].worked_again is None:
        fields["failed_again"] = "yes"
    return fields
