"""Selects the tasks, updates of guests, sudo commands and logins that a report can list, up to a limit."""

import heapq
import re
from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping
from itertools import dropwhile
from operator import attrgetter

import numpy as np
from msgspec import Struct

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.activity_periods import ActivityPeriods, PeriodRank
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Numbers
from pveforensics.sources.logs.routine.guest_updates import GuestUpdates, find_updates
from pveforensics.sources.logs.routine.sessions import SessionLines
from pveforensics.timebase import SECOND

MOST_ACTIVITIES = 250
"""The limit for all logs together. What is kept for another reason comes on top."""

_MOST_REPEATS = 30
"""Further repeats of an action come last, so that a script displaces nothing. An hourly one stays whole."""

_MOST_EXAMINED = 5_000

_TASK = re.compile(rb" task UPID:[^:]*:([^:]*:[^:]*:[^:]*):([^:]*:([^:]*):\S*)")
"""The three numbers that identify a task, its type, guest and user, and its guest alone."""

_COMMAND = re.compile(rb"; COMMAND=(\S+(?: \S+)?)")


class LoggedActivity(Struct, frozen=True, gc=False):
    """One thing that was done, with the positions of its lines in the log with the number `log`.

    `period` is a `PeriodRank`, and `series` is what its repeats have in common, in the last day or before it.
    """

    at: int
    period: int
    series: Hashable
    log: int
    positions: tuple[int, ...]


class ActivityLines:
    """Collects the activity of the periods from all logs.

    `known_tasks` become actions without their routine lines, and all tasks of `kept_guests` are kept anyway.
    """

    def __init__(
        self, periods: ActivityPeriods, known_tasks: Collection[bytes], kept_guests: Collection[bytes]
    ) -> None:
        self._kept_guests = kept_guests
        self._periods = periods
        self._known_tasks = known_tasks
        self._found: list[LoggedActivity] = []
        self._task_starts: dict[int, Numbers] = {}
        self._sessions: dict[int, list[Numbers]] = defaultdict(list)

    def add_tasks(self, number: int, log: RoutineLog, node: str, index: SignatureIndex) -> None:
        """Note the tasks in the log with this number."""
        starts = log.places_of(index, lambda signature: signature.kind == "task.start")
        if self._known_tasks:
            starts = _without_tasks(log, starts, self._known_tasks)
        self._task_starts[number] = starts
        starts, periods = self._within_periods(log, starts)
        if not periods:
            return
        ends = log.places_of(index, lambda signature: signature.kind == "task.end")
        end_of_task = {task[1]: (position,) for position, task in log.search(_TASK, ends[ends > starts.min()])}
        for position, task in log.search(_TASK, starts):
            if task[3] in self._kept_guests:
                continue
            lines = (position, *end_of_task.get(task[1], ()))
            series = (node, task[2], periods[position] <= PeriodRank.LAST_DAY)
            self._found.append(LoggedActivity(log.at.item(position), periods[position], series, number, lines))

    def add_sessions(self, number: int, log: RoutineLog, node: str, sessions: SessionLines) -> None:
        """Note the logins and sudo commands of the frequent origins in the log with this number."""
        self._sessions[number] += sessions.frequent.values()
        for origin, every in sessions.frequent.items():
            places, periods = self._within_periods(log, every)
            commands = {position: found[1] for position, found in log.search(_COMMAND, places)}
            for position, period in periods.items():
                lines = (position, sessions.logouts[position]) if position in sessions.logouts else (position,)
                series = (node, origin, commands.get(position), period <= PeriodRank.LAST_DAY)
                self._found.append(LoggedActivity(log.at.item(position), period, series, number, lines))

    def add_updates(self, updates: GuestUpdates, newest: Collection[tuple[int, int]]) -> None:
        """Note the updates of each guest from its first one in a period on, except for the `newest`, which are kept.

        With a gap between them, an outdated value would pass for the previous one. So a later one never ranks lower.
        """
        for guest, every in updates.by_guest.items():
            older = (update for update in every if update[1:] not in newest)
            latest = sorted(update for update in older if update[0] <= self._periods.until_us)[-MOST_ACTIVITIES:]
            periods = np.minimum.accumulate(self._periods.rank(np.array([at for at, _, _ in latest], np.int64)))
            # All that followed an earlier error would otherwise displace the other activity after it.
            periods[periods == PeriodRank.EARLIER_ERROR] = PeriodRank.DAY_AFTER_ERROR
            ranked = dropwhile(lambda pair: pair[0] == PeriodRank.NONE, zip(periods.tolist(), latest, strict=True))
            self._found += (
                LoggedActivity(at, period, guest, log, (position,)) for period, (at, log, position) in ranked
            )

    def select(self) -> Iterator[tuple[int, int]]:
        """Yield the log number and the position of each line to keep. Rare actions go before the repeats of others."""
        repeats: Counter[Hashable] = Counter()
        first_logs: dict[Hashable, int] = {}
        ranked: list[tuple[tuple[int, ...], LoggedActivity]] = []
        for activity in sorted(self._found, key=attrgetter("at"), reverse=True):
            if first_logs.setdefault((activity.series, activity.at // SECOND), activity.log) != activity.log:
                continue  # The node has this line in its syslog and in its journal.
            later = repeats[activity.series]
            repeats[activity.series] += 1
            # The series take turns in the last day. Of earlier periods, the latest is completed first.
            turn = later if activity.period <= PeriodRank.LAST_DAY else 0
            ranked.append(((later >= _MOST_REPEATS, activity.period, turn, len(ranked)), activity))
        self._found.clear()
        for _, activity in heapq.nsmallest(MOST_ACTIVITIES, ranked):
            yield from ((activity.log, position) for position in activity.positions)

    def left_out(self, number: int, log: RoutineLog, index: SignatureIndex, selected: Numbers) -> Numbers:
        """Return the position of each activity of a log that the analysis will lack, if it has the `selected` lines."""
        is_kept = np.zeros(len(log), np.bool_)
        is_kept[selected] = True
        starts = self._task_starts.pop(number, selected[:0])
        ends = log.places_of(index, lambda signature: signature.kind == "task.end")
        # Its end alone makes a task an action.
        if ended := {task[1] for _, task in log.search(_TASK, ends[is_kept[ends]])}:
            starts = _without_tasks(log, starts[~is_kept[starts]], ended)
        places = np.concatenate((starts, find_updates(log, index), *self._sessions.pop(number, ())))
        return np.compress(~is_kept[places], places)

    def _within_periods(self, log: RoutineLog, places: Numbers) -> tuple[Numbers, dict[int, int]]:
        """Return those of the positions that have a chance to be kept, and the period of each."""
        periods = self._periods.rank(log.at[places])
        recent = np.count_nonzero(periods <= PeriodRank.LAST_DAY)
        count = min(recent + MOST_ACTIVITIES, _MOST_EXAMINED, np.count_nonzero(periods < PeriodRank.NONE))
        best = np.lexsort((-places, periods))[:count]
        return places[best], dict(zip(places[best].tolist(), periods[best].tolist(), strict=True))


def identify_task(fields: Mapping[str, str]) -> bytes:
    """Return the identity of a task with these parts of a UPID, as `_TASK` finds it in a line."""
    return f"{fields.get('pid')}:{fields.get('pstart')}:{fields.get('starttime')}".encode()


def _without_tasks(log: RoutineLog, places: Numbers, tasks: Collection[bytes]) -> Numbers:
    return np.array([position for position, task in log.search(_TASK, places) if task[1] not in tasks], np.int64)
