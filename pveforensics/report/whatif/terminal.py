"""The result of `whatif` as plain text of the terminal's width, in color only on request."""

import itertools
from collections.abc import Iterator, Sequence

from pveforensics.model import join_names
from pveforensics.model.wording import count_words
from pveforensics.report.content import location_of
from pveforensics.report.phrases import as_sentence
from pveforensics.report.safe_text import VERBATIM, as_one_line, wrap_behind, wrap_lines
from pveforensics.report.text_screen import (
    BOLD,
    BULLET,
    INDENT,
    RED,
    WIDTH,
    TextScreen,
    command_lines,
    join_blocks,
    verbatim_line,
)
from pveforensics.report.whatif.content import (
    WhatIfContent,
    describe_node_problems,
    describe_omitted,
    group_by_result,
    severity_label,
    step_time,
    steps_of,
)
from pveforensics.report.whatif.matrix import FailureMatrix, MatrixBuilder, MatrixCell, count_results
from pveforensics.whatif.schema import Scenario, WhatIfDocument

_MOST_COLUMNS = 8
_FEWEST_COLUMNS = 2
_NARROWEST_MATRIX = 70  # A narrower terminal gets a list.
_CELL_WIDTHS = (44, 30, 18, 12)  # These are the widths at which cells may be wrapped.
_READABLE_LINES_PER_ROW = 1.5
_HEADER_LINES = 2
_GAP = "  "
_MOST_REACHED = 5

# These limits apply without -v.
_MOST_ROWS = 15
_MOST_STEPS = 12
_MOST_RESULTS = 15
_MOST_NAMES = 6
_MOST_FIXES = 5
_MOST_COMMANDS = 12
_MOST_UNKNOWNS = 4
_MOST_LINES = 12


def whatif_terminal(
    document: WhatIfDocument, width: int = WIDTH, *, verbose: bool = False, colour: bool = False
) -> str:
    """Return the text without a final newline. `verbose` shows every failure, and every item of each list."""
    content = WhatIfContent(document)
    screen = _WhatIfScreen(content, width, verbose=verbose, colour=colour)
    blocks = [screen.headline()]
    if content.chosen:
        blocks += [screen.steps(content.chosen), screen.guests(content.chosen), screen.evidence(content.chosen)]
    else:
        blocks.append(screen.failures())
    blocks += [screen.fixes(), screen.unknowns()]
    return join_blocks(blocks)


def describe_reached_level(scenarios: Sequence[Scenario], level: str, width: int = WIDTH) -> list[str]:
    """Return the lines that name the scenarios that reached the level of --fail-on."""
    lines = wrap_lines(f"Exit code 1: {count_words(len(scenarios), 'scenario')} reached --fail-on {level}.", width)
    for scenario in scenarios[:_MOST_REACHED]:
        lines += wrap_behind(BULLET, f"{scenario.title} ({scenario.criticality}, {scenario.id}).", width)
    if omitted := scenarios[_MOST_REACHED:]:
        lines += wrap_behind(BULLET, f"{describe_omitted(omitted)}.", width)
    return lines


