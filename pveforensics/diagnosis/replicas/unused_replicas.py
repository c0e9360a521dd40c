"""Finds guests that HA recovered to a replica on which they never started. All their data is still on the old node."""

from collections.abc import Iterator, Sequence

from pveforensics.diagnosis.replicas.data_on_old_node import was_replicated_back
from pveforensics.history.guests.data_ages import recovered_by
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind, changes_by_guest
from pveforensics.history.guests.moves import MoveKind, moves_of
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import Guest


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the state `on_unused_replica` of `guest:<sid>@<new node>`, unless the old node was overwritten since.

    The job reverses when the configuration moves, and also runs for a stopped guest
    (pve-guest-common:src/PVE/ReplicationState.pm).
    """
    outages = (interval for interval in intervals if interval.state == "down" and interval.end is None)
    down = {outage.subject.removeprefix("guest:").partition("@")[0] for outage in outages}
    for sid in sorted(down.intersection(configuration.guests)):
        yield from _unused_replica(view, configuration, configuration.guests[sid])


def _unused_replica(view: TimelineIndex, configuration: Configuration, guest: Guest) -> Iterator[Interval]:
    sid = guest.sid
    node = guest.landed or guest.node
    recovery = _failed_recovery(changes_by_guest(view).get(sid, ()))
    if recovery is None or recovery.was == node:
        return
    moves = moves_of(view, sid).between(MoveKind.HA_RECOVERY, recovery.at.us, recovery.at.us)
    replica = next((move.replica.value for move in moves if move.replica), None)
    # Only a job that exists now can overwrite the old node, even if it is newer than the recovery.
    job = next((job for job in configuration.jobs_of(guest.vmid) if job.target in (recovery.was, node)), None)
    if replica is None or job is None:
        return
    recovered = recovered_by(moves[0], replica)._replace(job=job, after=node)
    if not was_replicated_back(view, configuration, recovered):
        fields = {"guest": sid, "node_before": recovery.was, "node_after": node, "jobid": job.id}
        lines = distinct_lines(*recovery.evidence, job.evidence)
        yield Interval(f"guest:{sid}@{node}", "on_unused_replica", recovery.at, None, fields, lines)


def _failed_recovery(changes: Sequence[GuestChange]) -> GuestChange | None:
    """Return the first recovery since a guest last ran, if a start has failed after it."""
    recovery = None
    has_failed = False
    for change in changes:
        if change.what in (GuestChangeKind.STARTED, GuestChangeKind.SEEN):
            recovery = None
        elif change.what is GuestChangeKind.RECOVERED and recovery is None:
            recovery = change
            has_failed = False
        elif change.what is GuestChangeKind.FAILED or (change.was, change.to) == ("started", "error"):
            has_failed = True
    return recovery if has_failed else None
