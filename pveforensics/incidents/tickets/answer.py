"""Finds or makes the incident that answers each ticket.

This follows the assessment of the measured incidents, so that a ticket cannot change their findings, causes or ranks.
An incident that answers a ticket is then assessed again with it, by the same function as any other.
"""

from collections.abc import Callable, Iterable, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.assess import Assessment, assess_incident
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_skipped_at_boot
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.linking.order import make_incident
from pveforensics.incidents.notable import last_round, view_equals
from pveforensics.incidents.rank import rank_last
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict, is_outside_logs, match_ticket
from pveforensics.incidents.tickets.needs import RelatedIncident, find_related_incidents, guest_behind
from pveforensics.model import AtEnd, Case, Finding, OutageRow, Status
from pveforensics.model.incidents import AFTERWARD
from pveforensics.model.tickets import LATE_US, Ticket, TicketOutcome
from pveforensics.timebase import FOREVER_US

WordTickets = Callable[[CaseIndex, Sequence[TicketMatch]], Sequence[Finding]]


def answer_tickets(case: Case, assessment: Assessment, word: WordTickets) -> tuple[Case, Assessment]:
    """Return the case with the outcome of each ticket, and the assessment in which their incidents have them."""
    answers = _Answers(assessment, word)
    owners = answers.answer(case.history.tickets)
    outcomes = tuple(_outcome_of(match, incident) for match, incident in owners.items())
    own = answers.own_views.values()
    case = replace(
        case,
        findings=(*case.findings, *(finding for view in own for finding in view.findings)),
        incidents=(*case.incidents, *(view.incident for view in own)),
        at_end=_with_ongoing(case.at_end, answers.own_ongoing),
        reported=outcomes,
    )
    return case, answers.finish(owners, outcomes)


def _with_ongoing(at_end: AtEnd, finding_ids: Sequence[str]) -> AtEnd:
    return replace(at_end, ongoing=tuple(dict.fromkeys((*at_end.ongoing, *finding_ids))))


def _outcome_of(match: TicketMatch, incident: str) -> TicketOutcome:
    ticket = match.ticket
    return TicketOutcome(ticket.subject, ticket.start, ticket.end, match.verdict is TicketVerdict.CONFIRMED, incident)


