"""Checks the names that repairs read, and that a repair can be typed and has checks with two outcomes."""

import re
from collections.abc import Iterator, Mapping

from pveforensics.authoring.remedy_lint import remedy_problems
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import StepRole
from pveforensics.rulepack.clauses import RemedyTemplate, Rule
from pveforensics.rulepack.fields import suggest_word
from pveforensics.rulepack.procedures import FACT, Procedure, StepTemplate
from pveforensics.rulepack.unknown_names import KnownNames, texts_in

_FIELD_OF_STEP = LazyPattern(r"\b(?:every_)?(?P<step>\w+)\.(?:fields|words)\.(?P<field>\w+)")
_OPTIONAL_MARKS = re.compile(r"\[\[|\]\]")


def step_fact_problems(entry: Procedure, rules: Mapping[str, Rule], names: KnownNames) -> Iterator[str]:
    """Yield a message for each unknown rule, and for each field that none of the rules can supply."""
    for unknown in sorted(set(entry.rules) - rules.keys()):
        yield f"unknown rule '{unknown}'{suggest_word(unknown, rules)}"
    steps = [step for key in entry.rules if key in rules for step in rules[key].find]
    # A fragment names no rules, and gets the facts of the procedure that includes it.
    if not steps:
        return
    used = {reference for text in texts_in(entry) for reference in _FIELD_OF_STEP.findall(text)}
    for name, field in sorted(used):
        supplied = [names.fields_of(step.clause) for step in steps if step.name == name]
        if not supplied:
            yield f"its rules have no step '{name}'"
        elif all(fields is not None and field not in fields for fields in supplied):
            yield f"the step '{name}' has no field '{field}'"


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
