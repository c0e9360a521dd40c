"""Finds the panics, OOM kills and boots in the log of a VM. Its process keeps running, so the node logs none of them."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from pveforensics.history.episodes import end_of_logs_us
from pveforensics.history.guests.backup_processes import backup_at
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.model.guest_logs import SHUTDOWN_KINDS, GuestLog
from pveforensics.sources.task_types import REBOOTING_TASKS, STARTING_TASKS
from pveforensics.timebase import MINUTE, Instant, Meaning

_MOST_OF_EACH = 20
_LONGEST_BOOT_US = 10 * MINUTE
_LAUNCHING_TASKS = STARTING_TASKS | REBOOTING_TASKS | {"qmreset"}


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` panicked, killed_process and rebooted_itself, at most the newest few of each."""
    for log in view.timeline.guest_logs:
        of_kernel = [event for event in log.events if event.kind in ("boot_started", "kernel_panic", *SHUTDOWN_KINDS)]
        for found in (_panics(log, of_kernel), _kills(log), _own_reboots(view, log, of_kernel)):
            yield from list(found)[-_MOST_OF_EACH:]


def _panics(log: GuestLog, events: Sequence[Event]) -> Iterator[Interval]:
    """Yield each panic until the next boot. Without one, the log cannot show how long the VM hung."""
    for panic, following in pairwise((*events, None)):
        if panic is None or panic.kind != "kernel_panic" or panic.at is None:
            continue
        boot = following if following and following.kind == "boot_started" else None
        closed_by = ClosedBy.STARTED if boot else ClosedBy.LAST_MESSAGE
        fields = {"guest": log.guest, "reason": panic.fields.get("reason", ""), "closed_by": closed_by}
        end = boot.at if boot else panic.at.meant_as(Meaning.LAST_LINE)
        lines = (*panic.evidence[:1], *(boot.evidence[:1] if boot else ()))
        yield Interval(_subject(log), "panicked", panic.at, end, fields, lines)


def _kills(log: GuestLog) -> Iterator[Interval]:
    for kill in (event for event in log.events if event.kind == "oom_kill"):
        fields = {"guest": log.guest, "comm": kill.fields.get("comm", "")}
        yield Interval(_subject(log), "killed_process", kill.at, kill.at, fields, kill.evidence[:1])


def _own_reboots(view: TimelineIndex, log: GuestLog, events: Sequence[Event]) -> Iterator[Interval]:
    """Yield the boots that nothing on the node explains. The first line of a log can be any boot."""
    for previous, boot in pairwise((None, *events)):
        if boot is None or boot.kind != "boot_started" or boot.at is None or not _is_from_inside(view, log, boot.at):
            continue
        if previous is not None and previous.kind in SHUTDOWN_KINDS:
            lines = (*previous.evidence[:1], *boot.evidence[:1])
            yield Interval(_subject(log), "rebooted_itself", boot.at, boot.at, _fields(log, "clean"), lines)
        elif previous is not None and previous.kind == "boot_started" and not log.is_excerpt:
            yield Interval(
                _subject(log), "rebooted_itself", boot.at, boot.at, _fields(log, "unclean"), boot.evidence[:1]
            )


def _is_from_inside(view: TimelineIndex, log: GuestLog, at: Instant) -> bool:
    since = Instant(at.us - _LONGEST_BOOT_US)
    if at.us > end_of_logs_us(view) or not view.covered(log.node, since, at):
        return False
    # A backup in stop mode starts the VM without a task.
    backup = backup_at(view, log.node, log.guest, at)
    if backup and backup.stopped_at and since <= (backup.process[0] if backup.process else backup.stopped_at):
        return False
    tasks = requests_between(view, log.guest, since.us, at.us + _LONGEST_BOOT_US)
    return not any(task.type in _LAUNCHING_TASKS for task in tasks)


def _fields(log: GuestLog, manner: str) -> dict[str, str]:
    return {"guest": log.guest, "manner": manner}


def _subject(log: GuestLog) -> str:
    return f"guest:{log.guest}@{log.node}"
