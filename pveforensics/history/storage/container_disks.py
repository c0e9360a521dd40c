"""Finds the containers that ran out of space or inodes. The node logs nothing about that."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.history.episodes import end_of_logs_us
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.storage.disk_plateaus import Plateau, find_plateaus, usage_of
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import ClosedBy, Evidence, Interval, Snapshot, cite_sample
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import SECOND, Instant, Meaning, duration_words

_BLOCK = 4096
_RESERVED_FOR_ROOT = 0.05
"""An unprivileged container cannot use this part of an ext4 volume. It is the default of `-m` in mke2fs(8)."""
_RESERVED_FOR_EXTENTS, _MOST_FOR_EXTENTS = 0.02, 4096 * _BLOCK
"""ext4 keeps the smaller of these for itself (`ext4_set_resv_clusters` in linux:fs/ext4/super.c)."""
_MOST_OVERHEAD = 0.1
"""The reserves are parts of the volume, whereas the sampled size lacks its journal and inode tables."""
_FULL_SUBVOLUME_PERCENT = 99.9
"""A subvolume has only its `refquota` (pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm), and no reserve."""
_LOWEST_LIMIT_PERCENT = 100 * (1 - (_RESERVED_FOR_ROOT + _RESERVED_FOR_EXTENTS) / (1 - _MOST_OVERHEAD))
_UNUSABLE_BYTES = 64 * _BLOCK
"""A file system refuses writes before its last blocks are used, because they also need metadata."""
_LOOKED_BACK_S = 7 * 86_400
_UNWRITTEN_S = 900
"""The newest samples can still be in the cache of rrdcached."""

_Measured = tuple[Snapshot, Mapping[str, str]]
"""An output of the query `container_space`, and one of its rows."""


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` disk_was_full from the graphs, and disk_full for what the collected state shows."""
    for state in _find_lacks(view):
        dataset = _line_of_full_dataset(view, state) if state.end is None else None
        if dataset is None:
            yield state
        else:
            yield replace(state, fields={**state.fields, "on_node": "yes"}, evidence=(*state.evidence, dataset))


