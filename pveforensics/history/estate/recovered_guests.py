"""Finds guests that HA recovered onto a replica or a leftover disk, and determines how old their data was."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from pveforensics.history.estate import Disk, Estate, ReplicationJob, Storage, copied_runs, replication_snapshot_time
from pveforensics.history.estate.replication_runs import GRACE_S, INTERVALS, longest_interval
from pveforensics.history.evidence import distinct_lines, whole_number
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest_listings import listed_names
from pveforensics.model import Interval
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant, duration_words, upper_bound_words

_NEVER_SHARED_TYPES = ("zfspool", "lvmthin", "btrfs")  # These are local even if storage.cfg marks them as shared.
_LEFT_OVER_FIELDS = ("guest", "vmid", "name", "node_before", "node_after", "age", "data")
_RUN_EVENTS = (
    "replication.snapshot_create",
    "replication.run_ok",
    "replication.job_failed",
    "replication.sync_incremental",
)


class RecoveredGuest(NamedTuple):
    """A guest that HA moved from the node `before`, which failed at `lost`, to the node `after`.

    It runs on the replica from the `last` run of `job`, or on a disk that is `left_over` without a job. `disks` holds
    the age of each disk's data in seconds.
    """

    job: ReplicationJob
    before: str
    after: str
    lost: Instant | None
    last: Instant | None
    disks: dict[str, float]
    left_over: bool = False

    @property
    def age(self) -> float | None:
        """The age of the data in seconds: that of the oldest disk, or else the time since the last known run."""
        if self.disks:
            return max(self.disks.values())
        return self.lost.seconds_since(self.last) if self.lost is not None and self.last is not None else None


def find_data_ages(
    view: TimelineIndex, estate: Estate, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield additional fields for each guest outage, together with the index of that outage in `intervals`.

    Every outage gets the guest's `name`. If the guest was restarted on a replica or an old local disk, the outage also
    gets `data_age_s`, the age of that data in seconds.
    """
    for index, each in enumerate(intervals):
        if _is_down(each):
            recovered = _find_recovery(view, estate, each)
            yield index, {"name": _name_of(view, estate, _sid(each))}
            if recovered is not None and recovered.age is not None:
                yield index, {"data_age_s": f"{recovered.age:.0f}"}


