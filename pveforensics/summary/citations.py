"""Selects and limits the lines that a statement cites."""

from collections.abc import Iterable, Iterator, Sequence
from typing import TypeVar

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.circumstances.state_lines import select_naming
from pveforensics.incidents.failures import lines_of, nodes_of
from pveforensics.incidents.log_context import LogContext
from pveforensics.model import LIKELY, Evidence, Finding

MOST_LINES = 3
MOST_COUNTED = 12
"""A statement about several subjects cites a line for each, up to this many."""
MOST_CITED = 2 * MOST_COUNTED

_Line = TypeVar("_Line")


def first_lines(lines: Iterable[Evidence], most: int = MOST_LINES) -> tuple[Evidence, ...]:
    """Return as many distinct lines as a statement cites."""
    return tuple(dict.fromkeys(lines))[:most]


def join_proofs(proofs: Sequence[Sequence[_Line]]) -> list[_Line]:
    """Return the start and the end of each subject before any further lines, so that a limit drops no subject."""
    return [*(line for proof in proofs for line in proof[:2]), *(line for proof in proofs for line in proof[2:])]


def lines_of_subjects(logs: LogContext, group: Sequence[Finding], cited: Sequence[Evidence]) -> Iterator[Evidence]:
    """Yield the ends of the nodes that went down, and a line of each node and guest, preferably a `cited` one."""
    for finding in group[:MOST_COUNTED]:
        ended = finding.nodes if finding.is_node_end else ()
        yield from (line for node in ended for line in logs.lines_of_node_end(node, finding.start))
    lines = [*cited, *lines_of(group[:MOST_COUNTED])]
    nodes = set(nodes_of(group))
    yield from _first_of_each_node(line for line in lines if line.node in nodes and not line.derived)
    of_guests = (each for each in group if each.headline.about == "guests" or each.class_ == "task_failure")
    for guest in sorted({guest for each in of_guests for guest in each.guests})[:MOST_COUNTED]:
        yield from select_naming(guest, lines)[:1]


def _first_of_each_node(lines: Iterable[Evidence]) -> list[Evidence]:
    return [own[0] for own in group_by_key((line.node, line) for line in lines).values()]


def lines_of_reason(finding: Finding) -> Iterator[Evidence]:
    """Yield what shows why a finding happened: its proof, and the main reasons for a cause that is at least likely."""
    yield from first_lines(finding.proof or finding.evidence)
    # The first sample of a measurement can be from before the failure.
    yield from [line for line in finding.evidence if line.derived][-1:]
    if finding.causes and finding.causes[0].confidence >= LIKELY:
        reasons = finding.causes[0].speaks_for[:2]
        yield from (line for reason in reasons for line in _first_of_each_node(reason.evidence))
