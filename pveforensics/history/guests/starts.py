"""When each guest started, and which reboots of containers failed to start them again."""

import itertools
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import name_guest
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.index.by_node import sort_times_by_name
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.versions.baselines import baseline_versions
from pveforensics.setup.versions.running_state import RUNNING_GUESTS
from pveforensics.timebase import SECOND

_LOGGED_LATE_US = 2 * SECOND
"""If the start is refused at once, the task ends before systemd logs the stop of the container."""


def find_guest_starts_us(view: TimelineIndex) -> Mapping[str, Sequence[int]]:
    """Return when each guest started. Baselines reach further back than logs, but give only the earliest time."""
    tasks = (task for node in view.nodes for task in tasks_of_node(view, node) if task.type in ("qmstart", "vzstart"))
    starts = [
        (name_guest(view, task.tid, task.type), task.start.us) for task in tasks if task.start and task.has_succeeded
    ]
    listings = (version for file, version in baseline_versions(view) if file.path == RUNNING_GUESTS)
    for before, after in itertools.pairwise(listings):
        started = after.settings.keys() - before.settings.keys()
        starts += ((subject.removeprefix("guest:"), before.until.us) for subject, _ in started if before.until)
    return dict(group_by_key(sorted(starts)))


def find_failed_restarts(_: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `how: start`, with the interval's position, for each failed reboot in which its container stopped.

    One task does both the stop and the start, so its type does not show which of them failed.
    """
    downtimes = (down for down in intervals if down.state == "down" and down.subject.startswith("guest:ct:"))
    stops = sort_times_by_name((down.subject, down.start) for down in downtimes if down.start)
    for position, task in enumerate(intervals):
        if task.state != "failed" or task.fields.get("type") != "vzreboot" or task.start is None or task.end is None:
            continue
        own = stops.get(f"guest:{task.fields['guest']}")
        if own is not None and own.any_between(task.start.us, task.end.us + _LOGGED_LATE_US):
            yield position, {"how": "start"}
