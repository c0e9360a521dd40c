"""Checks that each check of a repair decides something: to continue, to skip to a named step, or to stop."""

import re
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.advice.plan.outcomes import UNRESOLVED_STEP
from pveforensics.model import StepRole
from pveforensics.rulepack.procedures import Procedure, StepTemplate

_SKIP = f"kip to {UNRESOLVED_STEP}"
_DECISION = re.compile(r"^Stop(?:[.,]| until )|(?:[.,] (?:and|Then)|, and then) (?:stop|continue|repeat this check)\.$")
_UNDECIDED = (
    "otherwise: it must begin with “Stop,” or “Stop until”, end with “and stop.”, “and continue.” or "
    f"“and repeat this check.”, or say “skip to {UNRESOLVED_STEP}”"
)
_UNNAMED_JUMP = re.compile(
    r"\b[Ss]kip (?:the|this|its|each|any|all|to(?! \{))\b|\b(?:continue with|instead of) the (?:next|verification)\b"
)
_SWITCHES = {
    "pvesr disable ": "pvesr enable ",
    "systemctl stop pvescheduler": "systemctl start pvescheduler",
}
"""The commands that keep jobs from running, each with the one that undoes it."""


def find_undecided_checks(procedure: Procedure, procedures: Sequence[Procedure]) -> Iterator[tuple[int, str]]:
    """Yield the line and the message for each step that leaves open how its repair continues."""
    by_id = {other.id: other for other in procedures}
    for position, step in enumerate(procedure.steps):
        if step.role is StepRole.CHECK and not step.include and not _is_decided(step, procedure):
            yield step.line, _UNDECIDED
        problems = _skip_problems(step, procedure.steps[:position], procedure.steps[position + 1 :], by_id)
        yield from ((step.line, problem) for problem in problems)


def _is_decided(check: StepTemplate, procedure: Procedure) -> bool:
    """Return whether a check says how to continue, or no step can follow it. No guest is started after a follow-up."""
    ends_follow_up = bool(procedure.goal) and procedure.stage.can_wait and check is procedure.steps[-1]
    if check.last or ends_follow_up:
        return True
    return _SKIP in check.otherwise or _DECISION.search(check.otherwise) is not None


def _skip_problems(
    step: StepTemplate,
    earlier: Sequence[StepTemplate],
    later: Sequence[StepTemplate],
    procedures: Mapping[str, Procedure],
) -> Iterator[str]:
    prose = f"{step.text} {step.otherwise}"
    if jump := _UNNAMED_JUMP.search(prose):
        yield f"“{jump[0]}” names no step. Write “skip to {UNRESOLVED_STEP}”, and set `skip_past`"
    if bool(step.skip_past) != (UNRESOLVED_STEP in prose):
        yield f"skip_past: it goes together with “skip to {UNRESOLVED_STEP}”"
    if not step.skip_past:
        return
    names = [other.name for other in later]
    if step.skip_past not in names:
        yield f"skip_past: no later step has the name '{step.skip_past}'"
        return
    taken = list(_commands_of(earlier, procedures))
    skipped = list(_commands_of(later[: names.index(step.skip_past) + 1], procedures))
    for disable, enable in _SWITCHES.items():
        if any(disable in command for command in taken) and any(enable in command for command in skipped):
            yield f"skip_past: it skips `{enable.strip()}`, which leaves a job disabled"


def _commands_of(steps: Sequence[StepTemplate], procedures: Mapping[str, Procedure]) -> Iterator[str]:
    for step in steps:
        yield from _commands_of(procedures[step.include].steps, procedures) if step.include else step.commands
