"""The facts of backups that filled the root file system: their job, and what stopped working."""

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFacts
from pveforensics.incidents.circumstances.stray_backups import find_job_facts
from pveforensics.summary.clauses import describe, in_mid_sentence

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
        **find_job_facts(context),
        "blocked": context.fact_of(context.findings_on_same_nodes("pmxcfs-blocked")),
        "missed": context.fact_of(missed, clause),
    }
