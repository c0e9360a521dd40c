"""The facts about a node whose loss only the other nodes logged."""

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.timebase import MINUTE

FACTS = {
    "vanished": "The time at which corosync dropped the only node, which had sent no leave message.",
    "observers": "The nodes that logged this.",
    "fence_confirmed": "The time at which the HA manager acquired the lock of the node.",
    "is_unexplained": "Nothing but the silence of the node is known.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return what the other nodes saw."""
    finding, index = context.finding, context.index
    is_single = len(context.group) == 1 and len(finding.nodes) == 1
    if not is_single or finding.start is None or finding.intermittent:
        return {}
    absence = next(iter(context.matches("gone")), None)
    if absence is None or absence.start is None or abs(absence.start.us - finding.start.us) > MINUTE:
        return {}
    # Corosync reports the lost links some seconds before it drops the node. Both are the same event.
    lost_links = context.simultaneous("lost-on-the-network", finding.start)
    confirmed = index.fence_confirmed_at(finding)
    confirmation = StoryFact(True, index.lines_at(confirmed, finding.evidence), confirmed) if confirmed else None
    cause = context.incident.cause
    return {
        "vanished": StoryFact(True, absence.evidence, absence.start, lost_links),
        "observers": context.name_nodes(absence.fields.get("seen_by", "").split()),
        "fence_confirmed": confirmation,
        "is_unexplained": cause.finding in (finding, *lost_links) and not absence.fields.get("meanwhile"),
    }
