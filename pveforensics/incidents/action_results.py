"""Gives each attempt the result that a line shows. Which change was the fix is decided in `incidents/fix/`."""

from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.findings.matched_facts import matches_of
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.disruptions import ROUNDING_US, Disruption
from pveforensics.incidents.failures import is_failed_start
from pveforensics.incidents.relevance import VERBS_OF_JOBS, Relevance
from pveforensics.model import Finding
from pveforensics.model.actions import NETWORKING, Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import Aspect
from pveforensics.model.response import ActionResult
from pveforensics.setup.service_table import COROSYNC
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

RESTARTS = frozenset({Verb.START, Verb.RESTART, Verb.RELOAD, Verb.REBOOT, Verb.RESET, Verb.RESUME, Verb.BOOT})
STOPS = (Verb.STOP, Verb.SHUT_DOWN)
REACTION_US = 2 * MINUTE
"""What needs a network or a node works within this time of its return. NFS retries once a minute."""
_RESTART_US = 15 * SECOND
"""The clients of a daemon notice its return with their next poll."""
STARTUP_US = 10 * MINUTE
"""A node has joined its cluster within this time of its boot, even if some units have to time out."""
_OTHER_RETURNS = {
    Aspect.REACHABLE: (Verb.ATTACH,),
    Aspect.STORAGE: (Verb.MOUNT,),
    Aspect.UNLOCKED: (Verb.UNLOCK,),
    Aspect.UNPAUSED: (Verb.ABORT,),
}
"""Apart from a restart, these bring a function back or are its use."""
_NO_CHANGES = RESTARTS | {*STOPS, Verb.ABORT, Verb.BACK_UP, Verb.MIGRATE}


class JudgedAction(Struct, frozen=True):
    """An action with its result for one disruption."""

    action: Action
    disruption: Disruption
    relevance: Relevance = Relevance.DIRECT
    result: ActionResult = ActionResult.UNKNOWN
    is_final_change: bool = False
    """Whether it changed something that was needed, and the next use succeeded. That alone earns no credit."""
    is_indispensable: bool = False
    """Whether a later success would have been impossible without it."""
    repaired: tuple[Disruption, ...] = ()
    """Everything whose recovery it prepared."""
    is_likely_fix: bool = False
    """Whether it is `prepared` only as the last edit that can bear on the failure."""
    is_workaround: bool = False
    """Whether it gave up what a guest had been refused, instead of supplying that."""
    is_harmful: bool = False
    """Whether it caused a worse failure than the one during which it was taken."""

    @property
    def is_by_person(self) -> bool:
        """Whether somebody must have asked for it. A node also boots when its power returns."""
        is_anonymous_task = self.action.trace is ActionTrace.TASK and not self.action.actor
        return not (self.action.is_automatic or self.action.verb is Verb.BOOT or is_anonymous_task)


def list_action(action: Action, disruption: Disruption, relevance: Relevance) -> JudgedAction:
    """Return an action with no other result than that of its own task."""
    result = ActionResult.NO_EFFECT if action.has_succeeded is False else ActionResult.UNKNOWN
    return JudgedAction(action, disruption, relevance, result)


def grade_actions(disruption: Disruption, steps: Sequence[JudgedAction], first_sign: Instant) -> Iterator[JudgedAction]:
    """Yield the steps of a disruption, which are in order of time, with their results."""
    tries = [step.action for step in steps if tries_again(step.action, disruption)]
    failed_us = max((attempt.at.us for attempt in tries if attempt.has_succeeded is False), default=0)
    last_error_us = max(failed_us, disruption.last_failure_us)
    ending = _find_ending(disruption, tries, failed_us, first_sign)
    restarts = [step.action for step in steps if step.action.verb in RESTARTS and step.relevance >= Relevance.NEEDED]
    for step in steps:
        action = step.action
        if action.has_succeeded is False:
            yield step
        elif action == ending or action.verb is Verb.FORCE:
            yield replace(step, result=ActionResult.ENDED)
        elif _was_futile_restart(step, last_error_us, tries):
            yield replace(step, result=ActionResult.NO_EFFECT)
        elif action.at.us >= failed_us and _is_final_change(step, restarts):
            yield _grade_final_change(step)
        else:
            yield step


