"""Marks the names and durations within which a browser must not break a line."""

import re

from markupsafe import Markup, escape

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.report.safe_text import show_hidden_characters

_LONGEST_SHORT_NAME = 18
"""A word of this length fits on a line of the headline on a small phone."""

_TAG = re.compile(r"(<[^<>]*>)")
_PHRASE_OR_WORD = LazyPattern(
    r"(?P<phrase>\(?(?:(?:VM|CT) \d{1,9}|\d{1,4}(?:\.\d)? (?:s|min|h|d)(?: \d{1,2} (?:s|min|h))?)\b)|\S+"
)
_BREAK_IN_NAME = re.compile(r"[-/]\w")


def keep_together(text: str) -> Markup:
    """Return markup that keeps `VM 105`, `2 min 31 s` and `pve-ha-lrm` each on one line. Plain text is escaped."""
    markup = str(escape(show_hidden_characters(text)))
    parts = (part if part.startswith("<") else _PHRASE_OR_WORD.sub(_mark, part) for part in _TAG.split(markup))
    return Markup("".join(parts))  # noqa: S704 - It was escaped above.


def _mark(found: re.Match[str]) -> str:
    text = found[0]
    if len(text) > _LONGEST_SHORT_NAME:
        return f'<span class="long-name">{text}</span>'
    if found["phrase"] or _BREAK_IN_NAME.search(text):
        return f'<span class="nb">{text}</span>'
    return text
