"""Copies a repair into the `remedies` of its findings, where scripts have always looked for the fix."""

from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.advice.repair_selection import as_advised_steps
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Case, Finding, Remedy, Repair, RepairStage

_MOST_COPIED_STEPS = 400  # A repair for hundreds of guests would otherwise be stored hundreds of times.


def add_repairs_to_findings(case: Case) -> Case:
    """Return the case with the steps of a repair in each of its findings whose rule has no command to fix it."""
    goals = {repair.id: repair.goal.removesuffix(".") for repair in case.repairs}
    fixes = (repair for repair in case.repairs if repair.stage is not RepairStage.LEFTOVERS)
    copies = [(repair, _as_remedies(repair, goals)) for repair in fixes if repair.alternative_to is None]
    by_finding = group_by_key((key, remedies) for repair, remedies in copies for key in repair.findings)
    findings = []
    for finding in case.findings:
        added = [] if _has_fix(finding) else [remedy for copy in by_finding.get(finding.id, ()) for remedy in copy]
        findings.append(replace(finding, remedies=(*finding.remedies, *added)) if added else finding)
    return replace(case, findings=tuple(findings))


def _has_fix(finding: Finding) -> bool:
    return any(remedy.repair or (remedy.step == "press" and remedy.command) for remedy in finding.remedies)


def _as_remedies(repair: Repair, goals: Mapping[str, str]) -> list[Remedy]:
    """Return a reference to a repair, followed by all of its steps or none, because a part of them could do harm."""
    remedies = [Remedy(f"Follow this repair: {goals[repair.id]}", "press")]
    if len(repair.steps) * len(repair.findings) <= _MOST_COPIED_STEPS:
        remedies += [step.remedy for step in as_advised_steps(repair)]
    # Outside the plan, nothing else shows what a step must wait for.
    first = "".join(f"Complete this repair first: {goals[key]}. " for key in repair.requires if key in goals)
    return [replace(remedy, repair=repair.id, caution=f"{first}{remedy.caution}".strip()) for remedy in remedies]
