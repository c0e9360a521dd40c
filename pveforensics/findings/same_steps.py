"""Merges the steps that are one action, although several findings or nodes ask for them."""

import re
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import AdvisedStep, Finding, join_names
from pveforensics.model.wording import guest_label, sort_names

ANY_NODE = "any node"

_REFERS_TO_ONE_NODE = LazyPattern(r"\b(?:[Ii]ts?|is|has|was|which|where)\b")
_TIME_IN_COMMAND = LazyPattern(r"\d{4}-\d\d-\d\d \d\d:\d\d(?::\d\d)?")


def merge_equal_steps(
    steps: Sequence[AdvisedStep],
    findings: Sequence[Finding],
    node_names: Collection[str],
    scope: Callable[[AdvisedStep], int],
) -> list[AdvisedStep]:
    """Return each action once, at the position of its first step. Only steps of one `scope` are merged across nodes."""
    by_id = {finding.id: finding for finding in findings}
    known = {*node_names, *(node for finding in findings for node in finding.nodes)}
    merged = [_most_careful(group) for group in _group_by(steps, lambda step: step.remedy.goal or id(step))]
    merged = _merge_by(merged, _action_on_node)
    merged = _merge_by(merged, _check_at_any_time)
    merged = _absorb_vague_steps(merged, by_id, scope)
    merged = _merge_across_nodes(merged, by_id, known, scope)
    merged = [_for_all_gaps(group) for group in _group_by(merged, lambda step: _request_for_logs(step, by_id))]
    merged = _merge_by(_absorb_any_node(merged), _action_on_node)
    merged = [_with_all_outcomes(group) for group in _group_by(merged, _check_for_same_finding)]
    return [_for_all_guests(group, by_id) for group in _group_by(merged, _kind_of_protection)]


def _most_careful(group: Sequence[AdvisedStep]) -> AdvisedStep:
    """Return one step for all that have the same goal, in the wording that has the fullest caution."""
    remedy = max((step.remedy for step in group), key=lambda remedy: len(remedy.caution))
    return replace(_join_findings(group[0], group), remedy=remedy)


def _request_for_logs(step: AdvisedStep, by_id: Mapping[str, Finding]) -> Hashable:
    """Return a key that is equal for the steps that close the same gap in the evidence by connecting to other nodes."""
    remedy, finding = step.remedy, _main_finding(step, by_id)
    if finding is None or finding.class_ != "evidence_gap" or not (remedy.reaches and remedy.command):
        return id(step)
    return finding.rule, remedy.node, name_pattern([remedy.reaches]).sub("\0", remedy.text)


def _for_all_gaps(group: Sequence[AdvisedStep]) -> AdvisedStep:
    """Return one step that names all the nodes to connect to, and has the command for each of them."""
    first = group[0]
    if len(group) == 1:
        return first
    commands = {step.remedy.reaches: step.remedy.command for step in group}
    nodes = sort_names(commands)
    text = _naming_all(first.remedy.text, [first.remedy.reaches], nodes)
    command = "; ".join(commands[node] for node in nodes)
    return replace(_join_findings(first, group), remedy=replace(first.remedy, text=text, command=command))


def _check_for_same_finding(step: AdvisedStep) -> Hashable:
    """Return a key that is equal for the checks that replace different steps of one finding with the same command."""
    if not _withheld_step(step):
        return id(step)
    return step.remedy.node, step.remedy.command, step.remedy.text, step.findings[:1]


def _with_all_outcomes(group: Sequence[AdvisedStep]) -> AdvisedStep:
    """Return one check whose expected result says what to do after each of its outcomes."""
    expect = " The other possible result is that ".join(step.remedy.expect for step in group)
    return replace(_join_findings(group[0], group), remedy=replace(group[0].remedy, expect=expect))


def is_protective(step: AdvisedStep) -> bool:
    """Return whether a step only holds off a loss of data. It is harmless, and cannot wait for any check."""
    return (step.remedy.step, step.haste) == ("hold", "overwritten")


def _kind_of_protection(step: AdvisedStep) -> Hashable:
    """Return a key that is equal for protective steps with the same subcommand, and unique for any other step."""
    if not is_protective(step) or not step.remedy.command:
        return id(step)
    return step.remedy.node, *step.remedy.command.split()[:2]


