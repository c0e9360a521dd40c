"""What can lead a report although it is no failure: a requested stop, planned work, a risk, or an error without a time."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_lasting_stop, is_orderly_shutdown, is_undone_stop
from pveforensics.incidents.incident_view import IncidentView, is_same_failure, view_alone
from pveforensics.model import Criticality, Finding, FindingKind
from pveforensics.timebase import DAY, HOUR

_MAINTENANCE_ROUND_US = 4 * HOUR
"""Planned shutdowns this close together are reported as one round."""


def view_requested_stops(index: CaseIndex) -> list[IncidentView]:
    """Return a view of the guests that users have recently stopped and that are normally running, for each reason."""
    stops = filter(is_lasting_stop, index.case.findings)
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
