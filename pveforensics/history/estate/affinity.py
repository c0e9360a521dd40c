"""Which HA rules count, and which nodes HA may choose for a guest (pve-ha-manager:src/PVE/HA/Rules, Manager.pm `select_service_node`)."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.history.estate import AffinityRule, Estate, HaResource, is_set, split_words
from pveforensics.history.evidence import whole_number
from pveforensics.model import Evidence, join_names


class HaTarget(NamedTuple):
    """A node that HA may choose. `first` if it is among those tried when the guest's node alone is lost, `listed` if group or rule name it."""

    node: str
    first: bool
    listed: bool


def read_affinity_rules(lines: Iterable[tuple[Mapping[str, str], Evidence | None]]) -> list[AffinityRule]:
    """The rules that are not switched off."""
    rules = []
    for row, line in lines:
        kind = (
            "nodes" if row["_type"] == "node-affinity" else "apart" if row.get("affinity") == "negative" else "together"
        )
        if not is_set(row, "disable") and row["_type"] in ("node-affinity", "resource-affinity"):
            resources, nodes = frozenset(split_words(row.get("resources", ""))), priorities(row.get("nodes", ""))
            rule = AffinityRule(row["_id"], nodes, row.get("strict") == "1", resources, kind, line)
            is_negative = row.get("affinity") == "negative"
            rules.append(replace(rule, nodes={}, avoided=frozenset(nodes)) if is_negative else rule)
    return rules


def invert_negative_rules(rules: Iterable[AffinityRule], nodes: Sequence[str]) -> list[AffinityRule]:
    """Return the rules, with each negative node affinity rule bound to the nodes that it does not name."""
    return [
        replace(rule, nodes={node: 0 for node in nodes if node not in rule.avoided}) if rule.avoided else rule
        for rule in rules
    ]


def ignored_rules(rules: Sequence[AffinityRule], nodes: int) -> tuple[tuple[AffinityRule, str], ...]:
    """The rules that HA ignores but for a line in the log, and why. `nodes` is the cluster's size, or 0 if unknown."""
    reasons: dict[str, str] = {}
    for conflicting, why in _conflicts(rules, nodes):
        for rule in conflicting:
            reasons.setdefault(rule.id, why)
    return tuple((rule, reasons[rule.id]) for rule in rules if rule.id in reasons)


def _conflicts(rules: Sequence[AffinityRule], nodes: int) -> Iterator[tuple[Sequence[AffinityRule], str]]:
    """Rules that cannot hold together, and why. Every check sees all enabled rules (Rules.pm `check_feasibility`)."""
    affine, others = [rule for rule in rules if rule.kind == "nodes"], [rule for rule in rules if rule.kind != "nodes"]
    groups = [
        (group, [rule for rule in others if rule.kind == "together" and rule.resources <= group])
        for group in _kept_together(others)
    ]
    uses = Counter(sid for rule in affine for sid in rule.resources)
    for rule in affine:
        if twice := [sid for sid in rule.resources if uses[sid] > 1]:
            yield [rule], f"{min(twice)} is in more than one node affinity rule"
    for rule in others:
        members = rule.resources
        if len(members) < 2:
            yield [rule], "it lists fewer than two resources"
        elif rule.kind == "apart" and len(members) > nodes > 0:
            yield [rule], f"it separates {len(members)} resources, but the cluster has only {nodes} nodes"
        for other in others:
            if rule.kind != other.kind and len(members & other.resources) > 1:
                yield [rule], f"rule {other.id} keeps two of its resources {other.kind}"
    for group, joined in groups:
        for rule in others:
            if rule.kind == "apart" and len(group & rule.resources) > 1:
                names = join_names([each.id for each in joined])
                yield [rule, *joined], f"resources that {rule.id} keeps apart are kept together by {names}"
    for rule in others:
        yield from _conflicts_with_node_rules(rule, affine, nodes)
    for group, joined in groups:
        paired = [each for each in affine if group & each.resources]
        if len(paired) > 1:
            yield [*joined, *paired], "resources that are kept together are in several node affinity rules"


