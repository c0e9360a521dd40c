"""Finds the request that a task of HA carried out (pve-ha-manager:src/PVE/HA/Manager.pm)."""

from collections.abc import Iterable, Iterator, Mapping

from pveforensics.common.grouping import group_by_key
from pveforensics.history.actions.cluster import HA_ROUND_US, IN_HA, find_crm_commands
from pveforensics.history.actions.commands import logged_commands
from pveforensics.history.actions.web import find_web_requests
from pveforensics.history.operations.earlier_tasks import EarlierTasks
from pveforensics.history.operations.record import Channel, GuestRequest
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.model.actions import HA, Action, Verb
from pveforensics.sources.task_types import look_up_task
from pveforensics.timebase import MINUTE, SECOND, Instant

_TASKS_OF_VERBS = {Verb.START: "hastart", Verb.STOP: "hastop", Verb.DISABLE: "hastop", Verb.MIGRATE: "hamigrate"}
"""The task that asks HA for the same as a command with each verb."""
_TASKS_OF_TRANSITIONS = {
    ("started", "request_stop"): "hastop",
    ("stopped", "request_start"): "hastart",
    ("request_start", "started"): "hastart",
    ("request_start_balance", "started"): "hastart",
    ("stopped", "started"): "hastart",
    **{(state, move): "hamigrate" for state in ("started", "stopped") for move in ("migrate", "relocate")},
}
_PASSED_ON_US = 6 * HA_ROUND_US
"""The manager and the LRM each take up to three rounds to act on a request."""
_QUEUED_US = 15 * MINUTE
"""The LRM runs only four tasks at a time, so an order of the manager can wait for the shutdowns of other guests."""


def find_ha_request(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> GuestRequest | Action | None:
    """Return the task, command or web request for which the LRM ran a task, or None if HA acted by itself."""
    if task.guest not in _commands_by_guest(view) and not earlier.last_of(task.guest, *_TASKS_OF_VERBS.values()):
        return None
    ordered_at, order = _last_order(view, task)
    first_us = ordered_at.us - _PASSED_ON_US
    commands = _commands_between(view, task.guest, first_us, ordered_at.us + SECOND)
    asked: list[tuple[GuestRequest | Action, str]] = [
        *((command, _TASKS_OF_VERBS.get(command.verb, "")) for command in commands),
        *((edit, order) for edit in commands if _has_set_state(earlier, edit, order)),
        *_asked_by_task(earlier, task.guest, first_us),
    ]
    fitting = (request for request, kind in asked if task.type in look_up_task(kind).children)
    request = max(fitting, key=lambda request: request.at.us, default=None)
    if request is None or earlier.has_carried_out(request, task.type):
        return None
    return request


def find_anonymous_move(view: TimelineIndex, task: GuestRequest) -> Action | None:
    """Return the command to move a guest that a task carried out, if only the log of the HA manager has it."""
    commands = _move_commands_by_guest(view).get(task.guest)
    if not commands:
        return None
    ordered_at, order = _last_order(view, task)
    same_round = commands.between(ordered_at.us - HA_ROUND_US, ordered_at.us + SECOND)
    return same_round[-1] if same_round and order == "hamigrate" else None


@remembered
def _move_commands_by_guest(view: TimelineIndex) -> Mapping[str, TimeSequence[Action]]:
    commands = find_crm_commands(view)
    return _index_by_guest(command for command in commands if command.verb is Verb.MIGRATE and command.actor != HA)


def is_part_of_ha_move(view: TimelineIndex, task: GuestRequest) -> bool:
    """Return whether the LRM ran a task because the manager had ordered a migration or a relocation."""
    if task.channel is not Channel.HA:
        return False
    _, order = _last_order(view, task)
    return order == "hamigrate"


def _last_order(view: TimelineIndex, task: GuestRequest) -> tuple[Instant, str]:
    """Return when the manager ordered a task and which request leads to that order, or else only the task's time."""
    for at, event in _transitions_of(view, task.guest).between(task.at.us - _QUEUED_US, task.at.us + SECOND)[-1:]:
        order = _TASKS_OF_TRANSITIONS.get((event.fields.get("from", ""), event.fields.get("to", "")), "")
        if task.type in look_up_task(order).children:
            return at, order
    return task.at, ""


def _asked_by_task(earlier: EarlierTasks, guest: str, first_us: int) -> Iterator[tuple[GuestRequest, str]]:
    request = earlier.last_of(guest, *_TASKS_OF_VERBS.values())
    if request and not request.has_failed and (request.end or request.at).us >= first_us:
        yield request, request.type


def _has_set_state(earlier: EarlierTasks, edit: Action, order: str) -> bool:
    """Return whether an edit of an HA resource led to an order. Only the first order after it shows its content."""
    can_set_state = not edit.command or "-state" in edit.command
    if edit.verb is not Verb.CHANGE or edit.detail != IN_HA or not can_set_state:
        return False
    previous = earlier.last_power_task.get(edit.guest)
    return order != "hamigrate" and (previous is None or previous.at < edit.at)


def _commands_between(view: TimelineIndex, guest: str, first_us: int, last_us: int) -> list[Action]:
    commands = _commands_by_guest(view).get(guest)
    return commands.between(first_us, last_us) if commands else []


@remembered
def _commands_by_guest(view: TimelineIndex) -> Mapping[str, TimeSequence[Action]]:
    typed = (command for command in logged_commands(view) if command.command.startswith("ha-manager "))
    return _index_by_guest((*typed, *find_web_requests(view)))


def _index_by_guest(commands: Iterable[Action]) -> Mapping[str, TimeSequence[Action]]:
    by_time = sorted(commands, key=lambda command: command.at.us)
    by_guest = group_by_key((command.guest, command) for command in by_time if command.guest)
    return {guest: TimeSequence(own, lambda command: command.at) for guest, own in by_guest.items()}


@remembered
def _transitions_of(view: TimelineIndex, guest: str) -> TimeSequence[tuple[Instant, Event]]:
    of_all_masters = view.events_of_all_with("sid", guest, "crm_service_state_changed")
    return TimeSequence(sorted(of_all_masters, key=lambda dated: dated[0].us), lambda dated: dated[0])
