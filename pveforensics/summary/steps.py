"""Completes and orders the recommended steps once the leading incident is known."""

import math
from collections.abc import Iterable, Sequence

from pveforensics.findings.actions import order_actions
from pveforensics.findings.state_checks import write_state_checks
from pveforensics.model import AdvisedStep, Case, Finding, ImpactRow, Status
from pveforensics.summary.failures import is_failure


def arrange_steps(
    case: Case, leading: Sequence[Finding], status: Status, impact: Iterable[ImpactRow]
) -> tuple[AdvisedStep, ...]:
    """Return the steps with their purposes, given the findings, the status and the impact of the leading incident."""
    not_restarted = {row.guest for row in impact if row.effect == "down" and row.end is None}
    is_open = status in (Status.ONGOING, Status.UNKNOWN)
    checks = write_state_checks(case.steps, leading, case.at_end, not_restarted) if is_open else ()
    steps = (*checks, *case.steps)
    addressed = [*leading, *_cited_failures(case, leading)]
    return order_actions(steps, case.findings, {finding.id for finding in addressed}, case.at_end, status)


def _cited_failures(case: Case, leading: Sequence[Finding]) -> list[Finding]:
    """Return the failures outside the incident on whose lines it rests, such as a QDevice that was lost long before.

    The latest failure of each such kind is included, because it shows whether that cause persists.
    """
    lines = {(line.path, line.line) for finding in leading for line in finding.evidence if line.line}
    ids = {finding.id for finding in leading}
    others = [finding for finding in case.counted_findings if is_failure(finding) and finding.id not in ids]
    cited = [finding for finding in others if any((line.path, line.line) in lines for line in finding.evidence)]
    rules = {finding.rule for finding in cited}
    by_time = sorted(others, key=lambda finding: finding.end.us if finding.end else math.inf)
    latest = {finding.rule: finding for finding in by_time if finding.rule in rules}
    return [*cited, *latest.values()]