def _for_all_guests(group: Sequence[AdvisedStep], by_id: Mapping[str, Finding]) -> AdvisedStep:
    """Return one step with the commands of all, so that the few immediate actions leave no guest unprotected."""
    first = group[0]
    if len(group) == 1:
        return first
    step = _join_findings(first, group)
    others = sort_names(_guests_of(step, by_id) - _guests_of(first, by_id))
    labels = join_names([guest_label(guest) for guest in others])
    text = f"{first.remedy.text}. The command does the same for {labels}" if others else first.remedy.text
    command = "; ".join(member.remedy.command for member in group)
    return replace(step, remedy=replace(first.remedy, text=text, command=command))


def _guests_of(step: AdvisedStep, by_id: Mapping[str, Finding]) -> set[str]:
    findings = (by_id[name] for name in step.findings if name in by_id)
    return {guest for finding in findings for guest in finding.guests}


def split_nodes(where: str, known: Collection[str]) -> list[str]:
    """Return the nodes in `alpha` or `alpha, beta and gamma`, and nothing for a location such as `any node`."""
    names = re.split(", | and ", where)
    return names if all(name in known for name in names) else []


def _action_on_node(step: AdvisedStep) -> Hashable:
    """Return a key that is equal for steps with the same node and the same command or, without one, the same text."""
    return step.remedy.node, step.remedy.command or step.remedy.text, _withheld_step(step)


def _withheld_step(step: AdvisedStep) -> str:
    """Return the step that a check replaces. Equal checks for different steps differ in what they say to do next."""
    return step.remedy.requires.withheld if step.remedy.requires else ""


def _check_at_any_time(step: AdvisedStep) -> Hashable:
    """Return a key that ignores the times in a command.

    Reading the journal before each of ten crashes is one action, with the time of the most important crash.
    """
    remedy = step.remedy
    return remedy.node, remedy.text, _TIME_IN_COMMAND.sub("", remedy.command), _withheld_step(step)


def _group_by(steps: Iterable[AdvisedStep], key: Callable[[AdvisedStep], Hashable]) -> list[list[AdvisedStep]]:
    groups: dict[Hashable, list[AdvisedStep]] = {}
    for step in steps:
        groups.setdefault(key(step), []).append(step)
    return list(groups.values())


def _merge_by(steps: Iterable[AdvisedStep], key: Callable[[AdvisedStep], Hashable]) -> list[AdvisedStep]:
    """Return the first step for each key, with the findings of all steps that have this key."""
    return [_join_findings(group[0], group) for group in _group_by(steps, key)]


def _join_findings(step: AdvisedStep, group: Iterable[AdvisedStep]) -> AdvisedStep:
    return replace(step, findings=tuple(dict.fromkeys(name for each in group for name in each.findings)))


def _main_finding(step: AdvisedStep, by_id: Mapping[str, Finding]) -> Finding | None:
    return by_id.get(step.findings[0]) if step.findings else None


def _absorb_vague_steps(
    steps: Sequence[AdvisedStep], by_id: Mapping[str, Finding], scope: Callable[[AdvisedStep], int]
) -> list[AdvisedStep]:
    """Merge a step that has no command into a more precise step made from the same remedy of the same rule.

    For example, one OOM kill may name its guest while the next does not, but starting the guest is still one action.
    The precise step must be at least as important, which means a `scope` that is not larger. The subjects of a step are
    the guests, storages, jobs and devices of its finding.
    """
    # This maps the `id` of each step to that of the step that absorbs it, which can be the step itself.
    targets = {id(step): id(step) for step in steps}
    for group in _group_by(steps, lambda step: _remedy_identity(step, by_id) or id(step)):
        for step, rivals in _vague_steps_with_rivals(group, by_id):
            at_least_as_important = (other for other in rivals if scope(other) <= scope(step))
            precise = next((other for other in at_least_as_important if _is_more_precise(other, step, by_id)), step)
            targets[id(step)] = id(precise)
    groups = _group_by(steps, lambda step: targets[id(step)])
    # Each group is represented by the step that is its own target, or else by its first step.
    return [_join_findings(max(group, key=lambda step: targets[id(step)] == id(step)), group) for group in groups]


def _vague_steps_with_rivals(
    group: Sequence[AdvisedStep], by_id: Mapping[str, Finding]
) -> Iterator[tuple[AdvisedStep, Sequence[AdvisedStep]]]:
    """Yield each step of a group that has no command, with those steps that may be more precise."""
    specific = [step for step in group if step.remedy.command or _subjects_of_step(step, by_id)]
    by_subjects = group_by_key((_subjects_of_step(step, by_id), step) for step in group if step.remedy.command)
    for step in group:
        if not step.remedy.command:
            # A step that names its subjects can only give way to one that names the same.
            subjects = _subjects_of_step(step, by_id)
            yield step, by_subjects[subjects] if subjects else specific


