"""The starts that only the summary can qualify: those of fences and of undated states."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.findings.starts import is_open_state
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import failure_time
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.log_context import LogContext
from pveforensics.model import Case, Course, Finding
from pveforensics.timebase import Instant, Meaning


def mark_starts(case: Case) -> Case:
    """Return the case with the meaning of each fence's start."""
    index = CaseIndex(case)
    findings = []
    for finding in case.findings:
        start = finding.start
        if start and finding.class_ == "fencing" and finding.course is Course.EVENT:
            findings.append(replace(finding, start=start.meant_as(_meaning_of_fence(index, finding, start))))
        else:
            findings.append(finding)
    return replace(case, findings=tuple(findings))


def first_seen(logs: LogContext, finding: Finding) -> Instant | None:
    """Return when a failure showed. A state without a start is dated by the command output that proves it."""
    if moment := failure_time(finding):
        return moment
    if not is_open_state(finding) or logs.is_from_logs(finding):
        return None
    latest = max(filter(None, map(logs.time_of, finding.proof)), default=None)
    return latest.meant_as(Meaning.OUTPUT) if latest else None


def first_seen_in(logs: LogContext, view: IncidentView, findings: Sequence[Finding]) -> Instant | None:
    """Return when the first of some findings of an incident showed.

    Another finding may date its main failure. Of a failure that came and went, the episode that lasted counts.
    """
    if view.first_report is not None and view.head in findings:
        return view.first_report.start
    lasting = [finding for finding in findings if finding.id not in view.passing_failures]
    return min(filter(None, (first_seen(logs, finding) for finding in lasting or findings)), default=None)


def _meaning_of_fence(index: CaseIndex, finding: Finding, start: Instant) -> Meaning:
    """Return the meaning of the start of a fence. A reset leaves no line, but follows the last one within a minute."""
    if start.meaning in (Meaning.PEER_REPORT, Meaning.FENCE_ORDER):
        return start.meaning
    return Meaning.PEER_REPORT if index.fence_by_peers(finding) else Meaning.LAST_LINE_BEFORE_LOSS
