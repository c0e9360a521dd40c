"""The headline of an incident that rests on a ticket, and the sentence that states each other ticket."""

from collections.abc import Iterator, Sequence

from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets.matching import SHORTEST_STOP_US, TicketMatch, TicketVerdict, is_outside_logs
from pveforensics.incidents.totals import join_restarts, sum_by_subject
from pveforensics.model import OutageRow, SentenceBasis, join_names
from pveforensics.model.hedges import hedge
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.tickets import Ticket
from pveforensics.model.wording import date_words
from pveforensics.summary.sentences import Sentence
from pveforensics.summary.times import between_times
from pveforensics.summary.total_words import date_past_failure
from pveforensics.timebase import MINUTE

_MOST_NAMED = 3


def label_ticket(logs: LogContext, ticket: Ticket) -> str:
    """Return the subject of a ticket within a sentence."""
    guest = ticket.name if ticket.kind in ("backup", "lock") else ticket.subject
    return label_subject(ticket.subject, logs.name_of_guest(guest))


def state_tickets(logs: LogContext, incident: AssessedIncident) -> list[Sentence]:
    """Return the headline of tickets for whose time no outage was found. They all have the same stated times."""
    late = None if incident.is_only_reported else incident.late_ticket
    matches = [late] if late else incident.tickets
    labels = join_names([label_ticket(logs, match.ticket) for match in matches], _MOST_NAMED)
    clause = f"{start_with_label(labels)} {'was' if len(matches) == 1 else 'were'} reported unavailable"
    # Only the times of the ticket are reported ones. The row and the list have the edges of traffic or of a defect.
    report = Sentence(clause, when=_date_ticket(logs, matches[0], "starting at"))
    if late:
        return [report, *_state_gap(logs, late), _state_last_outage(late)]
    because = incident.view.head.headline.because
    if len(matches) == 1 and because:
        return [report._replace(cause=f", {hedge(SentenceBasis.LIKELY)}because {because}")]
    return [report, *_state_gap(logs, matches[0])]


def _state_gap(logs: LogContext, match: TicketMatch) -> Iterator[Sentence]:
    """Yield that no log is from the time of a ticket. Logs that show no outage are no reason to doubt it."""
    if is_outside_logs(logs, match):
        yield Sentence("The logs do not cover that time." if logs.end else "The bundle has no dated log.")
    elif logs.end and logs.end.us < match.start_us:
        yield Sentence("The logs end just before that time.")


def _state_last_outage(match: TicketMatch) -> Sentence:
    """Return the outage long before a ticket, which may not be what the ticket is about."""
    longest = max(sum_by_subject(join_restarts(match.measured)), key=lambda total: total.seconds or 0)
    clause = "It had an earlier outage" if match.since_earlier else "Its last logged outage was"
    return Sentence(clause, longest.first.proof, date_past_failure(longest))


def _date_ticket(logs: LogContext, match: TicketMatch, preposition: str) -> str:
    start, end = match.ticket.start, match.ticket.end
    if start is None:
        return f" as of {match.start.utc_words()}" if match.start else ""
    if match.ticket.is_only_day:
        return f" on {date_words(start, logs.clock)}"
    return between_times(start, end) if end and end != start else f" {preposition} {start.utc_words()}"


def describe_tickets(logs: LogContext, answering: Sequence[AssessedIncident]) -> str:
    """Return what was reported, except the tickets that the headline states."""
    matches = [match for incident in answering for match in incident.tickets]
    stated = answering[0].tickets if answering[0].is_only_reported else ()
    in_headline = (*stated, answering[0].late_ticket)
    sentences = [_describe_ticket(logs, match) for match in matches if match not in in_headline]
    if stated and stated[0].ticket.start is None and logs.end:
        sentences.insert(0, "No time was given, so the end of the logs is used.")
    return " ".join(sentences)


def _describe_ticket(logs: LogContext, match: TicketMatch) -> str:
    report = f"The ticket reports an outage of {label_ticket(logs, match.ticket)}"
    if match.ticket.start:
        return f"{report}{_date_ticket(logs, match, 'at')}."
    if match.verdict is TicketVerdict.CONFIRMED:
        return f"{report} without a time, so this report is about its {_name_choice(match.measured[-1])}."
    return f"{report} without a time."


def _name_choice(row: OutageRow) -> str:
    """Return which outage a ticket without a time has selected. A requested stop can have followed it."""
    if row.ongoing:
        return "current outage"
    return f"last stop of {SHORTEST_STOP_US // MINUTE} min or more" if row.planned else "last failure"
