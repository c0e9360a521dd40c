"""Detects replicas that have diverged from their source by comparing the snapshot lists of both nodes.

The two lists are never collected at the same time, and a job keeps only one snapshot. A missing snapshot therefore
proves nothing unless the list was collected after the run had finished. The replication state of the source shows when
that was. See pve-guest-common:src/PVE/Replication.pm and pve-storage.
"""

from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from pveforensics.common.sizes import read_size
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval
from pveforensics.setup.collected.affinity import possible_nodes
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.replica_names import set_aside_datasets
from pveforensics.setup.parts import (
    DatasetSnapshot,
    Disk,
    Guest,
    NodeDatasets,
    ReplicationJob,
    ReplicationState,
    copied_runs,
    replication_snapshot_time,
)
from pveforensics.timebase import SECOND, Instant, duration_words

# A run without a record is assumed to end this long after its start. A longer run is reported as unknown.
SLACK_S = 900
NEVER = 1 << 40

_WHY_UNSURE = "the two snapshot lists may have been collected at different times or during a replication run"


class DivergenceRule(StrEnum):
    """The replica checks in docs/reference/placement.md. The letters appear in the JSON report."""

    NO_COMMON_SNAPSHOT = "a"
    DIFFERENT_GUIDS = "b"
    DIFFERENT_CREATION_TIMES = "c"
    SNAPSHOT_ONLY_ON_TARGET = "d"
    DISKS_FROM_DIFFERENT_RUNS = "e"
    OLDER_THAN_RECORDED = "f"
    NEWER_THAN_RECORDED = "g"
    COPY_WITHOUT_JOB = "h"
    WRITTEN_ON_TARGET = "k"
    NEWER_THAN_SOURCE = "l"


DATA_ONLY_ON_TARGET = (
    DivergenceRule.SNAPSHOT_ONLY_ON_TARGET,
    DivergenceRule.WRITTEN_ON_TARGET,
    DivergenceRule.NEWER_THAN_SOURCE,
)


class CopyAtNode(NamedTuple):
    """A volume as one node lists it.

    `snapshots` is keyed by name, and `runs` by the start of the replication run that left the snapshot. `listed_at` is
    the earliest time at which the list can have been collected. Times are epoch seconds.
    """

    listing: NodeDatasets
    snapshots: Mapping[str, DatasetSnapshot]
    runs: Mapping[int, Evidence | None]
    listed_at: int

    @property
    def newest(self) -> int:
        """The start of the last run whose snapshot exists, in epoch seconds, or 0 if there is none."""
        return max(self.runs, default=0)


class VolumePair(NamedTuple):
    """A volume on the guest's own node (`home`) and on the job's target (`away`).

    `sync` is the replication state on the guest's own node, and `has_state_file` says whether its file was collected.
    """

    guest: Guest
    disk: Disk
    job: ReplicationJob
    dataset: str
    home: CopyAtNode
    away: CopyAtNode
    sync: ReplicationState
    has_state_file: bool

    @property
    def recorded(self) -> int:
        """The start of the last successful run that the source recorded, in epoch seconds, or 0 if unknown."""
        return self.sync.last.us // SECOND if self.sync.last is not None else 0

    @property
    def was_source(self) -> bool:
        """Whether the target made the last run itself, so that the guest ran on what is now the replica.

        A migration takes the record of that run along. A recovery or a moved configuration does not.
        """
        has_common_run = self.away.newest in self.home.runs
        lacks_record = self.sync.last is None and (self.sync.last_known or self.has_state_file)
        return has_common_run and lacks_record and not self.sync.running

    def has_arrived(self, run: int) -> bool:
        """Return whether the target's list was collected after the run that started at `run` had finished.

        A run after the last successful one has not finished while the job is running, and ended with the reboot if one
        interrupted it. The last successful run has a recorded duration. Any other run is assumed to take `SLACK_S`.
        """
        finished_at = run + SLACK_S
        if self.sync.running and run > self.recorded:
            finished_at = NEVER
        elif self.sync.cut_at is not None and run > self.recorded:
            finished_at = self.sync.cut_at.us // SECOND
        elif self.sync.duration_s is not None and run == self.recorded:
            finished_at = run + int(self.sync.duration_s) + 1
        return self.away.listed_at >= finished_at


