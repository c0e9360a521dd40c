"""Merges the steps that are one action, although several findings or nodes ask for them."""

import re
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import AdvisedStep, Finding, join_names
from pveforensics.model.wording import sort_names

ANY_NODE = "any node"

_REFERS_TO_ONE_NODE = LazyPattern(r"\b(?:[Ii]ts?|is|has|was|which|where)\b")
_BEGINS_CONDITION = LazyPattern(r" (?:before|until) ")
_GUEST = re.compile(r"\b(?:VM |CT |vm:|ct:)\d+\b(?! \()")
_TIME_IN_COMMAND = LazyPattern(r"\d{4}-\d\d-\d\d \d\d:\d\d(?::\d\d)?")


def merge_equal_steps(
    steps: Sequence[AdvisedStep],
    by_id: Mapping[str, Finding],
    node_names: Collection[str],
    scope: Callable[[AdvisedStep], int],
) -> list[AdvisedStep]:
    """Return each action once, at the position of its first step. Only steps of one `scope` are merged across nodes."""
    known = {*node_names, *(node for finding in by_id.values() for node in finding.nodes)}
    merged = [_most_careful(group) for group in _group_by(steps, lambda step: step.remedy.goal or id(step))]
    merged = [_join_findings(group[0], group) for group in _group_by(merged, _action_on_node)]
    merged = [_join_checks(group, by_id) for group in _group_by(merged, lambda step: (scope(step), _check_of(step)))]
    return _merge_across_guests(_merge_across_nodes(merged, by_id, known, scope), scope)


def _most_careful(group: Sequence[AdvisedStep]) -> AdvisedStep:
    """Return one step for all that have the same goal, in the wording that has the fullest caution."""
    remedy = max((step.remedy for step in group), key=lambda remedy: len(remedy.caution))
    return replace(_join_findings(group[0], group), remedy=remedy)


def split_nodes(where: str, known: Collection[str]) -> list[str]:
    """Return the nodes in `alpha` or `alpha, beta and gamma`, and nothing for a location such as `any node`."""
    names = re.split(", | and ", where)
    return names if all(name in known for name in names) else []


def _action_on_node(step: AdvisedStep) -> Hashable:
    """Return a key that is equal for steps with the same node and the same command or, without one, the same text.

    Reading the journal before each of ten crashes is one action, with the time of the most important crash.
    """
    return step.remedy.node, _TIME_IN_COMMAND.sub("", step.remedy.command) or step.remedy.text, _withheld_step(step)


def _withheld_step(step: AdvisedStep) -> str:
    """Return the step that a check replaces. Equal checks for different steps differ in what they say to do next."""
    return step.remedy.requires.withheld if step.remedy.requires else ""


def _check_of(step: AdvisedStep) -> Hashable:
    """Return a key that is equal for the checks that replace different steps with the same precondition."""
    required = step.remedy.requires
    if required is None or not required.withheld:
        return id(step)
    return step.remedy.node, required.check, required.otherwise


def _join_checks(group: Sequence[AdvisedStep], by_id: Mapping[str, Finding]) -> AdvisedStep:
    """Return one check that names every step that depends on it. Steps for named guests replace a general one."""
    first = group[0]
    required = first.remedy.requires
    if len(group) == 1 or required is None:
        return first
    specific = [step for step in group if by_id[step.main_finding].guests] or group
    actions = [step.remedy.requires.action for step in specific if step.remedy.requires]
    return replace(_join_findings(first, group), remedy=replace(first.remedy, expect=required.outcomes(actions)))


def _group_by(steps: Iterable[AdvisedStep], key: Callable[[AdvisedStep], Hashable]) -> list[list[AdvisedStep]]:
    return list(group_by_key((key(step), step) for step in steps).values())


def _join_findings(step: AdvisedStep, group: Iterable[AdvisedStep]) -> AdvisedStep:
    return replace(step, findings=tuple(dict.fromkeys(name for each in group for name in each.findings)))


