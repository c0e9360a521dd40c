"""Finds the failed starts whose disk stayed on the node from which the guest was migrated."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.moves import MoveKind, moves_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import ALWAYS_SHARED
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
