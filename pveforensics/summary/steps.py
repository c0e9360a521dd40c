"""Completes and orders the recommended steps once the leading incident is known."""

import math
from collections.abc import Iterable, Sequence

from pveforensics.advice.actions import order_actions
from pveforensics.advice.guest_owners import follow_moved_guests
from pveforensics.advice.repair_selection import merge_with_repairs
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import NODE_ENDING_CLASSES, AdvisedStep, Case, Finding, Status


def arrange_steps(
    case: Case,
    leading: Sequence[Finding],
    status: Status,
    lead: AssessedIncident | None,
) -> tuple[AdvisedStep, ...]:
    """Return the steps with their purposes, given the findings and the status of what leads the report."""
    steps = [step for step in case.steps if not step.repair]
    cited = _cited_failures(case, leading)
    if status is Status.RECOVERED:
        # An earlier outage of a node shares only the line of a boot with this one.
        cited = [failure for failure in cited if failure.class_ not in NODE_ENDING_CLASSES]
    addressed = {finding.id for finding in (*leading, *cited)}
    faults = [finding.id for finding in (*lead.faults, *cited)] if lead else []
    others = order_actions(
        steps,
        case.findings,
        addressed,
        case.at_end,
        status,
        faults=faults,
        repairs=case.repairs,
        outages=case.history.outages,
    )
    return tuple(follow_moved_guests(merge_with_repairs(others, case.repairs, faults)))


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
