"""Splits a text into its sentences."""

import re
from collections.abc import Iterator

from pveforensics.common.lazy_pattern import LazyPattern

_SENTENCE = LazyPattern(r"(?s)(?=\S)(?:`[^`]+`|“[^”]*”|.)*?(?:[.!?](?=\s|$)|$)")


def find_sentences(text: str) -> Iterator[re.Match[str]]:
    """Yield each sentence with its position. A period in code or in a quotation ends none."""
    return _SENTENCE.finditer(text)
