"""What can lead a report although it is no failure: a requested stop, a risk, or work on the network."""

from collections.abc import Sequence
from operator import itemgetter
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.errors.relevance import STARTUP_US
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_lasting_stop, is_undone_stop
from pveforensics.incidents.incident_view import IncidentView, is_same_failure, view_alone
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import NEAR_US
from pveforensics.model import Change, Criticality, Evidence, Finding, FindingKind
from pveforensics.model.actions import NETWORKING, Action, Verb
from pveforensics.setup.versions.settings import CLUSTER_FIREWALL, HOSTS, INTERFACES
from pveforensics.timebase import HOUR, Instant, parse_moment

_MOST_LATER_ACTIONS = 3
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
    equals = (other for other in notable if is_same_failure(worst, other) and is_same_round(other, worst))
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


def is_same_round(one: Finding, other: Finding) -> bool:
    """Return whether two findings belong to one round of maintenance, or are both undated."""
    if one.start is None or other.start is None:
        return one.start is other.start
    return abs(one.start.us - other.start.us) <= _MAINTENANCE_ROUND_US


class NetworkRestart(NamedTuple):
    """A restart with the guests that ran through it. It recreates the bridges without their ports, and logs no error."""

    at: Instant
    node: str
    guests: list[str]
    evidence: tuple[Evidence, ...]


def find_network_edits(index: CaseIndex, since_us: int) -> list[Change]:
    """Return the edits of the network files after a time and close to the end of the logs, on the node with the last."""
    if index.end is None or index.case.options.at:
        return []
    first_us = max(since_us, index.end.us - HOUR)
    edits = [
        change
        for change in index.case.history.changes
        if change.at and first_us < change.at.us <= index.end.us and (change.file or change.name) in (INTERFACES, HOSTS)
    ]
    last = next((edit for edit in reversed(edits) if INTERFACES in (edit.file, edit.name)), None)
    return [edit for edit in edits if edit.node == last.node] if last else []


def has_just_restarted_network(index: CaseIndex, node: str) -> bool:
    """Return whether the network of a running node was stopped or restarted close to the end of the logs."""
    end_us = index.end.us if index.end else 0
    restarts = (change for change in index.case.history.changes if change.subject == f"service:{NETWORKING}")
    return any(restart.node == node and restart.at and end_us - restart.at.us <= NEAR_US for restart in restarts)


def find_later_network_work(index: CaseIndex, lead: AssessedIncident) -> list[Action]:
    """Return a recent stop or restart of the firewall or the network after an incident, with the edits around it.

    A node that was unreachable logs no error, so this work may be the only trace of a newer outage.
    """
    if lead.ongoing or lead.end is None or index.end is None:
        return []
    first_us = max(lead.end.us, index.end.us - HOUR)
    stated = {judged.action for judged in lead.response.actions} if lead.response else set()
    recent = (action for action in index.case.history.actions if first_us < action.at.us <= index.end.us)
    work = [action for action in recent if _is_network_work(action) and action not in stated]
    return _around_last_restart(work)


def _around_last_restart(work: Sequence[Action]) -> list[Action]:
    restarts = [position for position, action in enumerate(work) if action.verb in (Verb.STOP, Verb.RESTART)]
    if not restarts:
        return []
    first = max(0, restarts[-1] - 1)
    return list(work[first : first + _MOST_LATER_ACTIONS])


def _is_network_work(action: Action) -> bool:
    if action.resource is None or action.is_automatic:
        return False
    name = action.resource.name
    return name in (NETWORKING, "pve-firewall", INTERFACES, CLUSTER_FIREWALL) or name.endswith("/host.fw")


def find_network_restart(index: CaseIndex) -> NetworkRestart | None:
    """Return the last restart close to the end of the logs or to `--at`, unless its guests were restarted too."""
    requested = index.case.options.at
    until = Instant(parse_moment(requested).us + NEAR_US) if requested else index.end
    if until is None:
        return None
    # A reload keeps the ports, and does not start the unit again.
    starts = (event for node in index.nodes for event in index.events(node, "service.started"))
    dated = ((start.at, start) for start in starts if start.at and start.fields.get("unit") == NETWORKING)
    recent = [(at, start) for at, start in dated if 0 <= until.us - at.us <= HOUR]
    for at, start in sorted(recent, key=itemgetter(0), reverse=True):
        is_boot = index.returns_of(start.node).any_between(at.us - STARTUP_US, at.us)
        if not is_boot and (guests := _guests_running_through(index, start.node, at, until)):
            return NetworkRestart(at, start.node, guests, start.evidence[:1])
    return None


def _guests_running_through(index: CaseIndex, node: str, start: Instant, end: Instant) -> list[str]:
    local = (record for record in index.guests.values() if record.node_at(start) == node)
    running = (record.guest for record in local if record.was_running_at(start))
    return [guest for guest in running if not index.series(f"guest:{guest}", "down").starts.touching(start.us, end.us)]
