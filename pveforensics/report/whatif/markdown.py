"""The result of `whatif` as Markdown for a ticket or a wiki. Text from the bundle is always shown literally."""

from collections.abc import Iterator

from pveforensics.model import join_names
from pveforensics.report.content import location_of
from pveforensics.report.markdown import MARKDOWN, describe_excess
from pveforensics.report.markup import MarkupWriter
from pveforensics.report.phrases import as_sentence
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.whatif.content import (
    WhatIfContent,
    describe_node_problems,
    describe_omitted,
    failure_label,
    group_by_result,
    severity_label,
    step_time,
    steps_of,
)
from pveforensics.report.whatif.matrix import MatrixBuilder, MatrixCell, MatrixRow
from pveforensics.whatif.schema import Scenario, WhatIfDocument

_MOST_ROWS = 30
_MOST_COLUMNS = 6
_MOST_SCENARIOS = 3  # The steps are given for this many of the worst scenarios.
_MOST_ITEMS = 20
_MOST_NAMES = 10


def whatif_markdown(document: WhatIfDocument) -> str:
    """Return the Markdown, with a final newline."""
    content = WhatIfContent(document)
    writer = _WhatIfWriter(content)
    blocks = [*writer.headline(), *writer.fixes()]
    if not content.chosen:
        blocks += writer.matrix()
    for scenario in [content.chosen] if content.chosen else content.alarming[:_MOST_SCENARIOS]:
        blocks += writer.scenario(scenario)
    blocks += writer.unknowns()
    return "\n\n".join(blocks) + "\n"


class _WhatIfWriter(MarkupWriter):
    """Writes the sections of the Markdown, each as blocks."""

    def __init__(self, content: WhatIfContent) -> None:
        super().__init__(MARKDOWN, content.clock)
        self.content = content
        self.document = content.document

    def headline(self) -> Iterator[str]:
        content = self.content
        yield MARKDOWN.bold(self._prose(as_sentence(self.document.headline)))
        if content.bad and not content.chosen:
            yield self._prose(f"Most urgent: {as_sentence(content.bad[0].title)}")
        yield self._prose(f"Cluster {self.document.cluster.name or 'without a name'}, {content.size}, {content.as_of}.")
        if content.starting_state:
            yield self._prose(f"Starting state: {content.starting_state}")
        yield from (self._prose(f"Not counted: {exclusion}") for exclusion in content.exclusions)
        yield from (self._prose(f"Note: {warning}") for warning in content.warnings)

    def fixes(self) -> Iterator[str]:
        fixes = self.document.fixes
        if not fixes:
            return
        yield MARKDOWN.heading("What to do")
        for fix in fixes[:_MOST_ITEMS]:
            lines = [MARKDOWN.bold(self._prose(as_sentence(fix.text)))]
            if fix.caution:
                lines.append(" - " + self._prose(f"Caution: {fix.caution}"))
            lines += self._command_items(fix.node, fix.command)
            lines.append(" - " + self._prose(self.content.describe_fix(fix)))
            yield MARKDOWN.numbered(fix.number, lines)
        yield from describe_excess(fixes, _MOST_ITEMS, "change")

    def matrix(self) -> Iterator[str]:
        ordered = self.content.ordered
        if not ordered:
            return
        matrix = MatrixBuilder(self.document, ordered[:_MOST_ROWS]).build(_MOST_COLUMNS)
        header = ["Failure", "Severity", "Quorum", "Fenced", *(self._cell(column.heading) for column in matrix.columns)]
        yield MARKDOWN.heading("Failures")
        yield MARKDOWN.table(header, [self._matrix_row(row) for row in matrix.rows])
        if omitted := ordered[_MOST_ROWS:]:
            yield f"The JSON report (`--json`) has {describe_omitted(omitted)}."

    def scenario(self, scenario: Scenario) -> Iterator[str]:
        yield MARKDOWN.heading(self._prose(f"Scenario: {failure_label(scenario)}"))
        yield self._prose(f"Severity: {severity_label(scenario)}. {self.content.describe_votes(scenario)}")
        steps = steps_of(scenario)
        shown = steps_of(scenario, _MOST_ITEMS)
        if steps:
            rows = [(step_time(step), self._cell(step.text)) for step in shown]
            yield MARKDOWN.table(("Approximate time", "Step"), rows)
            yield from describe_excess(steps, _MOST_ITEMS, "step")
        if groups := group_by_result(scenario):
            rows = [
                (self._cell(join_names(group.labels, _MOST_NAMES)), self._result(MatrixCell(group.result, group.tone)))
                for group in groups[:_MOST_ITEMS]
            ]
            yield MARKDOWN.table(("Guests", "Result"), rows)
            yield from describe_excess(groups, _MOST_ITEMS, "result")
        if lines := self.content.evidence_of(shown):
            yield MARKDOWN.block([as_one_line(f"{location_of(line)}: {line.text}") for line in lines[:_MOST_ITEMS]])
            yield from describe_excess(lines, _MOST_ITEMS, "configuration line")

    def unknowns(self) -> Iterator[str]:
        unknowns = self.document.not_known
        if not unknowns:
            return
        yield MARKDOWN.heading("Missing evidence")
        yield self._bullets(self._prose(as_sentence(text)) for text in unknowns[:_MOST_ITEMS])
        yield from describe_excess(unknowns, _MOST_ITEMS, "item")

    def _matrix_row(self, row: MatrixRow) -> list[str]:
        problems = describe_node_problems(row.scenario)
        failure = failure_label(row.scenario) + (f" ({problems})" if problems else "")
        cells = (row.quorum, row.fenced, *row.cells)
        return [self._cell(failure), self._cell(severity_label(row.scenario)), *map(self._result, cells)]

    def _result(self, cell: MatrixCell) -> str:
        if not cell.text:
            return "-"
        return MARKDOWN.bold(self._cell(cell.text)) if cell.tone == "bad" else self._cell(cell.text)
