"""The facts about nodes that lost quorum."""

from pveforensics.incidents.causes.fences import was_ha_disarmed
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.failures import nodes_of
from pveforensics.summary.stories.general import describe_reason
from pveforensics.timebase import MINUTE, SECOND

FACTS = {
    "quorum_lost": "The loss of quorum, if corosync logged it once on each node and at about the same time.",
    "last_turn": "The last loss, if another node had regained quorum by then.",
    "last_loss": "The last loss, if it was not in the same second as the first.",
    "reason": "The words that give the cause, unless the preceding sentence makes it plain.",
    "is_disarmed": "HA was disarmed at that time.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the votes with which the nodes lost quorum."""
    losses = [loss for loss in context.matches("loss") if loss.fields.get("opened_by") == "lost"]
    starts = [loss.start for loss in losses if loss.start]
    is_once_per_node = sorted(loss.node for loss in losses) == sorted(nodes_of(context.group))
    if not starts or not is_once_per_node or max(starts).us - min(starts).us > MINUTE:
        return {}
    is_in_turns = any(loss.end and loss.end < max(starts) for loss in losses)
    is_simultaneous = min(starts).us // SECOND == max(starts).us // SECOND
    return {
        "quorum_lost": context.fact_of(context.group),
        "last_turn": StoryFact(at=max(starts)) if is_in_turns else None,
        "last_loss": None if is_simultaneous else StoryFact(at=max(starts)),
        "reason": describe_reason(context.incident, context.group),
        "is_disarmed": was_ha_disarmed(context.index, min(starts)),
    }
