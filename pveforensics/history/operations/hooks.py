"""Recognizes the tasks that the hook script of a guest ran. No line states that, so it is only likely."""

from pveforensics.history.actions.commands import interpret_script
from pveforensics.history.actions.logins import logins_at
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.operations.earlier_tasks import EarlierTasks
from pveforensics.history.operations.record import LAUNCH_US, Channel, GuestRequest
from pveforensics.history.operations.tools import origin_of_tool, starts_task
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import REBOOTING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import SECOND, Instant

_WITH_HOOKS = STARTING_TASKS | STOPPING_TASKS | REBOOTING_TASKS


def find_hook_owner(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> str:
    """Return the guest whose hook script ran the tool of a task, or an empty string."""
    if task.channel is not Channel.TOOL:
        return ""
    detached = _when_detached(view, task)
    owners = _owners_at_detachment(view, earlier, task, detached) if detached else _waiting_owners(view, earlier, task)
    return next((guest for guest in owners if setup_of(view).option(guest, "hookscript", task.at).value), "")


def _owners_at_detachment(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest, at: Instant) -> list[str]:
    """Return the guests that were starting or stopping when a command was handed to systemd."""
    hosts = (host for host in earlier.running_at(at) if host.node == task.node and host.type in _WITH_HOOKS)
    return [*_guests_in_cleanup(view, task.node, at, at), *(host.guest for host in hosts)]


def _waiting_owners(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> list[str]:
    """Return the guests whose start, stop or cleanup enclosed a task. Its own guest is locked while a hook runs."""
    if task.end is None:
        return []
    hosts = (host for host in earlier.running_at(task.at) if host.was_running_at(task.end))
    owners = [host.guest for host in hosts if _can_have_run(view, earlier, host, task)]
    owners += _guests_in_cleanup(view, task.node, task.at, task.end)
    return [guest for guest in owners if guest != task.guest]


def _can_have_run(view: TimelineIndex, earlier: EarlierTasks, host: GuestRequest, task: GuestRequest) -> bool:
    """Return whether a start or stop was in a phase with a hook, from which the tool of another task can descend."""
    if host.node != task.node or host.type not in _WITH_HOOKS:
        return False
    # After its first hook, a stop can wait for minutes. A start runs a second one, but a shell is the likelier origin.
    is_late = not _follows_without_pause(earlier, host, task)
    if is_late and (host.type not in STARTING_TASKS or logins_at(view, task.node, task.at.us, task.at.us)):
        return False
    # A tool that is older than the worker, or that ran in another unit, merely worked in parallel.
    is_younger = bool(task.caller and host.worker) and int(task.caller) > int(host.worker)
    origin = origin_of_tool(view, task.node, task.guest, task.at)
    return is_younger and origin in ("", origin_of_tool(view, host.node, host.guest, host.at))


def _follows_without_pause(earlier: EarlierTasks, host: GuestRequest, task: GuestRequest) -> bool:
    """Return whether a task began as soon as the first hook of another can have reached it."""
    previous = earlier.last_of_hook.get(host.guest)
    free = max(host.at, previous.end) if previous and previous.end else host.at
    return task.at.us - free.us <= LAUNCH_US


def _guests_in_cleanup(view: TimelineIndex, node: str, began: Instant, ended: Instant) -> list[str]:
    """Return the VMs whose cleanup enclosed a period. qmeventd runs their last hook there."""
    before = view.events_between(node, began.us - LAUNCH_US, began.us, "guest.cleanup")
    after = view.events_between(node, ended.us - SECOND, ended.us + LAUNCH_US, "guest.cleanup")
    started = {line.fields["vmid"] for _, line in before if line.fields["what"] == "Starting"}
    finished = {line.fields["vmid"] for at, line in after if line.fields["what"] == "Finished" and at.us >= began.us}
    return [name_guest(view, vmid) for vmid in sorted(started & finished)]


def _when_detached(view: TimelineIndex, task: GuestRequest) -> Instant | None:
    """Return when `systemd-run` was given the command of a task. A hook uses it in order not to wait."""
    for at, event in view.events_between(task.node, task.at.us - LAUNCH_US, task.at.us, "transient.command"):
        if any(starts_task(command, task) for command in interpret_script(view, at, event, event.fields["command"])):
            return at
    return None
