"""Finds the VMs that were resumed shortly before the logs end. QEMU does not log when it pauses a VM, or why."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.sampled_storages import first_full_sample
from pveforensics.history.trackers.guest.guest_explanations import end_of_logs_us
from pveforensics.history.trackers.guest.guest_requests import GuestRequest, guest_requests, requests_between
from pveforensics.history.trackers.guest.paused_guests import paused_guests
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import ClosedBy, Evidence, Interval, cite_sample
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.options import is_set
from pveforensics.setup.parts import Guest
from pveforensics.timebase import DAY, Instant, Meaning

_MOST_RESUMES = 3
"""A VM that is resumed more often sleeps or is paused on a schedule."""


def track(view: TimelineIndex, configuration: Configuration, _intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` resumed for the last pause of each VM.

    A task that resumes a running VM also succeeds, so a pause needs a second sign: its request, or a full storage.
    """
    for sid, tasks in _resumes_by_guest(view).items():
        guest = configuration.guests.get(sid)
        resume = tasks[-1]
        if guest is None or sid in paused_guests(view) or end_of_logs_us(view) - resume.at.us > DAY:
            continue
        previous = next(reversed(requests_between(view, sid, 0, resume.at.us - 1)), None)
        if previous is None or previous.type != "qmpause" or not previous.has_succeeded:
            yield from _pause_on_full_storage(view, guest, resume)
            continue
        is_needed = is_set(guest.options, "onboot") or sid in configuration.sids_to_keep_running
        if is_needed and len(tasks) <= _MOST_RESUMES:
            cause = {"why": "request", "paused_by": previous.actor or "A task"}
            yield _pause(previous.at, resume, cause, (*previous.evidence, *resume.evidence))


def _resumes_by_guest(view: TimelineIndex) -> Mapping[str, list[GuestRequest]]:
    resumes = (task for task in guest_requests(view) if task.type == "qmresume" and task.has_succeeded)
    return group_by_key((task.guest, task) for task in resumes)


def _pause_on_full_storage(view: TimelineIndex, guest: Guest, resume: GuestRequest) -> Iterator[Interval]:
    """Yield a pause of which only the end is known, if a storage of the VM had been full shortly before."""
    for storage in sorted({disk.storage for disk in guest.disks if disk.holds_data}):
        measured = MetricSubject("storage", storage, resume.node)
        if sample := first_full_sample(view.timeline.metric_store, measured, resume.at):
            lines = (*resume.evidence, cite_sample(sample, Quantity.DISK_USED))
            yield _pause(resume.at.meant_as(Meaning.DETECTED), resume, {"why": "full", "storage": storage}, lines)
            return


def _pause(start: Instant, resume: GuestRequest, cause: Mapping[str, str], lines: tuple[Evidence, ...]) -> Interval:
    fields = {"guest": resume.guest, "actor": resume.actor, "paused_by": "", "storage": "", "closed_by": ClosedBy.BACK}
    return Interval(f"guest:{resume.guest}@{resume.node}", "resumed", start, resume.end, {**fields, **cause}, lines)