def track(view: TimelineIndex, estate: Estate, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield a state of `guest:<sid>@<new node>` for each guest that was recovered onto local disks.

    The state is `restored` for a replica and `left_over` for a disk that no job updates. It ends if the guest is later
    restored from a backup.
    """
    for down in filter(_is_down, intervals):
        found = _find_recovery(view, estate, down)
        if found is None:
            continue
        subject = f"guest:{_sid(down)}@{found.after}"
        end = _restored_from_backup(view, found.job.vmid, down.end)
        fields = _recovery_fields(view, estate, down, found)
        if found.left_over:
            fields = {name: fields[name] for name in _LEFT_OVER_FIELDS}
            yield Interval(subject, "left_over", down.end, end, fields, down.evidence)
            continue
        synced = (sync.evidence for sync in estate.syncs_of(found.job.vmid) if sync.last is not None)
        lines = (*distinct_lines(next(synced, None), found.job.evidence), *down.evidence)
        yield Interval(subject, "restored", down.end, end, fields, lines)


def _recovery_fields(view: TimelineIndex, estate: Estate, down: Interval, found: RecoveredGuest) -> dict[str, str]:
    """Return the state fields that describe the age of the guest's data and what the old node still has."""
    sid = _sid(down)
    job = found.job
    age = found.age
    age_text = upper_bound_words(age) if age is not None else ""
    differing_ages = found.disks if len(set(found.disks.values())) > 1 else {}
    has_returned = found.lost is not None and view.starts_of_boots(found.before).after(found.lost.us) is not None
    return {
        "guest": sid,
        "vmid": job.vmid,
        "name": _name_of(view, estate, sid),
        "node_before": found.before,
        "node_after": found.after,
        "jobid": job.id,
        "age": age_text,
        "age_s": f"{age:.0f}" if age is not None else "",
        "last": found.last.utc_words() if found.last is not None else "",
        # A later sync may be missing from the bundle, and the loss is often dated by its detection.
        "data": f"data up to {age_text} old" if age_text else "data of unknown age",
        "allowed": _exceeded_interval(job, age),
        "disks": ", ".join(f"{key} up to {upper_bound_words(seconds)}" for key, seconds in differing_ages.items()),
        "returned": "yes" if has_returned else "no",
        "overwritten": "yes" if _was_replicated_back(view, estate, found, down.end) else "no",
    }


def _exceeded_interval(job: ReplicationJob, age_s: float | None) -> str:
    """Return the job's interval in words if the data is much older than that, or an empty string otherwise."""
    interval_s = longest_interval(job.schedule)
    if interval_s is None or age_s is None or age_s <= INTERVALS * interval_s + GRACE_S:
        return ""
    return duration_words(interval_s)


def _was_replicated_back(view: TimelineIndex, estate: Estate, found: RecoveredGuest, since: Instant | None) -> bool:
    """Return whether a run after the recovery has overwritten the data that only the old node had.

    The evidence is a snapshot on the old node, or the log or replication state of the new node.
    """
    if since is None:
        return False
    job = found.job
    runs = _runs_copied_to(estate, found.before, job)
    for at, event in view.dated_events(found.after, "replication.run_ok"):
        if event.fields.get("jobid") == job.id:
            runs.append(at)
    if recorded := estate.sync(job.vmid, found.after, found.before).last:
        runs.append(recorded)
    return any(run.us > since.us for run in runs)


def _restored_from_backup(view: TimelineIndex, vmid: str, since: Instant | None) -> Instant | None:
    """Return when the guest was first restored from a backup after `since`, or None."""
    tasks = (
        (at, event.fields) for at, event in view.events_of_all("task.end") if since is not None and at.us > since.us
    )
    good = ((at, task) for at, task in tasks if task.get("tid") == vmid and task.get("status", "").startswith("OK"))
    return min((at for at, task in good if task.get("type") in ("qmrestore", "vzrestore")), default=None)


def _name_of(view: TimelineIndex, estate: Estate, sid: str) -> str:
    """Return the name of a guest from its configuration, or else from a guest list."""
    configured = estate.guests[sid].name if sid in estate.guests else ""
    return configured or listed_names(view).get(sid, "")


def _is_down(each: Interval) -> bool:
    return each.subject.startswith("guest:") and each.state == "down"


def _sid(down: Interval) -> str:
    return down.subject.removeprefix("guest:").partition("@")[0]


def _find_recovery(view: TimelineIndex, estate: Estate, down: Interval) -> RecoveredGuest | None:
    """Return the local data on which a guest was restarted after an outage.

    The data is a replica if a job, which may have been deleted since, replicated the guest between the two nodes. It is
    left over if HA started the guest on a local disk without such a job.

    Return None if the bundle shows neither, or if all of the guest's disks are on shared storage.
    """
    sid = _sid(down)
    vmid = sid.partition(":")[2]
    before, after = down.fields.get("node_before", ""), down.fields.get("node_after", "")
    disks = estate.guests[sid].disks if sid in estate.guests else ()
    storages = _storages_of_data_disks(estate, disks)
    job = None if _are_all_shared(estate, storages) else _job(estate, vmid, before, after)
    has_local_disk = any(storage and storage.type in _NEVER_SHARED_TYPES for storage in storages)
    is_left_over = False
    if job is None and has_local_disk and _was_started_without_job(view, estate, sid, down):
        removed_id = _id_of_removed_job(view, estate, sid, down)
        is_left_over = not removed_id
        # This placeholder stands for the deleted job. For a leftover disk, its ID is empty.
        job = ReplicationJob(removed_id, vmid, target=after, source=before)
    if job is None:
        return None
    if down.start is None:
        return RecoveredGuest(job, before, after, lost=None, last=None, disks={}, left_over=is_left_over)
    lost = _when_node_was_lost(view, before, down.start)
    if is_left_over:
        last_copy = _last_copy_of_any_job(estate, after, disks, lost)
        return RecoveredGuest(job, before, after, lost, last=last_copy, disks={}, left_over=True)
    last = _last_run_before(_known_runs(view, estate, job), lost)
    return RecoveredGuest(job, before, after, lost, last, _ages_of_replicas(estate, after, disks, job, lost))


def _storages_of_data_disks(estate: Estate, disks: Iterable[Disk]) -> list[Storage | None]:
    """Return the storage of each attached disk that holds guest data, or None where it is not defined."""
    data_disks = (disk for disk in disks if disk.storage and disk.kind not in ("cdrom", "cloudinit", "unused"))
    return [estate.storage(disk.storage) for disk in data_disks]


def _are_all_shared(estate: Estate, storages: Sequence[Storage | None]) -> bool:
    """Return whether the storages are known to be shared. Undefined storages and an empty list do not count."""
    if estate.storages is None or not storages:
        return False
    return all(storage is not None and storage.shared for storage in storages)


def _when_node_was_lost(view: TimelineIndex, node: str, outage_start: Instant) -> Instant:
    """Return when a node failed, within the ten minutes before the outage of its guest was detected.

    The end of the node's own log is the best evidence. The next best is the CRM, which marks a node as unknown a minute
    before it recovers the guests.
    """
    window = range(outage_start.us - 10 * MINUTE, outage_start.us + 1)
    boot_ends = [boot.end for boot in view.boots_of(node) if boot.end is not None and boot.manner != "open"]
    if recent_ends := [end for end in boot_ends if end.us in window]:
        return max(recent_ends)
    marked_unknown = (
        at
        for at, event in view.events_of_all("crm_node_state_changed")
        if event.fields.get("node") == node and event.fields.get("to") == "unknown" and at.us in window
    )
    return min(marked_unknown, default=outage_start)


def _last_copy_of_any_job(estate: Estate, node: str, disks: Iterable[Disk], lost: Instant) -> Instant | None:
    """Return the time of the node's newest replication snapshot of these disks that is not later than `lost`."""
    runs = _instants_of_epochs(epoch for disk in disks for _, epoch in _replication_snapshots(estate, node, disk))
    return max((run for run in runs if run.us <= lost.us), default=None)


def _ages_of_replicas(
    estate: Estate, node: str, disks: Iterable[Disk], job: ReplicationJob, lost: Instant
) -> dict[str, float]:
    """Return how many seconds old each disk's replica on the node was when the source was lost."""
    ages = {}
    for disk in disks:
        newest = _last_run_before(_instants_of_epochs(estate.copied_runs(node, disk, job.id)), lost)
        if newest is not None:
            ages[disk.key] = lost.seconds_since(newest)
    return ages


def _was_started_without_job(view: TimelineIndex, estate: Estate, sid: str, down: Interval) -> bool:
    """Return whether HA moved a guest to another node after the outage `down` and started it there.

    The caller has found no replication job to that node. That proves nothing if the job configuration is not in the
    bundle (`estate.jobs` is None), so the result is then false. The guest must also still be on the new node.
    """
    before = down.fields.get("node_before", "")
    after = down.fields.get("node_after", "")
    guest = estate.guests[sid]
    if estate.jobs is None or down.end is None or (guest.landed or guest.node) != after:
        return False
    ended_us = down.end.us
    # Only HA messages within ten minutes of the end of this outage belong to it.
    near = [
        event
        for at, event in view.events_of_all("ha_service_recovered", "ha_service_started")
        if event.fields.get("sid") == sid and abs(ended_us - at.us) <= 10 * MINUTE
    ]
    moves = {(view.resolve(event.fields.get("from", "")), view.resolve(event.fields.get("to", ""))) for event in near}
    was_moved = before != after and (before, after) in moves
    was_started = any(event.node == after and event.fields.get("state") == "started" for event in near)
    return was_moved and was_started


def _id_of_removed_job(view: TimelineIndex, estate: Estate, sid: str, down: Interval) -> str:
    """Return the ID of a deleted job that replicated the guest until the outage, or an empty string.

    A snapshot or a log line must show a run in the two days before the guest was restarted.
    """
    guest = estate.guests[sid]
    if down.end is None or estate.jobs_of(guest.vmid):
        return ""
    runs: list[tuple[int, str]] = []
    for disk in guest.disks:
        snapshots = _replication_snapshots(estate, down.fields["node_after"], disk)
        runs += [(epoch * SECOND, job_id) for job_id, epoch in snapshots]
    for at, event in view.events_of_all("replication.run_ok", "replication.snapshot_create"):
        job_id = event.fields.get("jobid", "")
        if job_id.startswith(f"{guest.vmid}-"):
            runs.append((at.us, job_id))
    recent = [(at_us, job_id) for at_us, job_id in runs if 0 <= down.end.us - at_us <= 2 * DAY]
    _, latest_job_id = max(recent, default=(0, ""))
    return latest_job_id


def _replication_snapshots(estate: Estate, node: str, disk: Disk) -> Iterator[tuple[str, int]]:
    """Yield the job ID and start time of each replication snapshot of the disk on the node."""
    return filter(
        None,
        (replication_snapshot_time(each.name) for each in estate.listing(node).snapshots.get(estate.dataset(disk), ())),
    )


def _job(estate: Estate, vmid: str, before: str, after: str) -> ReplicationJob | None:
    """Return the job that replicated the guest between the two nodes, or None.

    A recovery reverses the direction of a job, so either direction matches. If the jobs are unknown, one is
    reconstructed from the replication state.
    """
    if not before or not after or before == after or not vmid:
        return None
    recorded_job_ids = [sync.jobid for sync in estate.syncs_of(vmid) if sync.target == after]
    if estate.jobs is None and recorded_job_ids:
        return ReplicationJob(recorded_job_ids[0], vmid, target=after, source=before)
    return next(
        (job for job in estate.jobs_of(vmid) if {job.target, job.source or job.target} <= {before, after}), None
    )


def _instants_of_epochs(epochs: Iterable[int]) -> list[Instant]:
    """Convert epoch seconds to instants with an uncertainty of one second."""
    return [Instant(epoch * SECOND, SECOND) for epoch in epochs]


def _last_run_before(runs: Iterable[Instant], lost: Instant) -> Instant | None:
    """Return the last run that started in the 90 days before the node was lost, or None."""
    # An older run is a leftover from an earlier setup, not the data that the guest started with.
    return max((run for run in runs if 0 <= lost.seconds_since(run) <= 90 * 86_400.0), default=None)


def _runs_copied_to(estate: Estate, node: str, job: ReplicationJob) -> list[Instant]:
    """Return the runs of a job that left a snapshot of any disk on the node."""
    return _instants_of_epochs(
        epoch for snapshots in estate.listing(node).snapshots.values() for epoch in copied_runs(snapshots, job.id)
    )


def _known_runs(view: TimelineIndex, estate: Estate, job: ReplicationJob) -> Iterator[Instant]:
    """Yield the successful runs of a job from its replication state, its snapshots on any node and its logs."""
    for sync in estate.syncs:
        if sync.vmid == job.vmid and sync.target in (job.target, job.source) and sync.last is not None:
            yield sync.last
    for node in estate.listings:
        yield from _runs_copied_to(estate, node, job)
    if job.id:
        for node in view.nodes:
            yield from _instants_of_epochs(_logged_runs(view, node, job.id))


def _logged_runs(view: TimelineIndex, node: str, job_id: str) -> Iterator[int]:
    """Yield the start, in epoch seconds, of each run that the node's logs show to have succeeded.

    A run has succeeded if a later transfer uses its snapshot as the base, or if a success message follows the creation
    of its snapshot in the same file.
    """
    base_snapshot = re.compile(rf"-base __replicate_{re.escape(job_id)}_(\d{{9,11}})__")
    started_in_file: dict[str, int] = {}
    for event in view.events_of(node, *_RUN_EVENTS):
        path = event.evidence[0].path if event.evidence else ""
        # A failed run quotes the base in its command line, so the `base` field is put in the same form.
        command = event.fields.get("error", "") or f"-base {event.fields.get('base', '')}"
        if base := base_snapshot.search(command):
            yield int(base[1])  # The base of an incremental transfer is a snapshot that both nodes have.
        elif event.fields.get("jobid") != job_id:
            continue
        elif epoch := whole_number(event.fields.get("epoch")):
            started_in_file[path] = epoch
        elif event.kind == "replication.run_ok" and path in started_in_file:
            yield started_in_file[path]
