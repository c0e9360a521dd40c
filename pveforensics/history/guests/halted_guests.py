"""Finds the VMs that did not return from a reboot because qmeventd was not running.

QEMU runs with `-no-shutdown`, so its process stays after the guest has powered off. qmeventd ends it, and starts the VM
again (qemu-server:src/qmeventd/qmeventd.c). A later start of qmeventd does not make up for that.
"""

from collections.abc import Iterator, Sequence

from pveforensics.common.span_index import index_intervals
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.row_times import is_after_window
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.rates import COARSEST_S, RateSeries
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import ClosedBy, Interval
from pveforensics.sources.task_types import MOVING_TASKS, REBOOTING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US, Instant, Meaning

_FORCED_TASKS = ("qmstop", "qmreset")
_POWER_TASKS = STARTING_TASKS | STOPPING_TASKS | REBOOTING_TASKS | MOVING_TASKS | {"qmreset", "qmresume"}


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` halted, from the timeout of a reboot until the VM was stopped or reset.

    A VM that ignores the request times out in the same way, and keeps working. The forced stop is the second witness.
    """
    absences = index_intervals(filter(_is_absence_of_qmeventd, intervals))
    reported = set()
    for task in filter(_is_timeout_of_reboot, intervals):
        if task.start is None or task.end is None or is_after_window(view, task.end):
            continue
        absence = next((state for state in absences.around(task.start) if state.node == task.node), None)
        if absence is None or (absence.end is not None and absence.end < task.end):
            continue
        guest = task.fields["guest"]
        end = _find_forced_end(view, task, task.end)
        if end is None or (guest, end) in reported or _was_working(view, guest, task.end, end):
            continue
        reported.add((guest, end))
        fields = {"guest": guest, "closed_by": ClosedBy.BACK}
        lines = (*task.evidence[:1], *absence.evidence[:1])
        yield Interval(f"guest:{guest}@{task.node}", "halted", task.end.meant_as(Meaning.DETECTED), end, fields, lines)


def _is_absence_of_qmeventd(state: Interval) -> bool:
    return state.subject.startswith("service:qmeventd@") and state.state in ("down", "inactive")


def _was_working(view: TimelineIndex, guest: str, since: Instant, until: Instant) -> bool:
    """Return whether a VM sent or wrote anything in a period, which it cannot do once it has powered off."""
    subject = MetricSubject("guest", guest.partition(":")[2])
    samples = view.timeline.metric_store.samples(subject, since, until, coarsest_s=COARSEST_S)
    series = (RateSeries(samples, quantity) for quantity in (Quantity.NET_OUT, Quantity.DISK_WRITE))
    return any(rate.value for own in series for rate in own.rates if since <= rate.start and rate.end < until)


def _is_timeout_of_reboot(task: Interval) -> bool:
    is_reboot = task.qualified_state == "task.failed" and task.fields["type"] == "qmreboot"
    return is_reboot and "powerdown failed" in task.fields["error"]


def _find_forced_end(view: TimelineIndex, reboot: Interval, timed_out: Instant) -> Instant | None:
    """Return when the VM was stopped or reset, if that was the next change of its power state in the same boot."""
    boot_end = boot_end_after(view, reboot.node, timed_out)
    later = requests_between(view, reboot.fields["guest"], timed_out.us, boot_end.us if boot_end else FOREVER_US)
    change = next((task for task in later if task.type in _POWER_TASKS and task.has_succeeded), None)
    return change.end if change and change.type in _FORCED_TASKS else None
