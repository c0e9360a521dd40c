"""Finds or makes the incident that answers each ticket.

This follows the assessment of the measured incidents, so that a ticket cannot change their findings, causes or steps.
"""

from collections.abc import Callable, Sequence

from msgspec.structs import replace

from pveforensics.findings.time_order import start_us
from pveforensics.incidents.assess import Assessment, assess_incident
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_only_ticket, is_orderly_shutdown
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.incidents.impact.impact_level import LONG_OUTAGE_S, ImpactRating
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.linking.order import make_incident
from pveforensics.incidents.notable import last_round, view_equals
from pveforensics.incidents.outage_rows import OutageTable
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict, known_span_us, match_ticket
from pveforensics.incidents.tickets.needs import find_needed_incident, guest_behind
from pveforensics.incidents.tickets.steps import find_steps
from pveforensics.incidents.totals import Totals, join_restarts, sum_by_subject
from pveforensics.model import AtEnd, Case, Finding, GuestState, ImpactLevel, IncidentCategory, OutageRow, Status
from pveforensics.model.outages import Effect
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.tickets import Ticket, TicketOutcome
from pveforensics.timebase import FOREVER_US

WordTickets = Callable[[CaseIndex, Sequence[TicketMatch]], Sequence[Finding]]

_NOT_MEASURED = ImpactRating(ImpactLevel.UNKNOWN, "The impact was not measured.")


