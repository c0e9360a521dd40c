"""Reads what the lines of a task state by themselves: its times, processes, channel and outcome."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.resources import service_of
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.jobs.tasks import NodeTask, tasks_of_node, upid_of
from pveforensics.history.operations.record import Channel, GuestRequest, TaskOutcome
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.sources.task_types import ABORTED, CONSOLE_TASKS, NO_RESULT, is_task_success, look_up_task
from pveforensics.timebase import Instant

CHANNELS = {
    **dict.fromkeys(("pvedaemon", "pveproxy"), Channel.API),
    **dict.fromkeys(("pct", "pvenode", "pvesh", "qm", "qmrestore", "vzdump"), Channel.TOOL),
    "pve-guests": Channel.NODE,
    **dict.fromkeys(("pve-ha-crm", "pve-ha-lrm"), Channel.HA),
    "pvescheduler": Channel.SCHEDULER,
}
"""The channel of each program that logs tasks."""

_REFUSAL = LazyPattern(r"already running$|can't lock file|is locked \(|^(?:VM|CT) \d+ not running$|cannot shutdown$")
_TIMEOUT = LazyPattern(r"got timeout$|powerdown failed|did not stop|^command 'lxc-stop ")


def read_tasks(view: TimelineIndex, node: str) -> Iterator[GuestRequest]:
    """Yield each task of a guest and each bulk action once.

    The line of its start dates a task, because the time in a UPID may be on another clock.
    """
    logged = _logged_starts(view, node)
    for task in tasks_of_node(view, node):
        if begun := logged.pop(task.upid, None) or _unlogged_start(task):
            ended = replace(begun, guest=begun.guest or task.guest, end=task.end, result_lines=task.result_lines)
            ended = replace(ended, status=task.status, outcome=_outcome_of(task.status))
            yield replace(ended, is_incoming="incoming" in task.details)
    yield from logged.values()


def automatic_channel_of(*lines: Evidence) -> Channel:
    """Return the channel of HA, the scheduler or the node if it logged one of these lines."""
    return CHANNELS.get(service_of(*lines), Channel.UNKNOWN)


def _is_operation(task_type: str, *, has_guest: bool) -> bool:
    return task_type not in CONSOLE_TASKS and (has_guest or bool(look_up_task(task_type).children))


def _logged_starts(view: TimelineIndex, node: str) -> dict[str, GuestRequest]:
    logged: dict[str, GuestRequest] = {}
    for at, event in view.dated_events(node, "task.start", "task.guest_action", "task.end"):
        # An excerpt may have only the end of a task, which still shows that a boot or a shutdown ran it.
        if event.kind == "task.end" and CHANNELS.get(event.program) is not Channel.NODE:
            continue
        if not _is_operation(event.fields.get("type", ""), has_guest=event.fields.get("tid", "").isdecimal()):
            continue
        upid = upid_of(event.fields)
        if upid not in logged:
            logged[upid] = _task_of_line(view, at, event)
        if event.kind == "task.start":
            logged[upid] = replace(logged[upid], caller=pid_of_line(event.text))
    return logged


def _task_of_line(view: TimelineIndex, at: Instant, event: Event) -> GuestRequest:
    task_type = event.fields.get("type", "")
    number = event.fields.get("tid", "")
    return GuestRequest(
        at,
        name_guest(view, number, task_type) if number.isdecimal() else "",
        event.node,
        task_type,
        event.evidence[:1],
        event.program,
        channel=CHANNELS.get(event.program, Channel.UNKNOWN),
        upid=upid_of(event.fields),
        account=event.fields.get("user", ""),
        worker=str(int(event.fields["pid"], 16)) if event.fields.get("pid") else "",
    )


def _unlogged_start(task: NodeTask) -> GuestRequest | None:
    if task.start is None or not _is_operation(task.type, has_guest=bool(task.guest)):
        return None
    lines = task.evidence[:1]
    is_by_ha = task.details.get("started_by") == "ha"
    channel = Channel.HA if is_by_ha else automatic_channel_of(*lines)
    at = min(task.start, task.end or task.start)
    return GuestRequest(
        at, task.guest, task.node, task.type, lines, channel=channel, upid=task.upid, account=task.user, worker=task.pid
    )


def _outcome_of(status: str) -> TaskOutcome:
    if is_task_success(status):
        return TaskOutcome.DONE
    if not status or status.endswith(NO_RESULT):
        return TaskOutcome.UNKNOWN
    if _REFUSAL.search(status):
        return TaskOutcome.REFUSED
    if status.endswith(ABORTED):
        return TaskOutcome.ABORTED
    return TaskOutcome.TIMED_OUT if _TIMEOUT.search(status) else TaskOutcome.FAILED
