"""What the backup of a VM does to its process (qemu-server:src/PVE/VZDump/QemuServer.pm).

A backup in stop mode runs `qm shutdown` as root@pam, and then starts and resumes the VM without a task. The backup of a
stopped VM starts QEMU paused and ends it afterward, so that the guest never runs.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.setup.backup_scopes import scope_of_command
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_STARTING_ONLY_FOR_BACKUPS = ("pvescheduler", "vzdump")
BACKUP_LINES = ("backup.guest_start", "backup.guest_end", "backup.guest_failed")
_SHUTDOWN_FOLLOWS_US = MINUTE
_SAME_STEP_US = 15 * SECOND
_CLEANUP_FOLLOWS_US = MINUTE
"""qmeventd and an average of the metrics report a process this long after its end."""
_SHUTDOWN_TAKES_US = 10 * MINUTE
"""This is the default of `stopwait`."""

_Dated = tuple[Instant, Event]


class VmBackup(Struct, frozen=True):
    """One backup of a VM on a node. If its result is not logged, `until_us` is the latest time that it can have run."""

    start: Instant
    until_us: int
    evidence: tuple[Evidence, ...]
    process: _Dated | None = None
    """The line on the QEMU process that the backup started. Releases before 8.3 do not log it."""
    finish: _Dated | None = None
    stopped_at: Instant | None = None
    """When the backup began to stop the VM."""
    is_of_stopped_vm: bool = False
    """Whether the backup had a process of its own, in which the guest did not run."""


def backup_at(view: TimelineIndex, node: str, guest: str, at: Instant) -> VmBackup | None:
    """Return the backup that had stopped a VM or had started its process at a time, or had just ended."""
    backup = _by_start(view, node, guest).last_until(at.us)
    return backup if backup and at.us <= backup.until_us + _CLEANUP_FOLLOWS_US else None


def is_backup_without_stop(view: TimelineIndex, node: str, guest: str, at: Instant) -> bool:
    """Return whether the last backup of a guest before a time ran in snapshot or suspend mode. Neither falls back to stop mode."""
    return mode_of_backup(view, node, guest, at) in ("snapshot", "suspend")


def mode_of_backup(view: TimelineIndex, node: str, guest: str, at: Instant) -> str:
    """Return the mode in the command line of the last backup of a guest before a time, or an empty string."""
    recent = view.events_between(node, at.us - DAY, at.us, "backup.job_start", "backup.guest_start")
    workers = [_worker(start) for _, start in recent if start.fields.get("vmid") == guest.partition(":")[2]]
    own = [job for _, job in recent if job.kind == "backup.job_start" and _worker(job) in workers[-1:]]
    return scope_of_command(own[-1].fields["cmd"]).mode if own else ""


@remembered
def _by_start(view: TimelineIndex, node: str, guest: str) -> TimeSequence[VmBackup]:
    return TimeSequence(backups_with_process(view, node, guest), lambda backup: backup.start)


@remembered
def backups_with_process(view: TimelineIndex, node: str, guest: str) -> Sequence[VmBackup]:
    """Return the backups that stopped a VM or started a process for it, in order of time."""
    kind, _, vmid = guest.partition(":")
    if kind != "vm":
        return ()
    processes = view.events_with(node, "vmid", vmid, "task.vm_started")
    logged = list(_logged_backups(view, node, vmid, TimeSequence(processes, lambda dated: dated[0])))
    claimed = {backup.process[0] for backup in logged if backup.process}
    # An excerpt may lack the other lines of the backup.
    implied = [
        VmBackup(Instant(at.us - _SHUTDOWN_TAKES_US), at.us, event.evidence[:1], (at, event))
        for at, event in processes
        if event.program in _STARTING_ONLY_FOR_BACKUPS and at not in claimed
    ]
    commands = SortedTimes.build(_shutdown_commands(view, node, vmid))
    exits = SortedTimes.build(at for at, _ in view.events_with(node, "vmid", vmid, "guest.cleanup"))
    backups = (_with_stop(backup, commands, exits) for backup in (*logged, *implied))
    judged = (replace(each, is_of_stopped_vm=_was_off(view, node, guest, each, exits)) for each in backups)
    found = (each for each in judged if each.is_of_stopped_vm or each.stopped_at)
    return sorted(found, key=lambda backup: backup.start.us)


def _was_off(view: TimelineIndex, node: str, guest: str, backup: VmBackup, exits: SortedTimes) -> bool:
    """Return whether a VM was already stopped when its backup began.

    Without the line on its process, the task log decides. Failing that, a backup that stops no VM and succeeds shows
    it by ending the process as its last step.
    """
    if backup.stopped_at or backup.process:
        return backup.stopped_at is None
    state = _states_in_task_logs(view, node, guest).first_from(backup.start.us - _SAME_STEP_US)
    if state and state[0].us <= backup.start.us + _SAME_STEP_US:
        return state[1] == "stopped"
    if backup.finish is None or not exits.any_between(backup.until_us - _SAME_STEP_US, backup.until_us + _SAME_STEP_US):
        return False
    return is_backup_without_stop(view, node, guest, backup.start) and not _was_started(view, node, guest, backup.start)


@remembered
def _states_in_task_logs(view: TimelineIndex, node: str, guest: str) -> TimeSequence[tuple[Instant, str]]:
    """Return the start of each backup of a guest with the status that its task log states."""
    rows = (row for dump in view.snapshots_of(node, "backup_states") for row in dump.rows if row["guest"] == guest)
    states = ((at, row["status"]) for row in rows if (at := row_time(view, node, row["at"])))
    return TimeSequence(sorted(states), lambda state: state[0])


def _was_started(view: TimelineIndex, node: str, guest: str, at: Instant) -> bool:
    """Return whether a start task of a VM precedes a time. Its history then shows whether it was running."""
    tasks = view.events_with(node, "tid", guest.partition(":")[2], "task.start", "task.end")
    return any(logged < at and task.fields.get("type") == "qmstart" for logged, task in tasks)


def _logged_backups(view: TimelineIndex, node: str, vmid: str, processes: TimeSequence[_Dated]) -> Iterator[VmBackup]:
    """Yield each backup with the process that its own worker started."""
    lines: list[_Dated | None] = [*view.events_with(node, "vmid", vmid, *BACKUP_LINES), None]
    for line, following in pairwise(lines):
        if line is None or line[1].kind != "backup.guest_start":
            continue
        start, event = line
        has_result = following is not None and following[1].kind != "backup.guest_start"
        limits = (following[0] if following else None, view.starts_of_boots(node).after(start.us))
        until_us = min((limit.us for limit in limits if limit), default=start.us + DAY)
        own = (process for process in processes.between(start.us, until_us) if _worker(process[1]) == _worker(event))
        finish = following if following and following[1].kind == "backup.guest_end" else None
        backup = VmBackup(start, until_us, event.evidence[:1], next(own, None), finish)
        if has_result or backup.process:
            yield backup
        else:
            # The backup may have been killed at once, so that a later shutdown is that of an administrator.
            yield replace(backup, until_us=min(until_us, start.us + _SHUTDOWN_TAKES_US))


def _worker(event: Event) -> str:
    return pid_of_line(event.text)


def _shutdown_commands(view: TimelineIndex, node: str, vmid: str) -> Iterator[Instant]:
    """Yield the starts of the shutdown tasks that may be those of a backup."""
    for at, task in view.events_with(node, "tid", vmid, "task.start", "task.guest_action"):
        if task.fields.get("type") == "qmshutdown" and task.program == "qm":
            yield at


def _with_stop(backup: VmBackup, commands: SortedTimes, exits: SortedTimes) -> VmBackup:
    """Add the shutdown or exit that precedes the process of a backup. Without one, it must directly follow the start."""
    stop = commands.after(backup.start.us - 1)
    latest_us = min(backup.until_us, backup.start.us + _SHUTDOWN_FOLLOWS_US)
    if backup.process:
        stop = min(filter(None, (stop, exits.after(backup.start.us))), default=None)
        latest_us = backup.process[0].us
    return replace(backup, stopped_at=stop) if stop and stop.us <= latest_us else backup
