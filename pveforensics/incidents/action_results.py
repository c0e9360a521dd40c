"""Decides which action ended an outage, which prepared that, and which had no effect.

Only the order of events decides. An action is credited only if it concerns what failed or something that this needs.
"""

from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.incidents.bearing import SAME_SITTING_US, VERBS_OF_JOBS, Bearing, BearingTest
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.disruptions import Disruption
from pveforensics.model.actions import NETWORKING, Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import LONGEST_RETRY_US, Aspect
from pveforensics.model.response import ActionResult
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

ATTEMPTS = frozenset(
    {Verb.START, Verb.RESTART, Verb.RELOAD, Verb.REBOOT, Verb.RESET, Verb.RESUME, Verb.BOOT, Verb.FORCE, Verb.ATTACH}
)
"""After one of these, the resource should work. An edit may have to wait for one."""
STOPS = (Verb.STOP, Verb.SHUT_DOWN)
ROUNDING_US = 2 * SECOND
_START_REPORT_US = 5 * SECOND
_STATUS_INTERVAL_US = 10 * SECOND
_POLLS_OF_STARTUP = 2
"""This many polls of a working share can fail while the network of its node comes up."""
_REJOIN_US = 30 * SECOND
_LONGEST_BOOT_US = 10 * MINUTE
_LONGEST_RESTART_US = 15 * SECOND
_LONGEST_REACTION_US = 2 * MINUTE
"""What is watched recovers within this time of its repair. NFS retries once a minute."""


class JudgedAction(Struct, frozen=True):
    """An action with its result for one disruption."""

    action: Action
    result: ActionResult
    disruption: Disruption
    bearing: Bearing = Bearing.DIRECT
    is_harmful: bool = False
    """Whether it caused a worse failure than the one that it was meant to repair."""

    @property
    def is_by_person(self) -> bool:
        """Whether somebody must have asked for it. A node also boots when its power returns."""
        is_anonymous_task = self.action.trace is ActionTrace.TASK and not self.action.actor
        return not (self.action.is_automatic or self.action.verb is Verb.BOOT or is_anonymous_task)


