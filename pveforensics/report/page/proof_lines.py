"""The lines that the link of a statement opens below that statement."""

from collections.abc import Iterable
from itertools import count
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.report.content import ReportContent, location_of
from pveforensics.report.page.log_pane import LogPane
from pveforensics.report.page.quotes import has_own_timestamp
from pveforensics.report.safe_text import shorten
from pveforensics.report.story.proofs import TASK_FOLDER, common_time_us

MOST_LINES = 12
_LONGEST_LINE = 600
_ISO_TIMESTAMP = LazyPattern(r"^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\S+(?: UTC)? ")


class ProofLine(NamedTuple):
    """One line without its timestamp and host. `note` names its node IDs, and `row` is its anchor in the logs."""

    time: str
    utc: str
    node: str
    text: str
    note: str
    row: str
    location: str


class OpenedProof(NamedTuple):
    """The lines of one statement, the best first, and the number of further ones."""

    anchor: str
    lines: list[ProofLine]
    left_out: int


class ProofWriter:
    """Prepares the proofs of one page, whose HTML ids begin with `prefix`."""

    def __init__(self, report: ReportContent, pane: LogPane | None, prefix: str) -> None:
        self._report = report
        self._pane = pane
        self._anchors = (f"{prefix}l{number}" for number in count(1))

    def write(self, keys: Iterable[str], most: int = MOST_LINES) -> OpenedProof | None:
        """Return the proof with these lines, or None if the report has none of them."""
        evidence = self._report.doc.evidence
        lines = [evidence[key] for key in keys if key in evidence]
        if not lines:
            return None
        return OpenedProof(next(self._anchors), list(map(self._write_line, lines[:most])), len(lines[most:]))

    def _write_line(self, line: schema.Evidence) -> ProofLine:
        clock = self._report.clock
        # A line of a task log has the time at which its task began, which may be hours too early.
        is_dated = TASK_FOLDER not in line.path or has_own_timestamp(line)
        us = common_time_us(self._report, line) if is_dated else None
        label = "" if line.written or line.derived else "collected "
        time, utc = ("", "") if us is None else (label + clock.stamp(us), label + clock.utc.stamp(us))
        text = line.text.strip() if us is None else _without_header(line)
        row = self._pane.row_of(line) if self._pane else None
        # The other notes repeat the story.
        note = row.line.note if row and not row.line.note.endswith(".") else ""
        node = "" if line.node == UNKNOWN_NODE else line.node
        return ProofLine(
            time, utc, node, shorten(text, _LONGEST_LINE), note, row.anchor if row else "", location_of(line)
        )


def _without_header(line: schema.Evidence) -> str:
    """Return a line without the timestamp and the host with which it begins, because the page has its own for both."""
    text = line.text.strip()
    message = _ISO_TIMESTAMP.sub("", text.removeprefix(f"{line.written} ")).lstrip()
    return text if message == text else message.removeprefix(f"{line.node} ")
