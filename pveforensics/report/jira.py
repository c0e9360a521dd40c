"""Jira's wiki markup, and the summary in it."""

from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.report.content import AnyDocument
from pveforensics.report.markup import ZERO_WIDTH_SPACE, TextMarkup, break_links
from pveforensics.report.story.compose import StoryReport, tell_report
from pveforensics.report.ticket import write_ticket

_SPECIAL = LazyPattern(
    r"[*{}\[\]|!#^~]"
    r"|(?<![^\W_])[-_+]|[-_+](?![^\W_])"  # These have no effect inside a word, as in pve-cluster.
    r"|\?(?=\?)|(?<=\?)\?"
    r"|\((?=(?:[ynix/?]|on|off|flag|flagoff)\))|[:;](?=[()]|[PpD]\b)"  # Jira draws (x) and :P as icons.
)
_ENTITY_OR_MAIL_LINK = LazyPattern(r"(?i)(?<=&)(?=#?\w+;)|(?<=\bmailto)(?=:)|(?<=\bfile)(?=:\S)")
_END_OF_BLOCK = LazyPattern(r"(?i)(?<=\{)(?=noformat)")


class JiraMarkup(TextMarkup):
    """The wiki markup of Jira's text fields."""

    bullet = "*"

    def escape(self, line: str) -> str:
        """Put a backslash before each special character. A backslash is an entity, because two are a line break."""
        parts = _ENTITY_OR_MAIL_LINK.sub(ZERO_WIDTH_SPACE, break_links(line)).split("\\")
        return "&#92;".join(_SPECIAL.sub(r"\\\g<0>", part) for part in parts)

    def code(self, line: str) -> str:
        """Return monospaced text. It is escaped, because Jira also interprets markup there."""
        return "{{" + self.escape(line) + "}}" if line else ""

    def verbatim(self, line: str) -> str:
        """Return a block of one line, because Jira has no inline form in which nothing is interpreted."""
        return self.block([line])

    def block(self, lines: Sequence[str]) -> str:
        """Return a `{noformat}` block."""
        return "\n".join(("{noformat}", *(_END_OF_BLOCK.sub(ZERO_WIDTH_SPACE, line) for line in lines), "{noformat}"))

    def bold(self, text: str) -> str:
        """Return `*text*`."""
        return f"*{text}*"

    def heading(self, title: str) -> str:
        """Return a third-level heading."""
        return f"h3. {title}"

    def numbered(self, number: int, lines: Sequence[str]) -> str:  # noqa: ARG002 - Jira counts the items itself.
        """Return the item, which lasts until the next item or empty line."""
        return "# " + "\n".join(lines)

    def table(self, header: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
        """Return a table with a header row."""
        return "\n".join((f"||{'||'.join(header)}||", *(f"| {' | '.join(cells)} |" for cells in rows)))


def jira_summary(document: AnyDocument | StoryReport, footer: str = "") -> str:
    """Return the summary for Jira in at most 4,000 characters. Raises UsageError if the report is damaged.

    A `footer` is always kept as the last paragraph.
    """
    return write_ticket(tell_report(document), JiraMarkup(), footer)
