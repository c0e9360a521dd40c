"""Checks the names that stories and repairs read, and that a repair can be typed and has checks with two outcomes."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from pveforensics.authoring.remedy_lint import remedy_problems
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.sentences import OPTIONAL
from pveforensics.model import StepRole
from pveforensics.rulepack.clauses import RemedyTemplate, Rule
from pveforensics.rulepack.fields import suggest_word
from pveforensics.rulepack.procedures import FACT, Procedure, StepTemplate
from pveforensics.rulepack.stories import SentenceTemplate, StoryTemplate
from pveforensics.rulepack.unknown_names import KnownNames, texts_in
from pveforensics.summary.stories.facts import describe_facts, list_fact_modules

_STRAY_MARK = re.compile(r"\{[^{} ]*\}?|\}|\[\[|\]\]")

_FIELD_OF_STEP = LazyPattern(r"\b(?:every_)?(?P<step>\w+)\.(?:fields|words)\.(?P<field>\w+)")
_OPTIONAL_MARKS = re.compile(r"\[\[|\]\]")


def story_problems(story: StoryTemplate, rules: Sequence[Rule]) -> Iterator[tuple[int, str]]:
    """Yield the line and the message of each problem.

    A misspelled fact counts as unknown, so its sentence would silently disappear.
    """
    if missing := list(_unknown("module of facts", story.facts, list_fact_modules())):
        yield from ((story.line, problem) for problem in missing)
        return
    facts = describe_facts(story.facts)
    facts |= {step.name: "" for rule in rules if rule.id in story.rules for step in rule.find}
    rule_ids = {rule.id for rule in rules}
    problems = list(_unknown("fact", (*story.when, *story.unless), facts))
    if not any(example.says for example in story.examples):
        problems.append("examples: add one with `says`")
    yield from ((story.line, problem) for problem in problems)
    coverable = rule_ids | {rule.class_ for rule in rules}
    for sentence in story.sentences:
        yield from ((sentence.line, problem) for problem in _sentence_problems(sentence, facts, coverable))


def _sentence_problems(sentence: SentenceTemplate, facts: Mapping[str, str], coverable: set[str]) -> Iterator[str]:
    names = [*sentence.when, *sentence.unless, *sentence.cite, sentence.at]
    for alternative in sentence.alternatives:
        names += (*alternative.when, *alternative.unless)
        names += (placeholder["name"] for placeholder in FACT.finditer(alternative.text))
        prose = FACT.sub("", OPTIONAL.sub(r"\1", alternative.text))
        if stray := _STRAY_MARK.search(prose):
            yield f"text: '{stray[0]}' is not a valid placeholder"
    yield from _unknown("fact", filter(None, names), facts)
    yield from _unknown("rule or class", sentence.covers, coverable)


def _unknown(kind: str, names: Iterable[str], known: Iterable[str]) -> Iterator[str]:
    """Yield a message for each unknown name. A name may be that of a condition such as `lock=backup`."""
    choices = frozenset(known)
    for name in sorted({re.split("[.=]", condition)[0] for condition in names} - choices):
        yield f"unknown {kind} '{name}'{suggest_word(name, choices)}"


def step_fact_problems(entry: Procedure | StoryTemplate, rules: Mapping[str, Rule], names: KnownNames) -> Iterator[str]:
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
