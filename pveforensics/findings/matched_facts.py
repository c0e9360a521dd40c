"""Fills repairs: the matches of a rule under names such as `lock.fields.vmid`, conditions and placeholders."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from pveforensics.common.grouping import only_name
from pveforensics.findings.sentences import OPTIONAL
from pveforensics.model import Finding, RuleMatch, StepMatch, join_names
from pveforensics.rulepack.procedures import FACT, Conditional

MatchedValue = str | bool | Sequence[str]
MOST_NAMED = 8

ValueOf = Callable[[str], object]
"""Returns the value of a fact by its name. An empty or false value is unknown."""

WritePlaceholder = Callable[[re.Match[str], str], str | None]
"""Returns the text of a placeholder that follows the given text, or None if its fact is unknown."""


def matches_of(findings: Iterable[Finding], step: str) -> list[StepMatch]:
    """Return every match of one step of the findings' rules."""
    return [match.steps[step] for finding in findings for match in finding.facts if step in match.steps]


def agreed_fields(matches: Sequence[StepMatch]) -> Mapping[str, str]:
    """Return the fields that have the same value in all matches."""
    if not matches:
        return {}
    first, *others = (match.fields for match in matches)
    return {name: value for name, value in first.items() if all(other.get(name) == value for other in others)}


def read_part(matches: Sequence[StepMatch], part: str) -> MatchedValue:
    """Return what follows the name of a step in a placeholder. A value on which the matches differ is unknown."""
    kind, _, field = part.partition(".")
    if kind == "node":
        return only_name({match.node for match in matches})
    if kind == "fields":
        return only_name({match.fields.get(field, "") for match in matches})
    if kind == "words":
        return list(dict.fromkeys(word for match in matches for word in match.fields.get(field, "").split()))
    if kind == "end":
        return bool(matches) and all(match.end for match in matches)
    return bool(matches)


def list_facts(match: RuleMatch) -> Iterator[tuple[str, MatchedValue]]:
    """Yield the name and value of every fact of one match."""
    for name, step in match.steps.items():
        yield name, True
        of_fields = (f"{kind}.{field}" for field in step.fields for kind in ("fields", "words"))
        for part in ("node", "end", *of_fields):
            yield f"{name}.{part}", read_part([step], part)


def conditions_hold(part: Conditional, value_of: ValueOf) -> bool:
    """Return whether all of `when` and none of `unless` hold."""
    is_excluded = any(_holds(condition, value_of) for condition in part.unless)
    return not is_excluded and all(_holds(condition, value_of) for condition in part.when)


def _holds(condition: str, value_of: ValueOf) -> bool:
    name, equals, values = condition.partition("=")
    value = value_of(name) or ""
    return value in values.split("|") if equals else bool(value)


def resolve_optional(template: str, fill: Callable[[str], str | None]) -> str:
    """Return a template with only those parts in `[[ ]]` that can be filled."""
    return OPTIONAL.sub(lambda part: "" if fill(part[1]) is None else part[1], template)


def fill_placeholders(template: str, write: WritePlaceholder) -> str | None:
    """Return a template with its facts, or None if one is unknown. Values are never read as templates."""
    filled = ""
    position = 0
    for placeholder in FACT.finditer(template):
        filled += template[position : placeholder.start()]
        value = write(placeholder, filled) if placeholder["name"] else placeholder[0][0]
        if value is None:
            return None
        filled += value
        position = placeholder.end()
    return filled + template[position:]


def write_names(placeholder: re.Match[str], names: Sequence[str]) -> str:
    """Return a list of names for a sentence, or the word that agrees with it if the placeholder offers two."""
    if placeholder["plural"] is None:
        return join_names(names, MOST_NAMED)
    return placeholder["singular" if len(names) == 1 else "plural"]
