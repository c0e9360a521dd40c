"""Whether a replica still belongs to its source: snapshots of both nodes laid side by side (pve-guest-common:src/PVE/Replication.pm, pve-storage).

Two lists are never made at the same moment, and a job keeps one snapshot only. So a snapshot that one list lacks proves nothing
unless that list was made after the run was over: what the source has recorded of its runs tells when that was.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.history.estate import (
    DatasetSnapshot,
    Disk,
    Estate,
    Guest,
    NodeDatasets,
    ReplicationJob,
    ReplicationState,
    copied_runs,
    replication_snapshot_time,
)
from pveforensics.history.estate.affinity import ha_targets
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval
from pveforensics.timebase import SECOND, Instant, duration_words

# A run without a record is assumed to end this long after its start. A longer run is reported as unknown.
SLACK_S = 900
NEVER = 1 << 40

_SIZE = re.compile(r"(?P<number>\d{1,15}(?:\.\d{1,4})?)(?P<unit>[KMGTP]?)B?", re.ASCII)


class CopyAtNode(NamedTuple):
    """A volume as one node lists it: its snapshots by name, the runs that left them, and when the list was made at the earliest."""

    listing: NodeDatasets
    snapshots: Mapping[str, DatasetSnapshot]
    runs: Mapping[int, Evidence | None]
    listed_at: int

    @property
    def newest(self) -> int:
        """The last run whose snapshot is there, in epoch seconds; 0 if none is."""
        return max(self.runs, default=0)


class VolumePair(NamedTuple):
    """One volume of a guest on its own node and on a job's target; `sync` is what the guest's own node has recorded of the job."""

    guest: Guest
    disk: Disk
    job: ReplicationJob
    dataset: str
    home: CopyAtNode
    away: CopyAtNode
    sync: ReplicationState

    @property
    def recorded(self) -> int:
        """When the last run began that the guest's own node has recorded as good, in epoch seconds; 0 if none is known."""
        return self.sync.last.us // SECOND if self.sync.last is not None else 0

    def has_arrived(self, run: int) -> bool:
        """True if the target's list was made when the copy of a run had to be there."""
        over = run + SLACK_S
        if self.sync.running and run > self.recorded:
            over = NEVER
        elif self.sync.cut_at is not None and run > self.recorded:
            over = self.sync.cut_at.us // SECOND
        elif self.sync.duration_s is not None and run == self.recorded:
            over = run + int(self.sync.duration_s) + 1
        return self.away.listed_at >= over


class CopyFault(NamedTuple):
    """What is wrong with a copy, by the letter of its rule, and the fields that the rule speaks of. Not `sure` if a run in between may explain it."""

    rule: str
    lines: tuple[Evidence, ...]
    facts: Mapping[str, str] = {}
    sure: bool = True


def track(view: TimelineIndex, estate: Estate, _: Sequence[Interval]) -> Iterator[Interval]:
    """`volume:<name>@<target>` diverged (`rule`, a to l, says how), and orphan for copies that no job keeps."""
    wanted = {each.sid: each for each in estate.resources or () if each.should_run}
    for guest in estate.guests.values():
        chosen = (
            {each.node for each in ha_targets(estate, wanted[guest.sid], guest.node)} if guest.sid in wanted else set()
        )
        for target in estate.nodes:
            if target == guest.node:
                continue
            ha = "yes" if target in chosen else "no"
            job = next((job for job in estate.jobs_of(guest.vmid) if job.target == target and not job.removing), None)
            if job is not None:
                pairs = list(_pairs(view, estate, guest, job))
                yield from (_diverged(pair, fault, ha) for pair, fault in _faults(pairs))
            for disk, volume, lines in _copies_without_job(
                estate, guest, target, on_zfs=job is None and estate.jobs is not None
            ):
                about = {"guest": guest.sid, "disk": disk.key, "volume": volume, "source": guest.node, "target": target}
                yield Interval(
                    f"volume:{volume}@{target}", "orphan", None, None, {**about, "rule": "h", "ha": ha}, lines
                )


