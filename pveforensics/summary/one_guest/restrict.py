"""Restricts the first screen, the impact, the timeline and the steps of a case to the story of one guest."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.advice.adapt import give_advice
from pveforensics.advice.pacemaker import drop_proxmox_steps
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.downtime import row_of_outages
from pveforensics.incidents.downtime_rows import rows_of_planned_stops
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.guest_surroundings import find_story_findings
from pveforensics.incidents.guests_at_end import find_state_of_guest
from pveforensics.incidents.impact_level import rate_impact
from pveforensics.incidents.impact_rows import complete_row
from pveforensics.incidents.incident_view import IncidentView, choose_leading_incident, is_same_failure
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import (
    AdvisedStep,
    AtEnd,
    Case,
    Downtime,
    Finding,
    GuestAtEnd,
    GuestOutage,
    GuestState,
    GuestStory,
    ImpactRow,
    Incident,
    KeyFact,
    NodeAtEnd,
    NodeState,
    Status,
    StoryRow,
)
from pveforensics.summary.accepted_findings import describe_accepted
from pveforensics.summary.assemble import write_summary
from pveforensics.summary.cause import UNDETERMINED_REASON
from pveforensics.summary.clauses import as_sentence, title_of, write_clause
from pveforensics.summary.impact import describe_impact, describe_planned_downtime
from pveforensics.summary.one_guest.headline import GuestHeadline
from pveforensics.summary.one_guest.lookup import find_guest
from pveforensics.summary.one_guest.mentions import number_of, numbers_in_event
from pveforensics.summary.times import TimePhrases
from pveforensics.summary.without_failure import Opening
from pveforensics.timebase import Meaning
from pveforensics.wording import count_words, guest_label

_Assessments = Mapping[IncidentView, AssessedIncident]


def restrict_to_guest(advised: Case, unadvised: Case, given: str) -> Case:
    """Return the finished case `advised` with the summary of one guest in place of that of the whole cluster.

    `unadvised` is the same case before its remedies were adapted, from which the steps are chosen again. Raises
    UsageError unless `given` names exactly one guest.
    """
    guest = find_guest(advised, given)
    # The state at the end of the logs is otherwise known only for the guests of an incident.
    state = find_state_of_guest(CaseIndex(advised), guest)
    index = CaseIndex(replace(advised, at_end=replace(advised.at_end, guests=(state,))))
    outages = index.outages_of(guest)
    story = GuestStory(guest, index.record_of(guest).name, findings=find_story_findings(index, guest))
    writer = _StoryWriter(index, state, outages)
    narrow = writer.narrow_case(replace(advised, guest_story=story).counted_findings)
    narrow = replace(narrow, guest_story=story, steps=_steps_of_story(unadvised, narrow.findings, guest))
    written = write_summary(drop_proxmox_steps(narrow), writer.open)
    impact = writer.merge_impact(written.impact)
    facts = (_with_cause_outside_story(each, index, story) for each in written.summary.facts)
    rating = rate_impact(index, narrow.findings, writer.unplanned(impact), written.summary.status)
    if written.summary.status is Status.NO_FAILURE:
        rating = rating._replace(
            reason=describe_planned_downtime(rows_of_planned_stops(index, narrow.findings)) or rating.reason
        )
    summary = replace(
        written.summary,
        impact_level=rating.level,
        impact_reason=rating.reason,
        status=Status.ONGOING if state.state is GuestState.DOWN else written.summary.status,
        impact=writer.summarize_impact(impact),
        facts=(*facts, *describe_accepted(advised), _describe_scope(advised, story)),
    )
    detail = f"{written.at_end.detail} {_describe_omitted_nodes(advised, narrow)}".strip()
    return replace(
        advised,
        options=replace(advised.options, guest=guest),  # Unlike a name, the ID needs no redaction.
        guest_story=replace(story, down=writer.list_downtimes(impact)),
        summary=summary,
        at_end=replace(advised.at_end, statement=written.at_end.statement, detail=detail),
        impact=impact,
        downtimes=tuple(row for row in advised.downtimes if row.guest == guest),
        story=written.story,
        steps=written.steps,
    )


def _steps_of_story(case: Case, findings: Sequence[Finding], guest: str) -> tuple[AdvisedStep, ...]:
    """Return the steps that the story's findings ask for.

    All findings are consulted, because one outside the story may forbid a command. Other guests that are down are
    left out, so that no step starts them.
    """
    guests = tuple(each for each in case.at_end.guests if each.guest == guest or each.state is not GuestState.DOWN)
    _, steps = give_advice(case.findings, case.history, replace(case.at_end, guests=guests))
    ids = {each.id for each in findings}
    narrowed = (replace(step, findings=tuple(key for key in step.findings if key in ids)) for step in steps)
    return tuple(step for step in narrowed if step.findings)


def _with_cause_outside_story(fact: KeyFact, index: CaseIndex, story: GuestStory) -> KeyFact:
    """Return a key fact that does not call a reason undetermined if the case links one that the story leaves out.

    The story has no causes for a failure that left the guest running, such as a failed migration.
    """
    if fact.topic != "root_cause" or not fact.detail.endswith(UNDETERMINED_REASON):
        return fact
    links = (link for incident in index.case.incidents for link in incident.links)
    causes = [link.cause for link in links if link.effect in fact.findings and link.cause not in story.findings]
    if not causes:
        return fact
    pointer = f"It is linked to a finding outside this summary: {as_sentence(title_of(index.findings[causes[0]]))}"
    return replace(fact, detail=fact.detail.removesuffix(UNDETERMINED_REASON) + pointer)


def _describe_omitted_nodes(case: Case, narrow: Case) -> str:
    """Return why the status line names only some nodes, so that the others do not seem to be down, or nothing."""
    if not 0 < len(narrow.at_end.nodes) < len(case.at_end.nodes):
        return ""
    return "Nodes that are unrelated to this guest are not listed."


def _describe_scope(case: Case, story: GuestStory) -> KeyFact:
    """Return the key fact that keeps a reader from taking the story for the state of the cluster."""
    failures = (each for each in case.findings if is_failure(each) and not each.accepted)
    in_story = set(story.findings)
    others = [failure for failure in failures if failure.id not in in_story]
    answer = f"This summary covers only {guest_label(story.guest)}."
    if not others:
        return KeyFact("scope", answer)
    ongoing = len({failure.id for failure in others}.intersection(case.at_end.ongoing))
    count = count_words(len(others), "other failure") + (f" ({ongoing} ongoing)" if ongoing else "")
    return KeyFact("scope", answer, f"The full report lists {count} under “Other findings”.")


def _narrow_nodes(at_end: AtEnd, related: Collection[str]) -> tuple[NodeAtEnd, ...]:
    """Return the related nodes, or all nodes if all is well. Trouble elsewhere must not decide the guest's status."""
    if not at_end.ongoing and all(node.state is NodeState.ONLINE for node in at_end.nodes):
        return at_end.nodes
    return tuple(node for node in at_end.nodes if node.name in related)


