"""Finds the VMs that left a QMP command unanswered, and that nothing shows to have responded since.

Such timeouts are too few for an outage, but the silence after them is no recovery. In recent versions, pvestatd logs
nothing when its poll of a VM times out. It lists that VM as running, and only leaves out its disk counters.
"""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.history.guests.unresponsive_guests import WINDOW_US, is_qmp_timeout
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import Event, GuestState
from pveforensics.timebase import MINUTE, Instant

_POLL_US = MINUTE
"""A pvestatd that logs its timeouts logs the next one within this time."""

_TASKS_THAT_NEED_QMP = ("qmpause", "qmreset", "qmresume", "qmsnapshot", "qmstart")


class UnansweredCommand(NamedTuple):
    """The last QMP timeout of a VM."""

    guest: str
    at: Instant
    event: Event


def find_unanswered_commands(index: CaseIndex) -> list[UnansweredCommand]:
    """Return the last timeout of each VM that may still be hung at the end of the logs, in order of time."""
    if index.case.options.until:
        return []  # The lines that would show a response are left out.
    timeouts = sorted(_find_timeouts(index), key=lambda timeout: timeout.at)
    last_timeouts = {timeout.guest: timeout for timeout in timeouts}
    return [each for each in timeouts if each is last_timeouts[each.guest] and _may_still_hang(index, each)]


def _find_timeouts(index: CaseIndex) -> Iterator[UnansweredCommand]:
    for node in index.nodes:
        for error in filter(is_qmp_timeout, index.events(node, "guest.qmp_timeout", "guest.qmp_error")):
            if at := error.last or error.at:
                yield UnansweredCommand(f"vm:{error.fields['vmid']}", at, error)


def _may_still_hang(index: CaseIndex, timeout: UnansweredCommand) -> bool:
    outages = index.intervals(f"guest:{timeout.guest}@{timeout.event.node}", "unresponsive")
    is_part_of_outage = any(outage.end is None or timeout.at <= outage.end for outage in outages)
    if is_part_of_outage or not _lacks_answered_poll(index, timeout):
        return False
    if _has_process_ended(index, timeout):
        return False
    return not _has_completed_task(index, timeout) and not _has_later_disk_activity(index, timeout)


def _lacks_answered_poll(index: CaseIndex, timeout: UnansweredCommand) -> bool:
    """Return whether the last poll of pvestatd got no disk counters, or else whether the timeout is still recent."""
    store = index.case.metric_store
    samples = store.latest(MetricSubject("guest", timeout.event.fields["vmid"]))
    if samples and samples[-1].at > timeout.at:
        counter = store.bytes_read(samples[-1])
        # Older versions store 0 for a VM that did not respond, so that value decides nothing.
        if counter != 0:
            return counter is None and samples[-1].is_running
    return _can_timeouts_continue(index, timeout)


def _has_process_ended(index: CaseIndex, timeout: UnansweredCommand) -> bool:
    """Return whether the QEMU process that timed out is gone, because its VM stopped or moved or its node booted."""
    node, at = timeout.event.node, timeout.at
    record = index.record_of(timeout.guest)
    has_stopped = any(down.end is None or down.end > at for down in record.downtimes)
    is_off = find_state_of_guest(index, timeout.guest).state in (GuestState.DOWN, GuestState.STOPPED)
    has_booted = any(boot.start and boot.start > at for boot in index.nodes[node].boots)
    return has_stopped or is_off or has_booted or record.has_left((node,), at)


def _has_completed_task(index: CaseIndex, timeout: UnansweredCommand) -> bool:
    """Return whether a backup, a start or another task that needs a response from QEMU succeeded afterward."""
    node, vmid = timeout.event.node, timeout.event.fields["vmid"]
    tasks = (end for end in index.events(node, "task.end") if end.fields.get("type") in _TASKS_THAT_NEED_QMP)
    ends = [end for end in tasks if end.fields.get("tid") == vmid and end.fields.get("status") == "OK"]
    ends += (end for end in index.events(node, "backup.guest_end") if end.fields.get("vmid") == vmid)
    return any(end.at and end.at > timeout.at for end in ends)


def _has_later_disk_activity(index: CaseIndex, timeout: UnansweredCommand) -> bool:
    """Return whether the history of a VM has a disk rate after a timeout. Only answered polls give one."""
    subject = MetricSubject("guest", timeout.event.fields["vmid"])
    samples = index.case.metric_store.samples(subject, timeout.at, None)
    later = (sample for sample in samples if sample.is_average and sample.start.us > timeout.at.us + _POLL_US)
    return any(sample.values.get(rate) for sample in later for rate in (Quantity.DISK_READ, Quantity.DISK_WRITE))


def _can_timeouts_continue(index: CaseIndex, timeout: UnansweredCommand) -> bool:
    """Return whether the logs end before the next timeout of the same episode would be overdue."""
    patience_us = _POLL_US if timeout.event.program == "pvestatd" else WINDOW_US
    return index.end is not None and index.end.us - timeout.at.us <= patience_us
