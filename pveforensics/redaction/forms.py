"""Searches a text with the forms of names in `forms.toml`."""

import functools
import re
from collections.abc import Iterator

from pveforensics.resources import read_table

FORMS = read_table(__file__, "forms.toml")

_ANYWHERE = [(hints.split() or [""], form) for hints, form in FORMS["anywhere"]]
_QUOTED = [(hints.split() or [""], form) for hints, form in FORMS["quoted"]]
_GROUPS_OF_KIND = {"host": ("host", "fqdn")}
_compile = functools.cache(re.compile)


def kind_of_group(group: str) -> str:
    """Return the kind of name that a group of a form matches."""
    return group.rstrip("0123456789")


def find_forms(text: str, *, is_quoted: bool, kind: str = "") -> Iterator[re.Match[str]]:
    """Yield the matches of all forms, or of those that can find one kind of name. Phrases count only in a quote."""
    hints = frozenset(filter(text.lower().__contains__, _hints(kind, is_quoted=is_quoted)))
    for form in _forms_with_hints(hints, kind, is_quoted=is_quoted):
        yield from form.finditer(text)


def find_places(text: str, kind: str, *, is_quoted: bool) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each place at which a form shows a name of this kind, or a list of them."""
    groups = _GROUPS_OF_KIND.get(kind, (kind,))
    for match in find_forms(text, is_quoted=is_quoted, kind=kind):
        yield from (
            match.span(name) for name, value in match.groupdict().items() if value and kind_of_group(name) in groups
        )


def _forms_of(kind: str, *, is_quoted: bool) -> list[tuple[list[str], str]]:
    openings = [f"(?P<{group}" for group in _GROUPS_OF_KIND.get(kind, (kind,))]
    forms = _ANYWHERE + _QUOTED if is_quoted else _ANYWHERE
    return [(hints, form) for hints, form in forms if any(map(form.__contains__, openings))]


@functools.cache
def _hints(kind: str, *, is_quoted: bool) -> tuple[str, ...]:
    return tuple({hint for hints, _ in _forms_of(kind, is_quoted=is_quoted) for hint in hints})


@functools.lru_cache(maxsize=2**12)
def _forms_with_hints(present: frozenset[str], kind: str, *, is_quoted: bool) -> list[re.Pattern[str]]:
    """Return the patterns that can match a text with these hints."""
    return [_compile(form) for hints, form in _forms_of(kind, is_quoted=is_quoted) if not present.isdisjoint(hints)]
