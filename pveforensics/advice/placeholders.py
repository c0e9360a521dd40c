"""Fills the texts and commands of a procedure with facts, and tests its conditions."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TypeAlias

from pveforensics.findings.remedies import as_argument
from pveforensics.findings.sentences import OPTIONAL, UNKNOWN_NODE
from pveforensics.model import join_names
from pveforensics.model.wording import name_guests
from pveforensics.rulepack.procedures import FACT, ConditionalText

Fact: TypeAlias = "str | bool | Sequence[str] | Sequence[RepairFacts]"
RepairFacts: TypeAlias = Mapping[str, Fact]

MOST_NAMED = 8
_CODE = re.compile(r"(`[^`]*`)")


def select_facts(template: ConditionalText, facts: RepairFacts) -> Iterator[RepairFacts]:
    """Yield the facts for each time that a step or text applies."""
    candidates = [facts]
    if template.each:
        items = _items(facts.get(template.each, ()))
        candidates = [{**facts, **({"item": item} if isinstance(item, str) else item)} for item in items]
    return (candidate for candidate in candidates if _applies(template, candidate))


def _items(fact: Fact) -> Sequence[str | RepairFacts]:
    if not fact or isinstance(fact, bool):
        return ()
    return (fact,) if isinstance(fact, str) else fact


def _applies(template: ConditionalText, facts: RepairFacts) -> bool:
    version = facts.get("pve")
    if template.pve and version and version not in template.pve.split():
        return False
    is_excluded = any(_holds(condition, facts) for condition in template.unless)
    return not is_excluded and all(_holds(condition, facts) for condition in template.when)


def _holds(condition: str, facts: RepairFacts) -> bool:
    name, equals, values = condition.partition("=")
    fact = facts.get(name, "")
    return fact in values.split("|") if equals else bool(fact)


def names_in(facts: RepairFacts, name: str) -> list[str]:
    """Return the strings of a fact, or nothing if any of them is unknown."""
    names = [item for item in _items(facts.get(name, ())) if isinstance(item, str)]
    return [] if "" in names or UNKNOWN_NODE in names else names


def fill_text(template: str, facts: RepairFacts) -> str | None:
    """Return a text with its facts, or None if one is unknown. Code in it is quoted, because a reader may type it."""
    pieces = []
    for piece in _CODE.split(_resolve_optional(template, facts, fill_text)):
        is_code = _CODE.fullmatch(piece) is not None
        filled = _fill(piece[1:-1], facts, _as_code) if is_code else _fill(piece, facts, _as_prose)
        if filled is None:
            return None
        pieces.append(f"`{filled}`" if is_code else filled)
    return name_guests("".join(pieces))


def fill_shell(template: str, facts: RepairFacts) -> str | None:
    """Return a command with each name as one argument, or None if a name is unknown or cannot be made safe."""
    return _fill(_resolve_optional(template, facts, fill_shell), facts, _as_arguments)


def _resolve_optional(template: str, facts: RepairFacts, fill: Callable[[str, RepairFacts], str | None]) -> str:
    return OPTIONAL.sub(lambda part: "" if fill(part[1], facts) is None else part[1], template)


def _fill(template: str, facts: RepairFacts, write: Callable[[Sequence[str], str], str]) -> str | None:
    filled = ""
    position = 0
    for placeholder in FACT.finditer(template):
        filled += template[position : placeholder.start()]
        name = placeholder[1]
        value = write(names_in(facts, name), filled) if name else placeholder[0][0]
        if not value:
            return None
        filled += value
        position = placeholder.end()
    return filled + template[position:]


def _as_prose(names: Sequence[str], _before: str) -> str:
    return join_names(names, MOST_NAMED)


def _as_code(names: Sequence[str], before: str) -> str:
    """Return names within backticks. At the beginning, they are quoted output or a path rather than an argument."""
    code = _as_arguments(names, before) if before else " ".join(names)
    return "" if "`" in code else code


def _as_arguments(names: Sequence[str], before: str) -> str:
    arguments = [as_argument(name, f"{before} " if position else before) for position, name in enumerate(names)]
    return " ".join(arguments) if all(arguments) else ""