def _find_ending(disruption: Disruption, tries: Sequence[Action], failed_us: int, first_sign: Instant) -> Action | None:
    """Return the attempt after the last failed one with which the subject came back."""
    successes = [
        attempt for attempt in tries if attempt.at.us > failed_us and _has_held(attempt, disruption, first_sign)
    ]
    if not successes:
        return None
    # A state lasts through all attempts but the last one. Mere errors have stopped with the first.
    return successes[-1] if disruption.is_lasting else successes[0]


def _grade_final_change(step: JudgedAction) -> JudgedAction:
    """Return a change after which the next use succeeded. A recorded edit can itself be the return of a guest's link."""
    action, disruption = step.action, step.disruption
    is_own_edit = action.change is not None and action.resource == disruption.resource
    is_return = is_own_edit and disruption.is_cut_off and action.at.us == disruption.end_us
    return replace(step, result=ActionResult.ENDED if is_return else ActionResult.UNKNOWN, is_final_change=True)


def tries_again(action: Action, disruption: Disruption) -> bool:
    """Return whether an action starts or uses the very thing that failed. A reboot does not bring a node back."""
    if action.resource != disruption.resource:
        return _returns_vote(action, disruption)
    if disruption.is_of_job:
        return action.verb in VERBS_OF_JOBS.get(disruption.aspect, ())
    if disruption.resource.kind is ResourceKind.NODE:
        return action.verb is Verb.BOOT
    if disruption.is_cut_off and action.verb is Verb.START:
        return False  # The guest is still running, so this is a second instance.
    return action.verb in RESTARTS or action.verb in _OTHER_RETURNS.get(disruption.aspect, ())


def _returns_vote(action: Action, disruption: Disruption) -> bool:
    """Return whether a stopped corosync was started, on whichever node, and quorum came back with that."""
    is_start = action.verb is Verb.START and action.resource is not None and action.resource.name == COROSYNC
    if not (is_start and action.has_succeeded and disruption.aspect is Aspect.QUORUM):
        return False
    return action.at.us - ROUNDING_US <= disruption.end_us <= action.last_us + _RESTART_US


def _has_held(attempt: Action, disruption: Disruption, first_sign: Instant) -> bool:
    """Return whether the subject of an attempt worked from then on."""
    is_known_function = disruption.aspect is not Aspect.OTHER or not disruption.guest
    if disruption.end is None or not is_known_function or _is_followed_by(disruption.last_failure_us, attempt):
        return False
    if attempt.verb is Verb.BOOT:
        has_begun_outage = disruption.start_us <= first_sign.us + REACTION_US
        return has_begun_outage and disruption.end.us <= attempt.at.us + STARTUP_US
    if disruption.aspect is Aspect.RUNNING:
        return attempt.at.us >= disruption.start_us or attempt.last_us + ROUNDING_US >= disruption.end.us
    return not (disruption.is_watched and _is_followed_by(disruption.end.us, attempt))


def _is_followed_by(sign_us: int, action: Action) -> bool:
    """Return whether a sign of failure came after an action had had the time to take effect."""
    resource = action.resource
    is_daemon = resource is not None and resource.kind is ResourceKind.SERVICE and resource.name != NETWORKING
    is_job = resource is not None and resource.kind is ResourceKind.JOB
    is_prompt = bool(action.guest) or is_job or (is_daemon and action.end is not None)
    return sign_us > action.last_us + (_RESTART_US if is_prompt else REACTION_US)


def _was_futile_restart(step: JudgedAction, last_error_us: int, tries: Sequence[Action]) -> bool:
    """Return whether the error was logged again after a restart."""
    action, disruption = step.action, step.disruption
    is_repeated = disruption.start_us <= action.at.us and not disruption.is_side_effect
    if action.verb is Verb.BOOT:
        # A boot that halts in emergency mode again leaves its node out.
        is_of_halted_node = disruption.aspect is Aspect.PRESENT and tries_again(action, disruption)
        return is_of_halted_node and is_repeated and action.at.us + STARTUP_US < disruption.end_us < FOREVER_US
    if _has_outlasted_reboot(disruption, action, tries):
        return True
    is_restart = action.verb in RESTARTS and not action.is_unconfirmed_start
    return is_restart and is_repeated and _is_followed_by(last_error_us, action)


