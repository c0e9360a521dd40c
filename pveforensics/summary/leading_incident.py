"""Which incident leads the report: what is ongoing, or else the newest outage, which is why most bundles exist."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_risk
from pveforensics.incidents.incident_view import IncidentView, choose_leading_incident
from pveforensics.model import NODE_ENDING_CLASSES, Criticality, Finding, ImpactLevel, NodeEndQuery, Status
from pveforensics.summary.assessment import IncidentAssessment
from pveforensics.timebase import DAY, MINUTE

_SAME_EPISODE_US = 5 * MINUTE
"""A failure without a recovery that is logged this shortly before an outage may be a part of it."""

_RECENT_US = 7 * DAY

_Assessments = Mapping[IncidentView, IncidentAssessment]


class ChosenLead(NamedTuple):
    """The incident that leads, and the reason as a clause for `rules test --why headline`."""

    view: IncidentView
    reason: str


def choose_lead(index: CaseIndex, views: Sequence[IncidentView], assessments: _Assessments) -> ChosenLead | None:
    """Return the one of `views` that the headline describes."""
    ongoing = [view for view in views if assessments[view].status is Status.ONGOING]
    critical = [view for view in ongoing if assessments[view].rating.level is ImpactLevel.CRITICAL]
    if view := choose_leading_incident(critical):
        return ChosenLead(view, "it is ongoing with a critical impact")
    worst = choose_leading_incident(_without_superseded(views, assessments))
    if worst is None:
        return None
    heaviest = ChosenLead(worst, "its kind has the highest weight, apart from incidents before the newest outage")
    if worst in ongoing:
        return heaviest
    urgent = [view for view in ongoing if _takes_precedence(index, assessments[view], assessments[worst])]
    if view := choose_leading_incident(urgent):
        return ChosenLead(view, "it is ongoing, and the incident with the highest weight is not")
    if view := choose_leading_incident(_risks_that_matter_more(index, assessments[worst], views)):
        return ChosenLead(view, "it is a serious risk, and the incident with the highest weight is minor and old")
    return heaviest


def find_node_ends(findings: Collection[Finding], queries: Iterable[NodeEndQuery]) -> list[Finding]:
    """Return the ends that each query selects, newest first.

    A mere loss of contact counts only if there is nothing else, because it can also have followed the reboot.
    """
    found = []
    for query in queries:
        ends = [finding for finding in findings if _is_selected(finding, query)]
        proven = [finding for finding in ends if finding.class_ != "node_lost"]
        found += sorted(proven or ends, key=_time_of_end_us, reverse=True)
    return found


def _is_selected(finding: Finding, query: NodeEndQuery) -> bool:
    is_on_node = query.node.lower() in map(str.lower, finding.nodes)
    return finding.class_ in NODE_ENDING_CLASSES and is_on_node and _time_of_end_us(finding) > query.after_us


def _time_of_end_us(finding: Finding) -> int:
    # Login records date a crash only by the boot that followed it.
    time = finding.start or finding.end
    return time.us if time else 0


def find_requested_lead(index: CaseIndex, views: Collection[IncidentView]) -> IncidentView | None:
    """Return the incident that the options name as the leading one, if there is one."""
    ends = find_node_ends(index.findings.values(), index.case.options.lead)
    return next((view for end in ends for view in views if end.id in view.incident.findings), None)


def _without_superseded(views: Sequence[IncidentView], assessments: _Assessments) -> list[IncidentView]:
    """Leave out the incidents that were over when the newest outage began."""
    outages = (view for view in views if assessments[view].is_outage)
    newest = max(filter(None, (view.start for view in outages)), default=None)
    if newest is None:
        return list(views)

    def is_superseded(view: IncidentView) -> bool:
        status = assessments[view].status
        if view.end is None or status is Status.ONGOING:
            return False
        return view.end.us < newest.us - (0 if status is Status.RECOVERED else _SAME_EPISODE_US)

    return [view for view in views if not is_superseded(view)]


def _takes_precedence(index: CaseIndex, ongoing: IncidentAssessment, past: IncidentAssessment) -> bool:
    """Return whether an ongoing incident leads instead of a heavier one in which nothing is known to last.

    A failure of low severity yields to a recent, severe incident. An incident that may not be over yields only to a
    later one with a major impact or catastrophic severity.
    """
    lasting = (finding for finding in ongoing.view.findings if finding.id in index.ongoing)
    rank = max(finding.criticality.rank for finding in lasting)
    if past.status is Status.RECOVERED or _is_older_than(index, past.view, DAY):
        is_severe = any(problem.criticality.rank >= Criticality.HIGH.rank for problem in past.view.problems)
        is_recent = not _is_older_than(index, past.view, _RECENT_US)
        return rank >= (Criticality.MEDIUM if is_severe and is_recent else Criticality.LOW).rank
    start, end = ongoing.view.start, past.view.end
    is_later = start is not None and end is not None and start.us > end.us
    return is_later and (rank == Criticality.CATASTROPHIC.rank or ongoing.rating.level is ImpactLevel.MAJOR)


def _is_older_than(index: CaseIndex, view: IncidentView, age_us: int) -> bool:
    return index.end is not None and view.end is not None and index.end.us - view.end.us >= age_us


def _risks_that_matter_more(
    index: CaseIndex, past: IncidentAssessment, views: Sequence[IncidentView]
) -> list[IncidentView]:
    """Return the serious risks, if the incident is a minor one that recovered long ago or before the system logs."""
    end = past.view.end
    system_logs = (source for source in index.case.sources if source.kind in ("syslog", "journal"))
    first_line = min(filter(None, (source.first for source in system_logs)), default=None)
    is_before_logs = first_line is not None and end is not None and end.us < first_line.us
    is_old = is_before_logs or _is_older_than(index, past.view, _RECENT_US)
    if not is_old or past.status is not Status.RECOVERED or past.rating.level.rank > ImpactLevel.MINOR.rank:
        return []
    return [view for view in views if is_risk(view.head) and view.head.criticality.rank >= Criticality.HIGH.rank]
