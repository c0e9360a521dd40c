"""Words the response to an incident: its steps, how it was detected, and how it ended."""

from collections.abc import Container, Hashable, Iterator, Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.incidents.action_results import ROUNDING_US, STOPS, JudgedAction
from pveforensics.incidents.bearing import Bearing
from pveforensics.incidents.comebacks import Comeback
from pveforensics.incidents.disruptions import Disruption
from pveforensics.incidents.impact.downtime import RESTART_US
from pveforensics.incidents.response import IncidentResponse, UnloggedRepair, has_changed_something
from pveforensics.incidents.unlogged_changes import Difference, UnloggedChange
from pveforensics.model import IncidentSummary, join_names
from pveforensics.model.action_wording import describe_actions, describe_deed, name_attempt, name_command, name_resource
from pveforensics.model.actions import HA, START_AT_BOOT, Action, ActionTrace, Delivery, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect
from pveforensics.model.response import ActionResult, ResponseStep
from pveforensics.model.wording import count_words, guest_label, list_guests
from pveforensics.summary.comebacks import describe_last_comeback, write_comebacks
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning, duration_words

_MOST_SINGLE_STEPS = 12
_MOST_STEPS = 30
_LINES_PER_STEP = 3
_TOGETHER_US = 15 * SECOND
_DELIVERIES = {
    Delivery.SENT: "{node} sent a notification at {at}.",
    Delivery.FAILED: "{node} could not send a notification at {at}.",
    Delivery.MAIL_SENT: "{node} sent a mail at {at}. Its subject is not logged.",
    Delivery.MAIL_UNDELIVERED: "A mail from {node} was deferred or bounced at {at}, so the alert may have reached nobody.",
}
_UNLOGGED_CHANGES = {
    Difference.MOVED: (
        "By this time, the configuration of {guest} had likely been moved manually from {name} to {node}."
        " No successful migration is logged."
    ),
    Difference.UNLOCKED: "By this time, {guest} had been unlocked.",
    Difference.FREED: "By this time, space had likely been freed on {name}.",
    Difference.REBUILT: "By this time, the diverged replica had been removed, and {name} began a full sync from {node}.",
    Difference.SET_ASIDE: (
        "By this time, the diverged replica had been renamed, and {name} had begun a full sync from {node}."
    ),
    Difference.RESTORED: "By this time, {name} had likely been restored.",
    Difference.UNREFERENCED: (
        "By this time, the configuration of {guest} had likely been changed. It no longer refers to {name}."
    ),
}
_AUTOMATIC_ACTORS = {HA: "HA", START_AT_BOOT: "the “Start at boot” option"}
_RECOVERED_STATES = {
    Aspect.RUNNING: "running again",
    Aspect.UNPAUSED: "running again",
    Aspect.UNLOCKED: "no longer locked",
    Aspect.HA_SERVICE: "out of the error state",
}
_ASPECTS_OF_MEMBERS = (Aspect.QUORUM, Aspect.MEMBER, Aspect.ONLINE, Aspect.PRESENT)

_Group = list[JudgedAction]


def add_response(summary: IncidentSummary, response: IncidentResponse, restored: Instant | None) -> IncidentSummary:
    """Return the summary of an incident with its response. The time of a collection is no time of recovery."""
    if restored and restored.meaning is not Meaning.OUTPUT:
        response = replace(response, milestones=replace(response.milestones, restored=restored))
    return replace(
        summary,
        response=_write_steps(response),
        milestones=response.milestones,
        detection=_describe_detection(response),
        resolution=_describe_resolution(response),
    )


