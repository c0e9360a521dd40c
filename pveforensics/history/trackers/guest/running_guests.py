"""Determines which node had a guest when, and where a restarted or migrated guest runs at the end of the logs."""

from collections.abc import Container, Iterable, Iterator, Sequence
from itertools import dropwhile

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.nodes import may_have_gone_down
from pveforensics.history.trackers.guest.guest_changes import DOWN, GuestChange, GuestChangeKind
from pveforensics.history.trackers.guest.guest_listings import listed_as_stopped, undated_listings
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval

_MOVING_STATES = ("migrate", "relocate")
_MIGRATION_OUTCOMES = (GuestChangeKind.MOVED, GuestChangeKind.MOVE_ABORTED)
_STOPPING_STATES = ("request_stop", "stopped")


class _Whereabouts(Struct):
    """What the lines read so far show of a guest.

    `arrival` is the last line that shows it starting or arriving on a node. `migration` is `pending` while a migration
    has no outcome, and `done` after one to an unknown node. `incoming` is the start of its process on the target.
    """

    arrival: GuestChange
    is_running: bool = True
    migration: str = ""
    incoming: GuestChange | None = None

    def arrives(self, word: GuestChange) -> None:
        """Record that the guest is on the node of that line."""
        self.arrival, self.migration, self.incoming = word, "", None

    def take(self, word: GuestChange) -> None:
        """Update the guest's node, its migration and whether it is running from its next logged change."""
        is_here = word.node == self.arrival.node
        if word.what == GuestChangeKind.STARTED:
            self._take_start(word)
        elif word.what == GuestChangeKind.STATE:
            self._take_state(word)
        elif word.what == GuestChangeKind.SEEN:
            self._take_sighting(word)
        elif word.what == GuestChangeKind.ORDER and word.to == "move":
            self.migration = "pending"
        elif word.what == GuestChangeKind.MOVED and is_here:
            self.migration = "done"
            if self.incoming is not None:
                self.arrives(self.incoming)
        elif word.what == GuestChangeKind.MOVE_ABORTED and is_here:
            # The guest stays on its node, so this only clears the pending migration.
            self.arrives(self.arrival)
        elif self._is_end(word):
            self.is_running = False

    def _take_start(self, word: GuestChange) -> None:
        """Apply a start. During a migration, a start on another node is only the incoming process."""
        if self.migration == "pending" and self.is_running and word.node != self.arrival.node:
            self.incoming = word
        else:
            self.arrives(word)
            self.is_running = True

    def _take_sighting(self, word: GuestChange) -> None:
        """Confirm that the guest is running on the node to which HA had only assigned it so far."""
        if word.node == self.arrival.node and _basis(self.arrival) == "handed_to_lrm":
            self.arrival = word

    def _take_state(self, word: GuestChange) -> None:
        """Apply a change of the guest's HA state."""
        if word.to in _MOVING_STATES:
            self.migration = "pending"
        elif word.to in _STOPPING_STATES:
            self.is_running = False
        elif word.to == "started" and word.node and word.was != "freeze":
            # HA has assigned the guest to this node. If it was there already, the earlier line remains the evidence.
            self.arrives(self.arrival if word.node == self.arrival.node else word)

    def _is_end(self, word: GuestChange) -> bool:
        """Return whether a logged change shows that the guest failed, stopped, or was asked to stop.

        A failure counts on any node, and the rest only on the guest's current node. The end of its process does not
        count during or after a migration, which always ends one of the guest's two processes.
        """
        if word.what == GuestChangeKind.FAILED:
            return True
        if word.node != self.arrival.node:
            return False
        if word.what in (GuestChangeKind.ENDED, GuestChangeKind.UNIT_ENDED):
            return not self.migration
        return word.what == GuestChangeKind.ORDER and word.to == "stop"


def find_stays(changes: Sequence[GuestChange]) -> Iterator[Interval]:
    """Yield `guest:<sid>` hosted for each period in which a node had a guest, whether or not it was running.

    `arrived_by` is `migration`, `recovery` or `start`. It is empty if the guest was already there, and the period then
    has no start. `came_from` is the previous node, if that is known.
    """
    for guest_changes in group_by_key((change.guest, change) for change in changes).values():
        sources = {change.node for change in guest_changes if change.what in _MIGRATION_OUTCOMES}
        if located := _from_first_location(guest_changes, sources):
            yield from _stays_of_guest(located, sources)


