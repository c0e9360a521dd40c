"""Infers which guests went down with their node, although their starts are older than the logs."""

from collections.abc import Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind
from pveforensics.history.guests.guest_listings import listed_as_stopped
from pveforensics.history.guests.guest_requests import next_start
from pveforensics.history.guests.guest_witnesses import GuestReport, newest_report, witness_of_run
from pveforensics.history.guests.starts import (
    autostarts_after,
    has_logged_autostart,
    starts_at_boot,
    was_passed_over_at_boot,
)
from pveforensics.history.guests.tracked_guest import AUTOSTART_US
from pveforensics.history.nodes import first_boots
from pveforensics.history.nodes.states import NodeDeath
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, BootManner
from pveforensics.rulepack.errors import look_up_error
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import FOREVER_US, Instant, Meaning

_NO_SIGNS_OF_PROCESS = (GuestChangeKind.ORDER, GuestChangeKind.SEEN)

_ERRORS_OF_SETTINGS = ("storage-disabled", "storage-undefined", "hook-script")
_MISSING_FILE = LazyPattern(r":(?:iso|snippets)/[^']*' does not exist")
"""A disk can also seem to be missing because its storage did not come back, so only these files count."""


def find_run_until(view: TimelineIndex, guest: str, home: str, death: NodeDeath) -> GuestReport | None:
    """Return what shows or implies that a guest was running on a node until that went down.

    `home` is the configured node of the guest. The result `is_inferred` if only “Start at boot” suggests it.
    """
    witness = witness_of_run(view, guest, home, death)
    if witness is not None and not witness.is_inferred:
        return witness
    if _has_older_defect(view, guest, death.at):
        return None
    if witness is None and _is_meant_to_return(view, guest, home, death) and _may_have_run(view, guest, death):
        return GuestReport(death.at, guest, is_running=True, evidence=(), is_inferred=True)
    return witness


def crashes_before_logs(view: TimelineIndex, known: Sequence[NodeDeath]) -> Iterator[NodeDeath]:
    """Yield the unclean ends that only the next boot shows, as in `journalctl -b`. That boot is their latest time."""
    for boot in first_boots.track(view):
        booted = boot.start
        if booted is None or boot.fields["manner"] != BootManner.UNCLEAN:
            continue
        if not any(death.node == boot.node and death.at <= booted for death in known):
            yield NodeDeath(Instant(booted.us - 1, meaning=Meaning.DETECTED), boot.node, booted, boot.evidence[:1])


def _has_older_defect(view: TimelineIndex, guest: str, since: Instant) -> bool:
    """Return whether the next start of a guest failed on something that neither a crash nor a boot can have caused."""
    start = next_start(view, guest, since)
    if start is None or start.has_succeeded:
        return False
    known = look_up_error(start.status)
    return bool(_MISSING_FILE.search(start.status)) or (known is not None and known.meaning.id in _ERRORS_OF_SETTINGS)


def _is_meant_to_return(view: TimelineIndex, guest: str, home: str, death: NodeDeath) -> bool:
    """Return whether a node started a guest when it came back, or would have if its boot had got that far."""
    if death.back is None:
        return False
    if start := autostarts_after(view, death.node, death.at).get(guest):
        # After a gap in the log, the start can be that of a later boot.
        return start.at.us - death.back.us <= AUTOSTART_US or view.covered(death.node, death.back.plus(60), start.at)
    if home != death.node or not starts_at_boot(view, guest, home, death.back):
        return False
    # HA ignores “Start at boot”. Any other guest that the boot passed over was added or changed later.
    managed = setup_of(view).ha_resource(guest, death.at).value
    is_due = managed.should_run if managed else not was_passed_over_at_boot(view, guest, home, death.back)
    if not is_due:
        return False
    # An excerpt that lacks the start of all guests would make each of them look down.
    return has_logged_autostart(view, view.boot_at(home, death.back)) or guest in _listed_as_stopped(view)


@remembered
def _listed_as_stopped(view: TimelineIndex) -> set[str]:
    return {listing.guest for listing in listed_as_stopped(view)}


def _may_have_run(view: TimelineIndex, guest: str, death: NodeDeath) -> bool:
    """Return whether nothing shows that a guest was stopped or elsewhere, and no log would have shown its start."""
    report = newest_report(view, guest, death.at)
    if report is not None and (not report.is_running or report.node not in ("", death.node)):
        return False
    return not _shows_all_starts(view, view.boot_at(death.node, death.at), death.at)


def _shows_all_starts(view: TimelineIndex, boot: Boot | None, until: Instant) -> bool:
    """Return whether the log of a boot is complete from its start of all guests until a time."""
    if boot is None or boot.start is None or not has_logged_autostart(view, boot):
        return False
    # The journal begins a moment after its boot.
    return view.covered(boot.node, min(boot.start.plus(60), until), until)


def stops_in_broken_shutdowns(view: TimelineIndex, changes: Sequence[GuestChange]) -> Iterator[GuestChange]:
    """Yield the stop of each guest without an earlier line, if the log of a shutdown breaks off before it is reached."""
    telling = (change for change in reversed(changes) if change.what not in _NO_SIGNS_OF_PROCESS)
    first_signs_us = {change.guest: change.at.us for change in telling}
    for boot in view.boots:
        if boot.end is None or not _has_broken_off(view, boot, boot.end) or _shows_all_starts(view, boot, boot.end):
            continue
        # The log can break off long before the guest does, as when its disk has stalled.
        end = NodeDeath(boot.end.meant_as(Meaning.LAST_LINE), boot.node, boot.next_start, boot.evidence[:1])
        for guest in autostarts_after(view, boot.node, end.at):
            is_unknown = first_signs_us.get(guest, FOREVER_US) > end.at.us
            if is_unknown and _may_have_run(view, guest, end) and not _has_older_defect(view, guest, end.at):
                yield GuestChange(end.at, guest, GuestChangeKind.STOPPED, boot.node, evidence=end.evidence)


def _has_broken_off(view: TimelineIndex, boot: Boot, end: Instant) -> bool:
    """Return whether a shutdown began to stop all guests, and its log ends before that is done."""
    if boot.manner is not BootManner.CLEAN:
        return False
    tasks = view.events_between(boot.node, boot.start.us if boot.start else 0, end.us, "pve_guests_stop")
    began = next((at for at, task in reversed(tasks) if task.fields.get("type") == "stopall"), None)
    if began is None:
        return False
    results = view.events_between(boot.node, began.us, end.us, "task.end")
    return not any(result.fields.get("type") == "stopall" for _, result in results)
