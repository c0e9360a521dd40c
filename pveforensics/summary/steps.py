"""Completes and orders the recommended steps once the leading incident is known."""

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
    """Return the failures outside the incident on whose lines it rests, such as a QDevice that was lost long before."""
    cited = {(line.path, line.line) for finding in leading for line in finding.evidence if line.line}
    failures = filter(is_failure, case.counted_findings)
    return [finding for finding in failures if any((line.path, line.line) in cited for line in finding.evidence)]
