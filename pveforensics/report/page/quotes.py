"""The log lines on the page, and the anchors that links lead to."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.metrics.columns import find_subject
from pveforensics.report.content import location_of
from pveforensics.report.page.log_pane import LogPane
from pveforensics.report.safe_text import shorten, split_at_match

MOST_ADDITIONAL = 500
MOST_WITH_CONTEXT = 150
_LONGEST_LINE = 600
_LONGEST_CONTEXT = 240


class Quote(NamedTuple):
    """One log line in three parts, the relevant one in the middle. Only its first quotation has an `anchor`.

    `row` is the anchor of the line in the merged logs, if it is there.
    """

    anchor: str
    location: str
    parts: tuple[str, str, str]
    written: str
    before: str
    after: str
    inherits_time: bool
    row: str


class Quotes:
    """Keeps track of quoted and linked lines while the page is written, so that every link has exactly one target."""

    def __init__(self, evidence: Mapping[str, schema.Evidence]) -> None:
        self._evidence = evidence
        self._quoted: set[str] = set()
        self._linked: dict[str, None] = {}

    def quote(self, key: str, pane: LogPane | None = None) -> Quote:
        """Return the log line with the evidence id `key`, prepared for the page, and record that it was quoted.

        Only the first quotation of a line gets an HTML anchor. To limit the size of the page, the surrounding lines and
        the original timestamp are left out once `MOST_WITH_CONTEXT` lines have been quoted.
        """
        line = self._evidence[key]
        anchor = "" if key in self._quoted else key
        has_context = len(self._quoted) < MOST_WITH_CONTEXT
        self._quoted.add(key)
        before, after = (_join_lines(side) if has_context else "" for side in (line.before, line.after))
        parts = split_at_match(line.text, line.match, _LONGEST_LINE)
        written = line.written if has_context and not line.derived else ""
        row = _anchor_in(pane, line)
        return Quote(anchor, location_of(line), parts, written, before, after, not has_own_timestamp(line), row)

    def link(self, keys: Iterable[str], pane: LogPane | None = None) -> tuple[str, str] | None:
        """Return the anchor of the first of these lines, and link text such as `syslog line 43 (alpha)`.

        The anchor is that of the line's row in the merged logs if it has one, and otherwise that of its quotation.
        """
        key = next((each for each in keys if each in self._evidence), None)
        if key is None:
            return None
        self._linked[key] = None
        line = self._evidence[key]
        return _anchor_in(pane, line) or key, _link_text(line)

    def remaining(self, cited: Iterable[str]) -> tuple[list[str], int]:
        """Return the linked and cited lines that are not quoted yet, file by file, and how many more are left out."""
        linked = [key for key in self._linked if key not in self._quoted]
        others = [key for key in dict.fromkeys(cited) if key in self._evidence and not self._has_place(key)]
        keys = [*linked, *others[:MOST_ADDITIONAL]]
        keys.sort(key=lambda key: (self._evidence[key].path, self._evidence[key].line))
        return keys, len(others[MOST_ADDITIONAL:])

    def _has_place(self, key: str) -> bool:
        return key in self._quoted or key in self._linked


def _anchor_in(pane: LogPane | None, line: schema.Evidence) -> str:
    row = pane.row_of(line) if pane else None
    return row.anchor if row else ""


def _link_text(line: schema.Evidence) -> str:
    """Return the file, line and node. An RRD file has no lines, and is named only after what it measures."""
    if subject := find_subject(line.path):
        return f"metrics of {subject.kind} {subject.name}"
    text = line.path.rpartition("/")[2]
    text = text if len(text) <= 24 else f"{text[:23]}…"
    text += f" line {line.line}" if line.line else ""
    return text if line.node in ("", UNKNOWN_NODE) else f"{text} ({line.node})"


def has_own_timestamp(line: schema.Evidence) -> bool:
    """Return whether the timestamp is in the line itself. Lines of task logs and command output inherit theirs."""
    return " ".join(line.written.split()) in " ".join(line.text.split())


def _join_lines(lines: Iterable[str]) -> str:
    return "\n".join(shorten(line, _LONGEST_CONTEXT) for line in lines)
