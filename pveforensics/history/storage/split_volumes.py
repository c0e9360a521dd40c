"""Follows the split-brain of each DRBD volume. One network fault can split several, and each is resolved by itself."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.episodes import NodeEpisodes
from pveforensics.index.by_node import for_every_node, group_neighbours
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval, join_names
from pveforensics.timebase import FOREVER_US, HOUR

_STATE = "split_volumes"


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `node:<n>` split_volumes for the split-brains of each hour. It is over only when all of them are resolved."""
    splits = sorted(_splits(view, node), key=_start_us)
    return map(_join, group_neighbours(splits, lambda group, split: _start_us(split) - _start_us(group[0]) <= HOUR))


def _splits(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the split-brains of single volumes. Their repair can also go unreported, as when a replica is recreated."""
    episodes = NodeEpisodes(view, node, FOREVER_US, outlives_boot=True)
    for event in view.events_of(node, "storage.copies_apart", "storage.copies_rejoined"):
        volume = (event.fields["disk"], event.fields.get("volume", ""))
        if event.kind == "storage.copies_apart":
            episodes.add(event.at, event, f"node:{node}", _STATE, {"disk": event.fields["disk"]}, *volume)
        else:
            episodes.recover((f"node:{node}", _STATE, *volume), event)
    unresolved = (split.as_interval(split.last, ClosedBy.LAST_MESSAGE) for split in episodes.going_on.values())
    return [*episodes.over, *unresolved]


def _join(splits: Sequence[Interval]) -> Interval:
    """Return one state that names the volumes which are still split, or else all of them."""
    unresolved = [split for split in splits if split.fields["closed_by"] != ClosedBy.BACK]
    named = unresolved or splits
    first, *others = dict.fromkeys(split.fields["disk"] for split in named)
    end = max(filter(None, (split.end for split in named)), default=None)
    fields = {"disk": first, "others": join_names(others), "closed_by": named[0].fields["closed_by"]}
    lines = distinct_lines(*(line for split in (*named, *splits) for line in split.evidence))
    return replace(named[0], end=end, fields=fields, evidence=lines)


def _start_us(split: Interval) -> int:
    return split.start.us if split.start else FOREVER_US
