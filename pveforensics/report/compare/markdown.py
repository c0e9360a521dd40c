"""A comparison as Markdown for a ticket or a wiki. Text from the bundles is always shown literally."""

from collections.abc import Iterator, Sequence

from pveforensics.compare.schema import Comparison, Row
from pveforensics.report.compare.content import (
    ChangeLine,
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
from pveforensics.report.markdown import MARKDOWN, describe_excess
from pveforensics.report.markup import MarkupWriter
from pveforensics.report.phrases import as_sentence
from pveforensics.report.repairs import RepairSelection
from pveforensics.report.safe_text import as_one_line, shorten

_MOST_ROWS = 30
_MOST_ITEMS = 20
_MOST_ACTIONS = 5
_MOST_ROWS_WITH_EVIDENCE = 5
_LONGEST_LINE = 300


def compare_markdown(document: Comparison) -> str:
    """Return the Markdown, with a final newline."""
    writer = _ComparisonWriter(ComparisonContent(document))
    sections = (writer.headline, writer.actions, writer.findings, writer.changes, writer.gaps, writer.evidence)
    return "\n\n".join(block for section in sections for block in section()) + "\n"


class _ComparisonWriter(MarkupWriter):
    """Writes the sections of the Markdown, each as blocks."""

    def __init__(self, content: ComparisonContent) -> None:
        super().__init__(MARKDOWN, content.clock)
        self.content = content
        self.document = content.document
        self.labels = (self._cell(content.old_label), self._cell(content.new_label))

    def headline(self) -> Iterator[str]:
        content, summary = self.content, self.document.summary
        if summary.headline:
            yield MARKDOWN.bold(self._prose(as_sentence(summary.headline)))
        yield self._prose(content.subject)
        answers = [("Overall result", f"{content.verdict}. {content.tally}")]
        if content.status_at_end:
            answers.append(("Status at end of new logs", content.status_at_end))
        answers += [(topic_label(fact.topic), f"{fact.answer} {fact.detail}") for fact in summary.facts]
        answers += [("Note", as_sentence(note)) for note in self.document.notes]
        yield self._bullets(
            f"{MARKDOWN.bold(self._prose(f'{topic}:'))} {self._prose(text, content.end_of_logs)}"
            for topic, text in answers
        )

    def actions(self) -> Iterator[str]:
        actions, cautions = self.content.actions, self.content.cautions
        repairs = self.content.repairs
        if not (repairs or actions or cautions):
            return
        yield MARKDOWN.heading("What to do")
        selection = RepairSelection(repairs)
        yield from self._plan(selection)
        for number, action in enumerate(actions[:_MOST_ACTIONS], selection.next_number):
            step = action.step
            lines = [MARKDOWN.bold(self._prose(step.text, step.near))]
            lines += self._command_items(step.node, step.command)
            lines += [f" - {self._prose(text, step.near)}" for text in (step.caution, step.expected) if text]
            yield MARKDOWN.numbered(number, lines)
        yield from describe_excess(actions, _MOST_ACTIONS, "action")
        yield from self._after_plan(selection)
        for caution in cautions[:_MOST_ACTIONS]:
            yield self._caution(caution.step.text_with_caution, caution.step.near)
        yield from describe_excess(cautions, _MOST_ACTIONS, "caution")

    def findings(self) -> Iterator[str]:
        rows = self.document.rows
        if not rows:
            return
        yield MARKDOWN.heading("Findings")
        header = ("Result", "Finding", "Severity", *self.labels, "Reason")
        yield MARKDOWN.table(header, [self._row(row) for row in rows[:_MOST_ROWS]])
        if omitted := rows[_MOST_ROWS:]:
            yield f"The JSON report (`--json`) has {describe_rows(omitted, 'more finding')}."

    def changes(self) -> Iterator[str]:
        changes = self.content.changes
        if not changes:
            return
        yield MARKDOWN.heading("Changes between the bundles")
        yield MARKDOWN.table(
            ("Item", *self.labels, "Changed on"), [self._change(each) for each in changes[:_MOST_ITEMS]]
        )
        yield from describe_excess(changes, _MOST_ITEMS, "change")

    def gaps(self) -> Iterator[str]:
        gaps = self.document.lost_sight
        if not gaps:
            return
        yield MARKDOWN.heading("No longer covered")
        yield self._bullets(self._prose(describe_gap(gap)) for gap in gaps[:_MOST_ITEMS])
        yield from describe_excess(gaps, _MOST_ITEMS, "item")

    def evidence(self) -> Iterator[str]:
        rows = [row for row in self.document.rows if is_alarming(row) and row.evidence_new]
        if not rows:
            return
        yield MARKDOWN.heading("Evidence for new and worse findings")
        for row in rows[:_MOST_ROWS_WITH_EVIDENCE]:
            yield MARKDOWN.bold(self._prose(title_of(row), near_row(row)))
            sides = ((self.content.old_label, row.evidence_old), (self.content.new_label, row.evidence_new))
            quotes = [
                f"{label}, {location_of(lines[0])}: {shorten(lines[0].text, _LONGEST_LINE)}"
                for label, lines in sides
                if lines
            ]
            yield MARKDOWN.block([as_one_line(quote) for quote in quotes])
        yield "The page (`-o`) and the JSON report (`--json`) have more evidence."

    def _row(self, row: Row) -> Sequence[str]:
        texts = (result_of(row), title_of(row), row.criticality, row.old.text, row.new.text, explain_row(row))
        result, *cells = (self._cell(text, near_row(row)) for text in texts)
        return [MARKDOWN.bold(result) if is_alarming(row) else result, *cells]

    def _change(self, change: ChangeLine) -> Sequence[str]:
        missing = "none" if change.has_values else "-"
        texts = (change.item, change.old or missing, change.new or missing, change.when or "Unknown")
        return [self._cell(text) for text in texts]
