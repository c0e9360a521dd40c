"""Derives the summary, the outages and the outcomes that a report of an earlier release lacks, from what it holds."""

import re
from collections import Counter
from collections.abc import Collection, Sequence

from msgspec.structs import replace

from pveforensics.advice.purposes import assign_purposes
from pveforensics.case import schema
from pveforensics.case.cited_lines import CitedLines
from pveforensics.case.document import replace_parts, replace_summary
from pveforensics.case.restore import restore_case, restore_downtimes, restore_rows, restore_summary, restore_time
from pveforensics.case.twins import TwinMaker, start_meaning
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.older_rules import derive_missing_keys
from pveforensics.findings.starts import FirstLines, is_open_state
from pveforensics.history.endings import ending_of_state
from pveforensics.incidents.at_end import add_state_at_end
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.finder import CircumstanceFinder
from pveforensics.incidents.endings.outcome import EndEvidence, date_return, decide_outcome, displayed_status
from pveforensics.incidents.impact.downtime_rows import classify_downtime, list_stored_downtimes
from pveforensics.incidents.impact.guest_outages import restore_outages
from pveforensics.incidents.impact.impact_level import rate_impact
from pveforensics.incidents.outage_rows import tabulate_outages
from pveforensics.incidents.outages import keeps_guest_out
from pveforensics.incidents.record import AssessedIncident
from pveforensics.migration.periods import mark_stopped_observers
from pveforensics.model import (
    AdvisedStep,
    Boot,
    BootManner,
    Case,
    ClosedBy,
    Course,
    Ending,
    Finding,
    Headline,
    IncidentCategory,
    Interval,
    Purpose,
    Remedy,
    Status,
)
from pveforensics.model.tickets import Ticket
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.assemble import add_summary
from pveforensics.summary.explanation.assemble import explain_incident
from pveforensics.summary.gaps import list_gaps
from pveforensics.summary.headline import Headlines
from pveforensics.summary.incident_summary import summarize_incident
from pveforensics.summary.stored_incidents import assess_stored_incidents
from pveforensics.timebase import Meaning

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
_DERIVED_KEYS = ("end", "logged_end", "headline", "course", "ending", "proof")
_DECISIONS = ("headline", "cause", "category", "rank")
_DESCRIPTIONS = ("impact_level", "impact_reason", "explanation")


def complete_summary(document: schema.Document) -> schema.Document:
    """Return the report with the parts of its summary that it lacks."""
    summary = document.summary
    has_impact_levels = bool(summary.headline and summary.impact_level)
    if has_impact_levels and all(incident.rank for incident in summary.incidents):
        return document
    case = restore_case(document)
    if summary.headline:
        case = restore_summary(case if has_impact_levels else mark_starts(case), document)
        case = _extend_summary(restore_outages(case), has_impact_levels=has_impact_levels)
    else:
        case = _derive_summary(document, case)
    document = replace_summary(_with_derived_findings(document, case), case)
    return document if summary.headline else replace_parts(document, case, ["impact"])


def _with_derived_findings(document: schema.Document, case: Case) -> schema.Document:
    """Return the report with the keys of its findings that were derived along with the summary."""
    twins = TwinMaker(CitedLines(document.evidence))
    derived = {finding.id: finding for finding in case.all_findings}
    findings = []
    for stored in document.findings:
        finding = derived[stored.id]
        keys = {key: twins.convert(getattr(finding, key)) for key in _DERIVED_KEYS}
        findings.append(replace(stored, start_meaning=start_meaning(finding), **keys))
    return replace(document, findings=findings)


def add_downtimes(document: schema.Document) -> schema.Document:
    """Return a report that has its summary with the downtimes of its guests."""
    case = restore_summary(restore_case(document), document)
    intervals = tuple(map(_mark_downtime, case.history.intervals))
    case = restore_outages(replace(case, history=replace(case.history, intervals=intervals)))
    focus = document.guest_story
    rows = tuple(row for row in list_stored_downtimes(CaseIndex(case)) if focus is None or row.subject == focus.guest)
    return replace_parts(document, replace(case, outages=rows, possible_downtimes=()), ["downtimes"])


def add_outages(document: schema.Document) -> schema.Document:
    """Return a report that has its downtimes with all outages, as far as its stored states show them."""
    case = restore_summary(restore_case(document), document)
    index = CaseIndex(case)
    outages = tabulate_outages(index, (), [classify_downtime(index, row) for row in restore_downtimes(document)]).rows
    return replace_parts(document, replace(case, outages=outages), ["outages"])


