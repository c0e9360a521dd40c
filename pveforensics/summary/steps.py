"""Completes and orders the recommended steps once the leading incident is known."""

from collections.abc import Iterable, Sequence

from pveforensics.findings.actions import order_actions
from pveforensics.findings.state_checks import write_state_checks
from pveforensics.model import AdvisedStep, Case, Finding, ImpactRow, Status


def arrange_steps(
    case: Case, leading: Sequence[Finding], status: Status, impact: Iterable[ImpactRow]
) -> tuple[AdvisedStep, ...]:
    """Return the steps with their purposes, given the findings, the status and the impact of the leading incident."""
    not_restarted = {row.guest for row in impact if row.effect == "down" and row.end is None}
    is_open = status in (Status.ONGOING, Status.UNKNOWN)
    checks = write_state_checks(case.steps, leading, case.at_end, not_restarted) if is_open else ()
    steps = (*checks, *case.steps)
    return order_actions(steps, case.findings, {finding.id for finding in leading}, case.at_end, status)
