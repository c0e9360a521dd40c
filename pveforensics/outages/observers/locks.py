"""A lock that is still in the configuration of a guest has been there since its task ended."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation
from pveforensics.outages.observers.states import of_state


def observe_stale_locks(_: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each stale lock that has refused a task. One that nobody has met has stopped nothing so far."""
    locks = [state for state in intervals if state.is_about("lock") and state.start]
    refusals = group_by_key((lock.subject, lock.end) for lock in locks if lock.state == "met" and lock.end)
    for lock in locks:
        if lock.state == "set" and lock.start and any(lock.start <= refused for refused in refusals[lock.subject]):
            yield from of_state(Capability(Aspect.UNLOCKED, lock.fields["guest"]), Effect.FAILING, lock)
