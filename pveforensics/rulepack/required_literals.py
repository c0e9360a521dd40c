"""Derives the literals that every match of a regular expression contains. The fast scan searches for these anchors."""

import functools
import re
import re._constants as ops  # type: ignore[import-not-found]
import re._parser as parser  # type: ignore[import-not-found]
from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import Any

SHORTEST = 5
"""An anchor has at least this many bytes, because a shorter one would make too many lines candidates."""

DIGIT = "\ufdd0"
"""In an anchor, this Unicode noncharacter means any digit. In bytes it is 0xFF, which never occurs in UTF-8."""


MOST_BRANCHES = 48
"""A literal ends before the point at which it would have more alternatives than this."""

_MOST_CHARACTERS = 4  # A class such as `[abc]` is expanded into literals if it has at most this many characters.
_MOST_REPEATS = 3  # A repetition such as `a{1,3}` is expanded into literals up to this count.

_TEXT = object()
"""The kind of an element that stands for consecutive literal characters."""


class NoLiteralError(ValueError):
    """The expression has a branch without a long enough literal, or uses a feature that not all engines support."""


@functools.lru_cache(maxsize=4096)  # Linting a pack, or adding one, reads the shipped signatures again.
def required_literals(pattern: str) -> tuple[str, ...]:
    """Return sorted literals of which every match contains at least one.

    For `link (up|down)`, these are `link down` and `link up`. Raises NoLiteralError if there are none, or re.error.
    """
    parsed = parser.parse(pattern)
    _reject_ignore_case(parsed.state.flags)
    best = _best_literals(parsed)
    if best is None or min(map(len, map(literal_bytes, best))) < SHORTEST:
        raise NoLiteralError(f"every match must contain a literal of {SHORTEST} bytes or more")
    # A literal that contains another one is redundant, because the shorter one finds the same lines.
    return tuple(sorted(text for text in best if not any(other != text and other in text for other in best)))


def literal_bytes(anchor: str) -> bytes:
    """Return an anchor as the engines search for it: in UTF-8, with 0xFF for each DIGIT."""
    return anchor.encode().replace(DIGIT.encode(), b"\xff")


def occurs_in(anchor: str, text: str) -> bool:
    """Return whether a text contains the anchor."""
    if DIGIT not in anchor:
        return anchor in text
    return literal_pattern(literal_bytes(anchor)).search(text.encode("utf-8", "replace")) is not None


@functools.lru_cache(maxsize=4096)
def literal_pattern(anchor: bytes) -> re.Pattern[bytes]:
    """Return the compiled regular expression for an anchor in bytes."""
    return re.compile(literal_expression(anchor))


def literal_expression(anchor: bytes) -> bytes:
    """Return an anchor in bytes as a regular expression that all engines interpret in the same way."""
    return re.escape(anchor).replace(b"\xff", b"[0-9]")


def _selectivity(texts: frozenset[str]) -> tuple[int, int, int]:
    """Return a sort key that is higher for a set of alternative literals that will match fewer lines."""
    shortest = min(map(len, texts))
    numbered = all(DIGIT in text for text in texts)  # A digit in the right place is more selective than many letters.
    # From 20 characters on, fewer literals are better than longer ones.
    return min(shortest, 20) + numbered, -len(texts), shortest


def _better(one: frozenset[str] | None, other: frozenset[str] | None) -> frozenset[str] | None:
    """Return the more selective of two sets of literals, or None. A set with an empty text requires nothing."""
    usable = [texts for texts in (one, other) if texts and min(map(len, texts)) > 0]
    return max(usable, key=_selectivity) if usable else None


def _best_literals(sequence: Iterable[Any], run: frozenset[str] = frozenset({""})) -> frozenset[str] | None:
    """Return the most selective literals that a sequence of elements requires, or None if it requires none.

    `run` holds all texts that the elements just before the current one can match. It grows with each element whose
    texts can be listed, and starts again when they cannot or become too many.
    """
    best: frozenset[str] | None = None
    for element in _join_characters(sequence):
        exact = _exact_element(element)
        # The run is a candidate before it ends or branches, because fewer literals may be better than longer ones.
        if exact is None or len(exact) > 1:
            best = _better(best, run)
        if exact is not None and len(run) * len(exact) <= MOST_BRANCHES:
            run = frozenset(head + tail for head in run for tail in exact)
            continue
        best = _better(best, _required_by_element(element, run))
        run = exact if exact is not None and len(exact) <= MOST_BRANCHES else frozenset({""})
    return _better(best, run)


