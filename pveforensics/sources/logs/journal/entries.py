"""Entries as columns: when, in which boot, and where their fields stand; damaged times are put right, and steps of the clock found."""

from collections import Counter
from typing import NamedTuple

import numpy as np

from pveforensics.sources.logs.journal.carve import JournalObjects
from pveforensics.sources.logs.journal.fields import JournalFields
from pveforensics.sources.logs.scan.log_page import Indexes
from pveforensics.timebase import DAY, SECOND

_APART_US = SECOND
"""Wall clock and monotonic clock are slewed together: a difference that changes by a second was a step, or is damage."""

_MOST_STEPS = 200


class JournalClockStep(NamedTuple):
    """The wall clock was set forward by `seconds` between an entry and the one before it, of the same boot."""

    row: int
    seconds: float


class EntryColumns(NamedTuple):
    """The sound entries of a file in the order in which they were written; line numbers are places here plus one.

    `at` and `monotonic` are microseconds, `boot` an index into `boots`, `fields` where the fields of each entry stand.
    """

    at: Indexes
    monotonic: Indexes
    boot: Indexes
    boots: tuple[str, ...]
    fields: Indexes


def read_columns(found: JournalObjects, fields: JournalFields) -> EntryColumns:
    """All entries, with their times as they stand in the file."""
    sound, places = fields.places()
    entries = found.entry.compress(sound)
    at, monotonic = (found.cells.take(entries + word).astype(np.int64) for word in (3, 4))
    return EntryColumns(at, monotonic, *_boots(found, entries), places[sound])


def _boots(found: JournalObjects, places: Indexes) -> tuple[Indexes, tuple[str, ...]]:
    """Each entry's boot by number, and their ids. A boot that one entry alone claims amid those of another is a damaged id."""
    ids = np.stack((found.cells.take(places + 5), found.cells.take(places + 6)), axis=1)
    starts = np.flatnonzero(np.append(True, (ids[1:] != ids[:-1]).any(axis=1))[: len(ids)])
    names = [boot.tobytes().hex() for boot in ids[starts].astype("<u8")]
    lengths = np.diff(np.append(starts, len(places)))
    known: Counter[str] = Counter()
    for name, length in zip(names, lengths.tolist(), strict=True):
        known[name] += length
    for k in range(1, len(names) - 1):
        if known[names[k]] == 1 and names[k - 1] == names[k + 1]:
            names[k] = names[k - 1]
    numbers = {name: number for number, name in enumerate(dict.fromkeys(names))}
    return np.repeat(np.array([numbers[name] for name in names], np.int64), lengths), tuple(numbers)


def repair_times(rows: EntryColumns) -> tuple[EntryColumns, tuple[JournalClockStep, ...]]:
    """The columns with damaged times put right by the other clock and the neighbours, and the steps of the wall clock.

    The difference of both clocks tells them: that of one entry alone is damage, a lasting change is a step.
    """
    order = np.argsort(rows.boot, kind="stable")  # boots of several machines may stand in each other's midst
    at, monotonic = rows.at[order], rows.monotonic[order]
    same = np.diff(rows.boot[order]) == 0
    has_left, has_right = np.append(False, same)[: len(order)], np.append(same, False)[: len(order)]
    earlier, right = np.arange(len(order)) - has_left, np.arange(len(order)) + has_right
    earlier, right = np.where(has_left, earlier, right), np.where(has_right, right, earlier)
    apart = at - monotonic
    # at the begin and the end of a boot a step is more likely than damage
    doubt = np.where(has_left & has_right, _APART_US, DAY)
    damaged = (
        (np.abs(apart - apart[earlier]) >= doubt)
        & (np.abs(apart - apart[right]) >= doubt)
        & (np.abs(apart[earlier] - apart[right]) < _APART_US)
    )
    is_between = (at >= np.minimum(at[earlier], at[right]) - doubt) & (at <= np.maximum(at[earlier], at[right]) + doubt)
    repaired, elapsed = at.copy(), monotonic.copy()
    repaired[order] = np.where(damaged & ~is_between, monotonic + apart[earlier], at)
    elapsed[order] = np.where(damaged & is_between, np.maximum(at - apart[earlier], 0), monotonic)
    moved = np.diff((repaired - elapsed)[order])
    calm = same & (np.abs(moved) < _APART_US)
    steps = np.flatnonzero(same & ~calm & np.append(False, calm)[: len(calm)] & np.append(calm, False)[1:])[
        :_MOST_STEPS
    ]
    found = (JournalClockStep(int(order[index + 1]), int(moved[index]) / SECOND) for index in steps.tolist())
    return rows._replace(at=repaired, monotonic=elapsed), tuple(found)
