"""Finds the reboots of containers that failed after the stop. One task does both, so its type does not show that."""

from collections.abc import Iterator, Sequence

from pveforensics.index.by_node import sort_times_by_name
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.timebase import SECOND

_LOGGED_LATE_US = 2 * SECOND
"""If the start is refused at once, the task ends before systemd logs the stop of the container."""


def find_failed_restarts(_: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `how: start`, with the interval's position, for each failed reboot in which its container stopped."""
    downtimes = (down for down in intervals if down.state == "down" and down.subject.startswith("guest:ct:"))
    stops = sort_times_by_name((down.subject, down.start) for down in downtimes if down.start)
    for position, task in enumerate(intervals):
        if task.state != "failed" or task.fields.get("type") != "vzreboot" or task.start is None or task.end is None:
            continue
        own = stops.get(f"guest:{task.fields['guest']}")
        if own is not None and own.any_between(task.start.us, task.end.us + _LOGGED_LATE_US):
            yield position, {"how": "start"}