class _Answers:
    """The incidents and their rows, to which the tickets add their own."""

    def __init__(self, assessment: Assessment, word: WordTickets) -> None:
        self._index, incidents, self._table = assessment
        self._incidents = {incident.id: incident for incident in incidents}
        self._word = word
        self.own_ongoing: list[str] = []
        self.own_views: dict[str, IncidentView] = {}
        self._shutdowns: dict[str, IncidentView] = {}

    def answer(self, tickets: Sequence[Ticket]) -> dict[TicketMatch, str]:
        """Return the ID of the incident of each ticket, in their order. Those that nothing answers share one."""
        found = dict(map(self._find_incident, tickets))
        unanswered = [match for match, incident in found.items() if not incident]
        shared = self._add_own_incident(unanswered) if unanswered else ""
        for match, incident in found.items():
            self._keep_stop_open(match, self._incidents.get(incident))
        return {match: incident or shared for match, incident in found.items()}

    def _keep_stop_open(self, match: TicketMatch, incident: AssessedIncident | None) -> None:
        """Count a lasting stop of corosync or of a guest as ongoing if somebody reports it."""
        if incident is None:
            return
        is_stop = incident.is_requested_stop or incident.view.head.rule == "corosync-stopped"
        if is_stop and any(row.ongoing for row in match.measured):
            self._count_as_ongoing(incident)

    def _count_as_ongoing(self, incident: AssessedIncident) -> None:
        self.own_ongoing.append(incident.view.head.id)
        case = self._index.case
        self._index = CaseIndex(replace(case, at_end=_with_ongoing(case.at_end, self.own_ongoing)))

    def _find_incident(self, ticket: Ticket) -> tuple[TicketMatch, str]:
        """Return a ticket with its rows, and the ID of its incident unless the bundle shows nothing about it."""
        own = [row for row in self._table.rows if ticket.is_about(row.subject)]
        old = {incident.id for incident in self._incidents.values() if incident.is_old}
        match = match_ticket(ticket, own, self._index.end, old)
        if match.measured:
            return match, self._find_owner(match)
        if is_outside_logs(self._index, match):
            match = replace(match, reported=[replace(row, duration_s=None) for row in match.reported])
        return self._find_nearest_incident(match, own)

    def _find_nearest_incident(self, match: TicketMatch, own: Sequence[OutageRow]) -> tuple[TicketMatch, str]:
        """Return the same for a ticket whose subject has no outage of its `own` at that time."""
        related = list(find_related_incidents(self._index, match, list(self._incidents.values()), self._table.rows))
        shutdown = self._find_meant_shutdown(match, own)
        # Daemons often time out while a node shuts down, and nobody reports the node for that.
        if news := [each for each in related if not each.incident.is_old and (each.incident.is_outage or not shutdown)]:
            return _answer_with(match, news[0])
        if stops := shutdown or self._find_stop_just_before(match):
            match = replace(match, verdict=TicketVerdict.CONFIRMED, measured=stops, reported=())
            return match, self._find_owner(match)
        if _is_late(match):
            later = [replace(row, condition=AFTERWARD) for row in match.reported]
            match = replace(match, verdict=TicketVerdict.EARLIER_OUTAGE, measured=match.earlier, reported=later)
            return match, self._find_owner(match)
        return _answer_with(match, related[0]) if related else (match, "")

    def _find_meant_shutdown(self, match: TicketMatch, own: Sequence[OutageRow]) -> list[OutageRow]:
        """Return the requested stop of a node if its ticket fits the downtime of the guests, which is what people see."""
        index = self._index
        stops = (row for row in own if row.kind == "node" and row.planned and row.end_us >= match.start_us - LATE_US)
        for stop in stops:
            shutdown = _find_shutdown(index, stop)
            # A guest that the boot left out says nothing about its node.
            returned = (row for row in self._table.rows if row.kind == "guest" and row.end and not row.condition)
            guests = [row for row in returned if shutdown and _find_shutdown(index, row) is shutdown]
            fit = match_ticket(match.ticket, guests, index.end)
            if fit.verdict is TicketVerdict.CONFIRMED or fit.recent_stops:
                return [stop]
        return []

    def _find_stop_just_before(self, match: TicketMatch) -> Sequence[OutageRow]:
        """Return the stop for which a ticket is only a little late. One that a boot prolonged counts as a failure."""
        if not _is_late(match):
            return ()
        last = match.earlier[-1]
        incident = self._incidents.get(last.incident or "")
        was_skipped = incident is not None and is_skipped_at_boot(incident.view.head)
        is_meant = match.recent_stops or (was_skipped and match.start_us - last.end_us <= LATE_US)
        return match.earlier if is_meant else ()

    def _find_owner(self, match: TicketMatch) -> str:
        """Return the ID of the incident of the measured rows of a ticket, and add one if they have none."""
        owner = next((row.incident for row in match.measured if self._is_known(row.incident)), None)
        return owner or self._add_shutdown(match) or self._add_own_incident([match])

    def _is_known(self, incident: str | None) -> bool:
        return incident in self._incidents or incident in self._shutdowns or incident in self.own_views

    def _add_shutdown(self, match: TicketMatch) -> str:
        """Add the earlier shutdown of a node in which the subject was down, and return the ID of its incident."""
        index = self._index
        shutdown = _find_shutdown(index, match.measured[0])
        if shutdown is None:
            return ""
        others = (stop for stop in index.case.findings if stop.class_ == "planned_shutdown" and stop is not shutdown)
        stops = sorted(last_round([*others, shutdown]), key=start_us)
        work = view_equals(stops)
        self._shutdowns[work.incident.id] = work
        self._claim([row for row in self._table.rows if _find_shutdown(index, row) in stops], work.incident.id)
        return work.incident.id

    def _add_own_incident(self, matches: Sequence[TicketMatch]) -> str:
        """Add an incident that rests only on these tickets and their rows, and return its ID."""
        findings = self._word(self._index, matches)
        incident = make_incident(findings[:1], findings[1:], ())
        view = self.own_views[incident.id] = IncidentView(incident, findings)
        if any(row.ongoing for row in matches[0].measured):
            self.own_ongoing.append(view.head.id)
        case = replace(self._index.case, at_end=_with_ongoing(self._index.case.at_end, self.own_ongoing))
        self._index = CaseIndex(
            replace(case, findings=(*case.findings, *findings), incidents=(*case.incidents, incident))
        )
        self._claim([row for match in matches for row in match.measured], incident.id)
        return incident.id

    def _claim(self, rows: Sequence[OutageRow], incident: str) -> None:
        """Give an incident those of these rows that belong to none."""
        self._move([row for row in rows if not self._is_known(row.incident)], incident)

    def _move(self, rows: Sequence[OutageRow], incident: str) -> None:
        """Give an incident these rows."""
        starts = {(row.subject, row.start) for row in rows}
        self._table = self._table.with_rows(
            replace(row, incident=incident) if (row.subject, row.start) in starts else row for row in self._table.rows
        )

    def finish(self, owners: dict[TicketMatch, str], outcomes: tuple[TicketOutcome, ...]) -> Assessment:
        """Return the assessment with the reported rows, and with the tickets in their incidents."""
        index = CaseIndex(replace(self._index.case, reported=outcomes, outages=self._table.rows))
        # The sort is stable, so the order of the options decides among equally good answers.
        best_first = sorted(owners, key=lambda match: match.verdict)
        tickets = group_by_key((owners[match], self._complete(match, owners[match])) for match in best_first)
        answers = {key: self._assess(index, key, matches) for key, matches in tickets.items()}
        ranked = [answers.get(key, incident) for key, incident in self._incidents.items()]
        incidents = rank_last(ranked, [answer for key, answer in answers.items() if key not in self._incidents])
        reported = (row for matches in tickets.values() for match in matches for row in match.reported)
        measured = _with_skipped_guests(self._table.rows, answers.values())
        rows = sorted((*measured, *reported), key=lambda row: row.start_us or FOREVER_US)
        return Assessment(index, incidents, self._table.with_rows(rows))

    def _complete(self, match: TicketMatch, key: str) -> TicketMatch:
        """Return a ticket whose reported rows have their incident and their name."""
        name = self._index.name_of_guest(guest_behind(self._index, match.ticket))
        rows = [replace(row, incident=key, name=name) for row in match.reported]
        is_lasting = key in self._incidents and self._incidents[key].status is Status.ONGOING
        if match.verdict is not TicketVerdict.UNCONFIRMED and not is_lasting:
            # A missing end does not say that the subject stayed out after what may explain it was over.
            rows = [replace(row, ongoing=False, duration_s=None) if row.ongoing else row for row in rows]
        return replace(match, reported=rows)

    def _assess(self, index: CaseIndex, key: str, tickets: Sequence[TicketMatch]) -> AssessedIncident:
        """Return the record of an incident with its tickets. Whatever somebody reports is no known problem."""
        if measured := self._incidents.get(key):
            incident = assess_incident(index, measured.view, self._table, impact=measured.impact, tickets=tickets)
            incident = replace(
                incident, tier=measured.tier, rank=measured.rank, is_of_unknown_age=measured.is_of_unknown_age
            )
        elif shutdown := self._shutdowns.get(key):
            incident = assess_incident(index, shutdown, self._table, tickets=tickets)
        else:
            incident = assess_incident(index, self.own_views[key], self._table, impact=(), tickets=tickets)
        return replace(incident, long_standing=False, is_news=True)


