"""The tasks of Proxmox VE as actions, including those that failed."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.common.marks import WITHHELD
from pveforensics.history.actions.commands import logged_commands
from pveforensics.history.actions.resources import actor_of, guest_resource, resource_on
from pveforensics.history.cluster.quorum import inquorate_spans
from pveforensics.history.episodes import is_due_to_shutdown
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.lock_holders import LOCK_FILE, LOCKS_OF_COMMANDS
from pveforensics.history.jobs.stuck_locks import locks_of_node
from pveforensics.history.jobs.tasks import NodeTask, all_tasks
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.signs_of_use import guest_in_backup
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import WebRequest, refused_requests, web_requests
from pveforensics.model import Evidence
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.sources.task_types import ABORTED, look_up_task, noun_of_task
from pveforensics.timebase import DAY, SECOND, Instant

_ABORT_TAKES_US = 30 * SECOND
_COMMANDS_WITH_TASKS = tuple(
    f"{tool} {verb} " for tool in ("qm", "pct") for verb in ("start", "stop", "shutdown", "reboot", "resume")
)
_LAUNCH_US = 5 * SECOND
_REQUESTED_VERBS = {
    "reboot": Verb.REBOOT,
    "reset": Verb.RESET,
    "resume": Verb.RESUME,
    "shutdown": Verb.SHUT_DOWN,
    "start": Verb.START,
    "stop": Verb.STOP,
}
_GUEST_TYPES = {"lxc": "ct", "qemu": "vm"}
_NOTICED_FREEZE_S = 60
"""Proxies and clients commonly give up on a request after this time."""


def find_tasks(view: TimelineIndex) -> Iterator[Action]:
    """Yield the tasks that act on something other than a guest, such as a service or a storage."""
    for task in all_tasks(view):
        form = look_up_task(task.type)
        if form.verb and form.kind is not ResourceKind.GUEST and task.start:
            # The ID of a task on a volume is `VMID@STORAGE`.
            name = task.tid.rpartition("@")[2] if form.name is None else form.name
            yield action_of_task(task, task.start, form.verb, resource_on(task.node, form.kind, name))


def with_refusal(view: TimelineIndex, action: Action) -> Action:
    """Return a command as failed if it met a lock, or if it always starts a task and the log of its node shows none."""
    if _is_edit_under_lock(view, action):
        return replace(action, has_succeeded=False)
    is_bare_command = action.end is None and action.command.startswith(_COMMANDS_WITH_TASKS)
    if not is_bare_command or requests_between(view, action.guest, action.at.us - SECOND, action.at.us + _LAUNCH_US):
        return action
    is_observed = view.times_of(action.node, "task.start").any_between(action.at.us - DAY, action.at.us + DAY)
    is_covered = view.covered(action.node, action.at, action.at.plus(_LAUNCH_US / SECOND))
    return replace(action, has_succeeded=False) if is_observed and is_covered else action


def _is_edit_under_lock(view: TimelineIndex, action: Action) -> bool:
    """Return whether an edit left no trace but its command, and the same lock refused the tasks before and after it."""
    is_bare_edit = action.command.startswith(("qm set ", "pct set ")) and action.end is None and action.change is None
    if not is_bare_edit:
        return False
    for lock in locks_of_node(view, action.node):
        first, last = lock.refusals[0].at, lock.refusals[-1].at
        if lock.guest == action.guest and lock.name not in (LOCK_FILE, *LOCKS_OF_COMMANDS) and first < action.at < last:
            between = (each for each in logged_commands(view) if each.guest == lock.guest and first <= each.at <= last)
            has_bypass = any(word in each.command for each in between for word in ("lock", "-skip", WITHHELD))
            return not has_bypass and view.covered(action.node, first, last)
    return False


def find_refused_requests(view: TimelineIndex) -> Iterator[Action]:
    """Yield the attempts to start or stop a guest that the API refused before any task, as it does without quorum."""
    for at, user, _, path, lines in refused_requests(view):
        match path.split("/"):
            case ["nodes", node, kind, vmid, "status", verb] if kind in _GUEST_TYPES and verb in _REQUESTED_VERBS:
                guest = guest_resource(f"{_GUEST_TYPES[kind]}:{vmid}")
                attempt = Action(
                    at, view.resolve(node), _REQUESTED_VERBS[verb], guest, ActionTrace.REQUEST, lines, user
                )
                if not requests_between(view, guest.name, at.us - _LAUNCH_US, at.us + SECOND):
                    yield replace(attempt, has_succeeded=False, lacked_quorum=_lacked_quorum(view, attempt.node, at))


def _lacked_quorum(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether a node is known to have lost quorum before a time, and its log shows no return until then."""
    window = inquorate_spans(view, node).at(at.us) if node in view.nodes else None
    return window is not None and window.start is not None and view.covered(node, window.start, at)


