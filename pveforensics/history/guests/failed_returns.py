"""Finds the guests that a reboot or a backup took down and did not bring back, although no start task failed."""

from collections.abc import Iterator, Sequence

from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.episodes import is_stopping
from pveforensics.history.guests.backup_processes import mode_of_backup
from pveforensics.history.guests.container_restarts import result_of_backup
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.failed_tasks import fields_of_failed_restart
from pveforensics.history.operations.record import Channel, GuestRequest, TaskOutcome
from pveforensics.history.operations.stops import stop_request_at
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.timebase import MINUTE, duration_words


def track_late_power_offs(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` powered_off_late. A task that gives up withdraws its restart, but not its shutdown."""
    for down, task in _late_stops(view, intervals):
        if task.purpose_of_stop not in ("reboot", "backup") or _is_restarted_automatically(view, down, task):
            continue
        fields = {"guest": down.guest, "operation": task.purpose_of_stop, "outcome": task.outcome.value}
        fields["took"] = duration_words(down.start.seconds_since(task.at)) if down.start else ""
        fields["closed_by"] = ClosedBy.BACK if down.end else ""
        yield Interval(f"{down.subject}@{task.node}", "powered_off_late", down.start, down.end, fields, down.evidence)


def find_overtaken_timeouts(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `ordinary: late` for each task that timed out on a shutdown which its guest then completed."""
    late = {(task.guest, task.type, task.end) for _, task in _late_stops(view, intervals)}
    for position, task in enumerate(intervals if late else ()):
        if task.qualified_state == "task.failed" and (task.fields["guest"], task.fields["type"], task.end) in late:
            yield position, {"ordinary": "late"}


def _late_stops(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[Interval, GuestRequest]]:
    """Yield each downtime that began only after the task that had asked for it was over."""
    for down in _requested_downtimes(intervals):
        has_exited = down.fields["state"] == "ended" and down.fields["request"] != "node_shutdown"
        if down.start is None or not has_exited:
            continue
        task = stop_request_at(view, down.guest, down.start)
        if task is None or task.outcome not in (TaskOutcome.TIMED_OUT, TaskOutcome.ABORTED):
            continue
        if task.end and task.end < down.start:
            yield down, task


def _is_restarted_automatically(view: TimelineIndex, down: Interval, stop: GuestRequest) -> bool:
    """Return whether HA or the backup itself ended a downtime."""
    during = requests_between(view, down.guest, stop.at.us, down.end.us) if down.end else ()
    starts = (task for task in during if task.has_started_guest)
    return any(start.channel is Channel.HA or start.origin is stop.origin for start in starts)


def track_backups_without_restart(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `task:vzdump:<id>@<n>` left_guest_off for a container that stayed down beyond its backup in stop mode.

    Only the task log has the error of that restart. If the bundle includes it, the state already exists.
    """
    stating = (task for task in intervals if task.fields.get("left_stopped"))
    stated = SpanIndex(stating, lambda task: span_of_times(task.start, task.end))
    for down in _requested_downtimes(intervals):
        result = _outlasted_backup(view, down)
        if result is None or result.at is None:
            continue
        if any(task.fields["left_stopped"] == down.guest for task in stated.around(result.at, MINUTE)):
            continue
        subject = f"task:vzdump:{down.guest.partition(':')[2]}@{down.fields['node_before']}"
        lines = (*down.evidence[:1], *result.evidence[:1])
        yield Interval(subject, "left_guest_off", result.at, result.at, fields_of_failed_restart(down.guest), lines)


def _outlasted_backup(view: TimelineIndex, down: Interval) -> Event | None:
    """Return the end of the backup that had stopped a container, if the container is known to have stayed down."""
    if down.start is None or down.fields["request"] != "backup" or not down.guest.startswith("ct:"):
        return None
    node = down.fields["node_before"]
    result = result_of_backup(view, node, down.guest, down.start)
    over = result.at if result else None
    if over is None or mode_of_backup(view, node, down.guest, down.start) != "stop":
        return None
    # A sighting shows only by when the container was running again, and a shutdown of the node aborts the backup.
    has_outlasted = down.end is None or (down.fields["end_basis"] == "start_logged" and down.end > over)
    return result if has_outlasted and not is_stopping(view, node, over) else None


def _requested_downtimes(intervals: Sequence[Interval]) -> Iterator[Interval]:
    return (down for down in intervals if down.state == "down" and down.fields.get("request"))
