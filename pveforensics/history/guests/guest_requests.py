"""The tasks that acted on each guest, with who requested them."""

from collections.abc import Iterator, Mapping

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.resources import actor_of
from pveforensics.history.guests.guest_changes import ORDER_HOLDS_US
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.jobs.tasks import tasks_of_node, upid_of
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Evidence
from pveforensics.sources.task_types import CONSOLE_TASKS, STARTING_TASKS, STOPPING_TASKS, is_task_success
from pveforensics.timebase import FOREVER_US, SECOND, Instant

_REFUSED = LazyPattern(r"already running$|can't lock file|is locked \(")
"""A start that ends like this has launched nothing, so any process is that of an earlier start."""
_CLEANUP_US = 15 * SECOND
"""The process of a start that has timed out can remain for this long."""


class GuestRequest(Struct, frozen=True):
    """One task of a guest. `status` is empty if no result is known, and `program` if no log shows its start."""

    at: Instant
    guest: str
    node: str
    type: str
    evidence: tuple[Evidence, ...]
    program: str = ""
    end: Instant | None = None
    status: str = ""

    @property
    def has_succeeded(self) -> bool:
        """Whether the task is known to have ended without an error."""
        return is_task_success(self.status)

    @property
    def has_started_guest(self) -> bool:
        """Whether the task is known to have started its guest."""
        return self.type in STARTING_TASKS and self.has_succeeded

    @property
    def is_start_at_boot(self) -> bool:
        """Whether the boot of a node tried to start the guest with this task."""
        return self.type in STARTING_TASKS and self.program == "pve-guests"

    @property
    def actor(self) -> str:
        """Who requested the task, or an empty string."""
        return actor_of(*self.evidence) or ""


def requests_between(view: TimelineIndex, guest: str, first_us: int, last_us: int) -> list[GuestRequest]:
    """Return the tasks of a guest that began in a period on any node, by time."""
    requests = _requests_by_guest(view).get(guest)
    return requests.between(first_us, last_us) if requests else []


def is_in_failed_start(view: TimelineIndex, guest: str, at: Instant) -> bool:
    """Return whether a start of a guest was under way that then failed. Its process does not show a running guest."""
    task = _starts_of(view, guest).last_until(at.us - 1)
    if task is None or task.end is None or not task.status or _REFUSED.search(task.status):
        return False
    return not task.has_succeeded and at.us <= task.end.us + _CLEANUP_US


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
    nodes = {*view.nodes, *(dump.node for dump in view.dumps("task_list"))}
    requests = (request for node in sorted(nodes) for request in _requests_on_node(view, node))
    return sorted(
        (request for request in requests if request.type not in CONSOLE_TASKS), key=lambda request: request.at.us
    )


@remembered
def _requests_by_guest(view: TimelineIndex) -> Mapping[str, TimeSequence[GuestRequest]]:
    by_guest = group_by_key((request.guest, request) for request in guest_requests(view))
    return {guest: TimeSequence(requests, lambda request: request.at) for guest, requests in by_guest.items()}


def _requests_on_node(view: TimelineIndex, node: str) -> Iterator[GuestRequest]:
    """Yield each task once. The line of its start dates it, because the time in a UPID may be on another clock."""
    logged: dict[str, GuestRequest] = {}
    for at, event in view.dated_events(node, "task.start", "task.guest_action", "task.end"):
        task_type = event.fields.get("type", "")
        number = event.fields.get("tid", "")
        # An excerpt may have only the end of a task, which still shows that a boot or a shutdown ran it.
        if number.isdecimal() and (event.kind != "task.end" or event.program == "pve-guests"):
            guest = name_guest(view, number, task_type)
            request = GuestRequest(at, guest, node, task_type, event.evidence[:1], event.program)
            logged.setdefault(upid_of(event.fields), request)
    for task in tasks_of_node(view, node):
        if begun := logged.pop(task.upid, None):
            yield replace(begun, end=task.end, status=task.status)
        elif task.guest and task.start is not None:
            at = min(task.start, task.end or task.start)
            yield GuestRequest(at, task.guest, node, task.type, task.evidence[:1], end=task.end, status=task.status)
    yield from logged.values()
