"""The processes that the OOM killer ended in containers. The node does not log whether they were started again."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.outages import Aspect, Capability, Effect, Observation, SeenIn
from pveforensics.sources.task_types import REBOOTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US


def observe_killed_processes(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield each kill in a container, and the later starts of that container."""
    shortages = (state for state in intervals if state.state == "exhausted" and state.is_about("memory"))
    kills = group_by_key((kill.fields["guest"], kill) for kill in shortages if kill.fields["guest"].startswith("ct:"))
    for guest, own in kills.items():
        processes = Capability(Aspect.PROCESSES, guest)
        for kill in own:
            if kill.start:
                failure = Observation(processes, kill.start, Effect.FAILING, kill.evidence[:1], node=kill.node)
                yield replace(failure, is_inferred=True, condition="process_killed")
        yield from _of_restarts(view, processes)
    for down in intervals if kills else ():
        if down.qualified_state == "guest.down" and down.guest in kills and down.end:
            yield Observation(Capability(Aspect.PROCESSES, down.guest), down.end, None, down.evidence[-1:])


def _of_restarts(view: TimelineIndex, processes: Capability) -> Iterator[Observation]:
    """Yield the restarts that were meant for this guest alone. Only those suggest that the process was still missing."""
    stopped: GuestRequest | None = None
    for task in requests_between(view, processes.name, 0, FOREVER_US):
        if task.type in STOPPING_TASKS:
            stopped = task
        is_same_boot = stopped and not view.starts_of_boots(task.node).any_between(stopped.at.us, task.at.us)
        is_restart = task.type in REBOOTING_TASKS or (task.has_started_guest and is_same_boot)
        if is_restart and task.has_succeeded:
            yield Observation(processes, task.end or task.at, None, task.evidence[:1], SeenIn.STATE)
