"""What the assessment of an incident takes from its tickets: the rows that are an outage only because somebody minded."""

from collections.abc import Sequence
from operator import attrgetter

from pveforensics.incidents.impact.impact_level import outage_rows
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict
from pveforensics.incidents.totals import impact_of_total, join_restarts, sum_by_subject
from pveforensics.model import ImpactRow, OutageRow


def list_missed_rows(tickets: Sequence[TicketMatch]) -> list[OutageRow]:
    """Return the rows of the tickets of an incident in which nothing failed, in order of time."""
    return sorted(dict.fromkeys(row for match in tickets for row in match.rows), key=attrgetter("start_us"))


def with_impact_of_tickets(
    incident: str, impact: Sequence[ImpactRow], tickets: Sequence[TicketMatch], missed: Sequence[OutageRow]
) -> list[ImpactRow]:
    """Return the rows by which an incident is rated. A ticket adds a requested stop, or a fault inside its guest."""
    confirming = (row for match in tickets if match.verdict is TicketVerdict.CONFIRMED for row in match.measured)
    counted = {row.guest for row in outage_rows(impact)}
    measured = [row for row in missed or confirming if row.kind == "guest" and not row.is_reported]
    # A fault such as a killed process fits a ticket, but does not show whether or for how long its guest was out.
    in_doubt = {row.subject for row in measured if row.effect == "failing" and row.basis == "inferred"}
    left_out = counted | in_doubt
    totals = sum_by_subject(join_restarts([row for row in measured if row.subject not in left_out]))
    return [*impact, *(impact_of_total(total, incident) for total in totals)]


def is_any_guest_missed(impact: Sequence[ImpactRow], tickets: Sequence[TicketMatch]) -> bool:
    """Return whether a guest was out, or somebody has reported more than a failure of the management."""
    return bool(outage_rows(impact)) or any(match.ticket.kind not in ("web", "service") for match in tickets)
