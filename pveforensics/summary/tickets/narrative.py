"""Words what was measured at the time of a ticket for which no outage was found, and what is unknown."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.finder import CircumstanceFinder, SignsFromInside
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets import signs
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict, is_outside_logs
from pveforensics.incidents.tickets.needs import find_planned_losses, nodes_of_subject
from pveforensics.incidents.totals import sum_periods
from pveforensics.metrics.rates import rate_words
from pveforensics.metrics.samples import Quantity
from pveforensics.model import (
    Evidence,
    ExplanationKind,
    ExplanationSentence,
    StoryRow,
    cite_sample,
)
from pveforensics.model.guest_logs import GuestLog
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.tickets import Ticket
from pveforensics.model.wording import guest_label
from pveforensics.summary.clauses import as_sentence
from pveforensics.summary.explanation.questions import ask, ask_about_link
from pveforensics.summary.tickets.headline import label_ticket
from pveforensics.timebase import MINUTE, Instant

_MOST_TICKETS = 3
_MOST_PROCESSES = 2
_MOST_STOPS = 3
_ON_NETWORK = ("vm", "ct", "node", "web")


_Part = ExplanationSentence | StoryRow


def tell_report(index: CaseIndex, incident: AssessedIncident, finder: CircumstanceFinder) -> tuple[_Part, ...]:
    """Return the rows and sentences of an incident that has only tickets. Only a defect of that time is stated as a cause."""
    matches = incident.tickets[:_MOST_TICKETS]
    if is_outside_logs(index, matches[0]):
        return (*_tell_last_outage(index, matches[0]), *_tell_extent_of_logs(index, matches[0]))
    sentences = [*_tell_last_outage(index, matches[0]), *_list_planned_losses(index, matches[0])]
    of_guests = [(match, finder.signs_from_inside(index, match)) for match in matches if match.ticket.guest]
    for match, inside in of_guests:
        sentences += _tell_guest(index, match, inside)
    if defect := matches[0].ticket.defect:
        sentences.insert(0, _fact(incident.view.head.headline.lead, defect.evidence))
    else:
        sentences += _tell_unlogged_link(index, matches[0])
        sentences += _tell_inside(index, of_guests) if of_guests else [_unknown("What caused the reported outage.")]
    return tuple(dict.fromkeys(sentences))


def _fact(text: str, evidence: Sequence[Evidence]) -> _Part:
    return ExplanationSentence(ExplanationKind.STATE, text, tuple(evidence[:1]))


def _row(at: Instant, clause: str, evidence: Sequence[Evidence]) -> _Part:
    return StoryRow(at, "", "", as_sentence(clause), evidence=tuple(evidence[:1]))


def _unknown(text: str, evidence: Sequence[Evidence] = ()) -> _Part:
    return ask(text, lines=evidence[:1])


def _tell_extent_of_logs(index: CaseIndex, match: TicketMatch) -> Iterator[_Part]:
    if index.start is None or index.end is None:
        yield _unknown("What happened at that time.")
        return
    extent = f"The logs begin at {index.start.utc_words()} and end at {index.end.utc_words()}"
    is_within = index.start.us <= match.start_us <= index.end.us
    yield _unknown(f"What happened at that time. {extent}{', with a gap at that time' if is_within else ''}.")


def _tell_last_outage(index: CaseIndex, match: TicketMatch) -> Iterator[_Part]:
    """Yield the failure of the subject before a ticket that is not about it. A requested stop leaves nothing behind."""
    failures = [row for row in match.earlier if not row.planned]
    if failures and (start := failures[0].start) and (end := failures[-1].end):
        label = start_with_label(label_ticket(index, match.ticket))
        # Both ends of a short outage can be in the same minute, and a brief shows no seconds.
        is_short = end.us - start.us < MINUTE
        period = f"at {start.utc_words()}" if is_short else f"from {start.utc_words()} to {end.utc_words()}"
        outage = "a short earlier outage" if is_short else "an earlier outage"
        yield _fact(f"{label} had {outage} {period}.", failures[0].evidence)


def _list_planned_losses(index: CaseIndex, match: TicketMatch) -> Iterator[_Part]:
    """Yield what a stop took away from the subject. Its row shows that it was requested, but not that it was planned."""
    for row in find_planned_losses(index, match)[-_MOST_STOPS:]:
        if row.start and (length := describe_length([sum_periods([row])])):
            clause = (
                f"{label_subject(row.subject, row.name)} became unavailable for {length} because of a requested stop"
            )
            yield _row(row.start, clause, row.evidence)


def _tell_unlogged_link(index: CaseIndex, match: TicketMatch) -> Iterator[_Part]:
    loss = index.case.history.scope.link_loss
    if loss and match.ticket.kind in _ON_NETWORK and nodes_of_subject(index, match) == [loss.node]:
        yield _unknown(ask_about_link(loss))


def _list_fall(ticket: Ticket) -> Iterator[_Part]:
    """Yield the fall of a guest's traffic and its return."""
    fall = ticket.fall
    if fall is None:
        return
    traffic = f"the outgoing traffic of {guest_label(ticket.guest)}"
    change = f"fell from about {rate_words(fall.usual_rate)} to a fraction of that"
    for at, deed, lines in ((fall.start, change, fall.evidence[:1]), (fall.end, "rose again", fall.evidence[-1:])):
        if at:
            yield _row(replace(at, error_us=MINUTE), f"{traffic} {deed}", lines)
    if not ticket.defect:
        yield _fact("A fault at the clients would cause the same fall of traffic.", fall.evidence)


