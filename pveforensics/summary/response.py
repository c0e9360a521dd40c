"""Words the response to an incident: its steps, its milestones and how it was detected."""

from collections.abc import Hashable, Sequence
from itertools import takewhile

from msgspec.structs import replace

from pveforensics.incidents.action_results import JudgedAction
from pveforensics.incidents.disruptions import ROUNDING_US, Disruption
from pveforensics.incidents.fix.conclusion import FixKind
from pveforensics.incidents.response import IncidentResponse
from pveforensics.incidents.totals import Totals
from pveforensics.model import IncidentSummary, join_names
from pveforensics.model.action_wording import describe_actions, name_command, name_resource
from pveforensics.model.actions import HA, START_AT_BOOT, Action, ActionTrace, Delivery, Notification, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.outages import Aspect
from pveforensics.model.response import ActionResult, ResponseStep
from pveforensics.model.wording import count_words, sort_names
from pveforensics.summary.comebacks import write_comebacks
from pveforensics.summary.rolling_restarts import join_rolling_restarts
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning

UNKNOWN_FIX = "What removed the fault was not determined."
_MOST_SINGLE_STEPS = 12
_MOST_STEPS = 30
_MOST_NAMES = 3
_LINES_PER_ACTION = 3
_LINES_PER_STEP = 8
_TOGETHER_US = 15 * SECOND
_DELIVERIES = {
    Delivery.SENT: "{node} sent a notification at {at}.",
    Delivery.FAILED: "{node} could not send a notification at {at}.",
    Delivery.MAIL_SENT: "{node} sent a mail at {at}. Its subject is not logged.",
    Delivery.MAIL_UNDELIVERED: "A mail from {node} was deferred or bounced at {at}, so the alert may have reached nobody.",
}

_Group = list[JudgedAction]


def add_response(
    summary: IncidentSummary, response: IncidentResponse, totals: Totals, fix: Sequence[Action] = ()
) -> IncidentSummary:
    """Return the summary of an incident with its response, whose first and last milestones are those of the rows.

    The story has its own sentence on the `fix`, so those steps have no verdict.
    """
    first_sign = response.milestones.first_sign
    if first_sign and totals.start and totals.start.us <= first_sign.us + ROUNDING_US:
        first_sign = totals.start
    # The time of a collection is not a time of recovery.
    restored = totals.end if totals.end and totals.end.meaning is not Meaning.OUTPUT else None
    milestones = replace(
        response.milestones, first_sign=first_sign, restored=_end_of_failover(response, restored) or restored
    )
    response = replace(response, milestones=milestones)
    return replace(
        summary,
        response=_write_steps(response, fix),
        milestones=response.milestones,
        detection=_describe_detection(response),
    )


def _write_steps(response: IncidentResponse, fix: Sequence[Action]) -> tuple[ResponseStep, ...]:
    """Return the actions in order of time, with equal ones as one step."""
    groups = _group_into_steps(join_rolling_restarts(response.steps, _TOGETHER_US))
    ranked = sorted(groups, key=lambda group: (not group[0].result.is_credited, -group[0].bearing))
    listed = (group for group in groups if any(group is shown for shown in ranked[:_MOST_STEPS]))
    steps = [_write_step(group, groups, response.fix.kind, fix) for group in listed]
    steps += write_comebacks(response.comebacks)
    if omitted := [judged.action for group in ranked[_MOST_STEPS:] for judged in group]:
        first = min(omitted, key=lambda action: action.at.us)
        text = f"From this time on, the list leaves out {count_words(len(omitted), 'other action')}."
        steps.append(ResponseStep(first.at, "", None, text, evidence=first.evidence[:1]))
    steps.sort(key=lambda step: step.at.us if step.at else 0)
    return tuple(_with_open_fix(steps) if response.fix.kind is FixKind.UNSEEN_CORRECTION else steps)


def _group_into_steps(actions: Sequence[JudgedAction]) -> list[_Group]:
    """Return the actions of each step. The longer the list is, the longer a pause within one step may be."""
    groups = _group_actions(actions, _TOGETHER_US)
    if len(groups) > _MOST_SINGLE_STEPS:
        groups = _group_actions(actions, MINUTE)
    if len(groups) > _MOST_STEPS:
        groups = _group_actions(actions, FOREVER_US)
    return groups


