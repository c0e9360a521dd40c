"""The facts about a guest lock that no task holds."""

from pveforensics.model import Interval
from pveforensics.summary.stories.context import StoryContext, StoryFact, StoryFacts

FACTS = {
    "lock": "The kind of lock that the only guest has, such as `backup`.",
    "start_refused": "The time of the first start that failed because of the lock.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the lock and what it prevented."""
    finding = context.finding
    if len(context.group) > 1 or len(finding.guests) != 1 or not finding.nodes:
        return {}
    lock = next(iter(context.index.intervals(f"lock:{finding.guests[0]}@{finding.nodes[0]}", "set")), None)
    if lock is None:
        return {}
    return {
        "lock": StoryFact(lock.fields["lock"], lock.evidence),
        "start_refused": _find_refused_start(context, lock),
    }


def _find_refused_start(context: StoryContext, lock: Interval) -> StoryFact | None:
    task = "vzstart" if lock.fields["tool"] == "pct" else "qmstart"
    message = f"is locked ({lock.fields['lock']})"
    reports = context.findings_of("guest-start-failed", "guest-locked")
    for start in context.index.intervals(f"task:{task}:{lock.fields['vmid']}@{lock.node}", "failed"):
        own_reports = [report for report in reports if not set(report.evidence).isdisjoint(start.evidence)]
        if own_reports and message in start.fields.get("error", ""):
            return StoryFact(True, start.evidence, start.end, own_reports)
    return None
