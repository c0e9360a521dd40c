"""Turns the page of a report into what a reader sees without opening a fold, with a line for each statement.

Below a statement, `>` marks the first line that its link opens.
"""

import html
import re
from html.parser import HTMLParser

_PREFIXES = {
    "h1": "# ",
    "h2": "## ",
    "h3": "### ",
    "li": "- ",
    "summary": "[folded] ",
    "tr": "",
    "p": "",
    "pre": "",
    "figure": "",
}
_UNSEEN = ("head", "script", "template", "button", "svg", "thead", "footer")
"""The footer changes with each version."""
_EMPTY = ("br", "input", "meta")
_DECORATIONS = ("legend", "break")
_BEST_LINE = re.compile(r'class="proof" id="([^"]+)".*?class="best".*?<b>(.*?)</b> <samp>(.*?)</samp>', re.DOTALL)
_LONGEST_LINE = 160
_QUOTE = "\0"
_MAY_HIDE = re.compile(r"<[a-z][^>]*>|</summary>")


class _PageReader(HTMLParser):
    def __init__(self, incident, best_lines):
        super().__init__()
        self._incident = incident
        self._best_lines = best_lines
        self.text = []
        self._open = []
        """The tag of each open element, and whether it hides its content."""

    def read(self, page):
        """Parse a page without the content of its hidden elements, which is most of it."""
        position = 0
        while tag := _MAY_HIDE.search(page, position):
            self.feed(page[position : tag.end()])
            position = tag.end()
            # The summary of a closed fold is visible.
            if self._is_hidden() and not tag[0].startswith("<details"):
                position = _find_end_tag(self._open[-1][0], page, position)
        self.feed(page[position:])

    def _is_hidden(self):
        children = [tag for tag, _ in self._open[1:]] + [""]
        pairs = zip(self._open, children, strict=False)
        return any(hides and (tag, child) != ("details", "summary") for (tag, hides), child in pairs)

    def handle_starttag(self, tag, attrs):
        if tag in _EMPTY:
            return
        attributes = dict(attrs)
        classes = attributes.get("class", "").split()
        is_other_log_line = "data-l" in attributes and "first" not in classes
        is_folded = tag == "details" and "open" not in attributes
        is_unseen = tag in _UNSEEN or self._is_closed(attributes) or any(name in classes for name in _DECORATIONS)
        self._open.append((tag, is_unseen or is_folded or is_other_log_line))
        if not self._is_hidden():
            self.text.append(self._opening(tag, classes))
            if "cite" in classes and (line := self._best_lines.get(attributes["href"][1:])):
                self.text.insert(-1, f"{_QUOTE}{line}{_QUOTE}")

    def _is_closed(self, attributes):
        owner = attributes.get("data-story", attributes.get("data-page"))
        return "hidden" in attributes if None in (owner, self._incident) else owner != self._incident

    def _opening(self, tag, classes):
        parent = self._open[-2][0] if self._open[1:] else ""
        if tag == "p" and parent == "li" and "w" in classes:
            return ""
        if tag in _PREFIXES:
            return f"\n{_PREFIXES[tag]}"
        if "cmd" in classes:
            return "\n$ "
        if "number" in classes:
            # The page shows the result of a step as the style of its number.
            return f"[{classes[-1].removeprefix('act-')}] "
        is_end_of_statement = "cite" in classes and "p" in (parent, self._open[-3][0])
        return "\n" if is_end_of_statement else {"td": " | ", "code": " " * (parent == "div")}.get(tag, "")

    def handle_endtag(self, tag):
        while any(name == tag for name, _ in self._open) and self._open.pop()[0] != tag:
            pass

    def handle_data(self, data):
        if not self._is_hidden():
            self.text.append(re.sub(r"\s+", " ", data))


def _find_end_tag(name, page, position):
    """Return where the element ends that is open at a position. A script has no elements, whatever its code says."""
    pattern = r"<(/)script>" if name == "script" else rf"<(/?){name}[\s>]"
    depth = 1
    for tag in re.compile(pattern).finditer(page, position):
        depth += -1 if tag[1] else 1
        if not depth:
            return tag.start()
    return len(page)


def report_text(page, incident=None, *, with_proofs=False):
    """Return the text of the first page, or that which a link to an incident opens."""
    proofs = _BEST_LINE.findall(page) if with_proofs else ()
    best_lines = {key: " ".join(html.unescape(f"{node} {text}").split()) for key, node, text in proofs}
    reader = _PageReader(incident, best_lines)
    reader.read(page)
    lines = (line for marked in "".join(reader.text).splitlines() for line in _split_off_proofs(marked))
    return "".join(f"{line}\n" for line in lines if line).replace("\n## ", "\n\n## ")


def _split_off_proofs(marked):
    parts = marked.split(_QUOTE)
    yield " ".join("".join(parts[::2]).strip(" |").split())
    yield from (f"  > {line[:_LONGEST_LINE].rstrip()}" for line in parts[1::2])
