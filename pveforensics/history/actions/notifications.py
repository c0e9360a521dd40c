"""What became of the notifications and mails of each node."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.jobs.tasks import NodeTask, lines_of_backup, tasks_of_node
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.model.actions import Delivery, Notification
from pveforensics.timebase import DAY, Instant

_LIBRARY = "perl"
"""The notification library logs under this name, with the PID of the service that called it."""
_SENDERS = ("pve-ha-crm", "pvescheduler", "pveupdate")
_DELAY = LazyPattern(r", delay=(\d+(?:\.\d+)?),")
_DELIVERIES = {
    "notification.sent": Delivery.SENT,
    "mail.sent": Delivery.MAIL_SENT,
    "notification.failed": Delivery.FAILED,
    "ha_notification_failed": Delivery.FAILED,
    "mail.undelivered": Delivery.MAIL_UNDELIVERED,
}


def find_notifications(view: TimelineIndex) -> tuple[Notification, ...]:
    """Return the logged attempts in order of time, and since when there has been no target, if that is so."""
    attempts = [_as_notification(view, at, event) for at, event in view.events_of_all(*_DELIVERIES)]
    logged_jobs = {(attempt.node, attempt.job_start) for attempt in attempts}
    jobs = (task for node in view.nodes for task in tasks_of_node(view, node) if task.type == "vzdump")
    for job in jobs:
        if not job.has_succeeded and (job.node, job.start) not in logged_jobs:
            attempts += _of_task_log(view, job)
    return tuple(sorted((*attempts, *_missing_target(view)), key=lambda notification: notification.at.us))


def _of_task_log(view: TimelineIndex, job: NodeTask) -> Iterator[Notification]:
    """Yield the attempts that only the log of a backup job has. They have no time, but are its last step."""
    for event in lines_of_backup(view, job, "notification.sent", "notification.failed"):
        end = row_time(view, job.node, event.fields.get("at", "")) or job.end
        if end and event.at is None:
            lines = tuple(replace(line, at=end) for line in event.evidence[:1])
            yield Notification(end, job.node, _DELIVERIES[event.kind], job.type, lines, job.start)


def _as_notification(view: TimelineIndex, at: Instant, event: Event) -> Notification:
    notification = Notification(at, event.node, _DELIVERIES[event.kind], event.program, event.evidence[:1])
    if delay := _DELAY.search(event.text):
        return replace(notification, age_s=float(delay[1]))
    pid = pid_of_line(event.text)
    since_us = max(at.us - DAY, view.booted_us(event.node, at))
    for task in _tasks_by_pid(view, event.node).get(pid, ()):
        if task.start and since_us <= task.start.us <= at.us:
            return replace(notification, program=task.type, job_start=task.start if task.type == "vzdump" else None)
    if event.program != _LIBRARY:
        return notification
    return replace(notification, program=_senders_by_pid(view, event.node).get(pid, _LIBRARY))


@remembered
def _tasks_by_pid(view: TimelineIndex, node: str) -> Mapping[str, Sequence[NodeTask]]:
    return group_by_key((task.pid, task) for task in tasks_of_node(view, node) if task.pid)


@remembered
def _senders_by_pid(view: TimelineIndex, node: str) -> Mapping[str, str]:
    return {pid_of_line(event.text): event.program for event in view.events_of_program(node, *_SENDERS)}


def _missing_target(view: TimelineIndex) -> Iterator[Notification]:
    dumps = [dump for dump in view.uncut_dumps("notification_targets") if dump.rows]
    if not dumps or any(row.get("state") == "usable" for dump in dumps for row in dump.rows):
        return
    dump = dumps[0]
    edits = filter(None, (row_time(view, dump.node, row.get("modified", "")) for row in dump.rows))
    yield Notification(max(edits, default=Instant(0)), dump.node, Delivery.NO_TARGET, evidence=dump.evidence[:1])
