"""Whether a failure persists at the end of the logs, is over, or neither is shown.

The outages that a failure states decide that it is over. One without an outage, such as a message in an undated excerpt
or the finding of a stored report, has only its own end.
"""

from collections.abc import Mapping, Sequence

from pveforensics.history.nodes.last_period import CURRENT_US
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import has_damaged_disks, is_failure, runs_twice
from pveforensics.incidents.reported_outages import find_stated_outages
from pveforensics.model import (
    NODE_ENDING_CLASSES,
    POSSIBLE,
    AtEnd,
    Course,
    Coverage,
    Ending,
    Finding,
    NodeAtEnd,
    NodeState,
)
from pveforensics.model.outages import Aspect, Capability, Outage, Outages, SeenIn
from pveforensics.timebase import HOUR, Instant

_NEED_A_RUNNING_NODE = frozenset({"replication_failure", "task_failure", "service_failure", "clock_jump"})
_STATES_AFTER_RETURN = (NodeState.ONLINE, NodeState.SHUT_DOWN, NodeState.CLUSTER_STOPPED)


def is_failing(index: CaseIndex, finding: Finding, nodes: Mapping[str, NodeAtEnd]) -> bool:
    """Return whether a finding is a failure that is still going on at the end of the logs.

    It must have no end and be at least possible. That suffices if it comes from command output or configuration. A
    logged failure must also be dated and must not have stopped with its node. Unless it is a fault that needs a repair,
    a node that reported it must still be logging, so that a recovery would have shown.
    """
    is_open = finding.end is None and finding.recovered_by is None and finding.course is not Course.EVENT
    if not is_open or not is_failure(finding) or finding.confidence < POSSIBLE:
        return False
    if _has_gone_with_its_nodes(finding, nodes):
        return False
    # Command output and configuration show the state at the time of collection.
    if not index.is_from_logs(finding):
        return finding.ending is not Ending.RECOVERY
    if _has_stopped_with_its_node(finding, nodes) or _are_outages_over(finding, index.outages):
        return False
    if finding.start is None:
        return False  # Undated lines may be of any age.
    # A fault lasts until it is repaired, whether or not a log continues. A guest's own log is checked by its tracker.
    if finding.course is Course.FAULT or finding.breaks(Aspect.GUEST_SERVICE):
        return True
    return _would_a_node_log_end(index, finding, nodes)


def _would_a_node_log_end(index: CaseIndex, finding: Finding, nodes: Mapping[str, NodeAtEnd]) -> bool:
    observers = {line.node for line in finding.evidence} & nodes.keys()
    return any(_is_still_observing(index, nodes[name]) and _would_log_end(index, finding, name) for name in observers)


def has_recovered(index: CaseIndex, finding: Finding) -> bool:
    """Return whether a failure of this case is shown working. Its incident dates a panic that has no time."""
    dated_at = index.time_of_node_end(finding) if finding.is_undated else None
    return is_shown_working(finding, index.outages, index.case.at_end, dated_at)


def is_shown_working(finding: Finding, outages: Outages, at_end: AtEnd, dated_at: Instant | None = None) -> bool:
    """Return whether there is positive evidence that a failure is over. Messages that merely stop are none."""
    if finding.id in at_end.ongoing:
        return False
    nodes = {node.name: node for node in at_end.nodes}
    if finding.recovered_by is not None or _has_gone_with_its_nodes(finding, nodes):
        return True
    if _ends_with_return_of_node(finding):
        failed_at = finding.start or finding.end or dated_at
        if failed_at is None or not finding.nodes:
            return False
        return all(_has_returned(nodes.get(name, NodeAtEnd(name)), failed_at, outages) for name in finding.nodes)
    has_own_recovery = finding.course is not Course.EVENT and finding.ending is Ending.RECOVERY
    return has_own_recovery or _are_outages_over(finding, outages)


def find_last_error(index: CaseIndex, failure: Finding) -> Instant | None:
    """Return when a failure last showed. Its end is that time, unless it is a recovery or the next boot."""
    has_ended_with_error = failure.ending in (Ending.LAST_MESSAGE, Ending.SILENCE, Ending.LAPSED)
    times = [failure.start, failure.end if has_ended_with_error else None]
    # The failures of a tracked state last until its end, so only an outage without a dated end adds anything.
    ends = (outage.end for outage in _outages_of(failure, index.outages))
    times += (end for end in ends if end and end.meaning.is_earliest)
    return max(filter(None, times), default=None)


