"""The facts about a node whose loss only the other nodes logged."""

from pveforensics.summary.stories.context import StoryContext, StoryFact, StoryFacts
from pveforensics.timebase import MINUTE, Instant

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
    if absence is None or not _is_near(absence.start, finding.start):
        return {}
    # Corosync reports the lost links some seconds before it drops the node. Both are the same event.
    lost_links = [
        loss
        for loss in context.findings_of("lost-on-the-network")
        if loss.nodes == finding.nodes and _is_near(loss.start, finding.start)
    ]
    confirmed = index.fence_confirmed_at(finding)
    cause = context.incident.cause
    return {
        "vanished": StoryFact(True, absence.evidence, absence.start, lost_links),
        "observers": context.name_nodes(absence.fields.get("seen_by", "").split()),
        "fence_confirmed": StoryFact(True, index.lines_at(confirmed, finding.evidence), confirmed)
        if confirmed
        else None,
        "is_unexplained": cause.finding in (finding, *lost_links) and not absence.fields.get("meanwhile"),
    }


def _is_near(moment: Instant | None, other: Instant) -> bool:
    return moment is not None and abs(moment.us - other.us) <= MINUTE