class CopyFault(NamedTuple):
    """A problem with a replica, with additional state fields in `facts`.

    `sure` is false if a replication run between the collection of the two lists could explain it.
    """

    rule: DivergenceRule
    lines: tuple[Evidence, ...]
    facts: Mapping[str, str] = {}
    sure: bool = True


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `diverged` and `orphan` states of `volume:<name>@<target>`, and `replica` and `set_aside` of each job.

    The field `rule` identifies the check that a volume failed.
    """
    started = {resource.sid: resource for resource in configuration.resources or () if resource.should_run}
    for guest in configuration.guests.values():
        if not _can_have_copies(configuration, guest):
            continue
        ha_nodes = set()
        if guest.sid in started:
            ha_nodes = set(possible_nodes(configuration, started[guest.sid], guest.node))
        for target in configuration.nodes:
            if target != guest.node:
                ha = "yes" if target in ha_nodes else "no"
                yield from _faults_on_target(view, configuration, guest, target, ha)


def _can_have_copies(configuration: Configuration, guest: Guest) -> bool:
    """Return whether a guest has a replication job or a local disk. Otherwise, no node needs to be searched."""
    storages = filter(None, (configuration.storage(disk.storage) for disk in guest.disks))
    has_local_disk = any(storage.type == "zfspool" or not storage.shared for storage in storages)
    return has_local_disk or bool(configuration.jobs_of(guest.vmid))


def _faults_on_target(
    view: TimelineIndex, configuration: Configuration, guest: Guest, target: str, ha: str
) -> Iterator[Interval]:
    """Yield the diverged and orphaned copies of a guest's disks on one node. `ha` is `yes` if HA may choose it."""
    job = next((job for job in configuration.jobs_of(guest.vmid) if job.target == target and not job.removing), None)
    if job is not None:
        pairs = list(_volume_pairs(view, configuration, guest, job))
        faults = list(_faults_of_job(pairs))
        for pair, fault in faults:
            yield _diverged(pair, fault, ha)
        yield _replica_state(configuration, guest, job, pairs, [fault for _, fault in faults])
        yield from _set_aside(configuration, guest, job)
    has_no_job = job is None and configuration.jobs is not None
    for disk, volume, lines in _copies_without_job(configuration, guest, target, on_zfs=has_no_job):
        fields = {
            "guest": guest.sid,
            "disk": disk.key,
            "volume": volume,
            "source": guest.node,
            "target": target,
            "rule": DivergenceRule.COPY_WITHOUT_JOB.value,
            "ha": ha,
        }
        yield Interval(f"volume:{volume}@{target}", "orphan", None, None, fields, lines)


def _replica_state(
    configuration: Configuration,
    guest: Guest,
    job: ReplicationJob,
    pairs: Sequence[VolumePair],
    faults: Sequence[CopyFault],
) -> Interval:
    """Return the `replica` state of a job. `unchanged` says whether the next run destroys nothing on the target.

    It is `yes` only if the lists of both nodes show that for every disk. A missing list or column leaves it unknown.
    """
    disks = _replicated_disks(guest)
    is_listed = bool(disks) and all(configuration.holds(job.target, disk) is not None for disk in disks)
    if any(fault.sure and fault.rule in DATA_ONLY_ON_TARGET for fault in faults):
        unchanged = "no"
    elif is_listed and not faults and all(map(_is_exact_copy, pairs)):
        unchanged = "yes"
    else:
        unchanged = "unknown"
    fields = {"jobid": job.id, "guest": guest.sid, "target": job.target, "unchanged": unchanged}
    lines = distinct_lines(job.evidence, *(pair.away.listing.evidence.get(pair.dataset) for pair in pairs))
    return Interval(f"job:{job.id}@{guest.node}", "replica", None, None, fields, lines)


