"""What `pveforensics.analyze` gives: the case, which can also draw itself."""

from os import PathLike
from pathlib import Path

from pveforensics.case.document import document_json, make_document
from pveforensics.model import Case
from pveforensics.report.content import ReportContent
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary


class AnalyzedCase(Case, frozen=True):
    """A case whose report, ticket and document are one call away; each is written to `path`, or given as text where none is named."""

    def to_html(self, path: str | PathLike[str] | None = None) -> str | None:
        """The report: one page that needs no other file."""
        return _give(report_html(make_document(self)), path)

    def to_markdown(self, path: str | PathLike[str] | None = None) -> str | None:
        """The summary for a ticket."""
        return _give(markdown_summary(make_document(self)), path)

    def to_json(self, path: str | PathLike[str] | None = None) -> str | None:
        """The case document, which `pveforensics render` draws again."""
        return _give(document_json(make_document(self)).decode(), path)

    def __repr__(self) -> str:
        """Say in one line what happened; the whole case would fill a screen a thousand times."""
        sentence = ReportContent(make_document(self)).summary.headline
        return (
            f"<Case of {len(self.nodes)} nodes, {len(self.events)} events, {len(self.findings)} findings: {sentence}>"
        )


def _give(text: str, path: str | PathLike[str] | None) -> str | None:
    if path is None:
        return text
    Path(path).write_text(text, "utf-8", "backslashreplace", newline="\n")
    return None
