"""Markdown that is safe wherever it is pasted, and the summary in it."""

import re
from collections.abc import Iterator, Sequence

from pveforensics.model.wording import count_words
from pveforensics.report.content import AnyDocument
from pveforensics.report.markup import TextMarkup, break_links
from pveforensics.report.story.compose import StoryReport, tell_report
from pveforensics.report.ticket import write_ticket

_SPECIAL = re.compile(r"([\\`*_\[\]<>|#~!&@$])")


class MarkdownMarkup(TextMarkup):
    """CommonMark with the tables of GitHub and GitLab."""

    bullet = "-"

    def escape(self, line: str) -> str:
        """Put a backslash before each special character."""
        return _SPECIAL.sub(r"\\\1", break_links(line))

    def code(self, line: str) -> str:
        """Return a code span, or an empty string if the line is empty."""
        # A backtick at either end needs a space, or it would become part of the fence.
        pad = " " if "`" in (line[:1], line[-1:]) else ""
        fence = _fence([line], 1)
        return f"{fence}{pad}{line}{pad}{fence}" if line else ""

    def verbatim(self, line: str) -> str:
        """Return a code span, in which nothing is interpreted."""
        return self.code(line)

    def block(self, lines: Sequence[str], language: str = "") -> str:
        """Return a fenced code block."""
        fence = _fence(lines, 3)
        return "\n".join((fence + language, *lines, fence))

    def bold(self, text: str) -> str:
        """Return `**text**`."""
        return f"**{text}**"

    def heading(self, title: str) -> str:
        """Return a third-level heading."""
        return f"### {title}"

    def numbered(self, number: int, lines: Sequence[str]) -> str:
        """Return the item with its further lines indented."""
        marker = f"{number}. "
        return marker + f"\n{' ' * len(marker)}".join(lines)

    def table(self, header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
        """Return a pipe table."""
        first, *others = (f"| {' | '.join(cells)} |" for cells in (header, *rows))
        return "\n".join((first, "|---" * len(header) + "|", *others))


MARKDOWN = MarkdownMarkup()


def markdown_summary(document: AnyDocument | StoryReport, footer: str = "") -> str:
    """Return the summary in at most 4,000 characters. Raises UsageError if the report is damaged.

    A `footer` is always kept as the last paragraph.
    """
    return write_ticket(tell_report(document), MARKDOWN, footer)


def describe_excess(items: Sequence[object], most: int, noun: str) -> Iterator[str]:
    """Yield a note on the items beyond a limit, if there are any."""
    if count := len(items[most:]):
        yield f"The JSON report (`--json`) has {count_words(count, f'more {noun}')}."


def _fence(texts: Sequence[str], least: int) -> str:
    """Return a run of backticks that is longer than any in the texts, so that they cannot close the code."""
    return "`" * max([least, *(len(run) + 1 for text in texts for run in re.findall("`+", text))])
