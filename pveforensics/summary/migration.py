"""Brings the JSON report of an earlier release up to date, by deriving its summary from what it holds."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial

from msgspec.structs import replace

from pveforensics.advice.purposes import assign_purposes
from pveforensics.case import schema
from pveforensics.case.document import replace_downtimes, replace_outages, replace_periods, replace_summary
from pveforensics.case.incident_lookup import has_only_findings
from pveforensics.case.restore import restore_case, restore_summary
from pveforensics.common.grouping import group_by_key
from pveforensics.errors import UsageError
from pveforensics.findings.older_rules import derive_missing_keys
from pveforensics.history.endings import ending_of_state
from pveforensics.history.nodes.last_period import add_last_periods
from pveforensics.history.nodes.node_periods import join_periods
from pveforensics.incidents.assess import assess_incident
from pveforensics.incidents.at_end import add_state_at_end
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.downtime_rows import list_stored_downtimes
from pveforensics.incidents.impact.guest_outages import restore_outages
from pveforensics.incidents.impact.impact_level import ImpactRating, rate_impact
from pveforensics.incidents.incident_view import view_incidents
from pveforensics.incidents.notable import view_equals
from pveforensics.incidents.outage_rows import OutageTable, list_outages, tabulate_outages
from pveforensics.incidents.rank import rank_incidents
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.start_times import mark_stored_starts
from pveforensics.model import (
    AdvisedStep,
    Boot,
    BootManner,
    Case,
    ClosedBy,
    Course,
    Ending,
    Event,
    Finding,
    Headline,
    IncidentCategory,
    Interval,
    NodeInfo,
    NodePeriod,
    NodeState,
    PeriodBasis,
    Purpose,
    Remedy,
    Status,
)
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.assemble import add_summary, choose_opening, write_first_screen
from pveforensics.summary.gaps import add_gaps
from pveforensics.summary.incident_summary import summarize_incident
from pveforensics.summary.other_problems import list_other_problems
from pveforensics.summary.overview import add_overview
from pveforensics.summary.stories.teller import Storyteller
from pveforensics.summary.times import TimePhrases
from pveforensics.timebase import SECOND, Instant, Meaning

_FIRST_RELEASE_HEADLINES = {
    "self-fence": Headline(says="was reset by its watchdog (fenced)", many="were reset by their watchdogs (fenced)"),
    "lost-quorum": Headline(says="lost quorum"),
}
"""The first release had no headlines. These two findings were in nearly every report; others use their titles."""

_NODE_STATES = {"lost-quorum": "no_quorum", "start-without-quorum": "no_quorum", "corosync-crashed": "cluster_stopped"}
"""The `node_state` that the headlines of these rules have today."""

_MEANING_OF_BASIS = {"ha_state": Meaning.DETECTED, "node_end": Meaning.LAST_LINE}

_EXAMPLE_ADDRESS = re.compile(r"\b(?:192\.0\.2|198\.51\.100|203\.0\.113)\.\d")
_IMPERATIVES = ("Look ", "See ", "Check ", "Compare ", "Ask ", "Run ")
_DECISIONS = ("headline", "cause", "category", "rank")
_DESCRIPTIONS = ("impact_level", "impact_reason", "chart_label", "narrative")


def complete_document(document: schema.Document) -> schema.Document:
    """Return the report with the parts of its summary and the periods of its nodes that it lacks."""
    has_periods = any(node.periods for node in document.nodes)
    has_impact_levels = bool(document.summary.headline and document.summary.impact_level)
    is_current = has_impact_levels and all(incident.rank for incident in document.summary.incidents)
    if is_current and has_periods:
        return document
    case = restore_case(document)
    intervals = _mark_stopped_observers([_mark_downtime(interval) for interval in case.history.intervals])
    if not has_periods:
        case = replace(case, nodes=add_periods(case.nodes, intervals, case.events))
        document = replace_periods(document, case)
    if is_current:
        return document
    if document.summary.headline:
        case = restore_summary(case if has_impact_levels else _mark_starts(case), document)
        return replace_summary(document, extend_summary(restore_outages(case), has_impact_levels=has_impact_levels))
    return replace_summary(document, _derive_summary(document, case, intervals))


def lead_with_time(document: schema.Document, at: str) -> schema.Document:
    """Return a stored report with the incident at a time (RFC 3339) as its subject. Its incidents stay as they are."""
    if document.guest_story is not None:
        raise UsageError("This report covers only one guest. Analyze the bundle again with --guest and --at.")
    if has_only_findings(document.summary):
        return document
    document = complete_document(document)
    case = restore_summary(restore_case(document), document)
    case = replace(restore_outages(case), options=replace(case.options, at=at))
    index = CaseIndex(without_accepted(case))
    # The report does not hold what a user's rule declares under `impact`, so its ratings cannot be derived again.
    ratings = {
        stored.incident: ImpactRating(stored.impact_level, stored.impact_reason) for stored in case.summary.incidents
    }
    known = {stored.incident for stored in case.summary.incidents if stored.long_standing}
    incidents = [
        replace(each, rating=ratings[each.id], long_standing=each.id in known)
        for each in assess_stored_incidents(index)
    ]
    opening = choose_opening(index, TimePhrases(index.clock, index.start, index.end), incidents)
    if opening.incident is not None:
        case = _with_narrative(case, index, opening.incident)
    generator = replace(document.generator, options={**document.generator.options, "at": at})
    return replace_summary(replace(document, generator=generator), write_first_screen(case, index, incidents, opening))


def _with_narrative(case: Case, index: CaseIndex, lead: AssessedIncident) -> Case:
    """Return the case with a narrative for its new subject. One of many past warnings is stored without any."""
    entries = list(case.summary.incidents)
    for position, entry in enumerate(entries):
        if entry.incident == lead.id and not entry.narrative:
            times = TimePhrases(index.clock, index.start, index.end)
            derived = summarize_incident(index, lead, times, partial(Storyteller().write_narrative, index, lead))
            entries[position] = replace(entry, narrative=derived.narrative)
    return replace(case, summary=replace(case.summary, incidents=tuple(entries)))


def complete_downtimes(document: schema.Document) -> schema.Document:
    """Return a report that has its summary with the downtimes too. Only their table needs them."""
    if document.downtimes is not None:
        return document
    case = restore_summary(restore_case(document), document)
    intervals = tuple(map(_mark_downtime, case.history.intervals))
    case = restore_outages(replace(case, history=replace(case.history, intervals=intervals)))
    focus = document.guest_story
    rows = tuple(row for row in list_stored_downtimes(CaseIndex(case)) if focus is None or row.guest == focus.guest)
    return replace_downtimes(document, replace(case, downtimes=rows))


def complete_outages(document: schema.Document) -> schema.Document:
    """Return a report that has its summary with its outages too, as far as its stored states show them."""
    if document.outages is not None:
        return document
    case = restore_summary(restore_case(complete_downtimes(document)), document)
    index = CaseIndex(case)
    owners = {key: incident.id for incident in case.incidents for key in incident.findings}
    return replace_outages(document, replace(case, outages=list_outages(index, case.downtimes, owners)))


def _derive_summary(document: schema.Document, case: Case, intervals: Sequence[Interval]) -> Case:
    """Return the restored case of a report that has no summary at all with a new one."""
    with_course = {finding.id for finding in document.findings if finding.course}
    findings = tuple(each if each.id in with_course else _upgrade_finding(each, case) for each in case.findings)
    history = replace(case.history, intervals=(*intervals, *_running_guests(intervals)))
    case = replace(case, findings=findings, history=history, steps=case.steps or _steps_of_first_release(findings))
    return add_summary(add_state_at_end(restore_outages(_mark_starts(case))))


def _mark_starts(case: Case) -> Case:
    """Return a restored case with the meaning of each finding's start, which earlier releases did not store."""
    findings = tuple(_mark_last_line(finding, case.history.boots) for finding in case.findings)
    return mark_stored_starts(replace(case, findings=findings))


