"""Selects the `update VM` lines of large logs, in which an automation tool can write thousands."""

import re
from collections import defaultdict
from collections.abc import Iterator

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Numbers

_MOST_UPDATES = 500
_FEWEST_OF_GUEST = 5
_VMID = re.compile(rb"> update (?:VM|CT) (\d+):")


def find_updates(log: RoutineLog, index: SignatureIndex) -> Numbers:
    """Return the positions of all updates in a log."""
    return log.places_of(index, lambda signature: signature.kind == "guest.updated")


class GuestUpdates:
    """The requests to change a guest, from all logs."""

    def __init__(self) -> None:
        self.by_guest: dict[bytes, list[tuple[int, int, int]]] = defaultdict(list)
        """The time, the log number and the position of each update."""

    def add(self, number: int, log: RoutineLog, index: SignatureIndex) -> None:
        """Note the updates in the log with this number."""
        for position, found in log.search(_VMID, find_updates(log, index)):
            self.by_guest[found[1]].append((int(log.at[position]), number, position))

    def newest(self) -> Iterator[tuple[int, int]]:
        """Yield the log number and the position of the latest updates of each guest."""
        remaining = _MOST_UPDATES
        rarest_first = sorted(self.by_guest.values(), key=len)
        for done, updates in enumerate(rarest_first):
            share = max(_FEWEST_OF_GUEST, remaining // (len(rarest_first) - done))
            latest = sorted(updates)[-share:]
            remaining -= len(latest)
            yield from ((number, position) for _, number, position in latest)
