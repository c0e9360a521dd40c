"""The brief: the story of one incident without its repair and its accounts, for readers outside the team."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.report.brief.log_lines import label_line, select_lines
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.impact_table import filled_columns
from pveforensics.report.other_downtime import DowntimeEntry
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.proofs import ProvenClaim
from pveforensics.report.story.reading import StoryReading


class LabeledLine(NamedTuple):
    """A log line after a label, which may be empty."""

    label: str
    line: schema.Evidence


class Brief(StoryReading):
    """The content of the brief about the leading incident. Every text has been anonymized."""

    def __init__(self, report: StoryReport, private: Anonymizer | None = None) -> None:
        self._private = private = private or Anonymizer(report)
        story = report.story
        # Each statement keeps its position, by which the editor knows it in the report too.
        statements = [
            replace(each, text=private.word(each), short="", phrases=[], command=None) for each in story.statements
        ]
        anonymous = [statement for statement in statements if not statement.is_internal]
        super().__init__(report, replace(story, statements=statements, activity=[], activity_note=""), anonymous)
        self.rows = [replace(row, what=private.label(row.what), last_backup="") for row in story.impact]
        self.columns = filled_columns(self.rows, ("start", "until", "duration"))

    def anonymize(self, text: str) -> str:
        """Return a sentence that is no statement of the story without its accounts."""
        return self._private.word(self.report.private_names.mark(replace(self.title, text=text)))

    @cached_property
    def downtime_rows(self) -> list[DowntimeEntry]:
        """The other downtime of the guests in its own table. It leaves out the other guests, and who asked for a stop."""
        own = {subject for row in self.rows for subject in row.subjects}
        rows = []
        for entry in (entry for entry in self.other_downtime.shown if entry.guests & own):
            totals = [total for total in entry.totals if total.first.subject in own]
            reason = "Requested stop" if entry.first.planned else self.anonymize(entry.reason)
            rows.append(entry._replace(totals=totals, reason=reason))
        return rows

    @cached_property
    def guest_metrics(self) -> schema.LeadUp | None:
        """The metrics of the guest that was out, if they bear on the outage."""
        own = (each for each in self.report.doc.metrics if each.incident == self.story.incident)
        return next((each for each in own if each.guest and each.charts), None)

    @property
    def lines(self) -> list[LabeledLine]:
        """The log lines that prove the cause, the failure and the recovery."""
        quoted = select_lines(self._find_candidates(), self._private)
        return [LabeledLine(label_line(line, self.report, self.clock, self._private), line) for line in quoted]

    def _find_candidates(self) -> Iterator[Sequence[schema.Evidence]]:
        for proof in self.story.proofs:
            lines = [self.report.doc.evidence[key] for key in proof.evidence]
            yield list(filter(self._is_shown_whole, lines)) if proof.claim == ProvenClaim.SIGN else lines

    def _is_shown_whole(self, line: schema.Evidence) -> bool:
        return self._private.log_line(line.text).split() == line.text.split()