class ActionJudge:
    """Gives the actions during the disruptions of one incident their results."""

    def __init__(self, index: CaseIndex, test: BearingTest, first_sign: Instant, *, is_ongoing: bool) -> None:
        self._index = index
        self._test = test
        self._first_sign = first_sign
        self._is_ongoing = is_ongoing

    def judge(self, disruption: Disruption) -> list[JudgedAction]:
        """Return the actions that bear on a disruption, in order of time."""
        during = self._actions_during(disruption)
        related = [judged.action for judged in during if judged.bearing >= Bearing.NEEDED]
        attempts = [action for action in related if _is_attempt(disruption, action)]
        own = (attempt for attempt in attempts if attempt.resource == disruption.resource)
        failed_us = (attempt.at.us for attempt in own if attempt.has_succeeded is False)
        last_failure_us = max(self._last_error_us(disruption), max(failed_us, default=0))
        ending = _find_ending(disruption, related, last_failure_us)
        vain = (attempt for attempt in attempts if _was_in_vain(disruption, attempt, ending, last_failure_us))
        tried_until_us = max((attempt.at.us for attempt in vain), default=0)
        tried_until_us = max(tried_until_us, self._last_overtaken_us(related, ending))
        results: list[JudgedAction] = []
        for judged in during:
            if judged.action is ending:
                return [*results, *self._with_following_start(judged)]
            results.append(replace(judged, result=_result_before(ending, judged, tried_until_us, last_failure_us)))
        return results

    def _actions_during(self, disruption: Disruption) -> list[JudgedAction]:
        first_us = max(self._start_of_response_us(disruption), disruption.start_us)
        last_us = self._end_of_response_us(disruption)
        # A daemon can be at work before systemd reports its start.
        lag_us = _START_REPORT_US if disruption.resource.kind is ResourceKind.SERVICE else 0
        own = self._index.actions.on_resource(disruption.resource, first_us, last_us + lag_us)
        general = self._index.actions.on_resource(None, first_us, last_us + lag_us)
        others = (action for action in general if action.at.us <= last_us or action.verb is Verb.START)
        observed_us = min(last_us, self._index.end.us) if self._index.end else last_us
        during = []
        for action in sorted(dict.fromkeys((*others, *own)), key=lambda action: action.at.us):
            # The action that brought the failure to light is no response to it.
            if (
                self._is_onset(action)
                or _has_brought_back(action, disruption)
                or is_first_failure(action, self._first_sign)
                or self._is_boot_after_reset(action)
                or self._is_of_other_node(action, disruption)
            ):
                continue
            bearing = self._test.bearing_of(action, disruption)
            is_in_sitting = min(action.at.us - first_us, observed_us - action.at.us) <= SAME_SITTING_US
            if bearing >= Bearing.NEEDED or (bearing is Bearing.POSSIBLE and is_in_sitting):
                during.append(JudgedAction(action, ActionResult.UNKNOWN, disruption, bearing))
        return during

    def _last_error_us(self, disruption: Disruption) -> int:
        """Return the last failure. A share that is missed during a boot is no outage, but that boot did not repair it."""
        if disruption.aspect is not Aspect.STORAGE or disruption.end is None:
            return disruption.last_failure_us
        series = self._index.series(str(disruption.resource), "offline")
        later = series.starts.touching(disruption.last_failure_us, disruption.end_us)
        lasting = (
            state for state in later if state.fields.get("phase") and int(state.fields["count"]) > _POLLS_OF_STARTUP
        )
        return max([disruption.last_failure_us, *(state.start.us for state in lasting if state.start)])

    def _is_of_other_node(self, action: Action, disruption: Disruption) -> bool:
        """Return whether a node was booted or shut down that did not have the guest. That reaches it only through quorum."""
        if not disruption.is_downtime or action.resource is None or action.resource.kind is not ResourceKind.NODE:
            return False
        hosts = self._index.record_of(disruption.guest).nodes_between(Instant(disruption.start_us), disruption.end)
        return bool(hosts) and action.resource.name not in hosts

    def _last_overtaken_us(self, related: Sequence[Action], ending: Action | None) -> int:
        """Return the time of the last restart of a service after which its node was reset before the recovery."""
        restarts = (action for action in related if action.verb is Verb.RESTART) if ending else ()
        resets = self._index.actions.resets
        until_us = ending.at.us if ending else 0
        overtaken = (
            one for one in restarts if any(boot.node == one.node for boot in resets.touching(one.at.us, until_us))
        )
        return max((restart.at.us for restart in overtaken if restart.at.us < until_us), default=0)

    def _is_onset(self, action: Action) -> bool:
        """Return whether a failure began with an action. A service that is stopped is missed since its last status."""
        is_of_service = action.resource is not None and action.resource.kind is ResourceKind.SERVICE
        lag_us = _STATUS_INTERVAL_US if is_of_service and action.verb is Verb.STOP else 0
        return not action.is_automatic and 0 <= action.at.us - self._first_sign.us <= lag_us

    def _start_of_response_us(self, disruption: Disruption) -> int:
        """Return the first sign. A task is dated to the second, in which an edit can have come before it."""
        sign_us = self._first_sign.us
        tasks = self._index.actions.on_resource(disruption.resource, sign_us, sign_us + ROUNDING_US)
        return next((task.at.us for task in tasks if is_first_failure(task, self._first_sign)), sign_us)

    def _end_of_response_us(self, disruption: Disruption) -> int:
        """Return the time after which nothing counts. If the end is unknown, the work of later days does not."""
        if disruption.end is None and self._is_ongoing:
            return FOREVER_US
        if disruption.end and disruption.is_lasting:
            return disruption.end.us + disruption.end.error_us
        # Errors that were logged continually stop with the repair.
        is_repeated = disruption.last_failure_us > disruption.start_us
        is_continual = is_repeated and not (disruption.guest or disruption.is_of_job)
        if disruption.end and disruption.end.meaning is not Meaning.OUTPUT:
            last_us = disruption.end.us + disruption.end.error_us
        else:
            reach_us = _LONGEST_REACTION_US if is_continual else SAME_SITTING_US
            last_us = min(disruption.end_us, disruption.last_failure_us + reach_us)
        if disruption.aspect is Aspect.JOB and disruption.end:
            # A replication that still failed would have logged its next retry.
            return min(last_us, disruption.last_failure_us + 2 * LONGEST_RETRY_US)
        return min(last_us, self._next_boot_us(disruption)) if disruption.aspect is Aspect.STORAGE else last_us

    def _next_boot_us(self, disruption: Disruption) -> int:
        """Return the boot since which a storage has not failed. pvestatd would have reported it again within seconds."""
        returns = self._index.returns_of(disruption.resource.node)
        boot = returns.after(disruption.last_failure_us)
        return boot.us if boot and disruption.end else FOREVER_US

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
        if stop.verb in STOPS and stop.guest and start:
            yield replace(ending, result=ActionResult.PREPARED)
            running = replace(ending.disruption, aspect=Aspect.RUNNING, end=start.end)
            yield JudgedAction(start, ActionResult.ENDED, running)
        else:
            yield replace(ending, result=ActionResult.ENDED)


def _has_brought_back(action: Action, disruption: Disruption) -> bool:
    """Return whether a disruption began with an edit. For a relapse, that is long after the first sign."""
    return action.change is not None and action.at.us == disruption.start_us


