"""Determines what became of the data that only a failed node had, after its guest was restarted on a replica."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from pveforensics.history.replicas.finished_migrations import last_arrivals
from pveforensics.history.trackers.guest.guest_changes import GuestChangeKind, changes_by_guest
from pveforensics.history.trackers.storage.replication import FAILED, QUIET_US, REFUSED
from pveforensics.index.by_node import remembered
from pveforensics.index.logged_runs import logged_runs
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.successful_runs import runs_copied_to
from pveforensics.setup.parts import Disk, NodeDatasets, ReplicationJob, copied_runs
from pveforensics.timebase import SECOND, Instant

_DISKS_WITH_DATA = ("disk", "rootfs", "mount")
_FIRST_RUN_S = 300
"""A job normally runs about a minute after its target has returned."""


class RecoveredGuest(NamedTuple):
    """A guest that HA moved from the node `before`, which failed at `lost`, to the node `after`.

    It runs on the replica from the `last` run of `job`, or on a disk that is `left_over` without a job. `disks` holds
    the age of each disk's data in seconds. The guest had left `before` by `left_by`, and that node was up again at
    `returned`. If nobody saw it fail, `lost` is only its last record, and it may have run for `unseen_s` more seconds.
    """

    sid: str
    job: ReplicationJob
    before: str
    after: str
    lost: Instant | None
    last: Instant | None
    disks: dict[str, float]
    left_over: bool = False
    left_by: Instant | None = None
    returned: Instant | None = None
    unseen_s: float = 0.0

    @property
    def age(self) -> float | None:
        """The greatest possible age of the data in seconds: of the oldest disk, or else since the last known run."""
        if self.disks:
            return max(self.disks.values()) + self.unseen_s
        if self.lost is None or self.last is None:
            return None
        return self.lost.seconds_since(self.last) + self.unseen_s


class SavedVolumes(NamedTuple):
    """The volumes on the old node that hold the guest's former disks under other names.

    `saved` is `yes` if snapshots prove that for every disk, `likely` if only the names suggest it, and otherwise `no`.
    """

    saved: str = "no"
    names: tuple[str, ...] = ()


def was_replicated_back(view: TimelineIndex, configuration: Configuration, found: RecoveredGuest) -> bool:
    """Return whether the guest's disks have been replicated or migrated to the old node since the recovery.

    Any run from the new node after the failure counts, however late the first sign of the restart is. A snapshot does
    not show the direction of its run, so it counts only if the guest had left the old node by then.
    """
    if found.left_by is None:
        return False
    if any(run.us > found.left_by.us for run in runs_copied_to(configuration, found.before, found.job.id)):
        return True
    since = found.lost or found.left_by
    has_run = any(run.us > since.us for run in _runs_from_new_node(view, configuration, found))
    return has_run or _was_migrated_back(view, found, found.left_by)


def _runs_from_new_node(view: TimelineIndex, configuration: Configuration, found: RecoveredGuest) -> Iterator[Instant]:
    """Yield a time within each successful run of the job that the new node has logged or recorded."""
    if recorded := configuration.sync(found.job.vmid, found.after, found.before).last:
        yield recorded
    for at, _ in view.events_with(found.after, "jobid", found.job.id, "replication.run_ok"):
        yield at
    # The first run back uses a snapshot from the old node as its base, which can be later than that node's last line.
    for run in logged_runs(view, found.after, found.job.id):
        if found.left_by is not None and run.us > found.left_by.us:
            yield run


def _was_migrated_back(view: TimelineIndex, found: RecoveredGuest, since: Instant) -> bool:
    """Return whether the guest was migrated to the old node, according to HA or both nodes. That runs the job."""
    if last_arrivals(view, found.sid).get(found.before, since).us > since.us:
        return True
    last_us = _last_changes_us(view, found.sid)
    steps = ((GuestChangeKind.MOVED, found.after), (GuestChangeKind.STARTED, found.before))
    return all(last_us.get(step, since.us) > since.us for step in steps)


@remembered
def _last_changes_us(view: TimelineIndex, sid: str) -> dict[tuple[GuestChangeKind, str], int]:
    """Return when each kind of change last happened to a guest on each node."""
    return {(change.what, change.node): change.at.us for change in changes_by_guest(view).get(sid, ())}


def may_have_run_unseen(view: TimelineIndex, configuration: Configuration, found: RecoveredGuest) -> bool:
    """Return whether the job has had time to run back to the old node, although no file would show that.

    A successful run leaves no line in the journal, and neither does a disabled job. Without the job's state, a long
    silence after the return of the old node can mean either. Without the log of the new node, not even a failed
    run would show, so it is enough that another log continues for a few minutes.
    """
    job = found.job
    if found.returned is None or job.disabled or configuration.sync(job.vmid, found.after, found.before).last_known:
        return False
    if runs_copied_to(configuration, found.before, job.id):
        return False  # A run back would have left a newer snapshot.
    soon = found.returned, found.returned.plus(_FIRST_RUN_S)
    if not view.boots_of(found.after):
        return any(view.covered(node, *soon) for node in view.nodes)
    failures = (at for at, _ in view.events_with(found.after, "jobid", job.id, FAILED, *REFUSED))
    quiet_since = max((found.returned, *failures))
    return view.covered(found.after, quiet_since, quiet_since.plus(QUIET_US / SECOND))


def find_saved_volumes(configuration: Configuration, found: RecoveredGuest, *, is_replaced: bool) -> SavedVolumes:
    """Return the volumes in which an administrator has set aside the guest's disks on the old node.

    A disk that still has its name there and has not been replaced (`is_replaced`) is the original, so any similar
    volume is merely a copy of unknown age.
    """
    guest = configuration.guests.get(found.sid)
    listing = configuration.listing(found.before)
    disks = [disk for disk in (guest.disks if guest else ()) if _is_replicated_data(configuration, disk)]
    volumes: dict[str, bool] = {}
    for disk in disks:
        if is_replaced or configuration.holds(found.before, disk) is False:
            others = (
                name for name in listing.possible_copies(disk, found.job.id) if name != configuration.dataset(disk)
            )
            volumes |= _former_disk(listing, others, disk, found, is_only_disk=len(disks) == 1)
    if not volumes or len(volumes) < len(disks):
        return SavedVolumes(names=tuple(volumes))
    return SavedVolumes("yes" if all(volumes.values()) else "likely", tuple(volumes))


def _is_replicated_data(configuration: Configuration, disk: Disk) -> bool:
    return disk.kind in _DISKS_WITH_DATA and disk.replicated and bool(configuration.dataset(disk))


def _former_disk(
    listing: NodeDatasets, names: Iterable[str], disk: Disk, found: RecoveredGuest, *, is_only_disk: bool
) -> dict[str, bool]:
    """Return the dataset that holds a disk as it was at the failure, and whether a snapshot proves it.

    A renamed volume keeps the snapshot of the last sync. One with an older snapshot was set aside on another occasion,
    and one without later writes may be a backup of that snapshot. The result is empty if no dataset fits.
    """
    has_disk_name = re.compile(rf"{re.escape(disk.name)}(?!\d)").search
    suggested: dict[str, bool] = {}
    for name in names:
        newest_run = max(copied_runs(listing.snapshots.get(name, ()), found.job.id), default=0)
        if not has_disk_name(name) and not (newest_run and is_only_disk):
            continue
        is_last_sync = found.last is not None and abs(newest_run * SECOND - found.last.us) <= SECOND
        has_later_writes = listing.datasets.get(name, {}).get("written") not in ("0", "0B")
        if is_last_sync and has_later_writes:
            return {name: True}
        if is_last_sync or not listing.snapshots:
            suggested = {name: False}
    return suggested