def add_periods(
    nodes: Sequence[NodeInfo], intervals: Sequence[Interval], events: Sequence[Event]
) -> tuple[NodeInfo, ...]:
    """Return the nodes with their periods. A report lacks the last line of a log, so the last event stands for it."""
    dated = [(event.at.us, event) for event in events if event.at and event.evidence]
    last_lines = {event.node: event.evidence[0] for _, event in sorted(dated, key=lambda pair: pair[0])}
    with_lines = (replace(node, last_line=node.last_line or last_lines.get(node.name)) for node in nodes)
    return add_last_periods([_with_logged_periods(node, intervals) for node in with_lines], intervals, events)


def _with_logged_periods(node: NodeInfo, intervals: Sequence[Interval]) -> NodeInfo:
    """Return a node with the periods that its boots, its logs and the stored intervals imply."""
    layers = [period for period in _layers_of_node(node, intervals) if period.start is not None]
    edges = sorted({edge for period in layers for edge in (period.start, period.end) if edge is not None})
    return replace(node, periods=join_periods((edge, _top_layer(layers, edge)) for edge in edges))


def _top_layer(layers: Sequence[NodePeriod], at: Instant) -> NodePeriod | None:
    """Return the last of the periods that include a time, without its edges."""
    for period in reversed(layers):
        if period.start is not None and period.start.us <= at.us and (period.end is None or at.us < period.end.us):
            return replace(period, start=None, end=None)
    return None