def find_sign_of_work(index: CaseIndex, failure: Finding) -> Instant | None:
    """Return by when all that a failure had stopped is shown to have worked again, or its nodes were removed."""
    signs = [failure.recovered_by, failure.end if failure.ending is Ending.RECOVERY else None]
    signs += (outage.worked_again.at for outage in _outages_of(failure, index.outages) if outage.worked_again)
    signs += (node.since for node in index.case.at_end.nodes if node.removed and node.name in failure.nodes)
    if failure.start and _ends_with_return_of_node(failure):
        nodes = (Capability(Aspect.PRESENT, node=name) for name in failure.nodes)
        returns = (index.outages.first_success(node, failure.start.us - 1) for node in nodes)
        signs += (back.at for back in returns if back)
    return max(filter(None, signs), default=None)


def find_removal(index: CaseIndex, failures: Sequence[Finding]) -> Instant | None:
    """Return when the last guest of some failures was removed, if nothing else has ended any of them."""
    proofs = [outage.worked_again for failure in failures for outage in _outages_of(failure, index.outages)]
    removals = [proof.at for proof in proofs if proof and proof.is_removal]
    return max(removals, default=None) if len(removals) == len(proofs) else None


def _outages_of(failure: Finding, outages: Outages) -> Sequence[Outage]:
    return find_stated_outages(failure, outages) or outages.of_findings([failure])


def _are_outages_over(failure: Finding, outages: Outages) -> bool:
    """Return whether all that a failure stopped has worked again. A guest also runs twice, or on damaged disks."""
    own = _outages_of(failure, outages)
    outlasts_start = runs_twice(failure) or has_damaged_disks(failure)
    return bool(own) and not outlasts_start and all(map(_is_proven_over, own))


def _is_proven_over(outage: Outage) -> bool:
    """Return whether something is seen to work again. Errors that stop prove nothing, but a guest that runs does."""
    proof, aspect = outage.worked_again, outage.capability.aspect
    if proof is None or aspect is Aspect.OTHER:
        return False
    return proof.source is not SeenIn.INFERENCE or aspect is Aspect.RUNNING


def _ends_with_return_of_node(finding: Finding) -> bool:
    """Return whether a node went down in a failure. Its restart ends an outage, but repairs no fault."""
    if finding.course is Course.EVENT:
        return finding.class_ in NODE_ENDING_CLASSES or finding.class_ == "planned_shutdown"
    return finding.course is Course.OUTAGE and finding.ending is Ending.INTERRUPTED and finding.end is not None


def _has_returned(node: NodeAtEnd, failed_at: Instant, outages: Outages) -> bool:
    """Return whether a node came back after a failure. What happened to it after that is another incident."""
    back = outages.first_success(Capability(Aspect.PRESENT, node=node.name), failed_at.us - 1)
    if back is None:
        return False
    # A boot alone is no recovery, because the node may have been waiting for quorum ever since.
    in_cluster = (Capability(aspect, node=node.name) for aspect in (Aspect.QUORUM, Aspect.MEMBER))
    was_in_cluster = any(outages.first_success(capability, back.at.us - 1) for capability in in_cluster)
    return was_in_cluster or node.state in _STATES_AFTER_RETURN


def _has_gone_with_its_nodes(failure: Finding, nodes: Mapping[str, NodeAtEnd]) -> bool:
    """Return whether a failure ended with the removal of its nodes. Their guests may still need a repair."""
    is_about_guests = bool(failure.guests) and not failure.is_node_end
    are_removed = bool(failure.nodes) and all(name in nodes and nodes[name].removed for name in failure.nodes)
    return are_removed and not is_about_guests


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
    current = [log for log in logs if not _hides_recovery(index, finding, log)]
    cited = {line.path for line in finding.evidence}
    reporters = {program for log in logs if log.path in cited for program in log.programs}
    if finding.class_ == "service_failure":
        reporters.discard("kernel")  # The kernel logs the crash of a service, but not its next start.
        current = [log for log in current if not log.is_kernel_only]
    return any(log.whole or log.path in cited or log.programs & reporters for log in current)


def _hides_recovery(index: CaseIndex, failure: Finding, log: Coverage) -> bool:
    """Return whether a log ends early, or has only errors and does not repeat those of a failure until its end."""
    if index.end and index.end.us - log.end.us >= CURRENT_US:
        return True
    silence_us = log.end.us - max((line.at.us for line in failure.evidence if line.at), default=log.end.us)
    if log.has_only_errors:
        return silence_us > CURRENT_US
    # An unfiltered log has a line of cron every hour, and the starts of units.
    is_suspect = failure.class_ == "service_failure" and silence_us > HOUR and "CRON" not in log.programs
    return is_suspect and "systemd" in log.programs and not index.events(log.node, "service.started", "timer.run")