def _tell_guest(index: CaseIndex, match: TicketMatch, inside: SignsFromInside) -> Iterator[_Part]:
    guest = guest_label(match.ticket.guest)
    activity = signs.find_guest_activity(index, match)
    start, end = signs.searched_period(index, match)
    # A short stop fits between two samples.
    stops = index.downtimes_of(match.ticket.guest).touching(start.us, end.us + MINUTE)
    yield from _describe_backup(index, match)
    yield from _list_fall(match.ticket)
    if inside.unanswered_command:
        # The metrics also count a process that hangs as running.
        at, timeout = inside.unanswered_command
        yield _row(at, f"the QEMU process of {guest} did not respond to a command", timeout.evidence)
        yield _unknown(f"Whether {guest} was hung or only busy.")
    elif activity and activity.kept_running and not stops:
        receiving = " and receiving traffic" if activity.kept_receiving else ""
        text = f"The metrics show {guest} running{receiving} from {start.utc_words()} to {end.utc_words()}."
        yield _fact(text, [cite_sample(activity.sample, Quantity.NET_IN)])
    elif activity is None:
        if error := signs.find_metric_server_error(index, match):
            reason = "stored no metrics of guests, because it could not reach its metric server"
            yield _unknown(f"Whether {guest} had traffic. pvestatd on {error.node} {reason}.", error.evidence)
    elif not activity.sample.is_running and not stops:
        yield _fact(
            f"The metrics show {guest} as not running at {activity.sample.at.utc_words()}.",
            [cite_sample(activity.sample)],
        )
    yield from _list_own_log(index, match)
    for process in inside.started_processes[-_MOST_PROCESSES:]:
        yield _row(process.at, f"the process {process.name} in {guest} was started", process.evidence)


def _describe_backup(index: CaseIndex, match: TicketMatch) -> Iterator[_Part]:
    """Yield the backup that was running at the time of a ticket. It can have begun long before the list."""
    backup = signs.find_running_backup(index, match)
    if backup and backup.end:
        period = f"from {backup.at.utc_words()} to {backup.end.utc_words()}"
        yield _fact(f"A backup of {guest_label(match.ticket.guest)} ran {period}.", backup.evidence)
        if match.ticket.kind == "vm":
            yield _fact("Without fleecing, a slow backup target can stall the writes of a VM.", backup.evidence)


