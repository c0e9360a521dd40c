"""The part that each finding plays in its incident."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.failures import is_failure, is_risk
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import Criticality, Finding, FindingRole

_ROLES_OF_CLASSES = {"planned_shutdown": "planned", "guest_stopped": "planned", "evidence_gap": "evidence_gap"}


def assign_roles(view: IncidentView, root: Finding, risks: Sequence[Finding]) -> tuple[FindingRole, ...]:
    """Return the findings by rule and role: the root cause first, and risks last."""
    relevant = [each for each in view.findings if not is_risk(each) or each.criticality is not Criticality.INFO]
    findings = {each.id: each for each in (root, *relevant, *risks[:1])}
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