def _stays_of_guest(located: Sequence[GuestChange], sources: Container[str]) -> Iterator[Interval]:
    """Yield the stays of one guest. The first change shows its node, and `sources` logged the end of a migration."""
    first = located[0]
    whereabouts = _Whereabouts(first)
    stay = _first_stay(first)
    for change in located:
        if whereabouts.migration == "done" and _starts_migration(change, sources):
            # The target of the last migration logged no start, but it is the source of the next one.
            yield stay
            fields = {"node": change.node, "arrived_by": "migration", "came_from": stay.fields["node"]}
            stay = replace(stay, start=stay.end, end=None, fields=fields, evidence=stay.evidence[-1:])
            whereabouts.arrives(change)
        was_migrating = bool(whereabouts.migration)
        whereabouts.take(change)
        if change.what is GuestChangeKind.RECOVERED:
            whereabouts.arrives(change)
        node, previous = whereabouts.arrival.node, stay.fields["node"]
        if stay.end is None and (node != previous or whereabouts.migration == "done"):
            stay = replace(stay, end=change.at, evidence=(*stay.evidence, *change.evidence))
        if stay.end is None or (node == previous and whereabouts.migration):
            continue
        yield stay
        arrived_by = _kind_of_arrival(change, was_migrating=was_migrating) or "start"
        stay = _stay_from(change, node, previous if node != previous else "", arrived_by)
    yield stay


def _from_first_location(changes: Sequence[GuestChange], sources: Container[str]) -> Sequence[GuestChange]:
    """Return the changes of a guest from the first one that shows its node."""
    return list(dropwhile(lambda change: not _shows_node(change, sources), changes))


def _starts_migration(change: GuestChange, sources: Container[str]) -> bool:
    return change.what is GuestChangeKind.ORDER and change.to == "move" and change.node in sources


def _shows_node(change: GuestChange, sources: Container[str]) -> bool:
    """Return whether a change shows where a guest is. Any node can log a request, so only a migration's source counts."""
    if change.what is GuestChangeKind.ORDER:
        return _starts_migration(change, sources)
    return bool(change.node) and change.what not in (GuestChangeKind.ENDED, GuestChangeKind.UNIT_ENDED)


def _kind_of_arrival(change: GuestChange, *, was_migrating: bool = False) -> str:
    """Return how a line brings a guest to its node, or an empty string if it only shows the guest there."""
    if change.what is GuestChangeKind.RECOVERED or (change.what is GuestChangeKind.STATE and change.was in DOWN):
        return "recovery"
    if was_migrating or (change.what is GuestChangeKind.STATE and change.was in _MOVING_STATES):
        return "migration"
    return "start" if change.what is GuestChangeKind.STARTED else ""


def _first_stay(change: GuestChange) -> Interval:
    came_from = change.was if change.what is GuestChangeKind.RECOVERED else ""
    return _stay_from(change, change.node, came_from, _kind_of_arrival(change))


def _stay_from(change: GuestChange, node: str, came_from: str, arrived_by: str) -> Interval:
    fields = {"node": node, "arrived_by": arrived_by, "came_from": came_from}
    return Interval(f"guest:{change.guest}", "hosted", change.at if arrived_by else None, None, fields, change.evidence)


def last_migrations(changes: Sequence[GuestChange]) -> dict[str, GuestChange]:
    """Return the line at which HA last finished a live migration of each guest, which shows that it was running."""
    return {change.guest: change for change in changes if (change.was, change.to) == ("migrate", "started")}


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
        whereabouts = _Whereabouts(start)
        for word in _changes_after(start, changes_by_guest[start.guest]):
            whereabouts.take(word)
        arrival = whereabouts.arrival
        has_left_node = whereabouts.migration == "done"
        if whereabouts.is_running and (has_left_node or not may_have_gone_down(view, arrival.node, arrival.at)):
            fields = {"node": "" if whereabouts.migration else arrival.node, "basis": _basis(arrival)}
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
        is_source = status == "running" and any(_starts_migration(change, [listing.node]) for change in own)
        is_latest = all(is_source and _leaves_source_running(change, listing.node) for change in later)
        if is_latest and not may_have_gone_down(view, listing.node, listing.at):
            fields = {"node": listing.node, "status": status}
            yield Interval(f"guest:{listing.guest}", "listed", listing.at, listing.at, fields, listing.evidence)
    yield from undated_listings(view)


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


def _basis(arrival: GuestChange) -> str:
    """Return the kind of evidence which shows that the guest is running on its node."""
    if arrival.what == GuestChangeKind.STARTED:
        return "start_logged"
    if arrival.what == GuestChangeKind.SEEN:
        return "seen_running"
    return "migrated" if arrival.was in _MOVING_STATES else "handed_to_lrm"