def answer_tickets(case: Case, assessment: Assessment, word: WordTickets) -> tuple[Case, Assessment]:
    """Return the case with the outcome of each ticket, and the assessment in which their incidents rank first."""
    answers = _Answers(assessment, word)
    owners = answers.answer(case.history.tickets)
    outcomes = tuple(_outcome_of(match, incident) for match, incident in owners.items())
    own = answers.own_views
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
        self.own_views: list[IncidentView] = []

    def answer(self, tickets: Sequence[Ticket]) -> dict[TicketMatch, str]:
        """Return the ID of the incident of each ticket, in their order. Those that nothing answers share one."""
        found = dict(map(self._find_incident, tickets))
        unanswered = [match for match, incident in found.items() if not incident]
        shared = self._add_own_incident(unanswered) if unanswered else ""
        return {match: incident or shared for match, incident in found.items()}

    def _find_incident(self, ticket: Ticket) -> tuple[TicketMatch, str]:
        """Return a ticket with its rows, and the ID of its incident unless the bundle shows nothing about it."""
        index = self._index
        match = match_ticket(ticket, _with_lasting_stop(index, ticket, self._table.rows), index.end)
        if match.measured:
            match = replace(match, measured=self._select_one_incident(match))
        owner = next((row.incident for row in match.measured if row.incident in self._incidents), None)
        if owner:
            return match, owner
        if match.verdict is TicketVerdict.CONFIRMED:
            return match, self._add_shutdown(match) or self._add_own_incident([match])
        if needed := find_needed_incident(index, match, list(self._incidents.values()), self._table.rows):
            return replace(match, verdict=TicketVerdict.NEEDED_WAS_OUT), needed.id
        return replace(match, verdict=TicketVerdict.UNCONFIRMED, reported=match.reported or match.measured), ""

    def _select_one_incident(self, match: TicketMatch) -> list[OutageRow]:
        """Return the rows of the incident that fits a ticket best, with those that belong to none."""
        now_us = self._index.end.us if self._index.end else 0

        def misfit(row: OutageRow) -> tuple[bool, int, int]:
            first_us, last_us = known_span_us(row, now_us)
            overlap_us = min(last_us, match.end_us) - max(first_us, match.start_us)
            # Without a stated end, the longest outage since then need not be the one that is meant.
            distance_us = max(0, first_us - match.start_us, match.start_us - last_us)
            is_of_failure = row.incident in self._incidents and self._incidents[row.incident].has_failed
            return not is_of_failure, distance_us if match.end_us == FOREVER_US else 0, -overlap_us

        best = min(match.measured, key=misfit)
        return [row for row in match.measured if row.incident in (best.incident, None)]

    def _add_shutdown(self, match: TicketMatch) -> str:
        """Add the earlier shutdown of a node in which the subject was down, and return the ID of its incident."""
        index = self._index
        shutdown = _find_shutdown(index, match.measured[0])
        if shutdown is None:
            return ""
        others = (stop for stop in index.case.findings if stop.class_ == "planned_shutdown" and stop is not shutdown)
        stops = sorted(last_round([*others, shutdown]), key=start_us)
        work = assess_incident(index, view_equals(stops), self._table)
        self._incidents.setdefault(work.id, replace(work, tier=Tier.REQUESTED))
        self._claim([row for row in self._table.rows if _find_shutdown(index, row) in stops], work.id)
        return work.id

    def _add_own_incident(self, matches: Sequence[TicketMatch]) -> str:
        """Add an incident that rests only on these tickets and their rows, and return its ID."""
        findings = self._word(self._index, matches)
        incident = make_incident(findings[:1], findings[1:], ())
        view = IncidentView(incident, findings)
        self.own_views.append(view)
        if matches[0].verdict is TicketVerdict.CONFIRMED and matches[0].rows[-1].ongoing:
            self.own_ongoing.append(view.head.id)
        case = replace(self._index.case, at_end=_with_ongoing(self._index.case.at_end, self.own_ongoing))
        self._index = CaseIndex(
            replace(case, findings=(*case.findings, *findings), incidents=(*case.incidents, incident))
        )
        self._claim([row for match in matches for row in match.measured], incident.id)
        assessed = assess_incident(self._index, view, self._table, Status.UNKNOWN, impact=())
        # How it failed is unknown, so its cause cannot be distinguished from an unrelated change.
        assessed = replace(assessed, changes=(), trigger=None, correction=None, risks=(), tier=Tier.RECENT_FAILURE)
        self._incidents[incident.id] = replace(assessed, is_without_downtime=False, rating=_NOT_MEASURED)
        return incident.id

    def _claim(self, rows: Sequence[OutageRow], incident: str) -> None:
        """Give an incident those of these rows that belong to none."""
        starts = {(row.subject, row.start) for row in rows if row.incident not in self._incidents}
        downtimes = (
            replace(row, incident=incident) if (row.guest, row.start) in starts else row
            for row in self._table.downtimes
        )
        outages = (
            replace(row, incident=incident) if (row.subject, row.start) in starts else row for row in self._table.rows
        )
        self._table = OutageTable(tuple(downtimes), tuple(outages))

    def finish(self, owners: dict[TicketMatch, str], outcomes: tuple[TicketOutcome, ...]) -> Assessment:
        """Return the assessment with the reported rows, and with the incidents of the tickets in the first ranks."""
        index = CaseIndex(replace(self._index.case, reported=outcomes, outages=self._table.rows))
        reported = [_complete_row(index, row, match, key) for match, key in owners.items() for row in match.reported]
        rows = sorted((*self._table.rows, *reported), key=lambda row: row.start_us or FOREVER_US)
        table = OutageTable(self._table.downtimes, tuple(rows))
        leading = list(dict.fromkeys(owners.values()))
        for key in leading:
            matches = [match for match, owner in owners.items() if owner == key]
            self._incidents[key] = _as_answer(index, self._incidents[key], matches, table)
        others = sorted(self._incidents.keys() - leading, key=lambda key: self._incidents[key].rank)
        ranks = {key: rank for rank, key in enumerate((*leading, *others), 1)}
        return Assessment(index, [replace(each, rank=ranks[each.id]) for each in self._incidents.values()], table)


