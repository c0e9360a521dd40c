"""Chooses the node for an HA resource, as `select_service_node` in pve-ha-manager:src/PVE/HA/Manager.pm does."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.setup.collected.affinity import affinity_of, nodes_taken_by_others, possible_nodes
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import AffinityRule, HaResource, node_priorities


class ChoiceReason(StrEnum):
    """The step of the selection that left a single node, or none."""

    ONLY_NODE = "only_node"  # No other node is online.
    RULE = "rule"  # The group or node affinity rule allows or prefers only this node.
    APART = "apart"  # The other nodes host guests that it must be kept apart from.
    TOGETHER = "together"  # The node hosts the guests that it must be kept together with.
    UNTRIED = "untried"  # The start has failed on the other nodes of the highest priority.
    FEWEST_GUESTS = "fewest_guests"
    FIRST_NAME = "first_name"  # Several nodes have the fewest guests.
    SCHEDULER = "scheduler"  # The static or dynamic scheduler chooses by load.
    NONE_ONLINE = "none_online"  # No node is online.
    NONE_ALLOWED = "none_allowed"  # No node of the strict rule or restricted group is online.
    NONE_APART = "none_apart"  # All nodes of the highest priority host guests that it must be kept apart from.
    NONE_UNTRIED = "none_untried"  # The start has failed on all nodes of the highest priority.


class NodeChoice(Struct, frozen=True):
    """The node that HA chooses, or None, and the reason.

    `candidates` are the nodes that the rules leave, before their load is compared. `rule` is the ID of the guest's
    group or node affinity rule, and `related` are the guests that it is kept apart from or together with, if they decided.
    """

    node: str | None
    reason: ChoiceReason
    candidates: tuple[str, ...] = ()
    rule: str = ""
    related: tuple[str, ...] = ()


class RelatedGuests(Struct, frozen=True):
    """The guests that a guest must be kept apart from or together with, by the node that they occupy."""

    apart: Mapping[str, Sequence[str]] = field(default_factory=dict)
    together: Mapping[str, Sequence[str]] = field(default_factory=dict)


class HaTarget(NamedTuple):
    """A node that HA may choose for a guest.

    `first` is true if HA tries the node when only the guest's own node fails. `listed` is false if the guest has a
    group or rule that does not name the node.
    """

    node: str
    first: bool
    listed: bool


def choose_by_rules(
    rule: AffinityRule | None, online: Sequence[str], related: RelatedGuests, tried: Collection[str] = ()
) -> NodeChoice:
    """Narrow the online nodes down by the rules of a guest. If several are left, the choice is the scheduler's.

    Only the highest priority that has an online node is considered. HA does not move on to a lower one, even if the
    start has failed on all of these nodes (`tried`) or if other guests rule them out.
    """
    rule_id = rule.id if rule is not None else ""
    preferred = _preferred_nodes(rule, online)
    if not preferred:
        return NodeChoice(None, ChoiceReason.NONE_ALLOWED if online else ChoiceReason.NONE_ONLINE, rule=rule_id)
    untried = [node for node in preferred if node not in tried]
    if not untried:
        return NodeChoice(None, ChoiceReason.NONE_UNTRIED, rule=rule_id)
    free = tuple(node for node in untried if node not in related.apart)
    if not free:
        return NodeChoice(None, ChoiceReason.NONE_APART, rule=rule_id, related=_guests_on(untried, related.apart))
    if len(free) > 1:
        return _join_partners(free, related.together, rule_id)
    if len(untried) > 1:
        return NodeChoice(free[0], ChoiceReason.APART, free, rule=rule_id, related=_guests_on(untried, related.apart))
    if len(preferred) > 1:
        return NodeChoice(free[0], ChoiceReason.UNTRIED, free, rule=rule_id)
    return NodeChoice(free[0], ChoiceReason.RULE if len(online) > 1 else ChoiceReason.ONLY_NODE, free, rule=rule_id)


def _preferred_nodes(rule: AffinityRule | None, online: Iterable[str]) -> list[str]:
    """Return the online nodes of the highest priority, sorted by name."""
    priorities = node_priorities(rule, online)
    highest = max(priorities.values(), default=0)
    return sorted(node for node, priority in priorities.items() if priority == highest)


def _guests_on(nodes: Iterable[str], guests: Mapping[str, Sequence[str]]) -> tuple[str, ...]:
    return tuple(sorted({sid for node in nodes for sid in guests.get(node, ())}))


def _join_partners(nodes: tuple[str, ...], partners: Mapping[str, Sequence[str]], rule_id: str) -> NodeChoice:
    """Choose the first of the nodes with the most partners. If none has any, leave the choice to the scheduler."""
    with_partners = [node for node in nodes if node in partners]
    if not with_partners:
        return NodeChoice(None, ChoiceReason.SCHEDULER, nodes, rule=rule_id)
    node = max(with_partners, key=lambda each: len(partners[each]))
    return NodeChoice(node, ChoiceReason.TOGETHER, (node,), rule=rule_id, related=_guests_on([node], partners))


def choose_by_count(choice: NodeChoice, counts: Mapping[str, int]) -> NodeChoice:
    """Choose among the candidates as the basic scheduler does: by the fewest guests, and then by the first name."""
    fewest = min(counts[node] for node in choice.candidates)
    emptiest = [node for node in choice.candidates if counts[node] == fewest]
    reason = ChoiceReason.FEWEST_GUESTS if len(emptiest) == 1 else ChoiceReason.FIRST_NAME
    return replace(choice, node=emptiest[0], reason=reason)


def ha_targets(configuration: Configuration, resource: HaResource, home: str) -> tuple[HaTarget, ...]:
    """Return the nodes to which HA may recover a guest from its own node `home`, highest priority first."""
    rule = affinity_of(configuration, resource)
    apart = {node: [sid] for node, sid in nodes_taken_by_others(configuration, resource).items()}
    others = [node for node in configuration.nodes if node != home]
    first = frozenset(choose_by_rules(rule, others, RelatedGuests(apart)).candidates)
    priorities = possible_nodes(configuration, resource, home)
    ranked = sorted(priorities, key=lambda node: (-priorities[node], node))
    return tuple(HaTarget(node, first=node in first, listed=rule is None or node in rule.nodes) for node in ranked)
