"""Finds the guests that HA froze for the reboot of their node and did not unfreeze afterward."""

from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest_changes import GuestChange
from pveforensics.model import Boot
from pveforensics.timebase import MINUTE, Instant

_SHUTDOWN_US = 30 * MINUTE
"""A node has stopped its guests and shut down within this time after HA froze them."""
_RESUMES_S = 900.0
"""HA has resumed managing the guests of a node within this time after its boot."""


def reboot_without_resumption(view: TimelineIndex, node: str, freeze: GuestChange) -> Boot | None:
    """Return the boot that a node ended after a freeze, if its log shows that HA did not resume when it was back.

    The master that unfroze the guest may be missing from the bundle. The node's own log decides, because its LRM must
    become active before it can start a guest.
    """
    for boot in view.boots_of(node):
        if boot.end is None or boot.next_start is None or not 0 <= boot.end.us - freeze.at.us <= _SHUTDOWN_US:
            continue
        is_observed = view.covered(node, boot.next_start.plus(60), boot.next_start.plus(_RESUMES_S))
        return boot if is_observed and not _has_become_active(view, node, boot.next_start) else None
    return None


def _has_become_active(view: TimelineIndex, node: str, since: Instant) -> bool:
    changes = view.dated_events(node, "lrm_status_changed")
    return any(at.us >= since.us and change.fields.get("to") in ("active", "maintenance") for at, change in changes)
