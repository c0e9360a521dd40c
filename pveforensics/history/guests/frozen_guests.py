"""Finds the guests that HA froze, usually for the reboot of their node, and did not unfreeze afterward."""

from collections.abc import Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.cluster.ha_daemons import still_disarmed
from pveforensics.history.cluster.membership import losses_of_node
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, Snapshot
from pveforensics.timebase import MINUTE, Instant

_SHUTDOWN_US = 30 * MINUTE
"""A node has stopped its guests and shut down within this time after HA froze them."""
_RESUMES_S = 900.0
"""HA has resumed managing the guests of a node within this time after its boot."""


def freeze_shown_by_status(view: TimelineIndex, guest: str, stopped: Instant) -> GuestChange | None:
    """Return the freeze of a guest that stopped for a reboot and is listed as frozen, dated by its node's LRM.

    This replaces the line of the master, whose log may be missing.
    """
    for dump, row in _frozen_rows(view).get(guest, ()):
        node = view.resolve(row["node"])
        requests = view.events_between(node, stopped.us - _SHUTDOWN_US, stopped.us, "node_reboot_requested")
        if requests:
            at, request = requests[-1]
            lines = (*request.evidence[:1], *lines_of_rows(dump, row))
            return GuestChange(at, guest, GuestChangeKind.STATE, node, "started", "freeze", lines)
    return None


@remembered
def _frozen_rows(view: TimelineIndex) -> Mapping[str, Sequence[tuple[Snapshot, Mapping[str, str]]]]:
    """Return the rows of `ha-manager status` that list each guest as frozen."""
    rows = ((dump, row) for dump in view.dumps("ha_status") for row in dump.rows if row["status"] == "freeze")
    return group_by_key((row["name"], (dump, row)) for dump, row in rows)


def reboot_without_resumption(view: TimelineIndex, node: str, freeze: GuestChange) -> Boot | None:
    """Return the boot that a node ended after a freeze, if its log shows that HA did not resume when it was back.

    The master that unfroze the guest may be missing from the bundle. The node's own log decides, because its LRM must
    become active before it can start a guest.
    """
    for boot in view.boots_by_end(node).between(freeze.at.us, freeze.at.us + _SHUTDOWN_US):
        if boot.next_start is None:
            continue
        is_observed = view.covered(node, boot.next_start.plus(60), boot.next_start.plus(_RESUMES_S))
        return boot if is_observed and not _has_become_active(view, node, boot.next_start) else None
    return None


def is_kept_frozen_by_master(view: TimelineIndex, node: str, freeze: GuestChange) -> bool:
    """Return whether the HA master's log shows that a freeze lasts, although no log of the guest's node shows why.

    `freeze` is the last change of the guest. A node that is still absent explains the freeze, and so does disarmed HA.
    """
    due = Instant(freeze.at.us + _SHUTDOWN_US)
    last_own_line = view.last_sign(node)
    has_own_log = last_own_line is not None and last_own_line.us >= due.us
    if has_own_log or _has_become_active(view, node, freeze.at) or _was_disarmed(view, freeze.at):
        return False
    last_loss = losses_of_node(view, node)[-1:]
    if any(loss.end is None for loss in last_loss):
        return False
    due = max([due, *(loss.end.plus(_RESUMES_S) for loss in last_loss if loss.end is not None)])
    return _has_stayed_master(view, freeze.evidence[0].node, freeze.at, due)


def _was_disarmed(view: TimelineIndex, frozen_at: Instant) -> bool:
    orders = view.events_of_all("ha_disarm_freeze", "ha_disarmed")
    is_near_order = any(abs(at.us - frozen_at.us) <= _SHUTDOWN_US for at, _ in orders)
    return is_near_order or still_disarmed(view) is not None


def _has_stayed_master(view: TimelineIndex, master: str, since: Instant, due: Instant) -> bool:
    """Return whether a master kept its role to the end of a complete log that lasts until `due` or longer."""
    end = view.last_sign(master)
    if end is None or end.us < due.us or not view.covered(master, since, end):
        return False
    has_rebooted = view.starts_of_boots(master).any_between(since.us, end.us)
    has_changed_role = any(at.us > since.us for at, _ in view.dated_events(master, "crm_status_changed"))
    return not has_rebooted and not has_changed_role


def _has_become_active(view: TimelineIndex, node: str, since: Instant) -> bool:
    changes = view.dated_events(node, "lrm_status_changed")
    return any(at.us >= since.us and change.fields.get("to") in ("active", "maintenance") for at, change in changes)
