"""What can lead a report although it is no failure: a requested stop, planned work, a risk, or an error without a time."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import filterfalse
from operator import attrgetter
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_lasting_stop, is_orderly_shutdown, is_undone_stop
from pveforensics.incidents.impact.downtime import RESTART_US
from pveforensics.incidents.incident_view import IncidentView, is_same_failure, view_alone
from pveforensics.incidents.record import AssessedIncident
from pveforensics.index.by_node import group_neighbours
from pveforensics.model import Criticality, Finding, FindingKind, GuestOutage, ImpactLevel, Interval, Status
from pveforensics.model.actions import Action, Verb
from pveforensics.model.outages import NEARBY_US
from pveforensics.setup.service_table import PROXY, SERVICES
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import DAY, HOUR, WEEK

_MAINTENANCE_ROUND_US = 4 * HOUR
"""Planned shutdowns this close together are reported as one round."""


class WebEdit(NamedTuple):
    """An edit of a file that only browsers run, so that no node would log an error in it."""

    path: str
    action: Action
    restarts: Sequence[Action]


def find_doubtful_web_edit(index: CaseIndex) -> WebEdit | None:
    """Return such an edit of the last day if it remains, and somebody has repeatedly restarted pveproxy since.

    Many nodes have a modified script that works, and one restart is part of such an edit. Nobody does without
    the web interface for more than a day.
    """
    history = index.case.history
    scripts = set(history.scope.modified_files).intersection(SERVICES[PROXY].scripts)
    if not scripts or index.end is None:
        return None
    recent = [action for action in history.actions if index.end.us - action.at.us <= DAY]
    named = [(action.resource.name, action) for action in recent if action.resource]
    last_edits = {edit.node: WebEdit(name, edit, ()) for name, edit in named if name in scripts}
    restarts = [action for name, action in named if (name, action.verb) == (PROXY, Verb.RESTART)]
    return next(filter(None, (_with_repeated_restarts(edit, restarts) for edit in last_edits.values())), None)


def _with_repeated_restarts(edit: WebEdit, restarts: Sequence[Action]) -> WebEdit | None:
    """Return an edit with the restarts of the same work. Its author sees a blank page at once, and tries again."""
    edited = edit.action
    manual = (restart for restart in restarts if restart.actor and not restart.is_automatic)
    own = (restart for restart in manual if restart.node == edited.node)
    later = [restart for restart in own if 0 <= restart.at.us - edited.at.us <= RESTART_US]
    return edit._replace(restarts=later) if len(later) > 1 else None


def find_unverified_certificate(index: CaseIndex) -> Interval | None:
    """Return a new custom certificate of the last day with which nobody is seen to have connected."""
    states = index.case.history.intervals
    return next((state for state in states if state.qualified_state == "certificate.unverified"), None)


def view_requested_stops(index: CaseIndex) -> list[IncidentView]:
    """Return a view of the guests that users have recently stopped and that are normally running, for each reason."""
    stops = (stop for stop in filter(is_lasting_stop, index.case.findings) if stop.id not in index.during_repair)
    by_reason = group_by_key(((stop.headline.says, stop.headline.because), stop) for stop in stops)
    return [view_equals(equals) for equals in by_reason.values()]


def view_undone_stops(index: CaseIndex) -> list[IncidentView]:
    """Return a view of each stop that somebody undid, together with those that had its time and reason."""
    undone = filter(is_undone_stop, index.case.findings)
    stops = sorted((stop for stop in undone if not _is_stopped_again(index, stop)), key=end_us, reverse=True)
    groups: list[list[Finding]] = []
    for last, *earlier in group_by_key((stop.headline.because, stop) for stop in stops).values():
        groups.append([last])
        for stop in earlier:
            if end_us(stop) <= start_us(groups[-1][0]):
                groups.append([])
            groups[-1].append(stop)
    return list(map(view_equals, groups))


def _is_stopped_again(index: CaseIndex, stop: Finding) -> bool:
    """Return whether the guest of an undone stop was stopped on request again and left off, so it was not missed."""
    last_downtimes = (last for guest in stop.guests for last in index.outages_of(guest)[-1:])
    return any(last.planned and last.stays_down == "stopped_on_request" for last in last_downtimes)


def view_planned_round(index: CaseIndex) -> list[IncidentView]:
    """Return a view of the last round of shutdowns, if that was orderly and began on the last day of the logs."""
    stops = last_round([stop for stop in index.case.findings if stop.class_ == "planned_shutdown" and stop.start])
    is_recent = bool(stops) and index.end is not None and index.end.us - start_us(stops[-1]) <= DAY
    return [view_equals(stops)] if is_recent and all(map(is_orderly_shutdown, stops)) else []


def view_irregular_rounds(index: CaseIndex, others: Sequence[IncidentView]) -> Iterator[IncidentView]:
    """Yield the newest round of each kind of shutdown that hung or had a reason such as a UPS, unless a view has it."""
    shutdowns = (stop for stop in index.case.counted_findings if stop.class_ == "planned_shutdown")
    irregular = sorted(filterfalse(is_orderly_shutdown, shutdowns), key=start_us)
    rounds = list(group_neighbours(irregular, lambda earlier, stop: _is_same_round(earlier[-1], stop)))
    viewed = {finding.id for view in others for finding in view.findings}
    newer_rules: set[str] = set()
    for stops in reversed(rounds):
        rules = {stop.rule for stop in stops}
        if not rules <= newer_rules and viewed.isdisjoint(stop.id for stop in stops):
            yield _view_round(stops)
        newer_rules |= rules


def _view_round(stops: Sequence[Finding]) -> IncidentView:
    """Return the view of shutdowns that the last of the worst stands for."""
    worst = max(reversed(stops), key=lambda stop: stop.criticality.rank)
    return view_equals([stop for stop in stops if is_same_failure(worst, stop)], others=stops)


def last_round(stops: Sequence[Finding]) -> list[Finding]:
    """Return the last of some shutdowns or restarts, with those like it that belong to the same maintenance."""
    return [stop for stop in stops if is_same_failure(stops[-1], stop) and _is_same_round(stop, stops[-1])]


def view_undated_errors(index: CaseIndex, others: Sequence[IncidentView]) -> list[IncidentView]:
    """Return a view of each kind of configuration error that was logged without a time, and so may be the newest."""
    viewed = {finding.id for view in others for finding in view.findings}
    remaining = (finding for finding in index.case.counted_findings if finding.id not in viewed)
    logged = (risk for risk in remaining if risk.class_ == "misconfiguration" and risk.kind is FindingKind.EVENT)
    errors = (error for error in logged if error.is_undated and _is_notable(error) and index.is_from_logs(error))
    return [view_equals(equals) for equals in group_by_key((error.rule, error) for error in errors).values()]


def view_notable_risk(index: CaseIndex) -> IncidentView | None:
    """Return the worst risk or near miss with its equals. Dated findings come first."""
    notable = list(filter(_is_notable, index.case.counted_findings))
    worst = max(notable, key=lambda finding: (finding.start is not None, finding.criticality.rank), default=None)
    if worst is None:
        return None
    equals = (other for other in notable if is_same_failure(worst, other) and _is_same_round(other, worst))
    return view_equals([worst, *(other for other in equals if other.id != worst.id)])


def is_part_of_other_work(index: CaseIndex, work: AssessedIncident) -> bool:
    """Return whether requested work needs no entry of its own, because an incident or a shutdown accounts for it."""
    if not work.is_routine_work:
        return False
    stops = work.view.group
    if is_orderly_shutdown(work.view.head):
        return any(index.incident_of(stop.id) for stop in stops)
    if any(row.incident for row in work.planned_downtimes):
        return True
    if any(_is_reported(index, stop) for stop in stops):
        return False  # The reboot was planned, but not that it left this guest off.
    return all(
        index.returns_of(node).any_between(start_us(stop), end_us(stop)) for stop in stops for node in stop.nodes
    )


def _is_reported(index: CaseIndex, stop: Finding) -> bool:
    tickets = index.case.history.tickets
    return any(ticket.guest in stop.guests and ticket.may_mean(stop.start, stop.end) for ticket in tickets)


def find_guest_stops_of_round(index: CaseIndex, shutdowns: Sequence[Finding]) -> Iterator[GuestOutage]:
    """Yield the stops of guests for some shutdowns, and the migrations and restarts in the hour around these."""
    ids = {shutdown.id for shutdown in shutdowns}
    first_us = min(map(start_us, shutdowns)) - HOUR
    last_us = max(map(end_us, shutdowns)) + HOUR
    # These may be mistakes, and have entries of their own.
    undone = {(guest, stop.end) for stop in filter(is_undone_stop, index.case.findings) for guest in stop.guests}
    bystanders = _find_bystanders(index, ids)
    # The guests keep running if only corosync is stopped, so none has to be moved or restarted for that.
    has_chores = not all(shutdown.is_about("service") for shutdown in shutdowns)
    for down in index.case.guest_outages:
        is_unclaimed = not down.incident and (down.guest, down.interval.end) not in undone
        is_near = all(edge and first_us <= edge.us <= last_us for edge in (down.down_from, down.down_to))
        is_chore = has_chores and is_unclaimed and is_near and down.guest not in bystanders
        if down.planned and (is_chore or not ids.isdisjoint(down.ended_by)):
            yield down


def find_final_stops(index: CaseIndex, stops: Iterable[GuestOutage]) -> Iterator[list[GuestOutage]]:
    """Yield the later stops of each guest that came back from some stops, but was soon stopped for good."""
    returns = {stop.guest: stop.down_to for stop in stops if stop.down_to}
    for guest, back in returns.items():
        outages = index.outages_of(guest)
        last = outages[-1]
        is_left_stopped = last.planned and last.down_to is None and last.kind_of_stop == "stop" and not last.removed
        if is_left_stopped and last.down_from and 0 < last.down_from.us - back.us <= NEARBY_US:
            yield [down for down in outages if down.planned and down.down_from and down.down_from > back]


def _find_bystanders(index: CaseIndex, shutdowns: set[str]) -> set[str]:
    """Return the other guests if a ticket names one that these shutdowns stopped. Their chores would date its recovery."""
    reported = {ticket.guest for ticket in index.case.history.tickets if ticket.guest}
    stops = (down for guest in reported for down in index.outages_of(guest))
    return index.guests.keys() - reported if any(shutdowns.intersection(down.ended_by) for down in stops) else set()


def find_stops_before_removal(index: CaseIndex) -> list[GuestOutage]:
    """Return the stops of the last day after which guests that were meant to run were removed, in order of time."""
    if index.end is None:
        return []
    removed = (down for down in index.case.guest_outages if down.removed and down.planned)
    recent = (down for down in removed if down.down_from and index.end.us - down.down_from.us <= DAY)
    in_use = (down for down in recent if _has_started_at_boot(index, down))
    return sorted(in_use, key=attrgetter("down_from.us"))


def _has_started_at_boot(index: CaseIndex, down: GuestOutage) -> bool:
    """Return whether a boot started a guest. Its configuration, which would say so, was removed with it."""
    vmid = down.guest.partition(":")[2]
    tasks = (task for task in index.events(down.node_before, "task.start") if task.fields.get("tid") == vmid)
    return any(task.program == "pve-guests" and task.fields.get("type") in STARTING_TASKS for task in tasks)


def is_outdated(incident: AssessedIncident, age_us: int) -> bool:
    """Return whether a minor failure without an outage has been over for so long that it is no news."""
    is_minor = not incident.is_outage and incident.rating.level.rank <= ImpactLevel.MINOR.rank
    is_settled = incident.status is Status.RECOVERED or incident.view.head.criticality is Criticality.LOW
    return is_minor and is_settled and not incident.ongoing and age_us > WEEK


def view_equals(findings: Sequence[Finding], others: Sequence[Finding] = ()) -> IncidentView:
    """Return the view of findings outside of any incident that one sentence describes, and of `others` beside them."""
    view = view_alone(list({finding.id: finding for finding in (*findings, *others)}.values()))
    view.group = list(findings)
    return view


def _is_notable(finding: Finding) -> bool:
    """Return whether a risk or near miss can lead the report. It needs at least medium severity and a headline."""
    is_serious = finding.criticality.rank >= Criticality.MEDIUM.rank
    is_warning = finding.class_ in ("misconfiguration", "near_miss")
    return is_warning and is_serious and bool(finding.headline.says)


def _is_same_round(one: Finding, other: Finding) -> bool:
    """Return whether two findings belong to one round of maintenance, or are both undated."""
    if one.start is None or other.start is None:
        return one.start is other.start
    return abs(one.start.us - other.start.us) <= _MAINTENANCE_ROUND_US
