"""Finds the risky steps of a repair that a reader can reach without a check."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.advice.plan.effects import all_guards, guards_of
from pveforensics.advice.plan.risks import risks_of_step
from pveforensics.model import RepairStep, StepRole
from pveforensics.rulepack.procedures import Procedure, StepTemplate


class _StepConditions(NamedTuple):
    """The conditions under which a step applies, including those of the steps that include it."""

    when: frozenset[str] = frozenset()
    unless: frozenset[str] = frozenset()

    def narrowed(self, step: StepTemplate) -> "_StepConditions":
        """Return the conditions of a step within this case."""
        return _StepConditions(self.when.union(step.when), self.unless.union(step.unless))

    def covers(self, other: "_StepConditions") -> bool:
        """Return whether this case applies whenever the other one does."""
        is_required = all(any(_implies(given, wanted) for given in other.when) for wanted in self.when)
        unmet = self.unless - other.unless
        return is_required and all(any(_excludes(given, barred) for given in other.when) for barred in unmet)


def find_unchecked_steps(repair: Procedure, procedures: Sequence[Procedure]) -> Iterator[tuple[int, str]]:
    """Yield the line and the message for each risky step that no check precedes in all cases in which it applies."""
    by_id = {procedure.id: procedure for procedure in procedures}
    guards = all_guards()
    guards |= {step.include for guard in guards & by_id.keys() for step in by_id[guard].steps if step.include}
    checked: list[_StepConditions] = []
    for outer in repair.steps if repair.goal else ():
        for step, case in _expand(outer, _StepConditions(), by_id, guards):
            if step.role is StepRole.CHECK:
                checked.append(case)
            elif _needs_check(step) and not _is_covered(case, checked):
                yield outer.line, f"{step.role}: add a check before the risky step “{step.text}”"


def _expand(
    step: StepTemplate, within: _StepConditions, procedures: Mapping[str, Procedure], guards: set[str]
) -> Iterator[tuple[StepTemplate, _StepConditions]]:
    """Yield a step or those of its fragment. A guard counts as one check, because it applies wherever its risk does."""
    case = within.narrowed(step)
    if step.include in guards:
        yield StepTemplate(role=StepRole.CHECK), case
    elif step.include:
        for inner in procedures[step.include].steps:
            yield from _expand(inner, case, procedures, guards)
    else:
        yield step, case


def _needs_check(step: StepTemplate) -> bool:
    """Return whether a step can do harm, and the planner does not put a guard before it."""
    if step.role is StepRole.VERIFY or "check" in step.allow or not risks_of_step(step):
        return False
    written = (RepairStep(step.role, step.text, command=command) for command in step.commands or (None,))
    return not any(guards_of(variant, step.acts) for variant in written)


def _is_covered(case: _StepConditions, checked: Sequence[_StepConditions]) -> bool:
    """Return whether one check always applies in a case, or one with a condition and another without it."""
    if any(check.covers(case) for check in checked):
        return True
    for condition in {condition for check in checked for condition in check.unless}:
        branches = (case._replace(when=case.when | {condition}), case._replace(unless=case.unless | {condition}))
        if all(any(check.covers(branch) for check in checked) for branch in branches):
            return True
    return False


def _implies(given: str, wanted: str) -> bool:
    """Return whether a condition such as `problem=rule` ensures another, such as `problem=rule|policy` or `problem`."""
    name, _, values = given.partition("=")
    wanted_name, _, wanted_values = wanted.partition("=")
    return name == wanted_name and (not wanted_values or set(values.split("|")) <= set(wanted_values.split("|")))


def _excludes(given: str, barred: str) -> bool:
    """Return whether two conditions name different values of one fact."""
    name, _, values = given.partition("=")
    barred_name, _, barred_values = barred.partition("=")
    has_values = bool(values and barred_values)
    return name == barred_name and has_values and set(values.split("|")).isdisjoint(barred_values.split("|"))
