"""Chooses what the report about one guest leads with: a downtime, another effect, or that the logs show neither."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.state_lines import prove_row
from pveforensics.incidents.failures import is_failure, is_problem, lines_of
from pveforensics.incidents.impact.downtime_rows import row_of_outage
from pveforensics.incidents.impact.impact_rows import select_other_effects
from pveforensics.incidents.incident_view import IncidentView, is_same_failure
from pveforensics.incidents.one_guest.traces import find_node_of_guest
from pveforensics.incidents.outage_rows import row_of_guest
from pveforensics.incidents.rank import first_ranked
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import NEAR_US, distance_to_outage_us, distance_us, find_incident_at
from pveforensics.model import Finding, GuestAtEnd, GuestOutage, GuestState, ImpactRow, Status, StoryRow
from pveforensics.model.outages import Aspect
from pveforensics.model.wording import guest_label
from pveforensics.summary.citations import with_lines
from pveforensics.summary.clauses import as_sentence, describe
from pveforensics.summary.incident_lines import lines_of_guests
from pveforensics.summary.one_guest.headline import GuestHeadline, name_requester
from pveforensics.summary.opening import Opening
from pveforensics.summary.times import TimePhrases
from pveforensics.timebase import FOREVER_US, Meaning, parse_moment


class GuestOpener:
    """Writes the opening about one guest. `index` is that of the whole case, and `scope` has the guest's findings."""

    def __init__(self, index: CaseIndex, state: GuestAtEnd, scope: Sequence[Finding]) -> None:
        self._index = index
        self._state = state
        self._scope = scope
        self._guest = state.guest
        self._record = index.record_of(state.guest)
        self._outages = index.outages_of(state.guest)
        self._asked_at = parse_moment(index.case.options.at) if index.case.options.at else None
        self.node = find_node_of_guest(index, state)
        self._headline = GuestHeadline(index, TimePhrases(index.clock, index.start, index.end), state, self.node)

    def open(self, incidents: Sequence[AssessedIncident]) -> tuple[Opening, str]:
        """Return the opening, and a sentence on how its downtime relates to the time of `--at`, if there are both."""
        opening, selection = self._open_with_nearest(incidents)
        if self._asked_at is None or not self.has_found_nothing(incidents):
            return opening, selection
        outage = self._choose_outage() if selection else None
        headline = self._headline.nothing_near(self._asked_at, outage, opening.incident)
        return replace(opening, headline=headline), selection

    def _open_with_nearest(self, incidents: Sequence[AssessedIncident]) -> tuple[Opening, str]:
        outage = self._choose_outage()
        rows = [row for incident in incidents for row in incident.impact]
        effects = select_other_effects(self._index, self._outages, rows)
        with_effect = {row.incident for row in effects if row.has_known_effect}
        affected = self._choose([incident for incident in incidents if incident.id in with_effect])
        selection = ""
        if affected is not None and (outage is None or self._outranks(affected, outage)):
            sentence = self._headline.about_effect(affected.impact[0], affected, self._own_failures(affected))
            lines = (*lines_of_guests(affected, [self._guest]), *lines_of(self._own_failures(affected)))
            opening = Opening(with_lines(sentence, lines), affected.status, affected)
        elif outage is not None and not self._is_superseded(outage, incidents):
            opening = self._open_with_downtime(outage, incidents)
            selection = self._describe_selection(outage)
        else:
            opening = self._open_without_downtime(incidents)
        migrations = self._migration_rows(opening.incident.id if opening.incident else "")
        return replace(opening, timeline=(*opening.timeline, *migrations)), selection

    def has_found_nothing(self, incidents: Sequence[AssessedIncident]) -> bool:
        """Return whether the guest has neither a downtime nor an incident close to the time of `--at`."""
        moment = self._asked_at
        if moment is None:
            return False
        distances_us = [distance_to_outage_us(outage, moment) for outage in self._outages]
        dated = (incident for incident in incidents if incident.has_happened)
        # An incident that is near without a downtime does not lead if the guest has one at any other time.
        relevant = (each for each in dated if not self._outages or any(row.has_known_effect for row in each.impact))
        distances_us += (distance_us(incident, moment) for incident in relevant)
        return min(distances_us, default=FOREVER_US) > NEAR_US

    def _choose(self, incidents: Sequence[AssessedIncident]) -> AssessedIncident | None:
        requested = find_incident_at(incidents, self._asked_at) if self._asked_at else None
        return requested or first_ranked(incidents)

    def _choose_outage(self) -> GuestOutage | None:
        """Return the outage that was asked for, or else the current one, the last unplanned one, or the last stop."""
        newest_first = self._outages[::-1]
        if moment := self._asked_at:
            return min(newest_first, key=lambda outage: distance_to_outage_us(outage, moment), default=None)
        if newest_first and newest_first[0].down_to is None and self._state.state is not GuestState.RUNNING:
            return newest_first[0]
        return min(newest_first, key=lambda outage: (False, None, True).index(outage.planned), default=None)

    def _outranks(self, effect: AssessedIncident, outage: GuestOutage) -> bool:
        """Return whether an incident in which the guest hung or lost data leads instead of its outage."""
        if self._asked_at:
            return distance_us(effect, self._asked_at) < distance_to_outage_us(outage, self._asked_at)
        if outage.down_to is None:
            return bool(outage.planned) and (bool(effect.ongoing) or effect.id == outage.incident)
        return bool(outage.planned) or effect.start_us > outage.down_to.us

    def _is_superseded(self, outage: GuestOutage, incidents: Sequence[AssessedIncident]) -> bool:
        """Return whether a downtime that is not known to be a failure was over before something failed."""
        if self._asked_at or outage.planned is False or outage.down_to is None:
            return False
        return any(incident.has_failed and incident.start_us > outage.down_to.us for incident in incidents)

    def _describe_selection(self, outage: GuestOutage) -> str:
        if self._asked_at is None:
            return ""
        is_in_progress = distance_to_outage_us(outage, self._asked_at) == 0
        relation = "that was in progress at" if is_in_progress else "nearest to"
        return f"This report is about the downtime {relation} {self._asked_at.utc_words()}."

    def _own_failures(self, incident: AssessedIncident) -> Sequence[Finding]:
        """Return the main failure of an incident, or its problem that concerns this guest if the main one does not."""
        view = incident.view
        in_scope = {finding.id for finding in self._scope}
        main = [failure for failure in view.group if failure.id in in_scope]
        return main or [problem for problem in view.problems if problem.id in in_scope][-1:] or view.group

    def _open_without_downtime(self, incidents: Sequence[AssessedIncident]) -> Opening:
        headline = self._headline
        stopping = {incident.id: _failures_that_may_stop(incident.view, headline) for incident in incidents}
        if lead := self._choose([incident for incident in incidents if stopping[incident.id]]):
            failures = stopping[lead.id]
            is_inside = all(failure.breaks(Aspect.GUEST_SERVICE) for failure in failures)
            if is_inside:
                return Opening(with_lines(headline.about_services(failures), lines_of(failures)), lead.status, lead)
            return Opening(headline.without_downtime(failures), lead.status, lead)
        if lead := self._choose([incident for incident in incidents if is_problem(incident.view.head)]):
            # The recovery of a node says nothing about a guest that may have gone down with it.
            is_in_doubt = lead.status is Status.RECOVERED and bool(headline.end_of_node())
            status = Status.UNKNOWN if is_in_doubt else lead.status
            return Opening(headline.without_downtime(self._own_failures(lead)), status, lead)
        status = Status.UNKNOWN if headline.doubt() else Status.NO_FAILURE
        return Opening(headline.without_downtime(()), status, findings=self._scope)

    def _open_with_downtime(self, main: GuestOutage, incidents: Sequence[AssessedIncident]) -> Opening:
        row = row_of_outage(self._index, main)
        lead = _incident_behind(main, incidents)
        sentence = self._headline.about_downtime(main, row, self._outages, lead)
        sentence = with_lines(sentence, prove_row(self._index, row_of_guest(self._index, row, {})))
        if lead:
            # The end of the failure does not show that the guest is back.
            is_missing = main.down_to is None and self._state.state is not GuestState.RUNNING
            is_in_doubt = is_missing and lead.status is Status.RECOVERED
            status = Status.UNKNOWN if is_in_doubt else lead.status
            return Opening(sentence, status, lead, timeline=tuple(self._rows_of_delays(main, lead.view)))
        in_incidents = {finding.id for incident in incidents for finding in incident.view.findings}
        loose = [finding for finding in self._scope if finding.id not in in_incidents]
        rows = tuple(edge for outage in self._outages for edge in self._timeline_rows(outage))
        return Opening(sentence, _status_without_incident(main, row), findings=loose, timeline=rows)

    def _migration_rows(self, incident: str) -> Iterator[StoryRow]:
        for stay in self._record.migrations:
            node, source = stay.fields["node"], stay.fields["came_from"]
            if stay.start is not None and (lines := self._index.lines_at(stay.start, stay.evidence)):
                text = f"{guest_label(self._guest)} was migrated{f' from {source}' if source else ''} to {node}."
                yield StoryRow(stay.start, incident, "", text, (node,), (self._guest,), evidence=lines[:1])

    def _rows_of_delays(self, outage: GuestOutage, view: IncidentView) -> Iterator[StoryRow]:
        """Yield a row in the timeline of an incident for each failure outside it that can have delayed the restart."""
        for obstacle in self._index.look_up(outage.prolonged_by):
            is_delay = obstacle not in view.findings
            if is_delay and obstacle.start and (lines := self._index.lines_at(obstacle.start, obstacle.evidence)):
                text = as_sentence(describe([obstacle], self._index))
                yield StoryRow(obstacle.start, view.incident.id, "", text, obstacle.nodes, evidence=lines[:1])

    def _timeline_rows(self, outage: GuestOutage) -> Iterator[StoryRow]:
        """Yield the rows for the edges of a downtime, as far as a line shows the guest itself stopping or starting."""
        edges = []
        is_exact = outage.down_from is not None and outage.down_from.meaning is Meaning.ITSELF
        if is_exact and outage.state != "node":
            stop = f"was stopped {name_requester(outage)}" if outage.planned else "went down"
            edges.append((outage.down_from, stop, outage.node_before))
        if outage.interval.fields.get("end_basis") == "start_logged":
            edges.append((outage.down_to, "was started", outage.node_after))
        for at, verb, node in edges:
            if at is not None and (lines := self._index.lines_at(at, outage.interval.evidence)):
                text = f"{guest_label(self._guest)} {verb}{f' on {node}' if node else ''}."
                yield StoryRow(at, "", "", text, (node,) if node else (), (self._guest,), evidence=lines[:1])


