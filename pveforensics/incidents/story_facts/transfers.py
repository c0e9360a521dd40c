"""The facts of the migrations that failed because their target could not receive guests."""

from pveforensics.findings.matched_facts import matches_of
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts

FACTS = {
    "first_migration": "The guest of the first failed migration, with the time of the failure.",
    "last_migration": "The same for the last one, if there were several.",
    "migration_count": "The number of failed migrations, if there were more than two.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts of the failed migrations in the incident whose end is logged."""
    failures = context.findings_of("migration-failed")
    if context.incident.view.head in failures:
        return {}  # The main failure always gets a sentence of its own.
    tasks = ((task.end, task) for task in matches_of(failures, "task") if task.end and task.fields["guest"])
    migrations = [
        StoryFact(context.name_guests([task.fields["guest"]]).value, task.evidence, at, failures)
        for at, task in sorted(tasks, key=lambda dated: dated[0])
    ]
    return {
        "first_migration": next(iter(migrations), None),
        "last_migration": migrations[-1] if len(migrations) > 1 else None,
        "migration_count": str(len(migrations)) if len(migrations) > 2 else None,
    }
