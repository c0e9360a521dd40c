"""Groups actions into steps, each of which one sentence describes."""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Hashable, Sequence

from pveforensics.incidents.action_results import JudgedAction, list_action
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.disruptions import Disruption
from pveforensics.incidents.impact.idle_stops import mark_idle_stop
from pveforensics.incidents.relevance import Relevance
from pveforensics.incidents.sequence.entries import Entry, ListedActions, Weight
from pveforensics.incidents.sequence.rolling_restarts import join_rolling_restarts
from pveforensics.model.actions import HA, Action, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND

STEP_PAUSE_US = 15 * SECOND
"""The longest pause within one step of a short list."""
_LINES_PER_ACTION = 3
_LINES_PER_STEP = 8
_NO_DISRUPTION = Disruption(Resource(ResourceKind.FUNCTION, ""), Aspect.OTHER, 0, 0, None)

Step = list[JudgedAction]


def actions_between(index: CaseIndex, first_us: int, last_us: int) -> Sequence[Action]:
    """Return all actions that began in a period, also the routine ones."""
    actions = index.case.history.actions
    begin = bisect_left(actions, first_us, key=lambda action: action.at.us)
    return actions[begin : bisect_right(actions, last_us, key=lambda action: action.at.us)]


def without_verdict(index: CaseIndex, action: Action) -> JudgedAction:
    """Return an action that no response has judged. An idle stop needs no outage to show, so it is still marked."""
    return mark_idle_stop(index, list_action(action, _NO_DISRUPTION, Relevance.NONE))


def group_into_steps(
    actions: Sequence[JudgedAction], limits: tuple[int, int], apart: Callable[[Action], Hashable] = lambda _: None
) -> list[Step]:
    """Return the actions of each step. Beyond each of the `limits`, a pause within one step may be longer.

    Actions for which `apart` differs never share a step.
    """
    actions = join_rolling_restarts(actions, STEP_PAUSE_US)
    steps = _group_actions(actions, STEP_PAUSE_US, apart)
    for most, pause_us in zip(limits, (MINUTE, FOREVER_US), strict=True):
        if len(steps) > most:
            steps = _group_actions(actions, pause_us, apart)
    return steps


def _group_actions(actions: Sequence[JudgedAction], pause_us: int, apart: Callable[[Action], Hashable]) -> list[Step]:
    """Group the actions that one sentence can describe. Only a person's step interrupts retries or automatic work."""
    steps: list[Step] = []
    open_steps: dict[Hashable, Step] = {}
    interrupted_us = 0
    previous_us: dict[Resource | None, int] = {}
    for judged in actions:
        action = judged.action
        key = key_of_step(judged), apart(action)
        step = open_steps.get(key)
        last_us = step[-1].action.at.us if step else 0
        is_repeated = action.has_succeeded is False or (action.is_automatic and action.actor != HA)
        is_series = is_repeated and last_us >= interrupted_us
        # A step is dated by its first action, which must not put a success before the attempts that led to it.
        is_out_of_order = action.has_succeeded is not False and previous_us.get(action.resource, 0) > last_us
        is_another_return = judged.result.is_credited and previous_us.get(action.resource, 0) == last_us
        previous_us[action.resource] = action.at.us
        continues = not (is_out_of_order or is_another_return) and (is_series or action.at.us - last_us <= pause_us)
        if step and (continues or pause_us == FOREVER_US):
            step.append(judged)
        else:
            open_steps[key] = [judged]
            steps.append(open_steps[key])
        if not action.is_automatic:
            interrupted_us = action.at.us
    return steps


def key_of_action(action: Action) -> Hashable:
    """Return a key that is equal for the actions that one clause can describe."""
    kind = action.resource.kind if action.resource else None
    quoted = action.command if action.verb is Verb.RUN else ""
    return action.actor, action.verb, kind, action.part, action.phrase or action.detail, quoted


def key_of_step(judged: JudgedAction) -> Hashable:
    """Return a key that is equal for the actions that have the same clause and the same outcome."""
    action = judged.action
    if _is_failed_start_of_unit(action):
        return action.author, action.node
    origin = action.login.address if action.login else None
    has_failed = action.has_succeeded is False
    outcome = (has_failed, action.is_unconfirmed_migration, action.is_unconfirmed_start, action.is_idle_stop)
    content = (action.command, action.logged_options) if action.verb is Verb.CHANGE else None
    return judged.result, key_of_action(action), content, origin, outcome


def _is_failed_start_of_unit(action: Action) -> bool:
    """Return whether this is a failed retry. systemd also starts a unit for each one that needs it."""
    is_of_unit = action.resource is not None and action.resource.kind is ResourceKind.SERVICE
    return is_of_unit and action.verb in (Verb.START, Verb.RESTART) and action.has_succeeded is False


def entry_of_step(step: Sequence[JudgedAction]) -> Entry:
    """Return the row of a step."""
    actions = [judged.action for judged in step]
    first = actions[0]
    # The start of a task does not show that it failed.
    error = first.result_lines if first.has_succeeded is False else ()
    of_others = (line for action in actions[1:] for line in action.evidence[:1])
    lines = (*error, *first.evidence[:_LINES_PER_ACTION], *of_others)
    named = (name for action in actions for name in (action.guest, *action.operands))
    is_repeated = len(actions) > 1 and len({(action.resource, action.node) for action in actions}) == 1
    return Entry(
        at=first.at,
        kind=RowKind.ACTION,
        source=ListedActions(step),
        evidence=tuple(dict.fromkeys(lines))[:_LINES_PER_STEP],
        weight=Weight.ESSENTIAL if step[0].result.is_credited else Weight.IMPORTANT,
        nodes=tuple(dict.fromkeys(action.node for action in actions if action.node)),
        guests=tuple(dict.fromkeys(name for name in named if name.startswith(("vm:", "ct:")))),
        count=len(actions),
        last=actions[-1].at if is_repeated else None,
    )
