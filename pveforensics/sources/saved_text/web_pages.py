"""Extracts the lines that a browser would show for a web page."""

import re
from collections.abc import Iterator
from html.parser import HTMLParser

from pveforensics.sources.saved_text.character_references import resolve_references, shorten_references
from pveforensics.sources.saved_text.own_outputs import is_own_output

_ENDS_LINE = frozenset(
    {
        "p",
        "div",
        "br",
        "tr",
        "li",
        "h1",
        "h2",
        "h3",
        "h4",
        "h5",
        "h6",
        "pre",
        "table",
        "blockquote",
        "dt",
        "dd",
        "section",
        "article",
    }
)
_HIDDEN = frozenset({"script", "style", "template", "title", "svg"})


def lines_of_web_page(page: str) -> Iterator[str]:
    """Yield the lines that a browser would show, or nothing for a report that pveforensics generated."""
    if is_own_output(page[:8192].encode("utf-8", "replace")):
        return
    text = _PageText()
    # Python's parser raises an error for an unknown marked section.
    text.feed(shorten_references(page).replace("<![", "<!-["))
    text.handle_data(resolve_references(text.rawdata))  # close() takes quadratic time for tags that never end.
    for line in "".join(text.parts).split("\n"):
        yield line.rstrip("\t\r")  # Spaces are kept, because a wrapped line may end with one.


class _PageText(HTMLParser):
    """Collects the visible text. White space is kept within `<pre>` and collapsed elsewhere."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.parts: list[str] = []
        self._hidden_depth = 0
        self._pre_depth = 0

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:  # noqa: ARG002 - the parser's own signature
        if tag in _HIDDEN:
            self._hidden_depth += 1
        elif tag == "pre":
            self._pre_depth += 1
            self._end_line()
        elif tag in _ENDS_LINE:
            self._end_line(always=tag == "br")

    def handle_endtag(self, tag: str) -> None:
        if tag in _HIDDEN:
            self._hidden_depth = max(self._hidden_depth - 1, 0)
        elif tag in {"td", "th"}:
            self.parts.append("\t")
        elif tag in _ENDS_LINE and tag != "br":
            self._pre_depth -= tag == "pre" and self._pre_depth > 0
            self._end_line()

    def handle_data(self, data: str) -> None:
        if self._hidden_depth:
            return
        if not self._pre_depth:
            data = re.sub(r"[ \t\r\n]+", " ", data)
            if not self.parts or self.parts[-1].endswith(("\n", "\t")):
                data = data.lstrip(" ")
        if data:
            self.parts.append(data)

    def _end_line(self, *, always: bool = False) -> None:
        if always or (self.parts and not self.parts[-1].endswith("\n")):
            self.parts.append("\n")
