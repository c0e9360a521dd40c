"""Keeps the search for short files between analyses, because building it takes longer than reading a small bundle."""

from collections import deque
from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.rulepack.short_forms import add_short_forms
from pveforensics.rulepack.signatures import Signature, SignatureIndex
from pveforensics.sources.logs.scan import make_deferred_matcher
from pveforensics.sources.logs.scan.matcher import Matcher


class _ShortSearch(NamedTuple):
    signatures: tuple[Signature, ...]
    alarm_words: tuple[str, ...]
    signature_index: SignatureIndex
    matcher: Matcher


# Signatures cannot be hashed, so this is not a dictionary.
_recent: deque[_ShortSearch] = deque(maxlen=8)


def search_for_short_files(
    signatures: Sequence[Signature], alarm_words: Sequence[str]
) -> tuple[SignatureIndex, Matcher]:
    """Return the signatures with their short forms, and a matcher for them. Equal arguments share both."""
    wanted = (tuple(signatures), tuple(alarm_words))
    for search in tuple(_recent):  # Another thread may add a search.
        if (search.signatures, search.alarm_words) == wanted:
            return search.signature_index, search.matcher
    index = SignatureIndex(add_short_forms(signatures))
    matcher = make_deferred_matcher(index, alarm_words)
    _recent.append(_ShortSearch(*wanted, index, matcher))
    return index, matcher
