"""A comparison as a page: a single file in the look of the post-mortem, readable without JavaScript."""

from msgspec import Struct

from pveforensics.compare.schema import Comparison
from pveforensics.model import Phrase, join_names
from pveforensics.report.compare import content as wording
from pveforensics.report.compare.markdown import compare_markdown
from pveforensics.report.compare.strips import StripMark, draw_strip
from pveforensics.report.content import location_of
from pveforensics.report.html import render_page
from pveforensics.report.phrases import as_sentence
from pveforensics.report.prose import plain_prose
from pveforensics.report.repairs import select_repairs
from pveforensics.report.safe_text import split_at_match

_MOST_HEADLINE_WORDS = 30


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
