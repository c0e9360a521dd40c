"""Uses a node's task lists and task logs to find stale guest locks."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.lock_holders import find_lock_setter, lock_in_error, nodes_of_lock, was_refused
from pveforensics.history.jobs.lock_refusals import has_outlived_its_task
from pveforensics.history.jobs.tasks import (
    SETTERS,
    NodeTask,
    killed_at,
    lines_of_backup,
    task_logs_by_upid,
    tasks_of_node,
    when_overtaken,
    why_ended,
)
from pveforensics.index.by_node import first_lines, remembered
from pveforensics.index.copies_of_etc_pve import written_files
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Snapshot
from pveforensics.model.dependencies import DefectKind, ResourceKind
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.parts import Guest
from pveforensics.timebase import FOREVER_US, HOUR, Instant, Meaning

MIGRATED_AWAY = "migrated_away"
"""The reason for the lock on the copy that a migration to another cluster leaves behind."""

_LOCKS_WITHOUT_TASK = frozenset({"fstrim", "mounted", "destroyed", "restore"})
"""These locks are set without a task or by several kinds of tasks, so task lists do not show their holder."""


class _LockHolder(NamedTuple):
    """Whether a process still holds a lock (`yes`, `no` or `unknown`), and the task that set the lock.

    `why` is a sentence for `unknown`, and otherwise a reason code.
    """

    is_held: str
    why: str = ""
    task: NodeTask | None = None


class _CollectedNode(NamedTuple):
    """When the collection on one node began, and its directory in the bundle."""

    start_us: int
    root: str

    def contains(self, dump: Snapshot) -> bool:
        """Return whether a file was collected on this node, whichever node it describes."""
        return any(line.path.startswith(self.root) for line in dump.evidence[:1])


_FAILED_DURING_COLLECTION = _LockHolder(
    "unknown", "its task failed during the collection and may have removed the lock"
)


def locked_guests(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `set` state of `lock:<sid>@<node>` for each locked guest, except properly hibernated ones."""
    for guest in configuration.guests.values():
        if not guest.lock:
            continue
        if guest.lock != "suspended":
            yield _lock_interval(view, configuration, guest, _holder(view, guest))
        # A `suspended` lock is normal for a hibernated guest, as long as its saved memory exists.
        elif not _may_have_memory_image(view, configuration, guest):
            yield _lock_interval(view, configuration, guest, _LockHolder("no", "image_gone"))


def incomplete_snapshots(
    view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]
) -> Iterator[Interval]:
    """Yield `guest:<sid>@<node>` incomplete_snapshot for each unfinished snapshot that no task can be working on."""
    for guest in configuration.guests.values():
        if not guest.incomplete_snapshots or (guest.lock and _holder(view, guest).is_held != "no"):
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


def _lock_interval(view: TimelineIndex, configuration: Configuration, guest: Guest, holder: _LockHolder) -> Interval:
    """Return the state of a guest's lock. It starts when the lock became stale, if that time is known.

    A lock is stale if no running task holds it. `holder.why` is a reason code for a stale lock and goes into `reason`.
    If it is unknown whether the lock is held, it is an explanation and goes into `why`.
    """
    home, task = guest.current_node, holder.task
    written = _configuration_written_at(view, guest, home)
    ha = "unknown"
    if configuration.resources is not None:
        ha = "yes" if configuration.is_under_ha(guest.sid) else "no"
    fields = {
        "guest": guest.sid,
        "vmid": guest.vmid,
        "lock": guest.lock,
        "action": guest.lock,
        "held": holder.is_held,
        "reason": holder.why if holder.is_held != "unknown" else "",
        "why": holder.why if holder.is_held == "unknown" else "",
        "task": task.type if task is not None else "",
        "task_node": task.node if task is not None else "",
        "status": task.status if task is not None else "",
        "error": task.stated_error if task is not None and holder.why == "task_ended" else "",
        "cleared_by": _cleared_by(configuration, guest.lock),
        "written": written.utc_words() if written is not None else "",
        "ha": ha,
        "tool": "pct" if guest.is_container else "qm",
    }
    lines = distinct_lines(guest.lines.get("lock"), *(_lines_of_holder(view, task) if task is not None else ()))
    since = _stale_since(view, task, holder.why) if task is not None else None
    return Interval(f"lock:{guest.sid}@{home}", "set", since, None, fields, lines)


