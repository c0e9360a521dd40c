"""The response to an incident: its notification, its actions with their results, its milestones, and what is unknown."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import chain, filterfalse, pairwise

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.action_index import ActionIndex
from pveforensics.incidents.action_results import (
    ROUNDING_US,
    STOPS,
    ActionJudge,
    JudgedAction,
    is_first_failure,
)
from pveforensics.incidents.alerts import find_notification
from pveforensics.incidents.bearing import Bearing, BearingTest
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.prerequisites import full_storage_of
from pveforensics.incidents.comebacks import Comeback, find_comebacks
from pveforensics.incidents.disruptions import Disruption, find_disruptions
from pveforensics.incidents.failures import is_failed_start, is_failure, is_only_observed, runs_twice
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.unlogged_changes import (
    UnloggedChange,
    as_unlock,
    find_rebuilt_replica,
    find_unlock,
    infer_change,
    met_config_lock,
)
from pveforensics.model import LIKELY, Ending, FailureHarm, Finding, GuestOutage, ImpactRow, Status
from pveforensics.model.actions import (
    AUTOMATIC_ACTORS,
    START_AT_BOOT,
    SYSTEMD,
    Action,
    ActionTrace,
    Delivery,
    Notification,
    Verb,
)
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect, Capability, Outage
from pveforensics.model.response import ActionResult, ResponseMilestones
from pveforensics.timebase import HOUR, MINUTE, SECOND, Instant

_POLLING_US = 15 * SECOND
"""The services of a node notice a recovery within this time."""

_LONGEST_UPGRADE_US = 10 * MINUTE

_KILLS = ("operator", "out_of_memory")
"""A service that was ended by one of these causes needs no more than a start."""
_RETRIES = (Verb.START, Verb.RESTART, Verb.REBOOT, Verb.RESUME, Verb.BOOT, *STOPS)
_BOOTS = (Verb.BOOT, Verb.REBOOT)
_DATED_BY_SUCCESS = ("job-failing-by-state", "replica-is-stale")


class UnloggedRepair(Struct, frozen=True):
    """A recovery that no logged change accounts for."""

    disruption: Disruption
    is_after_retry: bool = False
    """Whether a mere retry succeeded, although an earlier attempt had not."""
    change: UnloggedChange | None = None
    """What the bundle shows to have been different at that retry."""
    has_unclear_command: bool = False
    """Whether a logged command with an unknown effect can have been the repair."""


class IncidentResponse(Struct, frozen=True):
    """What was done about one incident. `revealing_request` is the one during which the failure first showed."""

    milestones: ResponseMilestones
    actions: Sequence[JudgedAction] = ()
    disruptions: Sequence[Disruption] = ()
    revealing_request: Action | None = None
    notification: Notification | None = None
    unlogged: UnloggedRepair | None = None
    comebacks: Sequence[Comeback] = ()

    @property
    def automatic_restarts(self) -> list[Action]:
        """The restarts by which automation alone brought back every guest, or else every service, if it did."""
        credited = [judged.action for judged in self.actions if judged.result.is_credited]
        restarts = [action for action in credited if action.verb in (Verb.START, Verb.RESTART)]
        needed = [disruption for disruption in self.disruptions if disruption.is_downtime] or self.disruptions
        is_complete = {restart.resource for restart in restarts} >= {disruption.resource for disruption in needed}
        # A service that systemd tried to start in vain had a fault that no restart removes.
        was_refused = any(
            judged.action.actor == SYSTEMD and judged.action.has_succeeded is False for judged in self.actions
        )
        return restarts if is_complete and not was_refused and self._is_unaided(credited) else []

    def returns_of_guests(self, restored: Instant) -> Iterator[Instant]:
        """Yield when each repaired guest was back. One that was cut off, or off unnoticed, has no downtime to show it."""
        for judged in self.actions:
            disruption = judged.disruption
            is_of_guest = judged.result is ActionResult.ENDED and bool(disruption.guest)
            if is_of_guest and disruption.end and (disruption.is_watched or judged.action.at > restored):
                yield disruption.end

    def _is_unaided(self, credited: Sequence[Action]) -> bool:
        """Return whether nobody had a part in these actions, or in a change that the logs do not show."""
        if self.unlogged and self.unlogged.change:
            return False
        # A guest that starts at boot has waited for its node, which somebody may have repaired.
        unaided = AUTOMATIC_ACTORS - {START_AT_BOOT} if self.unlogged else AUTOMATIC_ACTORS
        return all(action.actor in unaided for action in credited)


def find_response(
    index: CaseIndex, view: IncidentView, outages: Sequence[Outage], impact: Sequence[ImpactRow], status: Status
) -> IncidentResponse | None:
    """Return the response to a failure, or None if there is no dated failure or no log that could show one."""
    failures = list(filter(is_failure, view.problems))
    first_sign = _find_first_sign(failures)
    has_read_logs = any(node.logs for node in index.case.nodes) or bool(index.case.history.actions)
    if first_sign is None or status is Status.NO_FAILURE or not has_read_logs:
        return None
    outages = _with_repeated_losses(index, _without_lost_data(outages, failures), failures, impact)
    disruptions = find_disruptions(failures, first_sign, outages, impact)
    disruptions = _one_for_each_downtime(disruptions, index.outages_in(view.incident.id))
    disruptions = _mark_double_runs(_mark_passing_errors(disruptions), failures)
    test = BearingTest(failures, index.case.history)
    judge = ActionJudge(index, test, first_sign, is_ongoing=status is Status.ONGOING)
    results = {disruption: _without_causes(judge.judge(disruption), view) for disruption in disruptions}
    by_disruption = _without_coincidences(results)
    every = chain.from_iterable(by_disruption.values())
    bound_us = _bound_of_recovery_us(failures, disruptions) if status is Status.RECOVERED else 0
    actions = _one_result_each([judged for judged in every if _is_worth_listing(judged, status, bound_us)])
    actions = [judged for judged in actions if _is_step_of_repair(judged, disruptions, view.group)]
    actions = _one_result_each(
        [*_with_unlocks(actions, failures), *_takeovers(index, failures, disruptions, first_sign)]
    )
    notification = find_notification(index, failures, first_sign)
    comebacks = _find_comebacks(index, by_disruption)
    rebooted = {back.disruption for back in comebacks if back.kind.is_boot}
    return IncidentResponse(
        milestones=_find_milestones(index.actions, first_sign, notification, actions),
        actions=actions,
        disruptions=disruptions,
        revealing_request=_find_revealing_request(index.actions, disruptions, first_sign),
        notification=notification,
        unlogged=_find_unlogged_repair(index, failures, by_disruption, rebooted),
        comebacks=comebacks,
    )


def without_trigger(index: CaseIndex, response: IncidentResponse, trigger: Action) -> IncidentResponse:
    """Return a response that does not begin with its trigger. A lesser failure can have given an earlier first sign."""
    if not response.actions or response.actions[0].action != trigger or response.milestones.first_sign is None:
        return response
    actions = response.actions[1:]
    milestones = _find_milestones(index.actions, response.milestones.first_sign, response.notification, actions)
    return replace(response, actions=actions, milestones=milestones)


def with_harmful_step(response: IncidentResponse, trigger: Action) -> IncidentResponse:
    """Return a response in which the attempt that set off the main failure is marked."""
    return replace(
        response, actions=[replace(judged, is_harmful=judged.action == trigger) for judged in response.actions]
    )


def _without_lost_data(outages: Sequence[Outage], failures: Sequence[Finding]) -> list[Outage]:
    """Leave out the writes that a start on a replica lost. No later action fails because they stay lost."""
    losses = (failure for failure in failures if failure.impact.effect == "data_lost" and failure.jobs)
    of_failovers = (loss for loss in losses if loss.class_ == "ha_replication_mismatch")
    lost = {seen.capability for loss in of_failovers for seen in loss.observations}
    return [
        outage for outage in outages if outage.capability not in lost or outage.capability.aspect is not Aspect.OTHER
    ]


def _with_repeated_losses(
    index: CaseIndex, outages: Sequence[Outage], failures: Sequence[Finding], impact: Sequence[ImpactRow]
) -> list[Outage]:
    """Add the periods of each guest that was cut off several times, because its row has only their sum."""
    repeated = {Capability(Aspect.REACHABLE, row.guest) for row in impact if row.outage_count > 1}
    reported = (outage for failure in failures for outage in index.reported.of_finding(failure))
    losses = (outage for outage in reported if outage.capability in repeated)
    return sorted(dict.fromkeys((*outages, *losses)), key=lambda outage: outage.start_us)


def _one_for_each_downtime(disruptions: Sequence[Disruption], downtimes: Sequence[GuestOutage]) -> list[Disruption]:
    """Split the row of a guest that went down several times, because each of its starts ended one period."""
    by_guest = group_by_key((down.guest, down) for down in downtimes if not (down.planned or down.kept_running))
    split = []
    for disruption in disruptions:
        is_row = disruption.is_downtime and disruption.aspect is Aspect.RUNNING
        rest = disruption
        for earlier, later in pairwise(by_guest[disruption.guest] if is_row else ()):
            if earlier.down_to and later.down_from:
                again_us = later.down_from.us
                split.append(replace(rest, end=earlier.down_to, is_watched=not earlier.down_to.meaning.is_latest))
                rest = replace(rest, start_us=again_us, last_failure_us=again_us, down_from_us=again_us)
        split.append(rest)
    return split


def _mark_double_runs(disruptions: Sequence[Disruption], failures: Sequence[Finding]) -> list[Disruption]:
    doubled = {guest for failure in filter(runs_twice, failures) for guest in failure.guests}
    return [replace(one, is_double_run=one.guest in doubled and one.aspect is Aspect.OTHER) for one in disruptions]


def _takeovers(
    index: CaseIndex, failures: Sequence[Finding], disruptions: Sequence[Disruption], first_sign: Instant
) -> Iterator[JudgedAction]:
    """Yield the steps with which somebody started a second instance during an outage. They get no credit."""
    by_guest = {disruption.guest: disruption for disruption in disruptions}
    for failure in filter(runs_twice, failures):
        for disruption in filter(None, map(by_guest.get, failure.guests if failure.start else ())):
            before = index.actions.on_resource(disruption.resource, first_sign.us + 1, start_us(failure))
            steps = (action for action in before if action.verb in (Verb.MOVE, Verb.START) and not action.is_automatic)
            # An earlier move was refused for lack of quorum, or else there would be no second one.
            last_of_each = {step.verb: step for step in steps}.values()
            yield from (JudgedAction(step, ActionResult.UNKNOWN, disruption) for step in last_of_each)


def _mark_passing_errors(disruptions: Sequence[Disruption]) -> list[Disruption]:
    """Mark a service as a side effect if it only logged errors while a node was out. It has no repair of its own."""
    of_nodes = (one for one in disruptions if one.resource.kind is ResourceKind.NODE and one.is_watched)
    losses = SpanIndex(of_nodes, lambda loss: (loss.start_us - ROUNDING_US, max(loss.start_us, loss.end_us)))

    def follows_node(one: Disruption) -> bool:
        if one.resource.kind is not ResourceKind.SERVICE or one.is_lasting:
            return False
        return any(one.last_failure_us <= loss.end_us for loss in losses.touching(one.start_us, one.start_us))

    return [replace(one, is_side_effect=True) if follows_node(one) else one for one in disruptions]


def _find_comebacks(index: CaseIndex, results: Mapping[Disruption, Sequence[JudgedAction]]) -> list[Comeback]:
    """Return the comebacks for the disruptions that no action ended."""
    endings = [judged for judged in chain.from_iterable(results.values()) if judged.result is ActionResult.ENDED]
    ended = {judged.disruption for judged in endings}
    repairs_us = (
        judged.action.last_us for judged in endings if not judged.action.guest and judged.action.verb not in _BOOTS
    )
    return find_comebacks(index, (disruption for disruption in results if disruption not in ended), repairs_us)


def _find_first_sign(failures: Sequence[Finding]) -> Instant | None:
    """Return when something first failed. The status of a job is dated by its last success, so it is the last resort."""
    dated = [(failure.rule in _DATED_BY_SUCCESS, failure.start) for failure in failures if failure.start]
    return min(dated)[1] if dated else None


def _find_milestones(
    known: ActionIndex, first_sign: Instant, notification: Notification | None, actions: Sequence[JudgedAction]
) -> ResponseMilestones:
    is_notified = notification is not None and notification.delivery in (Delivery.SENT, Delivery.MAIL_SENT)
    return ResponseMilestones(
        first_sign=first_sign,
        notified=notification.at if notification and is_notified else None,
        first_action=next((judged.action.at for judged in actions if _is_response_of_person(known, judged)), None),
    )


def _is_response_of_person(known: ActionIndex, judged: JudgedAction) -> bool:
    """Return False for a restart during an upgrade, unless it names somebody or concerns what failed."""
    if judged.action.actor or judged.bearing >= Bearing.NEEDED:
        return judged.is_by_person
    at_us = judged.action.at.us
    nearby = known.on_resource(None, at_us - _LONGEST_UPGRADE_US, at_us + _LONGEST_UPGRADE_US)
    is_upgrade = any(action.resource and action.resource.kind is ResourceKind.PACKAGE for action in nearby)
    return judged.is_by_person and not is_upgrade


def _bound_of_recovery_us(failures: Sequence[Finding], disruptions: Sequence[Disruption]) -> int:
    """Return by when the failures were over if none of their disruptions has an end, and otherwise 0."""
    if any(disruption.end for disruption in disruptions):
        return 0
    ends = (failure.recovered_by or failure.end for failure in failures)
    return max((end.us for end in ends if end), default=0)


def _is_step_of_repair(
    judged: JudgedAction, disruptions: Sequence[Disruption], main_failures: Sequence[Finding]
) -> bool:
    """Return False for what belongs to the failure itself, to a shutdown, or to the time when everything worked."""
    if _has_begun_downtime(judged, disruptions) or _is_stop_by_system(judged):
        return False
    return not _is_before_relapse(judged, main_failures)


def _is_before_relapse(judged: JudgedAction, main_failures: Sequence[Finding]) -> bool:
    """Return whether an action came between two periods of a failure, so that it was no attempt to repair that."""
    if judged.result.is_credited or judged.action.guest:
        return False
    at = judged.action.at
    begun = [failure for failure in main_failures if failure.start and failure.start <= at]
    are_over = all(failure.ending is Ending.RECOVERY and failure.end and failure.end < at for failure in begun)
    return are_over and 0 < len(begun) < len(main_failures)


def _is_worth_listing(judged: JudgedAction, status: Status, bound_us: int) -> bool:
    """Return False for what may be no action at all, or may have come after a failure whose end is not known."""
    action = judged.action
    if judged.result.is_credited:
        return True
    if action.is_harmless or (action.guest and action.trace is ActionTrace.FILE_TIME and not action.actor):
        return False
    if judged.result is ActionResult.NO_EFFECT or judged.disruption.end or status is Status.ONGOING:
        return True
    if action.at.us < bound_us and judged.is_by_person and not action.guest:
        return True
    return status is Status.UNKNOWN and judged.bearing >= Bearing.NEEDED


def _is_stop_by_system(judged: JudgedAction) -> bool:
    """Return whether a stop is only part of a reboot or a migration."""
    action = judged.action
    has_stopped = action.is_of_system and action.verb in STOPS and action.has_succeeded is not False
    return has_stopped and judged.result is not ActionResult.ENDED


def _has_begun_downtime(judged: JudgedAction, disruptions: Sequence[Disruption]) -> bool:
    """Return whether a stop that repaired nothing is merely how its guest came to be down."""
    action = judged.action
    if action.verb not in STOPS or judged.result.is_credited or action.has_succeeded is not None:
        return False
    stops_us = (disruption.down_from_us for disruption in disruptions if disruption.guest == action.guest)
    return any(stop_us and -ROUNDING_US <= stop_us - action.at.us <= _POLLING_US for stop_us in stops_us)


def _without_causes(actions: Sequence[JudgedAction], view: IncidentView) -> list[JudgedAction]:
    """Return the actions without those that led to the main failure, such as a shutdown or the start of a second copy."""
    head = view.head
    if head.start is None:
        return list(actions)
    shutdowns = (cause for cause in view.look_up(view.causes_of.get(head.id, ())) if cause.class_ == "planned_shutdown")
    stopped = {Resource(ResourceKind.NODE, node) for shutdown in shutdowns for node in shutdown.nodes}
    doubled = head.guests if head.traits.harm is FailureHarm.RUNS_TWICE else ()

    def is_cause(action: Action) -> bool:
        is_start = action.verb in (Verb.MOVE, Verb.START) and action.guest in doubled
        return is_start or (action.verb is Verb.SHUT_DOWN and action.resource in stopped)

    steps = (judged for judged in actions if not _is_failure_itself(judged.action, head))
    return [judged for judged in steps if judged.action.at > head.start or not is_cause(judged.action)]


def _is_failure_itself(action: Action, failure: Finding) -> bool:
    """Return whether a task is what a failure consists of, such as a deletion or the starts that failed at a boot."""
    if action.has_succeeded:
        return any(line in action.evidence for line in failure.evidence[:1])
    return action.actor == START_AT_BOOT and is_failed_start(failure) and action.at.us <= start_us(failure) + MINUTE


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
    """Return each action once, in order of time."""
    best = {judged.action: judged for judged in sorted(every, key=_precedence)}
    return sorted(best.values(), key=lambda judged: judged.action.at.us)


def _with_unlocks(actions: Sequence[JudgedAction], failures: Sequence[Finding]) -> list[JudgedAction]:
    """Return the actions with the edit that freed a locked guest named as what it was. Older versions do not log it."""
    locked = {guest for failure in filter(met_config_lock, failures) for guest in failure.guests}
    return [
        replace(judged, action=as_unlock(judged.action))
        if judged.result.is_credited and judged.action.guest in locked
        else judged
        for judged in actions
    ]


def _precedence(judged: JudgedAction) -> tuple[bool, bool, bool, bool, int, int, int]:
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
        judged.disruption.end_us,
    )


def _find_revealing_request(
    actions: ActionIndex, disruptions: Sequence[Disruption], first_sign: Instant
) -> Action | None:
    for disruption in disruptions:
        recent = actions.on_resource(disruption.resource, first_sign.us - HOUR, first_sign.us + ROUNDING_US)
        for action in recent[-1:]:
            # A long task that was merely running at the time, and failed later, brought nothing to light.
            is_close = min(first_sign.us - action.at.us, action.last_us - first_sign.us) <= _POLLING_US
            if action.actor and not action.is_automatic and is_close and is_first_failure(action, first_sign):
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
    index: CaseIndex,
    failures: Sequence[Finding],
    results: Mapping[Disruption, Sequence[JudgedAction]],
    rebooted: Collection[Disruption],
) -> UnloggedRepair | None:
    """Return the first recovery that had no action, or for which an attempt was merely repeated."""
    has_known_change = any(map(has_changed_something, chain.from_iterable(results.values())))
    for disruption in filterfalse(rebooted.__contains__, _in_need_of_explanation(index, failures, results)):
        own = results[disruption]
        is_credited = any(judged.result.is_credited for judged in own)
        refusal = _find_overcome_refusal(failures, own) if is_credited else None
        change = _infer_step(index, failures, disruption, own, refusal)
        is_explained = is_credited and has_known_change and refusal is None
        # A guest without a logged start only shows a gap in the logs.
        is_open = _needed_change(own, refusal) if is_credited else disruption.aspect is not Aspect.RUNNING
        if change or (is_open and not is_explained):
            return UnloggedRepair(disruption, is_credited, change, any(map(_is_unclear_command, own)))
    return None


def _in_need_of_explanation(
    index: CaseIndex, failures: Sequence[Finding], results: Mapping[Disruption, Sequence[JudgedAction]]
) -> list[Disruption]:
    """Return the last disruption of each resource. A storage comes last if no guest has a disk on it."""
    repairs = [judged.action for judged in chain.from_iterable(results.values()) if judged.result.is_credited]
    unused = {failure.subject for failure in failures if failure.is_about("storage") and not failure.guests}
    last_of_each = {disruption.resource: disruption for disruption in results}.values()
    lasting = (one for one in last_of_each if not _is_covered_by(repairs, one, results[one]))
    unexplained = (one for one in lasting if _needs_explanation(index, one))
    return sorted(unexplained, key=lambda one: str(one.resource) in unused)


def _is_covered_by(repairs: Sequence[Action], disruption: Disruption, own: Sequence[JudgedAction]) -> bool:
    """Return whether a storage, or a guest on it, was missed only briefly or came back with the repair of another."""
    if disruption.aspect not in (Aspect.STORAGE, Aspect.UNPAUSED) or not repairs:
        return False
    if disruption.aspect is Aspect.STORAGE and disruption.end_us - disruption.start_us <= 2 * _POLLING_US:
        return True
    is_credited = any(judged.result.is_credited for judged in own)
    return not is_credited and any(abs(disruption.end_us - repair.at.us) <= _POLLING_US for repair in repairs)


def _is_unclear_command(judged: JudgedAction) -> bool:
    is_unclear = judged.bearing is Bearing.POSSIBLE and judged.result is ActionResult.UNKNOWN
    return is_unclear and bool(judged.action.command) and judged.action.verb is not Verb.RESTART


def _infer_step(
    index: CaseIndex,
    failures: Sequence[Finding],
    disruption: Disruption,
    own: Sequence[JudgedAction],
    refusal: Finding | None,
) -> UnloggedChange | None:
    """Return the step that a recovery presupposes, although it left no line."""
    is_credited = any(judged.result.is_credited for judged in own)
    if not is_credited and disruption.is_of_job and disruption.end:
        return find_rebuilt_replica(index, failures, disruption.end)
    if not is_credited:
        return None
    if unlock := find_unlock(index, failures, own):
        return unlock
    return infer_change(index, refusal, own[-1].action) if refusal else None


def _find_overcome_refusal(failures: Sequence[Finding], own: Sequence[JudgedAction]) -> Finding | None:
    """Return the error with which a guest or service had not worked, if a person then did no more than start it."""
    ending = own[-1]
    resource = ending.disruption.resource
    credited = (judged for judged in own if judged.result.is_credited)
    is_mere_start = all(_is_new_start(judged, resource) for judged in credited)
    if not is_mere_start or not ending.is_by_person:
        return None
    return next((failure for failure in failures if _is_refusal_of(failure, resource)), None)


def _is_new_start(judged: JudgedAction, resource: Resource) -> bool:
    """Return whether an action only started a resource again. A reboot does that for a service."""
    is_reboot = judged.action.verb is Verb.REBOOT and resource.kind is ResourceKind.SERVICE
    return is_reboot or (judged.action.resource == resource and not has_changed_something(judged))


def _is_refusal_of(failure: Finding, resource: Resource) -> bool:
    """Return whether a failure is a failed start, a task without space, or an error of a service that states its reason."""
    if resource.kind is ResourceKind.GUEST:
        return (is_failed_start(failure) or bool(full_storage_of(failure))) and resource.name in failure.guests
    was_killed = any(cause.cause in _KILLS and cause.confidence >= LIKELY for cause in failure.causes)
    return (
        not (was_killed or is_only_observed(failure))
        and bool(failure.headline.because)
        and any(seen.resource == resource for seen in failure.observations)
    )


def _needed_change(own: Sequence[JudgedAction], refusal: Finding | None) -> bool:
    """Return whether the last action, which worked, had been refused or tried in vain before."""
    vain = (judged.action for judged in own if judged.result is ActionResult.NO_EFFECT and judged.is_by_person)
    ending = own[-1]
    # If only something else had been tried before, the last attempt can itself have been the repair.
    alike = (action for action in vain if action.resource in (ending.action.resource, ending.disruption.resource))
    return refusal is not None or not all(_was_wrong_request(action, ending.action) for action in alike)


def _was_wrong_request(vain: Action, ending: Action) -> bool:
    """Return whether a request mistook a paused guest for a stopped one or the reverse, or needs its cooperation."""
    is_mix_up = {vain.verb, ending.verb} == {Verb.START, Verb.RESUME}
    return bool(vain.guest) and (is_mix_up or vain.verb in (Verb.SHUT_DOWN, Verb.REBOOT))


def has_changed_something(judged: JudgedAction) -> bool:
    """Return False for a new attempt, and for a request that only takes a guest out of the HA error state."""
    action = judged.action
    is_job_run = judged.disruption.is_of_job and action.verb in (Verb.BACK_UP, Verb.MIGRATE)
    is_retry = is_job_run or action.is_ha_request or action.verb in _RETRIES
    return judged.result.is_credited and not is_retry
