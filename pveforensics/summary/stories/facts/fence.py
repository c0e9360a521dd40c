"""The facts about nodes that were reset by their watchdogs."""

from pveforensics.incidents.causes.certainty import basis_of_failure, claimed_causes
from pveforensics.incidents.causes.fences import WITHOUT_QUORUM, describe_lost_locks, find_fence_facts, mechanism_clause
from pveforensics.incidents.circumstances.state_lines import lines_of_expiry
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.failures import nodes_of
from pveforensics.model.hedges import hedge
from pveforensics.summary.stories.general import describe_reason
from pveforensics.timebase import MINUTE

FACTS = {
    "reset": "The resets, if each node had one and all happened at about the same time.",
    "expiry": "The lines in which the watchdogs expired, if any were logged.",
    "doubt": "`likely` or `possibly`, if it is not confirmed that the watchdog caused the resets.",
    "without_quorum": "Each node was without quorum in its last minute.",
    "is_cluster_without_quorum": "That is true of every node of the cluster.",
    "implied_quorum_loss": "The losses of quorum, if they go without saying because no two nodes stayed connected.",
    "lost_lock": "The sentences on why HA stopped updating the watchdog.",
    "reason": "The words that give the cause, unless the logged mechanism makes it plain.",
}

_TOGETHER_US = 2 * MINUTE


def find_facts(context: StoryContext) -> StoryFacts:
    """Return how the watchdogs came to expire."""
    if not _happened_together(context):
        return {}
    node_count = len(nodes_of(context.group))
    minutes = find_fence_facts(context.index, context.group, context.finding).last_minutes
    lines = [line for minute in minutes for line in minute.evidence]
    of_expiry = list(lines_of_expiry(context.index, context.group, _TOGETHER_US))
    without_quorum = {minute.node for minute in minutes if minute.fields["mechanism"] in WITHOUT_QUORUM}
    lost_lock = " ".join(describe_lost_locks(minutes))
    is_split = bool(context.findings_of("cluster-split-completely"))
    return {
        "reset": context.fact_of(context.group),
        "expiry": StoryFact(bool(of_expiry), of_expiry),
        "doubt": hedge(basis_of_failure(context.finding), "{adverb}"),
        "without_quorum": StoryFact(len(without_quorum) == node_count, lines),
        "is_cluster_without_quorum": 1 < len(without_quorum) == context.index.count_nodes(context.finding.start),
        "implied_quorum_loss": context.fact_of(context.findings_of("lost-quorum")) if is_split else None,
        "lost_lock": StoryFact(lost_lock, lines),
        "reason": _reason_behind_mechanism(context) if lost_lock else describe_reason(context.incident, context.group),
    }


def _happened_together(context: StoryContext) -> bool:
    starts_us = [fence.start.us for fence in context.group if fence.start]
    is_once_per_node = len(starts_us) == len(context.group) == len(nodes_of(context.group))
    return is_once_per_node and max(starts_us) - min(starts_us) <= _TOGETHER_US


def _reason_behind_mechanism(context: StoryContext) -> str:
    leading = claimed_causes(context.finding)[:1]
    restates_mechanism = any(mechanism_clause(context.index, context.group, cause.cause) for cause in leading)
    return "" if restates_mechanism else describe_reason(context.incident, context.group)