def _lines_of_holder(view: TimelineIndex, task: NodeTask) -> tuple[Evidence, ...]:
    """Return the result of a task, and the start of a backup job, whose ID names no guest."""
    starts = lines_of_backup(view, task, "backup.job_start") if task.lacks_result and not task.tid else []
    return (*task.evidence[:1], *first_lines(starts, 1))


def _configuration_written_at(view: TimelineIndex, guest: Guest, node: str) -> Instant | None:
    """Return when config.db last recorded a write to the guest's configuration. The lock was set then or earlier."""
    path = f"nodes/{node}/{guest.type_directory}/{guest.vmid}.conf"
    return max(_writes_by_path(view).get(path, ()), default=None)


@remembered
def _writes_by_path(view: TimelineIndex) -> Mapping[str, list[Instant]]:
    return group_by_key((row["path"], at) for at, _, row in written_files(view))


def _cleared_by(configuration: Configuration, lock: str) -> str:
    """Return what removes a lock automatically: `boot` (or an HA recovery), `recovery` or `nothing`."""
    if lock == "backup":
        return "boot"  # This is the only lock that a boot removes (pve-manager:PVE/API2/Nodes.pm `startall`).
    return "recovery" if lock in configuration.recovery_clears else "nothing"


def _holder(view: TimelineIndex, guest: Guest) -> _LockHolder:
    """Determine from the task lists whether a running task still holds the guest's lock.

    The answer is `yes` if a task that sets this kind of lock may still be running. It is `no` if all such tasks have
    ended and the bundle would show a running one. Otherwise it is `unknown`, with an explanation.
    """
    task_types = SETTERS.get(guest.lock, frozenset())
    if guest.lock in _LOCKS_WITHOUT_TASK or not task_types:
        return _LockHolder("unknown", f"the lock `{guest.lock}` is set by commands that do not create a task")
    home = guest.current_node
    candidates = (task for node in nodes_of_lock(view, guest) for task in _tasks_that_may_lock(view, node, guest))
    setters = [task for task in candidates if _is_about(view, task, guest)]
    holder = _holder_during_collection(view, guest, setters) or _unfinished_holder(view, setters)
    is_held = holder is not None and holder.is_held == "yes"
    if not is_held and _may_be_newer_than_tasks(view, guest, home):
        return _LockHolder("unknown", f"only another node shows the lock, and {home} was collected at a different time")
    return holder or _after_remote_migration(view, guest) or _without_running_task(view, guest, setters)


def _after_remote_migration(view: TimelineIndex, guest: Guest) -> _LockHolder | None:
    """Return the holder if a successful migration left the guest on its source node.

    A migration to another cluster keeps the source copy locked on purpose (qemu-server:src/PVE/QemuMigrate.pm).
    """
    if guest.lock != "migrate":
        return None
    last = find_lock_setter(view, guest)
    if last is None or not last.has_succeeded or last.node != guest.node:
        return None
    if any(log.fields.get("to_other_cluster") for log in task_logs_by_upid(view, last.node).get(last.upid, ())):
        return _LockHolder("yes", MIGRATED_AWAY, last)
    return _LockHolder("unknown", "its last migration succeeded, and one to another cluster leaves this lock", last)