def _narrow_incident(incident: Incident, ids: Collection[str], guest: str) -> Incident:
    """Return an incident with only these findings and this guest. It keeps its root, from which its id is made."""
    return replace(
        incident,
        findings=tuple(key for key in incident.findings if key in ids),
        links=tuple(link for link in incident.links if link.cause in ids and link.effect in ids),
        guests=tuple(hit for hit in incident.guests if hit.guest == guest),
    )


class _StoryWriter:
    """Works out what the summary says about one guest. `index` is that of the whole case."""

    def __init__(self, index: CaseIndex, state: GuestAtEnd, outages: Sequence[GuestOutage]) -> None:
        self._index = index
        self._state = state
        self._guest = state.guest
        self._record = index.record_of(state.guest)
        self._outages = outages
        self._rows = [complete_row(index, row_of_outages(index, [outage])) for outage in outages]
        self._recorded_rows = set(self._rows)
        node = self._find_node()
        self._node = "" if node == UNKNOWN_NODE else node

    def unplanned(self, rows: Sequence[ImpactRow]) -> list[ImpactRow]:
        """Return the impact rows without the downtimes that were requested."""
        planned = {row.start for row, outage in zip(self._rows, self._outages, strict=True) if outage.planned}
        return [row for row in rows if row.start is None or row.start not in planned]

    def _find_node(self) -> str:
        """Return the node on which the guest was last seen or is configured, or an empty string."""
        last_seen = self._state.node or self._record.last_node
        return last_seen or self._source_of_failed_migration() or self._only_node_that_names_guest()

    def _source_of_failed_migration(self) -> str:
        """Return the node that the guest failed to leave. The target names the guest too, but never took it over."""
        failed = (each.fields for each in self._index.case.history.intervals if each.state == "failed")
        sources = {each.get("from_node", "") for each in failed if each.get("guest") == self._guest} - {""}
        return sources.pop() if len(sources) == 1 else ""

    def _only_node_that_names_guest(self) -> str:
        """Return the one node whose messages name the guest. The HA manager names the guests of every node."""
        events = (each for each in self._index.case.events if each.program != "pve-ha-crm")
        nodes = {each.node for each in events if number_of(self._guest) in numbers_in_event(each)}
        return nodes.pop() if len(nodes) == 1 and nodes <= self._index.nodes.keys() else ""

    def narrow_case(self, findings: tuple[Finding, ...]) -> Case:
        """Return the case as if the bundle showed only this guest, its findings and their nodes."""
        case = self._index.case
        ids = {each.id for each in findings}
        nodes = {self._node}.union(*(each.nodes for each in findings if is_failure(each)))
        at_end = replace(
            case.at_end,
            ongoing=tuple(key for key in case.at_end.ongoing if key in ids),
            nodes=_narrow_nodes(case.at_end, nodes),
        )
        incidents = (_narrow_incident(each, ids, self._guest) for each in case.incidents)
        changes = tuple(each for each in case.history.changes if each.guest in ("", self._guest))
        return replace(
            case,
            findings=findings,
            incidents=tuple(each for each in incidents if each.findings),
            at_end=at_end,
            history=replace(case.history, changes=changes),
        )

    def open(self, index: CaseIndex, times: TimePhrases, incidents: Sequence[AssessedIncident]) -> Opening:
        """Return the opening about the guest, with its migrations in the timeline."""
        opening = self._choose_opening(index, times, {incident.view: incident for incident in incidents})
        incident = opening.incident.id if opening.incident else ""
        return replace(opening, story=(*opening.story, *self._migration_rows(incident)))

    def _migration_rows(self, incident: str) -> Iterator[StoryRow]:
        for stay in self._record.migrations:
            node, source = stay.fields["node"], stay.fields["came_from"]
            if stay.start is not None and (lines := self._index.lines_at(stay.start, stay.evidence)):
                text = f"{guest_label(self._guest)} was migrated{f' from {source}' if source else ''} to {node}."
                yield StoryRow(stay.start, incident, "", text, (node,), (self._guest,), evidence=lines[:1])

    def _choose_opening(self, index: CaseIndex, times: TimePhrases, assessments: _Assessments) -> Opening:
        """Return the opening: an unplanned downtime, or else another effect, a planned stop, or no downtime."""
        headline = GuestHeadline(self._index, times, self._state, self._node)
        affected = [view for view, each in assessments.items() if any(map(_has_known_effect, each.impact))]
        has_unplanned = any(not each.planned for each in self._outages)
        if not has_unplanned and (view := choose_leading_incident(affected)):
            return Opening(
                headline.about_effect(assessments[view].impact[0], view), assessments[view].status, assessments[view]
            )
        if self._outages:
            return self._open_with_downtime(index, headline, assessments)
        stopping = {view: _failures_that_may_stop(view, headline) for view in assessments}
        if view := choose_leading_incident([view for view in assessments if stopping[view]]):
            return Opening(headline.without_downtime(stopping[view]), assessments[view].status, assessments[view])
        if view := choose_leading_incident(list(assessments)):
            # The recovery of a node says nothing about a guest that may have gone down with it.
            is_in_doubt = assessments[view].status is Status.RECOVERED and bool(headline.end_of_node())
            status = Status.UNKNOWN if is_in_doubt else assessments[view].status
            return Opening(headline.without_downtime(view.group), status, assessments[view])
        status = Status.UNKNOWN if headline.doubt() else Status.NO_FAILURE
        return Opening(headline.without_downtime(()), status, findings=index.case.findings)

    def _open_with_downtime(self, index: CaseIndex, headline: GuestHeadline, assessments: _Assessments) -> Opening:
        """Lead with the last unplanned downtime, or else the last one that may be unplanned, or else the last stop."""
        ranks = {False: 0, None: 1, True: 2}
        pairs = list(zip(self._outages, self._rows, strict=True))
        main, row = min(reversed(pairs), key=lambda pair: ranks[pair[0].planned])
        sentence = headline.about_downtime(main, row, self._outages)
        view = None if main.planned else _view_of_outage(main, assessments)
        view = view or _view_of_obstacle(main, assessments)
        if view is not None:
            # The end of the failure does not show that the guest is back.
            is_missing = main.interval.end is None and self._state.state is not GuestState.RUNNING
            is_in_doubt = is_missing and assessments[view].status is not Status.ONGOING
            status = Status.UNKNOWN if is_in_doubt else assessments[view].status
            return Opening(sentence, status, assessments[view], story=tuple(self._rows_of_delays(main, view)))
        in_incidents = {finding.id for view in assessments for finding in view.findings}
        loose = [each for each in index.case.findings if each.id not in in_incidents]
        rows = tuple(each for outage in self._outages for each in self._timeline_rows(outage))
        return Opening(sentence, _status_without_incident(main, row), findings=loose, story=rows)

    def _rows_of_delays(self, outage: GuestOutage, view: IncidentView) -> Iterator[StoryRow]:
        """Yield a row in the timeline of an incident for each failure outside it that can have delayed the restart."""
        for obstacle in self._index.look_up(outage.prolonged_by):
            is_delay = obstacle not in view.findings
            if is_delay and obstacle.start and (lines := self._index.lines_at(obstacle.start, obstacle.evidence)):
                text = as_sentence(write_clause([obstacle], "past", 0) or title_of(obstacle))
                yield StoryRow(obstacle.start, view.incident.id, "", text, obstacle.nodes, evidence=lines[:1])

    def _timeline_rows(self, outage: GuestOutage) -> Iterator[StoryRow]:
        """Yield the rows for the edges of a downtime, as far as a line shows the guest itself stopping or starting."""
        hit, fields = outage, outage.interval.fields
        edges = []
        is_exact = hit.down_from is not None and hit.down_from.meaning is Meaning.ITSELF
        if is_exact and fields.get("state") != "node":
            edges.append((hit.down_from, "was stopped on request" if hit.planned else "went down", hit.node_before))
        if fields.get("end_basis") == "start_logged":
            edges.append((hit.down_to, "was started", hit.node_after))
        for at, verb, node in edges:
            if at is not None and (lines := self._index.lines_at(at, outage.interval.evidence)):
                text = f"{guest_label(self._guest)} {verb}{f' on {node}' if node else ''}."
                yield StoryRow(at, "", "", text, (node,) if node else (), (self._guest,), evidence=lines[:1])

    def merge_impact(self, of_incidents: Sequence[ImpactRow]) -> tuple[ImpactRow, ...]:
        """Return a row for each downtime, and the rows for other effects. Those without a time come last."""
        covered = {row.incident for row in self._rows}
        others = [row for row in of_incidents if row.incident not in covered or row.effect not in ("down", "unknown")]
        rows = [*self._rows, *others]
        return tuple(sorted(rows, key=lambda row: (row.start is None, row.start.us if row.start else 0)))

    def list_downtimes(self, rows: Sequence[ImpactRow]) -> tuple[Downtime, ...]:
        """Return the downtimes in order of time, including those that only a finding shows, such as a failed start."""
        downs = [Downtime(each.down_from, each.down_to, each.planned) for each in self._outages]
        others = (row for row in rows if row.effect == "down" and row not in self._recorded_rows)
        downs += (Downtime(row.start, row.end, planned=False) for row in others)
        return tuple(sorted(downs, key=lambda each: moment.us if (moment := each.start or each.end) else 0))

    def summarize_impact(self, rows: Sequence[ImpactRow]) -> str:
        """Return the impact in a sentence for each kind of effect. Several downtimes are counted."""
        others = (row for row in rows if row not in self._recorded_rows)
        sentences = [sentence for row in others for sentence in describe_impact([row])]
        if len(self._rows) > 1:
            sentences.insert(0, f"{guest_label(self._guest)} was down {len(self._rows)} times.")
        else:
            sentences[:0] = describe_impact(self._rows)
        if rows and not sentences:
            return f"The effect on {guest_label(self._guest)} is unknown."
        return " ".join(dict.fromkeys(sentences))


