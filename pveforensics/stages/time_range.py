"""Applies `--since`. The stages before Decide read the earlier lines too, because those show what is old.

The option therefore selects what is reported, and never changes how it is judged. `--until` cuts the logs when they are
dated, so that the state at their end is the one at that time.
"""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from pveforensics.findings.checks import recount_checks
from pveforensics.incidents.assess import Assessment
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_risk
from pveforensics.incidents.outage_rows import OutageTable
from pveforensics.model import Case, Event, Evidence, Finding, GuestOutage, NodeInfo
from pveforensics.timebase import FOREVER_US, Instant


def drop_earlier_matters(case: Case, since: Instant | None) -> Case:
    """Return the case without what was over before a time. An incident that reaches into the range stays whole."""
    if since is None:
        return case
    current = _find_current(case, since)
    active = current - _risks_behind_incidents(case)
    incidents = tuple(incident for incident in case.incidents if not active.isdisjoint(incident.findings))
    current.update(key for incident in incidents for key in incident.findings)
    case = _with_only(replace(case, incidents=incidents), current)
    owners = {incident.id for incident in incidents}
    downtimes = (down for down in case.guest_outages if down.incident in owners or _end_us(down.down_to) >= since.us)
    return replace(
        case,
        guest_outages=tuple(downtimes),
        unexplained=_events_since(case.unexplained, since),
        benign=tuple(line for line in case.benign if _last_line_us(line.evidence) >= since.us),
    )


def _with_only(case: Case, finding_ids: set[str]) -> Case:
    """Return the case with only these findings, and without the references to the others."""
    case = case.with_all_findings(finding for finding in case.all_findings if finding.id in finding_ids)
    at_end = replace(
        case.at_end,
        ongoing=tuple(key for key in case.at_end.ongoing if key in finding_ids),
        unconfirmed=tuple(key for key in case.at_end.unconfirmed if key in finding_ids),
    )
    needs = tuple(need for need in case.requirements if need.finding is None or need.finding in finding_ids)
    return replace(case, at_end=at_end, requirements=needs, checks=recount_checks(case.checks, case.all_findings))


def _find_current(case: Case, since: Instant) -> set[str]:
    """Return the IDs of the findings that show from a time on, that persist, or that keep a guest down until then."""
    current = {finding.id for finding in case.all_findings if _last_sign_us(finding) >= since.us}
    if _end_us(case.at_end.at) >= since.us:
        current.update(case.at_end.ongoing)
    downtimes = (down for down in case.guest_outages if _end_us(down.down_to) >= since.us)
    return current.union(*map(_findings_behind, downtimes))


def _risks_behind_incidents(case: Case) -> set[str]:
    """Return the IDs of the collected risks that only help to explain a dated incident, and so do not prolong it."""
    risks = {finding.id for finding in case.all_findings if finding.start is None and is_risk(finding)}
    members = (key for incident in case.incidents if incident.start for key in incident.findings)
    return risks.intersection(members).difference(case.at_end.ongoing)


def _findings_behind(down: GuestOutage) -> Iterable[str]:
    """Return what accounts for a downtime. Work that left a guest stopped on purpose is over."""
    if down.down_to is None and down.planned is not False:
        return ()
    return filter(None, (down.caused_by, *down.ended_by, *down.obstacles))


def _last_sign_us(finding: Finding) -> int:
    """Return when a finding last showed. One without a time is a collected state, and belongs to any range."""
    if finding.start is None or finding.end is not None:
        return _end_us(finding.end)
    # A row of command output has the time of the collection, however old the failure is.
    lines_us = (min(line.at.us, _end_us(finding.recovered_by)) for line in finding.evidence if line.at)
    return max((finding.start.us, *lines_us))


def _last_line_us(lines: Sequence[Evidence]) -> int:
    return max((line.at.us for line in lines if line.at), default=FOREVER_US)


def _end_us(end: Instant | None) -> int:
    return end.us if end else FOREVER_US


def _events_since(events: Iterable[Event], since: Instant) -> tuple[Event, ...]:
    return tuple(event for event in events if _end_us(event.last or event.at) >= since.us)


def limit_coverage(case: Case, assessment: Assessment, since: Instant | None) -> tuple[Case, Assessment]:
    """Return both with only the rows and the coverage of the range, so that no all-clear extends to an earlier time."""
    if since is None:
        return case, assessment
    nodes = tuple(_with_coverage_since(node, since) for node in case.nodes)
    owners = {incident.id for incident in assessment.incidents}
    table = OutageTable(
        (row for row in assessment.table.rows if row.incident in owners or row.end_us >= since.us),
        assessment.table.possible_downtimes,
    )
    counted = CaseIndex(replace(assessment.counted.case, nodes=nodes))
    return replace(case, nodes=nodes), Assessment(counted, assessment.incidents, table)


def _with_coverage_since(node: NodeInfo, since: Instant) -> NodeInfo:
    return replace(
        node,
        coverage=tuple((max(start, since), end) for start, end in node.coverage if end >= since),
        boots=tuple(boot for boot in node.boots if _end_us(boot.next_start or boot.end) >= since.us),
        periods=tuple(period for period in node.periods if _end_us(period.end) >= since.us),
    )


def drop_earlier_records(case: Case, since: Instant | None) -> Case:
    """Return the finished case without the earlier events and states, which its sentences no longer need."""
    if since is None:
        return case
    history = replace(
        case.history,
        intervals=tuple(state for state in case.history.intervals if _end_us(state.end) >= since.us),
        partitions=tuple(part for part in case.history.partitions if _end_us(part.end) >= since.us),
        beliefs=tuple(belief for belief in case.history.beliefs if _end_us(belief.end) >= since.us),
    )
    return replace(case, events=_events_since(case.events, since), history=history)