def add_outcomes(document: schema.Document, lacking: Collection[str]) -> schema.Document:
    """Return a report that has its outages with the outcomes of these incidents, whose status stands."""
    findings = {finding.id: finding for finding in document.findings}
    outages = group_by_key((row.incident, row) for row in document.outages)
    tickets = group_by_key(
        (each.incident, Ticket(each.subject, restore_time(each.start), restore_time(each.end)))
        for each in document.reported
    )

    def with_outcome(incident: schema.IncidentSummary) -> schema.IncidentSummary:
        rows = restore_rows(outages[incident.incident])
        of_guest = [row for row in rows if document.guest_story and row.kind == "guest" and not row.is_reported]
        restored = restore_time(incident.milestones.restored)
        back = date_return(of_guest, None) if of_guest else date_return(rows, restored)
        evidence = EndEvidence.from_stored_status(incident.status, back)
        head = findings.get(incident.head)
        outcome = decide_outcome(evidence, incident.category, head, rows, tickets[incident.incident]).outcome
        return replace(incident, outcome=TwinMaker(CitedLines()).convert(outcome))

    incidents = [with_outcome(each) if each.incident in lacking else each for each in document.summary.incidents]
    return replace(document, summary=replace(document.summary, incidents=incidents))


def add_news_status(document: schema.Document) -> schema.Document:
    """Return a report in which a leading failure has its own status. Up to 0.12.0, only the page gave it that."""
    summary = document.summary
    lead = next((incident for incident in summary.incidents if incident.incident == summary.incident), None)
    stored = summary.news_status or summary.status
    if lead is None or lead.category not in (IncidentCategory.OUTAGE, IncidentCategory.WARNING):
        return document
    if lead.long_standing and (stored == Status.NO_FAILURE or summary.unjudged):
        return document
    if document.guest_story and (stored != lead.status or any(map(keeps_guest_out, document.impact))):
        return document
    own = displayed_status(lead.status, lead.outcome.status)
    if own == stored:
        return document
    return replace(document, summary=replace(summary, news_status=None if own == summary.status else str(own)))


def _derive_summary(document: schema.Document, case: Case) -> Case:
    """Return the restored case of a report that has no summary at all with a new one."""
    intervals = mark_stopped_observers([_mark_downtime(interval) for interval in case.history.intervals])
    with_course = {finding.id for finding in document.findings if finding.course}
    findings = tuple(each if each.id in with_course else _upgrade_finding(each, case) for each in case.findings)
    history = replace(case.history, intervals=(*intervals, *_running_guests(intervals)))
    case = replace(case, findings=findings, history=history, steps=case.steps or _steps_of_first_release(findings))
    return add_summary(add_state_at_end(restore_outages(mark_starts(case))))


def mark_starts(case: Case) -> Case:
    """Return a restored case with the meaning of each finding's start, which the first releases did not store."""
    case = replace(case, findings=tuple(_mark_last_line(finding, case.history.boots) for finding in case.findings))
    index = CaseIndex(case)
    first_lines = FirstLines(case.events, ((node.name, start) for node in case.nodes for start, _ in node.coverage))
    findings = []
    for finding in case.findings:
        start = finding.start
        if start and index.is_from_logs(finding):
            start = start.meant_as(first_lines.meaning_of(finding, start))
        elif start and is_open_state(finding) and index.lines_at(start, finding.evidence):
            start = start.meant_as(Meaning.OUTPUT)
        findings.append(replace(finding, start=start))
    return replace(case, findings=tuple(findings))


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


def _extend_summary(case: Case, *, has_impact_levels: bool) -> Case:
    """Return a restored case, which has the summary of an earlier release, with the keys that it lacks.

    The stored headline, status and impact stay as they are, and the new keys are derived from them, so that they agree.
    """
    index = CaseIndex(without_accepted(case))
    headlines = Headlines(index, case.outages)
    incidents = _with_stored_leader(assess_stored_incidents(index), case.summary.incident)
    lead = next((incident for incident in incidents if incident.id == case.summary.incident), None)
    missing = _DECISIONS if has_impact_levels else (*_DECISIONS, *_DESCRIPTIONS)
    entries = {stored.incident: stored for stored in case.summary.incidents}
    for incident in incidents:
        explanation, _ = explain_incident(index, incident, CircumstanceFinder())
        derived = replace(summarize_incident(index, incident, headlines.write(incident)), explanation=explanation)
        entries[incident.id] = replace(entries[incident.id], **{key: getattr(derived, key) for key in missing})
    # The headline of a report with several incidents may count them, so it is not that of its leader alone.
    if lead is not None and len(entries) == 1:
        entries[lead.id] = replace(entries[lead.id], headline=case.summary.headline)
    summary = replace(case.summary, incidents=tuple(entries.values()))
    if has_impact_levels:
        return replace(case, summary=summary)
    if lead is not None:
        rating = lead.rating
        summary = replace(summary, gaps=list_gaps(index, lead, entries[lead.id].explanation))
    else:
        rating = rate_impact(index, index.look_up(summary.findings), (), summary.status)
    summary = replace(summary, impact_level=rating.level, impact_reason=rating.reason)
    return replace(case, summary=summary, steps=tuple(_with_purposes(case)))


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
