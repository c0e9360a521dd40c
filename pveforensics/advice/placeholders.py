"""Fills the texts and commands of a procedure with facts, and tests its conditions."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import TypeAlias

from pveforensics.findings.matched_facts import conditions_hold, fill_placeholders, resolve_optional, write_names
from pveforensics.findings.remedies import as_argument
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.rulepack.procedures import FACT, ConditionalText

Fact: TypeAlias = "str | bool | Sequence[str] | Sequence[RepairFacts]"
RepairFacts: TypeAlias = Mapping[str, Fact]

_CODE = re.compile(r"(`[^`]*`)")
_EVERY = "every_"


def select_facts(template: ConditionalText, facts: RepairFacts) -> Iterator[RepairFacts]:
    """Yield the facts for each time that a step or text applies."""
    candidates = [facts]
    if template.each:
        items = _items(facts.get(template.each, ()))
        candidates = [{**facts, **({"item": item} if isinstance(item, str) else item)} for item in items]
    return (candidate for candidate in candidates if _applies(template, candidate))


def with_given_facts(given: Mapping[str, str], facts: RepairFacts) -> RepairFacts:
    """Return the facts with those that an `include` gives to its fragment. One that cannot be filled is unknown."""

    def write(placeholder: re.Match[str], _before: str) -> str | None:
        return " ".join(names_in(facts, placeholder["name"])) or None

    return {**facts, **{name: fill_placeholders(text, write) or "" for name, text in given.items()}}


def _items(fact: Fact) -> Sequence[str | RepairFacts]:
    if not fact or isinstance(fact, bool):
        return ()
    return (fact,) if isinstance(fact, str) else fact


def _applies(template: ConditionalText, facts: RepairFacts) -> bool:
    version = facts.get("pve")
    if template.pve and version and version not in template.pve.split():
        return False
    return conditions_hold(template, facts.get)


def names_in(facts: RepairFacts, name: str) -> list[str]:
    """Return the strings of a fact, or nothing if any of them is unknown."""
    names = [item for item in _items(facts.get(name, ())) if isinstance(item, str)]
    return [] if "" in names or UNKNOWN_NODE in names else names


def list_every(text: str, subjects: Sequence[RepairFacts]) -> RepairFacts:
    """Return each fact such as `every_guest` that a text has, which names the `guest` of all subjects."""
    used = (placeholder[1] or "" for placeholder in FACT.finditer(text))
    return {
        fact: sort_names(name for facts in subjects for name in names_in(facts, fact.removeprefix(_EVERY)))
        for fact in used
        if fact.startswith(_EVERY)
    }


def fill_text(template: str, facts: RepairFacts) -> str | None:
    """Return a text with its facts, or None if one is unknown. Code in it is quoted, because a reader may type it."""
    pieces = []
    for piece in _CODE.split(resolve_optional(template, partial(fill_text, facts=facts))):
        is_code = _CODE.fullmatch(piece) is not None
        filled = _fill_code(piece[1:-1], facts, _as_code) if is_code else _fill_prose(piece, facts)
        if filled is None:
            return None
        pieces.append(f"`{filled}`" if is_code else filled)
    return name_guests("".join(pieces))


def fill_shell(template: str, facts: RepairFacts) -> str | None:
    """Return a command with each name as one argument, or None if a name is unknown or cannot be made safe."""
    return _fill_code(resolve_optional(template, partial(fill_shell, facts=facts)), facts, _as_arguments)


def _fill_code(template: str, facts: RepairFacts, quote: Callable[[Sequence[str], str], str]) -> str | None:
    def write(placeholder: re.Match[str], before: str) -> str | None:
        return quote(names_in(facts, placeholder["name"]), before) or None

    return fill_placeholders(template, write)


def _fill_prose(template: str, facts: RepairFacts) -> str | None:
    def write(placeholder: re.Match[str], _before: str) -> str | None:
        names = names_in(facts, placeholder["name"])
        return write_names(placeholder, names) if names else None

    return fill_placeholders(template, write)


def _as_code(names: Sequence[str], before: str) -> str:
    """Return names within backticks. At the beginning, they are quoted output or a path rather than an argument."""
    code = _as_arguments(names, before) if before else " ".join(names)
    return "" if "`" in code else code


def _as_arguments(names: Sequence[str], before: str) -> str:
    arguments = [as_argument(name, f"{before} " if position else before) for position, name in enumerate(names)]
    return " ".join(arguments) if all(arguments) else ""
