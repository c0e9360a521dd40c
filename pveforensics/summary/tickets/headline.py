"""The headline of an incident that rests on a ticket, and the sentence that says how the report relates to each ticket."""

from collections.abc import Sequence

from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict, is_outside_logs
from pveforensics.incidents.totals import SubjectTotal, join_restarts, sum_by_subject
from pveforensics.model import Phrase, SentenceBasis, join_names
from pveforensics.model.hedges import hedge
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.tickets import Ticket
from pveforensics.model.wording import date_words
from pveforensics.summary.headline_parts import HeadlinePart, StatedFacts, remark
from pveforensics.summary.times import Sentence, TimePhrases

_MOST_NAMED = 3


def label_ticket(logs: LogContext, ticket: Ticket) -> str:
    """Return the subject of a ticket within a sentence."""
    guest = ticket.name if ticket.kind in ("backup", "lock") else ticket.subject
    return label_subject(ticket.subject, logs.name_of_guest(guest))


def state_report(logs: LogContext, matches: Sequence[TicketMatch], times: TimePhrases, because: str) -> HeadlinePart:
    """Return the headline of tickets that the bundle does not confirm. They all have the same stated times."""
    first = matches[0]
    labels = join_names([label_ticket(logs, match.ticket) for match in matches], _MOST_NAMED)
    statement = f"{start_with_label(labels)} {'was' if len(matches) == 1 else 'were'} reported unavailable"
    # Only the times of the ticket are reported ones. The row and the story have the edges of traffic or of a defect.
    report = (Phrase(statement, strong=True), *_date_ticket(first, times))
    if len(matches) == 1 and because:
        return HeadlinePart((*report, Phrase(f", {hedge(SentenceBasis.LIKELY)}because {because}.")))
    opening = HeadlinePart((*report, Phrase(".")))
    if is_outside_logs(logs, first):
        return opening + remark("The logs do not cover that time." if logs.end else "The bundle has no dated log.")
    if len(matches) == 1 and first.stops and (length := describe_length(sum_by_subject(first.stops)[:1])):
        then = " at that time" if first.earlier else ""
        whose = " of the node itself" if first.ticket.kind == "node" else ""
        return opening + remark(f"The only logged downtime{whose}{then} is a requested stop of {length}.", strong=False)
    return opening + remark("The logs neither confirm nor rule out this outage.", strong=False)


def state_late_report(logs: LogContext, match: TicketMatch, times: TimePhrases) -> HeadlinePart:
    """Return the headline of a ticket after the last outage of its subject. It has no cause, which would be the ticket's."""
    label = start_with_label(label_ticket(logs, match.ticket))
    has_logs = not is_outside_logs(logs, match)
    finding = "no outage was found at that time" if has_logs else "the logs do not cover that time"
    when = _date_ticket(match, times, "at")
    opening = HeadlinePart(
        (Phrase(f"{label} was reported unavailable", strong=True), *when, Phrase(f", but {finding}."))
    )
    statement = " It had an outage" if match.since_earlier else " Its last outage was"
    earlier = (Phrase(statement), *_date_total(_longest_total(match), times), Phrase("."))
    return opening + HeadlinePart(earlier, StatedFacts(guests=frozenset({match.ticket.guest})))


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


def describe_answers(logs: LogContext, answering: Sequence[AssessedIncident]) -> str:
    """Return a sentence on what the bundle says to each ticket, except those that the headline answers."""
    matches = [match for incident in answering for match in incident.tickets]
    stated = answering[0].tickets if answering[0].is_only_reported else ()
    in_headline = (*stated, answering[0].late_ticket)
    sentences = [_describe_answer(logs, match) for match in matches if match not in in_headline]
    if stated and stated[0].ticket.start is None and logs.end:
        sentences.insert(0, "No time was given, and the last day shows no such outage, so the end of the logs is used.")
    return " ".join(sentences)


def _describe_answer(logs: LogContext, match: TicketMatch) -> str:
    label = label_ticket(logs, match.ticket)
    if match.verdict is TicketVerdict.CONFIRMED and match.ticket.start is None:
        which = "the current outage" if match.measured[-1].ongoing else "the last outage"
        return f"No time was given, so this report is about {which} of {label}."
    return {
        TicketVerdict.CONFIRMED: f"The logs confirm the reported outage of {label}.",
        TicketVerdict.SHORTER_FAILURE: f"The logs confirm only a part of the reported outage of {label}.",
        TicketVerdict.RELATED_FAILURE: f"The reported outage of {label} is not logged, but this incident can be related.",
        TicketVerdict.EARLIER_OUTAGE: f"No outage of {label} was found at the reported time, but an earlier one.",
        TicketVerdict.UNCONFIRMED: f"The logs neither confirm nor rule out the reported outage of {label}.",
    }[match.verdict]
