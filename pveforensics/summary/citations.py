"""Selects and limits the lines that a statement cites."""

from collections.abc import Iterable, Iterator

from pveforensics.model import LIKELY, Evidence, Finding

MOST_LINES = 3
MOST_COUNTED = 12
"""A statement about several subjects cites a line for each, up to this many."""


def first_lines(lines: Iterable[Evidence], most: int = MOST_LINES) -> tuple[Evidence, ...]:
    """Return as many distinct lines as a statement cites."""
    return tuple(dict.fromkeys(lines))[:most]


def lines_of_reason(finding: Finding) -> Iterator[Evidence]:
    """Yield what shows why a finding happened: its proof, and the main reasons for a cause that is at least likely."""
    yield from first_lines(finding.proof or finding.evidence)
    # The first sample of a measurement can be from before the failure.
    yield from [line for line in finding.evidence if line.derived][-1:]
    if finding.causes and finding.causes[0].confidence >= LIKELY:
        yield from (line for reason in finding.causes[0].speaks_for[:2] for line in reason.evidence[:1])
