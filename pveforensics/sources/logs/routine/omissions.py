"""Counts the activity that the selection has left out, so that a report can state it."""

from collections import defaultdict
from collections.abc import Iterator

import numpy as np

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Numbers
from pveforensics.sources.readings import OmittedLines
from pveforensics.timebase import HOUR, SECOND

_KINDS = frozenset({"task.start", "guest.updated", "sudo.command", "session.opened"})
_KEYS_OF_SECOND = 1 << 24
_KEYS_OF_SIGNATURE = 1 << 10


class Omissions:
    """Collects the omitted lines of all logs. A line counts once, even if a node has it in its syslog and journal."""

    def __init__(self, index: SignatureIndex) -> None:
        self._index = index
        self._omitted: dict[str, dict[int, Numbers]] = defaultdict(dict)
        self._restored: dict[str, list[Numbers]] = defaultdict(list)

    def add(self, number: int, log: RoutineLog, node: str, omitted: Numbers) -> None:
        """Note the positions of the activity that the log with this number omits."""
        activity = log.places_of(self._index, lambda signature: signature.kind in _KINDS)
        dated = activity[log.at[activity] > 0]
        keys = _keys_of_lines(log, dated)
        is_omitted = np.isin(dated, omitted, kind="table")
        self._omitted[node][number] = keys[is_omitted]
        self._restored[node].append(keys[~is_omitted])

    def by_log(self) -> Iterator[tuple[int, tuple[OmittedLines, ...]]]:
        """Yield the number of each log, with what it has omitted in each hour."""
        for node, logs in self._omitted.items():
            counted = np.concatenate(self._restored[node])
            for number, keys in logs.items():
                # Without `assume_unique`, the imports of `isin` would take longer than this method.
                own = np.sort(keys[np.isin(keys, counted, assume_unique=True, invert=True)])
                counted = np.concatenate((counted, own))
                yield number, tuple(_by_hour(own // _KEYS_OF_SECOND * SECOND))


def _keys_of_lines(log: RoutineLog, places: Numbers) -> Numbers:
    """Return a number for each line that is equal in all logs: its second, its signature and its rank among such."""
    alike = log.at[places] // SECOND * _KEYS_OF_SECOND + log.columns.signature[places] * _KEYS_OF_SIGNATURE
    order = np.argsort(alike, kind="stable")
    ordered = alike[order]
    alike[order] += (np.arange(len(ordered)) - np.searchsorted(ordered, ordered)) % _KEYS_OF_SIGNATURE
    return alike


def _by_hour(times: Numbers) -> Iterator[OmittedLines]:
    starts = np.flatnonzero(np.diff(times // HOUR, prepend=-1))
    counts = np.diff(starts, append=len(times))
    return map(OmittedLines, times[starts].tolist(), times[starts + counts - 1].tolist(), counts.tolist())
