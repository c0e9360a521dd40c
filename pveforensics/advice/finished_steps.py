"""Leaves out the steps that a recovery has made pointless. The findings keep them as their remedies."""

from collections.abc import Sequence

from pveforensics.advice.open_problems import DATA_AT_RISK
from pveforensics.advice.states.context import StateContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import LIKELY, AdvisedStep, CauseBasis, Finding, GuestState, Status
from pveforensics.model.changes import ChangeRole

_FAILURES_OF_OPERATIONS = ("task_failure", "ha_failure", "stuck_lock")
_MAY_RETURN_BY_ITSELF = (
    "hardware_error",
    "kernel_crash",
    "unclean_boot",
    "node_lost",
    "resource_exhaustion",
    "misconfiguration",
)
"""A recovery from these does not show that anything was fixed."""


def _find_finished(context: StateContext) -> tuple[set[str], set[str]]:
    """Return the IDs of the findings that need no fix, and of those that need no diagnosis."""
    repaired: set[str] = set()
    explained: set[str] = set()
    running = {guest.guest for guest in context.case.at_end.guests if guest.state is GuestState.RUNNING}
    for incident in context.incidents:
        if incident.status is Status.RECOVERED:
            over = [problem for problem in incident.view.findings if _is_over(problem, context, running)]
            repaired.update(problem.id for problem in over if _needs_no_fix(problem, incident))
            explained.update(problem.id for problem in over if _is_explained(problem, incident))
    return repaired, explained


def without_finished_steps(steps: Sequence[AdvisedStep], context: StateContext) -> tuple[AdvisedStep, ...]:
    """Return the steps without repairs of what works again, and without the search for a cause that is known."""
    repaired, explained = _find_finished(context)
    remaining = [step for step in steps if not (_is_dispensable(step, "press") and repaired.issuperset(step.findings))]
    explained -= {key for step in remaining if step.remedy.follows_check for key in step.findings}
    return tuple(
        step for step in remaining if not (_is_dispensable(step, "look") and explained.issuperset(step.findings))
    )


def _is_dispensable(step: AdvisedStep, kind: str) -> bool:
    """Return whether a step is of a kind, and about neither data, a recurrence nor a pending reboot."""
    outlasts_failure = step.haste in (*DATA_AT_RISK, "again") or step.remedy.while_same_boot
    return step.remedy.step == kind and not outlasts_failure and "retry backup" not in step.remedy.acts


def _is_over(problem: Finding, context: StateContext, running: set[str]) -> bool:
    if problem.class_ in _MAY_RETURN_BY_ITSELF:
        return False
    if problem.class_ in _FAILURES_OF_OPERATIONS and problem.guests and running.issuperset(problem.guests):
        return True
    return context.index.has_recovered(problem)


def _needs_no_fix(problem: Finding, incident: AssessedIncident) -> bool:
    """Return whether a problem that is over leaves nothing to correct. A link or a share can come back unrepaired."""
    return problem.class_ in (*_FAILURES_OF_OPERATIONS, "service_failure", "quorum_loss") or _has_blamed_edit(incident)


def _is_explained(problem: Finding, incident: AssessedIncident) -> bool:
    """Return whether the report says why a problem occurred. The first link of a chain has no stated cause."""
    cause = incident.cause
    if _has_blamed_edit(incident):
        return True
    if cause.basis is CauseBasis.STATED:
        return problem.rule == incident.view.head.rule or problem.rule != cause.finding.rule
    is_likely = cause.basis is CauseBasis.LINKED and (cause.confidence or 0) >= LIKELY
    return is_likely and problem.rule != cause.finding.rule


def _has_blamed_edit(incident: AssessedIncident) -> bool:
    return any(candidate.role is ChangeRole.CAUSE for candidate in incident.changes)
