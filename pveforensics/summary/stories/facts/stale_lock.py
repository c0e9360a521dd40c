"""The facts about a guest lock that no task holds."""

from pveforensics.model import StepMatch
from pveforensics.summary.stories.context import StoryContext, StoryFact, StoryFacts

FACTS = {
    "start_refused": "The time of the first start that failed because of the lock.",
    "holder_failed": "The time at which the task failed that left the lock behind.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return what the lock prevented, if the story is about a single one."""
    locks = context.matches("lock")
    if len(locks) != 1:
        return {}
    if locks[0].fields.get("why") == "failed":
        return {"holder_failed": _find_failed_holder(context, locks[0])}
    return {"start_refused": _find_refused_start(context, locks[0])} if "tool" in locks[0].fields else {}


def _find_failed_holder(context: StoryContext, lock: StepMatch) -> StoryFact | None:
    vmid = lock.fields["guest"].partition(":")[2]
    tasks = context.index.intervals(f"task:{lock.fields['type']}:{vmid}@{lock.node}", "failed")
    cited = (task for task in tasks if task.end and not set(task.evidence).isdisjoint(lock.evidence))
    return next((StoryFact(True, task.evidence, task.end) for task in cited), None)


def _find_refused_start(context: StoryContext, lock: StepMatch) -> StoryFact | None:
    task = "vzstart" if lock.fields["tool"] == "pct" else "qmstart"
    message = f"is locked ({lock.fields['lock']})"
    reports = context.findings_of("guest-start-failed", "guest-locked")
    for start in context.index.intervals(f"task:{task}:{lock.fields['vmid']}@{lock.node}", "failed"):
        own_reports = [report for report in reports if not set(report.evidence).isdisjoint(start.evidence)]
        if own_reports and message in start.fields.get("error", ""):
            return StoryFact(True, start.evidence, start.end, own_reports)
    return None
