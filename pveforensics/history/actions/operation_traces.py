"""The operations on guests as traces, each with the earlier trace that its record says it carries out."""

from msgspec.structs import replace

from pveforensics.history.actions.resources import guest_resource
from pveforensics.history.actions.tasks import action_of_task
from pveforensics.history.guests.moves import MoveKind, moves_of
from pveforensics.history.operations.decide import all_operations
from pveforensics.history.operations.record import Channel, GuestRequest
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.actions import HA, Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.timebase import MINUTE, SECOND, Instant


class OperationTraces:
    """The traces of all operations. They are compared by identity, because one script can repeat a command."""

    def __init__(self, view: TimelineIndex) -> None:
        self.traces: list[Action] = []
        self._requests: dict[int, Action | None] = {}
        self._by_task: dict[int, Action] = {}
        self._replaced: set[int] = set()
        self._begun_scripts: set[tuple[Evidence, ...]] = set()
        for task in all_operations(view):
            verb = task.definition.verb
            if verb and _is_step(view, task):
                for guest in task.guest.split():
                    trace = action_of_task(task, _start_of(view, task), verb, guest_resource(guest))
                    self._add(task, _with_target(view, trace))

    def __contains__(self, trace: Action) -> bool:
        return id(trace) in self._requests

    def request_of(self, trace: Action) -> Action | None:
        """Return the command or the delegating task that a trace carries out."""
        return self._requests.get(id(trace))

    def replaces(self, command: Action) -> bool:
        """Return whether the tasks of a command stand for it, because only they have its guests or its time."""
        return id(command) in self._replaced

    def _add(self, task: GuestRequest, trace: Action) -> None:
        request = None
        command = task.origin.command
        if task.parent and task.parent.definition.delegates:
            request = self._by_task.get(id(task.parent))
        elif command and not command.guest:
            self._replaced.add(id(command))
            trace = replace(trace, evidence=(*trace.evidence, *command.evidence))
        elif command and command is task.command and command.guest == task.guest:
            if command.evidence in self._begun_scripts and task.channel is not Channel.HA:
                self._replaced.add(id(command))
                trace = replace(trace, command=command.command, evidence=(*trace.evidence, *command.evidence))
            else:
                request = command
            self._begun_scripts.add(command.evidence)
        if request and trace.at < request.at:
            trace = replace(trace, at=request.at)  # Some sources round the time of a task down to the second.
        self.traces.append(trace)
        self._requests[id(trace)] = request
        self._by_task[id(task)] = trace


def _with_target(view: TimelineIndex, trace: Action) -> Action:
    """Return the migration with which HA tried another node after a failed start, with that node. No request names it."""
    if (trace.verb, trace.actor, trace.has_succeeded) != (Verb.MIGRATE, HA, True):
        return trace
    relocations = (view.times_of(node, "ha_service_relocating") for node in view.nodes)
    if not any(times.any_between(trace.at.us - MINUTE, trace.at.us) for times in relocations):
        return trace
    moves = moves_of(view, trace.guest).between(MoveKind.MIGRATION, trace.at.us, trace.last_us + MINUTE)
    target = next((move.target for move in moves if move.source == trace.node), "")
    return replace(trace, detail=f"to {target}") if target else trace


def _is_step(view: TimelineIndex, task: GuestRequest) -> bool:
    """Return whether a task is a separate step. One within a migration or backup is listed only if it fails."""
    is_inner_work = task.requested_verb in (Verb.MIGRATE, Verb.BACK_UP) and task.requested_verb != task.definition.verb
    if is_inner_work and not task.has_failed:
        return False
    return task.definition.kind is ResourceKind.GUEST and not _repeats_update(view, task)


def _start_of(view: TimelineIndex, request: GuestRequest) -> Instant:
    """Return when a task began. Most sources have only the second, in which an edit of its guest came first."""
    last_us = request.at.us + SECOND - 1
    if request.end and request.end.us > request.at.us:
        last_us = min(last_us, request.end.us - 1)
    vmid = request.guest.partition(":")[2]
    updates = view.events_between(request.node, request.at.us, last_us, "guest.updated")
    own = [at for at, update in updates if update.fields["vmid"] == vmid]
    return replace(request.at, us=own[-1].us + 1) if own and request.type != "qmconfig" else request.at


def _repeats_update(view: TimelineIndex, request: GuestRequest) -> bool:
    """Return whether an `update VM` line, which also has the options, shows the same successful edit."""
    if request.type != "qmconfig" or not request.has_succeeded:
        return False
    return view.times_of(request.node, "guest.updated").any_between(request.at.us - 2 * SECOND, request.at.us + SECOND)
