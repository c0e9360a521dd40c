"""Finds the backup job that filled the root file system, and who created it."""

from itertools import islice

from pveforensics.history.jobs.backup_runs import START_DELAY_S, due_times, runs_of_node
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.web_requests import web_requests
from pveforensics.setup.dependencies.jobs import backup_jobs


def find_job_facts(context: StoryContext) -> StoryFacts:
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
