"""Recognizes the actions that nobody asked for at the time: those of timers, and those that recur at fixed intervals."""

from collections.abc import Hashable, Iterator, Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.history.actions.logins import has_worked_at
from pveforensics.index.by_node import group_neighbours, remembered
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import SCHEDULER, Action, ActionTrace, Verb
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND

_SAME_RUN_US = 45 * SECOND
"""The steps of one run of a script are closer than this. cron and monitoring repeat at most once a minute."""
_LONG_PERIOD_US = 30 * MINUTE
_FEWEST_RUNS = 4
"""A person can make three attempts at equal intervals by chance, but hardly at intervals of half an hour or more."""
_WEEK_DAYS = 7
_HABIT = 12
"""A command that nobody can interpret is a habit if it ran this often over several hours, however irregularly."""


def mark_scheduled(view: TimelineIndex, actions: Sequence[Action]) -> Iterator[Action]:
    """Yield the actions, which are in order of time, with a mark on those of a schedule."""
    series = group_by_key((_series_of(action), action) for action in actions if not action.is_automatic)
    recurring = {id(action) for alike in series.values() for action in _on_schedule(alike)}
    for action in actions:
        if _is_of_timer(view, action):
            yield replace(action, actor=SCHEDULER)
        else:
            yield replace(action, is_scheduled=True) if id(action) in recurring else action


def _series_of(action: Action) -> Hashable:
    """Return what the runs of one schedule share. The name of a snapshot in a command changes with each run."""
    command = action.command if action.verb is Verb.RUN else ""
    return action.actor, action.verb, action.resource or action.node, action.part, command


def _on_schedule(alike: Sequence[Action]) -> Sequence[Action]:
    """Return those of equal actions that lie at the usual interval from two others."""
    runs = list(group_neighbours(alike, lambda run, action: action.at.us - run[-1].at.us < _SAME_RUN_US))
    if len(runs) < _FEWEST_RUNS - 1:
        return ()
    if alike[0].resource is None and len(runs) >= _HABIT and alike[-1].at.us - alike[0].at.us > 6 * HOUR:
        return alike
    intervals_us = sorted(later[0].at.us - earlier[0].at.us for earlier, later in pairwise(runs))
    period_us = intervals_us[len(intervals_us) // 2]
    starts = SortedTimes.build(run[0].at for run in runs)
    regular = [run for run in runs if _is_in_step(starts, run[0].at.us, period_us)]
    # Several attempts in a row fall into one round.
    rounds = {round((run[0].at.us - regular[0][0].at.us) / period_us) for run in regular}
    is_schedule = len(rounds) >= _FEWEST_RUNS or _is_usual_period(period_us)
    return [action for run in regular for action in run] if is_schedule else ()


def _is_usual_period(period_us: int) -> bool:
    """Return whether schedules have such a period. People also do things at the same hour, some days apart."""
    days = round(period_us / DAY)
    return period_us >= _LONG_PERIOD_US and (days <= 1 or days == _WEEK_DAYS or days >= 4 * _WEEK_DAYS)


def _is_in_step(starts: SortedTimes, at_us: int, period_us: int) -> bool:
    slack_us = max(2 * SECOND, period_us // 30)
    due_us = (at_us + step * period_us for step in (-2, -1, 1, 2))
    return sum(starts.any_between(us - slack_us, us + slack_us) for us in due_us) >= 2


def _is_of_timer(view: TimelineIndex, action: Action) -> bool:
    """Return whether something was done during the unit of a timer, and nobody else was at work on that node."""
    is_renewal = action.actor == "root@pam" and action.trace is ActionTrace.TASK and not action.guest
    if (action.actor and not is_renewal) or action.guest or action.verb is Verb.BOOT or not action.node:
        return False
    is_during_timer = bool(_timer_runs(view, action.node).around(action.at, SECOND))
    return is_during_timer and not has_worked_at(view, action.node, action.at)


@remembered
def _timer_runs(view: TimelineIndex, node: str) -> SpanIndex[Span]:
    """Return the periods in which the maintenance units of a node ran. One without an end counts for a minute."""
    spans: dict[tuple[str, int], Span] = {}
    began_us: dict[str, int] = {}
    for at, event in view.dated_events(node, "timer.run"):
        job = event.fields["desc"]
        if event.fields["phase"] == "Starting":
            began_us[job] = at.us
            spans[job, at.us] = at.us, at.us + MINUTE
        elif (start_us := began_us.pop(job, None)) and at.us - start_us <= HOUR:
            spans[job, start_us] = start_us, at.us
    return SpanIndex(spans.values(), lambda span: span)
