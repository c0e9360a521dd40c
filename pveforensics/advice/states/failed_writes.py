"""Finds the guests that ran through failed writes. The return of a storage neither resumes nor remounts anything."""

from collections.abc import Iterator

from pveforensics.advice.states.context import StateContext
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.storage.signs_of_use import has_kept_writing
from pveforensics.index.by_node import boot_end_after
from pveforensics.model import StepMatch
from pveforensics.sources.task_types import REBOOTING_TASKS, STARTING_TASKS
from pveforensics.timebase import FOREVER_US, Instant

_QUEUED_S = {"lvmthin": 60, "iscsi": 120, "multipath": 120}
"""For how long writes wait before they fail: `no_space_timeout` of dm-thin, and `replacement_timeout` of Open-iSCSI."""
_REVIVING_TASKS = STARTING_TASKS | REBOOTING_TASKS | {"qmreset", "qmresume"}


def unchecked_guests(context: StateContext, outage: StepMatch) -> Iterator[str]:
    """Yield the guests whose writes can have failed in an outage that is over, and that are not shown to work."""
    start = outage.start
    if start is None or not _has_failed_writes(context, outage, start):
        return
    if boot_end_after(context.view, outage.node, start):
        return
    for guest in outage.fields.get("guests", "").split():
        record = context.index.record_of(guest)
        is_listed_as_stopped = any(listing.fields.get("status") == "stopped" for listing in record.listings)
        was_off = record.was_running_at(start) is False or record.open_downtime or is_listed_as_stopped
        if not was_off and not _has_worked_since(context, guest, outage.end or start):
            yield guest


def _has_failed_writes(context: StateContext, outage: StepMatch, start: Instant) -> bool:
    queued_s = _QUEUED_S.get(outage.fields.get("kind", ""))
    if queued_s is None or not outage.fields.get("guest_io") or outage.fields["how"] == "stalled":
        return False
    if outage.end is None or outage.end.seconds_since(start) > queued_s:
        return True
    # The timeout of a session can be set lower, and the kernel logs when it expires.
    return bool(context.view.events_between(outage.node, start.us, outage.end.us, "storage.iscsi_lost"))


def _has_worked_since(context: StateContext, guest: str, since: Instant) -> bool:
    # A start can be what shows the recovery, so it may have begun just before.
    tasks = requests_between(context.view, guest, 0, FOREVER_US)
    later = (task for task in tasks if (task.end or task.at) >= since)
    was_revived = any(task.type in _REVIVING_TASKS and task.has_succeeded for task in later)
    return was_revived or has_kept_writing(context.view, guest.partition(":")[2], since, None)
