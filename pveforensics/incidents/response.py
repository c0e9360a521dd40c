"""Decides which action ended an outage, which prepared that, and which had no effect.

Only the order of events decides. An action is credited only if it concerns what failed or something that this needs.
"""

from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.incidents.action_reach import VERBS_OF_JOBS, ActionIndex, ActionReach, Bearing
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.detection import find_notification
from pveforensics.incidents.disruptions import Disruption, find_disruptions
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import ImpactRow, Status
from pveforensics.model.actions import NETWORKING, Action, ActionTrace, Delivery, Login, Notification, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import Aspect, Outage
from pveforensics.model.response import ActionResult, ResponseMilestones
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning

_ATTEMPTS = frozenset(
    {Verb.START, Verb.RESTART, Verb.RELOAD, Verb.REBOOT, Verb.RESET, Verb.RESUME, Verb.BOOT, Verb.FORCE, Verb.ATTACH}
)
"""After one of these, the resource should work. An edit may have to wait for one."""
_STOPS = (Verb.STOP, Verb.SHUT_DOWN)
_ROUNDING_US = 2 * SECOND
_START_REPORT_US = 5 * SECOND
_LONGEST_BOOT_US = 10 * MINUTE
_LONGEST_RESTART_US = 15 * SECOND
_LONGEST_REACTION_US = 2 * MINUTE
"""What is watched recovers within this time of its repair. NFS retries once a minute."""
_SAME_SITTING_US = HOUR
"""Actions that are further apart are not taken for one piece of work."""


class JudgedAction(Struct, frozen=True):
    """An action with its result for one disruption."""

    action: Action
    result: ActionResult
    disruption: Disruption
    bearing: Bearing = Bearing.DIRECT

    @property
    def is_by_person(self) -> bool:
        """Whether somebody must have asked for it. A node also boots when its power returns."""
        is_anonymous_task = self.action.trace is ActionTrace.TASK and not self.action.actor
        return not (self.action.is_automatic or self.action.verb is Verb.BOOT or is_anonymous_task)


class UnloggedRepair(Struct, frozen=True):
    """A recovery that no logged change accounts for, and who was logged in shortly before it."""

    disruption: Disruption
    logins: Sequence[Login]
    is_after_retry: bool = False
    """Whether a mere retry succeeded, although an earlier one had not."""


class IncidentResponse(Struct, frozen=True):
    """What was done about one incident. `trigger` is the request during which the failure first showed."""

    milestones: ResponseMilestones
    actions: Sequence[JudgedAction] = ()
    disruptions: Sequence[Disruption] = ()
    trigger: Action | None = None
    notification: Notification | None = None
    unlogged: UnloggedRepair | None = None


def find_response(
    index: CaseIndex, view: IncidentView, outages: Sequence[Outage], impact: Sequence[ImpactRow], status: Status
) -> IncidentResponse | None:
    """Return the response to a failure, or None if there is no dated failure or no log that could show one."""
    failures = list(filter(is_failure, view.problems))
    first_sign = min((failure.start for failure in failures if failure.start), default=None)
    has_read_logs = any(node.logs for node in index.case.nodes) or bool(index.case.history.actions)
    if first_sign is None or status is Status.NO_FAILURE or not has_read_logs:
        return None
    disruptions = find_disruptions(failures, first_sign, outages, impact)
    reach = ActionReach(failures, index.case.history)
    judge = _Judge(index, reach, first_sign, is_ongoing=status is Status.ONGOING)
    by_disruption = _without_coincidences({disruption: judge.judge(disruption) for disruption in disruptions})
    actions = _one_result_each(
        [judged for own in by_disruption.values() for judged in own if _is_worth_listing(judged, status)]
    )
    notification = find_notification(index, failures, first_sign)
    is_notified = notification is not None and notification.delivery in (Delivery.SENT, Delivery.MAIL_SENT)
    milestones = ResponseMilestones(
        first_sign=first_sign,
        notified=notification.at if notification and is_notified else None,
        first_action=next((judged.action.at for judged in actions if judged.is_by_person), None),
    )
    last_of_each = {disruption.resource: disruption for disruption in disruptions}.values()
    unlogged = (
        _find_unlogged_repair(index.actions, reach, disruption, by_disruption[disruption], actions)
        for disruption in last_of_each
        if _needs_explanation(index, disruption)
    )
    trigger = _find_trigger(index.actions, disruptions, first_sign)
    return IncidentResponse(milestones, actions, disruptions, trigger, notification, next(filter(None, unlogged), None))


