"""Removes markup within lines: Markdown escapes, and the emphasis and links of forums."""

import functools
import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_changes import LineChange, change_each

_ESCAPE = LazyPattern(r"\\([\\`*_{}\[\]()<>#+.!|~=&-])")
_ESCAPED = LazyPattern(r"\w\\\[\d+\\?\]:|(?:^|\s)\\\[[\w .]+\\?\]\s|[A-Za-z0-9]\\_[A-Za-z0-9]")
_UNESCAPED = LazyPattern(r"\w\[\d+\]:")
_FORUM_TAGS = "b|i|u|s|color|size|font|icode|code|quote|spoiler|ispoiler|url|email|plain|indent|left|center|highlight"
_CLOSING_TAG = LazyPattern(rf"\[/({_FORUM_TAGS})\]", re.IGNORECASE)
_HTML_EMPHASIS = LazyPattern(r"<(b|i|u|em|strong|mark)>(.{0,2000}?)</\1>")
_BOLD = LazyPattern(r"(?<![*\w])\*\*(?=[^\s*])([^*]{1,2000})(?<=\S)\*\*(?![*\w])")
_TIME = LazyPattern(r"\d\d:\d\d:\d\d")


def find_escapes(lines: list[str]) -> LineChange | None:
    """Return a change that removes Markdown escapes.

    An editor escapes every line. A backslash in a few lines of a log belongs to a logged command or expression.
    """
    escaped = sum(1 for line in lines if "\\" in line and _ESCAPED.search(line))
    if not escaped or _is_structured(lines):
        return None
    intact = sum(1 for line in lines if _UNESCAPED.search(line))
    has_escaped_head = any(re.search(r"\w\\\[\d+\\?\]:", line) for line in lines)
    if intact and not has_escaped_head:
        return None
    return change_each(functools.partial(_ESCAPE.sub, r"\1"))


def find_forum_tags(lines: list[str]) -> LineChange | None:
    """Return a change that removes BBCode. Only closed tags count, because `[U]` is the state of a RAID member."""
    names = {name.lower() for line in lines if "[/" in line for name in _CLOSING_TAG.findall(line)}
    if not names or _is_structured(lines):
        return None
    tags = re.compile(rf"\[/?(?:{'|'.join(sorted(names))})(?:[= ][^\]]{{1,300}})?\]", re.IGNORECASE)
    return change_each(functools.partial(tags.sub, ""))


def find_emphasis(lines: list[str]) -> LineChange | None:
    """Return a change that removes the emphasis of Markdown or HTML from log lines."""
    marked = (line for line in lines if "**" in line or "</" in line)
    if _is_structured(lines) or not any(_TIME.search(line) and _drop_emphasis(line) != line for line in marked):
        return None
    return change_each(_drop_emphasis)


def _drop_emphasis(line: str) -> str:
    """Return the line without `**bold**` marks and tags such as `<b>`. A very long line is left unchanged."""
    return _BOLD.sub(r"\1", _HTML_EMPHASIS.sub(r"\2", line)) if len(line) < 4096 else line


def _is_structured(lines: list[str]) -> bool:
    """Return whether the text is JSON or XML, whose readers handle their own escapes."""
    first = next((line.strip() for line in lines if line.strip()), "")
    return first == "[" or first.startswith(("{", "[{", "<?", "<!", "<html"))
