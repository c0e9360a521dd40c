"""Finds the VMs that were resumed shortly before the logs end. QEMU does not log when it pauses a VM, or why."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.cluster_config import Configuration, Guest
from pveforensics.history.options import is_set
from pveforensics.history.sampled_storages import first_full_sample
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest.guest_explanations import end_of_logs_us
from pveforensics.history.trackers.guest.guest_requests import GuestRequest, guest_requests, requests_between
from pveforensics.history.trackers.guest.paused_guests import paused_guests
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import ClosedBy, Interval, cite_sample
from pveforensics.timebase import DAY, MINUTE, Meaning

_MOST_RESUMES = 3
"""A VM that is resumed more often sleeps or is paused on a schedule."""
_ENDING_WITH_RESUME = ("qmigrate", "hamigrate", "qmremotemigrate", "qmrollback", "qmsuspend", "qmresume", "qmstart")


def track(view: TimelineIndex, configuration: Configuration, _intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` resumed for the last pause of each VM."""
    for sid, tasks in _resumes_by_guest(view).items():
        guest = configuration.guests.get(sid)
        resume = tasks[-1]
        if guest is None or sid in paused_guests(view) or end_of_logs_us(view) - resume.at.us > DAY:
            continue
        previous = next(reversed(requests_between(view, sid, 0, resume.at.us - 1)), None)
        pause = _describe_pause(view, guest, previous, resume)
        is_needed = is_set(guest.options, "onboot") or sid in configuration.sids_to_keep_running
        is_routine = len(tasks) > _MOST_RESUMES or _includes_resume(previous, resume)
        if pause.fields["storage"] or (is_needed and not is_routine):
            yield pause


def _resumes_by_guest(view: TimelineIndex) -> Mapping[str, list[GuestRequest]]:
    resumes = (task for task in guest_requests(view) if task.type == "qmresume" and task.has_succeeded)
    return group_by_key((task.guest, task) for task in resumes)


def _includes_resume(task: GuestRequest | None, resume: GuestRequest) -> bool:
    """Return whether resuming is the last step of a task, such as a live migration."""
    if task is None or task.program == "pve-guests":
        return False
    if task.type == "qmstart" and resume.program == task.program == "qm":
        return True  # The target of a migration logs only these two, however long the transfer takes.
    return task.type in _ENDING_WITH_RESUME and (task.end is None or resume.at.us - task.end.us <= MINUTE)


def _describe_pause(view: TimelineIndex, guest: Guest, previous: GuestRequest | None, resume: GuestRequest) -> Interval:
    """Return the pause. Unless a task requested it, only its end is known."""
    subject = f"guest:{guest.sid}@{resume.node}"
    fields = {"guest": guest.sid, "actor": resume.actor, "why": "unknown", "paused_by": "", "storage": ""}
    fields["closed_by"] = ClosedBy.BACK
    if previous is not None and previous.type == "qmpause" and previous.has_succeeded:
        fields |= {"why": "request", "paused_by": previous.actor or "A task"}
        return Interval(subject, "resumed", previous.at, resume.end, fields, (*previous.evidence, *resume.evidence))
    lines = resume.evidence
    for storage in sorted({disk.storage for disk in guest.disks if disk.holds_data}):
        measured = MetricSubject("storage", storage, resume.node)
        if sample := first_full_sample(view.timeline.metric_store, measured, resume.at):
            fields |= {"why": "full", "storage": storage}
            lines = (*resume.evidence, cite_sample(sample, Quantity.DISK_USED))
    return Interval(subject, "resumed", resume.at.meant_as(Meaning.DETECTED), resume.end, fields, lines)
