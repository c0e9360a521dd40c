"""The cluster at the end of the logs: its nodes, its guests, and the failures that persist."""

from collections.abc import Iterable

from msgspec.structs import replace

from pveforensics.findings.time_order import start_us
from pveforensics.history.nodes.last_period import node_at_end
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.blockers import find_blockers, find_last_failed_start
from pveforensics.incidents.endings.unconfirmed_jobs import is_unconfirmed
from pveforensics.incidents.failures import is_failure, is_lasting_stop
from pveforensics.incidents.health import is_failing
from pveforensics.incidents.impact.guests_at_end import find_guests_at_end, find_nodes_of_guests
from pveforensics.incidents.start_times import first_seen, mark_starts
from pveforensics.model import AtEnd, Case, Course, Finding, GuestAtEnd, GuestState, NodeAtEnd, NodeState
from pveforensics.model.wording import sort_names
from pveforensics.timebase import DAY, Instant, Meaning


def add_state_at_end(case: Case) -> Case:
    """Return the case with `at_end`.

    An event that left a node or guest down is not over, so that finding loses its end and counts as ongoing.
    """
    case = mark_starts(case)
    index = CaseIndex(case)
    nodes = tuple(_state_of_node(index, name) for name in sort_names(index.nodes))
    by_name = {node.name: node for node in nodes}
    unconfirmed = dict.fromkeys(finding.id for finding in case.findings if is_unconfirmed(index, finding))
    decidable = (finding for finding in case.findings if finding.id not in unconfirmed)
    ongoing = [finding for finding in decidable if is_failing(index, finding, by_name)]
    guests = _with_blockers(index, find_guests_at_end(index, nodes, ongoing), ongoing)
    homes = find_nodes_of_guests(index, guests)
    at_end = AtEnd(_time_of_states(index, nodes), tuple(each.id for each in ongoing), nodes, guests, guest_nodes=homes)
    unresolved = {finding.id for finding in _events_with_lasting_effect(index, at_end)}
    findings = tuple(
        replace(each, end=None, logged_end=each.end) if each.id in unresolved else each for each in case.findings
    )
    ongoing_ids = unresolved.union(at_end.ongoing)
    at_end = replace(at_end, ongoing=tuple(each.id for each in findings if each.id in ongoing_ids))
    return replace(case, findings=findings, at_end=replace(at_end, unconfirmed=tuple(unconfirmed)))


def _with_blockers(index: CaseIndex, guests: Iterable[GuestAtEnd], ongoing: list[Finding]) -> tuple[GuestAtEnd, ...]:
    ids = {failure.id for failure in ongoing}
    return tuple(
        replace(guest, blockers=find_blockers(index, guest, ids)) if guest.state is GuestState.DOWN else guest
        for guest in guests
    )


def _state_of_node(index: CaseIndex, name: str) -> NodeAtEnd:
    """Return the last state of a node. One that was removed after it had left is neither down nor missing."""
    node = node_at_end(index.nodes[name])
    removals = index.intervals(f"node:{name}", "removed")
    if removals and (node.is_unavailable or node.state is NodeState.UNKNOWN):
        return NodeAtEnd(name, since=removals[0].start, evidence=removals[0].evidence, removed=True)
    failed_logins = index.intervals(f"node:{name}", "uncollected")
    if not failed_logins or node.is_unavailable or index.has_current_log(name):
        return node
    last = failed_logins[-1]
    return replace(node, login_problem=last.fields["problem"], evidence=(*node.evidence, *last.evidence[:1]))


def _time_of_states(index: CaseIndex, nodes: Iterable[NodeAtEnd]) -> Instant | None:
    """Return the end of the logs, or a later time that only command output or a list of boots shows."""
    if index.end is None:
        return None
    seen = (first_seen(index, finding) for finding in index.case.findings if is_failure(finding))
    outputs = (moment for moment in seen if moment and moment.meaning is Meaning.OUTPUT)
    boot_ends = (boot.end for node in index.nodes.values() for boot in node.boots)
    return max((index.end, *filter(None, (*boot_ends, *outputs, *(node.since for node in nodes)))))


def _events_with_lasting_effect(index: CaseIndex, at_end: AtEnd) -> list[Finding]:
    """Return the last failure that took down each node and guest that is still down, and blocked actions."""
    failures = [finding for finding in index.case.findings if is_failure(finding) and finding.start is not None]
    lasting = []
    for node in at_end.nodes:
        if node.state is NodeState.DOWN or node.absent:
            lasting += _last_end_of_node(index, node, failures)
    owners = map(index.incident_of, (*at_end.ongoing, *(failure.id for failure in lasting)))
    open_incidents = {incident.id for incident in owners if incident}
    for guest in at_end.guests:
        if guest.state is GuestState.DOWN:
            lasting += _last_end_of_guest(index, guest.guest, open_incidents)
            lasting += _last_failed_start(index, guest.guest)
    return [*lasting, *_blocked_migrations(index)]


def _blocked_migrations(index: CaseIndex) -> list[Finding]:
    """Return the migrations of the last day that would fail again, because their target still cannot receive guests."""
    cited = {line for obstacle in index.findings_of_rules(("node-closed-to-transfers",)) for line in obstacle.evidence}
    if not cited or index.end is None:
        return []
    recent = (task for task in index.findings_of_rules(("migration-failed",)) if index.end.us - start_us(task) <= DAY)
    return [task for task in recent if task.recovered_by is None and not cited.isdisjoint(task.evidence)]


def _last_end_of_guest(index: CaseIndex, guest: str, open_incidents: set[str]) -> list[Finding]:
    """Return the failure that left a guest down. The end of its node counts only if nothing else of it persists."""
    naming = [failure for failure in index.failures_naming(guest) if failure.start and failure.impact.effect == "down"]
    outages = index.outages_of(guest)
    if not outages or outages[-1].down_to is not None:
        return naming[-1:]
    outage = outages[-1]
    if outage.is_left_off and (stops := _lasting_stops_of(index, guest)):
        return stops
    # The failures of its earlier outages are closed.
    current = [failure for failure in naming if failure.id in (outage.caused_by, *outage.ended_by, *outage.obstacles)]
    if current or outage.caused_by is None or outage.incident in open_incidents:
        return current[-1:]
    return [cause for cause in filter(is_failure, index.look_up([outage.caused_by])) if cause.course is Course.EVENT]


def _lasting_stops_of(index: CaseIndex, guest: str) -> list[Finding]:
    return [stop for stop in filter(is_lasting_stop, index.case.findings) if guest in stop.guests]


def _last_failed_start(index: CaseIndex, guest: str) -> list[Finding]:
    """Return the failed start that a guest is down for, unless an unplanned outage was already keeping it down."""
    if any(outage.down_to is None and outage.planned is False for outage in index.outages_of(guest)[-1:]):
        return []
    return find_last_failed_start(index, guest)


def _last_end_of_node(index: CaseIndex, node: NodeAtEnd, failures: list[Finding]) -> list[Finding]:
    """Return the failure after which a node did not come back, if there is one."""
    last_return = max(index.returns_of(node.name).at, default=None)
    ends = [each for each in failures if each.is_node_end and node.name in each.nodes]
    return [each for each in ends if last_return is None or (each.start and each.start.us > last_return.us)][-1:]
