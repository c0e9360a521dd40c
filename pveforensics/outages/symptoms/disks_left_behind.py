"""Finds the failed starts whose disk stayed on another node, or was then taken out of the guest."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.moves import MIGRATION_TASKS, MoveKind, moves_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dated import setup_of
from pveforensics.setup.earlier.guests import DISK_MOVES, RESTORES, tasks_since
from pveforensics.setup.parts import ALWAYS_SHARED, Disk
from pveforensics.timebase import Instant


def find_disks_left_behind(
    view: TimelineIndex, _: Configuration, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `lacks`, `left_on`, `left_storage` and `left_why` for each such start, with the index of its interval.

    A migration moves local disks, so a missing one may also have been deleted. It counts as left behind only if its
    storage is marked as shared, which the migration then skips, or if the guest later started on its former node.
    """
    starts = {index: task for index, task in enumerate(intervals) if task.fields.get("lacks") == "disk"}
    if not starts:
        return
    downtimes = group_by_key((state.guest, state) for state in intervals if state.qualified_state == "guest.down")
    for index, task in starts.items():
        if task.end is None:
            continue
        down = _downtime_since_migration(view, downtimes[task.fields["guest"]], task.node, task.end)
        storages = setup_of(view).storages(task.end).value or {}
        storage = storages.get(task.fields["volume"].partition(":")[0])
        if down is None or storage is None or storage.type in ALWAYS_SHARED:
            continue
        source = down.fields["node_before"]
        if storage.shared or down.fields.get("node_after") == source:
            why = "marked_shared" if storage.shared else "local"
            yield index, {"lacks": "left_disk", "left_on": source, "left_storage": storage.id, "left_why": why}


def _downtime_since_migration(
    view: TimelineIndex, downtimes: Sequence[Interval], node: str, at: Instant
) -> Interval | None:
    """Return the downtime of a guest at a time, if it has not run since it was migrated to a node."""
    for down in downtimes:
        source = down.fields["node_before"]
        if down.start is None or not down.start <= at <= (down.end or at) or source in ("", node):
            continue
        # The task of an offline migration does not name its target.
        migrations = moves_of(view, down.guest).between(MoveKind.MIGRATION, down.start.us, at.us)
        if any(move.source == source and move.target in ("", node) for move in migrations):
            return down
    return None


def find_dropped_disks(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `dropped` for each failed start whose guest no longer uses the disk that it lacked.

    `detached_as` is the key under which the configuration still lists that disk as unused.
    """
    for index, task in enumerate(intervals):
        if task.qualified_state != "task.failed" or task.fields["how"] != "start":
            continue
        guest = configuration.guests.get(task.fields["guest"])
        is_named = task.fields.get("lacks") == "storage" or (task.fields.get("lacks") and task.fields["named_volume"])
        if guest is None or not is_named or setup_of(view).guest(guest.sid, task.start).is_shown:
            continue
        disks = [disk for disk in guest.disks if _is_lacked(configuration, disk, task.fields)]
        if any(disk.kind != "unused" for disk in disks) or _may_be_renamed(view, guest.vmid, task):
            continue
        yield index, {"dropped": "yes"}
        if disks:
            yield index, {"detached_as": disks[0].key}


def _is_lacked(configuration: Configuration, disk: Disk, failure: Mapping[str, str]) -> bool:
    """Return whether the error of a start can mean a disk. Disks on different storages can have the same name."""
    if failure["lacks"] == "storage":
        return disk.storage == failure["lacked_name"]
    if failure["named_volume"] not in (part.partition(".")[0] for part in disk.volume.split("/")):
        return False
    storage_id, has_storage, _ = failure["volume"].partition(":")
    if has_storage:
        return disk.storage == storage_id
    storage = configuration.storage(disk.storage)
    pool = storage and (storage.options.get("pool") or storage.options.get("vgname"))
    return not (pool and failure["volume"]) or failure["volume"].startswith(f"{pool}/")


def _may_be_renamed(view: TimelineIndex, vmid: str, start: Interval) -> bool:
    """Return whether a later task can have given the guest the data of the missing disk under another name."""
    migrations = tasks_since(view, vmid, start.start, *MIGRATION_TASKS)
    # A migration from the node that lacked the disk cannot take it along.
    has_taken_disk = bool(migrations) and migrations[0].node != start.node
    return has_taken_disk or bool(tasks_since(view, vmid, start.start, *DISK_MOVES, *RESTORES))
