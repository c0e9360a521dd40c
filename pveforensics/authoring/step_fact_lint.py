"""Checks that the steps and fields which a story or repair reads exist in the rules that it names."""

from collections.abc import Iterator, Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.rulepack.clauses import Rule
from pveforensics.rulepack.fields import suggest_word
from pveforensics.rulepack.procedures import Procedure
from pveforensics.rulepack.stories import StoryTemplate
from pveforensics.rulepack.unknown_names import KnownNames, texts_in

_FIELD_OF_STEP = LazyPattern(r"\b(?:every_)?(?P<step>\w+)\.(?:fields|words)\.(?P<field>\w+)")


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
