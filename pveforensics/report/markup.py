"""What the markup languages of the text outputs have in common. Text from the evidence is always shown literally."""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.report.clock import ReportClock
from pveforensics.report.prose import split_prose
from pveforensics.report.repairs import DisplayedRepair, DisplayedStep, RepairSelection
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.text_reading import StoryPassage

ZERO_WIDTH_SPACE = "\u200b"

_COMES_ALIVE = LazyPattern(
    r"(?i)(?<=:)(?=//)|(?<=\bwww)(?=\.)|(?<=@)(?=[\w-]+\.\w)|(?<=(?<!\w)@)(?=\w)|(?<=(?<!\w)[#!$&~%])(?=\d)"
)
"""Where to split a URL, mention or reference. GitHub and GitLab detect these even if they are escaped."""


class TextMarkup(ABC):
    """A markup language. `escape`, `code`, `verbatim` and `block` take raw lines, and the others take marked-up text."""

    bullet: str
    """What starts an item of a list."""

    @abstractmethod
    def escape(self, line: str) -> str:
        """Return a line that renders no markup, link or mention. All text outside of code goes through this."""

    @abstractmethod
    def code(self, line: str) -> str:
        """Return a name or an option within a sentence as code."""

    @abstractmethod
    def verbatim(self, line: str) -> str:
        """Return a command or a log line within a list item, so that it can be copied unchanged."""

    @abstractmethod
    def block(self, lines: Sequence[str]) -> str:
        """Return log lines as a preformatted block that none of them can close."""

    @abstractmethod
    def bold(self, text: str) -> str:
        """Return a text in bold."""

    @abstractmethod
    def heading(self, title: str) -> str:
        """Return the heading of a section of a summary."""

    @abstractmethod
    def numbered(self, number: int, lines: Sequence[str]) -> str:
        """Return one item of a numbered list."""

    @abstractmethod
    def table(self, header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
        """Return a table."""

    def prose(self, text: str, clock: ReportClock, near: int | None = None) -> str:
        """Return a sentence of the JSON report with local times and its code as code. The rest is shown literally."""
        pieces = split_prose(as_one_line(text), clock, near)
        return "".join(self.code(as_one_line(each.text)) if each.is_code else self.escape(each.text) for each in pieces)


class MarkupWriter:
    """The base of a class that writes the blocks of a summary or a document. No repair is ever cut."""

    def __init__(self, markup: TextMarkup, clock: ReportClock) -> None:
        self.markup = markup
        self.clock = clock

    def _prose(self, text: str, near: int | None = None) -> str:
        return self.markup.prose(text, self.clock, near)

    def _cell(self, text: str, near: int | None = None, clock: ReportClock | None = None) -> str:
        """Return a sentence for a table. It has no code, because a `|` ends a cell even inside a code span."""
        pieces = split_prose(as_one_line(text), clock or self.clock, near)
        return "".join(self.markup.escape(piece.text) for piece in pieces)

    def _passage(self, passage: StoryPassage) -> str:
        sentences = (*passage.sentences, f"Run `{passage.command}`.") if passage.command else passage.sentences
        text = " ".join(self.markup.prose(sentence, passage.clock, passage.near) for sentence in sentences)
        return self._labeled(passage.label, text)

    def _labeled(self, label: str, text: str) -> str:
        """Return marked-up text after a label in bold, if there is one."""
        return f"{self.markup.bold(f'{self.markup.escape(as_one_line(label))}:')} {text}" if label else text

    def _table(self, table: Sequence[Sequence[str]]) -> str:
        """Return rows of plain text, of which the first is the header, or nothing if there are none."""
        rows = [[self.markup.escape(as_one_line(cell)) for cell in row] for row in table]
        return self.markup.table(rows[0], rows[1:]) if rows else ""

    def _bullets(self, items: Iterable[str]) -> str:
        return "\n".join(f"{self.markup.bullet} {item}" for item in items)

    def _caution(self, text: str, near: int | None = None) -> str:
        return f"{self.markup.bold('Caution:')} {self._prose(text, near)}"

    def _plan(self, selection: RepairSelection) -> Iterator[str]:
        """Yield the numbered list of the repairs."""
        for first_number, repair in selection.plan:
            yield self.markup.bold(self._prose(repair.title))
            yield from self._repair_body(repair._replace(afterward=""), first_number)

    def _after_plan(self, selection: RepairSelection) -> Iterator[str]:
        """Yield what follows that list: its alternatives and the goals of other repairs."""
        if selection.afterward:
            yield self._prose(selection.afterward)
        for repair in selection.alternatives:
            yield self.markup.bold(self._prose(repair.title))
            yield from self._repair_body(repair)
        if selection.by_goal:
            yield selection.introduce_goals("in the report")
            yield self._bullets(map(self._prose, selection.goals))
        yield from map(self._caution, selection.other_cautions)

    def _repair_body(self, repair: DisplayedRepair, first_number: int = 1) -> Iterator[str]:
        """Yield all blocks of a repair except its goal."""
        yield from map(self._caution, repair.cautions)
        if repair.table:
            header, *rows = ([self._cell(cell) for cell in row] for row in repair.table)
            yield self.markup.table(header, rows)
        yield self._numbered(repair.steps, first_number)
        if repair.afterward:
            yield self._prose(repair.afterward)

    def _numbered(self, steps: Iterable[DisplayedStep], first_number: int = 1) -> str:
        numbered = enumerate(steps, first_number)
        return "\n".join(self.markup.numbered(number, self._repair_step(step)) for number, step in numbered)

    def _repair_step(self, step: DisplayedStep, clock: ReportClock | None = None) -> list[str]:
        lines = [self.markup.prose(step.text, clock or self.clock)]
        for part in step.parts:
            where = f"On {self.markup.escape(as_one_line(part.node))}: " if part.node else ""
            if part.command:
                lines.append(where + self.markup.verbatim(part.command))
            if part.outcomes:
                lines.append(self._prose(part.outcomes))
        return lines

    def _command_items(self, node: str, command: str) -> list[str]:
        """Return each line of a command as an item of a nested list."""
        where = self._prose(f"On {node}:") + " " if node else ""
        return [f" - {where}{self.markup.verbatim(as_one_line(line))}" for line in command.splitlines()]


def break_links(line: str) -> str:
    """Return a line with an invisible character in each URL, mention and reference, so that none is detected."""
    return _COMES_ALIVE.sub(ZERO_WIDTH_SPACE, line)
