"""Finds the guests that ran twice and whose first process is older than the logs, so that only its end shows it."""

from collections.abc import Mapping
from typing import NamedTuple

from pveforensics.history.guests.guest_changes import (
    GuestChange,
    GuestChangeKind,
    changes_by_guest,
    find_second_instances,
)
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex


class FirstInstance(NamedTuple):
    """A sighting of a guest on its first node, just before the start of the instance that outlived it."""

    sighting: GuestChange
    second_node: str


@remembered
def unlogged_first_instances(view: TimelineIndex) -> Mapping[str, FirstInstance]:
    """Return the instance of each guest whose first logged change is already its start on a second node."""
    instances = {}
    for twice in find_second_instances(view):
        changes = changes_by_guest(view).get(twice.guest, ())
        if twice.start is None or twice.end is None or not changes:
            continue
        until_start = {(change.what, change.node) for change in changes if change.at <= twice.start}
        if until_start == {(GuestChangeKind.STARTED, twice.node)}:
            before = changes[0].at.plus(-1)
            lines = twice.evidence[-1:]
            sighting = GuestChange(before, twice.guest, GuestChangeKind.SEEN, twice.fields["other"], evidence=lines)
            instances[twice.guest] = FirstInstance(sighting, twice.node)
    return instances