class _WhatIfScreen(TextScreen):
    """Writes the sections of the text, each as lines."""

    def __init__(self, content: WhatIfContent, width: int, *, verbose: bool, colour: bool) -> None:
        super().__init__(content.clock, width, verbose=verbose, colour=colour)
        self.content = content
        self.document = content.document

    def headline(self) -> Iterator[str]:
        name = self.document.cluster.name
        scenario = self.content.chosen
        headline = self.document.headline if scenario else f"{self.document.headline} ({self.content.as_of})"
        for line in self._wrap(f"{name}: {headline}" if name else headline):
            yield self._paint(line, BOLD)
        if scenario:
            yield from self._wrap(f"Severity: {severity_label(scenario)} ({self.content.as_of})")
        elif self.content.bad:
            yield from self._wrap(as_sentence(self.content.bad[0].title), "Most urgent: ")
        if self.content.starting_state:
            yield from self._wrap(self.content.starting_state, "Starting state: ")
        for exclusion in self.content.exclusions:
            yield from self._wrap(exclusion, "Not counted: ")
        for warning in self.content.warnings:
            yield from self._wrap(warning, "Note: ")

    def failures(self) -> Iterator[str]:
        ordered = self.content.ordered
        shown = ordered if self.verbose else (self.content.alarming or self.content.tolerated)[:_MOST_ROWS]
        if not shown:
            return
        yield from self._matrix(shown) or self._list(shown)
        if omitted := ordered[len(shown) :]:
            yield from self._wrap(f"{describe_omitted(omitted)}. Use -v to show all.")
        yield from self._wrap(f"For the steps of one failure, add an option such as --fail {shown[0].id}.")

    def steps(self, scenario: Scenario) -> Iterator[str]:
        steps = steps_of(scenario)
        if not steps:
            return
        yield "STEPS (times are approximate)"
        shown = steps_of(scenario, self._limit(_MOST_STEPS))
        column = max(len(step_time(step)) for step in shown)
        for step in shown:
            yield from self._wrap(step.text, f"{step_time(step):>{column}}  ")
        yield from self._more(len(steps) - len(shown), "step")

    def guests(self, scenario: Scenario) -> Iterator[str]:
        groups = group_by_result(scenario)
        if not groups:
            return
        yield f"GUESTS ({count_results(scenario.guests)})"
        shown = groups[: self._limit(_MOST_RESULTS)]
        for group in shown:
            lines = self._wrap(f"{join_names(group.labels, self._limit(_MOST_NAMES))} - {group.result}", BULLET)
            yield from (self._paint(line, RED) if group.tone == "bad" else line for line in lines)
        yield from self._more(sum(len(group.labels) for group in groups[len(shown) :]), "guest")

    def evidence(self, scenario: Scenario) -> Iterator[str]:
        lines = self.content.evidence_of(steps_of(scenario, self._limit(_MOST_STEPS)))
        if not lines:
            return
        yield "EVIDENCE"
        shown = lines[: self._limit(_MOST_LINES)]
        for line in shown:
            yield from wrap_lines(f"{location_of(line)}:", self.width)
            yield from wrap_lines(verbatim_line(line.text).lstrip(), self.width, VERBATIM, f"{VERBATIM}  ")
        yield from self._more(len(lines) - len(shown), "line")

    def fixes(self) -> Iterator[str]:
        fixes = self.document.fixes
        if not fixes:
            return
        yield "WHAT TO DO"
        shown = fixes[: self._limit(_MOST_FIXES)]
        for fix in shown:
            label = f"{fix.number:<2} "
            indent = " " * len(label)
            yield from self._wrap(as_sentence(fix.text), label)
            if fix.caution:
                yield from self._wrap(f"Caution: {fix.caution}", indent)
            commands = fix.command.splitlines()
            most_commands = self._limit(_MOST_COMMANDS)
            yield from command_lines(fix.node, commands[:most_commands], self.width)
            yield from self._more(len(commands[most_commands:]), "command", indent)
            yield from self._wrap(self.content.describe_fix(fix), indent)
        yield from self._more(len(fixes) - len(shown), "change")

    def unknowns(self) -> Iterator[str]:
        unknowns = self.document.not_known
        if not unknowns:
            return
        yield "MISSING EVIDENCE"
        shown = unknowns[: self._limit(_MOST_UNKNOWNS)]
        for text in shown:
            yield from self._wrap(as_sentence(text), BULLET)
        yield from self._more(len(unknowns) - len(shown), "item")

    def _matrix(self, scenarios: Sequence[Scenario]) -> list[str]:
        """Return the matrix with the most columns at which few cells wrap, or nothing if it does not fit at all."""
        if self.width < _NARROWEST_MATRIX:
            return []
        layouts = list(self._layouts(scenarios))
        if not layouts:
            return []
        readable_height = _HEADER_LINES + len(scenarios) * _READABLE_LINES_PER_ROW
        best = min(layouts, key=lambda lines: max(len(lines), readable_height))
        return [*best, *self._footnotes(scenarios)]

    def _layouts(self, scenarios: Sequence[Scenario]) -> Iterator[list[str]]:
        """Yield the lines of each form of the matrix that fits the terminal, those with more columns first."""
        builder = MatrixBuilder(self.document, scenarios)
        most, fewest = min(builder.group_count, _MOST_COLUMNS), min(builder.group_count, _FEWEST_COLUMNS)
        for count in range(most, fewest - 1, -1):
            grid = _grid_of(builder.build(count), has_severity=self.verbose)
            for cell_width in _CELL_WIDTHS:
                widths = [_column_width(column, cell_width) for column in zip(*grid, strict=True)]
                widths[0] = max(len(as_one_line(cells[0].text)) for cells in grid)  # Failures are copied to --fail.
                if sum(widths) + len(_GAP) * (len(widths) - 1) <= self.width:
                    yield [line for cells in grid for line in self._table_row(cells, widths)]
                    break

    def _table_row(self, cells: Sequence[MatrixCell], widths: Sequence[int]) -> Iterator[str]:
        wrapped = [wrap_lines(cell.text, width) for cell, width in zip(cells, widths, strict=True)]
        for texts in itertools.zip_longest(*wrapped, fillvalue=""):
            padded = (
                (self._paint(text, RED) if cell.tone == "bad" else text) + " " * (width - len(text))
                for text, cell, width in zip(texts, cells, widths, strict=True)
            )
            yield _GAP.join(padded).rstrip()

    def _footnotes(self, scenarios: Sequence[Scenario]) -> Iterator[str]:
        yield from self._wrap(_write_legend(scenarios), "Legend: ")
        for scenario in scenarios:
            if problems := describe_node_problems(scenario):
                yield from self._wrap(f"{scenario.id}: {problems}.", "*  ")
        if any(severity_label(scenario) == "unknown" for scenario in scenarios):
            yield from self._wrap("The bundle does not show whether this failure is tolerated.", "?  ")

    def _list(self, scenarios: Sequence[Scenario]) -> Iterator[str]:
        for scenario in scenarios:
            for line in self._wrap(f"{scenario.id} (severity: {severity_label(scenario)})"):
                yield self._paint(line, RED if scenario.ends_badly and scenario.counts else BOLD)
            yield from self._wrap(as_sentence(scenario.title), INDENT)
            if scenario.guests:
                yield from self._wrap(f"Guests: {count_results(scenario.guests)}.", INDENT)


