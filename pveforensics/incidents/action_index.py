"""Looks up the actions and notifications of a case by resource and time."""

from bisect import bisect_left, bisect_right
from collections.abc import Hashable, Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.model import History
from pveforensics.model.actions import Action, Delivery, Verb
from pveforensics.model.dependencies import Resource

INTERRUPTIONS = (Verb.STOP, Verb.SHUT_DOWN, Verb.REBOOT, Verb.RESET)
_MOST_AT_EACH_END = 100
"""In a very long outage, the response is among its first and its last actions."""


class ActionIndex:
    """The actions and notifications of a case for queries by time."""

    def __init__(self, history: History) -> None:
        self._by_key = group_by_key(
            (key, action) for action in filter(_can_matter, history.actions) for key in _keys_of(action)
        )
        resets = (boot for boot in history.boots if boot.end and boot.ended_by in ("fencing", "kernel_crash"))
        self.resets = SpanIndex(resets, lambda boot: span_of_times(boot.next_start))
        """The boots that a watchdog or a panic ended, by the start of the next one."""
        by_lack = group_by_key((known.delivery is Delivery.NO_TARGET, known) for known in history.notifications)
        self.notifications = TimeSequence(by_lack[False], lambda attempt: attempt.at)
        self.missing_target = next(iter(by_lack[True]), None)

    def on_resource(self, resource: Resource | None, first_us: int, last_us: int) -> Sequence[Action]:
        """Return the actions on a resource in a period, or for None those that can affect more than their own."""
        return self._between(resource, first_us, last_us)

    def stops_of_guests(self, first_us: int, last_us: int) -> Sequence[Action]:
        """Return the stops and reboots of any guest that people asked for in a period."""
        return self._between(Verb.STOP, first_us, last_us)

    def _between(self, key: Hashable, first_us: int, last_us: int) -> Sequence[Action]:
        actions = self._by_key.get(key, ())
        begin = bisect_left(actions, first_us, key=lambda action: action.at.us)
        stop = bisect_right(actions, last_us, key=lambda action: action.at.us)
        if stop - begin <= 2 * _MOST_AT_EACH_END:
            return actions[begin:stop]
        return [*actions[begin : begin + _MOST_AT_EACH_END], *actions[stop - _MOST_AT_EACH_END : stop]]

    def around_resources(self, resources: Sequence[Resource], first_us: int, last_us: int) -> list[Action]:
        """Return the actions of a period on these resources, and those that can affect them, in order of time."""
        found = (action for key in (None, *resources) for action in self.on_resource(key, first_us, last_us))
        return sorted(dict.fromkeys(found), key=lambda action: action.at.us)


def _can_matter(action: Action) -> bool:
    """Return False for routine work, and for the scripts and snapshots of a schedule."""
    return not action.is_routine and not (action.is_scheduled and (action.verb is Verb.RUN or action.is_of_snapshot))


def _keys_of(action: Action) -> Iterator[Hashable]:
    if action.resource:
        yield action.resource
    if not action.is_of_system and (not action.guest or action.has_freed_space):
        yield None
    if action.guest and action.author and action.verb in INTERRUPTIONS and not action.is_automatic:
        yield Verb.STOP
