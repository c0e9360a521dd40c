"""Selects the backups that may be a guest's last good one before an event. Other finished backups are irrelevant."""

from collections.abc import Iterable, Iterator

import numpy as np

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.byte_words import digits_of
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Mask, Numbers
from pveforensics.timebase import DAY, SECOND

_GUEST, _DURATION = 19, 9
"""The offsets of the VMID and the duration from the end of `Finished Backup of VM 100 (00:30:00)`, eight bytes each."""

_MICROSECONDS = SECOND * np.array([36_000, 3_600, 0, 600, 60, 0, 10, 1])
_MOST = 5_000
"""The limit on backups from all logs. It is reached only if events occur all the time."""


class GoodBackups:
    """Collects the finished backups from all logs, as rows of guest, start time, log number and line position."""

    def __init__(self) -> None:
        self.thinned_logs: set[int] = set()
        self._rows: list[Numbers] = [np.empty((0, 4), np.int64)]

    def add(self, log: int, lines: RoutineLog, index: SignatureIndex) -> None:
        """Add the finished backups in one log."""
        places = lines.places_of(index, lambda signature: signature.kind == "backup.guest_end")
        if len(places):
            begins = lines.at[places] - digits_of(lines.eight_bytes(places, _DURATION)) @ _MICROSECONDS
            # The eight bytes that end with the VMID are not parsed, because they serve only to tell guests apart.
            guests = lines.eight_bytes(places, _GUEST).view(np.int64)
            self._rows.append(np.column_stack((guests, begins, np.full(len(places), log), places)))

    def last_before(self, moments: Iterable[int]) -> Iterator[tuple[int, int]]:
        """Yield the log number and line position of each guest's last backup before each of the `moments`, and overall.

        If these exceed the limit, at most one per guest and day is kept, and their logs are noted in `thinned_logs`.
        The columns of a row are the guest (0), the start time (1), the log number (2) and the line position (3).
        """
        rows = np.concatenate(self._rows)
        rows = rows[np.lexsort((rows[:, 1], rows[:, 0]))]
        rows = rows[_are_last(rows, moments)]
        if len(rows) > _MOST:
            self.thinned_logs = set(rows[:, 2].tolist())
            rows = rows[_are_last(rows, range(rows[:, 1].min().item(), rows[:, 1].max().item(), DAY))]
        yield from map(tuple, rows[:, 2:].tolist())


def _are_last(rows: Numbers, moments: Iterable[int]) -> Mask:
    """Return a mask of the backups that are their guest's last before one of the times, or its last overall.

    The rows must be sorted by guest and start time.
    """
    gaps = np.searchsorted(np.array(sorted(moments)), rows[:, 1])
    last = np.ones(len(rows), np.bool_)
    last[:-1] = (np.diff(rows[:, 0]) != 0) | (np.diff(gaps) != 0)
    return last
