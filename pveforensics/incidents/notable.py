"""What can lead a report although it is no failure: a requested stop, planned work, a risk, or an error without a time."""

from collections.abc import Collection, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_lasting_stop, is_orderly_shutdown, is_undone_stop
from pveforensics.incidents.impact.downtime import RESTART_US
from pveforensics.incidents.incident_view import IncidentView, is_same_failure, view_alone
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.model import Criticality, Finding, FindingKind, ImpactLevel, IncidentCategory, Status
from pveforensics.outages.fold import RELAPSE_WINDOW_US
from pveforensics.timebase import DAY, HOUR, WEEK

_MAINTENANCE_ROUND_US = 4 * HOUR
"""Planned shutdowns this close together are reported as one round."""


def view_requested_stops(index: CaseIndex) -> list[IncidentView]:
    """Return a view of the guests that users have recently stopped and that are normally running, for each reason."""
    stops = (stop for stop in filter(is_lasting_stop, index.case.findings) if stop.id not in index.during_repair)
    by_reason = group_by_key(((stop.headline.says, stop.headline.because), stop) for stop in stops)
    return [_view_equals(equals) for equals in by_reason.values()]


def view_undone_stop(index: CaseIndex) -> list[IncidentView]:
    """Return a view of the last stop that somebody undid, if there is one, with those that had its time and reason."""
    stops = sorted(filter(is_undone_stop, index.case.findings), key=end_us, reverse=True)
    alike = [stop for stop in stops if stop.headline.because == stops[0].headline.because]
    return [_view_equals([stop for stop in alike if end_us(stop) > start_us(stops[0])])] if stops else []


def view_planned_round(index: CaseIndex) -> list[IncidentView]:
    """Return a view of the last round of shutdowns, if that was orderly and began on the last day of the logs."""
    stops = last_round([stop for stop in index.case.findings if stop.class_ == "planned_shutdown" and stop.start])
    is_recent = bool(stops) and index.end is not None and index.end.us - start_us(stops[-1]) <= DAY
    return [_view_equals(stops)] if is_recent and all(map(is_orderly_shutdown, stops)) else []


def last_round(stops: Sequence[Finding]) -> list[Finding]:
    """Return the last of some shutdowns or restarts, with those like it that belong to the same maintenance."""
    return [stop for stop in stops if is_same_failure(stops[-1], stop) and _is_same_round(stop, stops[-1])]


def view_undated_errors(index: CaseIndex, others: Sequence[IncidentView]) -> list[IncidentView]:
    """Return a view of each kind of configuration error that was logged without a time, and so may be the newest."""
    viewed = {finding.id for view in others for finding in view.findings}
    remaining = (finding for finding in index.case.counted_findings if finding.id not in viewed)
    logged = (risk for risk in remaining if risk.class_ == "misconfiguration" and risk.kind is FindingKind.EVENT)
    errors = (error for error in logged if error.is_undated and _is_notable(error) and index.is_from_logs(error))
    return [_view_equals(equals) for equals in group_by_key((error.rule, error) for error in errors).values()]


def view_notable_finding(index: CaseIndex) -> IncidentView | None:
    """Return the worst risk, near miss or irregular shutdown with its equals. Dated findings come first."""
    notable = list(filter(_is_notable, index.case.counted_findings))
    worst = max(notable, key=lambda finding: (finding.start is not None, finding.criticality.rank), default=None)
    if worst is None:
        return None
    equals = (other for other in notable if is_same_failure(worst, other) and _is_same_round(other, worst))
    return _view_equals([worst, *(other for other in equals if other.id != worst.id)])


def find_last_stop(tiers: Mapping[AssessedIncident, Tier], now_us: int) -> AssessedIncident | None:
    """Return the stop of a guest that leads although it is no failure, because nothing else explains the bundle.

    One that lasts must be newer than every failure, and no part of its repair. One that was undone says more than a
    message, but not more than harm or than a serious failure that came after it.
    """
    failures = [incident for incident, tier in tiers.items() if tier is not Tier.NOTHING_NEW]
    if any(failure.ongoing for failure in failures):
        return None
    stops = _find_lasting_stops(tiers, failures)
    if not stops and Tier.RECENT_HARM not in tiers.values():
        stops = _find_undone_stops(tiers, failures, now_us)
    return max(stops, key=lambda stop: stop.start_us, default=None)


