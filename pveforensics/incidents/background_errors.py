"""Marks the unrecognized errors that have nothing to do with the subject of a report. Only the full report lists them."""

from msgspec.structs import replace

from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Case, Event
from pveforensics.model.findings import ErrorRelevance
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, parse_moment

NEAR_US = 15 * MINUTE
"""How far from a failure, or from the time of `--at`, something can be and still count as close to it."""


def mark_background_errors(case: Case, lead: AssessedIncident | None) -> Case:
    """Return the case with the field `background` in those errors."""
    errors = []
    for error in case.unexplained:
        is_relevant = is_new_at_requested_time(case, error) or _bears_on(error, lead)
        errors.append(error if is_relevant else replace(error, fields={**error.fields, "background": "yes"}))
    return replace(case, unexplained=tuple(errors))


def is_new_at_requested_time(case: Case, error: Event) -> bool:
    """Return whether an error first appeared close to the time of `--at`."""
    if case.options.at is None or error.at is None or error.fields.get("relevance") == ErrorRelevance.HABITUAL:
        return False
    return abs(error.at.us - parse_moment(case.options.at).us) <= NEAR_US


def _bears_on(error: Event, lead: AssessedIncident | None) -> bool:
    relevance = error.fields.get("relevance", ErrorRelevance.OPEN)
    if lead is None or not lead.has_happened or error.at is None:
        return relevance in (ErrorRelevance.OPEN, ErrorRelevance.RECURRING)
    start_us = lead.view.start.us if lead.view.start else lead.start_us
    if relevance == ErrorRelevance.OPEN:
        return (error.last or error.at).us >= start_us - HOUR
    end_us = lead.end.us + NEAR_US if lead.end and not lead.ongoing else FOREVER_US
    return relevance != ErrorRelevance.HABITUAL and start_us - NEAR_US <= error.at.us <= end_us
