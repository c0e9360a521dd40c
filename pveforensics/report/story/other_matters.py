"""The lines of a story about other incidents. Whatever its reader cannot have noticed stays in the appendix."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.totals import sum_by_subject
from pveforensics.model import Criticality, ImpactLevel, IncidentCategory, OutageRow, RepairStage, StepRole
from pveforensics.model.incidents import SKIPPED_AT_BOOT
from pveforensics.model.outages import NEARBY_US
from pveforensics.model.tickets import SERVICES_OF_WEB_INTERFACE
from pveforensics.model.wording import list_guests
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.next_incidents import describe_duration, describe_incident
from pveforensics.report.phrases import as_sentence
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, state
from pveforensics.report.story.viewpoint import Viewpoint
from pveforensics.report.subject_names import kind_of
from pveforensics.setup.service_table import ServiceRole, units_with
from pveforensics.summary.rounding import round_durations

_NOTICEABLE = ("guest", "node", "quorum", "web")
_WEB_DAEMONS = tuple(f"service:{unit}@" for unit in SERVICES_OF_WEB_INTERFACE)
_BACKGROUND_DAEMONS = tuple(f"service:{unit}@" for unit in units_with(ServiceRole.BACKGROUND))
_OF_NODES = ("fencing", "unclean_boot", "kernel_crash", "node_lost", "quorum_loss", "network_failure")
_MOST_HAZARDS = 3
_HOLD_DATA = ("storage_failure", "hardware_error", "replication_divergence")


def tell_other_matters(view: Viewpoint, clock: ReportClock, own_repairs: Sequence[str]) -> list[schema.StoryStatement]:
    """Return one line about another problem or outage, one about a later outage, and each further hazard to data."""
    hazards = [*_tell_hazards(view, own_repairs), *_tell_saving_steps(view)]
    if view.guest:
        return hazards
    lines = _tell_worst_other(view, clock)
    named = {line.incident for line in lines}
    lines += (line for line in _tell_later(view, clock) if line.incident not in named)
    # A plain line can stand for a diverged replica, but never for data that is about to be lost.
    lesser = [hazard for hazard in hazards if hazard.kind != StatementKind.HAZARD]
    repairs = {hazard.incident: hazard.repair for hazard in reversed(lesser)}
    linked = [replace(line, repair=repairs.get(line.incident, "")) for line in lines]
    linked_repairs = {line.repair for line in linked}
    return [*linked, *(each for each in hazards if not (each in lesser and each.repair in linked_repairs))]


def _about(view: Viewpoint, other: schema.IncidentSummary, kind: StatementKind, text: str) -> schema.StoryStatement:
    statement = state(StoryPart.OTHER_MATTERS, kind, StoryBasis.DERIVED, text, view.proof_of([other.head]))
    return replace(statement, incident=other.incident)


def _tell_worst_other(view: Viewpoint, clock: ReportClock) -> list[schema.StoryStatement]:
    """Return the line on what else is still out or endangers data, or on a nearby outage, or on a background daemon."""
    report = view.report
    unresolved = [other for other in report.unresolved_incidents.values() if other.incident != view.id]
    serious = [other for other in unresolved if _is_still_out(report, other) or _endangers_data(report, other)]
    if lines := list(_tell_unresolved(view, clock, serious)) or list(_tell_nearby(view, clock)):
        return lines
    in_background = [other for other in unresolved if _has_background_daemon_down(report, other)]
    return list(_tell_unresolved(view, clock, in_background))


def _tell_unresolved(
    view: Viewpoint, clock: ReportClock, lasting: Sequence[schema.IncidentSummary]
) -> Iterator[schema.StoryStatement]:
    """Yield the first of some problems that last, with their number."""
    if not lasting:
        return
    opening = "Another problem has not been resolved"
    if len(lasting) > 1:
        opening = f"{len(lasting):,} other problems have not been resolved, including this one"
    yield _about(view, lasting[0], StatementKind.OTHER_PROBLEM, f"{opening}: {describe_incident(clock, lasting[0])}")


def _tell_nearby(view: Viewpoint, clock: ReportClock) -> Iterator[schema.StoryStatement]:
    """Yield the worst other outage at the same time, or else within an hour."""
    report = view.report
    # A ticket without an end also spans the outages of later days.
    meanwhile = "in the reported period" if view.is_only_reported else "at the same time"
    for margin_us, when in ((0, meanwhile), (NEARBY_US, "within an hour of this one")):
        nearby = report.simultaneous.during(view.incident, margin_us)
        # Any outage at the time of an unexplained ticket is a lead, even one that no user can have noticed.
        is_lead = margin_us == 0 and view.is_only_reported
        if outages := [other for other in nearby if is_lead or list_noticeable_rows(report, other)]:
            first = outages[0]
            line = describe_incident(clock, first, describe_duration(report, first))
            yield _about(view, first, StatementKind.OTHER_OUTAGE, f"Another outage {when}: {line}")
            return


def _tell_later(view: Viewpoint, clock: ReportClock) -> Iterator[schema.StoryStatement]:
    """Yield the most recent outage that began after the leading one was over. The two may still share a cause."""
    report, end = view.report, view.incident.end
    if not (view.has_proof and end):
        return
    lesser = [other for other in report.happened if other != view.incident and _has_unintended_stop(report, other)]
    outages = [other for other in report.other_outages if list_noticeable_rows(report, other)]
    later = [other for other in (*outages, *lesser) if (other.start or "") > end and not other.long_standing]
    if latest := max(later, key=lambda other: other.start or "", default=None):
        line = _describe_later(report, clock, latest)
        yield _about(view, latest, StatementKind.OTHER_OUTAGE, f"A later outage: {line}")


def _describe_later(report: ReportContent, clock: ReportClock, incident: schema.IncidentSummary) -> str:
    """Return the line of an incident. Of a planned reboot, only the guests that it left off are an outage."""
    left_off = [row for row in report.rows_of(incident.incident) if row.condition == SKIPPED_AT_BOOT]
    if not left_off or incident.category != IncidentCategory.PLANNED:
        return describe_incident(clock, incident, describe_duration(report, incident))
    title = f"A requested reboot left {list_guests(row.subject for row in left_off)} stopped"
    length = round_durations(describe_length(sum_by_subject(left_off)))
    return describe_incident(clock, replace(incident, title=title), length and f"down for {length}")


def _tell_hazards(view: Viewpoint, own_repairs: Sequence[str]) -> Iterator[schema.StoryStatement]:
    """Yield a line for the team about each repair of another problem that saves data or replaces a diverged replica."""
    others = (repair for repair in view.report.doc.repairs if repair.id not in own_repairs)
    foreign = [repair for repair in others if not repair.alternative_to and view.findings.isdisjoint(repair.findings)]
    saving = [repair for repair in foreign if repair.stage == RepairStage.DATA]
    for repair in saving:
        data = f"the data of {list_guests(repair.guests)}" if repair.guests else "data"
        text = f"A separate problem puts {data} at risk, so its repair comes before any other change."
        yield _about_repair(view, repair, StatementKind.HAZARD, f"{text}{_name_first_protection(repair)}")
    yield from _tell_diverged(view, [repair for repair in foreign if repair not in saving])


def _name_first_protection(repair: schema.Repair) -> str:
    """Return the command with which a repair begins, if that only protects the data and waits for no other repair."""
    first = repair.steps[0] if repair.steps and not repair.requires else None
    if first is None or first.role != StepRole.PROTECT or not first.command:
        return ""
    return f" It begins with `{first.command}`{f' on {first.node}' if first.node else ''}."


def _tell_diverged(view: Viewpoint, repairs: Sequence[schema.Repair]) -> Iterator[schema.StoryStatement]:
    diverged = (
        (repair, finding)
        for repair in repairs
        for finding in view.report.look_up(repair.findings)[:1]
        if finding.class_ == "replication_divergence"
    )
    for repair, finding in list(diverged)[:_MOST_HAZARDS]:
        yield _about_repair(
            view, repair, StatementKind.OTHER_PROBLEM, f"A separate problem: {as_sentence(finding.title)}"
        )


def _tell_saving_steps(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    """Yield a line for each other problem whose data a single step saves. A user's rule has no whole repair."""
    saving = (action for action in view.report.actions if action.is_immediate and action.protects_data)
    foreign = [
        action.finding_ids[0] for action in saving if action.finding and view.findings.isdisjoint(action.finding_ids)
    ]
    for finding in view.report.look_up(list(dict.fromkeys(foreign))):
        advice = "Before any other change, follow its steps in the appendix of the report."
        text = f"A separate problem puts data at risk: {as_sentence(finding.title)} {advice}"
        lines = view.proof_of([finding.id])
        yield replace(
            state(StoryPart.OTHER_MATTERS, StatementKind.HAZARD, StoryBasis.DERIVED, text, lines), is_internal=True
        )


