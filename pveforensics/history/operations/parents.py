"""Finds the task on whose behalf another one ran, by its process ID or a logged line where possible."""

from pveforensics.history.operations.earlier_tasks import EarlierTasks
from pveforensics.history.operations.record import LAUNCH_US, Channel, GuestRequest, TaskOutcome
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.setup.backup_scopes import scope_of_command
from pveforensics.sources.task_types import MOVING_TASKS, look_up_task
from pveforensics.timebase import SECOND, Instant

_MODES_OF_FIRST_STEPS = {"qmshutdown": "stop", "qmpause": "suspend", "qmsuspend": "suspend"}
"""The tasks with which a backup prepares a VM, and the mode in which it does so."""
_UNDONE_STEPS = {"qmstart": ("qmshutdown",), "qmresume": ("qmpause", "qmsuspend")}
_INNER_TASKS = {child for name in ("qmreboot", "vzdump", *MOVING_TASKS) for child in look_up_task(name).children}


def find_forking_parent(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> GuestRequest | None:
    """Return the task whose own process started another one, as a bulk action does."""
    parent = earlier.with_worker(task.node, task.caller) or _running_bulk_action(earlier, task)
    if parent is None or task.type not in parent.definition.children:
        return None
    if (parent.program, parent.account) != (task.program, task.account):
        return None
    # A later process can get the same ID.
    is_running = parent.was_running_at(task.at) if parent.end else is_same_boot(view, parent, task)
    return parent if is_running else None


def _running_bulk_action(earlier: EarlierTasks, task: GuestRequest) -> GuestRequest | None:
    """Return the bulk action during which a task began. A task list does not show which process started a task."""
    # The daemons run the tasks of many requests at once, whereas a tool has only one.
    if task.channel is Channel.HA or (task.channel is Channel.API and task.caller):
        return None
    bulk = earlier.last_bulk_action.get(task.node)
    return bulk if bulk and bulk.was_running_at(task.at) else None


def is_same_boot(view: TimelineIndex, first: GuestRequest, second: GuestRequest) -> bool:
    """Return whether two tasks ran on one node without a boot between them."""
    return first.node == second.node and not view.starts_of_boots(first.node).any_between(first.at.us, second.at.us)


def find_parent_of_tool(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> GuestRequest | None:
    """Return the reboot, migration or backup for which Proxmox VE itself ran `qm` or `pct`."""
    if task.program not in ("", "qm", "pct") or task.type not in _INNER_TASKS:
        return None
    candidates = (_reboot_of(view, earlier, task), _migration_of(earlier, task), _backup_of(view, earlier, task))
    return next((parent for parent in candidates if parent and task.type in parent.definition.children), None)


def _reboot_of(view: TimelineIndex, earlier: EarlierTasks, start: GuestRequest) -> GuestRequest | None:
    """Return the reboot that qmeventd completed after its cleanup. A reboot that fails withdraws its restart."""
    reboot = earlier.last_power_task.get(start.guest)
    if reboot is None or reboot.type != "qmreboot" or reboot.has_failed:
        return None
    if earlier.has_carried_out(reboot, start.type) or not is_same_boot(view, reboot, start):
        return None
    due_us = (reboot.end or reboot.at).us + LAUNCH_US
    lines = lines_of_guest(view, start.node, start.guest, "guest.cleanup", "guest.restarting")
    for at, line in lines.between(reboot.at.us, start.at.us + SECOND):
        if start.caller and pid_of_line(line.text) == start.caller:
            return reboot
        # Some journals have the ID of the daemon instead. The restart then follows the line that announces it.
        launches = 2 if line.kind == "guest.restarting" else 1
        due_us = max(due_us, at.us + launches * LAUNCH_US)
    return reboot if start.at.us <= due_us else None


def _migration_of(earlier: EarlierTasks, task: GuestRequest) -> GuestRequest | None:
    """Return the migration that ran a task on its target."""
    return next((move for move in earlier.moves_running_at(task.guest, task.at) if move.node != task.node), None)


def _backup_of(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> GuestRequest | None:
    """Return the backup that shut a VM down or paused it at its beginning, or that undid this at its end."""
    current = _current_backup(view, earlier, task)
    if current is None or task.outcome is TaskOutcome.REFUSED:
        return None
    began, backup = current
    if task.type in _UNDONE_STEPS:
        first_step = earlier.last_of(task.guest, *_UNDONE_STEPS[task.type])
        return backup if first_step and first_step.parent is backup else None
    has_fitting_mode = _mode_of(view, backup, began) in ("", _MODES_OF_FIRST_STEPS.get(task.type))
    return backup if has_fitting_mode and task.at.us - began.us <= LAUNCH_US else None


def _current_backup(
    view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest
) -> tuple[Instant, GuestRequest] | None:
    """Return since when the guest of a task was being backed up, and by which task."""
    start = lines_of_guest(view, task.node, task.guest, "backup.guest_start").last_until(task.at.us + SECOND)
    if start and (job := earlier.with_worker(task.node, pid_of_line(start[1].text))):
        began = start[0]
        results = lines_of_guest(view, task.node, task.guest, "backup.guest_end", "backup.guest_failed")
        result = results.first_from(began.us)
        # A backup that was killed has no result of its own, and undoes nothing.
        if result and result[0].us >= task.at.us and pid_of_line(result[1].text) == job.worker:
            return began, job
    single = earlier.last_of(task.guest, "vzdump")
    return (single.at, single) if single and single.was_running_at(task.at) else None


def _mode_of(view: TimelineIndex, backup: GuestRequest, began: Instant) -> str:
    """Return the mode in the logged command line of a backup, or an empty string."""
    jobs = view.events_between(backup.node, backup.at.us - SECOND, began.us + SECOND, "backup.job_start")
    own = (job for _, job in jobs if pid_of_line(job.text) == backup.worker)
    return next((scope_of_command(job.fields["cmd"]).mode for job in own), "")


@remembered
def lines_of_guest(view: TimelineIndex, node: str, guest: str, *kinds: str) -> TimeSequence[tuple[Instant, Event]]:
    """Return the events of these kinds that name a guest by its VMID."""
    return TimeSequence(view.events_with(node, "vmid", guest.partition(":")[2], *kinds), lambda dated: dated[0])
