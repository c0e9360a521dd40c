"""Turns the recommended steps into work that can be assigned to one person each."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.model import Purpose
from pveforensics.report.phrases import as_sentence
from pveforensics.report.what_to_do import ActionGroup, AdvisedAction

_EVERY_NODE = "every node"
_PROCEDURES = {
    Purpose.NOW.value: "Work through these steps in order.",
    Purpose.DIAGNOSE.value: "Investigate with these checks, and record the result under Root cause.",
}


class ActionItem(NamedTuple):
    """One piece of work. It is either the single `action`, which `steps` prepare, or a `title` for all its `steps`."""

    title: str
    action: AdvisedAction | None
    steps: Sequence[AdvisedAction]
    cautions: Sequence[AdvisedAction] = ()


def plan_action_items(group: ActionGroup) -> list[ActionItem]:
    """Return the items for the steps of one purpose, each with its cautions. A group without steps has none."""
    steps = _without_repeats(group.steps)
    if group.purpose == Purpose.DIAGNOSE and all(step.is_check for step in steps):
        steps = _without_covered_checks(steps)
    if not steps:
        return []
    if group.purpose not in _PROCEDURES:
        return _add_cautions(_plan_changes(steps), group.cautions)
    # These steps depend on each other, so one person takes all of them.
    if len(steps) == 1:
        return [ActionItem("", steps[0], (), group.cautions)]
    return [ActionItem(_PROCEDURES[group.purpose], None, steps, group.cautions)]


def _plan_changes(steps: Sequence[AdvisedAction]) -> list[ActionItem]:
    """Return an item for each change. A check prepares the first change for the same rule."""
    checks = dict(group_by_key((_rule_of(step), step) for step in steps if step.is_check))
    items = [ActionItem("", step, checks.pop(_rule_of(step), ())) for step in steps if not step.is_check]
    for unused in checks.values():
        finding = unused[0].finding
        title = f"Review this finding: {as_sentence(finding.title)}" if finding else "Review the configuration."
        items.append(ActionItem(title, None, unused))
    return items


def _add_cautions(items: Sequence[ActionItem], cautions: Sequence[AdvisedAction]) -> list[ActionItem]:
    """Return the items with each caution on the first one for the same rule, or else on the very first."""
    rules = [_rule_of(item.action or item.steps[0]) for item in items]
    positions = (rules.index(_rule_of(caution)) if _rule_of(caution) in rules else 0 for caution in cautions)
    by_position = group_by_key(zip(positions, cautions, strict=True))
    return [item._replace(cautions=by_position.get(position, ())) for position, item in enumerate(items)]


def _rule_of(action: AdvisedAction) -> str:
    return action.finding.rule if action.finding else ""


def _without_covered_checks(checks: Sequence[AdvisedAction]) -> list[AdvisedAction]:
    """Return the checks, except those that repeat for some nodes what another one does on every node."""
    everywhere = {(check.command, check.expected) for check in checks if check.node == _EVERY_NODE and check.command}
    return [check for check in checks if check.node == _EVERY_NODE or (check.command, check.expected) not in everywhere]


def _without_repeats(steps: Sequence[AdvisedAction]) -> list[AdvisedAction]:
    """Return each step once. The same one from two rules may order the words of its command differently."""
    unique: dict[tuple[str, str, frozenset[str]], AdvisedAction] = {}
    for step in steps:
        unique.setdefault((step.text, step.node, frozenset(step.command.split())), step)
    return list(unique.values())