def _conflicts_with_node_rules(
    rule: AffinityRule, affine: Sequence[AffinityRule], nodes: int
) -> Iterator[tuple[Sequence[AffinityRule], str]]:
    """Yield the conflicts of a resource affinity rule with the node affinity rules of its resources."""
    paired = [each for each in affine if rule.resources & each.resources]
    conflicting = [rule, *paired]
    if any(len(set(each.nodes.values())) > 1 for each in paired):
        yield conflicting, "a guest in a resource affinity rule also has a node affinity rule with several priorities"
    if not nodes and any(each.avoided for each in paired):
        return  # A negative rule also allows nodes that the bundle does not name.
    bound = rule.resources & {sid for each in paired for sid in each.resources}
    allowed = {node for each in paired for node in each.nodes}
    if rule.kind == "apart" and len(allowed) < len(bound):
        yield (
            conflicting,
            f"{len(bound)} resources must be kept apart, but the number of allowed nodes is {len(allowed)}",
        )


def are_all_targets_known(estate: Estate, bound: AffinityRule | None) -> bool:
    """Return whether the bundle names every node that HA may choose for a guest under this rule or group."""
    return estate.has_all_nodes or (bound is not None and bound.strict and not bound.avoided)


def _kept_together(rules: Iterable[AffinityRule]) -> list[frozenset[str]]:
    """The groups that rules keep together; those that share a member are one."""
    joined: list[frozenset[str]] = []
    for rule in rules:
        if rule.kind == "together":
            touching = [each for each in joined if each & rule.resources]
            joined = [each for each in joined if each not in touching] + [rule.resources.union(*touching)]
    return joined


def priorities(text: str) -> dict[str, int]:
    """`a:2,b:1,c` as node to priority; 0 where none is given."""
    found = (word.partition(":") for word in split_words(text))
    return {node: whole_number(priority) for node, _, priority in found}


def guests_bound_to_nodes(valid: Sequence[AffinityRule]) -> tuple[AffinityRule, ...]:
    """The node-affinity rules; each also binds what is kept together with one of its resources (Rules.pm, transforms)."""
    groups = _kept_together(valid)
    return tuple(
        replace(rule, resources=rule.resources.union(*(each for each in groups if each & rule.resources)))
        for rule in valid
        if rule.kind == "nodes"
    )


def guests_kept_apart(valid: Sequence[AffinityRule]) -> dict[str, frozenset[str]]:
    """For each resource those that must not run beside it; what is kept together with it brings its own (ResourceAffinity.pm)."""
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


def affinity_of(estate: Estate, resource: HaResource) -> AffinityRule | None:
    """The rule or group that binds a guest to nodes; None if none does, or if the bundle does not define the group."""
    rule = next((rule for rule in estate.rules or () if resource.sid in rule.resources), None)
    return rule or (estate.groups or {}).get(resource.group)


def nodes_taken_by_others(estate: Estate, resource: HaResource) -> Mapping[str, str]:
    """Nodes that are taken by a guest under HA that must not run beside this one, and by which."""
    apart = estate.apart.get(resource.sid, frozenset())
    others = sorted(
        each.sid
        for each in estate.resources or ()
        if each.sid in apart and each.should_run and each.sid in estate.guests
    )
    return {estate.guests[sid].node: sid for sid in others}


def ha_targets(estate: Estate, resource: HaResource, home: str) -> tuple[HaTarget, ...]:
    """All nodes but the guest's own that HA may choose, those of the highest class first: a failed start never leads to a lower one."""
    bound, taken = affinity_of(estate, resource), nodes_taken_by_others(estate, resource)
    # a node that no group or rule names has the lowest priority (NodeAffinity.pm)
    classes = {
        node: 0 if bound is None else bound.nodes.get(node, -1)
        for node in estate.nodes
        if node != home and node not in taken
    }
    if bound is not None and bound.strict:
        classes = {node: priority for node, priority in classes.items() if node in bound.nodes}
    top = max(classes.values(), default=0)
    return tuple(
        HaTarget(node, priority == top, bound is None or node in bound.nodes)
        for node, priority in sorted(classes.items(), key=lambda pair: (-pair[1], pair[0]))
    )
