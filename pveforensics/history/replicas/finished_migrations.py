"""Finds the migrations that succeeded. Unlike an HA recovery, they copy the current disks to the new node."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from pveforensics.history.trackers.guest.guest_changes import GuestChange, GuestChangeKind, changes_by_guest
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.timebase import Instant

_MOVING_STATES = ("migrate", "relocate")


class _Migration(NamedTuple):
    """A successful migration. Only the HA manager names its `target`."""

    start: Instant
    end: Instant
    source: str
    target: str = ""


def has_left_by_migration(view: TimelineIndex, sid: str, node: str, stopped: Instant, restarted: Instant) -> bool:
    """Return whether a guest was migrated from the node while it was down, and HA did not also recover it."""
    if _recoveries(view, sid).any_between(stopped.us, restarted.us):
        return False
    # A restart migration starts the container on the target before its task ends.
    first = _migrations(view, sid).first_from(stopped.us)
    return first is not None and first.source == node and first.start.us <= restarted.us


@remembered
def last_arrivals(view: TimelineIndex, sid: str) -> dict[str, Instant]:
    """Return when HA last migrated a guest to each node."""
    return {migration.target: migration.end for migration in _logged_by_manager(changes_by_guest(view).get(sid, ()))}


@remembered
def _recoveries(view: TimelineIndex, sid: str) -> SortedTimes:
    changes = changes_by_guest(view).get(sid, ())
    return SortedTimes.build(change.at for change in changes if change.what is GuestChangeKind.RECOVERED)


@remembered
def _migrations(view: TimelineIndex, sid: str) -> TimeSequence[_Migration]:
    changes = changes_by_guest(view).get(sid, ())
    migrations = sorted((*_logged_by_tasks(changes), *_logged_by_manager(changes)), key=lambda move: move.end.us)
    return TimeSequence(migrations, lambda move: move.end)


def _logged_by_tasks(changes: Iterable[GuestChange]) -> Iterator[_Migration]:
    requested: dict[str, Instant] = {}
    for change in changes:
        if change.what is GuestChangeKind.ORDER and change.to == "move":
            requested[change.node] = change.at
        elif change.what is GuestChangeKind.MOVED:
            yield _Migration(requested.pop(change.node, change.at), change.at, change.node)


def _logged_by_manager(changes: Iterable[GuestChange]) -> Iterator[_Migration]:
    """Yield the migrations after which the HA service was on another node. A failed one leaves it on the source."""
    departure = None
    for change in changes:
        if change.what is GuestChangeKind.PLACED:
            departure = None  # The configuration was moved by other means.
        elif change.what is GuestChangeKind.STATE:
            if departure and change.was in _MOVING_STATES and change.node not in ("", departure.node):
                yield _Migration(departure.at, change.at, departure.node, change.node)
            departure = change if change.to in _MOVING_STATES and change.node else None
