"""Quotes the stories of releases up to 0.12.0, and what they wrote about other incidents. A table has replaced that."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.schema import OriginalPassage
from pveforensics.migration.older_keys import OlderKeys

_QUOTED_PARTS = ("other_matters", "impact", "events", "steps")
"""The parts of a story that are worded differently today. Advice is never quoted, because it may have been withdrawn."""


def quote_asides(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return a report from before the table with those sentences in `original_summary`."""
    if older.availability is not None:
        return document
    passages = (*document.original_summary, *_quote_other_incidents(document, older))
    filled = [passage for passage in passages if passage.text.strip() or passage.items or passage.quoted]
    return replace(document, original_summary=filled)


def _quote_other_incidents(document: schema.Document, older: OlderKeys) -> Iterator[OriginalPassage]:
    summary = older.summary
    yield OriginalPassage(label="Since then", text=summary.since_then)
    yield OriginalPassage(label="Other problems", items=[problem.text for problem in summary.other_problems])
    rows = ((row.title, row.duration, row.effect, row.cause, row.pattern) for row in summary.overview.rows)
    yield OriginalPassage(label="Outages", items=["; ".join(filter(None, row)) for row in rows])
    for incident in summary.incidents:
        yield OriginalPassage(incident=incident.incident, label="Before", text=incident.earlier)
    for story in document.stories:
        lines = [
            statement.text
            for statement in story.statements
            if statement.part in _QUOTED_PARTS and not statement.command
        ]
        yield OriginalPassage(incident=story.incident, label="Story", items=lines)
