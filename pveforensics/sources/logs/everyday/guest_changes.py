"""What was done to guests, as far as it tells where each of them ran when a node went down, and where it was started again."""

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import NamedTuple

from pveforensics.sources.logs.everyday.file_lines import EverydayLog
from pveforensics.sources.logs.everyday.line_times import TimeSpan
from pveforensics.sources.task_types import MOVING_TASKS, REBOOTING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import HOUR, Instant, merge_spans

_CHANGES = (STARTING_TASKS, STOPPING_TASKS, MOVING_TASKS, REBOOTING_TASKS)
_STARTED = 0
_WHAT = {kind.encode(): what for what, kinds in enumerate(_CHANGES) for kind in kinds}

LIVED = 1_000
"""So many lines about the lives of guests are all taken."""

AROUND_US = 2 * HOUR
"""How far the clocks of two nodes may be apart: so long before and behind a cut it is not certain what came first."""

UPID = rb"UPID:[^:]*:[^:]*:[^:]*:[^:]*:"


def _task_pattern(edge: bytes, kinds: Iterable[str]) -> re.Pattern[bytes]:
    names = "|".join(sorted(kinds)).encode()
    return re.compile(b" " + edge + b" task " + UPID + b"(?P<kind>" + names + rb"):(?P<guest>[1-9]\d{2,8}):")


_LIFE = _task_pattern(b"end", STARTING_TASKS | STOPPING_TASKS | MOVING_TASKS)
"""The end of a task after which a guest is running, is down, or is on another node."""

_REBOOT = _task_pattern(b"starting", REBOOTING_TASKS)
"""The start of a reboot, after which it is unknown whether the guest is running until its start is logged."""


class GuestChange(NamedTuple):
    """One change in the life of a guest: `what` is its place in `_CHANGES`, `position` its line among the everyday lines of the log with that number."""

    at: int
    log: int
    position: int
    what: int


class GuestChanges:
    """The changes that all logs tell, by guest."""

    def __init__(self) -> None:
        self._of_guests: dict[bytes, list[GuestChange]] = defaultdict(list)

    def add(self, log: int, shelf: EverydayLog) -> None:
        """Take the changes that one log tells."""
        for index, found in chain(shelf.find_all(_LIFE), shelf.find_all(_REBOOT)):
            self._of_guests[found["guest"]].append(GuestChange(shelf.at.item(index), log, index, _WHAT[found["kind"]]))

    def at(self, cuts: Iterable[TimeSpan], lived: int) -> Iterator[GuestChange]:
        """What tells where each guest was at each cut, and what became of it then; all if that is no more than `lived`."""
        if sum(map(len, self._of_guests.values())) <= lived:
            yield from chain.from_iterable(self._of_guests.values())
            return
        # begin and end of each stretch of time in which everything counts: a node may have been down for weeks between
        stretches = merge_spans((Instant(at - AROUND_US), Instant(at + AROUND_US)) for cut in cuts for at in cut)
        edges = [edge.us for stretch in stretches for edge in stretch]
        for changes in self._of_guests.values():
            yield from _changes_of_guest(sorted(changes), edges)


def _changes_of_guest(rows: Sequence[GuestChange], edges: Sequence[int]) -> Iterator[GuestChange]:
    """Of one guest by time: where it stood before each stretch, all inside, and what came after it up to the next start: a stop is never told without the start that ends it."""
    state: list[GuestChange] = []
    stretch, fresh = 0, False
    for row in rows:
        now = bisect_right(edges, row.at)
        if now != stretch:
            yield from state
            stretch, fresh = now, True
        started = row.what == _STARTED
        if now % 2 or fresh:
            yield row
            fresh = not started
        state = [row] if started else [*(each for each in state if _is_news(each, row)), row]
    yield from state


def _is_news(earlier: GuestChange, later: GuestChange) -> bool:
    """False for what a later line of the same file says again."""
    return earlier.what == _STARTED or (earlier.log, earlier.what) != (later.log, later.what)
