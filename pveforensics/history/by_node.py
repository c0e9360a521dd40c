"""How trackers go through nodes and their events: one after the other, neighbours in groups, and what several of them ask for found once."""

from collections.abc import Callable, Collection, Iterable, Iterator
from functools import wraps
from typing import Concatenate, ParamSpec, TypeVar

from pveforensics.grouping import group_by_key
from pveforensics.history.sorted_times import SortedTimes
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import Instant

Item = TypeVar("Item")
Answer = TypeVar("Answer")
Asked = ParamSpec("Asked")


def for_every_node(
    find: Callable[[TimelineIndex, str], Iterable[Interval]],
) -> Callable[[TimelineIndex], tuple[Interval, ...]]:
    """Makes a tracker of a function that looks at one node."""

    @wraps(find)
    def track(view: TimelineIndex) -> tuple[Interval, ...]:
        return tuple(interval for node in view.nodes for interval in find(view, node))

    return track


def remembered(
    make: Callable[Concatenate[TimelineIndex, Asked], Answer],
) -> Callable[Concatenate[TimelineIndex, Asked], Answer]:
    """Lets the view remember what a function makes of it, as several trackers ask for the same."""

    def find(view: TimelineIndex, /, *args: Asked.args, **named: Asked.kwargs) -> Answer:
        return view.remember((make, args, tuple(named.items())), lambda: make(view, *args, **named))

    return wraps(make)(find)


def group_neighbours(items: Iterable[Item], belongs: Callable[[list[Item], Item], bool]) -> Iterator[list[Item]]:
    """Items in order as groups; each goes on as long as the next item belongs to it."""
    group: list[Item] = []
    for item in items:
        if group and not belongs(group, item):
            yield group
            group = []
        group.append(item)
    if group:
        yield group


def first_lines(events: Iterable[Event | Interval], most: int) -> tuple[Evidence, ...]:
    """The first line of each event or interval, each once, a few of them."""
    return tuple(dict.fromkeys(line for event in events for line in event.evidence[:1]))[:most]


def last_end(ends: Collection[Instant | None]) -> Instant | None:
    """The last of some ends; None if one of them is not known."""
    known = [end for end in ends if end is not None]
    return max(known) if known and len(known) == len(ends) else None


def first_field(event: Event, *names: str) -> str:
    """The first of these fields that the event has; empty if it has none: a signature of several forms names each form's field anew."""
    return next((value for name in names if (value := event.fields.get(name))), "")


def sort_times_by_name(moments: Iterable[tuple[str, Instant]]) -> dict[str, SortedTimes]:
    """The moments of each node, card or program, to ask for those between two times."""
    return {name: SortedTimes.build(times) for name, times in group_by_key(moments).items()}
