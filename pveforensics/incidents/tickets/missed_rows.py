"""What the assessment of an incident takes from its tickets: the rows that are an outage only because somebody minded."""

from collections.abc import Sequence
from operator import attrgetter

from pveforensics.incidents.impact.impact_level import OUT_OF_SERVICE, outage_rows
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict
from pveforensics.incidents.totals import join_restarts, sum_by_subject
from pveforensics.model import AffectedGuest, OutageRow, SubjectTotal


def list_missed_rows(tickets: Sequence[TicketMatch]) -> list[OutageRow]:
    """Return the rows of the tickets of an incident in which nothing failed, in order of time."""
    return sorted(dict.fromkeys(row for match in tickets for row in match.rows), key=attrgetter("start_us"))


def with_impact_of_tickets(
    impact: Sequence[AffectedGuest], tickets: Sequence[TicketMatch], missed: Sequence[OutageRow]
) -> list[AffectedGuest]:
    """Return the rows by which an incident is rated. A ticket adds a requested stop, or a fault inside its guest."""
    confirming = (row for match in tickets if match.verdict is TicketVerdict.CONFIRMED for row in match.measured)
    counted = {row.guest for row in outage_rows(impact)}
    measured = [row for row in missed or confirming if row.kind == "guest" and not row.is_reported]
    # A fault such as a killed process fits a ticket, but does not show whether or for how long its guest was out.
    in_doubt = {row.subject for row in measured if row.effect == "failing" and row.basis == "inferred"}
    left_out = counted | in_doubt
    totals = sum_by_subject(join_restarts([row for row in measured if row.subject not in left_out]))
    return [*impact, *map(_as_affected, totals)]


def _as_affected(total: SubjectTotal) -> AffectedGuest:
    """Return a guest that was of no use in some periods, for whatever reason."""
    observed = OUT_OF_SERVICE if all(row.effect == "failing" for row in total.rows) else ""
    return AffectedGuest.from_row(OutageRow(total.first.subject, "down", "logged").with_facts(observed=observed), total)


def is_any_guest_missed(impact: Sequence[AffectedGuest], tickets: Sequence[TicketMatch]) -> bool:
    """Return whether a guest was out, or somebody has reported more than a failure of the management."""
    return bool(outage_rows(impact)) or any(match.ticket.kind not in ("web", "service") for match in tickets)