def _layers_of_node(node: NodeInfo, intervals: Sequence[Interval]) -> Iterator[NodePeriod]:
    """Yield overlapping periods of a node. A later one outranks an earlier one, so its own log follows its peers."""
    subjects = (f"node:{node.name}", f"service:corosync@{node.name}")
    by_state = group_by_key((interval.state, interval) for interval in intervals if interval.subject in subjects)
    # An isolated node sees all others vanish, which says nothing about them.
    for loss in (loss for loss in by_state["unreachable"] if loss.fields.get("side") != "inquorate"):
        absence = NodePeriod(NodeState.UNKNOWN, loss.start, loss.end, loss.start, PeriodBasis.PEERS, absent=True)
        yield replace(absence, planned=loss.fields.get("manner") == "clean", evidence=loss.evidence[:1])
        if loss.fields.get("closed_by", ClosedBy.JOINED) == ClosedBy.JOINED:
            yield NodePeriod(NodeState.ONLINE, loss.end, _end_of_watch(loss, intervals), loss.end, PeriodBasis.PEERS)
    for first, last_line in node.coverage:
        last = Instant(last_line.us + 1)  # A state still holds at its last line.
        yield NodePeriod(NodeState.ONLINE, first, last)
        for name, state in (("down", NodeState.CLUSTER_STOPPED), ("inquorate", NodeState.NO_QUORUM)):
            for interval in by_state[name]:
                start, end = max(interval.start or first, first), min(interval.end or last, last)
                yield NodePeriod(state, start, end, interval.start, evidence=interval.evidence[:3])
    yield from _gaps_after_boots(node, by_state["ended"])


def _gaps_after_boots(node: NodeInfo, ends: Sequence[Interval]) -> Iterator[NodePeriod]:
    """Yield the period after each boot that has ended. Its state is unknown unless the manner of that end is certain."""
    has_only_stopped_services = any(end.fields.get("outcome") == "services_stopped" for end in ends)
    for boot in (boot for boot in node.boots if boot.has_ended):
        gap = NodePeriod(NodeState.UNKNOWN, boot.end, boot.next_start, boot.end)
        if boot.manner == BootManner.CLEAN and (boot.next_start or not has_only_stopped_services):
            gap = replace(gap, state=NodeState.SHUT_DOWN, planned=True, evidence=boot.evidence[::-1][:3])
        elif boot.manner == BootManner.UNCLEAN:
            gap = replace(gap, state=NodeState.DOWN, evidence=boot.evidence[:3])
        yield gap


def _end_of_watch(loss: Interval, intervals: Sequence[Interval]) -> Instant | None:
    """Return until when the peers that saw a node rejoin kept running corosync, and so would have logged a new loss."""
    peers = loss.fields.get("seen_by", "").split()
    last_runs = {run.subject: run for run in intervals if run.state == "running"}
    ends = []
    for peer in peers:
        run = last_runs.get(f"service:corosync@{peer}")
        if run is None or run.end is None:
            return None
        ends.append(run.end)
    return max(ends, default=loss.end)


def _upgrade_finding(finding: Finding, case: Case) -> Finding:
    """Return a finding of an earlier release with the headline, proof, course and ending that it lacks."""
    headline = finding.headline
    if not headline.says:
        headline = _FIRST_RELEASE_HEADLINES.get(finding.rule, headline)
    headline = replace(headline, node_state=_NODE_STATES.get(finding.rule, ""))
    if headline.subject:
        headline = replace(headline, about="thing")
    # Earlier releases stored only the name of a known bug, whereas it is now a full sentence.
    if headline.known:
        headline = replace(headline, known=f"This is {headline.known}.")
    upgraded = derive_missing_keys(replace(finding, headline=headline, proof=finding.evidence[:3]))
    ending = _find_ending(finding, case.history.intervals)
    # Only a tracked state has a duration. Any other finding with an end is a series of events.
    is_event = ending is Ending.LAST_MESSAGE and upgraded.course is Course.OUTAGE
    return replace(upgraded, ending=ending, course=Course.EVENT if is_event else upgraded.course)


