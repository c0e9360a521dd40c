"""Finds the storages that failed because a task had destroyed their pool, volume group or mount.

These tasks do not look for guests that use the storage (pve-storage:src/PVE/API2/Disks/). Such a task is ordinary work
unless the very next use of the storage fails.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_changes import GuestChangeKind, changes_by_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.tasks import NodeTask, all_tasks, task_logs_by_upid
from pveforensics.history.storage.silenced_polls import SLOW_ROUND_S
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.rulepack.errors import what_error_means
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Storage
from pveforensics.sources.task_types import MOVING_TASKS, REMOVING_TASKS, STARTING_TASKS
from pveforensics.timebase import FOREVER_US, Instant

_IDS_OF_TASKS: Mapping[str, Callable[[Storage], str]] = {
    "dirremove": lambda storage: storage.directory.removeprefix("/mnt/pve/") if storage.type == "dir" else "",
    "lvmremove": lambda storage: storage.options.get("vgname", ""),
    "lvmthinremove": lambda storage: storage.thin_pool.replace("/", "-"),
    "zfsremove": lambda storage: storage.options.get("pool", "").partition("/")[0] if storage.type == "zfspool" else "",
    "cephdestroypool": lambda storage: storage.options.get("pool", "rbd") if storage.type == "rbd" else "",
    "cephdestroyfs": lambda storage: storage.options.get("fs-name", "cephfs") if storage.type == "cephfs" else "",
}
"""The ID that each type of task has if it destroys a storage."""
_ERROR_OF_CLEANUP = LazyPattern(r"error wiping |(?:delete|update) storage failed")
"""The entry in storage.cfg is removed and the disks are wiped only after the storage has been destroyed."""
_ERROR_AFTER_THIN_POOL = LazyPattern(r"volume group '[^']+' still in use|unable to remove volume group")
_INSTALLED_STORAGES = {"pve-data": "local-lvm"}
"""The IDs that the installer gives to the storages on its pools."""
_NAME = LazyPattern(r"[\w./-]+")
_REFUSED_IN_USE = ("lvmremove", "lvmthinremove", "zfsremove")
"""LVM and ZFS do not destroy a volume that is open."""


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `storage:<id>@<n>` destroyed, until what failed without the storage works again. It cites those failures."""
    attempts = (task for task in all_tasks(view) if task.type in _IDS_OF_TASKS and task.tid)
    for removal in (task for task in attempts if _has_destroyed(view, task)):
        for storage in _storages_of(view, removal):
            # Without guests, errors that have ended only show the order in which somebody retired the storage.
            is_used = bool(_affected_guests(view, removal, storage))
            errors = [error for error in _first_errors(intervals, removal, storage) if is_used or error.end is None]
            starts = _failed_starts(view, intervals, removal, storage)
            if errors or starts:
                erased = _erased_guests(view, intervals, removal, storage)
                yield _as_destroyed(view, removal, storage, errors, starts, erased)


def _has_destroyed(view: TimelineIndex, removal: NodeTask) -> bool:
    """Return whether a task got as far as to destroy its storage. It also fails if only the cleanup after that does."""
    if removal.has_succeeded or _ERROR_OF_CLEANUP.search(removal.status):
        return True
    if removal.type != "lvmthinremove":
        return False
    is_logged = any(removal.tid.endswith(f"-{volume}") for volume in _removed_volumes(view, removal))
    return is_logged or _ERROR_AFTER_THIN_POOL.search(removal.status) is not None


