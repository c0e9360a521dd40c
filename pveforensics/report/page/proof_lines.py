"""The lines that the link of a statement opens below that statement."""

from collections.abc import Iterable
from itertools import count
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.report.content import ReportContent, location_of
from pveforensics.report.page.log_pane import LogPane
from pveforensics.report.page.quotes import has_own_timestamp
from pveforensics.report.phrases import time_us
from pveforensics.report.story.proofs import TASK_FOLDER, common_time_us
from pveforensics.summary.citations import MOST_CITED
from pveforensics.timebase import FOREVER_US, SECOND, rfc3339

_LONGEST_LINE = 600
_EPOCH_OF_ROW = LazyPattern(r"(?:time|changed)=(\d{10})(?= )")
"""A row of the lists of `collect` has the time of the collection, but states its own."""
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
    us: int | None


class OpenedProof(NamedTuple):
    """The lines of one statement in order of time, the one that shows it best, and the number of further ones."""

    anchor: str
    lines: list[ProofLine]
    best: ProofLine
    left_out: int


class ProofWriter:
    """Prepares the proofs of one page, whose HTML ids begin with `prefix`."""

    def __init__(self, report: ReportContent, pane: LogPane | None, prefix: str) -> None:
        self._report = report
        self._pane = pane
        self._anchors = (f"{prefix}l{number}" for number in count(1))
        boots = ((boot, key) for node in report.doc.nodes for boot in node.boots for key in boot.evidence[:1])
        self._boot_times = {key: boot.start for boot, key in boots if boot.start}
        # The log of a running node ends only because it was collected.
        ends = (end for end in report.doc.intervals if end.state == "ended" and end.fields.get("manner") != "open")
        self._log_ends = {(end.subject, time_us(end.start)) for end in ends}

    def write(self, keys: Iterable[str], most: int = MOST_CITED) -> OpenedProof | None:
        """Return the proof with these lines, or None if the report has none of them."""
        evidence = self._report.doc.evidence
        written = (self._write_line(evidence[key], self._boot_times.get(key)) for key in keys if key in evidence)
        # Several files can have the same message.
        copies = group_by_key(((line.time, line.node, line.text), line) for line in written)
        lines = [max(equal, key=lambda line: bool(line.row)) for equal in copies.values()]
        if not lines:
            return None
        in_order = sorted(lines[:most], key=lambda line: FOREVER_US if line.us is None else line.us)
        return OpenedProof(next(self._anchors), in_order, lines[0], len(lines[most:]))

    def _note_on(self, line: schema.Evidence, us: int | None, note_in_pane: str) -> str:
        if line.written and us and (f"node:{line.node}", us) in self._log_ends:
            return "the log of this boot ends at this time"
        return "" if note_in_pane.endswith(".") else note_in_pane  # Whole sentences repeat the story.

    def _write_line(self, line: schema.Evidence, boot: str | None) -> ProofLine:
        """Return a line. The separator of a journal has no time of its own, and gets that of its `boot`."""
        clock = self._report.clock
        if stated := _EPOCH_OF_ROW.match(line.text):
            line = replace(line, at=rfc3339(int(stated[1]) * SECOND), written=stated[0])
        # A line about a task inherits the time of its start or of the collection, and either can be hours off.
        is_of_task = TASK_FOLDER in line.path or "UPID:" in line.text
        is_dated = not is_of_task or (bool(line.written) and has_own_timestamp(line))
        us = common_time_us(self._report, line) if is_dated else None
        us = time_us(boot) if line.at is None else us
        label = "" if any((line.written, line.derived, line.at is None)) else "collected "
        time, utc = ("", "") if us is None else (label + clock.stamp(us), label + clock.utc.stamp(us))
        text = line.text.strip() if us is None else _without_header(line)
        row = self._pane.row_of(line) if self._pane else None
        note = self._note_on(line, us, row.line.note if row else "")
        node = "" if line.node == UNKNOWN_NODE else line.node
        return ProofLine(time, utc, node, _without_middle(text), note, row.anchor if row else "", location_of(line), us)


def _without_middle(text: str) -> str:
    """Shorten a long line. QEMU and others print their whole command first, and the error last."""
    half = _LONGEST_LINE // 2
    if len(text) <= _LONGEST_LINE:
        return text
    return f"{text[:half]} … [cut: {len(text):,} characters] … {text[-half:]}"


def _without_header(line: schema.Evidence) -> str:
    """Return a line without the timestamp and the host with which it begins, because the page has its own for both."""
    text = line.text.strip()
    message = _ISO_TIMESTAMP.sub("", text.removeprefix(f"{line.written} ")).lstrip()
    return text if message == text else message.removeprefix(f"{line.node} ")