def find_aborts(view: TimelineIndex) -> Iterator[Action]:
    """Yield the tasks of guests that somebody stopped. A backup reports that only for the guest that it was at."""
    for task in all_tasks(view):
        is_known_work = look_up_task(task.type).verb is not None and task.type != "vzdump"
        if is_known_work and task.end and task.guest and task.status.endswith(ABORTED):
            part = f"the {noun_of_task(task.type)} task"
            yield from _abort_of(view, task.node, task.end, task.guest, part, task.evidence[:1])
    for at, event in view.events_of_all("backup.guest_failed"):
        if event.program and event.text.rstrip().endswith(ABORTED):
            guest = name_guest(view, event.fields["vmid"])
            yield from _abort_of(view, event.node, at, guest, "the backup", event.evidence[:1])
    yield from _kills_of_backups(view)


def _kills_of_backups(view: TimelineIndex) -> Iterator[Action]:
    """Yield the requests to stop a backup that hung. It cannot handle the signal, so it is killed and logs nothing."""
    for request in web_requests(view):
        if request.method != "DELETE" or "/tasks/UPID:" not in request.path or ":vzdump:" not in request.path:
            continue
        node, at = request.path.split("/")[1], request.at
        failures = view.events_between(node, at.us - SECOND, at.us + _ABORT_TAKES_US, "backup.guest_failed")
        if not failures and (guest := guest_in_backup(view, node, at)):
            abort = Action(at, node, Verb.ABORT, guest_resource(guest), ActionTrace.REQUEST, request.evidence)
            yield replace(abort, actor=request.user, part="the backup")


def _abort_of(
    view: TimelineIndex, node: str, at: Instant, guest: str, part: str, lines: tuple[Evidence, ...]
) -> Iterator[Action]:
    """Yield an abort, unless the shutdown of the node stopped the task."""
    if is_due_to_shutdown(view, node, at):
        return
    abort = Action(at, node, Verb.ABORT, guest_resource(guest), ActionTrace.EFFECT, lines, part=part)
    if request := _request_to_abort(view, node, at):
        abort = replace(abort, at=min(request.at, at), end=at, actor=request.user, evidence=(*request.evidence, *lines))
    yield abort


def _request_to_abort(view: TimelineIndex, node: str, at: Instant) -> WebRequest | None:
    """Return the request that stopped a task of a node just before a time, if there is only one."""
    path = f"nodes/{node}/tasks/"
    stops = (request for request in web_requests(view) if request.method == "DELETE" and request.path.startswith(path))
    recent = [stop for stop in stops if -SECOND <= at.us - stop.at.us <= _ABORT_TAKES_US]
    return recent[0] if len(recent) == 1 else None


def action_of_task(task: GuestRequest | NodeTask, at: Instant, verb: Verb, resource: Resource) -> Action:
    """Return the trace that a task leaves on a resource."""
    form = look_up_task(task.type)
    has_failed = bool(task.status) and not task.has_succeeded
    is_long_freeze = form.freezes and task.end is not None and task.end.seconds_since(at) >= _NOTICED_FREEZE_S
    can_leave_lock = bool(form.locks) and has_failed
    return Action(
        at,
        task.node,
        verb,
        resource,
        ActionTrace.DELEGATING_TASK if form.delegates else ActionTrace.TASK,
        task.evidence[:1],
        actor=task.requester if isinstance(task, GuestRequest) else actor_of(*task.evidence) or "",
        has_succeeded=task.has_succeeded if task.status else None,
        end=task.end,
        error=task.status if has_failed else "",
        result_lines=task.result_lines,
        part=form.part,
        detail=form.detail,
        is_routine=form.is_routine and not (is_long_freeze or can_leave_lock),
    )