def _write_steps(response: IncidentResponse) -> tuple[ResponseStep, ...]:
    """Return the actions in order of time, with equal ones as one step."""
    groups = _group_actions(response.actions, _TOGETHER_US)
    if len(groups) > _MOST_SINGLE_STEPS:
        groups = _group_actions(response.actions, MINUTE)
    if len(groups) > _MOST_STEPS:
        groups = _group_actions(response.actions, FOREVER_US)
    ranked = sorted(groups, key=lambda group: (not group[0].result.is_credited, -group[0].bearing))
    restarts = set(_halves_of_restarts(response.actions))
    steps = [_join_restart(_write_step(group), group, restarts) for group in ranked[:_MOST_STEPS]]
    steps += write_comebacks(response.comebacks)
    if response.unlogged and response.unlogged.change:
        steps.insert(0, _write_inferred_step(response.unlogged.change))
    if omitted := [judged.action for group in ranked[_MOST_STEPS:] for judged in group]:
        first = min(omitted, key=lambda action: action.at.us)
        text = f"From this time on, the list leaves out {count_words(len(omitted), 'other action')}."
        steps.append(ResponseStep(first.at, "", None, text, evidence=first.evidence[:1]))
    return tuple(sorted(steps, key=lambda step: step.at.us if step.at else 0))


def _group_actions(actions: Sequence[JudgedAction], pause_us: int) -> list[_Group]:
    """Group the actions that one sentence can describe. Only a person's step interrupts a series of automatic ones."""
    groups: list[_Group] = []
    open_groups: dict[Hashable, _Group] = {}
    interrupted_us = 0
    previous_us: dict[Resource | None, int] = {}
    for judged in actions:
        action = judged.action
        key = _wording_key(judged)
        group = open_groups.get(key)
        last_us = group[-1].action.at.us if group else 0
        is_series = action.is_automatic and last_us >= interrupted_us
        # A step is dated by its first action, which must not put a success before the attempts that led to it.
        is_out_of_order = judged.result.is_credited and previous_us.get(action.resource, 0) > last_us
        previous_us[action.resource] = action.at.us
        continues = not is_out_of_order and (is_series or action.at.us - last_us <= pause_us)
        if group and (continues or pause_us == FOREVER_US):
            group.append(judged)
        else:
            open_groups[key] = [judged]
            groups.append(open_groups[key])
        if not action.is_automatic:
            interrupted_us = action.at.us
    return groups


def _wording_key(judged: JudgedAction) -> Hashable:
    action = judged.action
    kind = action.resource.kind if action.resource else None
    quoted = action.command if action.verb is Verb.RUN else ""
    origin = action.login.address if action.login else None
    has_failed = action.has_succeeded is False
    outcome = (has_failed, action.is_unconfirmed_migration, action.is_unconfirmed_start)
    return judged.result, action.actor, origin, action.verb, kind, action.part, action.detail, quoted, outcome


def _halves_of_restarts(actions: Sequence[JudgedAction]) -> Iterator[Action]:
    """Yield each stop of a guest with the start that a person made right after it, if together they were a repair."""
    for first, second in pairwise(actions):
        stop, start = first.action, second.action
        is_pair = stop.verb in STOPS and start.verb is Verb.START and start.at.us - stop.last_us <= RESTART_US
        is_same_work = (stop.guest, stop.node, stop.actor) == (start.guest, start.node, start.actor)
        has_helped = first.result.is_credited and second.result.is_credited
        if is_pair and is_same_work and has_helped and stop.guest and second.is_by_person:
            yield from (stop, start)


def _write_step(group: _Group) -> ResponseStep:
    first = group[0].action
    actions = [judged.action for judged in group]
    sentence = describe_actions(actions) + name_command(actions)
    if len(group) > 1 and len({(action.resource, action.node) for action in actions}) == 1:
        times = "twice" if len(group) == 2 else f"{len(group):,} times"
        sentence += f" ({times}, last at {_time_after(first.at, actions[-1].at)})"
    lines = (*first.evidence, *(line for action in actions[1:_LINES_PER_STEP] for line in action.evidence[:1]))
    is_inferred = first.is_inferred or first.login is not None or first.trace is ActionTrace.FILE_TIME
    return ResponseStep(
        at=first.at,
        node=first.node,
        actor=first.actor or None,
        text=f"{sentence}. {_what_followed(group)}".rstrip(),
        result=group[0].result,
        basis="inferred" if is_inferred else "logged",
        evidence=tuple(dict.fromkeys(lines))[:_LINES_PER_STEP],
        automatic=first.is_automatic,
        routine=_is_routine(first),
        short=_shorten_step(group),
        attempt=name_attempt(actions) if group[0].result is ActionResult.NO_EFFECT and not _is_harmful(group) else "",
    )