def _has_known_effect(row: ImpactRow) -> bool:
    """Return whether a row says what happened to the guest. A second instance does, whatever it did to the disks."""
    return row.effect != "unknown" or row.restart == "doubled"


def _failures_that_may_stop(view: IncidentView, headline: GuestHeadline) -> list[Finding]:
    """Return the failures of one kind in an incident that leave it open whether the guest was down, the main kind first."""
    failures = [finding for finding in (view.head, *view.findings) if is_failure(finding)]
    first = next(filter(headline.may_have_stopped_guest, failures), None)
    return [finding for finding in view.findings if is_same_failure(first, finding)] if first else []


def _view_of_outage(outage: GuestOutage, assessments: _Assessments) -> IncidentView | None:
    return next((view for view in assessments if view.incident.id == outage.incident), None)


def _view_of_obstacle(outage: GuestOutage, assessments: _Assessments) -> IncidentView | None:
    """Return the incident that can have kept a guest from starting again, preferably an ongoing one."""
    ongoing = (view for view, assessment in assessments.items() if assessment.status is Status.ONGOING)
    lasting = (view for view in ongoing if any(finding.id in outage.obstacles for finding in view.findings))
    past = (view for view in assessments if any(finding.id in outage.prolonged_by for finding in view.findings))
    return next(lasting, None) or next(past, None)


def _status_without_incident(outage: GuestOutage, row: ImpactRow) -> Status:
    """Return the status of a downtime that no failure explains."""
    if outage.planned:
        return Status.NO_FAILURE
    return Status.UNKNOWN if row.end is None else Status.RECOVERED
