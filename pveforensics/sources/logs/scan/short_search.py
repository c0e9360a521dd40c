"""Keeps the search for short files between analyses, because building it takes longer than reading a small bundle."""

import functools
from collections.abc import Sequence

from pveforensics.rulepack.short_forms import add_short_forms
from pveforensics.rulepack.signatures import Signature, SignatureIndex, forget_indexes, shared_index
from pveforensics.sources.logs.scan import make_deferred_matcher
from pveforensics.sources.logs.scan.deferred_matcher import DeferredMatcher
from pveforensics.sources.logs.scan.hyperscan_matcher import forget_databases


def search_for_short_files(
    signatures: Sequence[Signature], alarm_words: Sequence[str]
) -> tuple[SignatureIndex, DeferredMatcher]:
    """Return the signatures with their short forms, and a matcher for them. Equal arguments share both."""
    return _make_search(shared_index(tuple(signatures)), tuple(alarm_words))


def forget_searches() -> None:
    """Let go of the matchers that are kept for further analyses."""
    _make_search.cache_clear()
    forget_indexes()
    forget_databases()


@functools.lru_cache(maxsize=8)
def _make_search(complete: SignatureIndex, alarm_words: tuple[str, ...]) -> tuple[SignatureIndex, DeferredMatcher]:
    index = SignatureIndex(add_short_forms(complete.signatures))
    return index, make_deferred_matcher(index, alarm_words)