def _join_restart(step: ResponseStep, group: _Group, restarts: Container[Action]) -> ResponseStep:
    """Return a half of a restart as a short account needs it, in which the start stands for both."""
    if not all(judged.action in restarts for judged in group):
        return step
    if group[0].action.verb in STOPS:
        return replace(step, routine=True)
    whole = [replace(judged, action=replace(judged.action, verb=Verb.RESTART)) for judged in group]
    return replace(step, short=_shorten_step(whole))


def _is_harmful(group: _Group) -> bool:
    return any(judged.is_harmful for judged in group)


def _is_routine(action: Action) -> bool:
    if action.verb is Verb.START:
        return action.actor == START_AT_BOOT
    return action.is_automatic and action.verb in (Verb.SHUT_DOWN, Verb.STOP, Verb.MIGRATE)


def _shorten_step(group: _Group) -> str:
    """Return a step for a reader who has the time of each recovery in a table."""
    deed = describe_actions([judged.action if judged.action.is_automatic else _in_brief(judged) for judged in group])
    outcome = "" if group[0].result is ActionResult.ENDED else _what_followed(group)
    return f"{deed}. {outcome}".rstrip()


def _write_inferred_step(change: UnloggedChange) -> ResponseStep:
    """Return a step whose own time is unknown. It has that of the attempt which it preceded."""
    attempt = change.attempt
    text = _UNLOGGED_CHANGES[change.difference].format(
        guest=guest_label(attempt.guest) if attempt.guest else "",
        name=name_resource(change.resource),
        node=attempt.node,
    )
    return ResponseStep(attempt.at, attempt.node, None, text, ActionResult.PREPARED, "inferred", change.evidence)


def _what_followed(group: _Group) -> str:
    first = group[0]
    if first.action.has_succeeded is False:
        return "It failed." if len(group) == 1 else "All attempts failed."
    if _is_harmful(group):
        return "This made the outage worse."
    if first.result is ActionResult.NO_EFFECT:
        return "The failure persisted."
    if first.result is ActionResult.UNKNOWN:
        return "Its effect is unknown." if first.bearing is Bearing.POSSIBLE else ""
    end = max((judged.disruption.end for judged in group if judged.disruption.end), default=None)
    return _describe_recovery(group, end) if end and first.result is ActionResult.ENDED else ""


def _describe_recovery(group: _Group, end: Instant) -> str:
    action = group[0].action
    disruption = group[0].disruption
    count = len({judged.disruption.resource for judged in group})
    # A daemon can be at work before the line that dates its start.
    time = _time_after(action.at, max(end, action.at))
    is_own = action.resource == disruption.resource
    if disruption.is_of_job:
        subject = "It" if count == 1 else "Each"
        return f"{subject} succeeded." if is_own and action.has_succeeded else f"The next run had succeeded by {time}."
    if count > 1:
        return f"{'Both' if count == 2 else 'All'} were {_state_of(disruption)} by {time}."
    if _has_no_known_state(disruption) and not (disruption.guest and is_own):
        return f"{_name_ended(disruption)} had ended by {time}."
    subject = "It" if is_own and not action.part else _name_disrupted(disruption, starts_sentence=True)
    preposition = "at" if disruption.is_watched or end == action.end else "by"
    return f"{subject} was {_state_of(disruption)} {preposition} {time}."


def _name_ended(disruption: Disruption) -> str:
    return "The run on two nodes" if disruption.is_double_run else "The failure"


def _has_no_known_state(disruption: Disruption) -> bool:
    """Return whether no line shows the resource itself working again, as for a guest that had lost its network."""
    return disruption.aspect is Aspect.OTHER or disruption.is_cut_off


def _time_after(step: Instant, at: Instant) -> str:
    """Return a time within a step. It needs no date if it is close to that of the step."""
    return at.utc_words().partition(" ")[2] if at.us - step.us < HOUR else at.utc_words()


