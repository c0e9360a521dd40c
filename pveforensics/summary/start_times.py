"""Records what the start of a finding stands for, where that follows from the finding and not from a single line.

Trackers mark the times that they choose, such as the last line of a boot. But one line can be the moment of one failure
and only the detection of another, which is known once a rule has classified it.
"""

from msgspec.structs import replace

from pveforensics.model import Case, Course, Finding
from pveforensics.summary.case_index import CaseIndex
from pveforensics.summary.failures import failure_time
from pveforensics.summary.milestones import find_fence_by_peers
from pveforensics.timebase import SECOND, Instant, Meaning

_LOGGED_AFTER_CHECK = frozenset({"storage_failure", "hardware_error", "replication_divergence", "stuck_lock"})
"""These failures are logged only after a timeout or a later check, so they can be older than their first line."""

_POLL_US = 15 * SECOND
"""The status daemon has checked every storage within this time."""


def mark_starts(case: Case) -> Case:
    """Return the case with the meaning of each finding's start."""
    index = CaseIndex(case)
    findings = []
    for finding in case.findings:
        start = finding.start and finding.start.meant_as(_meaning_of_start(index, finding, finding.start))
        findings.append(replace(finding, start=start))
    return replace(case, findings=tuple(findings))


def first_seen(index: CaseIndex, finding: Finding) -> Instant | None:
    """Return when a failure showed. A state without a start is dated by the command output that proves it."""
    if moment := failure_time(finding):
        return moment
    if not _is_state_in_output(index, finding):
        return None
    latest = max(filter(None, map(index.time_of, finding.proof)), default=None)
    return latest.meant_as(Meaning.OUTPUT) if latest else None


def _meaning_of_start(index: CaseIndex, finding: Finding, start: Instant) -> Meaning:
    if finding.class_ == "fencing" and finding.course is Course.EVENT:
        return _meaning_of_fence(index, finding, start)
    if _is_state_in_output(index, finding) and index.lines_at(start, finding.evidence):
        return Meaning.OUTPUT
    can_be_older = finding.class_ in _LOGGED_AFTER_CHECK and finding.course is not Course.EVENT
    if not can_be_older or start.meaning is not Meaning.ITSELF or not index.is_from_logs(finding):
        return start.meaning
    return _meaning_of_first_line(index, finding, start)


def _meaning_of_first_line(index: CaseIndex, finding: Finding, start: Instant) -> Meaning:
    """Return the meaning of the first line of a lasting failure that can be older than that line."""
    if finding.class_ == "hardware_error" and _is_logged_by_kernel(index, finding, start):
        return Meaning.ITSELF
    is_outage = finding.course is Course.OUTAGE
    if is_outage and _is_in_first_poll(index, finding, start):
        return Meaning.LOG_START
    # Errors that have stopped are reported as occurrences, each of which has its own time.
    is_one_state = finding.end is None or (is_outage and not finding.intermittent)
    return Meaning.DETECTED if is_one_state else Meaning.ITSELF


def _meaning_of_fence(index: CaseIndex, finding: Finding, start: Instant) -> Meaning:
    """Return the meaning of the start of a fence. A reset leaves no line, but follows the last one within a minute."""
    if start.meaning in (Meaning.PEER_REPORT, Meaning.FENCE_ORDER):
        return start.meaning
    return Meaning.PEER_REPORT if find_fence_by_peers(index, finding) else Meaning.LAST_LINE_BEFORE_LOSS


def _is_state_in_output(index: CaseIndex, finding: Finding) -> bool:
    """Return whether a finding is a state that has no end and cites no log, such as a pool in `zpool status`."""
    return finding.course is not Course.EVENT and finding.end is None and not index.is_from_logs(finding)


def _is_logged_by_kernel(index: CaseIndex, finding: Finding, start: Instant) -> bool:
    """Return whether the kernel wrote the first line. It logs an error at once, whereas daemons such as smartd poll."""
    lines = index.lines_at(start, finding.evidence)
    return any(event.program == "kernel" for line in lines for event in index.events_with_line(line))


def _is_in_first_poll(index: CaseIndex, finding: Finding, start: Instant) -> bool:
    """Return whether a failure already shows at the very start of its node's log."""
    coverages = (index.nodes[name].coverage for name in finding.nodes if name in index.nodes)
    log_starts = (min(first for first, _ in spans) for spans in coverages if spans)
    return any(start.us - first.us < _POLL_US for first in log_starts)
