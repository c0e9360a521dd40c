"""Uses a node's task lists and task logs to find stale guest locks."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.history.episodes import newest_of
from pveforensics.history.guests.lock_holders import (
    LockHolder,
    TaskEnding,
    find_last_holder,
    holders_of,
    unnamed_holders,
)
from pveforensics.history.jobs.stuck_locks import (
    GuestLock,
    RefusedTask,
    describe_lock,
    is_held_at,
    next_success,
    refusals_between,
)
from pveforensics.history.jobs.tasks import SETTERS, NodeTask, task_logs_by_upid, tasks_of_node
from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import written_files
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, Snapshot
from pveforensics.model.dependencies import DefectKind, ResourceKind
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.parts import Guest
from pveforensics.timebase import FOREVER_US, HOUR, Instant, Meaning

MIGRATED_AWAY = "migrated_away"
"""The reason for the lock on the copy that a migration to another cluster leaves behind."""

_EMPTY_FIELDS = dict.fromkeys(("why", "reason", "task", "task_node", "status", "error"), "")
_UNRECORDED_ENDINGS = (TaskEnding.REBOOTED, TaskEnding.KILLED, TaskEnding.OVERTAKEN)


class _Verdict(NamedTuple):
    """Whether a process still holds a lock (`yes`, `no` or `unknown`), and the task that set the lock.

    `why` is a sentence for `unknown`, and otherwise a reason code.
    """

    is_held: str
    why: str = ""
    holder: LockHolder | None = None


def locked_guests(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `set` state of `lock:<sid>@<node>` for each locked guest, except properly hibernated ones."""
    for guest in configuration.guests.values():
        if not guest.lock:
            continue
        if guest.lock != "suspended":
            yield _lock_interval(view, configuration, guest, _judge_lock(view, guest))
        # A `suspended` lock is normal for a hibernated guest, as long as its saved memory exists.
        elif not _may_have_memory_image(view, configuration, guest):
            yield _lock_interval(view, configuration, guest, _Verdict("no", "image_gone"))


def incomplete_snapshots(
    view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]
) -> Iterator[Interval]:
    """Yield `guest:<sid>@<node>` incomplete_snapshot for each unfinished snapshot that no task can be working on."""
    for guest in configuration.guests.values():
        if not guest.incomplete_snapshots or (guest.lock and _judge_lock(view, guest).is_held != "no"):
            continue
        subject = f"guest:{guest.sid}@{guest.current_node}"
        for name, line in guest.incomplete_snapshots.items():
            fields = {"guest": guest.sid, "snapshot": name, "lock": guest.lock}
            yield Interval(subject, "incomplete_snapshot", None, None, fields, (line,))


def _may_have_memory_image(view: TimelineIndex, configuration: Configuration, guest: Guest) -> bool:
    """Return whether the guest's configuration names saved memory that no listing shows to be missing."""
    dependencies = dependencies_of_view(view)
    for unmet in dependencies.unmet(dependencies.guest(guest.sid)):
        if (unmet.key, unmet.resource.kind, unmet.defect.kind) == ("vmstate", ResourceKind.VOLUME, DefectKind.MISSING):
            return False
    return any(configuration.holds(guest.node, disk) is not False for disk in guest.disks if disk.kind == "vmstate")


