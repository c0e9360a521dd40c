"""Removes the steps of a plan whose result an earlier, equal step has already established."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.plan.drafts import RepairDraft
from pveforensics.advice.plan.effects import PlannedStep
from pveforensics.model import StepRole
from pveforensics.model.plan_conditions import ConditionKind, PlanCondition

_ONLY_ATTEMPTED = (ConditionKind.ONLINE, ConditionKind.QUORUM)
"""A step that aims at one of these, such as a reload of the network, can be needed again after another edit."""

_Action = tuple[str, str, str, tuple[PlanCondition, ...]]


def remove_repeated_steps(drafts: Sequence[RepairDraft]) -> None:
    """Shorten the repairs. Each relies only on those that it requires, because the reader may skip any other."""
    taken = _TakenSteps()
    for draft in drafts:
        remaining = list(taken.take_new(draft))
        if remaining and not draft.has_table:
            draft.writer.steps = remaining


class _TakenSteps:
    """The steps so far, each with the last repair that took it."""

    def __init__(self) -> None:
        self._taken_by: dict[_Action, RepairDraft] = {}
        self._since_last_change: set[_Action] = set()
        self._conditions: dict[tuple[ConditionKind, str], bool] = {}

    def take_new(self, draft: RepairDraft) -> Iterator[PlannedStep]:
        """Yield the steps of a repair that add something. A check is new again after any change.

        The exception is a check that establishes a condition, such as that a node is safe to rejoin.
        """
        has_changed = False
        has_omitted_change = False
        previous_text = ""
        for planned in draft.steps:
            step = planned.step
            action = (step.node, step.command or step.text, step.expect, planned.changes)
            earlier = self._taken_by.get(action)
            was_taken = earlier is draft or earlier in draft.requires
            is_change = step.role in (StepRole.PROTECT, StepRole.CHANGE)
            if was_taken and self._is_in_effect(planned):
                has_omitted_change |= is_change
                continue
            if is_change:
                has_changed = True
                self._since_last_change.clear()
            else:
                has_nothing_to_verify = step.role is StepRole.VERIFY and has_omitted_change and not has_changed
                if was_taken and (has_nothing_to_verify or action in self._since_last_change):
                    continue
            self._taken_by[action] = draft
            self._since_last_change.add(action)
            self._conditions |= {(change.kind, change.subject): change.holds for change in planned.changes}
            yield planned._replace(step=replace(step, continues=step.continues and step.text == previous_text))
            previous_text = step.text

    def _is_in_effect(self, planned: PlannedStep) -> bool:
        """Return whether it is known what a step changes, and no later step has undone any of it."""
        if not planned.changes or any(change.kind in _ONLY_ATTEMPTED for change in planned.changes):
            return False
        return all(self._conditions.get((change.kind, change.subject)) == change.holds for change in planned.changes)