def _result_before(
    ending: Action | None, judged: JudgedAction, tried_until_us: int, last_failure_us: int
) -> ActionResult:
    """Return the result of an action that did not end a disruption. Errors can continue between an edit and a restart."""
    action = judged.action
    if action.verb is Verb.BOOT and action.resource == judged.disruption.resource and judged.disruption.end:
        return ActionResult.PREPARED  # The node did come up, and then had to wait for its peers.
    can_prepare = ending is not None and judged.bearing >= Bearing.NEEDED
    has_failed_since = _has_failed_after(action, last_failure_us) and not _awaits_restart(ending, judged)
    was_in_vain = action.at.us <= tried_until_us or (not can_prepare and (has_failed_since or _has_lasted(judged)))
    # Forced votes are known only from their effect, so they always had one.
    if action.has_succeeded is False or (was_in_vain and action.verb is not Verb.FORCE):
        return ActionResult.NO_EFFECT
    if can_prepare and ending and ending.at.us - action.last_us <= SAME_SITTING_US:
        return ActionResult.PREPARED
    return ActionResult.UNKNOWN


def _awaits_restart(ending: Action | None, judged: JudgedAction) -> bool:
    """Return whether a change can have needed a restart or reload, even one that left no line."""
    action = judged.action
    if ending is not None:
        return ending.verb in ATTEMPTS and action.verb is Verb.RUN
    is_of_file = action.resource is not None and action.resource.kind is ResourceKind.FILE
    return is_of_file and judged.disruption.end_us <= _takes_effect_by_us(action)


def _has_failed_after(action: Action, last_failure_us: int) -> bool:
    """Return whether a failure was seen after an action. A node that boots needs a moment to rejoin."""
    return action.last_us + (_REJOIN_US if action.verb is Verb.BOOT else ROUNDING_US) < last_failure_us


def _has_lasted(judged: JudgedAction) -> bool:
    """Return whether a state outlasted a restart. A guest stays down until it is started, even after a repair."""
    action, disruption = judged.action, judged.disruption
    is_observed = disruption.is_watched and not disruption.guest
    return is_observed and action.verb in ATTEMPTS and disruption.end_us > _takes_effect_by_us(action)


def is_first_failure(action: Action, first_sign: Instant) -> bool:
    """Return whether an action failed, and was in progress at the first sign of an incident."""
    return action.has_succeeded is False and action.at.us - ROUNDING_US <= first_sign.us <= action.last_us + SECOND


def _is_attempt(disruption: Disruption, action: Action) -> bool:
    """Return whether the resource should have worked after an action. Only its own start makes a guest run."""
    if disruption.guest and disruption.aspect in VERBS_OF_JOBS:
        return action.guest == disruption.guest and action.verb in VERBS_OF_JOBS[disruption.aspect]
    frees_guest = disruption.aspect in (Aspect.OPERABLE, Aspect.UNPAUSED) and action.verb in STOPS
    if frees_guest or (action.verb is Verb.ABORT and disruption.aspect is not Aspect.RUNNING):
        return action.guest == disruption.guest
    return action.verb in ATTEMPTS and (disruption.aspect is not Aspect.RUNNING or action.guest == disruption.guest)


def _find_ending(disruption: Disruption, related: Sequence[Action], last_failure_us: int) -> Action | None:
    """Return the action after which the resource worked again, or None if there is none or several are possible."""
    possible = [action for action in related if _can_have_ended(disruption, action, last_failure_us)]
    attempts = [action for action in possible if _is_attempt(disruption, action)]
    own = [attempt for attempt in attempts if attempt.resource == disruption.resource]
    if attempts:
        return (own or attempts)[-1 if disruption.is_lasting else 0]
    is_unambiguous = disruption.is_watched or len({action.resource for action in possible}) == 1
    return possible[-1] if possible and is_unambiguous else None


def _can_have_ended(disruption: Disruption, action: Action, last_failure_us: int) -> bool:
    if disruption.end is None or action.has_succeeded is False or _has_failed_after(action, last_failure_us):
        return False
    if disruption.is_watched and disruption.end.us > _takes_effect_by_us(action):
        return False
    if not action.guest and 0 <= disruption.end.us - action.last_us <= _START_REPORT_US:
        return True  # A start that was waiting for something finishes as soon as that is there.
    # No edit of its own configuration makes a guest run or continue.
    is_own_pause = disruption.aspect is Aspect.UNPAUSED and action.guest == disruption.guest
    needs_attempt = disruption.aspect is Aspect.RUNNING or is_own_pause
    return not needs_attempt or _is_attempt(disruption, action)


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
    was_repeated = ending is not None and (attempt.verb, attempt.resource) == (ending.verb, ending.resource)
    # The restart of a guest that went down a second time had worked.
    is_restart = disruption.aspect is Aspect.RUNNING
    return not is_restart and (has_lasted or was_repeated or _has_failed_after(attempt, last_failure_us))
