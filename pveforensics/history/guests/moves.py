"""Which node had a guest when, how it got there, and whether it arrived with its current data or on a replica."""

from collections.abc import Container, Iterator, Sequence
from enum import StrEnum
from itertools import dropwhile

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import (
    DOWN,
    ORDER_HOLDS_US,
    PROCESS_ENDED,
    RECOVERY_US,
    GuestChange,
    GuestChangeKind,
    changes_by_guest,
)
from pveforensics.history.guests.lost_nodes import when_node_returned, when_node_was_lost
from pveforensics.history.jobs.reversed_jobs import find_former_node
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.index.by_node import remembered, sort_times_by_name
from pveforensics.index.finished_tasks import FinishedTask, finished_tasks, start_of_task_index
from pveforensics.index.row_times import newest_time
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Evidence, Interval
from pveforensics.setup.basis import Dated
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Replica, ReplicationJob
from pveforensics.timebase import FOREVER_US, MINUTE, Instant

MOVING_STATES = ("migrate", "relocate")
_MIGRATION_OUTCOMES = (GuestChangeKind.MOVED, GuestChangeKind.MOVE_ABORTED)
_STOPPING_STATES = ("request_stop", "stopped")
_ENDED_BOOTS = (BootManner.CLEAN, BootManner.UNCLEAN)
MIGRATION_TASKS = ("qmigrate", "vzmigrate")
_BOOT_AND_MIGRATION_S = 90
"""A failed node needs longer than this to boot, regain its HA lock and migrate a guest."""
_TASK_END_S = 60
"""A migration task has ended this long after its guest began to run on the target."""
_START_TASK_S = 10
"""A start task has ended this long after the process of its guest was started."""
_FILE_MOVE_S = 5
"""A recovery has rewritten the file of its guest this long after it was logged."""


class MoveKind(StrEnum):
    """How a guest changed nodes. Only a migration takes its current local disks along."""

    MIGRATION = "migration"
    HA_RECOVERY = "recovery"
    BY_HAND = "by_hand"
    UNKNOWN = "unknown"


class Move(Struct, frozen=True):
    """A change of a guest's node. `source` or `target` is empty if no log names it."""

    guest: str
    kind: MoveKind
    source: str
    target: str
    at: Instant
    evidence: tuple[Evidence, ...] = ()
    replica: Dated[Replica] | None = None
    """The local disks that the guest found on the target. It is never set if the move may have been a migration."""


class Whereabouts(Struct):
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
        if word.node == self.arrival.node and basis_of_arrival(self.arrival) == "handed_to_lrm":
            self.arrival = word

    def _take_state(self, word: GuestChange) -> None:
        """Apply a change of the guest's HA state."""
        if word.to in MOVING_STATES:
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
        if word.what in PROCESS_ENDED:
            return not self.migration
        return word.what == GuestChangeKind.ORDER and word.to == "stop"


def basis_of_arrival(arrival: GuestChange) -> str:
    """Return the kind of evidence which shows that the guest is running on its node."""
    if arrival.what == GuestChangeKind.STARTED:
        return "start_logged"
    if arrival.what == GuestChangeKind.SEEN:
        return "seen_running"
    return "migrated" if arrival.was in MOVING_STATES else "handed_to_lrm"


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
    whereabouts = Whereabouts(first)
    came_from = first.was if first.what is GuestChangeKind.RECOVERED else ""
    stay = _stay_from(first, first.node, came_from, _kind_of_arrival(first))
    for change in located:
        if whereabouts.migration == "done" and starts_migration(change, sources):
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
        # The target of an offline migration may have logged nothing, but a recovery names its source.
        previous = change.was if change.what is GuestChangeKind.RECOVERED else previous
        stay = _stay_from(change, node, previous if node != previous else "", arrived_by)
    yield stay


def _from_first_location(changes: Sequence[GuestChange], sources: Container[str]) -> Sequence[GuestChange]:
    """Return the changes of a guest from the first one that shows its node."""
    return list(dropwhile(lambda change: not _shows_node(change, sources), changes))