def _failures_that_may_stop(view: IncidentView, headline: GuestHeadline) -> list[Finding]:
    """Return the failures of one kind in an incident that leave it open whether the guest was down, the main kind first."""
    failures = [finding for finding in (view.head, *view.findings) if is_failure(finding)]
    first = next(filter(headline.may_have_stopped_guest, failures), None)
    return [finding for finding in view.findings if is_same_failure(first, finding)] if first else []


def _status_without_incident(outage: GuestOutage, row: ImpactRow) -> Status:
    """Return the status of a downtime that no failure explains."""
    if outage.planned:
        return Status.NO_FAILURE
    return Status.UNKNOWN if row.end is None else Status.RECOVERED


def _incident_behind(outage: GuestOutage, incidents: Sequence[AssessedIncident]) -> AssessedIncident | None:
    """Return the incident that caused an outage, or else one that can have kept the guest from starting again."""
    lasting = [
        incident for incident in incidents if any(failure.id in outage.obstacles for failure in incident.ongoing)
    ]
    past = [
        incident for incident in incidents if not set(outage.prolonged_by).isdisjoint(incident.view.incident.findings)
    ]
    if outage.planned:
        owners = [stop for stop in incidents if stop.is_requested_stop and stop.view.look_up(outage.ended_by)]
    else:
        owners = [incident for incident in incidents if outage in incident.guests]
    return first_ranked(owners or lasting or past)