class _Judge:
    """Gives the actions during the disruptions of one incident their results."""

    def __init__(self, index: CaseIndex, reach: ActionReach, first_sign: Instant, *, is_ongoing: bool) -> None:
        self._index = index
        self._reach = reach
        self._first_sign = first_sign
        self._is_ongoing = is_ongoing

    def judge(self, disruption: Disruption) -> list[JudgedAction]:
        """Return the actions that bear on a disruption, in order of time."""
        during = self._actions_during(disruption)
        related = [judged.action for judged in during if judged.bearing >= Bearing.NEEDED]
        attempts = [action for action in related if _is_attempt(disruption, action)]
        failed_us = (
            attempt.at.us
            for attempt in attempts
            if attempt.has_succeeded is False and attempt.resource == disruption.resource
        )
        last_failure_us = max(disruption.last_failure_us, max(failed_us, default=0))
        ending = _find_ending(disruption, related, last_failure_us)
        vain = (attempt for attempt in attempts if _was_in_vain(disruption, attempt, ending, last_failure_us))
        tried_until_us = max((attempt.at.us for attempt in vain), default=0)
        results = []
        for judged in during:
            if judged.action is ending:
                return [*results, *self._with_following_start(judged)]
            results.append(replace(judged, result=_result_before(ending, judged, tried_until_us, last_failure_us)))
        return results

    def _actions_during(self, disruption: Disruption) -> list[JudgedAction]:
        first_us = max(self._first_sign.us, disruption.start_us)
        last_us = self._end_of_response_us(disruption)
        # A daemon can be at work before systemd reports its start.
        lag_us = _START_REPORT_US if disruption.resource.kind is ResourceKind.SERVICE else 0
        own = self._index.actions.on_resource(disruption.resource, first_us, last_us + lag_us)
        others = self._index.actions.on_resource(None, first_us, last_us)
        during = []
        for action in sorted(dict.fromkeys((*others, *own)), key=lambda action: action.at.us):
            # The action that brought the failure to light is no response to it.
            is_onset = action.at.us == self._first_sign.us and not action.is_automatic
            if is_onset or _is_first_failure(action, self._first_sign) or self._is_boot_after_reset(action):
                continue
            bearing = self._reach.bearing_on(disruption, action)
            is_in_sitting = min(action.at.us - first_us, last_us - action.at.us) <= _SAME_SITTING_US
            if bearing >= Bearing.NEEDED or (bearing is Bearing.NEARBY and is_in_sitting):
                during.append(JudgedAction(action, ActionResult.UNKNOWN, disruption, bearing))
        return during

    def _end_of_response_us(self, disruption: Disruption) -> int:
        """Return the time after which nothing counts. If the end is unknown, the work of later days does not."""
        if disruption.end is None and self._is_ongoing:
            return FOREVER_US
        if disruption.end and (disruption.is_downtime or disruption.end.meaning is not Meaning.OUTPUT):
            return disruption.end.us + disruption.end.error_us
        # Errors that were logged continually stop with the repair.
        is_continual = (
            not (disruption.guest or disruption.is_of_job) and disruption.last_failure_us > disruption.start_us
        )
        reach_us = _LONGEST_REACTION_US if is_continual else _SAME_SITTING_US
        return min(disruption.end_us, disruption.last_failure_us + reach_us)

    def _is_boot_after_reset(self, action: Action) -> bool:
        """Return whether a node booted by itself after its watchdog or a panic had reset it."""
        if action.verb is not Verb.BOOT:
            return False
        resets = (boot for boot in self._index.actions.resets.around(action.at, MINUTE) if boot.node == action.node)
        return any(boot.end and action.at.us - boot.end.us <= _LONGEST_BOOT_US for boot in resets)

    def _with_following_start(self, ending: JudgedAction) -> Iterator[JudgedAction]:
        """Yield the action that ended a disruption. The stop of a stuck guest only prepares its next start."""
        stop = ending.action
        later = self._index.actions.on_resource(stop.resource, stop.at.us + 1, stop.last_us + _LONGEST_BOOT_US)
        start = next((action for action in later if action.verb is Verb.START and action.has_succeeded), None)
        if stop.verb in _STOPS and stop.guest and start:
            yield replace(ending, result=ActionResult.PREPARED)
            running = replace(ending.disruption, aspect=Aspect.RUNNING, end=start.end)
            yield JudgedAction(start, ActionResult.ENDED, running)
        else:
            yield replace(ending, result=ActionResult.ENDED)


