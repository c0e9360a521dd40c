"""The brief's one line about another incident. Whatever its reader cannot have noticed stays in the full report."""

from pveforensics.case import schema
from pveforensics.model import Criticality, ImpactLevel, IncidentCategory, OutageRow
from pveforensics.model.outages import NEARBY_US
from pveforensics.model.tickets import SERVICES_OF_WEB_INTERFACE
from pveforensics.model.wording import count_words
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.next_incidents import describe_duration, describe_incident
from pveforensics.report.subject_names import kind_of

_NOTICEABLE = ("guest", "node", "quorum", "web")
_WEB_DAEMONS = tuple(f"service:{unit}@" for unit in SERVICES_OF_WEB_INTERFACE)
_OF_NODES = ("fencing", "unclean_boot", "kernel_crash", "node_lost", "quorum_loss", "network_failure")
_HOLD_DATA = ("storage_failure", "hardware_error", "replication_divergence")


def describe_other_matter(report: ReportContent, incident: schema.IncidentSummary, clock: ReportClock) -> str:
    """Return what else is still out or endangers data, or else another outage within an hour. It may be empty."""
    unresolved = (other for other in report.unresolved_incidents.values() if other.incident != incident.incident)
    lasting = [other for other in unresolved if _is_still_out(report, other) or _endangers_data(report, other)]
    if lasting:
        line = describe_incident(clock, lasting[0])
        if len(lasting) > 1:
            return f"{len(lasting):,} other problems have not been resolved, including this one: {line}"
        return f"Another problem has not been resolved: {line}"
    for margin_us, when in ((0, "at the same time"), (NEARBY_US, "within an hour of this one")):
        nearby = report.simultaneous.during(incident, margin_us)
        # Any outage at the time of an unexplained ticket is a lead, even one that no user can have noticed.
        is_lead = margin_us == 0 and report.is_only_reported(incident.incident)
        outages = [other for other in nearby if is_lead or _noticeable_rows(report, other)]
        if outages:
            first, *rest = outages
            line = describe_incident(clock, first, describe_duration(report, first))
            more = f" The full report lists {count_words(len(rest), 'more outage')} around that time." if rest else ""
            return f"Another outage {when}: {line}{more}"
    return ""


def _noticeable_rows(report: ReportContent, incident: schema.IncidentSummary) -> list[OutageRow]:
    """Return the unplanned rows of guests, nodes, quorum and web interfaces. Nobody misses a guest that never ran."""
    rows = (row for row in report.rows_of(incident.incident) if _is_noticeable(row) and not row.planned)
    return [row for row in rows if not (incident.is_of_unknown_age and row.effect == "down")]


def _is_noticeable(row: OutageRow) -> bool:
    return kind_of(row) in _NOTICEABLE or row.subject.startswith(_WEB_DAEMONS)


def _is_still_out(report: ReportContent, incident: schema.IncidentSummary) -> bool:
    """Return whether a noticeable row is open. A node that only its collected state shows to be out may have none."""
    if any(row.ongoing for row in _noticeable_rows(report, incident)):
        return True
    is_of_node = any(failure.class_ in _OF_NODES for failure in _lasting_failures(report, incident))
    return is_of_node and incident.category == IncidentCategory.OUTAGE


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