def starts_migration(change: GuestChange, sources: Container[str]) -> bool:
    """Return whether a change requests a migration on one of these nodes."""
    return change.what is GuestChangeKind.ORDER and change.to == "move" and change.node in sources


def _shows_node(change: GuestChange, sources: Container[str]) -> bool:
    """Return whether a change shows where a guest is. Any node can log a request, so only a migration's source counts."""
    if change.what is GuestChangeKind.ORDER:
        return starts_migration(change, sources)
    return bool(change.node) and change.what not in PROCESS_ENDED


def _kind_of_arrival(change: GuestChange, *, was_migrating: bool = False) -> str:
    """Return how a line brings a guest to its node, or an empty string if it only shows the guest there."""
    if change.what is GuestChangeKind.RECOVERED or (change.what is GuestChangeKind.STATE and change.was in DOWN):
        return "recovery"
    if was_migrating or (change.what is GuestChangeKind.STATE and change.was in MOVING_STATES):
        return "migration"
    return "start" if change.what is GuestChangeKind.STARTED else ""


def _stay_from(change: GuestChange, node: str, came_from: str, arrived_by: str) -> Interval:
    fields = {"node": node, "arrived_by": arrived_by, "came_from": came_from}
    return Interval(f"guest:{change.guest}", "hosted", change.at if arrived_by else None, None, fields, change.evidence)


def last_migrations(changes: Sequence[GuestChange]) -> dict[str, GuestChange]:
    """Return the line at which HA last finished a live migration of each guest, which shows that it was running."""
    return {change.guest: change for change in changes if (change.was, change.to) == ("migrate", "started")}


