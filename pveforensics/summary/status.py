"""Whether the logs show the recovery from a failure, an incident, or everything in the bundle."""

from collections.abc import Iterable, Sequence

from pveforensics.model import Course, Ending, Finding, GuestState, ImpactRow, NodeState, Status
from pveforensics.summary.case_index import CaseIndex
from pveforensics.summary.failures import NODE_ENDING_CLASSES, is_failure
from pveforensics.summary.incident_view import IncidentView


def has_recovered(index: CaseIndex, finding: Finding) -> bool:
    """Return whether there is positive evidence that a failure is over."""
    if finding.id in index.case.at_end.ongoing:
        return False
    if finding.recovered_by is not None:
        return True
    if finding.course is Course.EVENT:
        is_about_nodes = finding.class_ in NODE_ENDING_CLASSES | {"planned_shutdown"}
        return _have_nodes_returned(index, finding) if is_about_nodes else _have_guests_restarted(index, finding)
    if finding.ending is Ending.RECOVERY:
        return True
    # Messages that merely stop show no recovery. A restart of the node ends an outage, but repairs no fault.
    is_interrupted = finding.ending is Ending.INTERRUPTED and finding.end is not None
    return is_interrupted and finding.course is not Course.FAULT and _have_nodes_returned(index, finding)


def _have_nodes_returned(index: CaseIndex, finding: Finding) -> bool:
    """Return whether each node booted or rejoined after the failure, and has not failed by the end of the logs."""
    moment = finding.start or finding.end or index.time_of_node_end(finding)
    states = {node.name: node.state for node in index.case.at_end.nodes}
    if moment is None or not finding.nodes:
        return False
    for name in finding.nodes:
        if states.get(name) not in (NodeState.ONLINE, NodeState.SHUT_DOWN, NodeState.CLUSTER_STOPPED):
            return False
        if not any(at.us >= moment.us for at in index.returns_of(name)):
            return False
    return True


def _have_guests_restarted(index: CaseIndex, finding: Finding) -> bool:
    """Return whether a finding took guests down or kept them from starting, and each was started afterward."""
    needs_only_a_start = set(finding.needs_working) == {f"running:{guest}" for guest in finding.guests}
    is_about_downtime = finding.impact.effect == "down" or needs_only_a_start
    if not is_about_downtime or finding.start is None or not finding.guests:
        return False
    for guest in finding.guests:
        starts = [down.end for down in index.intervals(f"guest:{guest}", "down")]
        starts += [run.start for run in index.intervals(f"guest:{guest}", "running")]
        if not any(at is not None and at.us >= (finding.end or finding.start).us for at in starts):
            return False
    return True


def status_of_incident(index: CaseIndex, view: IncidentView, impact: Iterable[ImpactRow]) -> Status:
    """Return the status of one incident. It has recovered if its main failure is over and its guests are back."""
    if any(finding.id in index.case.at_end.ongoing for finding in view.findings):
        return Status.ONGOING
    if not any(map(is_failure, view.findings)):
        return Status.NO_FAILURE
    is_guest_missing = any(row.effect == "down" and row.end is None for row in impact)
    # Without a sign of what became of a guest's newest data, a running guest is no reason for an all-clear.
    is_data_in_doubt = any(
        finding.impact.effect == "data_lost" and finding.ending is Ending.SILENCE for finding in view.findings
    )
    if is_guest_missing or is_data_in_doubt or not all(has_recovered(index, finding) for finding in view.group):
        return Status.UNKNOWN
    return Status.RECOVERED


def overall_status(index: CaseIndex, leading: Status, of_incidents: Sequence[Status]) -> Status:
    """Return the status of the report, given that of the matter that leads it and those of all incidents.

    Any ongoing failure makes it ongoing, and a node or guest in a bad state makes it unknown. Otherwise, the leading
    matter decides. If that is not a failure, the other incidents do.
    """
    at_end = index.case.at_end
    if at_end.ongoing:
        return Status.ONGOING
    has_bad_node = any(node.state in (NodeState.DOWN, NodeState.NO_QUORUM) for node in at_end.nodes)
    has_bad_guest = any(guest.state in (GuestState.DOWN, GuestState.HUNG) for guest in at_end.guests)
    if has_bad_node or has_bad_guest:
        return Status.UNKNOWN
    if leading is not Status.NO_FAILURE:
        return leading
    if not any(map(is_failure, index.case.findings)):
        return Status.NO_FAILURE
    return Status.UNKNOWN if Status.UNKNOWN in of_incidents else Status.RECOVERED
