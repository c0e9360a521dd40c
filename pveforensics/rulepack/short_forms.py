"""Short forms of a signature's expression: the message without its tag, and the message without its end."""

import functools
import re
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.rulepack.required_literals import NoLiteralError, required_literals
from pveforensics.rulepack.signatures import ShortForm, Signature

_TAG = LazyPattern(
    r"(?P<tag>\\\[(?:[A-Za-z]+(?: \*)?|\(\?P<domain>[a-z|]+\))\\\] )"
    r"(?P<level>(?:notice|crit|\(\?:notice\|crit\)|link|host|rx|\(\?:rx\|link\)|pmtud): )?"
)
"""The subsystem and level that corosync and pmxcfs put before a message."""

_ATOM = LazyPattern(r"\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|.", re.DOTALL)
_QUANTIFIER = LazyPattern(r"(?:[?*+]|\{\d*,?\d*\})[?+]?")
_LITERAL = LazyPattern(r"\\\W|[^\\.^$|()\[\]]")
_CLAUSE_END = LazyPattern(r"(?:[,;:!]|\\\.) | - | \\\(")
_CUT_END = r" ?(?:[\[(<]?(?:\.{2,}|…|snip)[\])>]?|>)?\s*$"
_LEAST_KEPT = 20
"""The number of literal characters that identify a message."""
_LEAST_SHARE = 0.6
"""The share of the literal text that must remain if a message is cut within a clause."""
_LONGEST_REST = 80


@functools.lru_cache(maxsize=4096)
def find_short_forms(expression: str) -> tuple[ShortForm, ...]:
    """Return the short forms of an expression. They have all of its required fields, except for the tag."""
    forms = []
    for find in (_without_tag, _without_end):
        try:
            forms.append(find(expression))
        except NoLiteralError:
            continue  # Too little text remains to search for.
    return tuple(filter(None, forms))


def add_short_forms(signatures: Sequence[Signature]) -> list[Signature]:
    """Return the signatures for an excerpt. Short forms follow the specific signatures and precede the general ones."""
    specific = [each for each in signatures if not each.general]
    shortened = [
        replace(each, match=form.match, anchors=form.anchors, tagged=each.tagged or form.tagged, is_shortened=True)
        for each in specific
        for form in each.short_forms
    ]
    return [*specific, *shortened, *(each for each in signatures if each.general)]


def _without_tag(expression: str) -> ShortForm | None:
    """Return a form in which a leading tag such as `[KNET  ] link: ` is optional, or None if there is no tag.

    If the remaining text is too short to identify the message, the line must name its program.
    """
    head = _TAG.match(expression)
    if head is None:
        return None
    rest = expression[head.end() :]
    anchors = required_literals(rest)
    match = rf"^\s*(?:{head['tag']})?(?:{head['level'] or ''})?(?:{rest})"
    return ShortForm(match, anchors, tagged=min(map(len, anchors)) < _LEAST_KEPT)


def _without_end(expression: str) -> ShortForm | None:
    """Return a form that also matches the message if its end was cut off, or None if no cut is safe."""
    elements = list(_split_elements(expression))
    cut = None if "|" in elements else _find_earliest_cut(elements)
    if cut is None:
        return None
    # Nested optional groups, as in `(?:a(?:b)?)?`, let the line end after any element that follows the cut.
    rest = ""
    for element in reversed(elements[cut : cut + _LONGEST_REST]):
        rest = f"(?:{element}{rest})?"
    head = "".join(elements[:cut])
    return ShortForm(head + rest + _CUT_END, required_literals(head), tagged=False)


def _find_earliest_cut(elements: Sequence[str]) -> int | None:
    """Return the first index at which a log message may be cut off and still be recognized, or None.

    `elements` are the characters, classes and groups of the message's regular expression. The cut must be at the end of
    a word, after all required named groups and after `_LEAST_KEPT` literal characters. It must also keep `_LEAST_SHARE`
    of the literal text, unless it is at the end of a clause, such as a comma.
    """
    is_literal = [_LITERAL.fullmatch(element) is not None for element in elements]
    field_positions = (
        position for position, element in enumerate(elements) if "(?P<" in element and element[-1] not in "?*"
    )
    # A word must follow the last field, which could otherwise be incomplete itself.
    for position in range(max(field_positions, default=0) + 4, len(elements)):
        ends_word = is_literal[position] and elements[position - 1].isalpha() and not elements[position].isalnum()
        literal_count = sum(is_literal[:position])
        if not ends_word or literal_count < _LEAST_KEPT:
            continue
        keeps_enough_text = literal_count >= _LEAST_SHARE * sum(is_literal)
        following = "".join(elements[position : position + 3])
        if keeps_enough_text or _CLAUSE_END.match(following):
            return position
    return None


def _split_elements(expression: str) -> Iterator[str]:
    """Yield the characters, classes and outermost groups of an expression, each with its quantifier."""
    start = end = depth = 0
    while atom := _ATOM.match(expression, end):
        end = atom.end()
        depth += (atom[0] == "(") - (atom[0] == ")")
        if depth:
            continue
        if quantifier := _QUANTIFIER.match(expression, end):
            end = quantifier.end()
        yield expression[start:end]
        start = end