def find_failed_cleanups(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `failed_part` for the failed removals that had destroyed their storage all the same."""
    failures = (task for task in all_tasks(view) if task.type in _IDS_OF_TASKS and not task.has_succeeded)
    upids = {f"UPID:{task.upid}:{task.user}:" for task in failures if _has_destroyed(view, task)}
    for position, task in enumerate(intervals):
        if task.qualified_state == "task.failed" and task.fields["upid"] in upids:
            yield position, {"failed_part": "cleanup"}


def _removed_volumes(view: TimelineIndex, removal: NodeTask) -> set[str]:
    logs = task_logs_by_upid(view, removal.node).get(removal.upid, ())
    return {volume for log in logs for volume in log.fields.get("removed_volumes", "").split()}


def _storages_of(view: TimelineIndex, removal: NodeTask) -> list[Storage]:
    """Return the storages that a task destroyed. It can also have deleted their entries."""
    setup = setup_of(view)
    configured = setup.storages_on(removal.node, removal.start)
    if own := [storage for storage in configured if _IDS_OF_TASKS[removal.type](storage) == removal.tid]:
        return own
    names = {*_usual_ids(removal), *_storages_of_removed_disks(view, removal)}
    return [Storage(name, "") for name in sorted(names.difference(storage.id for storage in configured))]


def _usual_ids(removal: NodeTask) -> Iterator[str]:
    """Yield the IDs that the web interface or the installer gives to the storage on what a task destroyed."""
    yield removal.tid
    if removal.type != "lvmthinremove":
        return
    if removal.tid in _INSTALLED_STORAGES:
        yield _INSTALLED_STORAGES[removal.tid]
    elif name := _name_of_thin_pool(removal.tid).partition("/")[2]:
        yield name


def _name_of_thin_pool(tid: str) -> str:
    """Return `pve/data` for `pve-data`, or the ID as it is if either name may have the hyphen."""
    # The web interface gives a thin pool and its volume group the same name.
    half = tid[: len(tid) // 2]
    if tid == f"{half}-{half}":
        return f"{half}/{half}"
    return tid.replace("-", "/") if tid.count("-") == 1 else tid


def _storages_of_removed_disks(view: TimelineIndex, removal: NodeTask) -> set[str]:
    """Return the storages of the guest disks that the log of a task lists. Two disks can have the same name."""
    setup = setup_of(view)
    defined = setup.storages(removal.start).value
    volumes = _removed_volumes(view, removal)
    if not defined or not volumes:
        return set()
    disks = (disk for guest in setup.guest_ids for disk in setup.disks(guest, removal.start).or_else(()))
    by_name = group_by_key((disk.volume, disk.storage) for disk in disks if disk.volume in volumes)
    return {storages[0] for storages in by_name.values() if len(storages) == 1}.difference(defined)


def _first_errors(intervals: Sequence[Interval], removal: NodeTask, storage: Storage) -> list[Interval]:
    """Return the outages of a storage that began with a task."""
    if removal.start is None or removal.end is None:
        return []
    offline = (state for state in intervals if state.state == "offline" and _is_within_reach(state, removal, storage))
    own = (state for state in offline if storage.id in state.fields.get("ids", "").split())
    noticed = removal.end.plus(SLOW_ROUND_S)
    return [state for state in own if state.start and removal.start.us <= state.start.us <= noticed.us]


def _failed_starts(
    view: TimelineIndex, intervals: Sequence[Interval], removal: NodeTask, storage: Storage
) -> list[Interval]:
    """Return the starts that missed a storage after its removal, and before any guest had started from it again."""
    since_us = removal.start.us if removal.start else FOREVER_US
    users = _users_of(view, removal, storage)
    uses = filter(None, (_next_start(view, guest, since_us) for guest in users))
    until_us = min((used.us for used in uses), default=FOREVER_US)
    failed = (task for task in intervals if task.state == "failed" and task.fields.get("how") == "start")
    starts = (task for task in failed if task.start and since_us <= task.start.us < until_us)
    of_users = (task for task in starts if task.fields["guest"] in users)
    return [task for task in of_users if _is_within_reach(task, removal, storage) and _misses(task, storage)]


def _misses(start: Interval, storage: Storage) -> bool:
    """Return whether the error of a start says that a storage or its underlying device is missing."""
    reason = start.fields["reason"]
    names = {storage.id, storage.thin_pool, storage.options.get("vgname"), storage.options.get("pool")}
    return what_error_means(reason) in ("missing", "unavailable") and not names.isdisjoint(_NAME.findall(reason))


def _is_within_reach(failure: Interval, removal: NodeTask, storage: Storage) -> bool:
    return storage.shared or failure.node == removal.node


def _users_of(view: TimelineIndex, removal: NodeTask, storage: Storage) -> list[str]:
    """Return the guests with a disk on a storage. Each node has its own pool for a local one."""
    guests = setup_of(view).guests_on([storage.id], removal.start).values()
    return [guest.sid for guest in guests if storage.shared or guest.node == removal.node]


def _affected_guests(view: TimelineIndex, removal: NodeTask, storage: Storage) -> list[str]:
    """Return the guests that a removal deprived of a disk. Their configurations can be newer than a rebuilt pool."""
    users = _users_of(view, removal, storage)
    if removal.start is None or removal.type == "dirremove":
        return users
    if removal.type in _REFUSED_IN_USE:
        users = [guest for guest in users if not _was_running(view, guest, removal.node, removal.start)]
    return [guest for guest in users if not _was_spared(view, guest, removal.start)]


def _erased_guests(
    view: TimelineIndex, intervals: Sequence[Interval], removal: NodeTask, storage: Storage
) -> list[str]:
    """Return the guests that have lost data."""
    if removal.type == "dirremove":
        return []  # A directory keeps its files unless its disk is wiped too, which the task does not record.
    affected = _affected_guests(view, removal, storage)
    return [guest for guest in affected if not _has_complete_replica(view, intervals, guest, removal, storage)]


def _has_complete_replica(
    view: TimelineIndex, intervals: Sequence[Interval], guest: str, removal: NodeTask, storage: Storage
) -> bool:
    """Return whether the disks of a guest on a storage were replicated after it had stopped for the last time."""
    removed = removal.start
    setup = setup_of(view)
    if removed is None or removal.type != "zfsremove" or _has_excluded_disk(view, guest, storage, removed):
        return False
    runs = [run for job in setup.replication(guest, removed).value or () for run in setup.successful_runs(job.id)]
    downtimes = (down for down in intervals if down.state == "down" and down.guest == guest)
    return any(_spans(down, run, removed) for down in downtimes for run in runs)


def _has_excluded_disk(view: TimelineIndex, guest: str, storage: Storage, at: Instant) -> bool:
    disks = setup_of(view).disks(guest, at).value or ()
    return any(disk.storage == storage.id and not disk.replicated for disk in disks)


def _spans(down: Interval, run: Instant, removed: Instant) -> bool:
    """Return whether a guest was down from before a replication run until after the later removal."""
    return down.start is not None and down.start < run < removed and (down.end is None or down.end > removed)


def _was_running(view: TimelineIndex, guest: str, node: str, at: Instant) -> bool:
    """Return whether a complete log has the start of a guest, and no other change of it until a time in that boot."""
    changes = (change for change in changes_by_guest(view).get(guest, ()) if change.what is not GuestChangeKind.ORDER)
    last = max((change for change in changes if change.at <= at), key=lambda change: change.at.us, default=None)
    if last is None or last.what is not GuestChangeKind.STARTED or last.node != node:
        return False
    return view.covered(node, last.at, at) and not view.starts_of_boots(node).any_between(last.at.us, at.us)


def _was_spared(view: TimelineIndex, guest: str, removed: Instant) -> bool:
    """Return whether a guest had been deleted before a pool, or the next task that needed its disks found them."""
    earlier = [task for task in requests_between(view, guest, 0, removed.us) if task.has_succeeded]
    if earlier and earlier[-1].type in REMOVING_TASKS:
        return True
    for task in requests_between(view, guest, removed.us, FOREVER_US):
        if task.definition.purpose == "restore":
            return False
        if task.type in STARTING_TASKS | MOVING_TASKS:
            return task.has_succeeded
    return False


def _next_start(view: TimelineIndex, guest: str, since_us: int) -> Instant | None:
    return next(
        (task.end for task in requests_between(view, guest, since_us, FOREVER_US) if task.has_started_guest), None
    )


def _as_destroyed(
    view: TimelineIndex,
    removal: NodeTask,
    storage: Storage,
    errors: Sequence[Interval],
    starts: Sequence[Interval],
    erased: Sequence[str],
) -> Interval:
    ends = [error.end for error in errors]
    ends += (_next_start(view, start.fields["guest"], start.start.us) for start in starts if start.start)
    end = max(filter(None, ends)) if all(ends) else None
    users = " ".join(_affected_guests(view, removal, storage))
    thin_pool = storage.thin_pool or _name_of_thin_pool(removal.tid)
    fields = {
        "storage": storage.id,
        "type": removal.type,
        "name": thin_pool if removal.type == "lvmthinremove" else removal.tid,
        "actor": removal.user,
        "guests": users,
        "erased_guests": " ".join(erased),
        "closed_by": ClosedBy.BACK if end else "",
    }
    lines = distinct_lines(
        *removal.evidence[:1], *(line for state in (*errors, *starts) for line in state.evidence[:1])
    )
    return Interval(f"storage:{storage.id}@{removal.node}", "destroyed", removal.start, end, fields, lines)


def mark_explained_needs(tracked: Sequence[Interval], states: Sequence[Interval]) -> list[Interval]:
    """Return the states with the needs for destroyed storages and left disks as reported. They would hide the cause."""
    losses = (loss for loss in tracked if loss.qualified_state == "storage.destroyed" and loss.end is None)
    destroyed = {(loss.node, loss.fields["storage"]) for loss in losses}
    starts = (task for task in tracked if task.qualified_state == "task.failed" and task.fields.get("left_storage"))
    stranded = {(start.node, start.fields["guest"], start.fields["left_storage"]) for start in starts}

    def is_explained(need: Interval) -> bool:
        if need.state != "unmet":
            return False
        storage = need.fields.get("storage")
        is_left = need.fields["thing"] == "volume" and (need.node, need.fields.get("guest"), storage) in stranded
        return is_left or (need.node, storage) in destroyed

    return [replace(need, fields={**need.fields, "reported": "yes"}) if is_explained(need) else need for need in states]
