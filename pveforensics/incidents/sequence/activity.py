"""The rows for everything else that was logged in a period: actions, logins, changes of state and new errors."""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Iterator, Sequence
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span
from pveforensics.findings.errors.error_messages import ErrorMessages
from pveforensics.incidents.action_results import JudgedAction
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.sequence.change_entries import find_change_entries, find_upgrade_entries
from pveforensics.incidents.sequence.entries import Entry, Weight
from pveforensics.incidents.sequence.logged_events import find_logged_events
from pveforensics.incidents.sequence.logins import logins_between
from pveforensics.incidents.sequence.steps import (
    STEP_PAUSE_US,
    actions_between,
    entry_of_step,
    key_of_step,
    without_verdict,
)
from pveforensics.incidents.sequence.subjects import is_only_file_time
from pveforensics.index.by_node import group_neighbours
from pveforensics.model import Evidence
from pveforensics.model.actions import JOBS, Action, Login, Verb
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import HOUR, MINUTE

_MOST_REPEATS = 12
"""What occurs more often is one row with its count."""


def find_activity(
    index: CaseIndex, errors: ErrorMessages | None, period: Span, listed: Collection[Evidence]
) -> Iterator[Entry]:
    """Yield the rows of a period, without those whose lines are `listed`."""
    first_us, last_us = period
    within = (each for each in actions_between(index, *period) if not (each.change and each.change.is_of_packages))
    yield from _action_entries(index, (each for each in within if not any(line in listed for line in each.evidence)))
    yield from find_upgrade_entries(index, period, listed)
    yield from find_change_entries(index, period, listed)
    yield from _login_entries(logins_between(index, first_us, last_us))
    yield from (entry for entry in find_logged_events(index, first_us, last_us) if entry.evidence[0] not in listed)
    for error in errors.first_logged(first_us, last_us) if errors else ():
        if not any(line in listed for line in error.evidence):
            last = error.last if error.last.us - error.at.us >= MINUTE else None
            nodes = (error.node,)
            yield Entry(at=error.at, kind=RowKind.ERROR, source=error, evidence=error.evidence, nodes=nodes, last=last)


def count_unread(index: CaseIndex, period: Span) -> int:
    """Return the sum of the omissions that touch a period. They are in order, and each lies within an hour."""
    omitted = index.case.history.omitted_activity
    first_us, last_us = period
    first, end = (bisect_right(omitted, us, key=attrgetter("first.us")) for us in (first_us - HOUR, last_us))
    return sum(each.count for each in omitted[first:end] if each.last.us >= first_us)


def _action_entries(index: CaseIndex, actions: Iterable[Action]) -> Iterator[Entry]:
    """Yield the steps of people, and one row for each schedule. Work that nobody asked for then weighs less."""
    unjudged = (without_verdict(index, _without_file_state(action)) for action in actions if action.evidence)
    for alike in group_by_key((key_of_step(judged), judged) for judged in unjudged).values():
        first = alike[0].action
        steps = list(group_neighbours(alike, _continues))
        has_one_object = len({judged.action.resource for judged in alike}) == 1
        recurs = first.is_scheduled or (len(steps) > _MOST_REPEATS and (first.is_automatic or has_one_object))
        if recurs and len(alike) > 1:
            yield replace(entry_of_step(alike), weight=Weight.REPEATED, last=alike[-1].action.at)
        else:
            yield from (replace(entry_of_step(step), weight=_weigh(index, step[0].action)) for step in steps)


def _weigh(index: CaseIndex, action: Action) -> Weight:
    """Return how much an action says about what people did. Programs save files too, and a boot has tried them."""
    if is_only_file_time(action):
        is_edit = action.change is not None or (bool(action.guest) and not action.is_harmless)
        is_untried = index.returns_of(action.node).after(action.at.us) is None
        return Weight.SUPPORTING if is_edit and is_untried and not action.is_routine else Weight.ROUTINE
    if action.actor in JOBS:
        return Weight.REPEATED
    return Weight.SUPPORTING if action.is_automatic else Weight.IMPORTANT


def _without_file_state(action: Action) -> Action:
    """Return an action without the owner and mode of its file, so that the files of one second share a row."""
    return replace(action, detail="") if is_only_file_time(action) and action.verb is Verb.CHANGE else action


def _continues(step: Sequence[JudgedAction], judged: JudgedAction) -> bool:
    previous, action = step[-1].action, judged.action
    if action.is_automatic:
        return action.at.us - previous.last_us <= MINUTE
    return action.at.us - previous.at.us <= STEP_PAUSE_US


def _login_entries(logins: Sequence[Login]) -> Iterator[Entry]:
    for alike in group_by_key(((login.node, login.user, login.address), login) for login in logins).values():
        for group in [alike] if len(alike) > _MOST_REPEATS else ([login] for login in alike):
            first = group[0]
            yield Entry(
                at=first.start,
                kind=RowKind.LOGIN,
                source=first,
                evidence=first.evidence[:1],
                weight=Weight.SUPPORTING,
                nodes=(first.node,),
                count=len(group),
                last=group[-1].start if group[1:] else None,
            )