def _find_lasting_stops(
    incidents: Collection[AssessedIncident], failures: Sequence[AssessedIncident]
) -> list[AssessedIncident]:
    newest_us = max((failure.start_us for failure in failures), default=0)
    left_down = {down.guest for failure in failures for down in failure.guests if down.is_repair and not down.down_to}
    newer = (stop for stop in incidents if stop.is_requested_stop and stop.start_us > newest_us)
    return [stop for stop in newer if left_down.isdisjoint(stop.view.head.guests)]


def _find_undone_stops(
    incidents: Collection[AssessedIncident], failures: Sequence[AssessedIncident], now_us: int
) -> list[AssessedIncident]:
    """Return the stops that somebody undid. A brief one that has long been over says less than a known problem."""
    serious = (failure for failure in failures if failure.view.head.criticality.rank >= Criticality.MEDIUM.rank)
    serious_us = max((failure.start_us for failure in serious), default=0)
    stops = [stop for stop in incidents if stop.is_undone_stop and end_us(stop.view.head) > serious_us]
    if not any(incident.long_standing for incident in incidents):
        return stops
    return [stop for stop in stops if not _is_past_restart(stop.view.head, now_us)]


def _is_past_restart(stop: Finding, now_us: int) -> bool:
    return end_us(stop) - start_us(stop) <= RESTART_US and now_us - end_us(stop) > RELAPSE_WINDOW_US


def is_outdated(incident: AssessedIncident, age_us: int) -> bool:
    """Return whether a minor failure without an outage has been over for so long that it is no news."""
    is_minor = not incident.is_outage and incident.rating.level.rank <= ImpactLevel.MINOR.rank
    is_settled = incident.status is Status.RECOVERED or incident.view.head.criticality is Criticality.LOW
    return is_minor and is_settled and not incident.ongoing and age_us > WEEK


def is_followed_by_planned_work(index: CaseIndex, incident: AssessedIncident) -> bool:
    """Return whether a small and outdated failure is of less interest than a later shutdown."""
    if index.end is None or incident.end is None or incident.view.head.criticality is not Criticality.LOW:
        return False
    shutdowns = (finding for finding in index.case.findings if finding.class_ == "planned_shutdown")
    is_followed = incident.end.us < max(map(start_us, shutdowns), default=0)
    return is_followed and is_outdated(incident, index.end.us - incident.end.us)


def interest_without_news(incident: AssessedIncident, age_us: int) -> tuple[bool, ...]:
    """Return the sort key of what a report names if nothing new has failed. The highest comes first."""
    is_risk = incident.category is IncidentCategory.RISK
    return (
        incident.long_standing,
        incident.long_standing and incident.has_diverged_replica,
        incident.has_failed and not incident.long_standing and age_us <= WEEK,
        is_risk and incident.view.head.criticality.rank >= Criticality.HIGH.rank,
        is_orderly_shutdown(incident.view.head),
        incident.has_failed,
        is_risk,
    )


def _view_equals(findings: Sequence[Finding]) -> IncidentView:
    view = view_alone(findings)
    view.group = list(findings)
    return view


def _is_notable(finding: Finding) -> bool:
    """Return whether a finding that is not a failure can lead the report: an irregular shutdown or a serious risk.

    A near miss counts like a risk. Both need at least medium severity and a headline.
    """
    if finding.class_ == "planned_shutdown":
        return finding.criticality is not Criticality.INFO
    is_serious = finding.criticality.rank >= Criticality.MEDIUM.rank
    is_warning = finding.class_ in ("misconfiguration", "near_miss")
    return is_warning and is_serious and bool(finding.headline.says)


def _is_same_round(one: Finding, other: Finding) -> bool:
    """Return whether two findings belong to one round of maintenance, or are both undated."""
    if one.start is None or other.start is None:
        return one.start is other.start
    return abs(one.start.us - other.start.us) <= _MAINTENANCE_ROUND_US
