"""Helpers for trackers: iterating over nodes, grouping consecutive events and caching shared results."""

from collections.abc import Callable, Collection, Iterable, Iterator
from functools import wraps
from typing import Concatenate, ParamSpec, TypeVar

from pveforensics.common.grouping import group_by_key
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import Instant

Item = TypeVar("Item")
Answer = TypeVar("Answer")
Asked = ParamSpec("Asked")


def for_every_node(
    find: Callable[[TimelineIndex, str], Iterable[Interval]],
) -> Callable[[TimelineIndex], tuple[Interval, ...]]:
    """Turn a function that examines one node into a tracker for all nodes."""

    @wraps(find)
    def track(view: TimelineIndex) -> tuple[Interval, ...]:
        return tuple(interval for node in view.nodes for interval in find(view, node))

    return track


def remembered(
    make: Callable[Concatenate[TimelineIndex, Asked], Answer],
) -> Callable[Concatenate[TimelineIndex, Asked], Answer]:
    """Cache a function's results in the timeline index, because several trackers need them."""

    def find(view: TimelineIndex, /, *args: Asked.args, **named: Asked.kwargs) -> Answer:
        return view.remember((make, args, tuple(named.items())), lambda: make(view, *args, **named))

    return wraps(make)(find)


def group_neighbours(items: Iterable[Item], belongs: Callable[[list[Item], Item], bool]) -> Iterator[list[Item]]:
    """Yield groups of consecutive items. A group grows as long as `belongs(group, next_item)` is true."""
    group: list[Item] = []
    for item in items:
        if group and not belongs(group, item):
            yield group
            group = []
        group.append(item)
    if group:
        yield group


def first_lines(events: Iterable[Event | Interval], most: int) -> tuple[Evidence, ...]:
    """Return the first line of each event or interval, without duplicates and limited to `most` lines."""
    return tuple(dict.fromkeys(line for event in events for line in event.evidence[:1]))[:most]


def last_end(ends: Collection[Instant | None]) -> Instant | None:
    """Return the latest end, or None if there is none or any of them is unknown."""
    known = [end for end in ends if end is not None]
    return max(known) if known and len(known) == len(ends) else None


def first_field(event: Event, *names: str) -> str:
    """Return the first non-empty value among these fields, or an empty string.

    A signature that matches several message formats uses a different field name for each format.
    """
    return next((value for name in names if (value := event.fields.get(name))), "")


def sort_times_by_name(moments: Iterable[tuple[str, Instant]]) -> dict[str, SortedTimes]:
    """Group times by name, such as that of a node, NIC or program, for range queries."""
    return {name: SortedTimes.build(times) for name, times in group_by_key(moments).items()}


def boot_end_after(view: TimelineIndex, node: str, since: Instant | None) -> Instant | None:
    """Return the end of the boot that contains a time, or None if that boot is not known to have ended."""
    boot = view.boot_at(node, since) if since is not None else None
    if boot is None or not boot.has_ended:
        return None
    return boot.end or boot.next_start