def _without_running_task(view: TimelineIndex, guest: Guest, attempts: Sequence[NodeTask]) -> _LockHolder:
    """Judge a lock for which no running task was found. It is stale only if the bundle would show such a task."""
    home, last = guest.current_node, find_lock_setter(view, guest)
    has_active_list = any(_has_active_list(view, node) for node in nodes_of_lock(view, guest))
    is_logged = any(_is_logged_since(view, home, task) for task in (last, *attempts))
    if not (has_active_list or is_logged or has_outlived_its_task(view, home, guest.vmid, guest.lock)):
        why = f"the list of running tasks (/var/log/pve/tasks/active) of {home} is not in the bundle"
        return _LockHolder("unknown", why)
    return _LockHolder("no", "task_ended" if last is not None else "no_task", last)


def _may_be_newer_than_tasks(view: TimelineIndex, guest: Guest, home: str) -> bool:
    """Return whether only a peer's copy of /etc/pve shows the lock, so that the guest's node need not list its task."""
    collections = _collections(view)
    if home not in collections:
        return False
    copies = _configurations_by_vmid(view).get(guest.vmid, ())
    own = collections[home]
    if own_copies := list(filter(own.contains, copies)):
        return not any(_has_lock(copy, guest.lock) for copy in own_copies)
    later = [collection for collection in collections.values() if collection.start_us > own.start_us]
    locked = (copy for copy in copies if _has_lock(copy, guest.lock))
    return all(any(collection.contains(copy) for collection in later) for copy in locked)


def _has_lock(copy: Snapshot, lock: str) -> bool:
    return any(not row["section"] and (row["key"], row["value"]) == ("lock", lock) for row in copy.rows)


@remembered
def _configurations_by_vmid(view: TimelineIndex) -> Mapping[str, list[Snapshot]]:
    return group_by_key((copy.fields.get("vmid", ""), copy) for copy in view.dumps("guest_config"))


@remembered
def _collections(view: TimelineIndex) -> Mapping[str, _CollectedNode]:
    """Return the latest collection of each node."""
    found = []
    for manifest in view.dumps("collect_manifest"):
        if manifest.at is not None and manifest.evidence:
            root = manifest.evidence[0].path.rpartition("collect/")[0]
            found.append((manifest.node, _CollectedNode(manifest.at.us, root)))
    return dict(sorted(found))


def _holder_during_collection(view: TimelineIndex, guest: Guest, setters: Sequence[NodeTask]) -> _LockHolder | None:
    """Return the holder that a list of the guest's running tasks misses: a clone, or a task that has just ended.

    The configuration is copied before the logs and task lists, so it can have a lock that was released in between.
    """
    home = guest.current_node
    # A clone has the ID of its source, but locks the new guest.
    is_new_guest = guest.lock == ("create" if guest.is_container else "clone")
    if is_new_guest and (clone := _clone_in_progress(view, home, "vzclone" if guest.lock == "create" else "qmclone")):
        return _LockHolder("yes", task=clone)
    for task in setters:
        if _has_ended_during_collection(view, task) and not was_refused(task):
            return _LockHolder("yes", task=task) if task.has_succeeded else _FAILED_DURING_COLLECTION
    return _backup_during_collection(view, home, guest.vmid) if guest.lock == "backup" else None


def _backup_during_collection(view: TimelineIndex, node: str, vmid: str) -> _LockHolder | None:
    """Return the holder if a job for several guests was done with this one only after the collection had begun."""
    for at, event in view.events_with(node, "vmid", vmid, "backup.guest_end", "backup.guest_failed"):
        if at.us >= _start_of_collection_us(view) and not lock_in_error(event.fields.get("reason", "")):
            return _LockHolder("yes") if event.kind == "backup.guest_end" else _FAILED_DURING_COLLECTION
    return None


@remembered
def _clone_in_progress(view: TimelineIndex, node: str, task_type: str) -> NodeTask | None:
    """Return a clone that may have been running when the configuration was copied."""
    for task in tasks_of_node(view, node):
        if task.type != task_type:
            continue
        if _has_ended_during_collection(view, task) or (_is_unfinished(task) and not why_ended(view, task)):
            return task
    return None


