"""Writes repairs as plain text and in a markup language. Neither cuts a repair or breaks a command."""

from collections.abc import Iterator, Sequence
from itertools import zip_longest

from pveforensics.report.clock import ReportClock
from pveforensics.report.markup import TextMarkup
from pveforensics.report.prose import plain_prose
from pveforensics.report.repairs import DisplayedRepair, DisplayedStep, RepairSelection
from pveforensics.report.safe_text import VERBATIM, as_one_line, wrap_lines

_INDENT = "   "


def whole_command(node: str, command: str, width: int) -> list[str]:
    """Return a command behind its node, or on a line of its own if both are too wide."""
    joined = f"{VERBATIM}on {as_one_line(node)}:  {command}"
    if not node:
        return [VERBATIM + command]
    if len(joined) <= width:
        return [joined]
    return [*wrap_lines(f"on {node}:", width, VERBATIM, VERBATIM), VERBATIM + command]


class PlainRepairs:
    """Writes repairs as the lines of a terminal or a mail."""

    def __init__(self, clock: ReportClock, width: int) -> None:
        self.clock = clock
        self.width = width

    def plan(self, selection: RepairSelection) -> Iterator[str]:
        """Yield the numbered list."""
        for first_number, repair in selection.plan:
            yield from self._repair(repair, first_number)

    def others(self, selection: RepairSelection, where: str = "in the full report") -> Iterator[str]:
        """Yield what follows that list: its alternatives, the goals of other repairs and `where` their steps are."""
        yield from self._wrap(selection.afterward)
        for repair in selection.alternatives:
            yield ""
            yield from self._repair(repair, 1)
        if selection.by_goal:
            yield from self._wrap(selection.introduce_goals(where))
        for goal in selection.goals:
            yield from self._wrap(goal, "-  ")
        for caution in selection.other_cautions:
            yield from self._wrap(f"Caution: {caution}")

    def _repair(self, repair: DisplayedRepair, first_number: int) -> Iterator[str]:
        yield from self._wrap(repair.title)
        for caution in repair.cautions:
            yield from self._wrap(f"Caution: {caution}")
        yield from self._table(repair.table)
        for number, step in enumerate(repair.steps, first_number):
            yield from self._wrap(step.text, f"{number:<2} ")
            for part in step.parts:
                if part.command:
                    yield from whole_command(part.node, part.command, self.width)
                yield from self._wrap(part.outcomes, _INDENT)

    def _table(self, table: Sequence[Sequence[str]]) -> Iterator[str]:
        rows = [[as_one_line(plain_prose(cell, self.clock)) for cell in row] for row in table]
        widths = [max(map(len, column)) for column in zip_longest(*rows, fillvalue="")]
        for row in rows:
            yield VERBATIM + "  ".join(map(str.ljust, row, widths)).rstrip()

    def _wrap(self, text: str, label: str = "") -> list[str]:
        return wrap_lines(plain_prose(text, self.clock), self.width, label, " " * len(label))


class MarkupRepairs:
    """Writes repairs as the blocks of a ticket or a document."""

    def __init__(self, clock: ReportClock, markup: TextMarkup) -> None:
        self.clock = clock
        self.markup = markup

    def plan(self, selection: RepairSelection) -> Iterator[str]:
        """Yield the numbered list."""
        for first_number, repair in selection.plan:
            yield self.markup.bold(self._prose(repair.title))
            yield from self.body(repair._replace(afterward=""), first_number)

    def others(self, selection: RepairSelection) -> Iterator[str]:
        """Yield what follows that list: its alternatives and the goals of other repairs."""
        if selection.afterward:
            yield self._prose(selection.afterward)
        for repair in selection.alternatives:
            yield self.markup.bold(self._prose(repair.title))
            yield from self.body(repair)
        if selection.by_goal:
            yield selection.introduce_goals("in the full report")
            yield "\n".join(f"{self.markup.bullet} {self._prose(goal)}" for goal in selection.goals)
        yield from map(self._caution, selection.other_cautions)

    def body(self, repair: DisplayedRepair, first_number: int = 1) -> Iterator[str]:
        """Yield all blocks of a repair except its goal."""
        yield from map(self._caution, repair.cautions)
        if repair.table:
            header, *rows = ([self.markup.cell(cell, self.clock, None) for cell in row] for row in repair.table)
            yield self.markup.table(header, rows)
        yield "\n".join(
            self.markup.numbered(number, self._step(step)) for number, step in enumerate(repair.steps, first_number)
        )
        if repair.afterward:
            yield self._prose(repair.afterward)

    def _step(self, step: DisplayedStep) -> list[str]:
        lines = [self._prose(step.text)]
        for part in step.parts:
            where = f"On {self.markup.escape(as_one_line(part.node))}: " if part.node else ""
            if part.command:
                lines.append(where + self.markup.verbatim(part.command))
            if part.outcomes:
                lines.append(self._prose(part.outcomes))
        return lines

    def _caution(self, text: str) -> str:
        return f"{self.markup.bold('Caution:')} {self._prose(text)}"

    def _prose(self, text: str) -> str:
        return self.markup.prose(text, self.clock, None)
