"""Marks the stop of a guest that was already down. Proxmox VE ends such a task with OK."""

from msgspec.structs import replace

from pveforensics.incidents.action_results import STOPS, JudgedAction
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.disruptions import ROUNDING_US
from pveforensics.incidents.impact.downtime import has_dated_stop
from pveforensics.model import GuestOutage
from pveforensics.model.actions import Action, ActionTrace
from pveforensics.model.response import ActionResult


def mark_idle_stop(index: CaseIndex, step: JudgedAction) -> JudgedAction:
    """Return a step, which is marked if its task found the guest stopped. A request to HA still changes a state."""
    action = step.action
    is_task = action.trace is ActionTrace.TASK or action.has_direct_task
    is_stop_task = action.verb in STOPS and is_task and action.has_succeeded is True
    if not (is_stop_task and action.guest) or step.result is not ActionResult.UNKNOWN:
        return step
    downtimes = index.downtimes_of(action.guest).touching(action.at.us, action.at.us)
    if not any(_was_stopped_throughout(down, action) for down in downtimes):
        return step
    return replace(step, action=replace(action, is_idle_stop=True))


def _was_stopped_throughout(down: GuestOutage, action: Action) -> bool:
    """Return whether the logged stop of a guest preceded an action, and its next start followed it."""
    if down.state not in ("stopped", "ended") or down.down_from is None or not has_dated_stop(down.interval):
        return False
    is_earlier = down.down_from.us + ROUNDING_US < action.at.us
    return is_earlier and (down.down_to is None or action.last_us < down.down_to.us)
