"""The cases that `analyze` and `load` return, and the outputs that both offer."""

from __future__ import annotations

import functools
import warnings
from typing import TYPE_CHECKING, Literal, get_args

from msgspec import Struct

from pveforensics.api.arguments import AnyPath, output_path
from pveforensics.case import schema
from pveforensics.case.document import document_json, make_document
from pveforensics.errors import PveForensicsWarning, UsageError
from pveforensics.model import Case
from pveforensics.report.brief.html import brief_html
from pveforensics.report.downtime_table import DowntimeCells, downtime_cells, downtime_csv
from pveforensics.report.html import report_html
from pveforensics.report.jira import jira_summary
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.notebook import notebook_fragment, one_line_summary
from pveforensics.report.output_files import check_postmortem_output, write_file
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.story.compose import StoryReport, add_stories
from pveforensics.sources.table_libraries import require_libraries

if TYPE_CHECKING:
    import pandas as pd

TableName = Literal["findings", "events", "intervals", "downtime", "metrics"]

_HOW_TO_GET_ALL_ROWS = {
    "events": "A JSON report keeps the cited events and a sample of the others. To get all, analyze the bundle.",
    "intervals": "A JSON report keeps no more. To get all of a period, analyze the bundle with since and until.",
}


def return_or_write(text: str, path: AnyPath | None, input_paths: tuple[str, ...]) -> str | None:
    """Return the text if there is no path. Otherwise write it, unless that would replace one of the inputs."""
    if path is None:
        return text
    write_file(output_path(path), text, input_paths)
    return None


class CaseOutputs:
    """The reports and tables of a case.

    Each report is written to `path`, or returned as text if there is none. A file is written atomically with mode 0600.
    UsageError is raised if it would replace evidence.
    """

    __slots__ = ()

    if TYPE_CHECKING:

        @property
        def document(self) -> schema.Document:
            """The JSON report as typed structs."""

        @property
        def input_paths(self) -> tuple[str, ...]:
            """The files and directories that were read, which no output may replace."""

    def to_html(self, path: AnyPath | None = None) -> str | None:
        """Return or write the HTML report, which is a single self-contained page."""
        return self._return_or_write(report_html(self.document), path)

    def to_brief(self, path: AnyPath | None = None) -> str | None:
        """Return or write the brief, a static HTML page about the leading incident for readers outside the team."""
        return self._return_or_write(brief_html(self.document), path)

    def to_markdown(self, path: AnyPath | None = None) -> str | None:
        """Return or write the ticket summary."""
        return self._return_or_write(markdown_summary(self.document), path)

    def to_jira(self, path: AnyPath | None = None) -> str | None:
        """Return or write the ticket summary in Jira's wiki markup."""
        return self._return_or_write(jira_summary(self.document), path)

    def to_postmortem(self, path: AnyPath | None = None) -> str | None:
        """Return or write the post-mortem in Markdown. Raises UsageError instead of replacing one that was edited."""
        if path is not None:
            check_postmortem_output(output_path(path))
        return self._return_or_write(postmortem_markdown(self.document), path)

    def to_downtime_csv(self, path: AnyPath | None = None) -> str | None:
        """Return or write the downtime of each guest as CSV. Unlike `to_pandas`, this needs no further library."""
        return self._return_or_write(downtime_csv(StoryReport(self.document)), path)

    def to_json(self, path: AnyPath | None = None) -> str | None:
        """Return or write the JSON report, which `pveforensics.load` and `pveforensics render` read."""
        return self._return_or_write(document_json(self.document).decode(), path)

    def to_pandas(self, table: TableName = "findings") -> pd.DataFrame:
        """Return the `findings`, `events`, `intervals`, `downtime` or `metrics` as a DataFrame with times in UTC.

        If the case holds only some of the rows, a PveForensicsWarning says how many are missing.
        """
        if table not in get_args(TableName):
            raise UsageError(
                f"There is no table {table!r}. Use 'findings', 'events', 'intervals', 'downtime' or 'metrics'."
            )
        require_libraries("A DataFrame", "pandas", "pyarrow")
        from pveforensics.timeline import frames  # noqa: PLC0415 - Only tables need pandas.

        document = self.document
        if table == "findings":
            return frames.records_frame(schema.Finding, document.findings)
        if table == "metrics":
            return frames.metrics_frame(document)
        if table == "downtime":
            return frames.records_frame(DowntimeCells, downtime_cells(StoryReport(document)))
        if table == "events":
            frame, total = self._event_frame(), document.events_total
        else:
            frame, total = frames.records_frame(schema.Interval, document.intervals), document.intervals_total
        if len(frame) < total:
            message = f"The table has only {len(frame):,} of {total:,} {table}. {_HOW_TO_GET_ALL_ROWS[table]}"
            warnings.warn(message, PveForensicsWarning, stacklevel=2)
        return frame

    def __repr__(self) -> str:
        """Summarize the case in one line, because all of its fields would be far too long."""
        return f"<{one_line_summary(StoryReport(self.document))}>"

    def _repr_html_(self) -> str:
        """Return what a Jupyter notebook shows for the case."""
        return notebook_fragment(StoryReport(self.document))

    def _event_frame(self) -> pd.DataFrame:
        """Return the events that this kind of case holds, with the columns of the timeline."""
        raise NotImplementedError

    def _return_or_write(self, text: str, path: AnyPath | None) -> str | None:
        return return_or_write(text, path, self.input_paths)


class AnalyzedCase(CaseOutputs, Case, frozen=True, kw_only=True, dict=True):
    """The result of `pveforensics.analyze`: a case with all of its events."""

    input_paths: tuple[str, ...] = ()

    redacted_document: schema.Document | None = None
    """The JSON report of a redacted case, which was checked for originals."""

    @functools.cached_property
    def document(self) -> schema.Document:
        """The JSON report as typed structs."""
        return add_stories(self.redacted_document or make_document(self))

    def _event_frame(self) -> pd.DataFrame:
        from pveforensics import timeline  # noqa: PLC0415 - Only tables need pandas.

        return timeline.to_pandas(self)


class LoadedCase(CaseOutputs, Struct, frozen=True, kw_only=True):
    """The result of `pveforensics.load`: a case as far as its JSON report holds it."""

    document: schema.Document
    input_paths: tuple[str, ...] = ()

    @property
    def findings(self) -> tuple[schema.Finding, ...]:
        """The findings with the keys of the JSON report. The key `class` is the attribute `class_`."""
        return tuple(self.document.findings)

    @property
    def complete(self) -> bool:
        """False if a file in the bundle was damaged, was unsafe or exceeded a limit."""
        return self.document.complete

    def _event_frame(self) -> pd.DataFrame:
        from pveforensics.timeline import frames  # noqa: PLC0415 - Only tables need pandas.

        return frames.stored_event_frame(self.document)
