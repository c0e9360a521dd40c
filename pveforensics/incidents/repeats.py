"""The failures outside an incident that repeat it."""

from collections.abc import Sequence
from itertools import islice

from pveforensics.findings.time_order import start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import failure_time, is_failure, quoted_reason
from pveforensics.incidents.incident_view import (
    IncidentView,
)
from pveforensics.model import (
    Course,
    Finding,
)
from pveforensics.timebase import MINUTE, Instant

_SIMILAR_US = 5 * MINUTE
_MOST_SIMILAR = 2
_AFTER_BACKUP_US = 30 * MINUTE


def find_similar_tasks(index: CaseIndex, view: IncidentView, root: Finding) -> list[Finding]:
    """Return the first tasks on other nodes that failed like an incident's first fault, and so may share its cause."""
    failed = failure_time(root)
    if failed is None or root.class_ != "task_failure":
        return []
    nearby = index.dated_findings.around(failed, _SIMILAR_US)
    similar = (finding for finding in nearby if _is_similar_task(root, finding))
    outside = (task for task in similar if task.id not in view.incident.findings)
    return list(islice(outside, _MOST_SIMILAR))


def _is_similar_task(task: Finding, other: Finding) -> bool:
    """Return whether two tasks of one kind failed on different nodes for the same stated reason within minutes."""
    if other.rule != task.rule or not set(task.nodes).isdisjoint(other.nodes):
        return False
    reason, other_reason = (finding.headline.because or quoted_reason(finding) for finding in (task, other))
    failed, other_failed = failure_time(task), failure_time(other)
    if not reason or reason != other_reason or failed is None or other_failed is None:
        return False
    return abs(failed.us - other_failed.us) <= _SIMILAR_US


def find_recurrence(index: CaseIndex, findings: Sequence[Finding]) -> Finding | None:
    """Return the last repetition of these events on their nodes."""
    last = max((finding.start for finding in findings if finding.start), default=None)
    if last is None:
        return None
    events = [finding for finding in findings if finding.course is Course.EVENT and is_failure(finding)]
    others = index.in_order(filter(None, (_last_repetition(index, event) for event in events)))
    return max((other for other in others if start_us(other) > last.us), key=start_us, default=None)


def _last_repetition(index: CaseIndex, event: Finding) -> Finding | None:
    """Return the last time that a node had the same shortage. Other events differ in their task, device or cause."""
    if event.class_ != "resource_exhaustion":
        return None
    return index.latest_like(event, same_guests=event.headline.about != "nodes")


def follow_backup_starts(index: CaseIndex, starts: Sequence[Instant], nodes: Sequence[str]) -> bool:
    """Return whether one of these nodes began a backup shortly before each start."""
    kinds = ("backup.job_start", "backup.guest_start")
    backups = [index.event_series(node, kind).by_time for node in nodes for kind in kinds]
    return all(any(events.touching(start.us - _AFTER_BACKUP_US, start.us) for events in backups) for start in starts)
