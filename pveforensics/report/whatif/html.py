"""The result of `whatif` as a page: a single file in the look of the post-mortem, readable without JavaScript."""

import itertools
from collections.abc import Sequence

from msgspec import Struct

from pveforensics.model import join_names
from pveforensics.report.content import location_of
from pveforensics.report.page_parts import render_page
from pveforensics.report.prose import plain_prose
from pveforensics.report.safe_text import shorten
from pveforensics.report.whatif import content as wording
from pveforensics.report.whatif.markdown import whatif_markdown
from pveforensics.report.whatif.matrix import FailureMatrix, MatrixBuilder, count_results
from pveforensics.whatif.schema import Scenario, WhatIfDocument

_MOST_COLUMNS = 5
_MOST_HEADLINE_WORDS = 30
_MOST_OPEN_STEP_CHARACTERS = 1_600  # The steps of a chosen scenario that follow this much text are folded.
_MOST_OPEN_ROWS = 12  # More rows would not fit four screens of a phone.


class PageLimits(Struct, frozen=True):
    """How many items each list of the page shows. The page says how many more the JSON report has."""

    first_fixes: int = 3
    fixes: int = 200
    first_commands: int = 5
    first_unknowns: int = 2
    unknowns: int = 100
    steps: int = 30
    lines_per_step: int = 8
    line_length: int = 300
    results: int = 30
    open_guests: int = 8
    chosen_items: int = 300  # The only scenario of a page has longer lists of steps and results.
    names_per_result: int = 40
    fixes_per_scenario: int = 10
    unknowns_per_scenario: int = 10


class FoldedMatrix(Struct, frozen=True):
    """The matrix of further scenarios, below a summary line."""

    title: str
    matrix: FailureMatrix


def whatif_html(document: WhatIfDocument) -> str:
    """Return the page; equal documents give equal bytes."""
    content = wording.WhatIfContent(document)
    first, *further = _split_rows(content)
    folds = [FoldedMatrix(wording.describe_omitted(rows), _matrix_of(document, rows)) for rows in further if rows]
    return render_page(
        "whatif/page.html.j2",
        content.clock,
        title=plain_prose(document.headline, content.clock),
        markdown=whatif_markdown(document),
        extra_style=("row_folds.css", "whatif/whatif.css"),
        doc=document,
        headline=_short_headline(content),
        content=content,
        matrix=_matrix_of(document, first),
        folds=folds,
        open_steps=_count_open_steps(content),
        count_results=count_results,
        anchors={scenario.id: f"failure-{number}" for number, scenario in enumerate(document.scenarios, 1)},
        most=PageLimits(),
        wording=wording,
        join_names=join_names,
        location_of=location_of,
        shorten=shorten,
    )


def _short_headline(content: wording.WhatIfContent) -> str:
    """Return the headline. That of several combined failures can be too long, and is then reduced to its verdict."""
    headline = content.document.headline
    if len(headline.split()) <= _MOST_HEADLINE_WORDS or not content.chosen:
        return headline
    if content.uncertain:
        return "The outcome of this scenario is not certain"
    return "This scenario is not tolerated" if content.bad else "This scenario is tolerated"


def _count_open_steps(content: wording.WhatIfContent) -> int:
    """Return how many steps of a chosen scenario fit on the page without a fold."""
    steps = wording.steps_of(content.chosen, PageLimits().chosen_items) if content.chosen else []
    sizes = (
        len(step.text) + sum(len(line.text) + len(line.path) for line in content.evidence_of([step])) for step in steps
    )
    return max(1, sum(total <= _MOST_OPEN_STEP_CHARACTERS for total in itertools.accumulate(sizes)))


def _split_rows(content: wording.WhatIfContent) -> list[list[Scenario]]:
    """Return the rows of the visible matrix, and then those of each fold."""
    if len(content.alarming) < _MOST_OPEN_ROWS:
        return [content.ordered[:_MOST_OPEN_ROWS], content.ordered[_MOST_OPEN_ROWS:]]
    return [
        content.alarming[:_MOST_OPEN_ROWS],
        content.alarming[_MOST_OPEN_ROWS:],
        content.tolerated + content.accepted,
    ]


def _matrix_of(document: WhatIfDocument, scenarios: Sequence[Scenario]) -> FailureMatrix:
    builder = MatrixBuilder(document, scenarios)
    matrix = builder.build(_MOST_COLUMNS)
    # Long counts get the width of two columns.
    return builder.build(_MOST_COLUMNS - 1) if matrix.has_long_counts else matrix
