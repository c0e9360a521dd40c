"""What people did about an incident and what the administrator noted, as all outputs show it."""

import heapq
from collections.abc import Iterable

from pveforensics.case import schema
from pveforensics.model.response import ActionResult
from pveforensics.report.clock import timestamp
from pveforensics.report.phrases import time_us
from pveforensics.timebase import FOREVER_US

RESULTS = {
    ActionResult.ENDED.value: "Restored service",
    ActionResult.PREPARED.value: "Part of the repair",
    ActionResult.NO_EFFECT.value: "No effect",
    ActionResult.UNKNOWN.value: "Effect unknown",
}
"""The names of the results, the most important first."""
NOTE = "note"
"""The basis of a row that no log supports."""


def is_credited(step: schema.ResponseStep | schema.StoryStatement) -> bool:
    """Return whether a step is part of the repair."""
    return step.result in (ActionResult.ENDED, ActionResult.PREPARED)


def quote_note(note: schema.Annotation) -> str:
    """Return the text as a quotation, in which no output interprets times, guests or code."""
    text = note.text.replace("“", '"').replace("”", '"')
    return f"“{text}”"


def describe_note(note: schema.Annotation) -> str:
    """Return a note with its label and its time."""
    when = f" ({timestamp(note.at)})" if note.at else ""
    return f"Note{when}: {quote_note(note)}"


def with_notes(rows: Iterable[schema.StoryRow], notes: Iterable[schema.Annotation]) -> list[schema.StoryRow]:
    """Return the rows in their order, with a row for each dated note among them."""
    added = (schema.StoryRow(at=note.at, text=f"Note: {quote_note(note)}", basis=NOTE) for note in notes if note.at)
    return list(heapq.merge(rows, added, key=lambda row: time_us(row.at) or FOREVER_US))
