"""The nodes that had a guest, in order, and on which of them it ran. Only there can it have written to local disks."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.history.guests.guest_changes import GuestChangeKind, changes_by_guest
from pveforensics.history.guests.moves import MoveKind, find_stays
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.timebase import FOREVER_US, Instant

_ARRIVALS = {"migration": MoveKind.MIGRATION, "recovery": MoveKind.HA_RECOVERY}


class Stay(NamedTuple):
    """A period in which a node had the configuration of a guest. It has no `since` if the logs begin within it."""

    guest: str
    node: str
    arrival: MoveKind
    came_from: str
    since: Instant | None
    until: Instant | None
    ran_from: Instant | None
    """Its first logged start on this node."""
    has_run: bool
    """False only if the logs show that it did not run here."""
    evidence: tuple[Evidence, ...]


@remembered
def stays_of(view: TimelineIndex, guest: str) -> Sequence[Stay]:
    """Return the stays of a guest such as `vm:100`."""
    return list(_follow_guest(view, guest))


def last_running_stay(view: TimelineIndex, guest: str, before: Instant) -> Stay | None:
    """Return where a guest last ran before a time."""
    for stay in reversed(stays_of(view, guest)):
        began = stay.ran_from or stay.since
        if stay.has_run and (began is None or began < before):
            return stay
    return None


def _follow_guest(view: TimelineIndex, guest: str) -> Iterator[Stay]:
    changes = changes_by_guest(view).get(guest, [])
    by_time = TimeSequence(changes, lambda change: change.at)
    # A migration starts the guest on its target before the stay on its source ends.
    earliest_us = 0
    for hosted in find_stays(changes):
        node, came_from = hosted.fields["node"], hosted.fields["came_from"]
        since, until = hosted.start, hosted.end
        nearby = by_time.between(earliest_us, until.us if until else FOREVER_US)
        own = [change for change in nearby if change.node == node]
        ran_from = next((change.at for change in own if change.what is GuestChangeKind.STARTED), None)
        has_failed = any(change.what is GuestChangeKind.FAILED for change in own)
        would_log_start = since is not None and (has_failed or view.covered(node, since, until or since))
        arrival = _ARRIVALS.get(hosted.fields["arrived_by"], MoveKind.UNKNOWN)
        has_run = ran_from is not None or not would_log_start
        yield Stay(guest, node, arrival, came_from, since, until, ran_from, has_run, hosted.evidence)
        earliest_us = since.us if since else 0
