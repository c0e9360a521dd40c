"""Finds the disk errors that came before a failure. Their order shows no cause."""

from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Evidence, Finding
from pveforensics.timebase import DAY, Instant

_DISK_RULES = frozenset(
    {"disk-errors", "disk-vanished", "several-disks-fail", "disks-fail-behind-one-controller", "disk-controller-fails"}
)


class DiskError(NamedTuple):
    """A dated line of a finding about a disk."""

    at: Instant
    line: Evidence
    fault: Finding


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
