"""Gives stories and repairs the matches of a rule under names such as `lock.fields.vmid`."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from pveforensics.common.grouping import only_name
from pveforensics.model import Finding, RuleMatch, StepMatch

MatchedValue = str | bool | Sequence[str]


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
        return _agreed(match.node for match in matches)
    if kind == "fields":
        return _agreed(match.fields.get(field, "") for match in matches)
    if kind == "words":
        return list(dict.fromkeys(word for match in matches for word in match.fields.get(field, "").split()))
    if kind == "end":
        return bool(matches) and all(match.end for match in matches)
    return bool(matches)


def _agreed(values: Iterable[str]) -> str:
    distinct = set(values)
    return only_name(distinct)


def list_facts(match: RuleMatch) -> Iterator[tuple[str, MatchedValue]]:
    """Yield the name and value of every fact of one match."""
    for name, step in match.steps.items():
        yield name, True
        of_fields = (f"{kind}.{field}" for field in step.fields for kind in ("fields", "words"))
        for part in ("node", "end", *of_fields):
            yield f"{name}.{part}", read_part([step], part)
