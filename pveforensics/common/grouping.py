"""Groups items by a key, and picks the only one of a group."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from itertools import islice
from typing import TypeVar

Key = TypeVar("Key")
Item = TypeVar("Item")


def group_by_key(pairs: Iterable[tuple[Key, Item]]) -> defaultdict[Key, list[Item]]:
    """Return the items of each key in their order. Looking up a missing key gives an empty list."""
    groups: defaultdict[Key, list[Item]] = defaultdict(list)
    for key, item in pairs:
        groups[key].append(item)
    return groups


def in_batches(items: Iterable[Item], size: int) -> Iterator[list[Item]]:
    """Yield lists of `size` items, of which the last may be shorter. Python 3.11 has no `itertools.batched`."""
    remaining = iter(items)
    while batch := list(islice(remaining, size)):
        yield batch


def only_name(names: Collection[str]) -> str:
    """Return the name if there is exactly one, and otherwise an empty string."""
    return next(iter(names)) if len(names) == 1 else ""
