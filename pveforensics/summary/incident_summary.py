"""One incident in brief: its record in the words and keys of the JSON report."""

from collections.abc import Callable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.failures import (
    interrupts_web_interface,
    is_failure,
    is_only_ticket,
    is_orderly_shutdown,
    nodes_of,
)
from pveforensics.incidents.impact.impact_level import LONG_OUTAGE_S
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.totals import sum_by_subject
from pveforensics.model import (
    Finding,
    ImpactLevel,
    IncidentCause,
    IncidentSummary,
    NarrativeSentence,
    Status,
)
from pveforensics.model.wording import list_nodes, sort_names
from pveforensics.summary.cause import summarize_cause
from pveforensics.summary.clauses import describe, title_of, write_clause
from pveforensics.summary.fix import word_fix
from pveforensics.summary.headline import finish_headline, write_opening
from pveforensics.summary.headline_parts import HeadlinePart, plain_text
from pveforensics.summary.impact import (
    describe_backup_coverage,
    describe_impact,
    describe_other_stops,
    describe_planned_downtime,
    describe_unproven_effects,
)
from pveforensics.summary.known_problems import write_own_headline
from pveforensics.summary.newer_data import describe_left_data
from pveforensics.summary.response import add_response
from pveforensics.summary.times import TimePhrases

Narrate = Callable[[HeadlinePart], tuple[NarrativeSentence, ...]]
"""Returns the narrative that goes with the headline of an incident."""

NO_DOWNTIME = "No guest was down in that time."

_LABELS = {
    "fencing": "Fenced",
    "unclean_boot": "Down",
    "kernel_crash": "Crashed",
    "node_lost": "Unreachable",
    "quorum_loss": "No quorum",
    "storage_failure": "Storage failure",
    "network_failure": "Network failure",
    "resource_exhaustion": "Out of resources",
    "ha_failure": "HA failure",
}


def summarize_incident(
    logs: LogContext, incident: AssessedIncident, times: TimePhrases, narrate: Narrate | None
) -> IncidentSummary:
    """Return the summary of one incident, which is the same whether or not it leads. `narrate` adds its story."""
    view = incident.view
    title = describe(view.group, logs)
    last_sign = min(view.end, incident.end) if view.end and incident.end else view.end
    headline = write_own_headline(logs, incident, times)
    narrative = narrate(headline) if narrate else ()
    summary = IncidentSummary(
        incident=incident.id,
        title=_with_ongoing_failure(logs, incident, title),
        head=view.head.id,
        kind=view.head.rule,
        kind_title=f"{title}, and similar incidents",
        severity=most_severe(view.problems, view.head).criticality,
        status=incident.status,
        start=incident.at if view.start else None,
        end=max(filter(None, (last_sign, incident.totals.end)), default=None),
        nodes=tuple(sort_names(nodes_of(view.group))),
        roles=incident.roles,
        impact=_summarize_impact(incident),
        impact_level=incident.rating.level,
        impact_reason=_justify_rating(incident),
        chart_label=_chart_label(incident),
        narrative=narrative,
        headline=plain_text(finish_headline(logs, incident, headline.sentence)),
        opening=write_opening(logs, incident, headline, narrative),
        cause=IncidentCause() if is_orderly_shutdown(view.head) else summarize_cause(logs, incident),
        category=incident.category,
        rank=incident.rank,
        long_standing=incident.long_standing,
        is_of_unknown_age=incident.is_of_unknown_age,
        outcome=incident.outcome,
        hazard=describe_left_data(view.findings),
    )
    if incident.response is None:
        return summary
    fix = word_fix(incident)
    summary = replace(summary, fix=fix.text)
    summary = add_response(summary, incident.response, incident.totals, fix.actions)
    # Without a logged failure, there is no first sign to detect and no fault to remove.
    has_fault = is_failure(view.head) and not is_only_ticket(view.head)
    is_stop = view.head.class_ == "guest_stopped"
    return summary if has_fault or not (is_stop or incident.tickets) else replace(summary, detection="", resolution="")


def _chart_label(incident: AssessedIncident) -> str:
    """Return the few words that mark an outage or an ongoing failure in a chart; nothing for a warning."""
    is_ongoing = incident.status is Status.ONGOING
    if not incident.is_outage:
        return "Ongoing failure" if is_ongoing and not incident.long_standing else ""
    label = _LABELS.get(incident.view.head.class_, "Guest outage" if incident.impact else "Service outage")
    if is_ongoing:
        return f"{label}, partly recovered" if incident.are_nodes_back else f"{label}, ongoing"
    of_nodes = sum_by_subject(row for row in incident.rows if row.kind == "node")
    longest = max(of_nodes if incident.are_nodes_back else [incident.main], key=lambda total: total.seconds or 0)
    return f"{label}, {describe_length([longest])}" if (longest.seconds or 0) >= LONG_OUTAGE_S else label


def _with_ongoing_failure(logs: LogContext, incident: AssessedIncident, title: str) -> str:
    """Add what makes the incident ongoing, if that is not the failure in its title."""
    ongoing = incident.aftermath
    if not ongoing:
        return title
    return f"{title}. {write_clause(ongoing[:1], 'present', logs) or title_of(ongoing[0])}"


def most_severe(findings: Sequence[Finding], preferred: Finding) -> Finding:
    """Return the finding that sets the severity; among equals the preferred one."""
    return max((preferred, *findings), key=lambda each: each.criticality.rank)


def _summarize_impact(incident: AssessedIncident) -> str:
    """Return the impact in a few sentences. Silence does not prove that there was none, so that takes a rating."""
    rows = incident.impact
    has_only_stops = not rows and incident.rating.level is ImpactLevel.MINOR
    if incident.planned_downtimes and (is_orderly_shutdown(incident.view.head) or has_only_stops):
        return describe_planned_downtime(incident.planned_downtimes)
    sentences = describe_impact(rows)
    sentences += describe_other_stops(incident.planned_downtimes) if sentences else ()
    sentences += (*describe_unproven_effects(rows), *describe_backup_coverage(rows))
    return " ".join(sentences or [*_describe_web_outage(incident), _describe_without_guests(incident)])


def _describe_web_outage(incident: AssessedIncident) -> Iterator[str]:
    """Yield for how long the web interface was unavailable, if that is the main failure and it is over."""
    view, main = incident.view, incident.main
    nodes = nodes_of(view.group)
    is_of_one_interface = incident.is_outage and len(nodes) == 1 and interrupts_web_interface(view.head)
    if is_of_one_interface and main.seconds and main.last.end:
        yield f"The web interface on {nodes[0]} was unavailable for {describe_length([main])}."


def _describe_without_guests(incident: AssessedIncident) -> str:
    """Return the impact of an incident in which no guest is known to have been out."""
    if incident.rating.level not in (ImpactLevel.NONE, ImpactLevel.MINOR):
        if empty_nodes := incident.nodes_without_guests:
            return f"{list_nodes(empty_nodes)} hosted no guests."
        if unused := " or ".join(incident.storages_without_guests):
            return f"No guest has a disk on storage {unused}. Indirect use, such as a bind mount, was not checked."
    return _justify_rating(incident)


def _justify_rating(incident: AssessedIncident) -> str:
    """Return the reason for the impact level, and that no guest was down if that has been checked."""
    reason = incident.rating.reason
    return f"{reason} {NO_DOWNTIME}" if incident.is_without_downtime else reason
