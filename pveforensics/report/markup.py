"""What the markup languages of the text outputs have in common. Text from the evidence is always shown literally."""

from abc import ABC, abstractmethod
from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.report.clock import ReportClock
from pveforensics.report.prose import split_prose
from pveforensics.report.safe_text import as_one_line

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
        """Return the heading of a section of a ticket."""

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

    def cell(self, text: str, clock: ReportClock, near: int | None = None) -> str:
        """Return a sentence for a table. It has no code, because a `|` ends a cell even inside a code span."""
        return self.prose(text.replace("`", ""), clock, near)


def break_links(line: str) -> str:
    """Return a line with an invisible character in each URL, mention and reference, so that none is detected."""
    return _COMES_ALIVE.sub(ZERO_WIDTH_SPACE, line)
