"""Extracts the text of Office documents and web pages, without an XML parser that their content could exploit."""

import re
from collections.abc import Callable, Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.character_references import resolve_references
from pveforensics.sources.saved_text.line_changes import LineChange, RecordChange

_PART = LazyPattern(
    r"(?:\.(?:doc[xm]|dot[xm]|xls[xm]|ppt[xm]|od[tsp]|ott)/|^(?=(?:word|xl|ppt|docProps|customXml)/.+\.xml$|(?:.+/)?_rels/|\[Content_Types\]))(?P<part>.+)$",
    re.IGNORECASE,
)
"""This matches the path of a part of an Office file, whether that file is in a bundle or is the only input."""
_TEXT = LazyPattern(r"word/document\d?\.xml|content\.xml|ppt/slides/slide\d+\.xml")
_WORKBOOK = LazyPattern(r"xl/(?:sharedStrings|worksheets/[^/]+)\.xml")

# An element that is never closed ends with the text. Otherwise each of them would be searched to the end again.
_ROW = LazyPattern(r"<(w:tr|table:table-row)\b.*?(?:</\1>|\Z)", re.DOTALL)
_END_IN_CELL = LazyPattern(r"</(?:w:p|text:p)>|<(?:w:br|w:cr|text:line-break)(?: [^<>]*)?/>")
_PARAGRAPH = LazyPattern(
    r"</(?:w:p|text:p|text:h|a:p|w:tr|table:table-row)>|<(?:w:br|w:cr|text:line-break|a:br)(?: [^<>]*)?/>|<text:(?:p|h)(?: [^<>]*)?/>"
)
_TAB = LazyPattern(r"<(?:w:tab|text:tab)(?: [^<>]*)?/>(?!\s*</w:tabs>)|</table:table-cell>|</w:tc>")
_BLANKS = LazyPattern(r'<text:s(?: text:c="(\d{1,3})")?/>')
_HIDDEN = LazyPattern(
    r"<(w:instrText|w:delText|office:annotation|w:tabs|w:pPr|text:tracked-changes)\b[^<>]*(?<!/)>.*?(?:</\1>|\Z)",
    re.DOTALL,
)
_TAG = LazyPattern(r"<[^<>]*>")
_WEB_PAGE = LazyPattern(
    r"(?:<\?xml[^>]*>|<!--.*?-->|\s)*+<(?:!doctype html|html|head|body|pre|table|div|meta)\b", re.IGNORECASE | re.DOTALL
)


def is_side_part(path: str) -> bool:
    """Return whether the path is a part of an Office file that holds no text, such as styles, settings or pictures."""
    found = _PART.search(path)
    return found is not None and not _TEXT.fullmatch(found["part"]) and not _WORKBOOK.fullmatch(found["part"])


def workbook_part(path: str) -> tuple[str, str] | None:
    """Return the workbook and the part name if the path is a sheet or the shared strings, and otherwise None."""
    found = _PART.search(path)
    if found is None or not _WORKBOOK.fullmatch(found["part"]):
        return None
    return path[: found.start("part")], found["part"]


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that extracts the text, if the lines begin an Office document or a web page."""
    first = next((line.lstrip(" ") for line in lines[:5] if line.strip()), "")
    head = "\n".join(lines[:40])[:8192]
    if first.startswith("<") and ("<w:document" in head or "<office:document" in head or "<p:sld" in head):
        return _WholeDocument(_lines_of_office_text)
    if not first.startswith("<") or not _WEB_PAGE.match(head):
        return None
    from pveforensics.sources.saved_text.web_pages import lines_of_web_page  # noqa: PLC0415 - The parser is slow to load.

    return _WholeDocument(lines_of_web_page)


class _WholeDocument(RecordChange):
    """Adapts a reader of complete texts to a line change, and reports a text that exceeds the size limit."""

    def __init__(self, read: Callable[[str], Iterator[str]]) -> None:
        self._read = read

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        return self._read("\n".join(self.take_whole(iter(lines))))


def _lines_of_office_text(text: str) -> Iterator[str]:
    """Yield one line per paragraph and table row. Tags are only stripped, so no entity or reference is resolved."""
    text = _HIDDEN.sub("", text.replace("\n", " "))
    text = _BLANKS.sub(lambda found: " " * int(found[1] or 1), text)
    text = _TAG.sub("", _PARAGRAPH.sub("\n", _TAB.sub("\t", _ROW.sub(_join_paragraphs, text))))
    for line in text.split("\n"):
        yield resolve_references(line).rstrip("\t")


def _join_paragraphs(row: re.Match[str]) -> str:
    """Put a table row on one line. A row with a single cell is just a frame around text and keeps its lines."""
    *cells, end = re.split(r"(?=</(?:w:tc|table:table-cell)>)", row[0])
    return "".join(_END_IN_CELL.sub(" " if len(cells) > 1 else "\n", cell).rstrip() for cell in cells) + end
