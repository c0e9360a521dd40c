"""Says where a reader continues after a check. That is known only once the steps of a repair are final."""

import re
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.plan.effects import PlannedStep, Skip
from pveforensics.model import RepairStep, StepRole
from pveforensics.rulepack.procedures import NEXT_STEP

UNRESOLVED_STEP = f"{{{NEXT_STEP}}}"
"""What the text of a step has until its target is known."""

_END_OF_REPAIR = "the end of this repair"
_STOP = "Stop, and collect again."
_END_OF_TITLE = re.compile(r"[.:](?: |$)|, (?:and|because|but|so|unless|which)\b| once ")


def resolve_outcomes(steps: Sequence[PlannedStep]) -> Iterator[RepairStep]:
    """Yield the steps with the target of each skip. A failed verification stops the changes that would follow it."""
    changes = (position for position, planned in enumerate(steps) if planned.step.role is StepRole.CHANGE)
    last_change = max(changes, default=0)
    for position, planned in enumerate(steps):
        step = planned.step
        if planned.skip:
            yield _with_target(step, _name_target(planned.skip, steps[position + 1 :]))
        elif step.role is StepRole.VERIFY and not step.otherwise and position < last_change:
            yield replace(step, otherwise=_STOP)
        else:
            yield step


def _with_target(step: RepairStep, target: str) -> RepairStep:
    text = step.text.replace(UNRESOLVED_STEP, target)
    return replace(step, text=text, otherwise=step.otherwise.replace(UNRESOLVED_STEP, target))


def _name_target(skip: Skip, later: Sequence[PlannedStep]) -> str:
    """Return the first words of the step after a skip. Its number would differ from one output to the next."""
    remaining = (planned.step for planned in later if planned.skip != skip and skip not in planned.skipped_by)
    target = next(remaining, None)
    name = f"the step “{_END_OF_TITLE.split(target.text)[0]}”" if target else _END_OF_REPAIR
    return f"{name} {skip.scope}".strip()