def _find_ending(finding: Finding, intervals: Sequence[Interval]) -> Ending:
    """Return the ending of the state that a finding was made from, which is the one with its end and its lines."""
    if finding.end is None:
        return Ending.OPEN
    for interval in intervals:
        if interval.end == finding.end and not set(interval.evidence).isdisjoint(finding.evidence):
            closed_by = interval.fields.get("closed_by", "")
            has_length = interval.start != interval.end
            return ending_of_state(interval.subject, interval.state, closed_by, has_length=has_length)
    return Ending.LAST_MESSAGE


def _mark_last_line(finding: Finding, boots: Sequence[Boot]) -> Finding:
    """Return a finding that spans the gap between two boots with its start marked as the last line before that gap."""
    if finding.start is None or finding.end is None or finding.start.meaning is not Meaning.ITSELF:
        return finding
    unclean = (boot for boot in boots if boot.node in finding.nodes and boot.manner != BootManner.CLEAN)
    if any((boot.end, boot.next_start) == (finding.start, finding.end) for boot in unclean):
        return replace(finding, start=finding.start.meant_as(Meaning.LAST_LINE))
    return finding


def _mark_downtime(interval: Interval) -> Interval:
    """Return a guest's downtime with the meaning of its start, which a stored report has in the field `start_basis`."""
    meaning = _MEANING_OF_BASIS.get(interval.fields.get("start_basis", ""))
    if interval.start is None or meaning is None:
        return interval
    return replace(interval, start=interval.start.meant_as(meaning))


def _mark_stopped_observers(intervals: Sequence[Interval]) -> list[Interval]:
    """Return the intervals, with `closed_by: stopped` on each loss of a node that ended as a corosync stopped.

    Such a loss ended only because its observer was gone. Earlier releases wrote it like a rejoin.
    """
    runs = (each for each in intervals if each.state == "running" and each.subject.startswith("service:corosync@"))
    stops = [run.end.us for run in runs if run.end is not None]

    def mark(loss: Interval) -> Interval:
        if loss.state != "unreachable" or loss.end is None or "closed_by" in loss.fields:
            return loss
        has_stopped = any(abs(stop - loss.end.us) <= SECOND for stop in stops)
        return replace(loss, fields={**loss.fields, "closed_by": ClosedBy.STOPPED}) if has_stopped else loss

    return [mark(each) for each in intervals]


def _running_guests(intervals: Sequence[Interval]) -> list[Interval]:
    """Return a `running` state for each guest whose last downtime ended with a start, as earlier releases had none."""
    if any(each.state == "running" and each.is_about("guest") for each in intervals):
        return []
    downs = {each.subject: each for each in intervals if each.state == "down" and each.is_about("guest")}
    return [
        Interval(subject, "running", down.end, None, {"node": down.fields.get("node_after", "")}, down.evidence[-1:])
        for subject, down in downs.items()
        if down.end is not None and down.fields.get("closed_by") == ClosedBy.STARTED
    ]


def _steps_of_first_release(findings: Sequence[Finding]) -> tuple[AdvisedStep, ...]:
    """Return each remedy once, with the first check and the first change of each finding ahead of the others."""
    ranked = []
    for position, finding in enumerate(findings):
        seen: Counter[str] = Counter()
        for remedy in finding.remedies:
            rank = (seen[remedy.step], finding.class_ == "misconfiguration", -finding.criticality.rank, position)
            ranked.append((rank, finding.id, _as_instruction(remedy, finding)))
            seen[remedy.step] += 1
    steps: dict[str, AdvisedStep] = {}
    for _, finding_id, remedy in sorted(ranked, key=lambda each: each[0]):
        step = steps.get(remedy.text, AdvisedStep(remedy, "again", ()))
        steps[remedy.text] = replace(step, findings=(*step.findings, finding_id))
    return tuple(steps.values())


