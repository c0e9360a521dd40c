"""Joins the stops and starts of guests that were restarted one by one. Two lists would read as one long stop."""

from collections.abc import Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.incidents.action_results import JudgedAction
from pveforensics.model.actions import Verb
from pveforensics.model.response import ActionResult


def join_rolling_restarts(steps: Sequence[JudgedAction], pause_us: int) -> list[JudgedAction]:
    """Return the steps with one restart for each stop and start, where several such pairs follow one another.

    `pause_us` is the longest pause within one step. A guest that stayed off for longer keeps both of its steps.
    """
    pairs = {position for position, pair in enumerate(pairwise(steps)) if _is_restart(*pair, pause_us)}
    rolling = {position for position in pairs if position - 2 in pairs or position + 2 in pairs}
    return [
        _as_restart(steps[position - 1], step) if position - 1 in rolling else step
        for position, step in enumerate(steps)
        if position not in rolling
    ]


def _is_restart(first: JudgedAction, second: JudgedAction, pause_us: int) -> bool:
    """Return whether somebody stopped a running guest, and ended its outage by starting it again at once."""
    stop, start = first.action, second.action
    if stop.verb not in (Verb.SHUT_DOWN, Verb.STOP) or start.verb is not Verb.START or stop.is_automatic:
        return False
    is_same = bool(stop.guest) and (stop.guest, stop.node, stop.actor) == (start.guest, start.node, start.actor)
    has_stopped = stop.has_succeeded is True and not stop.is_idle_stop and first.result is ActionResult.UNKNOWN
    is_prompt = start.at.us - stop.last_us <= pause_us
    return is_same and has_stopped and is_prompt and second.result is ActionResult.ENDED


def _as_restart(stop: JudgedAction, start: JudgedAction) -> JudgedAction:
    lines = (*stop.action.evidence[:1], *start.action.evidence)
    restart = replace(start.action, verb=Verb.RESTART, at=stop.action.at, evidence=lines, command="")
    return replace(start, action=restart)
