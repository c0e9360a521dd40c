"""One incident in brief: its title, severity and status, and the part that each of its findings plays."""

from collections.abc import Sequence

from pveforensics.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import failure_time, is_failure, is_risk, nodes_of
from pveforensics.incidents.impact_level import ImpactRating
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.root_cause import find_node_loss, find_risks
from pveforensics.model import Criticality, Finding, FindingRole, ImpactLevel, ImpactRow, IncidentSummary, Status
from pveforensics.summary.clauses import describe, title_of, write_clause
from pveforensics.summary.impact import describe_impact
from pveforensics.summary.impact_unproven import describe_unproven_effects, describe_without_guests
from pveforensics.wording import sort_names

_ROLES_OF_CLASSES = {"planned_shutdown": "planned", "evidence_gap": "evidence_gap"}


def summarize_incident(
    index: CaseIndex, view: IncidentView, root: Finding, status: Status, impact: str
) -> IncidentSummary:
    """Return the summary of one incident."""
    title = describe(view.group, index.count_nodes())
    return IncidentSummary(
        incident=view.incident.id,
        title=_with_ongoing_failure(index, view, title),
        head=view.head.id,
        kind=view.head.rule,
        kind_title=f"{title}, and similar incidents",
        severity=most_severe(view.problems, view.head).criticality,
        status=status,
        start=min(filter(None, map(failure_time, find_node_loss(view) or view.group)), default=view.start),
        end=view.end,
        nodes=tuple(sort_names(nodes_of(view.group))),
        roles=_assign_roles(index, view, root),
        impact=impact,
    )


def _with_ongoing_failure(index: CaseIndex, view: IncidentView, title: str) -> str:
    """Add what makes the incident ongoing, if that is not the failure in its title."""
    ongoing = [each for each in view.findings if each.id in index.ongoing]
    if not ongoing or any(each in view.group for each in ongoing):
        return title
    return f"{title}. {write_clause(ongoing[:1], 'present', index.count_nodes()) or title_of(ongoing[0])}"


def most_severe(findings: Sequence[Finding], preferred: Finding) -> Finding:
    """Return the finding that sets the severity; among equals the preferred one."""
    return max((preferred, *findings), key=lambda each: each.criticality.rank)


def summarize_impact(index: CaseIndex, view: IncidentView, rows: Sequence[ImpactRow], rating: ImpactRating) -> str:
    """Return the impact in a few sentences. Silence does not prove that there was none, so that takes a rating."""
    if not rows and rating.level is ImpactLevel.NONE:
        return rating.reason
    sentences = [*describe_impact(index, rows), *describe_unproven_effects(index, view.findings, rows)]
    return " ".join(sentences) or describe_without_guests(index, view.findings)


def _assign_roles(index: CaseIndex, view: IncidentView, root: Finding) -> tuple[FindingRole, ...]:
    """Return the findings by rule and role: the root cause first, and risks last."""
    relevant = [each for each in view.findings if not is_risk(each) or each.criticality is not Criticality.INFO]
    findings = {each.id: each for each in (root, *relevant, *find_risks(index, view)[:1])}
    effects = {link.effect for link in view.incident.links}
    groups = group_by_key(((each.rule, _role(view, each, root, effects)), each.id) for each in findings.values())
    roles = [FindingRole(role, tuple(ids)) for (_, role), ids in groups.items()]
    return tuple(sorted(roles, key=lambda each: each.role in ("risk", "evidence_gap")))


def _role(view: IncidentView, finding: Finding, root: Finding, effects: set[str]) -> str:
    """Return the part that a finding plays in its incident. `effects` holds the ids of findings with a linked cause.

    There is a `root_cause` only if another finding led to the main failure. Findings of the root's rule share that role
    unless they have a cause themselves. If nothing led to the main failure, its role is `failure`.
    """
    if root.id != view.head.id and finding.rule == root.rule and (finding.id == root.id or finding.id not in effects):
        return "root_cause"
    if is_risk(finding):
        return "risk"
    if finding.class_ in _ROLES_OF_CLASSES:
        return _ROLES_OF_CLASSES[finding.class_]
    if finding.rule == view.head.rule and root.id == view.head.id and is_failure(finding):
        return "failure"
    return "consequence" if finding.id in effects else "related"