def _list_own_log(index: CaseIndex, match: TicketMatch) -> Iterator[_Part]:
    """Yield what the guest logged in that time, but what is no outage by itself."""
    guest = guest_label(match.ticket.guest)
    for at, state in signs.find_own_signs(index, match)[-_MOST_PROCESSES:]:
        deed = f"the unit {state.fields['unit']} in {guest} failed" if "unit" in state.fields else f"{guest} rebooted"
        error = f" with the error “{state.fields['error']}”" if state.fields.get("error") else ""
        yield _row(at, deed + error, state.evidence)
    for row in signs.find_older_services(index, match)[-_MOST_PROCESSES:]:
        service = label_subject(row.subject)
        since = f" since {row.start.utc_words()}" if row.start else ""
        yield _fact(f"The service {service} had already been down{since}.", row.evidence)


def _tell_inside(index: CaseIndex, of_guests: Sequence[tuple[TicketMatch, SignsFromInside]]) -> Iterator[_Part]:
    """Yield what is unknown inside the guests. A log shows failed units, but not an application that misbehaves."""
    first, _ = of_guests[0]
    inside = guest_label(first.ticket.guest) if len(of_guests) == 1 else "the guests"
    limits = (_limit_of(index, match, log) for match, found in of_guests for log in found.logs)
    if limit := next(filter(None, limits), ""):
        yield _unknown(f"What happened inside {inside}, and in the network beyond the node. {limit}")
    elif all(found.is_logged for _, found in of_guests):
        yield _unknown(f"What happened in the applications of {inside}, and in the network beyond the node.")
    else:
        yield _unknown(f"What happened inside {inside}, and in the network beyond the node.")


def _limit_of(index: CaseIndex, match: TicketMatch, log: GuestLog) -> str:
    """Return a sentence on why the log of a guest may not show the time of its ticket, or an empty string."""
    name = f"log of {guest_label(log.guest)}"
    times = [at for source in log.sources for at in (source.first, source.last) if at]
    start, _ = signs.searched_period(index, match)
    if not times:
        return f"The {name} has no dates."
    if log.has_assumed_zone:
        return f"The {name} states no time zone, so its times may be off by hours."
    if start < min(times):
        return f"The {name} begins only at {min(times).utc_words()}."
    if max(times) < start:
        return f"The last line in the {name} is earlier, at {max(times).utc_words()}."
    return ""


def _ask_about_start(index: CaseIndex, incident: AssessedIncident) -> Iterator[_Part]:
    """Yield the question that a ticket raises if its outage began before the first logged fault."""
    gap = incident.unexplained_start
    if gap is None or gap.start is None or gap.end is None:
        return
    ticket, onset = incident.tickets[0].ticket, gap.end.utc_words()
    outage = f"the reported outage of {label_ticket(index, ticket)} at {gap.start.utc_words()}"
    yield _unknown(f"What caused {outage}. The logged failure began only at {onset}.")
    if ticket.kind in _ON_NETWORK:
        test = f"For the time before {onset}, check the logs of the switch, the router and the firewall."
        yield ask(test, ExplanationKind.NEXT_TEST)


def tell_answers(index: CaseIndex, incident: AssessedIncident) -> Iterator[_Part]:
    """Yield what was measured at the time of the tickets whose incident is of another subject or another time."""
    yield from _ask_about_start(index, incident)
    for match in incident.tickets[:_MOST_TICKETS]:
        if match.verdict in (TicketVerdict.RELATED_FAILURE, TicketVerdict.EARLIER_OUTAGE):
            yield from _list_fall(match.ticket)
        if match.verdict is TicketVerdict.EARLIER_OUTAGE and match.ticket.guest:
            yield from _list_own_log(index, replace(match, measured=()))