def _result_before(
    ending: Action | None, judged: JudgedAction, tried_until_us: int, last_failure_us: int
) -> ActionResult:
    """Return the result of an action that did not end a disruption. Errors can continue between an edit and a restart."""
    action = judged.action
    can_prepare = ending is not None and judged.bearing >= Bearing.NEEDED
    is_outlasted = action.at.us <= tried_until_us or (
        not can_prepare and action.last_us + _ROUNDING_US < last_failure_us
    )
    # Forced votes are known only from their effect, so they always had one.
    if action.has_succeeded is False or (is_outlasted and action.verb is not Verb.FORCE):
        return ActionResult.NO_EFFECT
    if can_prepare and ending and ending.at.us - action.last_us <= _SAME_SITTING_US:
        return ActionResult.PREPARED
    return ActionResult.UNKNOWN


def _is_worth_listing(judged: JudgedAction, status: Status) -> bool:
    """Return False for what may be no action at all, or may have come after a failure whose end is not known."""
    action = judged.action
    if judged.result.is_credited:
        return True
    if action.guest and action.trace is ActionTrace.FILE_TIME and not action.actor:
        return False
    if judged.result is ActionResult.NO_EFFECT or judged.disruption.end or status is Status.ONGOING:
        return True
    return status is Status.UNKNOWN and judged.bearing >= Bearing.NEEDED


def _is_first_failure(action: Action, first_sign: Instant) -> bool:
    return action.has_succeeded is False and action.at.us - _ROUNDING_US <= first_sign.us <= action.last_us + SECOND


def _is_attempt(disruption: Disruption, action: Action) -> bool:
    """Return whether the resource should have worked after an action. Only its own start makes a guest run."""
    if disruption.guest and disruption.aspect in VERBS_OF_JOBS:
        return action.guest == disruption.guest and action.verb in VERBS_OF_JOBS[disruption.aspect]
    if disruption.aspect is Aspect.OPERABLE and action.verb in _STOPS:
        return action.guest == disruption.guest
    return action.verb in _ATTEMPTS and (disruption.aspect is not Aspect.RUNNING or action.guest == disruption.guest)


def _find_ending(disruption: Disruption, related: Sequence[Action], last_failure_us: int) -> Action | None:
    """Return the action after which the resource worked again, or None if there is none or several are possible."""
    if disruption.end is None:
        return None
    possible = [
        action
        for action in related
        if action.has_succeeded is not False and action.last_us + _ROUNDING_US >= last_failure_us
    ]
    if disruption.is_watched:
        possible = [action for action in possible if disruption.end.us <= _takes_effect_by_us(action)]
    attempts = [action for action in possible if _is_attempt(disruption, action)]
    own = [attempt for attempt in attempts if attempt.resource == disruption.resource]
    if attempts:
        return (own or attempts)[-1 if disruption.is_watched or disruption.is_downtime else 0]
    if disruption.aspect is Aspect.RUNNING:
        return None
    is_unambiguous = disruption.is_watched or len({action.resource for action in possible}) == 1
    return possible[-1] if possible and is_unambiguous else None


def _takes_effect_by_us(action: Action) -> int:
    resource = action.resource
    if resource and resource.kind is ResourceKind.NODE:
        return action.last_us + _LONGEST_BOOT_US
    is_daemon = resource is not None and resource.kind is ResourceKind.SERVICE and resource.name != NETWORKING
    is_immediate = (is_daemon and action.end is not None) or action.verb is Verb.FORCE
    return action.last_us + (_LONGEST_RESTART_US if is_immediate else _LONGEST_REACTION_US)


def _was_in_vain(disruption: Disruption, attempt: Action, ending: Action | None, last_failure_us: int) -> bool:
    """Return whether the failure outlasted an attempt."""
    if ending and attempt.at.us >= ending.at.us:
        return False
    if attempt.has_succeeded is False:
        return attempt.resource == disruption.resource
    has_lasted = disruption.is_watched and disruption.end_us > _takes_effect_by_us(attempt)
    # The restart of a guest that went down a second time had worked.
    is_restart = disruption.aspect is Aspect.RUNNING
    return not is_restart and (has_lasted or attempt.last_us + _ROUNDING_US < last_failure_us)


