"""Finds guests that HA recovered onto a replica or a leftover disk, and determines how old their data was."""

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence

from pveforensics.checks.replication_runs import GRACE_S, INTERVALS
from pveforensics.common.grouping import group_by_key
from pveforensics.history.nodes import WATCHDOG_S, ends_by_time, losses_by_span, misses_of_node
from pveforensics.history.replicas.data_on_old_node import (
    RecoveredGuest,
    find_saved_volumes,
    may_have_run_unseen,
    was_replicated_back,
)
from pveforensics.history.replicas.finished_migrations import has_left_by_migration
from pveforensics.history.trackers.guest.guest_listings import listed_names
from pveforensics.history.trackers.storage.replication import FAILED, REFUSED, RUN
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.logged_runs import instants_of_epochs, logged_runs
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval, join_names
from pveforensics.rulepack.reasons import ssh_target
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.successful_runs import runs_copied_to
from pveforensics.setup.parts import Disk, ReplicationJob, Storage, replication_snapshot_time
from pveforensics.setup.schedules import longest_interval
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant, Meaning, duration_words, upper_bound_words

_NEVER_SHARED_TYPES = ("zfspool", "lvmthin", "btrfs")  # These are local even if storage.cfg marks them as shared.
_RESET_S = 10  # The watchdog resets a node this long after its last update.
_LEFT_OVER_FIELDS = ("guest", "vmid", "name", "node_before", "node_after", "age", "data")