def _about_repair(view: Viewpoint, repair: schema.Repair, kind: StatementKind, text: str) -> schema.StoryStatement:
    lines = view.proof_of(repair.findings[:1])
    statement = state(StoryPart.OTHER_MATTERS, kind, StoryBasis.DERIVED, text, lines)
    return replace(statement, incident=repair.incident, repair=repair.id, is_internal=True)


def list_noticeable_rows(report: ReportContent, incident: schema.IncidentSummary) -> list[OutageRow]:
    """Return the unplanned rows of guests, nodes, quorum and web interfaces. Nobody misses a guest that never ran."""
    rows = (row for row in report.rows_of(incident.incident) if _is_noticeable(row) and not row.planned)
    return [row for row in rows if not (incident.is_of_unknown_age and row.effect == "down")]


def _has_unintended_stop(report: ReportContent, incident: schema.IncidentSummary) -> bool:
    """Return whether a service failed, or a planned reboot left a guest off until somebody started it."""
    rows = report.rows_of(incident.incident)
    return any(row.condition == SKIPPED_AT_BOOT or (kind_of(row) == "service" and not row.planned) for row in rows)


def _is_noticeable(row: OutageRow) -> bool:
    return kind_of(row) in _NOTICEABLE or row.subject.startswith(_WEB_DAEMONS)