def _merge_across_nodes(
    steps: Sequence[AdvisedStep], by_id: Mapping[str, Finding], known: set[str], scope: Callable[[AdvisedStep], int]
) -> list[AdvisedStep]:
    """Merge the steps that differ only in the nodes that they name or are run on."""

    def nodes_of(step: AdvisedStep) -> list[str]:
        finding = by_id.get(step.main_finding)
        if step.remedy.node or finding is None:
            return split_nodes(step.remedy.node, known)
        return [node for node in finding.nodes if name_pattern([node]).search(step.remedy.text)]

    def key(step: AdvisedStep) -> Hashable:
        remedy = step.remedy
        nodes = nodes_of(step)
        if not nodes:
            return id(step)
        # A check is identified by its command alone. Other texts are compared with their node names masked.
        is_plain_check = remedy.step == "look" and remedy.command
        text = "" if is_plain_check else name_pattern(nodes).sub("\0", remedy.text)
        finding = by_id.get(step.main_finding)
        is_risk = finding is not None and finding.class_ == "misconfiguration"
        merged_within = None if is_risk else scope(step)
        return merged_within, remedy.step, bool(remedy.node), remedy.command, text, _withheld_step(step)

    return [_on_all_nodes(group, list(map(nodes_of, group))) for group in _group_by(steps, key)]


def _merge_across_guests(steps: Sequence[AdvisedStep], scope: Callable[[AdvisedStep], int]) -> list[AdvisedStep]:
    """Merge the manual checks that differ only in their guest, so that the top of the report names all or none."""

    def key(step: AdvisedStep) -> Hashable:
        text, count = _GUEST.subn("", step.remedy.text)
        is_manual_check = step.remedy.step == "look" and not step.remedy.command
        return (scope(step), replace(step.remedy, text=text)) if is_manual_check and count == 1 else id(step)

    merged = []
    for first, *others in _group_by(steps, key):
        guests = [guest for step in (first, *others) for guest in _GUEST.findall(step.remedy.text)]
        text = _naming_all(first.remedy.text, guests[:1], sort_names(guests)) if others else first.remedy.text
        merged.append(replace(_join_findings(first, (first, *others)), remedy=replace(first.remedy, text=text)))
    return merged


def name_pattern(nodes: Iterable[str]) -> re.Pattern[str]:
    """Return a pattern that matches these node names as whole words, so `pve1` is not found in `pve1-old`."""
    return re.compile(rf"(?<![\w-])(?:{'|'.join(map(re.escape, nodes))})(?![\w-])")


def _on_all_nodes(group: Sequence[AdvisedStep], nodes: Sequence[Sequence[str]]) -> AdvisedStep:
    """Merge steps that differ only in their nodes into one step. `nodes` has the nodes of each step in `group`.

    The merged step is run on all of these nodes. If its text names a node, it names all of them instead.
    """
    step = _join_findings(group[0], group)
    every = sort_names(node for names in nodes for node in names)
    if len(every) == len(nodes[0]):
        return step
    remedy = step.remedy
    own = nodes[0]
    if remedy.step != "look":  # The texts differ only in their nodes, so the first node by name can lead.
        remedy, own = next((each.remedy, names) for each, names in zip(group, nodes, strict=True) if every[0] in names)
    remedy = replace(remedy, text=_naming_all(remedy.text, own, every, is_caution=remedy.step == "hold"))
    if remedy.node:
        remedy = replace(remedy, node=join_names(every, None))
    return replace(step, remedy=remedy)


def _naming_all(text: str, own: Sequence[str], every: Sequence[str], *, is_caution: bool = False) -> str:
    """Return a text about the nodes `own` as one about `every` node. "Each of" keeps a following verb in the singular."""
    name = name_pattern(own).pattern
    first, *rest = re.split(f"{name}(?:(?:, | and ){name})*", text)
    if not rest:
        return text
    names = join_names(every, None)
    is_object = len(rest) == 1 and not _REFERS_TO_ONE_NODE.search(rest[0]) and first.endswith((" of ", " on "))
    is_plain_list = len(own) > 1 or rest == [""] or is_object
    subject = names if is_plain_list else f"each of {names}"
    # A prohibition holds for any one of the nodes, but its end needs all of them.
    if is_caution and not is_plain_list and not _BEGINS_CONDITION.search(first):
        subject = f"{', '.join(every[:-1])} or {every[-1]}"
    return first + subject + ("these nodes" if len(own) > 1 else "that node").join(rest)