class GuestMoves:
    """The moves of one guest."""

    def __init__(self, view: TimelineIndex, guest: str) -> None:
        self._view = view
        self._guest = guest
        changes = changes_by_guest(view).get(guest, [])
        self._changes = TimeSequence(changes, lambda change: change.at)
        self._stays = list(find_stays(changes))
        self.from_lost_nodes = list(self._add_former_nodes(changes))
        """The absence of each node from which the guest came, according to its job alone."""
        migrations = self._with_tasks(list(_logged_migrations(guest, self._stays)))
        moves = sorted((*migrations, *self._recoveries(changes)), key=lambda move: move.at.us)
        self._moves = TimeSequence(moves, lambda move: move.at)

    def _add_former_nodes(self, changes: Sequence[GuestChange]) -> Iterator[Interval]:
        for position, stay in enumerate(self._stays):
            since = stay.start or changes[0].at
            if loss := find_former_node(self._view, stay, since):
                fields = {**stay.fields, "came_from": loss.node, "arrived_by": "start"}
                self._stays[position] = replace(stay, start=since, fields=fields)
                yield loss

    def _recoveries(self, changes: Sequence[GuestChange]) -> Iterator[Move]:
        for change in changes:
            if change.what is GuestChangeKind.RECOVERED and change.was != change.node:
                move = Move(self._guest, MoveKind.HA_RECOVERY, change.was, change.node, change.at, change.evidence)
                yield self._with_replica(move, change.at)

    def _with_tasks(self, logged: Sequence[Move]) -> Iterator[Move]:
        """Yield the logged migrations, and those that only their task shows."""
        yield from logged
        by_time = TimeSequence(logged, lambda move: move.at)
        for task in finished_tasks(self._view, *MIGRATION_TASKS).get(self._guest.partition(":")[2], ()):
            if all(move.source != task.node for move in by_time.between(task.start.us, task.end.us + MINUTE)):
                yield Move(self._guest, MoveKind.MIGRATION, task.node, self._target_of(task), task.end, task.evidence)

    def _target_of(self, task: FinishedTask) -> str:
        """Return the node that started the guest during a migration, or an empty string."""
        changes = self._changes.between(task.start.us - MINUTE, task.end.us)
        starts = (change.node for change in reversed(changes) if change.what is GuestChangeKind.STARTED)
        return next((node for node in starts if node != task.node), "")

    def between(self, kind: MoveKind, first_us: int, last_us: int = FOREVER_US) -> list[Move]:
        """Return the logged moves of one kind in a period."""
        return [move for move in self._moves.between(first_us, last_us) if move.kind is kind]

    def node_at(self, at: Instant, last_node: str) -> str:
        """Return the node from which the guest moved next, or else the one that has it in the end."""
        move = self._moves.first_from(at.us + 1)
        return move.source if move else last_node

    def routes_of(self, job: ReplicationJob) -> Iterator[tuple[int, str, str]]:
        """Yield since when a job has had each source and target, the newest first.

        A job is reversed when its guest moves to its target, and otherwise keeps that target. The file shows this only
        after the next pass of the scheduler (pve-guest-common:src/PVE/ReplicationState.pm).
        """
        node = setup_of(self._view).last_nodes.get(self._guest) or job.source
        target = job.source if job.target == node else job.target
        for stay in reversed(self._stays):
            for earlier, arrived in ((stay.fields["node"], stay.end), (stay.fields["came_from"], stay.start)):
                if earlier not in ("", node):
                    # A move that no line shows came after the last line about the guest.
                    yield (arrived or changes_by_guest(self._view)[self._guest][-1].at).us, node, target
                    node, target = earlier, node if target == earlier else target
        yield 0, node, target

    def route_at(self, job: ReplicationJob, at: Instant) -> tuple[str, str]:
        """Return the source and the target that a job of the guest had at a time."""
        return next((source, target) for since_us, source, target in self.routes_of(job) if since_us <= at.us)

    def during(self, down: Interval) -> Move | None:
        """Return the move by which a downtime ended on another node. A changed node alone proves no recovery."""
        source = down.fields.get("node_before", "")
        target = down.fields.get("node_after", "")
        if not source or target in ("", source) or down.end is None:
            return None
        move = replace(self._departure(down, source, down.end), target=target, replica=None)
        is_unexplained = move.kind is MoveKind.UNKNOWN
        if move.kind is MoveKind.MIGRATION or (is_unexplained and self._may_have_migrated(down, source, down.end)):
            return move
        if is_unexplained and self._was_unmanaged(down.end):
            move = replace(move, kind=MoveKind.BY_HAND)
        return self._with_replica(move, down.start)

    def takeover(self, twice: Interval, last_node: str) -> Move | None:
        """Return the move of a guest that a user started a second time, if the second node then kept the guest."""
        source, target = twice.fields["other"], twice.node
        if twice.fields["by"] or twice.start is None or twice.end is None:
            return None
        if twice.fields.get("surplus", source) != source or self.node_at(twice.end, last_node) != target:
            return None
        move = Move(self._guest, MoveKind.BY_HAND, source, target, twice.start, twice.evidence)
        return self._with_replica(move, twice.start)

    def _departure(self, down: Interval, source: str, end: Instant) -> Move:
        """Return how the guest left its node. A recovery outranks a migration, which can only have followed it."""
        since_us = down.start.us if down.start else end.us - RECOVERY_US
        if recoveries := self.between(MoveKind.HA_RECOVERY, since_us, end.us):
            return replace(recoveries[-1], source=source)
        if down.fields["state"] in ("fence", "recovery"):
            return Move(self._guest, MoveKind.HA_RECOVERY, source, "", end, down.evidence)
        # A restart migration starts the container on the target before its task ends.
        move = self._moves.first_from(since_us)
        if move and move.kind is MoveKind.MIGRATION and move.source in ("", source) and move.at.us <= end.us + MINUTE:
            return move
        return Move(self._guest, MoveKind.UNKNOWN, source, "", end, down.evidence)

    def _may_have_migrated(self, down: Interval, source: str, end: Instant) -> bool:
        """Return whether the logs leave room for a migration during a downtime."""
        start = down.start
        if start is None:
            return True
        step = self._last_migration_step(start, end)
        if step is not None and step.to in ("move", *MOVING_STATES):
            return True
        if step is not None and step.what is GuestChangeKind.MOVE_ABORTED and step.at > start:
            return False
        is_unobserved = self._was_source_unobserved(down, source, start, end)
        return is_unobserved and not self._lists_no_migration(source, start, end)

    def _lists_no_migration(self, source: str, start: Instant, end: Instant) -> bool:
        """Return whether the task list of a node, which outlives its journal, covers a period and has no attempt."""
        listed_from = start_of_task_index(self._view, source)
        last_sign = self._view.last_sign(source)
        if listed_from is None or last_sign is None or listed_from > start or last_sign < end.plus(_TASK_END_S):
            return False
        attempts = _migration_attempts(self._view, source).get(self._guest)
        return attempts is None or not attempts.any_between(start.us - ORDER_HOLDS_US["move"], end.us)

    def _was_source_unobserved(self, down: Interval, source: str, start: Instant, end: Instant) -> bool:
        """Return whether the source may have been up at a time of the downtime that its log does not cover."""
        returned = when_node_returned(self._view, source, start)
        is_back = returned is not None and returned.us < end.us
        if down.fields["start_basis"] != "node_end":
            went_down = None if is_back else self._view.ends_of_boots(source, *_ENDED_BOOTS).after(start.us)
            return not self._view.covered(source, start, min(went_down or end, end))
        if returned is None or not is_back:
            return False
        is_managed = setup_of(self._view).ha_resource(self._guest, start).value is not None
        if is_managed and end.seconds_since(returned) < _BOOT_AND_MIGRATION_S:
            return False
        # A migration runs the replication job, so there was none while that has not succeeded.
        if setup_of(self._view).is_unsynced_since(self._guest, returned):
            return False
        return down.fields["end_basis"] == "seen_running" or not self._view.covered(source, returned.plus(1), end)

    def _last_migration_step(self, start: Instant, end: Instant) -> GuestChange | None:
        """Return the last request or outcome of a migration that can belong to a downtime."""
        for change in reversed(self._changes.between(start.us - ORDER_HOLDS_US["move"], end.us)):
            is_request = change.to in ("move", *MOVING_STATES)
            if is_request or change.what in _MIGRATION_OUTCOMES or change.was in MOVING_STATES:
                return change
        return None

    def _was_unmanaged(self, at: Instant) -> bool:
        """Return whether HA did not manage the guest at a start. It would have carried out a user's request itself."""
        resource = setup_of(self._view).ha_resource(self._guest, at)
        if resource.is_shown:
            return resource.value is None
        starts = self._changes.between(at.us, at.plus(_START_TASK_S).us)
        return any(start.what is GuestChangeKind.STARTED and start.to == "user" for start in starts)

    def _with_replica(self, move: Move, noticed: Instant | None) -> Move:
        lost = when_node_was_lost(self._view, move.source, noticed) if noticed else None
        arrived = move.at.plus(_FILE_MOVE_S)
        jobs = setup_of(self._view).replication(self._guest, newest_time(self._view)).or_else(())
        nodes = (move.source, move.target)
        between = {job.id for job in jobs if self.route_at(job, lost or move.at) == nodes}
        if not between and move.kind is MoveKind.UNKNOWN and len(jobs) == 1:
            between = {jobs[0].id}  # Unlogged moves through a third node may have changed its target.
        return replace(move, replica=setup_of(self._view).replica(self._guest, nodes, lost, arrived, between))


@remembered
def _migration_attempts(view: TimelineIndex, node: str) -> dict[str, SortedTimes]:
    tasks = (task for task in tasks_of_node(view, node) if task.type in MIGRATION_TASKS)
    return sort_times_by_name((task.guest, task.start) for task in tasks if task.start)


def _logged_migrations(guest: str, stays: Sequence[Interval]) -> Iterator[Move]:
    """Yield the migration with which each stay began, at the time at which the guest left its previous node."""
    departed = None
    for stay in stays:
        at = departed or stay.start
        if stay.fields["arrived_by"] == "migration" and at is not None:
            yield Move(guest, MoveKind.MIGRATION, stay.fields["came_from"], stay.fields["node"], at, stay.evidence[:1])
        departed = stay.end


@remembered
def moves_of(view: TimelineIndex, guest: str) -> GuestMoves:
    """Return the moves of a guest such as `vm:100`."""
    return GuestMoves(view, guest)