def _has_outlasted_reboot(disruption: Disruption, action: Action, tries: Sequence[Action]) -> bool:
    """Return whether a service failed before and after the reboot of its node, until somebody tried it again."""
    if not restarts_with_node(action, disruption) or disruption.is_side_effect:
        return False
    has_failed_throughout = disruption.start_us < action.at.us and action.last_us < disruption.last_failure_us
    return has_failed_throughout and any(retry.at.us > action.last_us and not retry.is_automatic for retry in tries)


def restarts_with_node(action: Action, disruption: Disruption) -> bool:
    """Return whether an action is the reboot of the node of a failed service."""
    service = disruption.resource
    is_reboot_of_node = action.verb is Verb.REBOOT and not action.guest
    return is_reboot_of_node and service.kind is ResourceKind.SERVICE and service.node == action.node


def mark_futile_reboot(failures: Sequence[Finding], step: JudgedAction) -> JudgedAction:
    """Return the reboot of a node as futile if a start failed with the same error before and after it."""
    reboot, outage = step.action, step.disruption
    is_reboot_of_node = reboot.verb is Verb.REBOOT and not reboot.guest
    if not (is_reboot_of_node and outage.guest) or step.result is not ActionResult.UNKNOWN:
        return step
    refusals = [failure for failure in failures if is_failed_start(failure) and reboot.node in failure.nodes]
    before = _errors_of_starts(refusals, outage.guest, outage.start_us - ROUNDING_US, reboot.at.us)
    after = _errors_of_starts(refusals, outage.guest, reboot.last_us, outage.end_us)
    # Another error can mean that the reboot removed the first obstacle.
    is_same_error = bool(before and after) and before[-1] == after[0]
    return replace(step, result=ActionResult.NO_EFFECT) if is_same_error else step


def mark_futile_rejoin(index: CaseIndex, step: JudgedAction) -> JudgedAction:
    """Return a restart of corosync as futile if the new process lost its links again during the same outage."""
    restart, outage = step.action, step.disruption
    is_of_corosync = restart.resource is not None and restart.resource.name == COROSYNC
    if not (is_of_corosync and restart.verb is Verb.RESTART and outage.end) or step.result is not ActionResult.UNKNOWN:
        return step
    has_dropped = index.has_lost_peer(restart.node, restart.last_us, outage.end_us)
    return replace(step, result=ActionResult.NO_EFFECT) if has_dropped else step


def _errors_of_starts(refusals: Sequence[Finding], guest: str, first_us: int, last_us: int) -> list[str]:
    """Return the errors with which the starts of a guest ended within a period, in order of time."""
    tasks = (task for task in matches_of(refusals, "task") if task.fields.get("guest") == guest)
    errors = sorted(
        (task.end.us, task.fields.get("reason") or task.fields.get("error", "")) for task in tasks if task.end
    )
    return [error for at_us, error in errors if error and first_us <= at_us <= last_us]


def is_change(action: Action) -> bool:
    """Return whether an action altered a setting, a file or data, and not just whether or where something runs."""
    return action.verb not in _NO_CHANGES and not action.is_ha_request


def _is_final_change(step: JudgedAction, restarts: Sequence[Action]) -> bool:
    """Return whether the next use after a change succeeded. Errors can continue until a restart applies it."""
    change, disruption = step.action, step.disruption
    if not is_change(change) or step.relevance < Relevance.NEEDED or disruption.end is None:
        return False
    applied = next((restart for restart in restarts if restart.at >= change.at), None)
    if applied is None:
        return disruption.last_failure_us <= change.last_us + _RESTART_US
    return not _is_followed_by(disruption.last_failure_us, applied)