def _is_still_out(report: ReportContent, incident: schema.IncidentSummary) -> bool:
    """Return whether a noticeable row is open. A node that only its collected state shows to be out may have none."""
    if any(row.ongoing for row in list_noticeable_rows(report, incident)):
        return True
    is_of_node = any(failure.class_ in _OF_NODES for failure in _lasting_failures(report, incident))
    return is_of_node and incident.category == IncidentCategory.OUTAGE


def _has_background_daemon_down(report: ReportContent, incident: schema.IncidentSummary) -> bool:
    """Return whether a daemon is still down that nobody misses at once, such as the scheduler of all backups."""
    return any(row.ongoing and row.subject.startswith(_BACKGROUND_DAEMONS) for row in report.rows_of(incident.incident))


def _lasting_failures(report: ReportContent, incident: schema.IncidentSummary) -> list[schema.Finding]:
    return report.look_up([key for role in incident.roles for key in role.findings if key in report.ongoing])


def _endangers_data(report: ReportContent, incident: schema.IncidentSummary) -> bool:
    """Return whether data is damaged or about to be overwritten, or something that holds it is seriously failing."""
    # Apart from a guest or quorum that is still out, only a danger to data is rated as critical.
    if incident.impact_level == ImpactLevel.CRITICAL and not incident.is_of_unknown_age:
        return True
    lasting = _lasting_failures(report, incident)
    serious = (failure for failure in lasting if failure.criticality in (Criticality.HIGH, Criticality.CATASTROPHIC))
    return any(failure.class_ in _HOLD_DATA for failure in serious)