def find_subvolumes_of_full_storages(
    view: TimelineIndex, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the full storage whose space a full subvolume shares. The repair is then that of the storage."""
    lasting = (state for state in intervals if state.end is None)
    full = {state.subject for state in lasting if state.qualified_state == "storage.full"}
    for position, state in enumerate(intervals if full else ()):
        if state.qualified_state != "guest.disk_full" or state.fields["lacks"] != "space":
            continue
        for disk in setup_of(view).disks(state.guest, newest_time(view)).or_else(()):
            is_subvolume = disk.key == state.fields["option"] and disk.is_subvolume
            if is_subvolume and f"storage:{disk.storage}@{state.node}" in full:
                yield position, {"storage": disk.storage, "on_node": "yes"}


def _line_of_full_dataset(view: TimelineIndex, state: Interval) -> Evidence | None:
    """Return the row of `df` on the node that lists the same volume as full. That has a finding and a repair too."""
    disks = setup_of(view).disks(state.guest, newest_time(view)).or_else(())
    names = tuple(f"/{disk.name}" for disk in disks if disk.key == state.fields["option"])
    rows = ((dump, row) for dump in view.snapshots_of(state.node, "df") for row in dump.rows)
    full = (dump.line_of_row(row) for dump, row in rows if row["device"].endswith(names) and row["percent"] == "100")
    return next(full, None)


def _find_lacks(view: TimelineIndex) -> Iterator[Interval]:
    volumes = {
        (f"ct:{row['vmid']}", row["option"]): (dump, row)
        for dump in view.dumps("container_space")
        for row in dump.rows
        if all(row[column] for column in ("size", "used", "available", "inodes", "free_inodes"))
    }
    lacking = {key: state for key, measured in volumes.items() if (state := _lack_of_volume(view, *measured))}
    for guest in _nearly_full_containers(view):
        root = guest, "rootfs"
        for plateau, state in _full_root_disks(view, guest, volumes.get(root)):
            if state.end is None and root in lacking:
                lacking[root] = _dated_by_graph(lacking[root], state)
            elif state.fields["ended"] == "enlarged" or plateau.has_stopped_writer:
                yield state
    yield from lacking.values()


def _lack_of_volume(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> Interval | None:
    """Return the state of a volume that accepted no writes when it was collected. Nobody writes to a read-only one."""
    guest = f"ct:{row['vmid']}"
    lacks_space = int(row["available"]) < _UNUSABLE_BYTES
    # Btrfs has no fixed number of inodes, and reports a total of 0.
    lacks_inodes = row["free_inodes"] == "0" and row["inodes"] != "0"
    if not lacks_space and not lacks_inodes:
        return None
    disks = setup_of(view).disks(guest, dump.at).or_else(())
    if any(disk.key == row["option"] and disk.options.get("ro") == "1" for disk in disks):
        return None
    fields = {
        "guest": guest,
        "option": row["option"],
        "mount": row["mount"],
        "lacks": "space" if lacks_space else "inodes",
        "closed_by": ClosedBy.NOTHING,
    }
    start = dump.at.meant_as(Meaning.OUTPUT) if dump.at else None
    return Interval(f"guest:{guest}@{dump.node}", "disk_full", start, None, fields, lines_of_rows(dump, row))


def _dated_by_graph(collected: Interval, sampled: Interval) -> Interval:
    return replace(collected, start=sampled.start, evidence=(*sampled.evidence, *collected.evidence))


def _nearly_full_containers(view: TimelineIndex) -> Iterator[str]:
    """Yield the containers whose samples are worth decoding. Proxmox VE has no usage of the disks of a VM."""
    store = view.timeline.metric_store
    for subject in store.subjects("guest"):
        is_container = setup_of(view).id_of(subject.name) != f"vm:{subject.name}"
        if is_container and store.may_reach_disk_usage(subject, _LOWEST_LIMIT_PERCENT):
            yield f"ct:{subject.name}"


def _full_root_disks(view: TimelineIndex, guest: str, root: _Measured | None) -> Iterator[tuple[Plateau, Interval]]:
    """Yield each time in which the usage of a root disk stayed at its limit."""
    subject = MetricSubject("guest", guest.partition(":")[2])
    since = Instant(max(0, end_of_logs_us(view) - _LOOKED_BACK_S * SECOND))
    samples = [sample for sample in view.timeline.metric_store.samples(subject, since) if usage_of(sample)]
    disks = setup_of(view).disks(guest, newest_time(view)).or_else(())
    is_subvolume = any(disk.kind == "rootfs" and disk.is_subvolume for disk in disks)

    def is_at_limit(sample: MetricSample) -> bool:
        return usage_of(sample) >= (_FULL_SUBVOLUME_PERCENT if is_subvolume else _ext4_limit_percent(sample, root))

    for plateau in find_plateaus(samples, is_at_limit):
        yield plateau, _state_of_plateau(view, guest, plateau, root)


def _ext4_limit_percent(sample: MetricSample, root: _Measured | None) -> float:
    """Return the lowest usage at which a root disk can refuse writes. The collected state has its actual reserve."""
    size = sample.values[Quantity.DISK_TOTAL]
    if root is not None and int(root[1]["size"]) == size and int(root[1]["available"]) >= _UNUSABLE_BYTES:
        usable = int(root[1]["used"]) + int(root[1]["available"])
        return 100 * (usable - _MOST_FOR_EXTENTS) / size
    volume = size / (1 - _MOST_OVERHEAD)
    reserved = volume * _RESERVED_FOR_ROOT + min(volume * _RESERVED_FOR_EXTENTS, _MOST_FOR_EXTENTS)
    return 100 * (1 - reserved / size)


def _state_of_plateau(view: TimelineIndex, guest: str, plateau: Plateau, root: _Measured | None) -> Interval:
    first, last = plateau.samples[0], plateau.samples[-1]
    node = setup_of(view).last_nodes.get(guest) or first.recorder
    state = Interval(
        f"guest:{guest}@{node}",
        "disk_was_full",
        first.at.meant_as(Meaning.DETECTED),
        None,
        {"guest": guest, "option": "rootfs", "mount": "/", "percent": f"{usage_of(first):.0f}", "ended": ""},
        (cite_sample(first, Quantity.DISK_USED),),
    )
    if plateau.following is not None:
        return _until_relief(view, state, plateau, plateau.following)
    state = replace(state, evidence=(*state.evidence, cite_sample(last, Quantity.DISK_USED)))
    if root is not None and root[0].at is not None and int(root[1]["available"]) >= _UNUSABLE_BYTES:
        state = replace(state, evidence=(*state.evidence, *lines_of_rows(*root)))
        return _ended(state, first, root[0].at.meant_as(Meaning.OUTPUT), ClosedBy.DUMP, "freed")
    is_current = last.at.plus(_UNWRITTEN_S + last.resolution_s).us >= end_of_logs_us(view)
    return state if is_current else _ended(state, first, last.at, ClosedBy.LAST_MESSAGE, "")


def _until_relief(view: TimelineIndex, state: Interval, plateau: Plateau, relieved: MetricSample) -> Interval:
    """End a state with the first sample that shows free space, or with the resize that made it."""
    first, last = plateau.samples[0], plateau.samples[-1]
    is_larger = relieved.values[Quantity.DISK_TOTAL] > last.values[Quantity.DISK_TOTAL]
    tasks = requests_between(view, state.guest, last.start.us - _UNWRITTEN_S * SECOND, relieved.at.us)
    resizes = [task for task in tasks if task.type == "resize" and task.has_succeeded]
    if is_larger and resizes:
        resize = resizes[-1]
        state = replace(state, evidence=(*state.evidence, *resize.evidence[:1]))
        return _ended(state, first, resize.end or resize.at, ClosedBy.BACK, "enlarged")
    state = replace(state, evidence=(*state.evidence, cite_sample(relieved, Quantity.DISK_USED)))
    end = relieved.at.meant_as(Meaning.DETECTED)
    return _ended(state, first, end, ClosedBy.BACK, "enlarged" if is_larger else "freed")


def _ended(state: Interval, first: MetricSample, end: Instant, closed_by: ClosedBy, how: str) -> Interval:
    lasted = duration_words(end.seconds_since(first.at))
    return replace(state, end=end, fields={**state.fields, "lasted": lasted, "closed_by": closed_by, "ended": how})
