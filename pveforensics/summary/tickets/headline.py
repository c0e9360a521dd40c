"""The headline of an incident that rests on a ticket, and the sentence that states each other ticket."""

from collections.abc import Sequence

from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets.matching import SHORTEST_STOP_US, TicketMatch, TicketVerdict, is_outside_logs
from pveforensics.incidents.totals import SubjectTotal, join_restarts, sum_by_subject
from pveforensics.model import OutageRow, Phrase, SentenceBasis, join_names
from pveforensics.model.hedges import hedge
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.tickets import Ticket
from pveforensics.model.wording import date_words
from pveforensics.summary.headline_parts import HeadlinePart, ReasonPhrase, StatedFacts, remark
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import MINUTE

_MOST_NAMED = 3


def label_ticket(logs: LogContext, ticket: Ticket) -> str:
    """Return the subject of a ticket within a sentence."""
    guest = ticket.name if ticket.kind in ("backup", "lock") else ticket.subject
    return label_subject(ticket.subject, logs.name_of_guest(guest))


def state_report(logs: LogContext, matches: Sequence[TicketMatch], times: TimePhrases, because: str) -> HeadlinePart:
    """Return the headline of tickets for whose time no outage was found. They all have the same stated times."""
    first = matches[0]
    labels = join_names([label_ticket(logs, match.ticket) for match in matches], _MOST_NAMED)
    statement = f"{start_with_label(labels)} {'was' if len(matches) == 1 else 'were'} reported unavailable"
    # Only the times of the ticket are reported ones. The row and the story have the edges of traffic or of a defect.
    report = (Phrase(statement, strong=True), *_date_ticket(first, times))
    if len(matches) == 1 and because:
        return HeadlinePart((*report, ReasonPhrase(f", {hedge(SentenceBasis.LIKELY)}because {because}.")))
    headline = HeadlinePart((*report, Phrase(".")))
    gap = _describe_gap(logs, first)
    return headline + remark(gap, strong=False) if gap else headline


def _describe_gap(logs: LogContext, match: TicketMatch) -> str:
    """Return that no log is from the time of a ticket. Logs that show no outage are no reason to doubt it."""
    if is_outside_logs(logs, match):
        return "The bundle has no log from that time." if logs.end else "The bundle has no dated log."
    return "The logs end just before that time." if logs.end and logs.end.us < match.start_us else ""


def state_late_report(logs: LogContext, match: TicketMatch, times: TimePhrases) -> HeadlinePart:
    """Return the headline of a ticket long after the last outage of its subject. That outage may not be its cause."""
    statement = " It had an earlier outage" if match.since_earlier else " Its last logged outage was"
    earlier = (Phrase(statement), *_date_total(_longest_total(match), times), Phrase("."))
    stated = StatedFacts(guests=frozenset({match.ticket.guest}))
    return state_report(logs, [match], times, "") + HeadlinePart(earlier, stated)


def _date_total(total: SubjectTotal, times: TimePhrases) -> Sentence:
    start, end = total.first.start, total.last.end
    if start and end:
        return times.between(start, end)
    edge = start or end
    return times.when(edge) if edge else ()


def _longest_total(match: TicketMatch) -> SubjectTotal:
    return max(sum_by_subject(join_restarts(match.measured)), key=lambda total: total.seconds or 0)


def _date_ticket(match: TicketMatch, times: TimePhrases, preposition: str = "starting at") -> Sentence:
    start, end = match.ticket.start, match.ticket.end
    if start is None:
        return times.as_of(match.start) if match.start else ()
    if match.ticket.day_end and not match.ticket.has_length:
        return (Phrase(f" on {date_words(start, times.clock)}", strong=True),)
    return times.between(start, end) if end and end != start else times.at(preposition, start)


def remark_on_downtime(logs: LogContext, match: TicketMatch) -> HeadlinePart:
    """Return a second sentence on how long the subject of a ticket was out, or else what it needs."""
    total = _longest_total(match)
    is_related = match.verdict is TicketVerdict.RELATED_FAILURE
    subject = label_subject(total.last.subject, total.last.name) if is_related else label_ticket(logs, match.ticket)
    label, length = start_with_label(subject), describe_length([total])
    state = "down" if total.last.effect == "down" and match.ticket.guest else "unavailable"
    verb = "has been" if total.last.ongoing else "was"
    return remark(f"{label} {verb} {state} for {length}." if length else f"{label} was {state}.")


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
    label = label_ticket(logs, match.ticket)
    report = f"The ticket reports an outage of {label}"
    if match.ticket.start:
        # The headline already relates local time to UTC.
        when, *_ = _date_ticket(match, TimePhrases(logs.clock, logs.start, logs.end), "at")
        report += f"{when.text}."
    elif match.verdict is TicketVerdict.CONFIRMED:
        report += f" without a time, so this report is about its {_name_choice(match.measured[-1])}."
    else:
        report += " without a time."
    if match.verdict in (TicketVerdict.CONFIRMED, TicketVerdict.SHORTER_FAILURE):
        return report
    if match.verdict is TicketVerdict.RELATED_FAILURE:
        return f"{report} The logs do not confirm that outage, but they show this incident at about that time."
    return f"{report} No such outage was found in the logs."


def _name_choice(row: OutageRow) -> str:
    """Return which outage a ticket without a time has selected. A requested stop can have followed it."""
    if row.ongoing:
        return "current outage"
    return f"last stop of {SHORTEST_STOP_US // MINUTE} min or more" if row.planned else "last failure"