def _set_aside(configuration: Configuration, guest: Guest, job: ReplicationJob) -> Iterator[Interval]:
    """Yield a state for each renamed disk of an earlier replica. It has the time of the last run that updated it."""
    listing = configuration.listing(job.target)
    for dataset in set_aside_datasets(listing, guest, job.id):
        runs = copied_runs(listing.snapshots[dataset], job.id)
        last_run = max(runs)
        synced = Instant(last_run * SECOND, SECOND)
        fields = {"jobid": job.id, "guest": guest.sid, "target": job.target, "volume": dataset}
        lines = distinct_lines(listing.evidence.get(dataset), runs[last_run])
        yield Interval(f"job:{job.id}@{guest.node}", "set_aside", synced, synced, fields, lines)


def _is_exact_copy(pair: VolumePair) -> bool:
    """Return whether a replica without faults is known to equal a snapshot that the source also has."""
    written = pair.away.listing.datasets.get(pair.dataset, {}).get("written", "")
    # A few writes to a container's replica are no fault, but they can still be its newest data.
    has_no_writes = written in ("0", "0B")
    source_has_its_run = pair.away.newest in pair.home.runs
    return source_has_its_run and has_no_writes and not pair.sync.running


def _replicated_disks(guest: Guest) -> list[Disk]:
    return [disk for disk in guest.disks if disk.replicated and disk.kind not in ("cdrom", "cloudinit")]


def _volume_pairs(
    view: TimelineIndex, configuration: Configuration, guest: Guest, job: ReplicationJob
) -> Iterator[VolumePair]:
    """Yield the source and the replica of each replicated disk that exists on the job's target."""
    sync = configuration.sync(guest.vmid, guest.node, job.target)
    has_state_file = bool(view.snapshots_of(guest.node, "replication_state"))
    for disk in _replicated_disks(guest):
        if not configuration.holds(job.target, disk):
            continue
        dataset = configuration.dataset(disk)
        home = _copy_at(view, configuration, guest.node, dataset, job)
        away = _copy_at(view, configuration, job.target, dataset, job)
        yield VolumePair(guest, disk, job, dataset, home, away, sync, has_state_file)


