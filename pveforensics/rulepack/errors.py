"""The table of what error texts mean, `rules/errors.yaml`, and the entries that other rule packs add to it."""

import functools
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path
from typing import NamedTuple

from pveforensics.resources import hash_rule_files, rules_folder
from pveforensics.rulepack.clauses import ErrorMeaning
from pveforensics.rulepack.parsed_form import ParsedForm, change_entry_paths

IO_ERROR = "io_error"
"""The kind of error with which a disk or storage fails a request."""

_LONGEST_TEXT = 2048
_NEGLIGIBLE_REST = 12  # characters

_Patterns = tuple[tuple[re.Pattern[str], ErrorMeaning], ...]

_added: ContextVar[_Patterns] = ContextVar("added_errors", default=())
"""Readers, trackers and rules all look up errors, and most of them do not know the rule pack."""


class KnownError(NamedTuple):
    """An error text that the table knows, with the names in it. `is_complete` says that a quote would add little."""

    meaning: ErrorMeaning
    fields: Mapping[str, str]
    is_complete: bool


def _parse(folders: tuple[Path, ...], _: str) -> tuple[ErrorMeaning, ...]:
    from pveforensics.rulepack.load import load_error_meanings  # noqa: PLC0415 - Only a cache miss needs YAML.

    return load_error_meanings(folders)


ERROR_TABLE = ParsedForm("errors", tuple[ErrorMeaning, ...], _parse, change_entry_paths)


@functools.cache
def error_meanings() -> tuple[ErrorMeaning, ...]:
    """Return the entries of the shipped table in their order. Raises RulePackError with file, line and key."""
    folders = (rules_folder(),)
    return ERROR_TABLE.load(folders, hash_rule_files(folders))


@contextmanager
def using_errors(added: Iterable[ErrorMeaning]) -> Iterator[None]:
    """Try these entries before the shipped ones until the block ends. Forked workers inherit them."""
    token = _added.set(_compile(added))
    try:
        yield
    finally:
        _added.reset(token)


def look_up_error(text: str) -> KnownError | None:
    """Return the first entry that matches an error text."""
    return _first_match(_added.get(), text) or _look_up_shipped(text)


def _compile(meanings: Iterable[ErrorMeaning]) -> _Patterns:
    return tuple((re.compile(meaning.match), meaning) for meaning in meanings)


@functools.cache
def _shipped_patterns() -> _Patterns:
    return _compile(error_meanings())


@functools.lru_cache(maxsize=4096)
def _look_up_shipped(text: str) -> KnownError | None:
    return _first_match(_shipped_patterns(), text) if text else None


def _first_match(patterns: _Patterns, text: str) -> KnownError | None:
    """Return the first entry of the error table that matches a text, with the names that it captured, or None.

    `is_complete` means that quoting the text would add little, because the entry captured names from it or matched
    almost all of it.
    """
    for pattern, meaning in patterns if text else ():
        if found := pattern.search(text, 0, _LONGEST_TEXT):
            # An expression can use a group name only once, so its alternatives append underscores.
            fields = {name.rstrip("_"): value for name, value in found.groupdict().items() if value}
            is_complete = bool(fields) or len(text) - len(found[0]) <= _NEGLIGIBLE_REST
            return KnownError(meaning, fields, is_complete)
    return None


def what_error_means(text: str) -> str:
    """Return the `means` of an error text, or an empty string if the table does not know it."""
    known = look_up_error(text)
    return known.meaning.means if known else ""