def _lock_interval(view: TimelineIndex, configuration: Configuration, guest: Guest, verdict: _Verdict) -> Interval:
    """Return the state of a guest's lock. It starts when the lock became stale, if that time is known."""
    home, holder = guest.current_node, verdict.holder
    refusals = _lasting_refusals(view, guest, holder.task.start_us if holder else 0)
    is_stale = verdict.is_held == "no"
    written = _last_writes(view).get(f"nodes/{home}/{guest.type_directory}/{guest.vmid}.conf")
    ha = "unknown"
    if configuration.resources is not None:
        ha = "yes" if configuration.is_under_ha(guest.sid) else "no"
    fields = {
        **describe_lock(view, GuestLock(guest.sid, home, guest.lock, holder, refusals, is_stale)),
        "vmid": guest.vmid,
        "has_refused": "yes" if refusals else "",
        "action": guest.lock,
        "held": verdict.is_held,
        "why" if verdict.is_held == "unknown" else "reason": verdict.why,
        "cleared_by": _cleared_by(configuration, guest.lock),
        "written": written.utc_words() if written is not None else "",
        "ha": ha,
        "tool": "pct" if guest.is_container else "qm",
    }
    if holder:
        fields |= {"task": holder.task.type, "task_node": holder.task.node, "status": holder.task.status}
        fields["error"] = holder.task.stated_error if verdict.why == "task_ended" else ""
    lines = distinct_lines(guest.lines.get("lock"), *(holder.task.evidence[:2] if holder else ()))
    since = _stale_since(holder, refusals) if is_stale else None
    return Interval(f"lock:{guest.sid}@{home}", "set", since, None, _EMPTY_FIELDS | fields, lines)


def _stale_since(holder: LockHolder | None, refusals: Sequence[RefusedTask]) -> Instant | None:
    if holder and holder.end and holder.ending not in (TaskEnding.DONE, TaskEnding.OVERTAKEN):
        return holder.end
    return refusals[0].at.meant_as(Meaning.DETECTED) if refusals else None


def _lasting_refusals(view: TimelineIndex, guest: Guest, since_us: int) -> list[RefusedTask]:
    """Return the refusals by the kind of lock that a guest still has, after which it was not seen unlocked."""
    refusals = refusals_between(view, guest.current_node, guest.vmid, guest.lock, (since_us, FOREVER_US))
    return [refusal for refusal in refusals if not next_success(view, guest.sid, guest.lock, refusal.at)]


@remembered
def _last_writes(view: TimelineIndex) -> Mapping[str, Instant]:
    """Return when config.db last recorded a write to each file. A lock in it was set then or earlier."""
    return dict(sorted((row["path"], at) for at, _, row in written_files(view)))


def _cleared_by(configuration: Configuration, lock: str) -> str:
    """Return what removes a lock automatically: `boot` (or an HA recovery), `recovery` or `nothing`."""
    if lock == "backup":
        return "boot"  # This is the only lock that a boot removes (pve-manager:PVE/API2/Nodes.pm `startall`).
    return "recovery" if lock in configuration.recovery_clears else "nothing"


def _judge_lock(view: TimelineIndex, guest: Guest) -> _Verdict:
    """Determine from the task lists whether a running task still holds the guest's lock.

    The answer is `yes` if a task that sets this kind of lock may still be running. It is `no` if all such tasks have
    ended and the bundle would show a running one. Otherwise it is `unknown`, with an explanation.
    """
    if guest.lock not in SETTERS:
        return _Verdict("unknown", f"the lock `{guest.lock}` is set by commands that do not create a task")
    home = guest.current_node
    holders = [*holders_of(view, home, guest.vmid, guest.lock), *unnamed_holders(view, home, guest.vmid, guest.lock)]
    for holder in holders:
        is_done_since = holder.ending is TaskEnding.DONE and _has_ended_during_collection(view, holder.task)
        if holder.ending is TaskEnding.RUNNING or is_done_since:
            return _Verdict("yes", holder=holder)
    if _may_be_newer_than_tasks(view, guest, home):
        return _Verdict("unknown", f"only another node shows the lock, and {home} was collected at a different time")
    if any(_has_ended_during_collection(view, holder.task) for holder in holders):
        return _Verdict("unknown", "its task failed during the collection and may have removed the lock")
    last = find_last_holder(view, home, guest.vmid, guest.lock)
    return _after_remote_migration(view, guest, last) or _without_running_task(view, guest, last)