def find_data_ages(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield additional fields for each guest outage, together with the index of that outage in `intervals`.

    Every outage gets the guest's `name`. If the guest was restarted on a replica or an old local disk, the outage also
    gets `data_age_s`, the age of that data in seconds.
    """
    for index, each in enumerate(intervals):
        if _is_down(each):
            recovered = _find_recovery(view, configuration, each)
            yield index, {"name": _name_of(view, configuration, _sid(each))}
            if recovered is not None and recovered.age is not None:
                yield index, {"data_age_s": str(math.ceil(recovered.age))}


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield a state of `guest:<sid>@<new node>` for each guest that was recovered onto local disks.

    The state is `restored` for a replica and `left_over` for a disk that no job updates. It ends if the guest is later
    restored from a backup. `overwritten` is `yes` once the guest has been replicated back to the old node, and
    `possibly` if that may have happened without a trace. The state is then known to last only until that node returned.
    """
    diverged_jobs = _jobs_without_common_snapshot(intervals)
    for down in filter(_is_down, intervals):
        found = _find_recovery(view, configuration, down)
        if found is None:
            continue
        subject = f"guest:{_sid(down)}@{found.after}"
        end = _restored_from_backup(view, found.job.vmid, down.end)
        fields = _recovery_fields(view, configuration, down, found)
        if found.left_over:
            fields = {name: fields[name] for name in _LEFT_OVER_FIELDS}
            yield Interval(subject, "left_over", down.end, end, fields, down.evidence)
            continue
        fields["blocked"] = "unknown"
        if fields["overwritten"] == "no":  # A job without a common snapshot fails before it changes anything.
            fields["blocked"] = "yes" if f"job:{found.job.id}@{found.after}" in diverged_jobs else "no"
        if fields["overwritten"] == "possibly" and end is None:
            end = max(filter(None, (found.returned, down.end)))
            fields["closed_by"] = ClosedBy.QUIET
        synced = (sync.evidence for sync in configuration.syncs_of(found.job.vmid) if sync.last is not None)
        lines = (*distinct_lines(next(synced, None), found.job.evidence), *down.evidence)
        yield Interval(subject, "restored", down.end, end, fields, lines)


def _jobs_without_common_snapshot(intervals: Sequence[Interval]) -> set[str]:
    failures = (state for state in intervals if state.state == "failed" and state.end is None)
    return {failure.subject for failure in failures if failure.fields.get("cause") == "diverged"}


def _recovery_fields(
    view: TimelineIndex, configuration: Configuration, down: Interval, found: RecoveredGuest
) -> dict[str, str]:
    """Return the state fields that describe the age of the guest's data and what the old node still has."""
    sid = _sid(down)
    job = found.job
    # The age is an upper bound. It is rounded up like `data_age_s`, so that every sentence gives the same number.
    age = math.ceil(found.age) if found.age is not None else None
    age_text = upper_bound_words(age) if age is not None else ""
    differing_ages = found.disks if len(set(found.disks.values())) > 1 else {}
    return {
        "guest": sid,
        "vmid": job.vmid,
        "name": _name_of(view, configuration, sid),
        "node_before": found.before,
        "node_after": found.after,
        "jobid": job.id,
        "age": age_text,
        "age_s": f"{age:.0f}" if age is not None else "",
        "last": found.last.utc_words() if found.last is not None else "",
        # A later sync may be missing from the bundle, and the loss is often dated by its detection.
        "data": f"data up to {age_text} old" if age_text else "data of unknown age",
        "allowed": _exceeded_interval(job, age),
        "disks": ", ".join(
            f"{key} up to {upper_bound_words(seconds + found.unseen_s)}" for key, seconds in differing_ages.items()
        ),
        **_fields_of_old_node(view, configuration, found),
        "job_basis": "shown" if job.id or configuration.syncs_of(job.vmid) else "assumed",
    }


def _fields_of_old_node(view: TimelineIndex, configuration: Configuration, found: RecoveredGuest) -> dict[str, str]:
    """Return whether the old node is back, and what became of the newer data on it."""
    is_replaced = was_replicated_back(view, configuration, found)
    overwritten = "yes" if is_replaced else "no"
    if not is_replaced and may_have_run_unseen(view, configuration, found):
        overwritten = "possibly"
    volumes = find_saved_volumes(configuration, found, is_replaced=is_replaced)
    old_volumes = configuration.listing(found.before)
    return {
        "returned": "no" if found.returned is None else "yes",
        "overwritten": overwritten,
        "saved": volumes.saved,
        "saved_in": join_names(list(volumes.names), None),
        "volumes_listed": "yes" if old_volumes.datasets or old_volumes.snapshots else "no",
    }


def _exceeded_interval(job: ReplicationJob, age_s: float | None) -> str:
    """Return the job's interval in words if the data is much older than that, or an empty string otherwise."""
    interval_s = longest_interval(job.schedule)
    if interval_s is None or age_s is None or age_s <= INTERVALS * interval_s + GRACE_S:
        return ""
    return duration_words(interval_s)


def _restored_from_backup(view: TimelineIndex, vmid: str, since: Instant | None) -> Instant | None:
    """Return when the guest was first restored from a backup after `since`, or None."""
    return _restores(view, vmid).first_from(since.us + 1) if since is not None else None


@remembered
def _restores(view: TimelineIndex, vmid: str) -> TimeSequence[Instant]:
    """Return the ends of the successful restores of a guest."""
    tasks = ((at, event.fields) for at, event in view.events_of_all_with("tid", vmid, "task.end"))
    good = ((at, task) for at, task in tasks if task.get("status", "").startswith("OK"))
    return TimeSequence(
        sorted(at for at, task in good if task.get("type") in ("qmrestore", "vzrestore")), lambda at: at
    )


def _name_of(view: TimelineIndex, configuration: Configuration, sid: str) -> str:
    """Return the name of a guest from its configuration, or else from a guest list."""
    configured = configuration.guests[sid].name if sid in configuration.guests else ""
    return configured or listed_names(view).get(sid, "")


def _is_down(each: Interval) -> bool:
    return each.subject.startswith("guest:") and each.state == "down"


def _sid(down: Interval) -> str:
    return down.subject.removeprefix("guest:").partition("@")[0]


def _find_recovery(view: TimelineIndex, configuration: Configuration, down: Interval) -> RecoveredGuest | None:
    """Return the local data on which a guest was restarted after an outage.

    The data is a replica if a job, which may have been deleted since, replicated the guest between the two nodes. It is
    left over if HA started the guest on a local disk without such a job.

    Return None if the bundle shows neither, if the guest was migrated, or if all of its disks are on shared storage.
    """
    job = _job_or_placeholder(view, configuration, down)
    if job is None or _was_migrated(view, down):
        return None
    sid = _sid(down)
    before = down.fields["node_before"]
    after = down.fields["node_after"]
    is_left_over = not job.id and configuration.jobs is not None
    found = RecoveredGuest(sid, job, before, after, None, None, {}, is_left_over, left_by=down.end)
    if down.start is None:
        return found
    disks = configuration.guests[sid].disks if sid in configuration.guests else ()
    lost = _when_node_was_lost(view, before, down.start)
    if is_left_over:
        return found._replace(lost=lost, last=_last_copy_of_any_job(configuration, after, disks, lost))
    found = found._replace(
        lost=lost,
        last=_last_run_before(_known_runs(view, configuration, job), lost),
        disks=_ages_of_replicas(configuration, after, disks, job, lost),
        returned=_when_node_returned(view, before, lost),
        unseen_s=max(_seconds_unseen(view, before, lost, down.end), _seconds_while_cut_off(down, lost)),
    )
    return (
        found if down.fields.get("end_basis") != "seen_running" else _if_still_evident(view, configuration, down, found)
    )


def _was_migrated(view: TimelineIndex, down: Interval) -> bool:
    """Return whether the guest changed nodes by a migration during this outage, which took all its data along."""
    if down.start is None or down.end is None:
        return False
    return has_left_by_migration(view, _sid(down), down.fields["node_before"], down.start, down.end)


def _if_still_evident(
    view: TimelineIndex, configuration: Configuration, down: Interval, found: RecoveredGuest
) -> RecoveredGuest | None:
    """Return a recovery whose restart is not logged, or None if the guest may have been migrated instead.

    The guest was merely seen on the new node, which can be long after its restart. If the old node had returned by then
    and replication to it works, only a line of HA tells a recovery from a restart on the old node and a migration.
    """
    if found.returned is None or down.end is None or found.returned.us >= down.end.us:
        return found
    found = found._replace(left_by=found.returned)
    was_moved_by_ha = down.fields["state"] in ("fence", "recovery")
    return found if was_moved_by_ha or not was_replicated_back(view, configuration, found) else None


def _job_or_placeholder(view: TimelineIndex, configuration: Configuration, down: Interval) -> ReplicationJob | None:
    """Return the job that gave the guest its disks on the new node, or None if it did not start on local disks.

    A placeholder stands for a job that has been deleted or that the bundle does not show. Its ID is empty if it is
    unknown, or if the disks were left over without a job.
    """
    sid = _sid(down)
    vmid = sid.partition(":")[2]
    before = down.fields.get("node_before", "")
    after = down.fields.get("node_after", "")
    storages = _storages_of_data_disks(
        configuration, configuration.guests[sid].disks if sid in configuration.guests else ()
    )
    if not before or not after or before == after or not vmid or _are_all_shared(configuration, storages):
        return None
    if job := _job_between(view, configuration, vmid, before, after):
        return job
    # Without the list of jobs, a start on a local ZFS pool is the sign of one, because HA moves no disks.
    local_types = ("zfspool",) if configuration.jobs is None else _NEVER_SHARED_TYPES
    has_local_disk = any(storage and storage.type in local_types for storage in storages)
    if not has_local_disk or not _was_started_after_move(view, configuration, sid, down):
        return None
    removed_id = "" if configuration.jobs is None else _id_of_removed_job(view, configuration, sid, down)
    return ReplicationJob(removed_id, vmid, target=after, source=before)


def _storages_of_data_disks(configuration: Configuration, disks: Iterable[Disk]) -> list[Storage | None]:
    """Return the storage of each attached disk that holds guest data, or None where it is not defined."""
    data_disks = (disk for disk in disks if disk.storage and disk.kind not in ("cdrom", "cloudinit", "unused"))
    return [configuration.storage(disk.storage) for disk in data_disks]


def _are_all_shared(configuration: Configuration, storages: Sequence[Storage | None]) -> bool:
    """Return whether the storages are known to be shared. Undefined storages and an empty list do not count."""
    if configuration.storages is None or not storages:
        return False
    return all(storage is not None and storage.shared for storage in storages)


def _when_node_was_lost(view: TimelineIndex, node: str, outage_start: Instant) -> Instant:
    """Return when a node failed, within the ten minutes before the outage of its guest was detected.

    A known end of the node is the best evidence. The next best is the CRM, which marks a node as unknown a minute
    before it recovers the guests.
    """
    window = outage_start.us - 10 * MINUTE, outage_start.us
    if recent_ends := [down.since for down in ends_by_time(view, node).between(*window) if down.since is not None]:
        return max(recent_ends)
    return min((loss.at for loss in misses_of_node(view, node).between(*window)), default=outage_start)


def _seconds_unseen(view: TimelineIndex, node: str, lost: Instant, restarted: Instant | None) -> float:
    """Return how long a node may have kept running, and its guests writing, after the last record of it."""
    if lost.meaning is Meaning.LAST_LINE_BEFORE_LOSS:
        return _seconds_until_reset(view, node, lost)
    if lost.meaning is not Meaning.LAST_LINE:
        return 0.0
    # A node that the CRM had just missed had only seconds left before its watchdog reset.
    missed = misses_of_node(view, node).first_from(lost.us - MINUTE)
    bounds = (missed.at if missed else None, view.starts_of_boots(node).after(lost.us), restarted)
    latest = min(filter(None, bounds), default=lost)
    return max(0.0, latest.seconds_since(lost))


def _seconds_while_cut_off(down: Interval, lost: Instant) -> float:
    """Return how long a guest may have written on a node that only its peers lost, until the watchdog reset it."""
    lag_s = int(down.fields.get("lag_s", "0"))
    if down.start is None or not lag_s:
        return 0.0
    return min(filter(None, (down.start.plus(lag_s), down.end))).seconds_since(lost)


def _seconds_until_reset(view: TimelineIndex, node: str, last_line: Instant) -> float:
    """Return how long a node can have outlived its last line, if its peers or its watchdog show its end soon after."""
    losses = losses_by_span(view, node).touching(last_line.us, last_line.us + 2 * MINUTE)
    missed = next((loss.start for loss in losses if loss.start), None)
    if view.times_of(node, "watchdog_expired").any_between(last_line.us - _RESET_S * SECOND, last_line.us):
        seconds: float = _RESET_S
    elif missed is None:
        seconds = WATCHDOG_S + _RESET_S
    elif missed.us > last_line.us:
        seconds = missed.seconds_since(last_line)
    else:
        # It was cut off, and kept running until its watchdog fired.
        seconds = max(_RESET_S, WATCHDOG_S + _RESET_S - last_line.seconds_since(missed))
    booted = view.starts_of_boots(node).after(last_line.us)
    return min(seconds, booted.seconds_since(last_line)) if booted else seconds


def _when_node_returned(view: TimelineIndex, node: str, lost: Instant) -> Instant | None:
    """Return when the HA manager first saw a failed node online again, or else when the node booted, or None."""
    return _marked_online(view, node).first_from(lost.us + 1) or view.starts_of_boots(node).after(lost.us)


@remembered
def _marked_online(view: TimelineIndex, node: str) -> TimeSequence[Instant]:
    changes = view.events_of_all_with("node", node, "crm_node_state_changed")
    return TimeSequence(sorted(at for at, event in changes if event.fields.get("to") == "online"), lambda at: at)


def _last_copy_of_any_job(
    configuration: Configuration, node: str, disks: Iterable[Disk], lost: Instant
) -> Instant | None:
    """Return the time of the node's newest replication snapshot of these disks that is not later than `lost`."""
    runs = instants_of_epochs(epoch for disk in disks for _, epoch in _replication_snapshots(configuration, node, disk))
    return max((run for run in runs if run.us <= lost.us), default=None)


def _ages_of_replicas(
    configuration: Configuration, node: str, disks: Iterable[Disk], job: ReplicationJob, lost: Instant
) -> dict[str, float]:
    """Return how many seconds old each disk's replica on the node was when the source was lost."""
    ages = {}
    for disk in disks:
        newest = _last_run_before(instants_of_epochs(configuration.copied_runs(node, disk, job.id)), lost)
        if newest is not None:
            ages[disk.key] = lost.seconds_since(newest)
    return ages


def _was_started_after_move(view: TimelineIndex, configuration: Configuration, sid: str, down: Interval) -> bool:
    """Return whether HA moved a guest to another node after the outage `down` and started it there.

    The guest must also still be on the new node.
    """
    before = down.fields.get("node_before", "")
    after = down.fields.get("node_after", "")
    guest = configuration.guests[sid]
    if down.end is None or (guest.landed or guest.node) != after:
        return False
    ended_us = down.end.us
    # Only HA messages within ten minutes of the end of this outage belong to it.
    near = _recoveries_and_starts(view, sid).between(ended_us - 10 * MINUTE, ended_us + 10 * MINUTE)
    moves = {(view.resolve(event.fields.get("from", "")), view.resolve(event.fields.get("to", ""))) for event in near}
    was_moved = before != after and (before, after) in moves
    was_started = any(event.node == after and event.fields.get("state") == "started" for event in near)
    return was_moved and was_started


@remembered
def _recoveries_and_starts(view: TimelineIndex, sid: str) -> TimeSequence[Event]:
    messages = view.events_of_all_with("sid", sid, "ha_service_recovered", "ha_service_started")
    return TimeSequence((event for _, event in sorted(messages, key=lambda dated: dated[0].us)), lambda event: event.at)


def _id_of_removed_job(view: TimelineIndex, configuration: Configuration, sid: str, down: Interval) -> str:
    """Return the ID of a deleted job that replicated the guest until the outage, or an empty string.

    A snapshot or a log line must show a run in the two days before the guest was restarted.
    """
    guest = configuration.guests[sid]
    if down.end is None or configuration.jobs_of(guest.vmid):
        return ""
    runs: list[tuple[int, str]] = []
    for disk in guest.disks:
        snapshots = _replication_snapshots(configuration, down.fields["node_after"], disk)
        runs += [(epoch * SECOND, job_id) for job_id, epoch in snapshots]
    for node in view.nodes:
        steps = _replication_events(view, node, "replication.run_ok", "replication.snapshot_create").get(guest.vmid, ())
        runs += [(event.at.us, event.fields["jobid"]) for event in steps if event.at is not None]
    recent = [(at_us, job_id) for at_us, job_id in runs if 0 <= down.end.us - at_us <= 2 * DAY]
    _, latest_job_id = max(recent, default=(0, ""))
    return latest_job_id


def _replication_snapshots(configuration: Configuration, node: str, disk: Disk) -> Iterator[tuple[str, int]]:
    """Yield the job ID and start time of each replication snapshot of the disk on the node."""
    return filter(
        None,
        (
            replication_snapshot_time(each.name)
            for each in configuration.listing(node).snapshots.get(configuration.dataset(disk), ())
        ),
    )


def _job_between(
    view: TimelineIndex, configuration: Configuration, vmid: str, before: str, after: str
) -> ReplicationJob | None:
    """Return the job that replicated the guest between the two nodes, or None.

    A recovery reverses the direction of a job, so either direction matches. If the jobs are unknown, one is
    reconstructed from the replication state or the logs.
    """
    pair = {before, after}
    if configuration.jobs is not None:
        return next(
            (job for job in configuration.jobs_of(vmid) if {job.target, job.source or job.target} <= pair), None
        )
    recorded_ids = [sync.jobid for sync in configuration.syncs_of(vmid) if sync.target in pair]
    job_id = next(filter(None, recorded_ids), "") or _id_of_logged_job(view, vmid, before, after)
    return ReplicationJob(job_id, vmid, target=after, source=before) if job_id or recorded_ids else None


def _id_of_logged_job(view: TimelineIndex, vmid: str, before: str, after: str) -> str:
    """Return the ID of the guest's job between two nodes according to their logs, or an empty string.

    Only the error of a failed run names its target. A job without a known target counts if it is the only one.
    """
    targets_by_job: dict[str, set[str]] = {}
    for node in (after, before):
        for event in _replication_events(view, node, FAILED, *REFUSED, *RUN).get(vmid, ()):
            target = ssh_target(event.fields.get("error", ""))
            targets_by_job.setdefault(event.fields["jobid"], set()).update(filter(None, [target]))
    between = [job_id for job_id, targets in targets_by_job.items() if targets & {before, after}]
    without_target = [job_id for job_id, targets in targets_by_job.items() if not targets]
    if between:
        return between[0]
    return without_target[0] if len(without_target) == 1 else ""


@remembered
def _replication_events(view: TimelineIndex, node: str, *kinds: str) -> Mapping[str, list[Event]]:
    """Return a node's events of these kinds by the VMID with which the ID of their job begins."""
    of_jobs = (event for event in view.events_of(node, *kinds) if "-" in event.fields.get("jobid", ""))
    return group_by_key((event.fields["jobid"].partition("-")[0], event) for event in of_jobs)


def _last_run_before(runs: Iterable[Instant], lost: Instant) -> Instant | None:
    """Return the last run that started in the 90 days before the node was lost, or None."""
    # An older run is a leftover from an earlier setup, not the data that the guest started with.
    return max((run for run in runs if 0 <= lost.seconds_since(run) <= 90 * 86_400.0), default=None)


def _known_runs(view: TimelineIndex, configuration: Configuration, job: ReplicationJob) -> Iterator[Instant]:
    """Yield the successful runs of a job from its replication state, its snapshots on any node and its logs."""
    for sync in configuration.syncs_of(job.vmid):
        if sync.target in (job.target, job.source) and sync.last is not None:
            yield sync.last
    for node in configuration.listings:
        yield from runs_copied_to(configuration, node, job.id)
    for node in view.nodes:
        yield from logged_runs(view, node, job.id)
