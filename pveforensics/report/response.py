"""What people did about an incident and what the administrator noted, as all outputs show it."""

from pveforensics.case import schema
from pveforensics.model.response import ActionResult

RESULTS = {
    ActionResult.ENDED.value: "Restored service",
    ActionResult.PREPARED.value: "Part of the repair",
    ActionResult.NO_EFFECT.value: "No effect",
    ActionResult.UNKNOWN.value: "Effect unknown",
}
"""The names of the results, the most important first."""


def is_credited(step: schema.ResponseStep | schema.StoryStatement) -> bool:
    """Return whether a step is part of the repair."""
    return step.result in (ActionResult.ENDED, ActionResult.PREPARED)


def quote_note(note: schema.Annotation) -> str:
    """Return the text as a quotation, in which no output interprets times, guests or code."""
    text = note.text.replace("“", '"').replace("”", '"')
    return f"“{text}”"
