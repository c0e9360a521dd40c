"""Concludes from the marked steps what fixed an incident, and how far that went. The sentences only word this record."""

from collections.abc import Sequence
from enum import Enum, auto

from msgspec import Struct

from pveforensics.incidents.action_results import JudgedAction, restarts_with_node, tries_again
from pveforensics.incidents.failures import is_failed_start, is_failure
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.recoveries import RecoveryStep
from pveforensics.incidents.relevance import Relevance
from pveforensics.model import Status
from pveforensics.model.actions import Verb
from pveforensics.model.response import ActionResult

_STARTS = (Verb.START, Verb.RESTART, Verb.BOOT)


class FixKind(Enum):
    """What is known about the end of a fault."""

    UNKNOWN = auto()
    CHANGE = auto()
    """The changes removed the fault."""
    AFTERMATH = auto()
    """The changes cannot have repaired the main failure, such as a crash. They only brought its victims back."""
    PARTIAL = auto()
    """The changes restored something, but the incident goes on."""
    RETURN = auto()
    """What had failed came back or was started, and nothing shows that this took more."""
    UNSEEN_CORRECTION = auto()
    """A start had been refused and later worked. Trying again removes no cause, so something else did."""


class IncidentFix(Struct, frozen=True):
    """What fixed an incident. `changes` are the steps of people that did it, in order of time."""

    kind: FixKind = FixKind.UNKNOWN
    changes: Sequence[JudgedAction] = ()

    @property
    def is_likely(self) -> bool:
        """Whether only their place in the order of events points to all the changes."""
        return all(change.is_likely_fix for change in self.changes)

    @property
    def is_workaround(self) -> bool:
        """Whether one of the changes left the fault in place."""
        return any(change.is_workaround for change in self.changes)


def conclude_fix(
    view: IncidentView, status: Status, steps: Sequence[JudgedAction], recoveries: Sequence[RecoveryStep]
) -> IncidentFix:
    """Return the fix of an incident whose steps have their final results."""
    prepared = [step for step in steps if step.result is ActionResult.PREPARED]
    changes = [step for step in prepared if step.action.can_be_repair]
    if not changes:
        return IncidentFix(FixKind.RETURN if prepared else _kind_without_change(view, status, steps, recoveries))
    if status is Status.ONGOING:
        return IncidentFix(FixKind.PARTIAL, changes)
    return _fix_by_changes(view, changes, recoveries)


def _fix_by_changes(
    view: IncidentView, changes: Sequence[JudgedAction], recoveries: Sequence[RecoveryStep]
) -> IncidentFix:
    # Jobs fail because something else is out, and what failed first is nearest to the cause.
    main = min(changes, key=lambda step: (step.disruption.is_of_job, step.disruption.start_us))
    has_other_return = bool(main.action.guest and recoveries)
    if view.head.is_node_end or has_other_return or view.failures_under_repair:
        return IncidentFix(FixKind.AFTERMATH, [step for step in changes if _is_same_work(step, main)])
    return IncidentFix(FixKind.CHANGE, [step for step in changes if _belongs_with(step, main)])


def _is_same_work(step: JudgedAction, main: JudgedAction) -> bool:
    """Return whether a step is the main one, or does the same to another guest."""
    action, other = step.action, main.action
    if not (action.guest and other.guest):
        return action == other
    return (action.actor, action.verb, action.part, action.detail) == (
        other.actor,
        other.verb,
        other.part,
        other.detail,
    )


def _belongs_with(step: JudgedAction, main: JudgedAction) -> bool:
    """Return whether a change repaired the same subject as the main one, did the same elsewhere or ended a wait."""
    if step.is_likely_fix and not main.is_likely_fix:
        return False
    is_alike = (step.action.verb, step.action.part) == (main.action.verb, main.action.part)
    has_ended_wait = step.is_indispensable and step.action.verb is Verb.ABORT
    return is_alike or has_ended_wait or step.disruption.resource == main.disruption.resource


def _kind_without_change(
    view: IncidentView, status: Status, steps: Sequence[JudgedAction], recoveries: Sequence[RecoveryStep]
) -> FixKind:
    endings = [step for step in steps if step.result is ActionResult.ENDED]
    is_forced = any(step.action.verb is Verb.FORCE for step in endings)
    if is_forced or any(not back.kind.is_only_start for back in recoveries):
        return FixKind.RETURN
    has_come_back = bool(endings or recoveries) and status is Status.RECOVERED
    futile = _verbs_of_futile_attempts(steps)
    if any(map(is_failed_start, filter(is_failure, view.problems))) or not futile.isdisjoint(_STARTS):
        return _kind_after_refusal(view, steps) if has_come_back else FixKind.UNKNOWN
    return FixKind.RETURN if endings and not futile else FixKind.UNKNOWN


def _kind_after_refusal(view: IncidentView, steps: Sequence[JudgedAction]) -> FixKind:
    """Return that a correction left no trace, unless another node or a listed step can explain the success."""
    is_explained = view.head.is_node_end or _find_cleared_obstacles(steps) or _has_started_elsewhere(view, steps)
    return FixKind.UNKNOWN if is_explained else FixKind.UNSEEN_CORRECTION


def _has_started_elsewhere(view: IncidentView, steps: Sequence[JudgedAction]) -> bool:
    """Return whether guests came back only on nodes that had refused no start, so that the fault may still be there."""
    refusing = {node for failure in view.problems if is_failed_start(failure) for node in failure.nodes}
    endings = (step.action for step in steps if step.result is ActionResult.ENDED)
    hosts = {action.node for action in endings if action.guest and action.verb is Verb.START}
    return bool(refusing and hosts) and refusing.isdisjoint(hosts)


def _find_cleared_obstacles(steps: Sequence[JudgedAction]) -> list[JudgedAction]:
    """Return what people mounted or aborted after the last futile step. That can have been all that a start needed."""
    futile = [step.action for step in steps if step.result is ActionResult.NO_EFFECT]
    last_us = max((action.at.us for action in futile), default=0)
    # A mount that had failed before is only another try.
    verbs = {Verb.MOUNT, Verb.ABORT} - {action.verb for action in futile}
    direct = (step for step in steps if step.is_by_person and step.relevance is Relevance.DIRECT)
    return [step for step in direct if step.action.verb in verbs and step.action.at.us > last_us]


def _verbs_of_futile_attempts(steps: Sequence[JudgedAction]) -> set[Verb]:
    futile = [step for step in steps if step.result is ActionResult.NO_EFFECT]
    verbs = {step.action.verb for step in futile if tries_again(step.action, step.disruption)}
    has_rebooted = any(restarts_with_node(step.action, step.disruption) for step in futile)
    return verbs | {Verb.RESTART} if has_rebooted else verbs