def _as_instruction(remedy: Remedy, finding: Finding) -> Remedy:
    """Repair a remedy of the first release: it only named what to check, and some commands had example addresses."""
    text = remedy.text
    if remedy.step == "look" and not text.startswith(_IMPERATIVES):
        is_acronym = text[1:2].isupper()
        text = f"Check {text if is_acronym else text[:1].lower() + text[1:]}"
    command = "" if _EXAMPLE_ADDRESS.search(remedy.command) else remedy.command
    only_node = finding.nodes[0] if len(finding.nodes) == 1 and command else ""
    return replace(remedy, text=text, command=command, node=remedy.node or only_node)


def extend_summary(case: Case, *, has_impact_levels: bool) -> Case:
    """Return a restored case, which has the summary of an earlier release, with the keys that it lacks.

    The stored headline, status and impact stay as they are, and the new keys are derived from them, so that they agree.
    """
    index = CaseIndex(without_accepted(case))
    times = TimePhrases(index.clock, index.start, index.end)
    incidents = _with_stored_leader(assess_stored_incidents(index), case.summary.incident)
    lead = next((incident for incident in incidents if incident.id == case.summary.incident), None)
    missing = _DECISIONS if has_impact_levels else (*_DECISIONS, *_DESCRIPTIONS)
    entries = {stored.incident: stored for stored in case.summary.incidents}
    for incident in incidents:
        derived = summarize_incident(index, incident, times, partial(Storyteller().write_narrative, index, incident))
        entries[incident.id] = replace(entries[incident.id], **{key: getattr(derived, key) for key in missing})
    # The headline of a report with several incidents may count them, so it is not that of its leader alone.
    if lead is not None and len(entries) == 1:
        entries[lead.id] = replace(entries[lead.id], headline=case.summary.headline)
    others = list_other_problems(index, incidents, lead, entries)
    summary = replace(case.summary, incidents=tuple(entries.values()), other_problems=others)
    if has_impact_levels:
        return replace(case, summary=summary)
    if lead is not None:
        rating = lead.rating
        summary = replace(summary, narrative=add_gaps(index, lead, entries[lead.id].narrative))
    else:
        rating = rate_impact(index, index.look_up(summary.findings), (), summary.status)
    summary = replace(summary, impact_level=rating.level, impact_reason=rating.reason)
    return replace(case, summary=add_overview(index, summary, incidents), steps=tuple(_with_purposes(case)))


def assess_stored_incidents(index: CaseIndex) -> list[AssessedIncident]:
    """Return the record of each listed incident, with its stored status and impact."""
    views = {view.incident.id: view for view in view_incidents(index)}
    impacts = group_by_key((row.incident, row) for row in index.case.impact)
    table = OutageTable(index.case.downtimes, index.case.outages)
    if not table.rows:
        table = tabulate_outages(index, list(views.values()), list_stored_downtimes(index))
    incidents = []
    for stored in index.case.summary.incidents:
        view = views.get(stored.incident)
        if view is None and stored.head in index.findings:  # A risk or a near miss belongs to no incident.
            equals = (key for role in stored.roles if role.role == "planned" for key in role.findings)
            view = view_equals(index.look_up(dict.fromkeys((stored.head, *equals))))
        if view is not None and view.incident.id == stored.incident:
            impact = impacts.get(stored.incident, [])
            incident = assess_incident(index, view, table, stored.status, impact)
            category = stored.category if stored.category is IncidentCategory.PLANNED else incident.category
            incidents.append(replace(incident, category=category, long_standing=stored.long_standing))
    return rank_incidents(index, incidents)


def _with_stored_leader(incidents: Sequence[AssessedIncident], leader: str | None) -> list[AssessedIncident]:
    """Return the incidents with the first rank for the one that the stored headline describes."""
    ordered = sorted(incidents, key=lambda incident: (incident.id != leader, incident.rank))
    ranks = {incident: rank for rank, incident in enumerate(ordered, 1)}
    return [replace(incident, rank=ranks[incident]) for incident in incidents]


def _with_purposes(case: Case) -> Sequence[AdvisedStep]:
    """Return the steps with their purposes. Unless the failure is over, the immediate ones stay together and in order."""
    findings = {finding.id: finding for finding in case.findings}
    ongoing = set(case.at_end.ongoing)
    steps = assign_purposes(case.steps, findings, case.at_end, lambda _step, finding: finding.id in ongoing)
    if case.summary.status not in (Status.ONGOING, Status.UNKNOWN):
        return steps
    return [replace(step, purpose=Purpose.NOW) if step.immediate else step for step in steps]