def _with_open_fix(steps: Sequence[ResponseStep]) -> list[ResponseStep]:
    """Return the steps with a remark on the first lasting success, which the story would otherwise pass off as the fix."""
    after_failures = takewhile(lambda step: step.result is not ActionResult.NO_EFFECT, reversed(steps))
    successes = [step for step in after_failures if step.result.is_credited]
    notable = [step for step in successes if not step.routine] or successes[:1]
    return [
        replace(step, short=f"{step.short or step.text} {UNKNOWN_FIX}") if step in notable[-1:] else step
        for step in steps
    ]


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
        is_repeated = action.has_succeeded is False or action.actor != HA
        is_series = action.is_automatic and is_repeated and last_us >= interrupted_us
        # A step is dated by its first action, which must not put a success before the attempts that led to it.
        is_out_of_order = judged.result.is_credited and previous_us.get(action.resource, 0) >= last_us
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


def key_of_deed(action: Action) -> Hashable:
    """Return a key that is equal for the actions that one clause can describe."""
    kind = action.resource.kind if action.resource else None
    quoted = action.command if action.verb is Verb.RUN else ""
    return action.actor, action.verb, kind, action.part, action.phrase or action.detail, quoted


def _wording_key(judged: JudgedAction) -> Hashable:
    action = judged.action
    origin = action.login.address if action.login else None
    has_failed = action.has_succeeded is False
    outcome = (has_failed, action.is_unconfirmed_migration, action.is_unconfirmed_start, action.is_idle_stop)
    return judged.result, key_of_deed(action), origin, outcome


def _write_step(group: _Group, groups: Sequence[_Group], kind: FixKind, fix: Sequence[Action]) -> ResponseStep:
    first = group[0].action
    actions = [judged.action for judged in group]
    # The table of outages has the time of each recovery.
    is_outcome_told = group[0].result is ActionResult.ENDED or first in fix
    outcome = "" if is_outcome_told else _describe_outcome(group, groups, kind)
    for_team = _describe_deed(actions) + name_command(actions) + _count_repeats(actions)
    for_others = _describe_deed(list(map(in_brief, group)))
    lines = (*first.evidence[:_LINES_PER_ACTION], *(line for action in actions[1:] for line in action.evidence[:1]))
    is_inferred = first.is_inferred or first.login is not None or first.trace is ActionTrace.FILE_TIME
    return ResponseStep(
        at=first.at,
        node=first.node,
        actor=first.actor or None,
        text=f"{for_team}. {outcome}".rstrip(),
        result=group[0].result,
        basis="inferred" if is_inferred else "logged",
        evidence=tuple(dict.fromkeys(lines))[:_LINES_PER_STEP],
        automatic=first.is_automatic,
        routine=_is_routine(first),
        short=f"{for_others}. {outcome}".rstrip(),
    )


def _count_repeats(actions: Sequence[Action]) -> str:
    if len(actions) == 1 or len({(action.resource, action.node) for action in actions}) > 1:
        return ""
    times = "twice" if len(actions) == 2 else f"{len(actions):,} times"
    return f" ({times}, last at {_time_after(actions[0].at, actions[-1].at)})"


def _describe_deed(actions: Sequence[Action]) -> str:
    is_implied = actions[0].is_inferred and actions[0].at.meaning is Meaning.DETECTED
    return describe_actions(actions) + (" by this time" if is_implied else "")


def _is_harmful(group: _Group) -> bool:
    return any(judged.is_harmful for judged in group)


def _is_routine(action: Action) -> bool:
    if action.verb is Verb.START:
        return action.actor == START_AT_BOOT
    return action.is_automatic and action.verb in (Verb.SHUT_DOWN, Verb.STOP, Verb.MIGRATE)


def _describe_outcome(group: _Group, groups: Sequence[_Group], kind: FixKind) -> str:
    if _has_restored_part(group[0], kind):
        return _describe_part(group)
    return _what_followed(group) or _explain_replication_run(group, groups)


def _has_restored_part(step: JudgedAction, kind: FixKind) -> bool:
    """Return whether a step has to say what it restored. A certain edit of a guest shows that by itself."""
    return kind is FixKind.PARTIAL and bool(step.repaired) and (step.is_likely_fix or not step.action.guest)


def _describe_part(group: _Group) -> str:
    """Return what a change restored in an incident that goes on."""
    repaired = [subject for judged in group for subject in judged.repaired]
    names = join_names(sort_names(set(map(_name_subject, repaired))), _MOST_NAMES)
    return f"This {hedge(likely_if(group[0].is_likely_fix))}restored {names}, but did not end the incident."


