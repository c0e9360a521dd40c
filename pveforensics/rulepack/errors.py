"""The table of what error texts mean, `rules/errors.yaml`."""

import functools
import re
from collections.abc import Mapping
from typing import NamedTuple

from pveforensics.resources import rules_folder
from pveforensics.rulepack.clauses import ErrorMeaning

_LONGEST_TEXT = 2048
_NEGLIGIBLE_REST = 12  # characters


class KnownError(NamedTuple):
    """An error text that the table knows, with the names in it. `is_complete` says that a quote would add little."""

    meaning: ErrorMeaning
    fields: Mapping[str, str]
    is_complete: bool


@functools.cache
def error_meanings() -> tuple[ErrorMeaning, ...]:
    """Return the entries of the shipped table in their order. Raises RulePackError with file, line and key."""
    from pveforensics.rulepack.load import load_error_meanings  # noqa: PLC0415 - Most runs need no YAML.

    return load_error_meanings(rules_folder())


@functools.cache
def _patterns() -> tuple[tuple[re.Pattern[str], ErrorMeaning], ...]:
    return tuple((re.compile(meaning.match), meaning) for meaning in error_meanings())


@functools.lru_cache(maxsize=4096)
def look_up_error(text: str) -> KnownError | None:
    """Return the first entry that matches an error text."""
    for pattern, meaning in _patterns() if text else ():
        if found := pattern.search(text, 0, _LONGEST_TEXT):
            # An expression can use a group name only once, so its alternatives append underscores.
            fields = {name.rstrip("_"): value for name, value in found.groupdict().items() if value}
            return KnownError(
                meaning, fields, is_complete=bool(fields) or len(text) - len(found[0]) <= _NEGLIGIBLE_REST
            )
    return None


def what_error_means(text: str) -> str:
    """Return the `means` of an error text, or an empty string if the table does not know it."""
    known = look_up_error(text)
    return known.meaning.means if known else ""
