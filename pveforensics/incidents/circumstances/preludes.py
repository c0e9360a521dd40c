"""Finds the shutdowns and disk errors that came before a failure. Their order shows no cause."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.findings.time_order import time_order
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import (
    is_reboot,
    is_skipped_at_boot,
)
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Evidence, Finding, GuestOutage
from pveforensics.timebase import DAY, Instant

_DISK_RULES = frozenset(
    {"disk-errors", "disk-vanished", "several-disks-fail", "disks-fail-behind-one-controller", "disk-controller-fails"}
)


class DiskError(NamedTuple):
    """A dated line of a finding about a disk."""

    at: Instant
    line: Evidence
    fault: Finding


def find_opening_shutdowns(index: CaseIndex, incident: AssessedIncident) -> list[Finding]:
    """Return the shutdowns from which guests did not return, or only without a network, in order of time."""
    restarts = [down for down in incident.guests if down.is_failed_restart]
    restarts += _stops_before_skipped_starts(index, incident)
    restarts += _stops_before_boot_without_network(index, incident)
    ends = index.look_up(dict.fromkeys(key for down in restarts for key in down.ended_by[:1]))
    return sorted((end for end in ends if end.rule == "orderly-shutdown"), key=time_order)


def _stops_before_skipped_starts(index: CaseIndex, incident: AssessedIncident) -> Iterator[GuestOutage]:
    """Yield the downtimes of the guests that a boot left off. These count as planned, so no failure has them."""
    for skipped in filter(is_skipped_at_boot, incident.view.group):
        downtimes = (down for guest in skipped.guests for down in index.outages_of(guest))
        yield from (down for down in downtimes if down.down_from == skipped.start)


def _stops_before_boot_without_network(index: CaseIndex, incident: AssessedIncident) -> Iterator[GuestOutage]:
    """Yield the downtimes for a reboot, if the network of the node failed between its boot and the start of a guest."""
    head = incident.view.head
    if head.class_ != "network_failure" or head.start is None or len(head.nodes) != 1:
        return
    node, failed_us = head.nodes[0], head.start.us
    downtimes = (
        down for row in incident.impact for down in index.downtimes_of(row.guest).touching(failed_us, failed_us)
    )
    for down in downtimes:
        if down.down_from is None or down.node_before != node:
            continue
        was_rebooted = any(map(is_reboot, index.look_up(down.ended_by[:1])))
        if was_rebooted and index.returns_of(node).any_between(down.down_from.us, failed_us):
            yield down


def find_earlier_disk_errors(index: CaseIndex, incident: AssessedIncident) -> list[DiskError]:
    """Return the disk errors that a node logged in the last day before it hung or went down, in order of time."""
    head = incident.view.head
    if head.start is None or len(head.nodes) != 1 or not (head.is_node_end or head.class_ == "kernel_crash"):
        return []
    return _disk_errors_before(index, head.nodes[0], head.start)


def _disk_errors_before(index: CaseIndex, node: str, failed_at: Instant) -> list[DiskError]:
    since_us = failed_at.us - DAY
    near = index.dated_findings.touching(since_us, failed_at.us)
    faults = (finding for finding in near if finding.rule in _DISK_RULES and finding.nodes == (node,))
    errors = (DiskError(line.at, line, fault) for fault in faults for line in fault.evidence if line.at)
    return sorted((error for error in errors if since_us <= error.at.us <= failed_at.us), key=lambda error: error.at.us)
