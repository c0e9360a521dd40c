"""Selects the tasks that show which node had each guest, and whether it was running when a node went down."""

import heapq
import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from itertools import chain

from msgspec import Struct

from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.line_times import TimeSpan
from pveforensics.sources.task_types import MOVING_TASKS, REBOOTING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import HOUR, Instant, merge_spans

_CHANGES = (
    (b"end", STARTING_TASKS),
    (b"starting", MOVING_TASKS),
    (b"end", MOVING_TASKS),
    (b"starting", STOPPING_TASKS),
    (b"end", STOPPING_TASKS),
    (b"starting", REBOOTING_TASKS),
    (b"end", REBOOTING_TASKS),  # A container has no start task of its own then.
)
"""The edges of tasks that change the state or the node of a guest, or leave it unknown until a later line."""

_STARTED, _LEAVING, _MOVED = range(3)
_WHAT = {(edge, kind.encode()): what for what, (edge, kinds) in enumerate(_CHANGES) for kind in kinds}

LIVED = 1_000
"""Up to this number of guest state changes, all of them are kept."""

MOST_RELOCATIONS = 2_000
"""The limit on the lines that move a guest to another node, in all logs together. The latest ones are kept."""

AROUND_US = 2 * HOUR
"""The assumed maximum clock difference between nodes.

Within this time of an outage, the order of events is uncertain.
"""

UPID = rb"UPID:[^:]*:[^:]*:[^:]*:[^:]*:"


def _task_pattern(edge: bytes) -> re.Pattern[bytes]:
    kinds = b"|".join(sorted(kind for known_edge, kind in _WHAT if known_edge == edge))
    task = b"(?P<node>[^:]*):[^:]*:[^:]*:[^:]*:(?P<kind>" + kinds + rb"):(?P<guest>[1-9]\d{2,8}):"
    # The search takes half as long if it begins with a rare letter instead of a space.
    return re.compile(b"UPID:(?<= " + edge + b" task UPID:)" + task)


_PATTERNS = {edge: _task_pattern(edge) for edge in (b"starting", b"end")}
"""A pattern for each edge, because one that begins with fixed text is searched much faster."""


class LoggedGuestChange(Struct, frozen=True, order=True, gc=False):
    """A state change of a guest.

    `what` is an index into `_CHANGES`. `position` is that of its line among the routine lines of the log with the
    number `log`.
    """

    at: int
    log: int
    position: int
    what: int
    node: bytes


class GuestChanges:
    """Collects the state changes of each guest from all logs."""

    def __init__(self) -> None:
        self._of_guests: dict[bytes, list[LoggedGuestChange]] = defaultdict(list)
        self._nodes: dict[bytes, bytes] = {}  # Tens of thousands of changes share one copy of each name.

    def add(self, log: int, lines: RoutineLog) -> None:
        """Add the changes in one log."""
        times = lines.at
        for edge, pattern in _PATTERNS.items():
            for position, found in lines.find_all(pattern):
                node, kind, guest = found.group("node", "kind", "guest")
                node = self._nodes.setdefault(node, node)
                change = LoggedGuestChange(times.item(position), log, position, _WHAT[edge, kind], node)
                self._of_guests[guest].append(change)

    def at(
        self, cuts: Iterable[TimeSpan], lived: int, listed: Container[tuple[int, int]]
    ) -> Iterator[LoggedGuestChange]:
        """Yield the guest starts, stops and migrations that are needed to explain the node outages in `cuts`.

        They show each guest's state at each outage, what happened to it afterward, and which node had it at any time.
        `lived` is a number of changes: if there are no more than that in total, all are yielded without selection.
        The lines in `listed`, by log and position, are kept anyway, and get the changes that they must not lack.
        """
        if sum(map(len, self._of_guests.values())) <= lived:
            yield from chain.from_iterable(self._of_guests.values())
            return
        # Each end of a downtime gets its own period, because a node may have been down for weeks.
        stretches = merge_spans((Instant(at - AROUND_US), Instant(at + AROUND_US)) for cut in cuts for at in cut)
        edges = [edge.us for stretch in stretches for edge in stretch]
        histories = [sorted(changes) for changes in self._of_guests.values()]
        relocations = set(heapq.nlargest(MOST_RELOCATIONS, chain.from_iterable(map(_relocations, histories))))
        relocations.update(row for rows in histories for row in rows if (row.log, row.position) in listed)
        for rows in histories:
            yield from _changes_of_guest(rows, edges, relocations)


def _relocations(rows: Sequence[LoggedGuestChange]) -> Iterator[LoggedGuestChange]:
    """Yield the first change of a guest, both edges of its migrations, and each start on another node than the last."""
    started_on = b""
    for row in rows:
        if row is rows[0] or row.what in (_LEAVING, _MOVED) or (row.what == _STARTED and row.node != started_on):
            yield row
        if row.what == _STARTED:
            started_on = row.node


def _changes_of_guest(
    rows: Sequence[LoggedGuestChange], edges: Sequence[int], relocations: Container[LoggedGuestChange]
) -> Iterator[LoggedGuestChange]:
    """Yield the starts, stops and migrations of one guest that matter for the periods around node outages.

    `rows` are its changes, and `edges` alternate between the start and the end of a period. Both are sorted by time.
    The result has the guest's state before each period and at the end, all changes within a period, and those after it
    up to the next start. A stop is therefore never reported without the start that ends it. Each of the `relocations`
    is treated like a period of its own. A change may be yielded twice.
    """
    last_known_state: list[LoggedGuestChange] = []
    previous_interval, awaits_start = 0, False
    for row in rows:
        # The edges divide time into intervals. The odd ones are the periods, and the even ones lie outside them.
        interval = bisect_right(edges, row.at)
        if interval != previous_interval or row in relocations:
            yield from last_known_state
            previous_interval, awaits_start = interval, True
        is_start = row.what == _STARTED
        if interval % 2 or awaits_start:
            yield row
            awaits_start = not is_start
        # The state consists of the last start and the changes since then.
        last_known_state = (
            [row] if is_start else [*(each for each in last_known_state if _is_still_needed(each, row)), row]
        )
    yield from last_known_state


def _is_still_needed(earlier: LoggedGuestChange, later: LoggedGuestChange) -> bool:
    """Return whether an earlier change of a guest must be kept once a later one is known.

    A start is always kept. Any other change is superseded by a later one of the same type in the same log.
    """
    return earlier.what == _STARTED or (earlier.log, earlier.what) != (later.log, later.what)
