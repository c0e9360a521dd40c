"""A comparison as a page: a single file in the look of the post-mortem, readable without JavaScript."""

from collections.abc import Sequence
from typing import Literal

from msgspec import Struct

from pveforensics.case.schema import Span
from pveforensics.compare.schema import Comparison, Observation, Period
from pveforensics.model import Phrase, join_names
from pveforensics.report.compare import content as wording
from pveforensics.report.compare.markdown import compare_markdown
from pveforensics.report.content import location_of
from pveforensics.report.page_parts import render_page
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.repairs import select_repairs
from pveforensics.report.safe_text import split_at_match

_MOST_HEADLINE_WORDS = 30
_NARROWEST_MARK = 2  # This is a percentage of the width, as are all positions.


class ComparisonLimits(Struct, frozen=True):
    """How many items each list of the page shows. The page says how many more the JSON report has."""

    first_actions: int = 3
    first_cautions: int = 1
    actions: int = 100
    links_per_fact: int = 3
    open_rows: int = 8  # More rows would not fit four screens of a phone.
    rows: int = 300
    lines_per_side: int = 6
    line_length: int = 400
    open_changes: int = 5
    changes: int = 200


def compare_html(document: Comparison) -> str:
    """Return the page; equal documents give equal bytes."""
    content = wording.ComparisonContent(document)
    headline = _short_headline(content)
    limits = ComparisonLimits()
    return render_page(
        "compare/page.html.j2",
        content.clock,
        title=plain_prose("".join(part.text for part in headline), content.clock),
        markdown=compare_markdown(document),
        extra_style=("row_folds.css", "compare/compare.css"),
        doc=document,
        content=content,
        headline=headline,
        first_repairs=select_repairs(content.repairs),
        anchors={row.id: f"finding-{number}" for number, row in enumerate(document.rows[: limits.rows], 1)},
        most=limits,
        wording=wording,
        draw_strip=draw_strip,
        StripMark=StripMark,
        join_names=join_names,
        location_of=location_of,
        split_at_match=split_at_match,
    )


def _short_headline(content: wording.ComparisonContent) -> list[Phrase]:
    """Return the parts of the headline. If long names make it too long, the counts of the findings replace it."""
    summary = content.document.summary
    if not 0 < len(plain_prose(summary.headline, content.clock).split()) <= _MOST_HEADLINE_WORDS:
        return [Phrase(content.tally, strong=True)]
    return summary.headline_parts or [Phrase(as_sentence(summary.headline), strong=True)]


class StripMark(Struct, frozen=True):
    """A part of a strip. `up` is a time with logs, and `unknown` one that the bundle does not show."""

    kind: Literal["up", "unknown", "event", "condition"]
    start: int = 0
    end: int = 100


def draw_strip(observation: Observation, period: Period, kind: str) -> list[StripMark]:
    """Return the marks of one observation from back to front. Times without logs remain dotted."""
    if observation.outcome == "unknown":
        return [StripMark("unknown")]
    if kind == "state":
        # A state is known only for the bundle as a whole, so it fills the strip.
        return [StripMark("condition" if observation.outcome == "found" else "up")]
    occurrences = _positions(observation.occurrences, period)
    if observation.outcome == "found" and not occurrences:
        return [StripMark("unknown")]
    logs = [StripMark("up", *each) for each in _positions(period.coverage, period)]
    return [StripMark("unknown"), *logs, *(StripMark("event", *each) for each in occurrences)]


def _positions(spans: Sequence[Span], period: Period) -> list[tuple[int, int]]:
    """Return the start and end of each span that lies within the period. Spans that look the same appear once."""
    first, last = time_us(period.start), time_us(period.end)
    if first is None or last is None or last <= first:
        return []
    positions = []
    for span in spans:
        start = time_us(span.start)
        end = time_us(span.end) or start
        if start is None or end is None or end < first or start > last:
            continue
        start_percent, end_percent = (round((us - first) * 100 / (last - first)) for us in (start, end))
        start_percent = min(max(start_percent, 0), 100 - _NARROWEST_MARK)
        positions.append((start_percent, min(max(end_percent, start_percent + _NARROWEST_MARK), 100)))
    return list(dict.fromkeys(positions))
