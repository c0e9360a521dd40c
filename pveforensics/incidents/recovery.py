"""Whether a finding is over at the end of the logs, according to its outages. The steps and the summary both ask here."""

from collections.abc import Mapping

from pveforensics.findings.time_order import end_us, start_us
from pveforensics.model import (
    NODE_ENDING_CLASSES,
    AtEnd,
    Course,
    Ending,
    Finding,
    NodeAtEnd,
    NodeState,
)
from pveforensics.model.outages import Aspect, Capability, Outages
from pveforensics.timebase import SECOND, Instant

_STATES_AFTER_RETURN = (NodeState.ONLINE, NodeState.SHUT_DOWN, NodeState.CLUSTER_STOPPED)


def has_gone_with_its_nodes(failure: Finding, nodes: Mapping[str, NodeAtEnd]) -> bool:
    """Return whether a failure ended with the removal of its nodes. Their guests may still need a repair."""
    is_about_guests = bool(failure.guests) and not failure.is_node_end
    are_removed = bool(failure.nodes) and all(name in nodes and nodes[name].removed for name in failure.nodes)
    return are_removed and not is_about_guests


def is_over(finding: Finding, outages: Outages, at_end: AtEnd, dated_at: Instant | None = None) -> bool:
    """Return whether there is positive evidence that a failure is over. `dated_at` dates one that has no time."""
    if finding.id in at_end.ongoing:
        return False
    nodes = {node.name: node for node in at_end.nodes}
    if finding.recovered_by is not None or has_gone_with_its_nodes(finding, nodes):
        return True
    if finding.course is Course.EVENT:
        if finding.class_ not in NODE_ENDING_CLASSES | {"planned_shutdown"}:
            return _have_guests_restarted(finding, outages)
    # Messages that merely stop show no recovery. A restart of the node ends an outage, but repairs no fault.
    elif finding.ending is not Ending.INTERRUPTED or finding.end is None or finding.course is Course.FAULT:
        return finding.ending is Ending.RECOVERY
    failed_at = finding.start or finding.end or dated_at
    if failed_at is None or not finding.nodes:
        return False
    return all(_has_returned(nodes.get(name, NodeAtEnd(name)), failed_at, outages) for name in finding.nodes)


def has_stopped_reporting(finding: Finding) -> bool:
    """Return whether the messages of an outage ended, with or without a recovery. A sparse log shows no such end."""
    return finding.course is Course.OUTAGE and finding.end is not None and finding.ending is not Ending.LAPSED


def _has_returned(node: NodeAtEnd, failed_at: Instant, outages: Outages) -> bool:
    """Return whether a node came back after a failure. What happened to it after that is another incident."""
    back = outages.first_success(Capability(Aspect.PRESENT, node=node.name), failed_at.us - 1)
    if back is None:
        return False
    # A boot alone is no recovery, because the node may have been waiting for quorum ever since.
    in_cluster = (Capability(aspect, node=node.name) for aspect in (Aspect.QUORUM, Aspect.MEMBER))
    was_in_cluster = any(outages.first_success(capability, back.at.us - 1) for capability in in_cluster)
    return was_in_cluster or node.state in _STATES_AFTER_RETURN


def _have_guests_restarted(finding: Finding, outages: Outages) -> bool:
    """Return whether a finding took guests down or kept them from starting, and each was started afterward."""
    if finding.start is None or not finding.guests:
        return False
    guests = [Capability(Aspect.RUNNING, guest) for guest in finding.guests]
    is_about_downtime = finding.impact.effect == "down" or set(finding.needs_working) == set(map(str, guests))
    if not is_about_downtime and not _has_stopped_its_guests(finding, outages):
        return False
    failed_us = (finding.end or finding.start).us
    return all(outages.first_success(running, failed_us - 1) for running in guests)


def _has_stopped_its_guests(finding: Finding, outages: Outages) -> bool:
    """Return whether a shortage, such as one that ended in an OOM kill, began a downtime of each of its guests."""
    if finding.class_ != "resource_exhaustion":
        return False
    first_us = start_us(finding) - SECOND
    last_us = end_us(finding) + 5 * SECOND
    latest = (outages.latest(Capability(Aspect.RUNNING, guest), last_us) for guest in finding.guests)
    return all(outage and any(first_us <= stop.at.us <= last_us for stop in outage.failures) for outage in latest)
