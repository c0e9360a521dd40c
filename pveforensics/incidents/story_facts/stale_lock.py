"""The facts about a guest lock that no task holds."""

from pveforensics.history.actions.resources import guest_resource
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.model import StepMatch
from pveforensics.model.actions import Verb
from pveforensics.sources.task_types import NO_RESULT, noun_of_task
from pveforensics.timebase import FOREVER_US

FACTS = {
    "start_refused": "The time of the first start that failed because of the lock.",
    "holder_failed": "The time at which the task failed that left the lock behind.",
    "interrupted": "The kind of task whose process died and left the lock behind, with the time at which it ended.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return what the lock prevented, if the story is about a single one."""
    locks = context.matches("lock")
    if len(locks) != 1:
        return {}
    if locks[0].fields.get("why") == "failed":
        return {"holder_failed": _find_failed_holder(context, locks[0])}
    if "tool" not in locks[0].fields:
        return {}
    return {
        "start_refused": _find_refused_start(context, locks[0]),
        "interrupted": _find_dead_holder(context, locks[0]),
    }


def _find_dead_holder(context: StoryContext, lock: StepMatch) -> StoryFact | None:
    """Return the task that died with the lock, unless somebody has removed or set a lock since."""
    if lock.start is None or lock.fields["reason"] != "task_ended" or not lock.fields["status"].endswith(NO_RESULT):
        return None
    later = context.index.actions.on_resource(guest_resource(lock.fields["guest"]), lock.start.us, FOREVER_US)
    if any(action.verb is Verb.UNLOCK or "lock" in action.options for action in later):
        return None
    return StoryFact(noun_of_task(lock.fields["task"]), lock.evidence, lock.start)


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
