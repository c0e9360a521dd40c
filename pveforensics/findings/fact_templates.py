"""The conditions, optional parts and placeholders that stories and repairs have in common."""

import re
from collections.abc import Callable, Sequence

from pveforensics.findings.sentences import OPTIONAL
from pveforensics.model import join_names
from pveforensics.rulepack.procedures import FACT, Conditional

MOST_NAMED = 8

ValueOf = Callable[[str], object]
"""Returns the value of a fact by its name. An empty or false value is unknown."""

WritePlaceholder = Callable[[re.Match[str], str], str | None]
"""Returns the text of a placeholder that follows the given text, or None if its fact is unknown."""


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


def write_names(placeholder: re.Match[str], names: Sequence[str], count: int | None = None) -> str:
    """Return a list of names for a sentence, or the word that agrees with it if the placeholder offers two."""
    if placeholder["plural"] is None:
        return join_names(names, MOST_NAMED)
    is_single = (len(names) if count is None else count) == 1
    return placeholder["singular" if is_single else "plural"]
