"""Gives each task its parent and its requester."""

from collections.abc import Mapping, Sequence
from itertools import zip_longest

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.operations.earlier_tasks import EarlierTasks
from pveforensics.history.operations.ha_requests import find_anonymous_move, find_ha_request, is_part_of_ha_move
from pveforensics.history.operations.hooks import find_hook_owner
from pveforensics.history.operations.logged_tasks import read_tasks
from pveforensics.history.operations.parents import find_forking_parent, find_parent_of_tool
from pveforensics.history.operations.record import LAUNCH_US, Channel, GuestRequest
from pveforensics.history.operations.site_units import requester_by_units
from pveforensics.history.operations.tools import find_command, origin_of_tool
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import HA, HOOK_SCRIPT, LOCAL_COMMAND, SCHEDULER, START_AT_BOOT, SYSTEMD, Action, Verb
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import STOPPING_TASKS
from pveforensics.timebase import SECOND, Instant

_OFTEN_AUTOMATIC = (Verb.START, Verb.MIGRATE, Verb.BACK_UP)
_ARRIVAL_TASKS = {"qmstart", "qmigrate", *STOPPING_TASKS}


@remembered
def all_operations(view: TimelineIndex) -> Sequence[GuestRequest]:
    """Return the tasks of all guests and the bulk actions, in order of time. Aborted arrivals touched no guest."""
    idle = {id(task) for arrivals in aborted_arrivals(view).values() for arrival in arrivals for task in arrival}
    return [task for task in _decided_tasks(view) if id(task) not in idle]


@remembered
def aborted_arrivals(view: TimelineIndex) -> Mapping[tuple[str, str], Sequence[tuple[GuestRequest, GuestRequest]]]:
    """Return by VM and node the start and the stop of each process for a migration that it could not take over.

    Its start failed, or only the target has logged the migration. The source stops that process with `qm` when it gives
    up, and the VM keeps running where it was (qemu-server:src/PVE/QemuMigrate.pm, phase2_cleanup).
    """
    tasks = (task for task in _decided_tasks(view) if task.type in _ARRIVAL_TASKS)
    arrivals = []
    for (guest, node), own in group_by_key(((task.guest, task.node), task) for task in tasks).items():
        for start, stop, following in zip_longest(own, own[1:], own[2:]):
            if _is_failed_arrival(start):
                arrivals.append(((guest, node), (start, stop if stop and stop.parent is start.parent else start)))
            if not start.is_incoming or start.parent or stop is None or not _may_be_abort(stop):
                continue
            has_not_arrived = following.is_incoming if following else setup_of(view).last_nodes.get(guest, node) != node
            if has_not_arrived:
                arrivals.append(((guest, node), (start, stop)))
    return dict(group_by_key(arrivals))


@remembered
def failed_arrivals(view: TimelineIndex) -> Mapping[str, str]:
    """Return the UPID of each failed start on the target of a live migration, by the UPID of that migration."""
    return {task.parent.upid: task.upid for task in _decided_tasks(view) if task.parent and _is_failed_arrival(task)}


def _is_failed_arrival(task: GuestRequest) -> bool:
    is_of_failed_migration = task.parent is not None and task.parent.type == "qmigrate" and task.parent.has_failed
    return task.type == "qmstart" and task.has_failed and is_of_failed_migration


def _may_be_abort(task: GuestRequest) -> bool:
    return task.type == "qmstop" and task.may_be_of_tool and task.command is None and task.parent is None


@remembered
def _decided_tasks(view: TimelineIndex) -> Sequence[GuestRequest]:
    nodes = {*view.nodes, *(dump.node for dump in view.dumps("task_list"))}
    tasks = [task for node in sorted(nodes) for task in read_tasks(view, node)]
    # Within one second, only the process IDs show that a parent came first.
    tasks.sort(key=lambda task: (task.at.us // SECOND, int(task.worker or 0)))
    earlier = EarlierTasks()
    decided = []
    for task in tasks:
        operation = _with_requester(view, earlier, task)
        earlier.add(operation)
        decided.append(operation)
    return sorted(decided, key=lambda task: task.at.us)


@remembered
def operations_by_upid(view: TimelineIndex) -> Mapping[str, GuestRequest]:
    """Return the operations by the result of `upid_of`."""
    return {task.upid: task for task in all_operations(view) if task.upid}


def requester_of_worker(view: TimelineIndex, node: str, pid: str, at: Instant) -> str:
    """Return who asked for the task that had a process ID at a time, or an empty string."""
    same_id = _by_worker(view).get((node, pid), ())
    return next((task.requester for task in reversed(same_id) if task.at.us <= at.us + LAUNCH_US), "")


@remembered
def _by_worker(view: TimelineIndex) -> Mapping[tuple[str, str], list[GuestRequest]]:
    return group_by_key(((task.node, task.worker), task) for task in all_operations(view) if task.worker)


def _with_requester(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> GuestRequest:
    request = _find_request(view, earlier, task)
    if isinstance(request, GuestRequest):
        return replace(task, parent=request, requester=request.requester, hook_of=request.hook_of)
    if request:
        return replace(task, command=request, requester=request.actor)
    if owner := find_hook_owner(view, earlier, task):
        return replace(task, hook_of=owner, requester=HOOK_SCRIPT)
    return replace(task, requester=_requester_by_channel(view, task), is_part_of_ha_move=is_part_of_ha_move(view, task))


def _find_request(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> GuestRequest | Action | None:
    """Return the task or the command that a task carried out, trying the most certain evidence first."""
    if parent := find_forking_parent(view, earlier, task):
        return parent
    if task.channel is Channel.HA:
        return find_ha_request(view, earlier, task) or find_anonymous_move(view, task)
    if not task.may_be_of_tool:
        return None
    request = find_command(view, earlier, task) or find_parent_of_tool(view, earlier, task)
    if request is None and task.channel is Channel.UNKNOWN:
        return find_ha_request(view, earlier, task)
    return request


def _requester_by_channel(view: TimelineIndex, task: GuestRequest) -> str:
    match task.channel:
        case Channel.HA:
            return HA
        case Channel.SCHEDULER:
            return SCHEDULER
        case Channel.NODE:
            return START_AT_BOOT if task.definition.purpose == "start" else SYSTEMD
    if not task.may_be_of_tool:
        return task.account
    # Without the system log, root@pam may be HA, a job, or the boot or shutdown of the node.
    is_logged = bool(task.program) or view.covered(task.node, task.at, task.at)
    if not is_logged and (task.definition.verb in _OFTEN_AUTOMATIC or not task.guest):
        return ""
    if origin := origin_of_tool(view, task.node, task.guest, task.at):
        return origin
    if task.channel is not Channel.TOOL:
        return task.account
    # A stop without any requester would pass for one by Proxmox VE itself, which needs no finding.
    unknown = LOCAL_COMMAND if task.type in STOPPING_TASKS else ""
    return requester_by_units(view, task.node, task.at, task.end) or unknown
