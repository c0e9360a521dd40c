"""Determines where a restarted or migrated guest runs at the end of the logs."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind
from pveforensics.history.guests.guest_listings import listed_as_stopped, undated_listings
from pveforensics.history.guests.guest_witnesses import last_report
from pveforensics.history.guests.moves import (
    Whereabouts,
    basis_of_arrival,
    starts_migration,
)
from pveforensics.history.nodes.states import may_have_gone_down
from pveforensics.index.command_outputs import listed_guests
from pveforensics.index.row_times import is_after_window
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.dated import setup_of


def running_at_end(
    view: TimelineIndex, starts: Iterable[GuestChange], changes: Sequence[GuestChange]
) -> Iterator[Interval]:
    """Yield an open `guest:<sid>` running interval for each restarted guest that still runs at the end of the logs.

    `starts` are the starts that ended a downtime. The later `changes` of each guest are replayed to find its node and
    whether it still runs. A guest whose node went down afterward is left out, unless it had migrated away. The field
    `node` is empty if a migration leaves the location unknown.
    """
    changes_by_guest = group_by_key((word.guest, word) for word in changes)
    for start in starts:
        whereabouts = Whereabouts(start)
        for word in _changes_after(start, changes_by_guest[start.guest]):
            whereabouts.take(word)
        arrival = whereabouts.arrival
        has_left_node = whereabouts.migration == "done"
        if whereabouts.is_running and (has_left_node or not may_have_gone_down(view, arrival.node, arrival.at)):
            fields = {"node": "" if whereabouts.migration else arrival.node, "basis": basis_of_arrival(arrival)}
            yield Interval(f"guest:{start.guest}", "running", arrival.at, None, fields, arrival.evidence)


def listed_at_end(
    view: TimelineIndex, listings: Iterable[GuestChange], changes: Sequence[GuestChange]
) -> Iterator[Interval]:
    """Yield `guest:<sid>` listed for each guest that command output shows after all that the logs say of it.

    `listings` are those of running guests. A stopped guest has the `status` stopped.
    """
    changes_by_guest = group_by_key((change.guest, change) for change in changes)
    running = [(listing, "running") for listing in listings]
    seen_running = {listing.guest for listing, _ in running}
    stopped = [(listing, "stopped") for listing in listed_as_stopped(view) if listing.guest not in seen_running]
    for listing, status in (*running, *stopped):
        own = changes_by_guest[listing.guest]
        later = [change for change in own if change.at.us >= listing.at.us]
        is_source = status == "running" and any(starts_migration(change, [listing.node]) for change in own)
        is_latest = all(is_source and _leaves_source_running(change, listing.node) for change in later)
        if is_latest and not may_have_gone_down(view, listing.node, listing.at):
            fields = {"node": listing.node, "status": status}
            yield Interval(f"guest:{listing.guest}", "listed", listing.at, listing.at, fields, listing.evidence)
    yield from undated_listings(view)
    yield from _sampled_guests(view, changes_by_guest)


def _sampled_guests(view: TimelineIndex, changes: Mapping[str, Sequence[GuestChange]]) -> Iterator[Interval]:
    """Yield the guests that the last sample shows running on a node that is not in the bundle."""
    listed = {guest for guest, _, _ in listed_guests(view)}
    for guest, node in setup_of(view).last_nodes.items():
        report = None if guest in listed else last_report(view, guest)
        if report is None or not (report.is_measured and report.is_running) or is_after_window(view, report.at):
            continue
        is_latest = all(change.at < report.at for change in changes.get(guest, ()))
        if is_latest and not may_have_gone_down(view, node, report.at):
            fields = {"node": node, "status": "running"}
            yield Interval(f"guest:{guest}", "listed", report.at, report.at, fields, report.evidence)


def _leaves_source_running(change: GuestChange, source: str) -> bool:
    """Return whether a change is a step of a live migration that has failed or is still in progress."""
    if change.what is GuestChangeKind.STATE:
        return change.node == source and change.to in ("migrate", "started")
    if change.what in (GuestChangeKind.MOVED, GuestChangeKind.RECOVERED):
        return False
    is_still_there = change.what in (GuestChangeKind.MOVE_ABORTED, GuestChangeKind.SEEN) or change.to == "move"
    return is_still_there or change.node != source


def _changes_after(start: GuestChange, changes: Sequence[GuestChange]) -> Sequence[GuestChange]:
    """Return the changes that follow a start, including those with the same timestamp."""
    identities = [(word.at, word.what, word.evidence) for word in changes]
    return changes[identities.index((start.at, start.what, start.evidence)) + 1 :]
