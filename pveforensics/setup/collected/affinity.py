"""Determines which HA rules apply and which nodes they allow for a guest.

This follows pve-ha-manager:src/PVE/HA/Rules. The choice among the nodes is in `placement.selection`.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.index.evidence import whole_number
from pveforensics.model import Evidence, join_names
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import AffinityRule, HaResource, is_set, node_priorities, split_words


def read_affinity_rules(lines: Iterable[tuple[Mapping[str, str], Evidence | None]]) -> list[AffinityRule]:
    """Return the enabled affinity rules among the sections of ha/rules.cfg."""
    rules = []
    for row, line in lines:
        if row["_type"] not in ("node-affinity", "resource-affinity") or is_set(row, "disable"):
            continue
        is_negative = row.get("affinity") == "negative"
        kind = "nodes"
        if row["_type"] == "resource-affinity":
            kind = "apart" if is_negative else "together"
        resources = frozenset(split_words(row.get("resources", "")))
        nodes = priorities(row.get("nodes", ""))
        rule = AffinityRule(
            row["_id"], nodes, strict=row.get("strict") == "1", resources=resources, kind=kind, evidence=line
        )
        # The allowed nodes of a negative rule are filled in by `invert_negative_rules`, once all nodes are known.
        rules.append(replace(rule, nodes={}, avoided=frozenset(nodes)) if is_negative else rule)
    return rules


def invert_negative_rules(rules: Iterable[AffinityRule], nodes: Sequence[str]) -> list[AffinityRule]:
    """Return the rules, with each negative node affinity rule bound to the nodes that it does not name."""
    inverted = []
    for rule in rules:
        if rule.avoided:
            allowed = {node: 0 for node in nodes if node not in rule.avoided}
            inverted.append(replace(rule, nodes=allowed))
        else:
            inverted.append(rule)
    return inverted


def ignored_rules(rules: Sequence[AffinityRule], nodes: int) -> tuple[tuple[AffinityRule, str], ...]:
    """Return the rules that HA ignores with only a log message, each with the reason.

    `nodes` is the size of the cluster, or 0 if it is unknown.
    """
    reasons: dict[str, str] = {}
    for conflicting, why in _conflicts(rules, nodes):
        for rule in conflicting:
            reasons.setdefault(rule.id, why)
    return tuple((rule, reasons[rule.id]) for rule in rules if rule.id in reasons)


class _Conflict(NamedTuple):
    """Rules that HA ignores because they cannot be satisfied, and the reason."""

    rules: Sequence[AffinityRule]
    why: str


class _JoinedResources(NamedTuple):
    """Resources that must run on the same node, and the positive resource affinity rules that require it."""

    resources: frozenset[str]
    rules: list[AffinityRule]


def _conflicts(rules: Sequence[AffinityRule], nodes: int) -> Iterator[_Conflict]:
    """Yield the conflicts among the rules. Every check covers all enabled rules (Rules.pm `check_feasibility`)."""
    node_rules = [rule for rule in rules if rule.kind == "nodes"]
    resource_rules = [rule for rule in rules if rule.kind != "nodes"]
    groups = list(_joined_resources(resource_rules))
    yield from _overlapping_node_rules(node_rules)
    for rule in resource_rules:
        yield from _conflicts_of_resource_rule(rule, resource_rules, nodes)
    for group in groups:
        yield from _rules_that_split(group, resource_rules)
    for rule in resource_rules:
        yield from _conflicts_with_node_rules(rule, node_rules, nodes)
    for group in groups:
        paired = [rule for rule in node_rules if group.resources & rule.resources]
        if len(paired) > 1:
            why = "resources that are kept together are in several node affinity rules"
            yield _Conflict([*group.rules, *paired], why)


def _joined_resources(rules: Sequence[AffinityRule]) -> Iterator[_JoinedResources]:
    """Yield each group of resources that is kept together, with the rules that form it."""
    for group in _kept_together(rules):
        yield _JoinedResources(group, [rule for rule in rules if rule.kind == "together" and rule.resources <= group])


def _overlapping_node_rules(node_rules: Sequence[AffinityRule]) -> Iterator[_Conflict]:
    """Yield a conflict for each node affinity rule that shares a resource with another one."""
    uses = Counter(sid for rule in node_rules for sid in rule.resources)
    for rule in node_rules:
        if shared := [sid for sid in rule.resources if uses[sid] > 1]:
            yield _Conflict([rule], f"{min(shared)} is in more than one node affinity rule")


def _conflicts_of_resource_rule(
    rule: AffinityRule, resource_rules: Sequence[AffinityRule], nodes: int
) -> Iterator[_Conflict]:
    """Yield a conflict if the rule has too few or too many resources, or if an opposite rule covers two of them."""
    count = len(rule.resources)
    if count < 2:
        yield _Conflict([rule], "it lists fewer than two resources")
    elif rule.kind == "apart" and count > nodes > 0:
        yield _Conflict([rule], f"it separates {count} resources, but the cluster has only {nodes} nodes")
    for other in resource_rules:
        if rule.kind != other.kind and len(rule.resources & other.resources) > 1:
            yield _Conflict([rule], f"rule {other.id} keeps two of its resources {other.kind}")


def _rules_that_split(group: _JoinedResources, resource_rules: Sequence[AffinityRule]) -> Iterator[_Conflict]:
    """Yield a conflict for each rule that separates two resources of a group that is kept together."""
    for rule in resource_rules:
        if rule.kind == "apart" and len(group.resources & rule.resources) > 1:
            names = join_names([each.id for each in group.rules])
            yield _Conflict([rule, *group.rules], f"resources that {rule.id} keeps apart are kept together by {names}")


def _conflicts_with_node_rules(
    rule: AffinityRule, node_rules: Sequence[AffinityRule], nodes: int
) -> Iterator[_Conflict]:
    """Yield the conflicts of a resource affinity rule with the node affinity rules of its resources.

    They conflict if a node rule has several priorities, or if fewer nodes are allowed than there are resources to keep
    apart. `nodes` is the size of the cluster, or 0 if it is unknown.
    """
    paired = [each for each in node_rules if rule.resources & each.resources]
    conflicting = [rule, *paired]
    if any(len(set(each.nodes.values())) > 1 for each in paired):
        why = "a guest in a resource affinity rule also has a node affinity rule with several priorities"
        yield _Conflict(conflicting, why)
    if not nodes and any(each.avoided for each in paired):
        return  # A negative rule also allows nodes that the bundle does not name.
    bound = rule.resources & {sid for each in paired for sid in each.resources}
    allowed = {node for each in paired for node in each.nodes}
    if rule.kind == "apart" and len(allowed) < len(bound):
        why = f"{len(bound)} resources must be kept apart, but the number of allowed nodes is {len(allowed)}"
        yield _Conflict(conflicting, why)


def are_all_targets_known(configuration: Configuration, bound: AffinityRule | None) -> bool:
    """Return whether the bundle names every node that HA may choose for a guest under this rule or group."""
    # A strict rule lists all of its targets itself, unless it is negative and lists only the nodes to avoid.
    return configuration.has_all_nodes or (bound is not None and bound.strict and not bound.avoided)


def _kept_together(rules: Iterable[AffinityRule]) -> list[frozenset[str]]:
    """Return the groups of resources that rules keep together. Groups that share a resource are merged."""
    joined: list[frozenset[str]] = []
    for rule in rules:
        if rule.kind == "together":
            touching = [each for each in joined if each & rule.resources]
            joined = [each for each in joined if each not in touching] + [rule.resources.union(*touching)]
    return joined


def priorities(text: str) -> dict[str, int]:
    """Parse a node list such as `a:2,b:1,c` into priorities by node. The default priority is 0."""
    found = (word.partition(":") for word in split_words(text))
    return {node: whole_number(priority) for node, _, priority in found}


def guests_bound_to_nodes(valid: Sequence[AffinityRule]) -> tuple[AffinityRule, ...]:
    """Return the node affinity rules, extended to all resources that are kept together with theirs.

    HA applies the same transformation in Rules.pm.
    """
    groups = _kept_together(valid)
    return tuple(
        replace(rule, resources=rule.resources.union(*(each for each in groups if each & rule.resources)))
        for rule in valid
        if rule.kind == "nodes"
    )


def guests_kept_together(valid: Sequence[AffinityRule]) -> dict[str, frozenset[str]]:
    """Return, for each HA resource, the other resources that must run on the same node."""
    return {sid: group - {sid} for group in _kept_together(valid) for sid in group}


def guests_kept_apart(valid: Sequence[AffinityRule]) -> dict[str, frozenset[str]]:
    """Return, for each HA resource, the resources that must not run on the same node.

    A resource inherits the restrictions of those it is kept together with (ResourceAffinity.pm). For example, if A and
    B are kept apart and A and C are kept together, then B and C are kept apart too. Each pair is recorded in both
    directions.
    """
    groups = _kept_together(valid)
    apart: dict[str, set[str]] = defaultdict(set)
    for rule in valid:
        for sid in rule.resources if rule.kind == "apart" else ():
            others = rule.resources - {sid}
            for one in {sid}.union(*(group for group in groups if sid in group)):
                apart[one] |= others
                for other in others:
                    apart[other].add(one)
    return {sid: frozenset(others - {sid}) for sid, others in apart.items()}


def affinity_of(configuration: Configuration, resource: HaResource) -> AffinityRule | None:
    """Return the rule or group that binds a guest to nodes, or None if the bundle defines none."""
    rule = configuration.rules_by_sid.get(resource.sid)
    return rule or (configuration.groups or {}).get(resource.group)


def nodes_taken_by_others(configuration: Configuration, resource: HaResource) -> Mapping[str, str]:
    """Return the nodes that host an HA guest that must be kept apart from this one, each with that guest."""
    apart = configuration.apart.get(resource.sid, frozenset())
    others = sorted(apart & configuration.sids_to_keep_running)
    return {configuration.guests[sid].node: sid for sid in others if sid in configuration.guests}


def possible_nodes(configuration: Configuration, resource: HaResource, home: str) -> dict[str, int]:
    """Return the nodes other than `home` that the rules of a guest allow at all, each with its priority."""
    taken = nodes_taken_by_others(configuration, resource)
    free = (node for node in configuration.nodes if node != home and node not in taken)
    return node_priorities(affinity_of(configuration, resource), free)
