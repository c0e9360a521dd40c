"""What people did about an incident and what the administrator noted, as all outputs show it."""

import heapq
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model import IncidentCategory, Status
from pveforensics.model.response import ActionResult
from pveforensics.model.wording import count_words
from pveforensics.report.clock import timestamp
from pveforensics.report.phrases import time_us
from pveforensics.timebase import FOREVER_US

FIRST_SCREEN_STEPS = 8
RESULTS = {
    ActionResult.ENDED.value: "Restored service",
    ActionResult.PREPARED.value: "Part of the repair",
    ActionResult.NO_EFFECT.value: "No effect",
    ActionResult.UNKNOWN.value: "Effect unknown",
}
"""The names of the results, the most important first."""
NOTE = "note"
"""The basis of a row that no log supports."""


class ResponseSection(NamedTuple):
    """The steps between a paragraph on the recovery and one on the detection."""

    title: str
    opening: str
    steps: Sequence[schema.ResponseStep]
    closing: str


def response_section(incident: schema.IncidentSummary | None, most: int = FIRST_SCREEN_STEPS) -> ResponseSection | None:
    """Return the section with at most `most` steps, or None if it would only say that nothing has been done yet."""
    if incident is None or incident.long_standing or incident.category == IncidentCategory.PLANNED:
        return None
    is_repaired = _is_repaired(incident)
    has_manual_steps = any(not step.automatic for step in incident.response)
    is_past_outage = is_repaired and incident.category == IncidentCategory.OUTAGE
    if not has_manual_steps and not (is_past_outage and incident.resolution):
        return None
    # The story already tells what HA did, so its steps are listed only among those of people.
    steps = incident.response if has_manual_steps else []
    shown = select_steps(steps, most)
    # The section begins with what ended the outage, and ends with how it was noticed.
    closing = incident.detection
    if omitted := len(steps) - len(shown):
        closing = f"{closing} The full report lists {count_words(omitted, 'more action')}.".lstrip()
    title = "What was done" if is_repaired else "Actions so far"
    return ResponseSection(title, incident.resolution, shown, closing)


def select_steps(steps: Sequence[schema.ResponseStep], most: int) -> list[schema.ResponseStep]:
    """Return the most important steps in order of time."""
    shown = sorted(steps, key=_importance)[:most]
    return [step for step in steps if step in shown]


def _is_repaired(incident: schema.IncidentSummary) -> bool:
    has_repair = incident.status != Status.ONGOING and any(map(is_credited, incident.response))
    return has_repair or incident.status == Status.RECOVERED


def is_credited(step: schema.ResponseStep) -> bool:
    """Return whether a step is part of the repair."""
    return step.result in (ActionResult.ENDED, ActionResult.PREPARED)


def _importance(step: schema.ResponseStep) -> tuple[bool, ...]:
    """Return the key by which steps give way. One without a result can have been the repair, unlike a futile one."""
    return step.routine, not is_credited(step), step.automatic, step.result == ActionResult.NO_EFFECT


def step_text(step: schema.ResponseStep | schema.StoryRow) -> str:
    """Return the sentences of a step or of a row of the timeline, with a mark if it is inferred."""
    return f"{step.text} (inferred)" if step.basis == "inferred" else step.text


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