def _grid_of(matrix: FailureMatrix, *, has_severity: bool) -> list[list[MatrixCell]]:
    """Return the lines of the header, and the rows."""
    titles = ["failure", "severity", "quorum", "fenced"] if has_severity else ["failure", "quorum", "fenced"]
    grid = [[MatrixCell(title) for title in titles + [column.title for column in matrix.columns]]]
    grid.append([MatrixCell()] * len(titles) + [MatrixCell(column.detail) for column in matrix.columns])
    for row in matrix.rows:
        scenario = row.scenario
        failure = MatrixCell(scenario.id + _footnote_mark(scenario))
        severity = [MatrixCell(severity_label(scenario))] if has_severity else []
        fenced = row.fenced if row.fenced.text else MatrixCell("-")
        guests = [cell if cell.text else MatrixCell(".") for cell in row.cells]
        grid.append([failure, *severity, row.quorum, fenced, *guests])
    return grid


def _write_legend(scenarios: Sequence[Scenario]) -> str:
    """Return the sentences that explain the cells of the matrix."""
    sentences = ['A "." or "-" means that no effect on a guest or node was found.']
    if any(guest.fate == "restarts" for scenario in scenarios for guest in scenario.guests):
        sentences.append("A node and a time show where and when HA restarts a guest.")
    if any(scenario.ends_badly for scenario in scenarios):
        sentences.append("Capitals mark a bad outcome.")
    return " ".join(sentences)


def _footnote_mark(scenario: Scenario) -> str:
    if describe_node_problems(scenario):
        return " *"
    return " ?" if severity_label(scenario) == "unknown" else ""


def _column_width(cells: Sequence[MatrixCell], wrap_at: int) -> int:
    """Return the width of a column whose cells are wrapped. It grows for a longer word, so that no name is split."""
    longest_word = max(len(word) for cell in cells for word in as_one_line(cell.text).split(" "))
    lines = (line for cell in cells for line in wrap_lines(cell.text, max(wrap_at, longest_word)))
    return max(map(len, lines), default=1)