def _without_coincidences(results: dict[Disruption, list[JudgedAction]]) -> dict[Disruption, list[JudgedAction]]:
    """Withdraw the credit for a storage that also recovered on a node where nothing was done."""
    storages = [one for one in results if one.aspect is Aspect.STORAGE and one.end]
    untouched = {one.resource.name for one in storages if not any(judged.result.is_credited for judged in results[one])}
    withdrawn = {
        storage: [
            replace(judged, result=ActionResult.UNKNOWN) if judged.result.is_credited else judged
            for judged in results[storage]
        ]
        for storage in storages
        if storage.resource.name in untouched
    }
    return results | withdrawn


def _one_result_each(every: Sequence[JudgedAction]) -> list[JudgedAction]:
    """Return each action once, in order of time. Files nearby matter only while no known edit explains the recovery."""
    best = {judged.action: judged for judged in sorted(every, key=_precedence)}
    has_known_edit = any(judged.result.is_credited and judged.action.verb not in _ATTEMPTS for judged in best.values())
    listed = (judged for judged in best.values() if not (has_known_edit and _is_file_nearby(judged)))
    return sorted(listed, key=lambda judged: judged.action.at.us)


def _precedence(judged: JudgedAction) -> tuple[bool, bool, bool, bool, int, int]:
    """Return how much a result counts. A restart that did not help its node did not help the guests either."""
    is_of_own_level = bool(judged.action.guest) == bool(judged.disruption.guest)
    result = judged.result
    is_known = result is not ActionResult.UNKNOWN
    return (
        result is ActionResult.ENDED,
        is_known,
        is_of_own_level,
        result.is_credited,
        judged.bearing,
        -judged.disruption.start_us,
    )


def _is_file_nearby(judged: JudgedAction) -> bool:
    return judged.bearing is Bearing.NEARBY and judged.action.trace is ActionTrace.FILE_TIME


def _find_trigger(actions: ActionIndex, disruptions: Sequence[Disruption], first_sign: Instant) -> Action | None:
    for disruption in disruptions:
        recent = actions.on_resource(disruption.resource, first_sign.us - HOUR, first_sign.us + _ROUNDING_US)
        for action in recent[-1:]:
            if action.actor and not action.is_automatic and _is_first_failure(action, first_sign):
                return action
    return None


def _needs_explanation(index: CaseIndex, disruption: Disruption) -> bool:
    """Return whether it is worth saying that no repair is logged. The reset of a node can itself clear a fault."""
    end = disruption.end
    if end is None or disruption.is_side_effect:
        return False
    if disruption.resource.kind is not ResourceKind.NODE:
        return True
    node = index.nodes.get(disruption.resource.name)
    if node is None or not node.logs or disruption.aspect is Aspect.OTHER:
        return False
    return not any(boot.node == node.name for boot in index.actions.resets.touching(end.us - MINUTE, end.us))


def _find_unlogged_repair(
    actions: ActionIndex,
    reach: ActionReach,
    disruption: Disruption,
    own: Sequence[JudgedAction],
    every: Sequence[JudgedAction],
) -> UnloggedRepair | None:
    """Return a recovery without an action, or one for which the same attempt was merely repeated."""
    credited = [judged.action for judged in own if judged.result.is_credited]
    vain = [judged.action for judged in own if judged.result is ActionResult.NO_EFFECT and judged.is_by_person]
    is_after_retry = bool(credited and vain) and not any(map(_has_changed_something, every))
    if is_after_retry:
        first_us, last_us = vain[-1].last_us + _ROUNDING_US, credited[-1].at.us
    elif credited or disruption.aspect is Aspect.RUNNING:
        return None
    elif disruption.is_watched:
        first_us, last_us = disruption.end_us - _LONGEST_RESTART_US, disruption.end_us
    else:
        first_us = disruption.last_failure_us
        is_polled = not (disruption.guest or disruption.is_of_job)
        last_us = min(disruption.end_us, first_us + (_LONGEST_RESTART_US if is_polled else _SAME_SITTING_US))
    logins = [login for login in actions.logins.touching(first_us, last_us) if login.node in reach.nodes]
    return UnloggedRepair(disruption, logins, is_after_retry)


def _has_changed_something(judged: JudgedAction) -> bool:
    return judged.result.is_credited and judged.action.verb not in (Verb.START, Verb.RESTART, Verb.REBOOT, *_STOPS)
