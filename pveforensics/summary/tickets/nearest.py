"""Offers what the logs show instead, if a ticket has the wrong time or a question about one guest finds nothing."""

from collections.abc import Sequence

from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets.matching import TicketMatch, known_span_us
from pveforensics.incidents.totals import sum_periods
from pveforensics.model import KeyFact, OutageRow
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.tickets import OVERNIGHT_US
from pveforensics.timebase import Instant

_MOST_OUTAGES = 2


def describe_nearest_outages(logs: LogContext, lead: AssessedIncident, table: Sequence[OutageRow]) -> KeyFact | None:
    """Return the outages of its subject that are closest to a ticket. Those of others have their own lines."""
    match = lead.tickets[0]
    now_us = logs.end.us if logs.end else 0
    own = [row for row in table if row.start and not row.is_reported and _may_be_meant(row, match)]
    nearest = sorted(own, key=lambda row: _distance_us(row, match, now_us))[:_MOST_OUTAGES]
    if not nearest:
        return None
    first, *rest = (_describe_row(row, row.start) for row in nearest if row.start)
    return KeyFact("nearest_outages", first, " ".join(rest))


def _may_be_meant(row: OutageRow, match: TicketMatch) -> bool:
    """Return whether a row is of its subject, except a requested stop that the headline has or that is of another day."""
    if not match.ticket.is_about(row.subject):
        return False
    return not row.planned or (row not in match.stops and abs(row.start_us - match.start_us) <= OVERNIGHT_US)


def _distance_us(row: OutageRow, match: TicketMatch, now_us: int) -> tuple[int, int]:
    first_us, last_us = known_span_us(row, now_us)
    return max(0, first_us - match.end_us, match.start_us - last_us), abs(first_us - match.start_us)


def _describe_row(row: OutageRow, start: Instant) -> str:
    label = start_with_label(label_subject(row.subject, row.name))
    if row.ongoing:
        return f"{label} has been unavailable since {start.utc_words()}."
    length = describe_length([sum_periods([row])])
    state = "stopped on request" if row.planned and row.effect == "down" else "unavailable"
    return f"{label} was {state} at {start.utc_words()}{f' for {length}' if length else ''}."


def suggest_ticket(guest: str, at: Instant) -> KeyFact:
    """Return the command that answers a ticket about a guest and a time."""
    command = f"pveforensics analyze BUNDLE --outage {guest} --at {at.iso().partition('.')[0].removesuffix('Z')}Z"
    return KeyFact("ticket", f"If it was unavailable at that time, run `{command}`.")