def _pairs(view: TimelineIndex, estate: Estate, guest: Guest, job: ReplicationJob) -> Iterator[VolumePair]:
    for disk in guest.disks:
        dataset = estate.dataset(disk)
        if disk.replicated and disk.kind not in ("cdrom", "cloudinit") and estate.holds(job.target, disk):
            copies = []
            for node in (guest.node, job.target):
                # the list cannot have been made before the newest moment that it shows, or was not, if it came with the node's logs
                listing, last = estate.listing(node), view.last_sign(node)
                # the lists and the logs of a node are collected within this time
                listed_at = max(listing.latest, last.us // SECOND - 120 if last is not None else 0)
                snapshots = {each.name: each for each in listing.snapshots.get(dataset, ())}
                copies.append(CopyAtNode(listing, snapshots, copied_runs(snapshots.values(), job.id), listed_at))
            yield VolumePair(
                guest, disk, job, dataset, copies[0], copies[1], estate.sync(guest.vmid, guest.node, job.target)
            )


def _faults(pairs: Sequence[VolumePair]) -> Iterator[tuple[VolumePair, CopyFault]]:
    yield from ((pair, fault) for pair in pairs for fault in _copy_was_written_to(pair))
    mixed = list(_copied_in_different_runs(pairs))
    yield from mixed
    for pair in pairs:
        if pair.home.listing.snapshots and pair.away.listing.snapshots:
            yield from (
                (pair, fault) for fault in _compare_copies(pair) if not (mixed and fault.rule == "g")
            )  # such a copy is not whole


def _compare_copies(pair: VolumePair) -> Iterator[CopyFault]:
    """Rules a to d, f, g and l: two lists of snapshots side by side."""
    home, away = pair.home, pair.away
    named = [(home.snapshots[name], away.snapshots[name]) for name in home.snapshots if name in away.snapshots]
    # a copy keeps GUID and time of creation; snapshots that have but their name in common are different
    marks = [
        ((one.guid, two.guid) if one.guid and two.guid else (one.creation, two.creation), two) for one, two in named
    ]
    common = [two for (here, there), two in marks if here == there or not here or not there]
    if (
        away.newest > home.newest > 0 and away.newest > pair.recorded
    ):  # the node that does not run the guest has the newer data
        lines = distinct_lines(away.runs[away.newest], home.runs[home.newest])
        yield CopyFault(
            "l", lines, {"source_last": Instant(home.newest * SECOND).utc_words()}, sure=home.listed_at > away.newest
        )
    elif common:
        yield from _snapshot_of_its_own(pair, common)
        yield from _compare_with_recorded_run(pair)
    elif named and (not (home.runs or away.runs) or any(replication_snapshot_time(one.name) for one, _ in named)):
        lines = distinct_lines(*(line for one, two in named[:3] for line in (one.evidence, two.evidence)))
        yield CopyFault("b" if all(one.guid and two.guid for one, two in named) else "c", lines)
    else:
        yield from _no_common_snapshot(pair)


def _compare_with_recorded_run(pair: VolumePair) -> Iterator[CopyFault]:
    """Rules f and g: the copy is older, or newer, than the run that the source has recorded last."""
    sync, last, copied = pair.sync, pair.recorded, pair.away.newest
    if not last or not copied:
        return
    read_after_run = sync.seen is not None and sync.seen.us // SECOND >= copied + SLACK_S
    older = last > copied + 1 and pair.has_arrived(last)
    newer = copied > last + 1 and not sync.running and (sync.cut_at is not None or read_after_run)
    if older or newer:
        yield CopyFault(
            "f" if older else "g",
            distinct_lines(sync.evidence, pair.away.runs[copied]),
            {"recorded": Instant(last * SECOND).utc_words()},
        )


def _snapshot_of_its_own(pair: VolumePair, common: Sequence[DatasetSnapshot]) -> Iterator[CopyFault]:
    """Rule d: the target has a snapshot that the source never had: what a run brings is never younger than the run's own snapshot."""
    names = list(pair.away.snapshots)
    last = max(common, key=lambda each: names.index(each.name))
    for index, each in enumerate(pair.away.snapshots.values() if not pair.sync.running else ()):
        foreign = each.name not in pair.home.snapshots and each.name not in pair.guest.snapshots
        # by their times; a list without them has the oldest first
        is_younger = (
            each.creation > last.creation if each.creation and last.creation else index > names.index(last.name)
        )
        if foreign and is_younger and replication_snapshot_time(each.name) is None:
            yield CopyFault("d", distinct_lines(each.evidence), {"snapshot": each.name})
            return


def _no_common_snapshot(pair: VolumePair) -> Iterator[CopyFault]:
    """Rule a, told only where neither list can be older than the last run: its snapshot is on the source from the start, on the target at the end."""
    ours, theirs = pair.home.newest, pair.away.newest
    if pair.sync.last_known and pair.sync.last is None:
        return  # the first run has not succeeded yet: there is nothing to share
    arrived = pair.has_arrived(ours) if ours else bool(pair.recorded)
    sure = pair.home.listed_at > theirs if theirs > ours else arrived
    lines = distinct_lines(
        pair.home.runs.get(ours), pair.away.runs.get(theirs), pair.away.listing.evidence.get(pair.dataset)
    )
    yield CopyFault("a", lines, sure=sure and not pair.sync.running)


def _copied_in_different_runs(pairs: Sequence[VolumePair]) -> Iterator[tuple[VolumePair, CopyFault]]:
    """Rule e: volumes of one guest that were copied in different runs."""
    copied = [pair for pair in pairs if pair.away.runs]
    old = min(copied, key=lambda pair: pair.away.newest, default=None)
    young = max(copied, key=lambda pair: pair.away.newest, default=None)
    if old is not None and young is not None and old.away.newest < young.away.newest:
        newest = young.away.newest
        facts = {"disk": old.disk.key, "newer_disk": young.disk.key, "newer": Instant(newest * SECOND).utc_words()}
        lines = distinct_lines(old.away.runs[old.away.newest], young.away.runs[newest])
        yield old, CopyFault("e", lines, facts, sure=young.has_arrived(newest))


def _copy_was_written_to(pair: VolumePair) -> Iterator[CopyFault]:
    """Rule k: somebody wrote to the copy since its last snapshot."""
    written = pair.away.listing.datasets.get(pair.dataset, {}).get("written", "")
    found = _SIZE.fullmatch(written)
    size = float(found["number"]) * 1024 ** " KMGTP".index(found["unit"] or " ") if found else 0
    # a container's replica is mounted on its node, and looking at it writes a little
    if size > (1 << 20 if pair.disk.name.startswith(("subvol", "basevol")) else 0):
        lines = distinct_lines(pair.away.listing.evidence.get(pair.dataset))
        yield CopyFault("k", lines, {"written": f"{written} bytes" if written.isdigit() else written})


def _copies_without_job(
    estate: Estate, guest: Guest, target: str, *, on_zfs: bool
) -> Iterator[tuple[Disk, str, tuple[Evidence, ...]]]:
    """Rule h: copies that no job keeps. Those of pve-zsync are kept on purpose; what the guest's own node lacks is the only copy."""
    listing = estate.listing(target)
    for disk in guest.disks:
        dataset, storage = estate.dataset(disk), estate.storage(disk.storage)
        by_zsync = any(each.name.startswith("rep_") for each in listing.snapshots.get(dataset, ()))
        if on_zfs and estate.holds(target, disk) and not by_zsync and estate.holds(guest.node, disk) is not False:
            yield disk, dataset, distinct_lines(listing.evidence.get(dataset), disk.evidence)
        if (
            storage is not None and not storage.shared and storage.type in ("lvm", "lvmthin")
        ):  # which no job can replicate
            group = storage.options.get("vgname", "")
            here, there = (estate.volumes.get(node, {}).get((group, disk.name)) for node in (guest.node, target))
            # groups that both nodes list alike may be one LUN
            if here is not None and there is not None and not estate.same_group(group, guest.node, target):
                yield disk, f"{group}/{disk.name}", distinct_lines(there, disk.evidence)


def _diverged(pair: VolumePair, fault: CopyFault, ha: str) -> Interval:
    newest, listed_at = pair.away.newest, pair.away.listed_at
    fields = {
        "guest": pair.guest.sid,
        "jobid": pair.job.id,
        "volume": pair.dataset,
        "source": pair.guest.node,
        "target": pair.job.target,
        "rule": fault.rule,
        "present": "yes" if fault.sure else "unknown",
        "why": ""
        if fault.sure
        else "the two snapshot lists may have been collected at different times or during a replication run",
        "last": Instant(newest * SECOND).utc_words() if newest else "",
        "age": duration_words(listed_at - newest) if newest and listed_at > newest else "",
        "later_sync": Instant(pair.recorded * SECOND).utc_words() if pair.recorded > newest + 1 > 1 else "",
        "ha": ha,
        "next_run": pair.sync.next_run.utc_words() if pair.sync.next_run is not None else "",
        **fault.facts,
    }
    return Interval(f"volume:{pair.dataset}@{pair.job.target}", "diverged", None, None, fields, fault.lines)
