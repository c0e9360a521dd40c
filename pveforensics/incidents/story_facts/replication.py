"""The facts of a replication job that cannot update its replica."""

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts, first_event
from pveforensics.incidents.implied_actions import find_set_aside_disks
from pveforensics.index.evidence import distinct_lines

FACTS = {
    "job": "The ID of the job.",
    "target": "The node of the replica, if the job still runs on the node of the failure.",
    "volumes": "The volumes without a common snapshot.",
    "restored": "The time of the restore that gave the guest disks without the snapshots of its replica.",
    "set_aside": "The renamed disks of the diverged replica.",
    "set_aside_on": "The node that has those disks.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts of a single job."""
    ids = {job for finding in context.group for job in finding.jobs}
    if len(ids) != 1:
        return {}
    job_id = ids.pop()
    restore = context.index.changes.restore_behind(context.finding)
    return {
        **_find_set_aside(context),
        "restored": StoryFact(evidence=restore.evidence, at=restore.at) if restore else None,
        "job": job_id,
        "target": _find_target(context, job_id),
        "volumes": first_event(context.cited_events("replication.divergence"), "volids"),
    }


def _find_set_aside(context: StoryContext) -> StoryFacts:
    disks = find_set_aside_disks(context.index, context.finding)
    if not disks:
        return {}
    volumes = [disk.fields["volume"] for disk in disks]
    lines = [line for disk in disks for line in disk.evidence]
    return {"set_aside": StoryFact(volumes, lines), "set_aside_on": disks[0].fields["target"]}


def _find_target(context: StoryContext, job_id: str) -> StoryFact | None:
    """Return the configured target. A migration or failover since the failure has reversed the job."""
    vmid = job_id.partition("-")[0]
    guest = context.configuration.guest_of(vmid)
    jobs = context.setup.replication(guest.sid, context.finding.start).or_else(()) if guest else ()
    job = next((job for job in jobs if job.id == job_id and job.target), None)
    if job is None or guest is None or context.finding.nodes != (guest.node,) or job.target == guest.node:
        return None
    return StoryFact(job.target, distinct_lines(job.evidence))