def _after_remote_migration(view: TimelineIndex, guest: Guest, last: LockHolder | None) -> _Verdict | None:
    """Return the verdict if a successful migration left the guest on its source node.

    A migration to another cluster keeps the source copy locked on purpose (qemu-server:src/PVE/QemuMigrate.pm).
    """
    if guest.lock != "migrate" or last is None or last.ending is not TaskEnding.DONE or last.task.node != guest.node:
        return None
    logs = task_logs_by_upid(view, last.task.node).get(last.task.upid, ())
    if any(log.fields.get("to_other_cluster") for log in logs):
        return _Verdict("yes", MIGRATED_AWAY, last)
    return _Verdict("unknown", "its last migration succeeded, and one to another cluster leaves this lock", last)


def _without_running_task(view: TimelineIndex, guest: Guest, last: LockHolder | None) -> _Verdict:
    """Judge a lock for which no running task was found. It is stale only if the bundle would show such a task."""
    home = guest.current_node
    if last and last.ending in _UNRECORDED_ENDINGS:
        return _Verdict("no", last.ending.value, last)
    has_active_list = any(_has_active_list(view, node) for node in (view.nodes if guest.lock == "migrate" else [home]))
    if last and last.may_be_running:
        return _Verdict("unknown", "its task has logged no end", last)
    if not (has_active_list or _is_logged_without_task(view, guest, last)):
        why = f"the list of running tasks (/var/log/pve/tasks/active) of {home} is not in the bundle"
        return _Verdict("unknown", why)
    return _Verdict("no", "task_ended" if last else "no_task", last)


def _is_logged_without_task(view: TimelineIndex, guest: Guest, last: LockHolder | None) -> bool:
    """Return whether the log is complete from a time at which no task held the lock, and so would show a later one."""
    home, end = guest.current_node, view.last_sign(guest.current_node)
    refused = (refusal.at for refusal in _lasting_refusals(view, guest, 0)[-1:])
    times = (
        last.end if last else None,
        *(at for at in refused if is_held_at(view, home, guest.vmid, guest.lock, at) == "no"),
    )
    return end is not None and any(since and since < end and view.covered(home, since, end) for since in times)


def _may_be_newer_than_tasks(view: TimelineIndex, guest: Guest, home: str) -> bool:
    """Return whether only a peer's copy of /etc/pve shows the lock, so that the guest's node need not list its task."""
    manifest = newest_of(view.snapshots_of(home, "collect_manifest"))
    if manifest is None or not manifest.evidence:
        return False
    root = manifest.evidence[0].path.rpartition("collect/")[0]
    locked = (copy for copy in _configurations_by_vmid(view).get(guest.vmid, ()) if copy.fields["lock"] == guest.lock)
    return not any(line.path.startswith(root) for copy in locked for line in copy.evidence[:1])


@remembered
def _configurations_by_vmid(view: TimelineIndex) -> Mapping[str, list[Snapshot]]:
    return group_by_key((copy.fields.get("vmid", ""), copy) for copy in view.dumps("guest_config"))


def _has_ended_during_collection(view: TimelineIndex, task: NodeTask) -> bool:
    """Return whether a task can have released its lock after the configuration was copied, which is done first."""
    return task.end is not None and task.end.us >= _start_of_collection_us(view)


@remembered
def _start_of_collection_us(view: TimelineIndex) -> int:
    """Return when the latest collection began on its first node, or `FOREVER_US` if no manifest shows that."""
    starts = [manifest.at.us for manifest in view.dumps("collect_manifest") if manifest.at is not None]
    earliest_us = max(starts, default=0) - HOUR
    return min((start for start in starts if start >= earliest_us), default=FOREVER_US)


@remembered
def _has_active_list(view: TimelineIndex, node: str) -> bool:
    """Return whether any task was read from /var/log/pve/tasks/active, which lists all running tasks."""
    lines = (line for task in tasks_of_node(view, node) for line in task.evidence)
    return any(line.path.rpartition("/")[2].startswith("active") for line in lines)
