"""Finds the VMs that a KVM error has halted. QEMU keeps their process, with the status `internal-error`."""

from collections.abc import Iterator

from pveforensics.history.guests.guest_changes import PROCESS_ENDED, GuestChangeKind, guest_changes
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.paused_guests import read_statuses
from pveforensics.index.by_node import boot_end_after, for_every_node
from pveforensics.index.process_owners import OWNER
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Evidence, Interval
from pveforensics.timebase import FOREVER_US, Instant, Meaning

_ENDS_OF_PROCESS = (*PROCESS_ENDED, GuestChangeKind.KILLED, GuestChangeKind.STOPPED)
_End = tuple[Instant, ClosedBy, tuple[Evidence, ...]]


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` kvm_error, until the VM was resumed or its process ended.

    A reset only changes the status to `prelaunch`, in which the VM waits for a resume.
    """
    halted_until_us: dict[str, int] = {}
    for at, error in view.dated_events(node, "guest.vcpu_stopped"):
        guest = error.fields.get(OWNER, "")
        # Each virtual CPU can log the error.
        if not guest or at.us <= halted_until_us.get(guest, 0):
            continue
        ends = _possible_ends(view, node, guest, at)
        end, closed_by, lines = min(ends, key=lambda end: end[0], default=(None, ClosedBy.NOTHING, ()))
        halted_until_us[guest] = end.us if end else FOREVER_US
        tasks = requests_between(view, guest, at.us, halted_until_us[guest])
        was_reset = any(task.type == "qmreset" and task.has_succeeded for task in tasks)
        fields = {"guest": guest, "closed_by": closed_by, "status": "prelaunch" if was_reset else "internal-error"}
        yield Interval(f"guest:{guest}@{node}", "kvm_error", at, end, fields, (*error.evidence[:1], *lines))


def _possible_ends(view: TimelineIndex, node: str, guest: str, since: Instant) -> Iterator[_End]:
    if boot_end := boot_end_after(view, node, since):
        yield boot_end, ClosedBy.BOOT_END, ()
    for change in (change for change in guest_changes(view) if change.guest == guest and change.at >= since):
        if change.what in _ENDS_OF_PROCESS:
            yield change.at, ClosedBy.STOPPED, change.evidence[:1]
        elif change.what is GuestChangeKind.STARTED and change.at > since:
            yield change.at, ClosedBy.BACK, change.evidence[:1]
    yield from _resumes(view, guest, since)


def _resumes(view: TimelineIndex, guest: str, since: Instant) -> Iterator[_End]:
    for task in requests_between(view, guest, since.us, FOREVER_US):
        if task.type == "qmresume" and task.has_succeeded:
            yield task.end or task.at, ClosedBy.BACK, task.result_lines
    # A resume in the monitor of the VM has no task.
    for shown in read_statuses(view, (guest.partition(":")[2],)):
        if shown.status == "running" and shown.at and shown.at > since:
            yield shown.at.meant_as(Meaning.DETECTED), ClosedBy.BACK, shown.evidence