def _name_subject(disruption: Disruption) -> str:
    resource = disruption.resource
    if resource.kind is ResourceKind.NODE and disruption.aspect is Aspect.REACHABLE:
        return f"the network connection of {resource.name}"
    return name_resource(resource)


def _what_followed(group: _Group) -> str:
    first = group[0]
    if first.has_new_error and len(group) == 1:
        return "It failed with a different error."
    if first.action.has_succeeded is False:
        return _describe_failure(group)
    if first.action.is_idle_stop:
        return "The guest was already down."
    if first.action.is_unconfirmed_reboot and first.result is ActionResult.UNKNOWN:
        return "The log ends before the shutdown was complete, so the node may have been reset."
    if _is_harmful(group):
        return "This made the outage worse."
    if first.result is ActionResult.NO_EFFECT:
        return _describe_continuation(first.disruption)
    return hedge(likely_if(first.is_likely_fix), "This was {adverb} the fix.")


def _explain_replication_run(group: _Group, groups: Sequence[_Group]) -> str:
    """Return why jobs were started if their failure was a side effect, which the rest of the story may leave out."""
    if not all(_is_rerun_of_job(judged) and judged.disruption.is_side_effect for judged in group):
        return ""
    jobs = {judged.action.resource for judged in group}
    other_runs = (judged for other in groups if other is not group for judged in other if _is_rerun_of_job(judged))
    # Among several runs of a job, the sentence would read as the result of the previous one, which is unknown.
    if any(run.action.resource in jobs for run in other_runs):
        return ""
    return f"{'The job' if len(jobs) == 1 else 'The jobs'} had failed earlier."


def _is_rerun_of_job(step: JudgedAction) -> bool:
    action, failure = step.action, step.disruption
    is_start_of_job = action.verb is Verb.START and failure.aspect is Aspect.JOB and action.resource == failure.resource
    return is_start_of_job and failure.start_us < action.at.us


def _describe_continuation(disruption: Disruption) -> str:
    # A daemon that hangs logs no errors, and neither does a node that has halted.
    is_silent = disruption.aspect in (Aspect.WORK, Aspect.WEB, Aspect.PRESENT) and disruption.is_lasting
    return "The outage continued." if is_silent else "The errors continued."


def _describe_failure(group: _Group) -> str:
    attempts = {1: "It", 2: "Both attempts"}.get(len(group), "All attempts")
    node = group[0].action.node
    if all(judged.action.lacked_quorum and judged.action.node == node for judged in group):
        return f"{attempts} failed while {node} had no quorum."
    return f"{attempts} failed."


def _time_after(step: Instant, at: Instant) -> str:
    """Return a time within a step. It needs no date if it is close to that of the step."""
    return at.utc_words().partition(" ")[2] if at.us - step.us < HOUR else at.utc_words()


def _describe_detection(response: IncidentResponse) -> str:
    """Return whether anybody was notified."""
    if (alert := response.notification) and alert.delivery in _DELIVERIES:
        return describe_delivery(alert)
    return "No notification is logged."


def describe_delivery(alert: Notification) -> str:
    """Return what became of a logged notification."""
    return _DELIVERIES[alert.delivery].format(node=alert.node, at=alert.at.utc_words())


def _end_of_failover(response: IncidentResponse, restored: Instant | None) -> Instant | None:
    """Return when HA had started the last guest, if only the failed node was still away after that."""
    outages = [one for one in response.disruptions if not (one.is_of_job or one.is_side_effect)]
    of_service = (one for one in outages if one.aspect is not Aspect.ONLINE)
    last = max(of_service, key=lambda one: one.end_us, default=None)
    if restored is None or last is None or not last.is_downtime or restored.us - last.end_us <= _TOGETHER_US:
        return None
    is_awaiting_node = any(abs(restored.us - one.end_us) <= _TOGETHER_US for one in outages)
    return last.end if is_awaiting_node and _was_ended_by_ha(response, last) else None


def _was_ended_by_ha(response: IncidentResponse, disruption: Disruption) -> bool:
    returns = (judged for judged in response.actions if judged.result is ActionResult.ENDED)
    return any(judged.disruption is disruption and judged.action.actor == HA for judged in returns)


def in_brief(judged: JudgedAction) -> Action:
    """Return an action without the login and the state of a file, which only the team sees."""
    action = judged.action
    if action.is_automatic:
        return action
    is_state_of_file = action.trace is ActionTrace.FILE_TIME and not action.change and action.verb is not Verb.MOVE
    detail = "" if is_state_of_file else action.detail
    return replace(action, actor=action.author, login=None, detail=detail)
