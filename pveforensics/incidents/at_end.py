"""The cluster at the end of the logs: its nodes, its guests, and the failures that persist."""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from pveforensics.findings.time_order import start_us
from pveforensics.history.nodes.last_period import CURRENT_US, node_at_end
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_current_failed_start, is_failure
from pveforensics.incidents.impact.guests_at_end import find_guests_at_end, find_nodes_of_guests
from pveforensics.incidents.recovery import has_gone_with_its_nodes
from pveforensics.incidents.start_times import first_seen, mark_starts
from pveforensics.model import POSSIBLE, AtEnd, Case, Course, Finding, GuestState, NodeAtEnd, NodeState
from pveforensics.model.wording import sort_names
from pveforensics.timebase import DAY, Instant, Meaning

_NEED_A_RUNNING_NODE = frozenset({"replication_failure", "task_failure", "service_failure", "clock_jump"})


def add_state_at_end(case: Case) -> Case:
    """Return the case with `at_end`.

    An event that left a node or guest down is not over, so that finding loses its end and counts as ongoing.
    """
    case = mark_starts(case)
    index = CaseIndex(case)
    nodes = tuple(_state_of_node(index, name) for name in sort_names(index.nodes))
    by_name = {node.name: node for node in nodes}
    ongoing = [finding for finding in case.findings if _persists(index, finding, by_name)]
    guests = find_guests_at_end(index, nodes, ongoing)
    homes = find_nodes_of_guests(index, guests)
    at_end = AtEnd(_time_of_states(index, nodes), tuple(each.id for each in ongoing), nodes, guests, guest_nodes=homes)
    unresolved = {finding.id for finding in _events_with_lasting_effect(index, at_end)}
    findings = tuple(
        replace(each, end=None, logged_end=each.end) if each.id in unresolved else each for each in case.findings
    )
    ongoing_ids = unresolved.union(at_end.ongoing)
    at_end = replace(at_end, ongoing=tuple(each.id for each in findings if each.id in ongoing_ids))
    return replace(case, findings=findings, at_end=at_end)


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


def _persists(index: CaseIndex, finding: Finding, nodes: Mapping[str, NodeAtEnd]) -> bool:
    """Return whether a finding is a failure that is still going on at the end of the logs.

    It must have no end and be at least possible. That suffices if it comes from command output or configuration. A
    logged failure must also be dated and must not have stopped with its node. Unless it is a fault that needs a repair,
    a node that reported it must still be logging, so that a recovery would have shown.
    """
    is_open = finding.end is None and finding.recovered_by is None and finding.course is not Course.EVENT
    if not is_open or not is_failure(finding) or finding.confidence < POSSIBLE:
        return False
    if has_gone_with_its_nodes(finding, nodes):
        return False
    # Command output and configuration show the state at the time of collection.
    if not index.is_from_logs(finding):
        return True
    if _has_stopped_with_its_node(finding, nodes):
        return False
    if finding.start is None:
        return False  # Undated lines may be of any age.
    # A fault lasts until it is repaired, whether or not a log continues.
    if finding.course is Course.FAULT:
        return True
    observers = {line.node for line in finding.evidence} & nodes.keys()
    return any(_is_still_observing(index, nodes[name]) and _would_log_end(index, finding, name) for name in observers)


def _has_stopped_with_its_node(finding: Finding, nodes: Mapping[str, NodeAtEnd]) -> bool:
    """Return whether a job or service failed on nodes that no longer run. Damage to hardware or data remains."""
    states = {nodes[name].state if name in nodes else NodeState.UNKNOWN for name in finding.nodes}
    are_nodes_off = bool(states) and states <= {NodeState.DOWN, NodeState.SHUT_DOWN}
    return are_nodes_off and finding.class_ in _NEED_A_RUNNING_NODE


def _is_still_observing(index: CaseIndex, node: NodeAtEnd) -> bool:
    """Return whether a node is running and its log reaches the end of the logs, so that it could log a recovery."""
    is_running = node.state in (NodeState.ONLINE, NodeState.NO_QUORUM, NodeState.CLUSTER_STOPPED)
    return is_running and index.has_current_log(node.name)


def _would_log_end(index: CaseIndex, finding: Finding, node: str) -> bool:
    """Return whether a complete system log, or a log of the programs that report the failure, is current."""
    logs = index.nodes[node].logs
    # Without details of the individual logs, the caller's check of the node's log as a whole has to suffice.
    if not logs or index.end is None:
        return True
    current = [log for log in logs if index.end.us - log.end.us < CURRENT_US]
    cited = {line.path for line in finding.evidence}
    reporters = {program for log in logs if log.path in cited for program in log.programs}
    if finding.class_ == "service_failure":
        reporters.discard("kernel")  # The kernel logs the crash of a service, but not its next start.
        current = [log for log in current if not log.is_kernel_only]
    return any(log.whole or log.path in cited or log.programs & reporters for log in current)


def _events_with_lasting_effect(index: CaseIndex, at_end: AtEnd) -> list[Finding]:
    """Return the last failure that took down each node and guest that is still down, and blocked migrations."""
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
    # The failures of its earlier outages are closed.
    current = [failure for failure in naming if failure.id in (outage.caused_by, *outage.ended_by, *outage.obstacles)]
    if current or outage.caused_by is None or outage.incident in open_incidents:
        return current[-1:]
    return [cause for cause in index.look_up([outage.caused_by]) if is_failure(cause) and cause.course is Course.EVENT]


def _last_failed_start(index: CaseIndex, guest: str) -> list[Finding]:
    """Return the failed start that a guest is down for, unless an unplanned outage was already keeping it down."""
    if any(outage.down_to is None and outage.planned is False for outage in index.outages_of(guest)[-1:]):
        return []
    unstarted = index.record_of(guest).unstarted
    return [failure for failure in index.failures_naming(guest) if is_current_failed_start(failure, unstarted)][-1:]


def _last_end_of_node(index: CaseIndex, node: NodeAtEnd, failures: list[Finding]) -> list[Finding]:
    """Return the failure after which a node did not come back, if there is one."""
    last_return = max(index.returns_of(node.name).at, default=None)
    ends = [each for each in failures if each.is_node_end and node.name in each.nodes]
    return [each for each in ends if last_return is None or (each.start and each.start.us > last_return.us)][-1:]
