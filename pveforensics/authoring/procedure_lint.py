"""Checks that a repair procedure can be typed, and that each of its checks has two outcomes."""

import re
from collections.abc import Iterator

from pveforensics.authoring.remedy_lint import remedy_problems
from pveforensics.model import StepRole
from pveforensics.rulepack.clauses import RemedyTemplate
from pveforensics.rulepack.procedures import FACT, Procedure, StepTemplate

_OPTIONAL_MARKS = re.compile(r"\[\[|\]\]")


def procedure_problems(procedure: Procedure) -> Iterator[tuple[int, str]]:
    """Yield the line and the message of each problem."""
    if procedure.goal and not any(example.fires for example in procedure.examples):
        yield procedure.line, "examples: add one that needs this repair"
    if procedure.table and not procedure.goal_many:
        yield procedure.line, "table: it needs `goal_many`"
    for step in procedure.steps:
        if not step.include:
            yield from ((step.line, problem) for problem in _step_problems(step))


def _step_problems(step: StepTemplate) -> Iterator[str]:
    is_read_only = step.role in (StepRole.CHECK, StepRole.VERIFY)
    if is_read_only and not step.expect:
        yield f"{step.role}: it needs `expect`"
    if step.role is StepRole.CHECK and not step.otherwise:
        yield "check: it needs `otherwise`"
    for command in step.commands:
        kind = "look" if is_read_only else "press"
        sample = FACT.sub(_sample_value, _OPTIONAL_MARKS.sub("", command))
        for problem in remedy_problems(RemedyTemplate(step.text, kind, sample, node=step.on, allow=step.allow)):
            yield step.role + problem.removeprefix(kind)


def _sample_value(placeholder: re.Match[str]) -> str:
    """Return a placeholder as the checks of remedies need it. In a procedure, a list gives separate arguments."""
    return {"tool": "qm", "nodes": "{node}", "guests": "{guest}"}.get(placeholder[1], placeholder[0])
