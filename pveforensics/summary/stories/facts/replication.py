"""The facts of a replication job that cannot update its replica."""

from pveforensics.index.evidence import distinct_lines
from pveforensics.summary.stories.context import StoryContext, StoryFact, StoryFacts, first_event

FACTS = {
    "job": "The ID of the job.",
    "target": "The node of the replica, if the job still runs on the node of the failure.",
    "volumes": "The volumes without a common snapshot.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts of a single job."""
    ids = {job for finding in context.group for job in finding.jobs}
    if len(ids) != 1:
        return {}
    job_id = ids.pop()
    return {
        "job": job_id,
        "target": _find_target(context, job_id),
        "volumes": first_event(context.cited_events("replication.divergence"), "volids"),
    }


def _find_target(context: StoryContext, job_id: str) -> StoryFact | None:
    """Return the configured target. A migration or failover since the failure has reversed the job."""
    vmid = job_id.partition("-")[0]
    guest = context.configuration.guest_of(vmid)
    jobs = context.setup.replication(guest.sid, context.finding.start).or_else(()) if guest else ()
    job = next((job for job in jobs if job.id == job_id and job.target), None)
    if job is None or guest is None or context.finding.nodes != (guest.node,) or job.target == guest.node:
        return None
    return StoryFact(job.target, distinct_lines(job.evidence))
