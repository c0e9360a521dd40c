"""Removes color codes, invisible marks, special spaces, curly quotes, long dashes, and HTML escapes."""

from collections.abc import Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.text_encodings import PLAIN_SPACING, SPECIAL_SPACING
from pveforensics.sources.saved_text.character_references import resolve_references
from pveforensics.sources.saved_text.line_changes import LineChange, change_each

_COLOR = LazyPattern(
    r"(?:\x1b|\u241b|\^\[)(?:\[[0-9;:?<=>]*[ -/]*[@-~]|\][^\x07\x1b]{0,200}(?:\x07|\x1b\\)|[()][A-Z0-9]|[=>78M])|\[(?:(?:\d{1,3};)+\d{1,3}|[01]|[349]\d)m(?!\]|in\b)"
)
"""This matches a terminal escape sequence, including a color code that has lost its escape character."""
_ESCAPES = LazyPattern(r"&(?:lt|gt|amp|quot|apos|nbsp|#\d{2,5}|#x[0-9a-fA-F]{2,4});")

_CURLED = {
    **dict.fromkeys(map(ord, "\u2018\u2019\u201a\u201b\u2032\u02bc"), "'"),
    **dict.fromkeys(map(ord, "\u201c\u201d\u201e\u201f\u2033\u00ab\u00bb"), '"'),
    **dict.fromkeys(map(ord, "\u2010\u2011\u2012\u2013\u2212"), "-"),
    ord("\u2014"): "--",
    ord("\u2026"): "...",
    ord("\u21d2"): "=>",
    ord("\u2192"): "->",
}
_TYPESET = LazyPattern("[\u2018\u2019\u201a\u201c\u201d\u201e\u2010-\u2014\u2212\u21d2]")


def find_change(lines: list[str]) -> LineChange | None:
    """Return one change that undoes all such alterations found in these lines, or None if there are none."""
    text = "\n".join(lines)
    has_colors = any(begin in text for begin in ("\x1b", "\u241b", "^[")) or _COLOR.search(text, 0, 4096) is not None
    # A text with tags is HTML or XML, whose own reader resolves the escapes.
    has_html_escapes = "<" not in text.replace("<b>", "") and _ESCAPES.search(text) is not None
    table = _choose_translation(text)
    if not (has_colors or has_html_escapes or table):
        return None

    def clean(line: str) -> str:
        plain = _COLOR.sub("", line) if has_colors else line
        if has_html_escapes and "&" in plain:
            plain = resolve_references(plain).replace("\u00a0", " ").replace("\n", " ")
        return plain.translate(table)

    return change_each(clean)


def plain_characters(line: str) -> str:
    """Return a line without the special spaces, invisible marks, quotes and dashes of a web page or a chat."""
    return line.translate(_choose_translation(line))


def _choose_translation(text: str) -> Mapping[int, str | None]:
    """Return the character replacements that the text needs, which are none for plain text."""
    if _TYPESET.search(text):
        return PLAIN_SPACING | _CURLED
    return PLAIN_SPACING if SPECIAL_SPACING.search(text) else {}
