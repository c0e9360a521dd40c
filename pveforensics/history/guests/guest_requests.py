"""The tasks that acted on each guest, with who requested them."""

from collections.abc import Mapping

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import (
    ORDER_HOLDS_US,
    PROCESS_ENDED,
    GuestChange,
    GuestChangeKind,
    changes_by_guest,
)
from pveforensics.history.operations.decide import all_operations
from pveforensics.history.operations.record import GuestRequest, TaskOutcome
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner
from pveforensics.model.outages import RELAPSE_US
from pveforensics.sources.task_types import STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US, SECOND, Instant

_CLEANUP_US = 15 * SECOND
"""The process of a start that has timed out can remain for this long."""


def requests_between(view: TimelineIndex, guest: str, first_us: int, last_us: int) -> list[GuestRequest]:
    """Return the tasks of a guest that began in a period on any node, by time."""
    requests = _requests_by_guest(view).get(guest)
    return requests.between(first_us, last_us) if requests else []


def next_start(view: TimelineIndex, guest: str, since: Instant) -> GuestRequest | None:
    """Return the first attempt to start a guest at or after a time."""
    return _starts_of(view, guest).first_from(since.us)


def is_in_failed_start(view: TimelineIndex, guest: str, at: Instant) -> bool:
    """Return whether a start of a guest was under way that then failed. Its process does not show a running guest."""
    failed_at = _end_of_failed_start(view, guest, at)
    if failed_at is None:
        return False
    return at.us <= (_end_of_teardown(view, guest, failed_at) or failed_at).us + _CLEANUP_US


def is_first_start_failing(view: TimelineIndex, guest: str, since: Instant, at: Instant) -> bool:
    """Return whether the only start of a guest in a period was still under way at its end, and then failed."""
    # Tasks are dated only to the second.
    starts = _starts_of(view, guest).between(since.us - SECOND, at.us - 1)
    failed_at = _end_of_failed_start(view, guest, at)
    return len(starts) == 1 and failed_at is not None and at.us < failed_at.us


def is_in_teardown(view: TimelineIndex, guest: str, at: Instant) -> bool:
    """Return whether a start of a guest had failed, and its process was about to end."""
    failed_at = _end_of_failed_start(view, guest, at)
    if failed_at is None or at.us < failed_at.us:
        return False
    ended = _end_of_teardown(view, guest, failed_at)
    return ended is not None and at.us <= ended.us


def _end_of_failed_start(view: TimelineIndex, guest: str, at: Instant) -> Instant | None:
    """Return the end of the last start of a guest before a time, if that start failed."""
    task = _starts_of(view, guest).last_until(at.us - 1)
    if task is None or not task.status or task.outcome is TaskOutcome.REFUSED or task.has_succeeded:
        return None
    return task.end


def _end_of_teardown(view: TimelineIndex, guest: str, failed_at: Instant) -> Instant | None:
    """Return when the process of a failed start ended, unless it stayed or somebody stopped it."""
    # A process that ends unasked this soon is a relapse, whether or not its guest had begun to boot.
    until_us = failed_at.us + RELAPSE_US
    following = _ends_of(view, guest).between(failed_at.us, until_us)
    first = next(iter(following), None)
    if first is None or first.what not in PROCESS_ENDED:
        return None
    is_same_process = _end_of_failed_start(view, guest, first.at) == failed_at
    return first.at if is_same_process else None


@remembered
def _ends_of(view: TimelineIndex, guest: str) -> TimeSequence[GuestChange]:
    """Return the ends of the processes of a guest, and the requests that can lead to one."""
    kinds = (GuestChangeKind.ORDER, *PROCESS_ENDED)
    changes = changes_by_guest(view).get(guest, ())
    return TimeSequence((change for change in changes if change.what in kinds), lambda change: change.at)


@remembered
def _starts_of(view: TimelineIndex, guest: str) -> TimeSequence[GuestRequest]:
    tasks = requests_between(view, guest, 0, FOREVER_US)
    return TimeSequence((task for task in tasks if task.type in STARTING_TASKS), lambda task: task.at)


def is_stop_for_unlogged_reboot(view: TimelineIndex, request: GuestRequest) -> bool:
    """Return whether a task stopped a guest during the last reboot of its node, after the log of that boot ends."""
    if request.program or request.type not in STOPPING_TASKS:
        return False
    for boot in view.boots_of(request.node)[-2:-1]:
        if boot.manner == BootManner.CLEAN and boot.end is not None and boot.next_start is not None:
            until_us = min(boot.next_start.us, boot.end.us + ORDER_HOLDS_US["stop"])
            return boot.end.us - SECOND <= request.at.us < until_us
    return False


@remembered
def guest_requests(view: TimelineIndex) -> list[GuestRequest]:
    """Return the tasks of all guests by time, without consoles."""
    return [task for task in all_operations(view) if task.guest]


@remembered
def _requests_by_guest(view: TimelineIndex) -> Mapping[str, TimeSequence[GuestRequest]]:
    by_guest = group_by_key((request.guest, request) for request in guest_requests(view))
    return {guest: TimeSequence(requests, lambda request: request.at) for guest, requests in by_guest.items()}
