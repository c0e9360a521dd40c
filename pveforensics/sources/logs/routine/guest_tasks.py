"""Selects the tasks that start, stop, pause, move, replace or remove a guest."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection

from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.task_types import TASK_TYPES, TaskEffect

MOST_TASK_LINES = 100_000
"""The limit for all logs together. A stop and its start have four lines."""

UPID = rb"UPID:[^:]*:[^:]*:[^:]*:[^:]*:"
_TYPES = "|".join(name for name, task in TASK_TYPES.items() if task.effect is not TaskEffect.NONE)
_TASK = re.compile(UPID + f"(?:{_TYPES})".encode() + rb":(?P<vmid>[1-9]\d{2,8}):")


class GuestTaskLines:
    """Collects those lines from all logs. A guest keeps all or none, or a stop would seem to last until a later start."""

    def __init__(self) -> None:
        self._positions: dict[int, dict[bytes, list[int]]] = {}
        self._counts: Counter[bytes] = Counter()
        self.omitted_guests: set[bytes] = set()

    def add(self, number: int, log: RoutineLog) -> None:
        """Note the lines of the log with this number."""
        by_guest: dict[bytes, list[int]] = defaultdict(list)
        self._positions[number] = by_guest
        for position, task in log.find_all(_TASK):
            by_guest[task["vmid"]].append(position)
        self._counts.update({vmid: len(positions) for vmid, positions in by_guest.items()})

    def apply_limit(self, needed: Collection[bytes]) -> None:
        """Omit the guests with the most lines until the rest fits, other than the `needed` ones."""
        total = self._counts.total()
        for vmid, count in self._counts.most_common():
            if total > MOST_TASK_LINES and vmid not in needed:
                self.omitted_guests.add(vmid)
                total -= count

    def complete(self, number: int, chosen: set[int]) -> None:
        """Add the lines of each guest to those chosen from a log, or take them out if the guest is omitted."""
        for vmid, positions in self._positions.pop(number).items():
            if vmid in self.omitted_guests:
                chosen.difference_update(positions)
            else:
                chosen.update(positions)
