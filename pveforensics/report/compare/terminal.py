"""A comparison as plain text of the terminal's width, in color only on request."""

from collections.abc import Iterator, Sequence

from pveforensics.case.schema import Evidence
from pveforensics.compare.schema import Comparison, Row
from pveforensics.report.compare.content import (
    ComparisonContent,
    describe_gap,
    describe_rows,
    explain_row,
    is_alarming,
    near_row,
    result_of,
    title_of,
    topic_label,
)
from pveforensics.report.content import location_of
from pveforensics.report.phrases import as_sentence
from pveforensics.report.repairs import select_repairs
from pveforensics.report.safe_text import wrap_lines
from pveforensics.report.text_screen import (
    BOLD,
    BULLET,
    INDENT,
    RED,
    WIDTH,
    TextScreen,
    join_blocks,
    verbatim_line,
)

_TOPICS_WITHOUT_SECTION = ("confidence", "missing_evidence")

# These limits apply without -v.
_MOST_ROWS = 12
_MOST_ACTIONS = 3
_MOST_CAUTIONS = 2
_MOST_CHANGES = 8
_MOST_GAPS = 4


def compare_terminal(document: Comparison, width: int = WIDTH, *, verbose: bool = False, colour: bool = False) -> str:
    """Return the text without a final newline. `verbose` shows every item of each list, and the evidence."""
    screen = _ComparisonScreen(ComparisonContent(document), width, verbose=verbose, colour=colour)
    return join_blocks(
        [screen.headline(), screen.overview(), screen.findings(), screen.changes(), screen.actions(), screen.limits()]
    )


class _ComparisonScreen(TextScreen):
    """Writes the sections of the text, each as lines."""

    def __init__(self, content: ComparisonContent, width: int, *, verbose: bool, colour: bool) -> None:
        super().__init__(content.clock, width, verbose=verbose, colour=colour)
        self.content = content
        self.document = content.document

    def headline(self) -> Iterator[str]:
        for line in self._wrap(as_sentence(self.document.summary.headline)):
            yield self._paint(line, BOLD)

    def overview(self) -> Iterator[str]:
        content = self.content
        yield from self._wrap(content.subject)
        yield from self._wrap(f"{content.verdict}. {content.tally}", "Overall result: ")
        if content.status_at_end:
            yield from self._wrap(f"Status at end of new logs: {content.status_at_end}", near=content.end_of_logs)
        for note in self.document.notes:
            yield from self._wrap(as_sentence(note), "Note: ")

    def findings(self) -> Iterator[str]:
        rows = self.document.rows
        if not rows:
            return
        yield "FINDINGS"
        shown = rows[: self._limit(_MOST_ROWS)]
        for row in shown:
            yield from self._row(row)
        if omitted := rows[len(shown) :]:
            yield from self._wrap(f"Use -v to show {describe_rows(omitted, 'more finding')}.")

    def changes(self) -> Iterator[str]:
        changes = self.content.changes
        if not changes:
            return
        yield "CHANGES BETWEEN THE BUNDLES"
        shown = changes[: self._limit(_MOST_CHANGES)]
        for change in shown:
            values = f": {change.old or 'none'} -> {change.new or 'none'}" if change.has_values else ""
            when = f", {change.when}" if change.when else ""
            yield from self._wrap(change.item + values + when, BULLET)
        yield from self._more(len(changes) - len(shown), "change")

    def actions(self) -> Iterator[str]:
        actions, cautions = self.content.actions, self.content.cautions
        repairs = self.content.repairs
        if not (repairs or actions or cautions):
            return
        yield "WHAT TO DO"
        selection = select_repairs(repairs, lambda repair: repair.is_immediate or self.verbose)
        yield from self._plan(selection)
        shown = actions[: self._limit(_MOST_ACTIONS)]
        for number, action in enumerate(shown, selection.next_number):
            yield from self._action(number, action.step)
        yield from self._more(len(actions) - len(shown), "action")
        yield from self._after_plan(selection, "that -v shows")
        most_cautions = self._limit(_MOST_CAUTIONS)
        for step in (caution.step for caution in cautions[:most_cautions]):
            yield from self._wrap(step.text_with_caution, "Caution: ", step.near)
        yield from self._more(len(cautions[most_cautions:]), "caution")

    def limits(self) -> Iterator[str]:
        facts = [fact for fact in self.document.summary.facts if fact.topic in _TOPICS_WITHOUT_SECTION]
        for fact in facts:
            yield from self._wrap(f"{topic_label(fact.topic)}: {fact.answer} {fact.detail}")
        gaps = self.document.lost_sight
        shown = gaps[: self._limit(_MOST_GAPS)]
        if shown:
            yield "No longer covered:"
        for gap in shown:
            yield from self._wrap(describe_gap(gap), BULLET)
        yield from self._more(len(gaps) - len(shown), "item")

    def _row(self, row: Row) -> Iterator[str]:
        near = near_row(row)
        for line in self._wrap(f"{result_of(row)}: {title_of(row)} ({row.criticality})", BULLET, near):
            yield self._paint(line, RED) if is_alarming(row) else line
        yield from self._wrap(explain_row(row), INDENT, near)
        if self.verbose:
            yield from self._evidence(self.content.old_label, row.evidence_old)
            yield from self._evidence(self.content.new_label, row.evidence_new)

    def _evidence(self, label: str, lines: Sequence[Evidence]) -> Iterator[str]:
        for line in lines:
            yield from wrap_lines(f"{label}, {location_of(line)}:", self.width, INDENT, INDENT)
            yield verbatim_line(line.text)
