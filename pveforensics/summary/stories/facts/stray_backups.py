"""The facts of backups that filled the root file system: their job, and what stopped working."""

from itertools import islice

from pveforensics.history.jobs.backup_runs import START_DELAY_S, due_times, runs_of_node
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.web_requests import web_requests
from pveforensics.setup.dependencies.jobs import backup_jobs
from pveforensics.summary.clauses import describe, in_mid_sentence
from pveforensics.summary.stories.context import StoryContext, StoryFact, StoryFacts

FACTS = {
    "job": "The ID of the only job for the storage.",
    "is_disabled": "Whether that job is disabled now.",
    "creator": "Who created that job, with the time.",
    "blocked": "The time from which pmxcfs could not write.",
    "missed": "The clause about the backups that then did not start.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts."""
    missed = context.findings_on_same_nodes("scheduled-backup-missed")[:1]
    clause = in_mid_sentence(describe(missed, context.index), context.index.nodes) if missed else ""
    return {
        **_describe_job(context),
        "blocked": context.fact_of(context.findings_on_same_nodes("pmxcfs-blocked")),
        "missed": context.fact_of(missed, clause),
    }


def _describe_job(context: StoryContext) -> StoryFacts:
    """Return the job and its creator. The request names no job, so the job must have had its first run right after it."""
    view, node = context.view, context.only_node
    jobs = [job for job in backup_jobs(view) if job.scope.storage in context.finding.storages]
    if len(jobs) != 1 or not node:
        return {}
    job = jobs[0]
    first = next(
        (run for run in runs_of_node(view, node) if run.scope and run.scope.storage == job.scope.storage), None
    )
    creations = (
        request for request in web_requests(view) if (request.method, request.path) == ("POST", "cluster/backup")
    )
    fitting = [
        request
        for request in creations
        for due in islice(due_times(view, node, job, request.at), 1)
        if first and 0 <= first.start.seconds_since(due) <= START_DELAY_S
    ]
    creator = StoryFact(fitting[0].user, fitting[0].evidence, fitting[0].at) if len(fitting) == 1 else None
    return {"job": StoryFact(job.id, distinct_lines(job.line)), "creator": creator, "is_disabled": not job.is_enabled}
