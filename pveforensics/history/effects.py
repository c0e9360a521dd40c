"""Completes the states that the trackers found with their effects, according to the setup of their time."""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from pveforensics.history.guests import bridges, exclusions, lock_holders
from pveforensics.history.guests.data_ages import find_data_ages
from pveforensics.history.guests.starts import find_failed_restarts
from pveforensics.history.jobs import aborted_runs
from pveforensics.history.storage.storage_uses import find_ceph_users, find_uses
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.tracker_runs import attempt
from pveforensics.model import Interval

_TRACKERS = (
    exclusions.track_refused_moves,
    exclusions.track_maintenance,
    aborted_runs.track,
    bridges.track_lost_uplinks,
    exclusions.track,
    lock_holders.track,
)
_FIELD_FINDERS = (
    find_failed_restarts,
    find_data_ages,
    find_uses,
    find_ceph_users,
    aborted_runs.find_guests_of_failed_jobs,
)
"""Each yields the positions of intervals with further fields for them."""


def with_effects(view: TimelineIndex, tracked: Sequence[Interval], notes: list[str]) -> list[Interval]:
    """Return the tracked intervals in their order and with more fields, followed by those that they imply."""
    intervals = list(tracked)
    for find in _FIELD_FINDERS:
        added: Iterable[tuple[int, dict[str, str]]] = attempt(notes, (), find, view, tracked)
        for position, fields in added:
            intervals[position] = replace(intervals[position], fields={**intervals[position].fields, **fields})
    for tracker in _TRACKERS:
        intervals += attempt(notes, (), tracker, view, tracked)
    return intervals
