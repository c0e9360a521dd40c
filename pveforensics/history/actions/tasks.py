"""The tasks of Proxmox VE as actions, including those that failed."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.history.actions.resources import actor_of, guest_resource, resource_on
from pveforensics.history.episodes import is_due_to_shutdown
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_requests import GuestRequest, guest_requests, requests_between
from pveforensics.history.jobs.tasks import NodeTask, all_tasks
from pveforensics.history.storage.storages import guest_in_backup
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import WebRequest, refused_requests, web_requests
from pveforensics.model import Evidence
from pveforensics.model.actions import START_AT_BOOT, SYSTEMD, Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.sources.task_types import ABORTED, look_up_task, noun_of_task
from pveforensics.timebase import DAY, SECOND, Instant

_ABORT_TAKES_US = 30 * SECOND
_BULK_COMMANDS = ("pvenode startall", "pvenode stopall")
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


def find_tasks(view: TimelineIndex) -> Iterator[Action]:
    """Yield the tasks that act on a guest, a service or a storage."""
    for request in guest_requests(view):
        form = look_up_task(request.type)
        if form.verb and form.kind is ResourceKind.GUEST and not _repeats_update(view, request):
            for guest in request.guest.split():
                action = _action_of(request, _start_of(view, request), form.verb, guest_resource(guest))
                yield replace(action, actor=_requester(view, request, form.verb))
    for task in all_tasks(view):
        form = look_up_task(task.type)
        if form.verb and form.kind is not ResourceKind.GUEST and task.start:
            # The ID of a task on a volume is `VMID@STORAGE`.
            name = task.tid.rpartition("@")[2] if form.name is None else form.name
            yield _action_of(task, task.start, form.verb, resource_on(task.node, form.kind, name))


def with_bulk_requesters(view: TimelineIndex, traces: list[Action]) -> list[Action]:
    """Return the traces with each logged `pvenode startall` or `stopall` replaced by its account on the tasks it ran."""
    commands = [trace for trace in traces if trace.command.startswith(_BULK_COMMANDS) and trace.resource is None]
    for command in commands:
        if own := _run_by_bulk_command(view, command, traces):
            others = (trace for trace in traces if trace is not command)
            traces = [replace(trace, actor=command.actor) if trace in own else trace for trace in others]
    return traces


def _run_by_bulk_command(view: TimelineIndex, command: Action, traces: list[Action]) -> set[Action]:
    bulks = (task for task in all_tasks(view) if task.node == command.node and task.type in command.command.split())
    end = next((task.end for task in bulks if task.start and abs(task.start.us - command.at.us) <= _LAUNCH_US), None)
    if end is None:
        return set()
    during = (trace for trace in traces if command.at.us - SECOND <= trace.at.us <= end.us)
    return {trace for trace in during if trace.guest and (trace.node, trace.actor) == (command.node, "root@pam")}


def with_refusal(view: TimelineIndex, action: Action) -> Action:
    """Return a command as failed if it always starts a task, and a log that has the tasks of its node shows none."""
    is_bare_command = action.end is None and action.command.startswith(_COMMANDS_WITH_TASKS)
    if not is_bare_command or requests_between(view, action.guest, action.at.us - SECOND, action.at.us + _LAUNCH_US):
        return action
    is_observed = view.times_of(action.node, "task.start").any_between(action.at.us - DAY, action.at.us + DAY)
    is_covered = view.covered(action.node, action.at, action.at.plus(_LAUNCH_US / SECOND))
    return replace(action, has_succeeded=False) if is_observed and is_covered else action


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
                    yield replace(attempt, has_succeeded=False)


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


def _start_of(view: TimelineIndex, request: GuestRequest) -> Instant:
    """Return when a task began. Most sources have only the second, in which an edit of its guest came first."""
    last_us = request.at.us + SECOND - 1
    if request.end and request.end.us > request.at.us:
        last_us = min(last_us, request.end.us - 1)
    vmid = request.guest.partition(":")[2]
    updates = view.events_between(request.node, request.at.us, last_us, "guest.updated")
    own = [at for at, update in updates if update.fields["vmid"] == vmid]
    return replace(request.at, us=own[-1].us + 1) if own and request.type != "qmconfig" else request.at


def _requester(view: TimelineIndex, request: GuestRequest, verb: Verb) -> str:
    """Return who asked for a task. Without the system log, root@pam may be HA, a job or the start at boot."""
    if request.program == "pve-guests":
        return START_AT_BOOT if verb is Verb.START else SYSTEMD
    can_be_automatic = request.actor == "root@pam" and verb in (Verb.START, Verb.MIGRATE, Verb.BACK_UP)
    is_logged = bool(request.program) or view.covered(request.node, request.at, request.at)
    return "" if can_be_automatic and not is_logged else request.actor


def _action_of(task: GuestRequest | NodeTask, at: Instant, verb: Verb, resource: Resource) -> Action:
    form = look_up_task(task.type)
    return Action(
        at,
        task.node,
        verb,
        resource,
        ActionTrace.DELEGATING_TASK if form.delegates else ActionTrace.TASK,
        task.evidence[:1],
        actor=actor_of(*task.evidence) or "",
        has_succeeded=task.has_succeeded if task.status else None,
        end=task.end,
        part=form.part,
        detail=form.detail,
        is_routine=form.is_routine,
    )


def _repeats_update(view: TimelineIndex, request: GuestRequest) -> bool:
    """Return whether an `update VM` line, which also has the options, shows the same successful edit."""
    if request.type != "qmconfig" or not request.has_succeeded:
        return False
    return view.times_of(request.node, "guest.updated").any_between(request.at.us - 2 * SECOND, request.at.us + SECOND)