def _has_ended_during_collection(view: TimelineIndex, task: NodeTask) -> bool:
    return task.end is not None and task.end.us >= _start_of_collection_us(view)


@remembered
def _start_of_collection_us(view: TimelineIndex) -> int:
    """Return when the latest collection began on its first node, or `FOREVER_US` if no manifest shows that."""
    starts = [manifest.at.us for manifest in view.dumps("collect_manifest") if manifest.at is not None]
    earliest_us = max(starts, default=0) - HOUR
    return min((start for start in starts if start >= earliest_us), default=FOREVER_US)


def _tasks_that_may_lock(view: TimelineIndex, node: str, guest: Guest) -> list[NodeTask]:
    """Return the tasks that set the guest's kind of lock, and either name the guest or are unfinished and name none."""
    tasks = tasks_of_node(view, node)
    positions = _positions_of_setters(view, node, guest.lock)
    return [tasks[position] for position in sorted({*positions.get(guest.vmid, ()), *positions.get("", ())})]


@remembered
def _positions_of_setters(view: TimelineIndex, node: str, lock: str) -> Mapping[str, list[int]]:
    """Return the positions of the tasks that set a kind of lock, by VMID. A finished task without one is left out."""
    return group_by_key(
        (task.tid, position)
        for position, task in enumerate(tasks_of_node(view, node))
        if task.type in SETTERS[lock] and (task.tid or _is_unfinished(task))
    )


def _is_unfinished(task: NodeTask) -> bool:
    return not task.status or task.unfinished


def _unfinished_holder(view: TimelineIndex, setters: Sequence[NodeTask]) -> _LockHolder | None:
    """Return the holder among the tasks without a recorded end, preferring one that may still be running."""
    unfinished = list(filter(_is_unfinished, setters))
    if not unfinished:
        return None
    for task in unfinished:
        if not why_ended(view, task):
            return _LockHolder("yes", task=task)
    return _LockHolder("no", why_ended(view, unfinished[0]), unfinished[0])


@remembered
def _has_active_list(view: TimelineIndex, node: str) -> bool:
    """Return whether any task was read from /var/log/pve/tasks/active, which lists all running tasks."""
    lines = (line for task in tasks_of_node(view, node) for line in task.evidence)
    return any(line.path.rpartition("/")[2].startswith("active") for line in lines)


def _is_logged_since(view: TimelineIndex, node: str, task: NodeTask | None) -> bool:
    """Return whether the node's log is complete from the end of a task onward, so that it would show a later task."""
    end_of_logs = view.last_sign(node)
    if task is None or task.end is None or end_of_logs is None:
        return False
    return task.end.us < end_of_logs.us and view.covered(node, task.end, end_of_logs)


def _stale_since(view: TimelineIndex, task: NodeTask, why: str) -> Instant | None:
    """Return when a task stopped holding its lock: at the next boot, at its end, or when it was killed."""
    if why == "rebooted" and task.start is not None:
        return view.starts_of_boots(task.node).after(task.start.us)
    if why == "task_ended":
        return task.end.meant_as(Meaning.DETECTED) if task.end and task.lacks_result else task.end
    return killed_at(view, task) if why == "killed" else None


def _is_about(view: TimelineIndex, task: NodeTask, guest: Guest) -> bool:
    """Return whether a task may have locked the guest.

    A task that names a guest concerns only that guest. A task without one is a backup of several guests. Such a backup
    counts unless its log lines show that it has finished with this guest. They are searched from the start of the task
    until a much later backup shows that the task is over.
    """
    if task.tid:
        return task.tid == guest.vmid
    first = task.start.us if task.start is not None else 0
    last = when_overtaken(view, task.node, first)
    kinds = ("backup.guest_start", "backup.guest_end", "backup.guest_failed")
    events = sorted(view.events_with(task.node, "vmid", guest.vmid, *kinds), key=lambda dated: dated[0].us)
    steps = [event.kind for at, event in events if first <= at.us <= last]
    return not steps or steps[-1] == "backup.guest_start"