def _with_lasting_stop(index: CaseIndex, ticket: Ticket, rows: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the rows of a ticket's subject. The table does not call a requested stop ongoing, because it is no failure."""
    own = [row for row in rows if ticket.is_about(row.subject)]
    if not (ticket.guest and own and own[-1].planned and own[-1].end is None and own[-1].start and index.end):
        return own
    if find_state_of_guest(index, ticket.guest).state is not GuestState.STOPPED:
        return own
    so_far_s = index.end.seconds_since(own[-1].start)
    return [*own[:-1], replace(own[-1], ongoing=True, duration_s=so_far_s, bound="at_least")]


def _find_shutdown(index: CaseIndex, row: OutageRow) -> Finding | None:
    """Return the requested shutdown of a node for which a guest, or that node itself, was down."""
    if row.start is None or not row.planned:
        return None
    if row.kind == "guest":
        ends = index.look_up(key for stop in index.downtimes_of(row.subject).around(row.start) for key in stop.ended_by)
    else:
        ends = [end for end in index.dated_findings.around(row.start) if row.subject.partition(":")[2] in end.nodes]
    return next((end for end in ends if end.class_ == "planned_shutdown"), None)


def _complete_row(index: CaseIndex, row: OutageRow, match: TicketMatch, incident: str) -> OutageRow:
    return replace(row, incident=incident, name=index.name_of_guest(guest_behind(index, match.ticket)))


def _as_answer(
    index: CaseIndex, incident: AssessedIncident, matches: Sequence[TicketMatch], table: OutageTable
) -> AssessedIncident:
    """Return an incident that does not deny its tickets. A measured failure keeps everything else."""
    incident = replace(incident, tickets=matches, long_standing=False, is_news=True)
    if any(match.ticket.kind not in ("web", "service") for match in matches):
        incident = replace(incident, is_without_downtime=False)
    first = matches[0]
    if is_only_ticket(incident.view.head) or not incident.has_failed:
        return _as_own_outage(index, replace(incident, rows=table.rows_of(incident.id)), first)
    if incident.status is Status.RECOVERED and any(row.ongoing for match in matches for row in match.reported):
        incident = replace(incident, status=Status.UNKNOWN)
    # The ticket shows that a fault inside a running guest, such as a failed service, has made it unavailable.
    is_inside = all(row.kind == "guest" and row.effect == Effect.FAILING for row in first.measured)
    if incident.rating.level is ImpactLevel.NONE or (first.verdict is TicketVerdict.CONFIRMED and is_inside):
        return replace(incident, rating=_rate(index, first))
    return incident


def _as_own_outage(index: CaseIndex, incident: AssessedIncident, match: TicketMatch) -> AssessedIncident:
    """Return a requested stop or a mere report as an outage, with the times of its rows and what was done in it."""
    last = match.rows[-1]
    is_measured = match.verdict is TicketVerdict.CONFIRMED
    status = Status.UNKNOWN
    if is_measured and (last.ongoing or last.end):
        status = Status.ONGOING if last.ongoing else Status.RECOVERED
    category = IncidentCategory.OUTAGE if is_measured else IncidentCategory.WARNING
    incident = replace(incident, category=category, status=status, rating=_rate(index, match))
    if any(map(is_orderly_shutdown, incident.view.findings)):
        return incident  # Its steps are the shutdowns themselves, and it has the times of all that they stopped.
    totals = Totals(start=match.rows[0].start, end=last.end if status is Status.RECOVERED else None)
    return replace(incident, totals=totals, response=find_steps(index, incident.tickets))


def _rate(index: CaseIndex, match: TicketMatch) -> ImpactRating:
    """Rate the measured rows of a ticket like any outage of that length."""
    if not match.measured:
        return _NOT_MEASURED
    total = max(sum_by_subject(join_restarts(match.measured)), key=lambda total: total.seconds or 0)
    label = label_subject(match.ticket.subject, index.name_of_guest(guest_behind(index, match.ticket)))
    subject = start_with_label(label)
    state = "out of service" if total.last.kind == "guest" and total.last.effect == Effect.FAILING else "unavailable"
    if total.last.ongoing:
        level = ImpactLevel.CRITICAL if match.ticket.guest else ImpactLevel.MAJOR
        return ImpactRating(level, f"{subject} is {state} at the end of the logs.")
    is_long = bool(match.ticket.guest) and (total.seconds or 0) >= LONG_OUTAGE_S
    length = describe_length([total]) or "a time that was not determined"
    return ImpactRating(ImpactLevel.MAJOR if is_long else ImpactLevel.MINOR, f"{subject} was {state} for {length}.")