def _copy_at(
    view: TimelineIndex, configuration: Configuration, node: str, dataset: str, job: ReplicationJob
) -> CopyAtNode:
    """Return a dataset as one node lists it.

    The list cannot be older than the newest time that it shows. It is also assumed to have been collected at most two
    minutes before the end of the node's logs.
    """
    listing = configuration.listing(node)
    end_of_logs = view.last_sign(node)
    listed_at = max(listing.latest, end_of_logs.us // SECOND - 120 if end_of_logs is not None else 0)
    snapshots = {snapshot.name: snapshot for snapshot in listing.snapshots.get(dataset, ())}
    return CopyAtNode(listing, snapshots, copied_runs(snapshots.values(), job.id), listed_at)


def _faults_of_job(pairs: Sequence[VolumePair]) -> Iterator[tuple[VolumePair, CopyFault]]:
    """Apply all checks to the volumes that one job replicates.

    Each pair is a volume on the source (`home`) and its replica (`away`). The checks look for writes to a replica, for
    disks that were last copied in different runs, and for differences between the snapshots. The last check needs a
    snapshot list from both nodes.
    """
    yield from ((pair, fault) for pair in pairs for fault in _copy_was_written_to(pair))
    different_run_faults = list(_copied_in_different_runs(pairs))
    yield from different_run_faults
    for pair in pairs:
        if not pair.home.listing.snapshots or not pair.away.listing.snapshots:
            continue
        for fault in _compare_copies(pair):
            # A run that copied only some of the disks also explains why those are newer than recorded.
            if not (different_run_faults and fault.rule is DivergenceRule.NEWER_THAN_RECORDED):
                yield pair, fault


def _compare_copies(pair: VolumePair) -> Iterator[CopyFault]:
    """Yield the faults that a comparison of the snapshot lists of source and target shows.

    A replica that is newer than its source is reported alone. Otherwise the checks depend on whether the two sides have
    a snapshot in common, only snapshot names in common, or nothing in common.
    """
    home, away = pair.home, pair.away
    if away.newest > home.newest > 0 and away.newest > pair.recorded:
        lines = distinct_lines(away.runs[away.newest], home.runs[home.newest])
        facts = {"source_last": Instant(home.newest * SECOND).utc_words()}
        yield CopyFault(DivergenceRule.NEWER_THAN_SOURCE, lines, facts, sure=home.listed_at > away.newest)
        return
    namesakes = [(home.snapshots[name], away.snapshots[name]) for name in home.snapshots if name in away.snapshots]
    common = [replica for source, replica in namesakes if _may_be_same_snapshot(source, replica)]
    if common:
        yield from _snapshot_only_on_target(pair, common)
        yield from _compare_with_recorded_run(pair)
        return
    has_runs = bool(home.runs or away.runs)
    # On a replicated volume, manual snapshots with equal names do not explain why no run is common to both sides.
    if namesakes and (not has_runs or any(replication_snapshot_time(source.name) for source, _ in namesakes)):
        yield _same_names_only(namesakes)
    else:
        yield from _no_common_snapshot(pair)


def _may_be_same_snapshot(source: DatasetSnapshot, replica: DatasetSnapshot) -> bool:
    """Return whether two snapshots of the same name may be identical. Replication preserves GUID and creation time."""
    if source.guid and replica.guid:
        return source.guid == replica.guid
    return not source.creation or not replica.creation or source.creation == replica.creation


def _same_names_only(namesakes: Sequence[tuple[DatasetSnapshot, DatasetSnapshot]]) -> CopyFault:
    """Return the fault of a replica whose snapshots share only their names with those of the source."""
    snapshots = [snapshot for both in namesakes for snapshot in both]
    lines = distinct_lines(*(snapshot.evidence for snapshot in snapshots[:6]))
    if all(snapshot.guid for snapshot in snapshots):
        return CopyFault(DivergenceRule.DIFFERENT_GUIDS, lines)
    return CopyFault(DivergenceRule.DIFFERENT_CREATION_TIMES, lines)


def _compare_with_recorded_run(pair: VolumePair) -> Iterator[CopyFault]:
    """Yield a fault if the replica's newest snapshot is not from the last successful run that the source recorded.

    `recorded` and `copied` are the starts of these two runs in epoch seconds, or 0 if unknown. The replication state
    and the snapshot list are collected at different times, so a difference counts only if the later run had finished
    before the side that lacks it was read.
    """
    sync, recorded, copied = pair.sync, pair.recorded, pair.away.newest
    if not recorded or not copied:
        return
    read_after_run = sync.seen is not None and sync.seen.us // SECOND >= copied + SLACK_S
    # Times that differ by at most a second count as the same run.
    is_older = recorded > copied + 1 and pair.has_arrived(recorded)
    # A newer replica is a fault only if its run was over when the state was read, so that it should be recorded.
    is_newer = copied > recorded + 1 and not sync.running and (sync.cut_at is not None or read_after_run)
    if is_older or is_newer:
        rule = DivergenceRule.OLDER_THAN_RECORDED if is_older else DivergenceRule.NEWER_THAN_RECORDED
        lines = distinct_lines(sync.evidence, pair.away.runs[copied])
        yield CopyFault(rule, lines, {"recorded": Instant(recorded * SECOND).utc_words()})


def _snapshot_only_on_target(pair: VolumePair, common: Sequence[DatasetSnapshot]) -> Iterator[CopyFault]:
    """Yield a fault if the target has a snapshot that the source never had.

    A run transfers nothing newer than its own snapshot, so a snapshot after the last common one was created on the
    target.

    Only the first such snapshot is reported, and none while the job is running, because the lists are then changing.
    """
    names = list(pair.away.snapshots)
    last_common = max(common, key=lambda each: names.index(each.name))
    last_common_index = names.index(last_common.name)
    for index, each in enumerate(pair.away.snapshots.values() if not pair.sync.running else ()):
        is_unknown_to_source = each.name not in pair.home.snapshots and each.name not in pair.guest.snapshots
        # Without creation times, the order of the list decides. It begins with the oldest snapshot.
        is_younger = index > last_common_index
        if each.creation and last_common.creation:
            is_younger = each.creation > last_common.creation
        if is_unknown_to_source and is_younger and replication_snapshot_time(each.name) is None:
            lines = distinct_lines(each.evidence)
            yield CopyFault(DivergenceRule.SNAPSHOT_ONLY_ON_TARGET, lines, {"snapshot": each.name})
            return


def _no_common_snapshot(pair: VolumePair) -> Iterator[CopyFault]:
    """Yield the fault that the source (`home`) and the replica (`away`) have no snapshot in common.

    The snapshot lists of the two nodes are collected at different times, so a replication run in between can look like
    this fault. The fault is therefore marked as `sure` only if the side that lacks the newest snapshot was listed late
    enough to show it, and the job is not running. A run creates its snapshot on the source when it starts, and the
    target has it when the run ends.

    `source_run` and `target_run` are the starts of the newest run on each side, or 0 if that side has none.
    """
    source_run, target_run = pair.home.newest, pair.away.newest
    has_never_succeeded = pair.sync.last_known and pair.sync.last is None
    # A first run that fails after its transfer leaves a snapshot on the target, which blocks all later runs.
    if has_never_succeeded and not (target_run and pair.sync.failures):
        return
    has_arrived = pair.has_arrived(source_run) if source_run else bool(pair.recorded)
    # The side with the older snapshot must have been listed late enough to show the newer one.
    sure = pair.home.listed_at > target_run if target_run > source_run else has_arrived
    lines = distinct_lines(
        pair.home.runs.get(source_run), pair.away.runs.get(target_run), pair.away.listing.evidence.get(pair.dataset)
    )
    yield CopyFault(DivergenceRule.NO_COMMON_SNAPSHOT, lines, sure=sure and not pair.sync.running)


def _copied_in_different_runs(pairs: Sequence[VolumePair]) -> Iterator[tuple[VolumePair, CopyFault]]:
    """Yield a fault for the oldest replica if the disks of a guest were last copied in different runs."""
    copied = [pair for pair in pairs if pair.away.runs]
    old = min(copied, key=lambda pair: pair.away.newest, default=None)
    young = max(copied, key=lambda pair: pair.away.newest, default=None)
    if old is not None and young is not None and old.away.newest < young.away.newest:
        newest = young.away.newest
        facts = {"disk": old.disk.key, "newer_disk": young.disk.key, "newer": Instant(newest * SECOND).utc_words()}
        lines = distinct_lines(old.away.runs[old.away.newest], young.away.runs[newest])
        yield old, CopyFault(DivergenceRule.DISKS_FROM_DIFFERENT_RUNS, lines, facts, sure=young.has_arrived(newest))


def _copy_was_written_to(pair: VolumePair) -> Iterator[CopyFault]:
    """Yield a fault if the replica was modified after its last snapshot.

    The field `former_home` is `yes` if HA recovered the guest from that node, which explains the writes.
    """
    if not _has_snapshot(pair.away, pair.dataset):
        return  # ZFS then counts all data of the volume as written.
    written = pair.away.listing.datasets.get(pair.dataset, {}).get("written", "")
    # The replica of a container is mounted, and merely reading it writes a small amount of data.
    # Where the container has run since the snapshot, even a small amount is its own.
    is_container_volume = pair.disk.name.startswith(("subvol", "basevol"))
    tolerated_bytes = 1024 * 1024 if is_container_volume and not pair.was_source else 0
    if (read_size(written) or 0) > tolerated_bytes:
        lines = distinct_lines(pair.away.listing.evidence.get(pair.dataset))
        facts = {
            "written": f"{written} bytes" if written.isdigit() else written,
            "former_home": "yes" if pair.guest.came_from == pair.job.target else "no",
        }
        yield CopyFault(DivergenceRule.WRITTEN_ON_TARGET, lines, facts)


def _has_snapshot(copy: CopyAtNode, dataset: str) -> bool:
    """Return whether a dataset is shown to have a snapshot. Without one, its `written` is about all of its data."""
    if copy.snapshots or copy.listing.lists_snapshots:
        return bool(copy.snapshots)
    row = copy.listing.datasets.get(dataset, {})
    # `used` includes the reserved space, which can be many times the data.
    referenced, used, written = (read_size(row.get(key, "")) or 0 for key in ("refer", "used", "written"))
    least_data = referenced / 2 or used / 100
    return written < least_data


def _copies_without_job(
    configuration: Configuration, guest: Guest, target: str, *, on_zfs: bool
) -> Iterator[tuple[Disk, str, tuple[Evidence, ...]]]:
    """Yield the disk, volume name and evidence of each copy on the target that no job updates.

    Copies made by pve-zsync are intentional. A dataset that the guest's own node lacks is the only copy, so it is not
    reported either. ZFS datasets are checked only if `on_zfs` is true.
    """
    listing = configuration.listing(target)
    for disk in guest.disks:
        dataset, storage = configuration.dataset(disk), configuration.storage(disk.storage)
        by_zsync = any(each.name.startswith("rep_") for each in listing.snapshots.get(dataset, ()))
        is_second_copy = configuration.holds(target, disk) and configuration.holds(guest.node, disk) is not False
        if on_zfs and is_second_copy and not by_zsync:
            yield disk, dataset, distinct_lines(listing.evidence.get(dataset), disk.evidence)
        # No job can replicate an LVM volume.
        if storage is not None and not storage.shared and storage.type in ("lvm", "lvmthin"):
            group = storage.options.get("vgname", "")
            here, there = (configuration.volumes.get(node, {}).get((group, disk.name)) for node in (guest.node, target))
            # A volume group that is identical on both nodes may be a shared LUN.
            if here is not None and there is not None and not configuration.same_group(group, guest.node, target):
                yield disk, f"{group}/{disk.name}", distinct_lines(there, disk.evidence)


def _diverged(pair: VolumePair, fault: CopyFault, ha: str) -> Interval:
    """Return the `diverged` state for one fault of a replica."""
    newest, listed_at = pair.away.newest, pair.away.listed_at
    # Times that differ by at most a second belong to the same run.
    has_later_sync = newest > 0 and pair.recorded > newest + 1
    fields = {
        "guest": pair.guest.sid,
        "jobid": pair.job.id,
        "volume": pair.dataset,
        "source": pair.guest.node,
        "target": pair.job.target,
        "rule": fault.rule.value,
        "present": "yes" if fault.sure else "unknown",
        "why": "" if fault.sure else _WHY_UNSURE,
        "last": Instant(newest * SECOND).utc_words() if newest else "",
        "age": duration_words(listed_at - newest) if newest and listed_at > newest else "",
        "later_sync": Instant(pair.recorded * SECOND).utc_words() if has_later_sync else "",
        "ha": ha,
        "next_run": pair.sync.next_run.utc_words() if pair.sync.next_run is not None else "",
        **fault.facts,
    }
    return Interval(f"volume:{pair.dataset}@{pair.job.target}", "diverged", None, None, fields, fault.lines)
