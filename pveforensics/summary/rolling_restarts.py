"""Joins the shutdowns and starts of guests that were restarted one by one. Two lists would read as one long stop."""

from collections.abc import Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.incidents.action_results import JudgedAction
from pveforensics.model.actions import Verb
from pveforensics.model.response import ActionResult
from pveforensics.timebase import SECOND

_LONGEST_PAUSE_US = 15 * SECOND
"""A guest that stays off for longer may have been stopped for some work on it."""


def join_rolling_restarts(steps: Sequence[JudgedAction]) -> list[JudgedAction]:
    """Return the steps with one restart for each shutdown and start, where several such pairs follow one another."""
    pairs = {position for position, pair in enumerate(pairwise(steps)) if _is_restart(*pair)}
    rolling = {position for position in pairs if position - 2 in pairs or position + 2 in pairs}
    return [
        _as_restart(steps[position - 1], step) if position - 1 in rolling else step
        for position, step in enumerate(steps)
        if position not in rolling
    ]


def _is_restart(first: JudgedAction, second: JudgedAction) -> bool:
    """Return whether somebody shut down a running guest, and ended its outage by starting it again at once."""
    stop, start = first.action, second.action
    if (stop.verb, start.verb) != (Verb.SHUT_DOWN, Verb.START) or not stop.guest or stop.is_automatic:
        return False
    is_same = (stop.guest, stop.node, stop.actor) == (start.guest, start.node, start.actor)
    has_stopped = stop.has_succeeded is True and not stop.is_idle_stop and first.result is ActionResult.UNKNOWN
    is_prompt = start.at.us - stop.last_us <= _LONGEST_PAUSE_US
    return is_same and has_stopped and is_prompt and second.result is ActionResult.ENDED


def _as_restart(shutdown: JudgedAction, start: JudgedAction) -> JudgedAction:
    lines = (*shutdown.action.evidence[:1], *start.action.evidence)
    restart = replace(start.action, verb=Verb.RESTART, at=shutdown.action.at, evidence=lines, command="")
    return replace(start, action=restart)
