"""The facts about a guest lock that no task holds."""

from pveforensics.model import StepMatch
from pveforensics.summary.stories.context import StoryContext, StoryFact, StoryFacts

FACTS = {
    "start_refused": "The time of the first start that failed because of the lock.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return what the lock prevented, if the story is about a single one."""
    locks = context.matches("lock")
    return {"start_refused": _find_refused_start(context, locks[0])} if len(locks) == 1 else {}


def _find_refused_start(context: StoryContext, lock: StepMatch) -> StoryFact | None:
    task = "vzstart" if lock.fields["tool"] == "pct" else "qmstart"
    message = f"is locked ({lock.fields['lock']})"
    reports = context.findings_of("guest-start-failed", "guest-locked")
    for start in context.index.intervals(f"task:{task}:{lock.fields['vmid']}@{lock.node}", "failed"):
        own_reports = [report for report in reports if not set(report.evidence).isdisjoint(start.evidence)]
        if own_reports and message in start.fields.get("error", ""):
            return StoryFact(True, start.evidence, start.end, own_reports)
    return None
