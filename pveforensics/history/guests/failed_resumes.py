"""Finds the VMs that a live migration left paused (qemu-server:src/PVE/QemuMigrate.pm).

The process on the target starts paused, and that on the source is ended even if the target could not be resumed.
"""

from collections.abc import Iterator

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.tasks import NodeTask, all_tasks
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.signs_of_use import first_resumed_write, has_kept_writing
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import is_after_window
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.timebase import FOREVER_US, Instant, Meaning

_ENDS_OF_PAUSE = {
    "qmresume": ClosedBy.BACK,
    "qmstart": ClosedBy.BACK,
    "qmreboot": ClosedBy.BACK,
    "qmstop": ClosedBy.STOPPED,
    "qmshutdown": ClosedBy.STOPPED,
    "qmdestroy": ClosedBy.STOPPED,
}
_FORCING_PROGRAMS = ("pve-guests", "pve-ha-lrm")


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` left_paused, on the target of the migration."""
    for task in all_tasks(view):
        if "left_paused" not in task.details or is_after_window(view, task.start or task.end):
            continue
        if task.guest and task.end and (pause := _pause_after(view, task, task.end)):
            yield pause


def _pause_after(view: TimelineIndex, migration: NodeTask, failed: Instant) -> Interval | None:
    """Return the pause after a failed resume, or None if that took effect after all, as it can after a timeout."""
    node = migration.target or migration.node
    later = requests_between(view, migration.guest, failed.us, FOREVER_US)
    task = next((task for task in later if task.type in _ENDS_OF_PAUSE and task.has_succeeded), None)
    end, closed_by = _end_of_pause(view, node, failed, task)
    if _has_kept_working(view, migration.tid, failed, end, task):
        return None
    start = failed.meant_as(Meaning.DETECTED)
    closing = task.evidence if task else ()
    # A resume through the QEMU monitor leaves no task.
    written = first_resumed_write(view, migration.tid, failed)
    if written and (end is None or written.at < end):
        end, closed_by, closing = written.at, ClosedBy.BACK, written.evidence
    elif _has_obeyed(task):
        return None
    elif end is None and not _would_log_resume(view, migration, failed):
        end, closed_by = failed.meant_as(Meaning.LAST_LINE), ClosedBy.LAST_MESSAGE
    fields = {"guest": migration.guest, "status": "paused", "closed_by": closed_by}
    lines = distinct_lines(*migration.evidence[:2], *closing)
    return Interval(f"guest:{migration.guest}@{node}", "left_paused", start, end, fields, lines)


def _has_obeyed(task: GuestRequest | None) -> bool:
    """Return whether a task shows that a VM was executing. A paused one refuses a reboot or an unforced shutdown."""
    return task is not None and task.type in ("qmreboot", "qmshutdown") and task.program not in _FORCING_PROGRAMS


def _would_log_resume(view: TimelineIndex, migration: NodeTask, failed: Instant) -> bool:
    last_sign = view.last_sign(migration.target) if migration.target else None
    return last_sign is not None and view.covered(migration.target, failed, last_sign)


def _has_kept_working(
    view: TimelineIndex, vmid: str, failed: Instant, end: Instant | None, task: GuestRequest | None
) -> bool:
    if end is None and _is_listed_as_executing(view, vmid, failed):
        return True
    is_resumed = task is not None and task.type == "qmresume"
    return not is_resumed and has_kept_writing(view, vmid, failed, end)


def _end_of_pause(
    view: TimelineIndex, node: str, since: Instant, task: GuestRequest | None
) -> tuple[Instant | None, ClosedBy]:
    boot_end = boot_end_after(view, node, since)
    if task is not None and (boot_end is None or task.at < boot_end):
        return task.end or task.at, _ENDS_OF_PAUSE[task.type]
    return boot_end, ClosedBy.BOOT_END if boot_end else ClosedBy.NOTHING


def _is_listed_as_executing(view: TimelineIndex, vmid: str, since: Instant) -> bool:
    """Return whether a later status shows a VM running. Unlike `qm list`, these outputs would show a pause."""
    dumps = (dump for dump in view.dumps("guest_states", "qm_status") if dump.at is None or dump.at > since)
    return any((row.get("vmid"), row["status"]) == (vmid, "running") for dump in dumps for row in dump.rows)
