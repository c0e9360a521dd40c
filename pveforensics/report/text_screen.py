"""What all plain texts share: wrapping, color, repairs, and lists that -v shows in full. No repair is ever cut."""

import sys
from collections.abc import Iterable, Iterator, Sequence
from itertools import zip_longest

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import count_words
from pveforensics.report.clock import ReportClock
from pveforensics.report.prose import plain_prose
from pveforensics.report.repairs import DisplayedRepair, DisplayedStep, RepairSelection
from pveforensics.report.safe_text import VERBATIM, as_one_line, shorten, wrap_behind, wrap_lines
from pveforensics.report.what_to_do import AdvisedAction

WIDTH = 80
NARROWEST, WIDEST_PROSE = 40, 100
BOLD, RED, PLAIN = "\x1b[1m", "\x1b[1;31m", "\x1b[0m"
BULLET, INDENT = "-  ", "   "
_SHELL_WORD = LazyPattern(r"""(?:'[^']*'|"[^"]*"|\\.|\S)+""")
_CONTINUATION = " \\"
_LONGEST_LINE = 220


class TextScreen:
    """The base of a class that writes the sections of a terminal text or a mail, each as lines."""

    def __init__(self, clock: ReportClock, width: int, *, verbose: bool = False, colour: bool = False) -> None:
        self.clock = clock
        self.width = max(NARROWEST, width)
        self.prose_width = min(self.width, WIDEST_PROSE)
        self.verbose = verbose
        self.colour = colour

    def _limit(self, most: int) -> int:
        return sys.maxsize if self.verbose else most

    def _more(self, count: int, noun: str, indent: str = "") -> list[str]:
        return self._wrap(f"Use -v to show {count_words(count, f'more {noun}')}.", indent) if count else []

    def _wrap(self, text: str, label: str = "", near: int | None = None, clock: ReportClock | None = None) -> list[str]:
        return wrap_behind(label, plain_prose(text, clock or self.clock, near), self.prose_width)

    def _paint(self, text: str, style: str) -> str:
        return f"{style}{text}{PLAIN}" if self.colour and text else text

    def _action(self, number: int, action: AdvisedAction) -> Iterator[str]:
        yield from self._wrap(action.text_with_caution, f"{number:<2} ", action.near)
        yield from command_lines(action.node, action.command.splitlines())
        yield from self._wrap(action.expected, INDENT, action.near)

    def _plan(self, selection: RepairSelection) -> Iterator[str]:
        """Yield the numbered list of the repairs."""
        for first_number, repair in selection.plan:
            yield from self._repair(repair, first_number)

    def _after_plan(self, selection: RepairSelection, where: str = "in the report") -> Iterator[str]:
        """Yield what follows that list: its alternatives, the goals of other repairs and `where` their steps are."""
        yield from self._wrap(selection.afterward)
        for repair in selection.alternatives:
            yield ""
            yield from self._repair(repair, 1)
        if selection.by_goal:
            yield from self._wrap(selection.introduce_goals(where))
        for goal in selection.goals:
            yield from self._wrap(goal, BULLET)
        for caution in selection.other_cautions:
            yield from self._wrap(f"Caution: {caution}")

    def _repair(self, repair: DisplayedRepair, first_number: int) -> Iterator[str]:
        yield from self._wrap(repair.title)
        for caution in repair.cautions:
            yield from self._wrap(f"Caution: {caution}")
        yield from self._table(repair.table)
        for number, step in enumerate(repair.steps, first_number):
            yield from self._step(f"{number:<2} ", step)

    def _step(self, marker: str, step: DisplayedStep, clock: ReportClock | None = None) -> Iterator[str]:
        yield from self._wrap(step.text, marker, clock=clock)
        for part in step.parts:
            if part.command:
                yield from whole_command(part.node, part.command, self.prose_width)
            yield from self._wrap(part.outcomes, INDENT)

    def _table(self, table: Sequence[Sequence[str]]) -> Iterator[str]:
        rows = [[as_one_line(plain_prose(cell, self.clock)) for cell in row] for row in table]
        widths = [max(map(len, column)) for column in zip_longest(*rows, fillvalue="")]
        for row in rows:
            yield VERBATIM + "  ".join(map(str.ljust, row, widths)).rstrip()


def join_blocks(blocks: Iterable[Iterable[str]]) -> str:
    """Return the lines of the blocks as one text, with an empty line between those that have any."""
    return "\n\n".join(filter(None, map("\n".join, blocks)))


def verbatim_line(text: str) -> str:
    """Return a line of the evidence, indented and not wrapped."""
    return VERBATIM + as_one_line(shorten(text, _LONGEST_LINE))


def whole_command(node: str, command: str, width: int) -> list[str]:
    """Return a command behind its node, or on a line of its own if both are too wide."""
    joined = f"{VERBATIM}on {as_one_line(node)}:  {command}"
    if not node:
        return [VERBATIM + command]
    if len(joined) <= width:
        return [joined]
    return [*wrap_lines(f"on {node}:", width, VERBATIM, VERBATIM), VERBATIM + command]


def command_lines(node: str, lines: Sequence[str], width: int = sys.maxsize) -> list[str]:
    """Return commands as a block that can be copied as a whole. Those wider than `width` continue after a backslash."""
    commands = [as_one_line(line) for line in lines]
    where = [f"on {as_one_line(node)}:"] if node and commands else []
    single_line = VERBATIM + "  ".join(where + commands)
    if len(commands) == 1 and len(single_line) <= width:
        return [single_line]
    return [VERBATIM + line for line in where] + [line for command in commands for line in _fold(command, width)]


def _fold(command: str, width: int) -> list[str]:
    """Return the indented lines of a command, broken only between the words of the shell."""
    if len(VERBATIM + command) <= width:
        return [VERBATIM + command]
    first, *rest = _SHELL_WORD.findall(command)
    lines = [VERBATIM + first]
    for word in rest:
        if len(f"{lines[-1]} {word}{_CONTINUATION}") <= width:
            lines[-1] += f" {word}"
        else:
            lines[-1] += _CONTINUATION
            lines.append(f"{VERBATIM}  {word}")
    return lines