def _required_by_element(element: Any, run: frozenset[str]) -> frozenset[str] | None:
    """Return texts of which every match of one parsed regex element contains at least one, or None if there are none.

    The element is one whose matches cannot all be listed, such as a group, an alternation or a repetition. `run` has
    the literal texts that can come directly before it, which are prepended where possible to get longer texts. Raises
    NoLiteralError for lookarounds, backreferences and case-insensitive groups.
    """
    kind, value = element
    if kind is ops.SUBPATTERN:
        _, flags, _, inner = value
        _reject_ignore_case(flags)
        return _best_literals(inner, run)
    if kind is ops.BRANCH:
        _, branches = value
        before = run if len(run) * len(branches) <= MOST_BRANCHES else frozenset({""})
        parts = [_best_literals(branch, before) for branch in branches]
        return frozenset().union(*parts) if all(parts) else None  # type: ignore[arg-type]
    if kind in (ops.MAX_REPEAT, ops.MIN_REPEAT, ops.POSSESSIVE_REPEAT):
        least, _, inner = value
        if least and _is_digit(inner):
            # The anchor continues with up to three digits of a longer number.
            return frozenset(head + DIGIT * min(least, 3) for head in run)
        best = _best_literals(inner)  # An optional part is examined too, in order to reject unsupported features.
        return best if least else None
    if kind is ops.ATOMIC_GROUP:
        return _best_literals(value)
    if kind in (ops.ASSERT, ops.ASSERT_NOT, ops.GROUPREF, ops.GROUPREF_EXISTS):
        raise NoLiteralError("lookarounds and backreferences are not supported")
    return None


def texts_of_groups(pattern: str) -> dict[str, frozenset[str] | None]:
    """Return the possible values of each named group, as in `(?P<to>active|idle)`, or None if they are not listed."""
    parsed = parser.parse(pattern)
    names = {number: name for name, number in parsed.state.groupdict.items()}
    found: dict[str, frozenset[str] | None] = {}
    waiting: list[Any] = [parsed]
    while waiting:
        part = waiting.pop()
        if isinstance(part, tuple) and len(part) == 2 and part[0] is ops.SUBPATTERN:
            _, (number, _, _, inner) = part
            if number in names:
                texts = _all_texts(inner)
                is_listed = texts is not None and not any(DIGIT in text for text in texts)
                found[names[number]] = texts if is_listed else None
        if isinstance(part, list | tuple | parser.SubPattern):
            waiting.extend(part)
    return found


def _is_digit(sequence: Any) -> bool:
    """Return whether a sequence is exactly `[0-9]`. The general digit class also matches digits of other scripts."""
    return len(sequence) == 1 and sequence[0] == (ops.IN, [(ops.RANGE, (ord("0"), ord("9")))])


def _reject_ignore_case(flags: int) -> None:
    if flags & re.IGNORECASE:
        raise NoLiteralError("case-insensitive matching is not supported. Use the same case as the log message")


def _all_texts(sequence: Iterable[Any]) -> frozenset[str] | None:
    """Return all texts that a sequence can match, or None if there are too many."""
    texts = frozenset({""})
    for element in _join_characters(sequence):
        one = _exact_element(element)
        if one is None or len(texts) * len(one) > MOST_BRANCHES:
            return None
        texts = frozenset(head + tail for head in texts for tail in one)
    return texts


def _join_characters(sequence: Iterable[Any]) -> Iterator[Any]:
    """Yield the elements with consecutive characters joined into one text, which saves a step for each character."""
    for is_literal, elements in groupby(sequence, key=lambda element: element[0] is ops.LITERAL):
        if is_literal:
            yield _TEXT, "".join(chr(code) for _, code in elements)
        else:
            yield from elements


def _exact_element(element: Any) -> frozenset[str] | None:
    """Return all texts that one element of a parsed expression can match, or None if they cannot be listed."""
    kind, value = element
    if kind is _TEXT:
        return frozenset({value})
    if kind is ops.AT:
        return frozenset({""})
    if kind is ops.IN:
        if _is_digit([element]):
            return frozenset({DIGIT})
        if all(part is ops.LITERAL for part, _ in value) and len(value) <= _MOST_CHARACTERS:
            return frozenset(chr(code) for _, code in value)
    if kind is ops.SUBPATTERN:
        _, flags, _, inner = value
        _reject_ignore_case(flags)
        return _all_texts(inner)
    if kind is ops.BRANCH:
        _, branches = value
        return _either([_all_texts(branch) for branch in branches])
    if kind in (ops.MAX_REPEAT, ops.MIN_REPEAT, ops.POSSESSIVE_REPEAT):
        least, most, inner = value
        if most <= _MOST_REPEATS:
            return _either([_all_texts([*inner] * count) for count in range(least, most + 1)])
    return None


def _either(choices: list[frozenset[str] | None]) -> frozenset[str] | None:
    """Return the texts of all alternatives together, or None if there are too many."""
    texts: frozenset[str] = frozenset().union(*filter(None, choices))
    return texts if None not in choices and len(texts) <= MOST_BRANCHES else None
