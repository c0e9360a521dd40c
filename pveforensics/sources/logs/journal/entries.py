"""Reads the times, boots and fields of journal entries into columns, repairs damaged times, and finds clock steps."""

from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple, Protocol, runtime_checkable

import numpy as np

from pveforensics.sources.logs.byte_words import EightBytes
from pveforensics.sources.logs.journal.carve import JournalObjects
from pveforensics.sources.logs.journal.fields import JournalFields
from pveforensics.sources.logs.journal.header import JournalHeader
from pveforensics.sources.logs.scan.log_page import Indexes
from pveforensics.sources.readings import BootPart
from pveforensics.timebase import DAY, SECOND

_APART_US = SECOND
"""The smallest clock step. Both clocks are slewed together, so a change in their difference is a step or damage."""


class JournalClockStep(NamedTuple):
    """A step of the wall clock by `seconds` between the entry in `row` and the previous entry of the same boot."""

    row: int
    seconds: float


class EntryColumns(NamedTuple):
    """The intact entries of a file in the order of writing.

    The line number of an entry is its index plus one. `at` and `monotonic` are microseconds, `boot` is an index into
    `boots`, and `fields` holds the positions of the entry's fields.
    """

    at: Indexes
    monotonic: Indexes
    boot: Indexes
    boots: tuple[str, ...]
    fields: Indexes


class FieldValues(Protocol):
    """Gives the values at the positions in `EntryColumns.fields`."""

    def texts(self, offsets: Indexes) -> list[str]:
        """Return the value at each position as one line."""

    def whole_texts(self, offsets: Indexes) -> list[str]:
        """Return the value at each position with all its lines, however long it is."""

    def numbers(self, offsets: Indexes) -> Indexes:
        """Return the value at each position as an integer, or `NO_NUMBER`."""


@runtime_checkable
class EntrySink(Protocol):
    """A sink that takes the entries of a journal in place of their lines, which are joined and shortened."""

    def journal(self, entries: EntryColumns, fields: FieldValues) -> None:
        """Receive all entries."""


class JournalContent(NamedTuple):
    """What a journal holds in either `form`, with unrepaired times, and a description of each loss."""

    form: str
    header: JournalHeader | None
    entries: EntryColumns
    fields: FieldValues
    problems: list[str]


def read_columns(found: JournalObjects, fields: JournalFields) -> EntryColumns:
    """Return all intact entries with their unrepaired times."""
    sound, places = fields.places()
    entries = found.entry.compress(sound)
    # Words 3 and 4 of an entry hold the wall clock and the monotonic clock.
    at, monotonic = (found.cells.take(entries + word).astype(np.int64) for word in (3, 4))
    boot_ids = np.stack((found.cells.take(entries + 5), found.cells.take(entries + 6)), axis=1)
    return EntryColumns(at, monotonic, *number_boots(boot_ids), places[sound])


def number_boots(ids: EightBytes) -> tuple[Indexes, tuple[str, ...]]:
    """Return the boot number of each entry, and the boot IDs. `ids` has two words for each entry.

    An ID that appears in only one entry, between entries of one other boot, is treated as damaged and replaced.
    """
    starts = np.flatnonzero(np.append(True, (ids[1:] != ids[:-1]).any(axis=1))[: len(ids)])
    boot_of_run = [boot.tobytes().hex() for boot in ids[starts].astype("<u8")]
    run_lengths = np.diff(np.append(starts, len(ids)))
    entries_per_boot: Counter[str] = Counter()
    for name, length in zip(boot_of_run, run_lengths.tolist(), strict=True):
        entries_per_boot[name] += length
    for k in range(1, len(boot_of_run) - 1):
        if entries_per_boot[boot_of_run[k]] == 1 and boot_of_run[k - 1] == boot_of_run[k + 1]:
            boot_of_run[k] = boot_of_run[k - 1]
    numbers = {name: number for number, name in enumerate(dict.fromkeys(boot_of_run))}
    return np.repeat(np.array([numbers[name] for name in boot_of_run], np.int64), run_lengths), tuple(numbers)


def repair_times(rows: EntryColumns) -> tuple[EntryColumns, tuple[JournalClockStep, ...]]:
    """Return the columns with damaged times repaired, and the steps of the wall clock.

    The difference between the wall clock and the monotonic clock reveals both. A change in a single entry is damage,
    which the other clock and the neighboring entries repair. A lasting change is a step.
    """
    order = np.argsort(rows.boot, kind="stable")  # The boots of several hosts may be interleaved.
    at, monotonic = rows.at[order], rows.monotonic[order]
    is_same_boot = np.diff(rows.boot[order]) == 0
    has_left, has_right = np.append(False, is_same_boot)[: len(order)], np.append(is_same_boot, False)[: len(order)]
    # These are the neighbors of each entry within its boot. At either end, the only neighbor serves as both.
    earlier, later = np.arange(len(order)) - has_left, np.arange(len(order)) + has_right
    earlier, later = np.where(has_left, earlier, later), np.where(has_right, later, earlier)
    clock_difference = at - monotonic
    # At the start and the end of a boot, a step is more likely than damage.
    tolerance = np.where(has_left & has_right, _APART_US, DAY)
    damaged = (
        (np.abs(clock_difference - clock_difference[earlier]) >= tolerance)
        & (np.abs(clock_difference - clock_difference[later]) >= tolerance)
        & (np.abs(clock_difference[earlier] - clock_difference[later]) < _APART_US)
    )
    # If the wall clock fits between its neighbors, the monotonic clock is the damaged one.
    is_between = (at >= np.minimum(at[earlier], at[later]) - tolerance) & (
        at <= np.maximum(at[earlier], at[later]) + tolerance
    )
    repaired, elapsed = at.copy(), monotonic.copy()
    repaired[order] = np.where(damaged & ~is_between, monotonic + clock_difference[earlier], at)
    elapsed[order] = np.where(damaged & is_between, np.maximum(at - clock_difference[earlier], 0), monotonic)
    moved = np.diff((repaired - elapsed)[order])
    is_steady = is_same_boot & (np.abs(moved) < _APART_US)
    # A jump counts as a step only if the difference is steady both before and after it.
    steps = np.flatnonzero(
        is_same_boot & ~is_steady & np.append(False, is_steady)[: len(is_steady)] & np.append(is_steady, False)[1:]
    )
    found = (JournalClockStep(int(order[index + 1]), int(moved[index]) / SECOND) for index in steps.tolist())
    return rows._replace(at=repaired, monotonic=elapsed), tuple(found)


def find_boot_parts(rows: EntryColumns) -> Iterator[BootPart]:
    """Yield both clocks at the first and the last entry of each boot."""
    numbers, firsts = np.unique(rows.boot, return_index=True)
    lasts = len(rows.boot) - 1 - np.unique(rows.boot[::-1], return_index=True)[1]
    for number, first, last in zip(numbers.tolist(), firsts.tolist(), lasts.tolist(), strict=True):
        clocks = (int(column[row]) for row in (first, last) for column in (rows.at, rows.monotonic))
        yield BootPart(rows.boots[number], *clocks)