def _state_of(disruption: Disruption) -> str:
    if disruption.aspect in _ASPECTS_OF_MEMBERS:
        return "online again"
    return _RECOVERED_STATES.get(disruption.aspect, "working again")


def _name_disrupted(disruption: Disruption, *, starts_sentence: bool = False) -> str:
    resource = disruption.resource
    if resource.kind in (ResourceKind.SERVICE, ResourceKind.NODE) and disruption.aspect is not Aspect.WEB:
        return resource.name
    functions = {Aspect.WEB: "the web interface", Aspect.LOGIN: "the login"}
    name = functions.get(disruption.aspect) or name_resource(resource)
    return name[:1].upper() + name[1:] if starts_sentence else name


def _describe_detection(response: IncidentResponse) -> str:
    """Return how the failure showed, how long the first action took, and whether anybody was notified."""
    milestones = response.milestones
    sentences = []
    if (request := response.revealing_request) and not request.login:
        sentences.append(f"The failure first showed when {describe_actions([request], names_node=False)}.")
    if milestones.first_sign and milestones.first_action:
        delay = duration_words(max(milestones.first_action.us - _onset_us(response, milestones.first_sign), 0) / SECOND)
        sentences.append(f"The first manual action came {delay} after the first sign.")
    if (alert := response.notification) and alert.delivery in _DELIVERIES:
        sentences.append(_DELIVERIES[alert.delivery].format(node=alert.node, at=alert.at.utc_words()))
    else:
        sentences.append("No notification is logged.")
    return " ".join(sentences)


def _describe_resolution(response: IncidentResponse) -> str:
    """Return what ended the outage, what is not logged about that, and how long it all took."""
    sentences = [*_describe_ending(response)] if response.milestones.restored else []
    if response.unlogged:
        sentences += _describe_unlogged(response.unlogged, response.comebacks)
    elif not (response.actions or response.comebacks):
        sentences.append("No attempt at a repair is logged.")
    first_sign, restored = response.milestones.first_sign, response.milestones.restored
    if first_sign and restored and restored.us > first_sign.us and not _is_start_of_full_sync(response, restored):
        when = f"{'by' if restored.meaning.is_latest else 'at'} {restored.utc_words()}"
        is_of_jobs = all(disruption.is_of_job for disruption in response.disruptions)
        outcome = "The failure was over" if is_of_jobs else "Service was restored"
        sentences.append(f"{outcome} {when}{_describe_delay(response, first_sign, restored)}.")
    return " ".join(sentences)


def _is_start_of_full_sync(response: IncidentResponse, restored: Instant) -> bool:
    """Return whether a recovery is dated by the start of a full sync, which can take hours."""
    change = response.unlogged.change if response.unlogged else None
    if change is None or change.difference not in (Difference.REBUILT, Difference.SET_ASIDE):
        return False
    return restored.us <= change.attempt.at.us


def _describe_delay(response: IncidentResponse, first_sign: Instant, restored: Instant) -> str:
    """Return the time since the first sign, unless guests were down before it. Their downtime is then the duration."""
    starts_us = (disruption.down_from_us for disruption in response.disruptions if disruption.down_from_us)
    if any(start_us < first_sign.us - ROUNDING_US for start_us in starts_us):
        return ""
    return f", {duration_words((restored.us - _onset_us(response, first_sign)) / SECOND)} after the first sign"


def _onset_us(response: IncidentResponse, first_sign: Instant) -> int:
    """Return the first sign as the downtime table dates it, so that rounding does not give one fact two durations."""
    starts_us = (disruption.down_from_us for disruption in response.disruptions if disruption.down_from_us)
    return next((start_us for start_us in starts_us if abs(start_us - first_sign.us) <= ROUNDING_US), first_sign.us)


