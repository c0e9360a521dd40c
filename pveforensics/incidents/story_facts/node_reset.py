"""The facts about a node that went down without a shutdown."""

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.failures import failure_time
from pveforensics.model import Finding
from pveforensics.timebase import SECOND

FACTS = {
    "log_end": "The last line of the only node, if a complete system log ends there without any part of a shutdown.",
    "has_hint": "The logs have a message or a known bug that may explain the reset.",
    "has_long_silence": "The log was so idle that the narrative says how little its last line dates the reset.",
    "responder": "The account that logged in during an earlier failure which lasted until the node went down.",
    "has_later_fault": "A second fault kept the node from returning to service.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return how the log of the node ends."""
    headline = context.finding.headline
    is_single = len(context.group) == 1 and len(context.finding.nodes) == 1
    return {
        "log_end": _find_log_end(context, context.finding) if is_single else None,
        "has_hint": bool(headline.lead or headline.known or headline.detail),
        "has_long_silence": context.incident.particulars.silence is not None,
        "responder": _find_responder(context),
        "has_later_fault": context.incident.later_fault is not None,
    }


def _find_responder(context: StoryContext) -> StoryFact | None:
    fault = context.incident.interrupted_fault
    if fault is None or fault.start is None or fault.end is None:
        return None
    # A session that has been open for long shows nobody at work.
    logins = (login for login in context.index.case.history.logins if login.node in fault.nodes)
    new = [login for login in logins if fault.start <= login.start <= fault.end]
    return StoryFact(new[-1].user, new[-1].evidence) if new else None


def _find_log_end(context: StoryContext, finding: Finding) -> StoryFact | None:
    """Return the last line. The log of one unit or a list of boots cannot show that no reason was logged."""
    node, at = finding.nodes[0], failure_time(finding)
    if at is None or not at.meaning.is_earliest or not context.view.covered(node, at, at):
        return None
    ends = context.index.series(f"node:{node}", "ended").starts.around(at, SECOND)
    outlived = context.index.series(f"node:{node}", "outlived_log").spans.around(at, SECOND)
    if outlived or not ends or any(end.fields.get("cut") for end in ends):
        return None
    return context.fact_of([finding])
