"""Completes and orders the recommended steps once the leading incident is known."""

import math
from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from pveforensics.advice.actions import order_actions
from pveforensics.advice.causal_chain import NO_CHAIN, trace_chain
from pveforensics.advice.state_checks import write_state_checks
from pveforensics.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.downtime_rows import find_guests_left_stopped
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Case, Finding, ImpactRow, Status
from pveforensics.timebase import SECOND
from pveforensics.wording import guest_label


def arrange_steps(
    case: Case,
    index: CaseIndex,
    leading: Sequence[Finding],
    status: Status,
    lead: AssessedIncident | None,
) -> tuple[AdvisedStep, ...]:
    """Return the steps with their purposes, given the findings and the status of what leads the report."""
    impact = lead.impact if lead else ()
    not_restarted = {row.guest for row in impact if row.effect == "down" and row.end is None}
    is_open = status in (Status.ONGOING, Status.UNKNOWN)
    unresolved = leading if is_open else ()
    checks = write_state_checks(
        case.steps, unresolved, case.at_end, not_restarted if is_open else (), _guests_left_stopped(index)
    )
    rows_by_goal = group_by_key((f"keep newer data of {row.guest}", row) for row in impact)
    steps = (*checks, *(_with_newer_backup(step, rows_by_goal[step.remedy.goal]) for step in case.steps))
    addressed = [*leading, *_cited_failures(case, leading)]
    chain = trace_chain(lead.view.findings, lead.view.incident.links, lead.view.group) if lead else NO_CHAIN
    return order_actions(steps, case.findings, {finding.id for finding in addressed}, case.at_end, status, chain=chain)


def _guests_left_stopped(index: CaseIndex) -> dict[str, str]:
    """Map each guest that stayed down after planned work on its node to the id of that shutdown.

    A guest that an ongoing failure names is left to the steps for that failure.
    """
    story = index.case.guest_story
    explained = {guest for key in index.case.at_end.ongoing for guest in index.findings[key].guests}
    return {
        guest: stop.id
        for guest, stop in find_guests_left_stopped(index)
        if guest not in explained and (story is None or guest == story.guest)
    }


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
