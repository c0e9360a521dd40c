"""Limits the lines around a cited line to words that reveal nothing new.

Any program can have written such a line, so a name in it could remain unnoticed.
"""

import re
from collections.abc import Iterable

from pveforensics.common.masking import MASK
from pveforensics.redaction import words

_TERM = re.compile(r"[^\s/=:,;()\[\]<>\"']+")
"""What is masked as a whole, so that no half of a name or password remains."""


class NeighborFilter:
    """Keeps public words and the words of texts that the report may show anyway."""

    def __init__(self) -> None:
        self._allowed: set[str] = set()

    def allow(self, texts: Iterable[str]) -> None:
        """Allow the words of pseudonyms or of recognized lines."""
        for text in texts:
            self._allowed.update(words.split_words(text))

    def show(self, line: str) -> str:
        """Return a line that already has pseudonyms, with a mask in place of each term that has an unknown word."""
        return _TERM.sub(self._show_term, line)

    def _show_term(self, term: re.Match[str]) -> str:
        is_known = all(word in self._allowed or words.is_public_word(word) for word in words.split_words(term[0]))
        return term[0] if is_known else MASK
