"""Completes and orders the recommended steps once the leading incident is known."""

import math
from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from pveforensics.advice.actions import order_actions
from pveforensics.advice.repair_selection import list_repair_steps
from pveforensics.grouping import group_by_key
from pveforensics.incidents.causal_chain import NO_CHAIN
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Case, Finding, ImpactRow, Status
from pveforensics.timebase import SECOND
from pveforensics.wording import guest_label


def arrange_steps(
    case: Case,
    leading: Sequence[Finding],
    status: Status,
    lead: AssessedIncident | None,
) -> tuple[AdvisedStep, ...]:
    """Return the steps with their purposes, given the findings and the status of what leads the report."""
    impact = lead.impact if lead else ()
    rows_by_goal = group_by_key((f"keep newer data of {row.guest}", row) for row in impact)
    steps = [_with_newer_backup(step, rows_by_goal[step.remedy.goal]) for step in case.steps if not step.repair]
    addressed = {finding.id for finding in (*leading, *_cited_failures(case, leading))}
    chain = lead.chain if lead else NO_CHAIN
    others = order_actions(steps, case.findings, addressed, case.at_end, status, chain=chain, repairs=case.repairs)
    return tuple(sorted((*list_repair_steps(case.repairs), *others), key=lambda step: not step.immediate))


def _with_newer_backup(step: AdvisedStep, impact: Iterable[ImpactRow]) -> AdvisedStep:
    """Return a step that keeps the lost data of a guest with a note on its backup, if that is newer than the replica."""
    for row in impact:
        if row.last_backup is None or row.start is None or row.data_age_s is None:
            continue
        if row.last_backup.us > row.start.us - row.data_age_s * SECOND:
            caution = (
                f"The backup of {guest_label(row.guest)} that was made at {row.last_backup.utc_words()} is also newer "
                "than the replica. Protect it from pruning, and restore it to a new VMID if these disks are lost."
            )
            return replace(step, remedy=replace(step.remedy, caution=caution))
    return step


def _cited_failures(case: Case, leading: Sequence[Finding]) -> list[Finding]:
    """Return the failures outside the incident on whose lines it rests, such as a QDevice that was lost long before.

    The latest failure of each such kind is included, because it shows whether that cause persists.
    """
    lines = _dated_lines(leading)
    ids = {finding.id for finding in leading}
    others = [finding for finding in case.counted_findings if is_failure(finding) and finding.id not in ids]
    cited = [finding for finding in others if not lines.isdisjoint(_dated_lines([finding]))]
    rules = {finding.rule for finding in cited}
    by_time = sorted(others, key=lambda finding: finding.end.us if finding.end else math.inf)
    latest = {finding.rule: finding for finding in by_time if finding.rule in rules}
    return [*cited, *latest.values()]


def _dated_lines(findings: Iterable[Finding]) -> set[tuple[str, int]]:
    """Return where the cited log lines are. Unrelated failures share undated lines, such as those of a configuration."""
    return {(line.path, line.line) for finding in findings for line in finding.evidence if line.line and line.at}
