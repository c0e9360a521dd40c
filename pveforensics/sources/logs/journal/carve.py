"""Finds the objects in a journal file by their shape.

No chain, hash table or counter in the file is followed, so damage affects only the damaged objects.

The code selects with numpy's `take` and `compress`, which cost a third as much as indexing by an array or a mask.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

import numpy as np

from pveforensics.sources.logs.byte_words import EightBytes
from pveforensics.sources.logs.scan.log_page import Indexes

_TYPE_DATA, _TYPE_ENTRY = 1, 3
_PAGE = 1 << 15
_LARGEST_ENTRY = 1 << 20
_ENTRY_HEAD = 64
_EARLIEST, _LATEST = 978_307_200_000_000, 4_985_971_200_000_000
_BLOCK = 1 << 17
_BATCH = 1 << 12
_LITTLE = np.dtype("<u8")
_LITTLE_HALF = np.dtype("<u4")


class JournalLayout(NamedTuple):
    """The regular or the compact layout, with the sizes in bytes of a DATA object's header and of an entry's item."""

    compact: bool
    head: int
    item: int


REGULAR, COMPACT = JournalLayout(False, 64, 16), JournalLayout(True, 72, 4)


class JournalObjects(NamedTuple):
    """The apparent objects in a file.

    Positions are in 8-byte words. DATA objects come with their flags, and entries with their sizes in bytes.
    """

    layout: JournalLayout
    cells: EightBytes
    data: Indexes
    data_flags: Indexes
    entry: Indexes
    entry_size: Indexes


def as_words(buffer: Any) -> EightBytes:
    """Return the file as 8-byte words, without an incomplete last word."""
    return np.frombuffer(buffer, _LITTLE, len(buffer) // 8)


def objects(cells: EightBytes, layout: JournalLayout) -> JournalObjects:
    """Return everything in the file that has the shape of a DATA object or of an entry."""
    data: list[tuple[Indexes, Indexes]] = []
    entries: list[tuple[Indexes, Indexes]] = []
    for places in _candidates(cells):
        kinds, sizes = cells[places], cells[places + 1].astype(np.int64)
        is_entry = kinds == _TYPE_ENTRY
        entries.append(_entries(cells, places.compress(is_entry), sizes.compress(is_entry), layout))
        is_data = ~is_entry
        data.append(_data(cells, places.compress(is_data), kinds.compress(is_data), sizes.compress(is_data), layout))
    entry, entry_size = (_concatenate(list(column)) for column in zip(*entries, strict=True))
    ends_before_next = np.ones(len(entry), np.bool_)
    # A size that reaches into the next entry is damaged.
    ends_before_next[:-1] = entry[:-1] + (entry_size[:-1] + 7) // 8 <= entry[1:]
    offsets, flags = (_concatenate(list(column)) for column in zip(*data, strict=True))
    return JournalObjects(layout, cells, offsets, flags, entry[ends_before_next], entry_size[ends_before_next])


def _candidates(cells: EightBytes) -> Iterator[Indexes]:
    """Yield batches of possible object positions: type 1 or 3, ignoring flags, followed by a plausible size."""
    found, count = [], 0
    largest = np.uint64(len(cells) * 8 - _ENTRY_HEAD)
    for begin in range(0, len(cells) - 1, _PAGE):
        part = cells[begin : begin + _PAGE + 1]
        # The mask clears the three compression flags and the bit in which type 3 (entry) differs from type 1 (DATA).
        is_candidate = (part[:-1] & np.uint64(0xFFFF_FFFF_FFFF_F8FD)) == _TYPE_DATA
        is_candidate &= (
            part[1:] - np.uint64(_ENTRY_HEAD) <= largest
        )  # A size that is too small wraps around and fails too.
        found.append(np.flatnonzero(is_candidate) + begin)
        count += len(found[-1])
        if count >= _BATCH:
            yield np.concatenate(found)
            found, count = [], 0
    yield _concatenate(found)


def _concatenate(parts: list[Indexes]) -> Indexes:
    return np.concatenate(parts) if parts else np.empty(0, np.int64)


def _data(
    cells: EightBytes, places: Indexes, kinds: EightBytes, sizes: Indexes, layout: JournalLayout
) -> tuple[Indexes, Indexes]:
    """Return the positions and flags of plausible DATA objects.

    The size must fit in the file, the offsets must be aligned, and the payload must not be empty.
    """
    # Among the candidates, the bit with the value 2 is set only for the entry type.
    good = ((kinds & np.uint64(2)) == 0) & (sizes > layout.head) & (sizes <= (len(cells) - places) * 8)
    if not good.all():
        places, kinds = places.compress(good), kinds.compress(good)
    # Words 3 to 6 are file offsets, which must be multiples of 8 and fit in 48 bits. Word 7 counts the entries that use
    # the object, and must fit in 40 bits.
    offsets = cells[places + 3]
    for step in (4, 5, 6):
        offsets |= cells[places + step]
    good = ((offsets & np.uint64(0xFFFF_0000_0000_0007)) == 0) & (cells[places + 7] >> np.uint64(40) == 0)
    return places.compress(good), (kinds.compress(good) >> np.uint64(8)).astype(np.int64)


def _entries(cells: EightBytes, places: Indexes, sizes: Indexes, layout: JournalLayout) -> tuple[Indexes, Indexes]:
    """Return the positions and sizes of the entries with a plausible size, sequence number, time and boot ID."""
    good = (sizes > _ENTRY_HEAD) & (sizes <= _LARGEST_ENTRY) & (sizes <= (len(cells) - places) * 8)
    good &= (sizes - _ENTRY_HEAD) % layout.item == 0
    places, sizes = places.compress(good), sizes.compress(good)
    # Word 2 is the sequence number, 3 the wall clock, 4 the monotonic clock, and 5 and 6 are the boot ID. The shifts
    # reject values that are too large to be real.
    numbers, moments = cells[places + 2], cells[places + 3]
    good = (numbers >= 1) & (numbers >> np.uint64(48) == 0) & (moments >= _EARLIEST) & (moments < _LATEST)
    good &= (cells[places + 4] >> np.uint64(53) == 0) & ((cells[places + 5] | cells[places + 6]) != 0)
    return places.compress(good), sizes.compress(good)


def item_places(found: JournalObjects, places: Indexes, count: int) -> Indexes:
    """Return the positions of the objects that entries with `count` items refer to, with one row per entry.

    A reference outside the file is clamped to its last word.
    """
    layout, cells = found.layout, found.cells
    steps = np.arange(count, dtype=np.int64)
    # The items follow a header of 8 words. A compact item is a 32-bit offset, and a regular one is a 64-bit offset
    # followed by a hash.
    if layout.compact:
        halves = cells.view(_LITTLE_HALF)
        offsets = halves[(places * 2 + 16)[:, None] + steps].astype(np.int64)
    else:
        offsets = np.minimum(cells[(places + 8)[:, None] + 2 * steps], np.uint64(len(cells) * 8)).astype(np.int64)
    found_at: Indexes = np.minimum(offsets >> 3, len(cells) - 1)
    return found_at


class EntryBlock(NamedTuple):
    """Entries with the same number of items: their indexes in the list, and the objects that they refer to."""

    rows: Indexes
    objects: Indexes


def entry_blocks(found: JournalObjects, rows: Indexes | None = None) -> Iterator[EntryBlock]:
    """Yield all entries, or those in `rows`, in blocks of limited size, grouped by their number of items."""
    rows = np.arange(len(found.entry)) if rows is None else rows
    ends = np.cumsum(found.entry_size[rows])
    begin = 0
    while begin < len(rows):
        # A block takes entries up to a total size of `_BLOCK` words, and always at least one.
        end = max(begin + 1, int(np.searchsorted(ends, (int(ends[begin - 1]) if begin else 0) + 8 * _BLOCK)))
        chunk = rows[begin:end]
        counts = (found.entry_size[chunk] - _ENTRY_HEAD) // found.layout.item
        for count in np.flatnonzero(np.bincount(counts)).tolist():
            equal = chunk[counts == count]
            yield EntryBlock(equal, item_places(found, found.entry[equal], count))
        begin = end


def best_layout(cells: EightBytes, stated: JournalLayout | None) -> JournalObjects:
    """Return the objects in the layout in which entries refer to DATA objects. The `stated` layout is tried first.

    It is accepted if at least half of its references resolve. Otherwise the layout with the higher share is used.
    """
    first = objects(cells, stated or COMPACT)
    if _share_that_resolves(first) >= 0.5:
        return first
    other = objects(cells, REGULAR if first.layout.compact else COMPACT)
    return other if _share_that_resolves(other) > _share_that_resolves(first) else first


def _share_that_resolves(found: JournalObjects) -> float:
    """Return the share of items that refer to a DATA object, in a sample of entries from the entire file."""
    if not len(found.entry):
        return 0.0
    sample = np.linspace(0, len(found.entry) - 1, min(len(found.entry), 300)).astype(np.int64)
    good = total = 0
    for block in entry_blocks(found, sample):
        found_at = np.searchsorted(found.data, block.objects)
        found_at[found_at == len(found.data)] = 0
        good += int(np.count_nonzero(found.data[found_at] == block.objects)) if len(found.data) else 0
        total += block.objects.size
    return good / total