def _describe_ending(response: IncidentResponse) -> Iterator[str]:
    restarts = response.automatic_restarts
    if restarts:
        yield _describe_restarts(response, restarts)
    elif steps := _deciding_steps(response):
        is_of_jobs = all(disruption.is_of_job for disruption in response.disruptions)
        outcome = "The next run succeeded" if is_of_jobs else "The outage ended"
        first, *others = (describe_deed(*step) for step in steps)
        # One account that took both steps is named once.
        author = f"{steps[0][0].actor} " if len({step[0].actor for step in steps}) == 1 else ""
        clauses = (first, *(other.removeprefix(author) for other in others))
        yield f"{outcome} after {' and '.join(clauses)}."
    elif _has_ended_with_comeback(response):
        yield f"The outage ended when {describe_last_comeback(response.comebacks)}."


def _describe_restarts(response: IncidentResponse, restarts: Sequence[Action]) -> str:
    guests = {restart.guest for restart in restarts} - {""}
    services = sorted({restart.resource.name for restart in restarts if restart.resource})
    means = sorted({_AUTOMATIC_ACTORS.get(restart.actor, restart.actor) for restart in restarts})
    deed = f"{join_names(means)} restarted {list_guests(guests) or join_names(services)}"
    may_have_acted = response.unlogged is not None or any(judged.is_by_person for judged in response.actions)
    return f"Service resumed when {deed}." if may_have_acted else f"Nobody had to act, because {deed}."


def _has_ended_with_comeback(response: IncidentResponse) -> bool:
    restored = response.milestones.restored
    ends_us = (back.disruption.end_us for back in response.comebacks[-1:])
    return restored is not None and any(abs(restored.us - end_us) <= _TOGETHER_US for end_us in ends_us)


def _deciding_steps(response: IncidentResponse) -> list[list[Action]]:
    """Return the last change of the repair, and the last action of a person after which something worked again."""
    main = list(filter(_is_manual_repair, response.actions))
    endings = [judged for judged in main if judged.result is ActionResult.ENDED]
    if not endings:
        return []
    last = [judged for judged in endings if _wording_key(judged) == _wording_key(endings[-1])]
    changes = [judged for judged in main if has_changed_something(judged) and judged.action.at < last[0].action.at]
    # That a job was run again says nothing about what had been wrong.
    is_rerun = last[0].disruption.is_of_job and not has_changed_something(last[0])
    return [list(map(_in_brief, step)) for step in (changes[-1:], [] if is_rerun else last) if step]


def _is_manual_repair(judged: JudgedAction) -> bool:
    return judged.result.is_credited and not judged.action.is_automatic and not judged.disruption.is_side_effect


def _in_brief(judged: JudgedAction) -> Action:
    """Return an action without the login and the state of a file, which its step has."""
    action = judged.action
    detail = "" if action.trace is ActionTrace.FILE_TIME and not action.change else action.detail
    return replace(action, actor=action.author, login=None, detail=detail)


def _describe_unlogged(repair: UnloggedRepair, comebacks: Sequence[Comeback]) -> Iterator[str]:
    if repair.has_unclear_command:
        yield "The logs do not show which of the commands was the repair."
    elif repair.change and repair.change.difference is Difference.UNLOCKED:
        yield "The unlock itself is not logged."
    elif repair.change and repair.change.difference is Difference.FREED:
        yield f"Space had likely been freed on {name_resource(repair.change.resource)}, but that step is not logged."
    elif repair.change:
        attempt = "that run" if repair.change.attempt.is_automatic else "the last attempt"
        yield f"The change before {attempt} is not logged."
    elif repair.is_after_retry:
        yield "The logs do not show whether anything was changed before the last attempt."
    else:
        yield from _describe_without_action(repair.disruption, comebacks)


def _describe_without_action(disruption: Disruption, comebacks: Sequence[Comeback]) -> Iterator[str]:
    if disruption.is_of_job:
        yield "No repair is logged before the next successful run."
    elif returned := [back for back in comebacks if back.disruption is disruption]:
        thing = "storage" if returned[0].kind.is_of_storage else "connection"
        yield f"No logged action explains the return of the {thing}."
    else:
        when = f" at {disruption.end.utc_words()}" if disruption.end and disruption.is_watched else ""
        yield f"No logged action explains the recovery of {_name_disrupted(disruption)}{when}."
        if not disruption.guest:
            yield "The fault may have ended by itself, or through work that leaves no log line."