def _with_skipped_guests(rows: Sequence[OutageRow], answers: Iterable[AssessedIncident]) -> list[OutageRow]:
    """Return the rows, in which a guest that a boot skipped and a ticket misses is no longer down on request."""
    skipped = {answer.id for answer in answers if is_skipped_at_boot(answer.view.head)}
    return [replace(row, planned=False) if row.incident in skipped else row for row in rows]


def _answer_with(match: TicketMatch, related: RelatedIncident) -> tuple[TicketMatch, str]:
    own = [row for row in related.incident.rows if match.ticket.is_about(row.subject)]
    if own and match.ticket.kind == "backup":
        # People state when a backup was due, whereas its row begins when it gave up.
        return replace(match, verdict=TicketVerdict.CONFIRMED, measured=own, reported=()), related.incident.id
    return replace(match, verdict=TicketVerdict.RELATED_FAILURE, measured=related.rows), related.incident.id


def _is_late(match: TicketMatch) -> bool:
    """Return whether a ticket can mean the last outage of its subject, because nothing else supports its times."""
    ticket = match.ticket
    if ticket.dating_fall or ticket.defect or not match.earlier:
        return False
    return not ticket.has_length or bool(match.recent_stops)


def _find_shutdown(index: CaseIndex, row: OutageRow) -> Finding | None:
    """Return the requested shutdown of a node for which a guest, or that node itself, was down."""
    if row.start is None or not row.planned:
        return None
    if row.kind == "guest":
        ends = index.look_up(key for stop in index.downtimes_of(row.subject).around(row.start) for key in stop.ended_by)
    else:
        ends = [end for end in index.dated_findings.around(row.start) if row.subject.partition(":")[2] in end.nodes]
    return next((end for end in ends if end.class_ == "planned_shutdown"), None)
