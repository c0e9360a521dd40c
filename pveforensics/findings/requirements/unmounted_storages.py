"""Detects backups that filled the root file system because nothing was mounted at their storage's directory."""

import math
import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.storage.named_storages import path_of_mount
from pveforensics.history.storage.sampled_storages import find_exhaustion
from pveforensics.index.by_node import group_neighbours
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import ClosedBy, Event, Evidence, Interval, Snapshot, cite_sample
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.jobs import backup_jobs
from pveforensics.timebase import DAY, FOREVER_US, Instant

_SAMPLED_WITHIN_S = 120
_STORAGE = LazyPattern(r"--storage[ =](?P<id>[\w.-]+)")
_NO_SPACE = LazyPattern(r"no space left|disk is full", re.IGNORECASE)


class _FullDisk(NamedTuple):
    """The time and first line of a node's `no space left` errors, and the backup job that had started before."""

    since: Instant
    job: Event
    line: Evidence


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `unmounted` state of `storage:<id>@<node>` if a backup filled the root file system.

    This happens if a directory storage is meant to be a manual mount, but nothing is mounted there. Three things must
    hold: the node ran out of space after a backup job started, the job's `--storage` option names such a storage, and
    a line proves that its path was not mounted.
    """
    manual_mounts = {each.id: each for each in (configuration.storages or {}).values() if each.mounted_by_hand}
    for node in view.nodes if manual_mounts else ():
        full_disk = _backup_that_filled_up(view, node)
        storage_option = _STORAGE.search(full_disk.job.fields["cmd"]) if full_disk else None
        storage = manual_mounts.get(storage_option["id"]) if storage_option else None
        if full_disk is None or storage is None:
            continue
        since, job, line = full_disk
        path = storage.mounted_by_hand
        mount = _mount_point_of(view, node, path)
        if proof := _find_proof(view, node, mount or path, since) or _sample_of_root(view, node, storage.id, since):
            fields = {
                "storage": storage.id,
                "path": path,
                "mount": mount or path,
                "mount_known": "yes" if mount else "no",
                "disabled_job": _find_disabled_job(view, storage.id),
            }
            evidence = distinct_lines(line, *job.evidence[:1], proof, storage.evidence)
            stray = Interval(f"storage:{storage.id}@{node}", "unmounted", since, None, fields, evidence)
            yield _until_space_was_freed(stray, since, intervals)


def _find_disabled_job(view: TimelineIndex, storage: str) -> str:
    """Return the ID of the only backup job of a storage, if it is disabled."""
    jobs = [job for job in backup_jobs(view) if job.scope.storage == storage]
    return jobs[0].id if len(jobs) == 1 and not jobs[0].is_enabled else ""


def _until_space_was_freed(stray: Interval, since: Instant, intervals: Sequence[Interval]) -> Interval:
    """End the state with the last lack of space on its node, if that is shown to be over."""
    own = (full for full in intervals if full.qualified_state == "filesystem.full" and full.node == stray.node)
    last = max(own, key=lambda full: full.end.us if full.end else FOREVER_US, default=None)
    if last is None or last.end is None or last.end < since or last.fields["closed_by"] != ClosedBy.BACK:
        return stray
    fields = {**stray.fields, "closed_by": ClosedBy.BACK}
    return replace(stray, end=last.end, fields=fields, evidence=(*stray.evidence, *last.evidence[-1:]))


def _sample_of_root(view: TimelineIndex, node: str, storage: str, at: Instant) -> Evidence | None:
    """Return a sample in which a full storage has the size of the root file system. It holds after a later mount, too."""
    store, until = view.timeline.metric_store, at.plus(_SAMPLED_WITHIN_S)
    own = find_exhaustion(store, MetricSubject("storage", storage, node), None, until)
    root = find_exhaustion(store, MetricSubject("node", node), None, until)
    if own is None or root is None:
        return None
    is_same = math.isclose(own.last.values[Quantity.DISK_TOTAL], root.last.values[Quantity.DISK_TOTAL], rel_tol=1e-6)
    return cite_sample(own.last, Quantity.DISK_USED, Quantity.DISK_TOTAL) if is_same else None


def _mount_point_of(view: TimelineIndex, node: str, path: str) -> str:
    """Return where the disk of a storage's directory is meant to be mounted, or an empty string if that is unknown.

    This is the longest mount point at or above the path that fstab or systemd names. Without one, only a path such as
    /mnt/backup leaves no choice.
    """
    mounts = {row["mount"].rstrip("/") for dump in view.snapshots_of(node, "mounts") for row in dump.rows}
    mounts.update(path_of_mount(event) for event in view.events_of(node, "storage.mount_changed"))
    above = [mount for mount in mounts if mount and f"{path}/".startswith(f"{mount}/")]
    is_top_level = path.count("/") == 2
    return max(above, key=len, default=path if is_top_level else "")


def _lists_all_mounts(dump: Snapshot) -> bool:
    """Return whether the output of `df` is complete. That of `df /` lists only one file system."""
    has_system_mounts = any(row["mount"].startswith(("/dev", "/run", "/etc/pve")) for row in dump.rows)
    return has_system_mounts and "is_cut" not in dump.fields


def _find_proof(view: TimelineIndex, node: str, path: str, since: Instant) -> Evidence | None:
    """Return a line that shows that nothing was mounted at the path, or None.

    This is either `df` with a full root file system and no such mount, or systemd's last message about the mount.
    """
    for dump in view.snapshots_of(node, "df"):
        rows = {row["mount"]: row for row in dump.rows}
        is_full = _lists_all_mounts(dump) and "/" in rows and int(rows["/"]["percent"]) >= 99
        if is_full and not any(f"{path}/".startswith(f"{mount}/") for mount in rows if mount != "/"):
            return dump.line_of_row(rows["/"])
    mount_changes = [
        (at, event)
        for at, event in view.events_between(node, 0, since.us, "storage.mount_changed")
        if path_of_mount(event) == path
    ]
    if not mount_changes:
        return None
    changed_at, change = mount_changes[-1]
    is_unmounted = change.fields["done"] == "Unmounted" and view.covered(node, changed_at, since)
    return change.evidence[0] if is_unmounted else None


def _backup_that_filled_up(view: TimelineIndex, node: str) -> _FullDisk | None:
    """Return when the node last ran out of space, the preceding backup job, and the first error line.

    Return None if no backup job started in the day before.
    """
    if not view.events_of(node, "backup.job_start"):
        return None
    lines = (
        (at, line)
        for at, event in view.dated_events(node)
        for line in event.evidence[:1]
        if _NO_SPACE.search(line.text)
    )
    # Errors that are at most a day apart belong to the same shortage of space.
    groups = list(group_neighbours(lines, lambda group, line: line[0].us - group[-1][0].us <= DAY))
    if not groups:
        return None
    since, line = groups[-1][0]
    jobs = view.events_between(node, since.us - DAY, since.us, "backup.job_start")
    if not jobs:
        return None
    _, job = jobs[-1]
    return _FullDisk(since, job, line)