def _remedy_identity(step: AdvisedStep, by_id: Mapping[str, Finding]) -> Hashable:
    """Return a key that is equal for steps made from the same remedy of the same rule on the same nodes.

    The texts of such steps can differ in their details, so the remedy is identified by its position among the finding's
    remedies of the same type. The result is None if the step is not a remedy of its main finding.
    """
    finding = _main_finding(step, by_id)
    if finding is None:
        return None
    texts = [remedy.text for remedy in finding.remedies if remedy.step == step.remedy.step]
    if step.remedy.text not in texts:
        return None
    return finding.rule, finding.nodes, step.remedy.step, texts.index(step.remedy.text), len(texts)


def _is_more_precise(one: AdvisedStep, other: AdvisedStep, by_id: Mapping[str, Finding]) -> bool:
    """Return whether `one` is a more precise form of `other`, so that it can replace it.

    A step with a command is never replaced. If the findings of the two name different subjects (guests, storages, jobs
    or devices), `one` wins only if `other` names none. With equal subjects, `one` wins if it has a command. If neither
    names a subject, their texts must also be equal.
    """
    if one is other or other.remedy.command:
        return False
    named, other_named = (_subjects(by_id[step.findings[0]]) for step in (one, other))
    if named != other_named:
        return not other_named
    return bool(one.remedy.command) and (bool(named) or one.remedy.text == other.remedy.text)


def _subjects_of_step(step: AdvisedStep, by_id: Mapping[str, Finding]) -> frozenset[str]:
    finding = _main_finding(step, by_id)
    return frozenset(_subjects(finding) if finding else ())


def _subjects(finding: Finding) -> set[str]:
    return {*finding.guests, *finding.storages, *finding.jobs, *finding.devices}


def _merge_across_nodes(
    steps: Sequence[AdvisedStep], by_id: Mapping[str, Finding], known: set[str], scope: Callable[[AdvisedStep], int]
) -> list[AdvisedStep]:
    """Merge the steps that differ only in the nodes that they name or are run on."""

    def nodes_of(step: AdvisedStep) -> list[str]:
        finding = _main_finding(step, by_id)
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
        finding = _main_finding(step, by_id)
        is_risk = finding is not None and finding.class_ == "misconfiguration"
        return (
            None if is_risk else scope(step),
            remedy.step,
            bool(remedy.node),
            remedy.command,
            text,
            _withheld_step(step),
        )

    merged = []
    for group in _group_by(steps, key):
        nodes_by_step = [nodes_of(step) for step in group]
        merged.append(_on_all_nodes(group, nodes_by_step))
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
    remedy = replace(remedy, text=_naming_all(remedy.text, own, every))
    if remedy.node:
        remedy = replace(remedy, node=join_names(every, None))
    return replace(step, remedy=remedy)


def _naming_all(text: str, own: Sequence[str], every: Sequence[str]) -> str:
    """Return a text about the nodes `own` as one about `every` node. "Each of" keeps a following verb in the singular."""
    name = name_pattern(own).pattern
    first, *rest = re.split(f"{name}(?:(?:, | and ){name})*", text)
    if not rest:
        return text
    names = join_names(every, None)
    is_object = len(rest) == 1 and not _REFERS_TO_ONE_NODE.search(rest[0]) and first.endswith((" of ", " on "))
    is_plain_list = len(own) > 1 or rest == [""] or is_object
    subject = names if is_plain_list else f"each of {names}"
    return first + subject + ("these nodes" if len(own) > 1 else "that node").join(rest)


def _is_node_open(step: AdvisedStep) -> bool:
    """Return whether a step is for any node, or for the node of a guest whose location is unknown."""
    return step.remedy.node == ANY_NODE or step.remedy.node.startswith("the node of ")


def _absorb_any_node(steps: Sequence[AdvisedStep]) -> list[AdvisedStep]:
    """Merge a command for any node with the first step that runs the same command on a particular node."""
    first_node: dict[str, str] = {}
    for step in steps:
        if step.remedy.command and step.remedy.node and not _is_node_open(step):
            first_node.setdefault(step.remedy.command, step.remedy.node)

    def key(step: AdvisedStep) -> Hashable:
        if _is_node_open(step) and step.remedy.command in first_node:
            return first_node[step.remedy.command], step.remedy.command, _withheld_step(step)
        return _action_on_node(step)

    return _merge_by(steps, key)
