"""Finds the guests that are still running on two nodes."""

from collections.abc import Iterator, Sequence

from pveforensics.advice.states.context import Need, StateContext
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Finding, Interval

_RULES = ("recovered-without-fence", "recovered-without-majority", "running-on-two-nodes")


def find_double_runs(context: StateContext) -> Iterator[Need]:
    """Yield a need for each guest of which the logs show two instances, and the end of neither."""
    findings = group_by_key((guest, finding) for finding in context.open_findings(*_RULES) for guest in finding.guests)
    runs = {run.fields["guest"]: run for run in context.case.history.intervals if _is_open_double_run(run)}
    for guest, run in runs.items():
        if guest in findings:
            yield _need(context, guest, run, findings[guest])


def _need(context: StateContext, guest: str, run: Interval, findings: Sequence[Finding]) -> Need:
    hosts = sorted((run.node, run.fields["other"]))
    is_split = run.fields.get("rejoined") == "no"
    owner = run.fields["kept"] if is_split else context.case.history.guest_nodes.get(guest, "")
    surplus = [host for host in hosts if host != owner]
    jobs = [job.id for job in context.configuration.jobs_of(guest.partition(":")[2])]
    # Each partition has its own copy of the job, and either copy can survive the merge.
    writers = hosts if is_split else [owner or run.node]
    return Need(
        "guest-running-twice",
        subject=guest,
        facts={
            **context.guest_facts(guest),
            "hosts": hosts,
            "is_split": is_split,
            "kept": owner,
            "surplus": surplus[0] if len(surplus) == 1 else "",
            "jobs": jobs,
            "job_copies": [{"job": job, "writer": writer} for writer in writers for job in jobs],
        },
        findings=tuple(findings),
        guests=(guest,),
        settles=(guest,),
    )


def _is_open_double_run(interval: Interval) -> bool:
    is_double_run = interval.state == "doubled" and interval.subject.startswith("guest:")
    return is_double_run and interval.end is None and interval.fields.get("by") != "forced_unseen"
