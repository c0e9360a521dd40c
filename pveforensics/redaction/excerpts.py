"""Limits the log excerpts of a redacted report to the lines whose form is known.

Names are found through the fields of events. In any other line, a name could remain unnoticed.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import Event


def keep_known_lines(document: schema.Document, events: Iterable[Event] = ()) -> schema.Document:
    """Return the report with only the excerpt lines of events and of cited steps. The others count as omitted.

    `events` are those whose names were learned in addition to the sample in the report.
    """
    narratives = [document.summary.narrative, *(incident.narrative for incident in document.summary.incidents)]
    keys = [key for sentences in narratives for sentence in sentences for key in sentence.evidence]
    keys += [key for row in document.story for key in row.evidence]
    keys += [key for event in document.events for key in event.evidence]
    known = {(line.path, line.line) for line in map(document.evidence.get, keys) if line is not None}
    known |= {(line.path, line.line) for event in events for line in event.evidence}
    return replace(document, log_excerpts=[_with_lines(excerpt, known) for excerpt in document.log_excerpts])


def _with_lines(excerpt: schema.LogExcerpt, known: set[tuple[str, int]]) -> schema.LogExcerpt:
    lines = [line for line in excerpt.lines if (line.path, line.line) in known]
    nodes = {line.node for line in excerpt.lines if (line.path, line.line) not in known}
    return replace(
        excerpt,
        lines=lines,
        omitted=excerpt.omitted + len(excerpt.lines) - len(lines),
        incomplete_nodes=sorted(nodes.union(excerpt.incomplete_nodes)),
    )
