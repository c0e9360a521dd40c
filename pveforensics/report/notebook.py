"""Shows a case in an interactive Python session: as one line, or as an HTML fragment for a notebook."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model import join_names
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import count_words, sort_names
from pveforensics.report.clock import timestamp
from pveforensics.report.page_parts import template_environment
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import as_one_line, shorten
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.text_reading import LIST_LENGTHS, TextReading

MOST_BYTES = 20_000  # A notebook stores the fragment in its own file.
_MOST_ROWS = 50
_LONGEST_TEXT = 400
_LONGEST_PARAGRAPH = 2_000


class NotebookRow(NamedTuple):
    """The cells of one finding."""

    severity: str
    start: str
    nodes: str
    title: str
    rule: str


def one_line_summary(report: StoryReport) -> str:
    """Return the size of a case and its headline."""
    doc = report.doc
    counts = {"node": len(doc.nodes), "event": doc.events_total, "finding": len(doc.findings)}
    size = ", ".join(count_words(count, noun) for noun, count in counts.items())
    return f"Case of {size}: {as_one_line(_headline(report))}"


def notebook_fragment(report: StoryReport) -> str:
    """Return the story and a table of the most severe findings, with as many rows as fit into `MOST_BYTES`."""
    findings = sorted(report.doc.findings, key=lambda finding: -severity_rank(finding.criticality))
    rows = [_row(report, finding) for finding in findings[:_MOST_ROWS]]
    template = template_environment().get_template("notebook.html.j2")
    paragraphs = [shorten(text, _LONGEST_PARAGRAPH) for text in _tell_story(TextReading(report))]
    opening = {"headline": _headline(report), "is_complete": not report.is_incomplete}
    while True:
        omitted = len(findings) - len(rows)
        fragment = template.render(opening, paragraphs=paragraphs, rows=rows, omitted=omitted)
        if len(fragment.encode()) <= MOST_BYTES or not paragraphs:
            return fragment
        (rows or paragraphs).pop()


def _tell_story(reading: TextReading) -> Iterator[str]:
    """Yield the paragraphs after the headline. The repair needs the report, which shows it whole."""
    yield from (passage.plain for passage in reading.introduction)
    yield f"{reading.status()} {reading.present_state.plain}"
    yield from (f"{passage.plain} {passage.command}".rstrip() for passage in reading.warnings)
    yield from (passage.plain for passage in reading.other_effects)
    if rows := " ".join(f"{time} {row.plain}" for time, row in reading.dated_rows(LIST_LENGTHS[0])):
        yield f"{reading.story.steps_title}: {rows}"
    yield from (passage.plain for passage in reading.explanation)
    if reading.has_repair:
        yield "The report has the repair, with its steps and cautions."


def _headline(report: StoryReport) -> str:
    return shorten(TextReading(report).headline.plain, _LONGEST_TEXT)


def _row(report: StoryReport, finding: schema.Finding) -> NotebookRow:
    title = plain_prose(finding.title, report.clock, report.near([finding.id]))
    title = f"{title} (accepted)" if finding.accepted else title
    cells = (
        finding.criticality,
        timestamp(finding.start, ""),
        join_names(sort_names(finding.nodes)),
        title,
        finding.rule,
    )
    return NotebookRow(*(shorten(cell, _LONGEST_TEXT) for cell in cells))
