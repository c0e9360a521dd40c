"""The facts about nodes that lost quorum."""

from collections.abc import Sequence

from pveforensics.incidents.failures import nodes_of
from pveforensics.model import LIKELY, Interval
from pveforensics.summary.stories.context import StoryContext, StoryFact, StoryFacts
from pveforensics.summary.stories.general import describe_own_reason, describe_reason
from pveforensics.timebase import MINUTE, SECOND

FACTS = {
    "quorum_lost": "The loss of quorum, if corosync logged it once on each node and at about the same time.",
    "votes": "The votes that were left, if they are the same on all of these nodes.",
    "expected": "The expected votes.",
    "needed": "The votes that are needed for quorum.",
    "reason": "The words that give the cause, unless the preceding sentence makes it plain.",
    "is_disarmed": "HA was disarmed at that time.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the votes with which the nodes lost quorum."""
    losses = _find_losses(context)
    starts = [loss.start for loss in losses if loss.start]
    is_once_per_node = sorted(loss.node for loss in losses) == sorted(nodes_of(context.group))
    if not starts or not is_once_per_node or max(starts).us - min(starts).us > MINUTE:
        return {}
    is_link_doubtful = (context.incident.cause.confidence or 0) < LIKELY
    describe = describe_reason if is_link_doubtful else describe_own_reason
    return {
        "quorum_lost": context.fact_of(context.group),
        "votes": _common_value(losses, "votes"),
        "expected": _common_value(losses, "expected"),
        "needed": _common_value(losses, "needed"),
        "reason": describe(context.incident, context.group),
        "is_disarmed": bool(context.index.series("ha:cluster", "disarmed").spans.around(min(starts), 0)),
    }


def _find_losses(context: StoryContext) -> list[Interval]:
    losses: list[Interval] = []
    for finding in context.group:
        if finding.start is None or finding.intermittent:
            return []
        for node in finding.nodes:
            losses += context.index.series(f"node:{node}", "inquorate").starts.around(finding.start, 10 * SECOND)
    return [loss for loss in losses if loss.fields.get("opened_by") == "lost"]


def _common_value(losses: Sequence[Interval], field: str) -> StoryFact | None:
    values = {loss.fields.get(field, "") for loss in losses}
    return StoryFact(values.pop()) if len(values) == 1 else None
