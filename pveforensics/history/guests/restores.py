"""Finds the restores from a backup during a downtime, and whether they have discarded data."""

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.guests.backup_processes import mode_of_backup
from pveforensics.history.guests.guest_changes import SAME_END_US
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.good_backups import good_backups_of
from pveforensics.history.jobs.tasks import task_logs_by_upid
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.operations.stops import stop_request_at
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.row_times import newest_time, row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, GoodBackup, Interval, Snapshot
from pveforensics.model.incidents import LOSSLESS, LOSSY, UNPROVEN
from pveforensics.model.outages import PREPARATION_US
from pveforensics.model.wording import sort_names
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import REMOVING_TASKS, REPLACING_TASKS
from pveforensics.timebase import FOREVER_US, MINUTE, Instant

_NEXT_COMMAND_S = 5
"""A script has started its next task within this time, because the tool has to load first."""
_CREATING_TASKS = ("qmcreate", "vzcreate", "qmrestore", "vzrestore")
_TIME_IN_ARCHIVE = LazyPattern(r"(\d{4})[_-](\d\d)[_-](\d\d)[-T](\d\d)[_:](\d\d)[_:](\d\d)(Z?)")
"""The name of a file has the local time, and that of a snapshot on a Proxmox Backup Server has UTC."""
_OWNER = LazyPattern(r"[:/](\d+)/[^/]+$|[:/](?:vm|base|subvol|basevol)-(\d+)-[^/]*$|:pm-\w+_(\d+)$")
"""The ID that a volume belongs to is the name of its directory, or else part of its own name. A LUN has none."""


class ExcludedVolumes(NamedTuple):
    """The volumes that a restore has not brought back. `is_logged` is true if a log confirms that."""

    names: Sequence[str]
    evidence: tuple[Evidence, ...]
    is_logged: bool


class _BackupContents(NamedTuple):
    """What the log of a backup lists. It names the volume of an excluded key only for a VM, and `included` only for a CT."""

    excluded: Mapping[str, str]
    included: frozenset[str]
    evidence: tuple[Evidence, ...]


def judge_restore(view: TimelineIndex, down: Interval) -> str:
    """Return `LOSSY`, `LOSSLESS` or `UNPROVEN` for the last restore in a downtime, or an empty string without one."""
    if down.start is None or "id_reused" in down.fields:
        return ""
    during = requests_between(view, down.subject_name, down.start.us, down.end.us if down.end else FOREVER_US)
    restores = [task for task in during if task.definition.purpose == "restore" and task.has_succeeded]
    if not restores or _is_from_other_guest(view, restores[-1]):
        return ""
    restore = restores[-1]
    backup = _last_backup_before(view, restore)
    if backup is None or not _has_all_writes(view, down, down.start, backup):
        return LOSSY
    saved = _time_of_archive(view, restore)
    if saved is None:
        # After a failure, people save the damaged guest and then restore an older backup.
        return UNPROVEN if down.is_planned else LOSSY
    if saved.us < backup.at.us - SAME_END_US:
        return LOSSY
    return UNPROVEN if find_excluded_volumes(view, restore) else LOSSLESS


def _last_backup_before(view: TimelineIndex, restore: GuestRequest) -> GoodBackup | None:
    backups = good_backups_of(view, restore.guest.partition(":")[2])
    return next((backup for backup in reversed(backups) if backup.at < restore.at), None)


def find_excluded_volumes(view: TimelineIndex, restore: GuestRequest) -> ExcludedVolumes | None:
    """Return the keys of the volumes that were deleted for a successful restore, and that its backup does not have.

    A restore over a container deletes all of its own volumes, and creates the excluded ones empty
    (pve-container:src/PVE/API2/LXC.pm). One over a VM keeps them as unused disks, so only a deletion loses them.
    """
    earlier = _earlier_tasks(view, restore)
    if not _has_replaced_volumes(view, restore, earlier):
        return None
    saved = _time_of_archive(view, restore)
    last = _last_backup_before(view, restore)
    newest = _contents_of_backup(view, restore.guest, last.at) if last else None
    restored = _contents_of_backup(view, restore.guest, saved) if saved else None
    if saved and restored:
        excluded = _exclusions_in_log(view, restore, restored, newest)
        # A volume that was given to another guest after the backup survives the restore.
        if any(task.type == "move_volume" and task.at > saved for task in earlier):
            excluded = excluded._replace(is_logged=False)
    else:
        excluded = _exclusions_in_configuration(view, restore, newest)
    return excluded if excluded.names else None


def find_detached_volumes(view: TimelineIndex, restore: GuestRequest) -> ExcludedVolumes | None:
    """Return the volumes that a restored guest no longer has, and that were not deleted because it does not own them."""
    if not _has_replaced_volumes(view, restore, _earlier_tasks(view, restore)):
        return None
    last = _last_backup_before(view, restore)
    saved = _time_of_archive(view, restore) or (last.at if last else None)
    contents = _contents_of_backup(view, restore.guest, saved) if saved else None
    volumes = _spared_volumes(view, restore)
    if contents:
        volumes += (volume for volume in contents.excluded.values() if _is_foreign(volume, restore.guest))
    disks = setup_of(view).disks(restore.guest, newest_time(view)).value or ()
    attached = {f"{disk.storage}:{disk.volume}" for disk in disks}
    detached = [volume for volume in volumes if volume not in attached]
    return ExcludedVolumes(detached, contents.evidence if contents else (), is_logged=True) if detached else None


def _earlier_tasks(view: TimelineIndex, restore: GuestRequest) -> list[GuestRequest]:
    return [task for task in requests_between(view, restore.guest, 0, restore.at.us - 1) if task.has_succeeded]


def _has_replaced_volumes(view: TimelineIndex, restore: GuestRequest, earlier: Sequence[GuestRequest]) -> bool:
    """Return whether volumes with data were deleted by a restore, or by the last of the `earlier` tasks."""
    if earlier and earlier[-1].type in REMOVING_TASKS:
        return is_same_guest(view, earlier[-1], restore)
    had_data = earlier[-1].type not in _CREATING_TASKS if earlier else _last_backup_before(view, restore) is not None
    return restore.type == "vzrestore" and had_data and not _is_from_other_guest(view, restore)


def _is_foreign(volume: str, guest: str) -> bool:
    """Return whether a known volume outlives a guest, which frees only its own (qemu-server:src/PVE/QemuServer.pm)."""
    owner = _OWNER.search(volume)
    return bool(volume) and not (owner and guest.partition(":")[2] in owner.groups())


def _spared_volumes(view: TimelineIndex, restore: GuestRequest) -> list[str]:
    """Return the volumes of another ID that the restore of a container, or the deletion before it, has logged."""
    removals = [task for task in _earlier_tasks(view, restore)[-1:] if task.type in REMOVING_TASKS]
    logs = (log for task in (*removals, restore) for log in task_logs_by_upid(view, task.node).get(task.upid, ()))
    return list(dict.fromkeys(volume for log in logs for volume in log.fields.get("spared_volumes", "").split()))


def _contents_of_backup(view: TimelineIndex, guest: str, saved: Instant) -> _BackupContents | None:
    """Return what the backup of this time has, or None if the bundle lacks its log."""
    rows = ((dump, row) for dump in view.dumps("backup_states") for row in dump.rows if row["guest"] == guest)
    for dump, row in rows:
        began = row_time(view, dump.node, row["at"])
        if began and abs(began.us - saved.us) <= SAME_END_US:
            line = {"line": row["excluded_line"], "text": row["excluded_text"]} if "excluded" in row else row
            entries = (entry.partition("=") for entry in row.get("excluded", "").split())
            excluded = {key: volume for key, _, volume in entries}
            return _BackupContents(excluded, frozenset(row.get("included", "").split()), lines_of_rows(dump, line))
    return None


def _exclusions_in_log(
    view: TimelineIndex, restore: GuestRequest, restored: _BackupContents, newest: _BackupContents | None
) -> ExcludedVolumes:
    """Return what the restored backup left out, or else the mount points that only the newest backup lists."""
    keys = [key for key, volume in restored.excluded.items() if not _is_foreign(volume, restore.guest)]
    if not keys and newest and restored.included:
        # Somebody may have removed them again before the restore.
        added = {*newest.excluded, *newest.included} - restored.included
        return ExcludedVolumes(sort_names(added), newest.evidence, is_logged=False)
    spared = _spared_volumes(view, restore)
    # No log shows under which key a spared volume was mounted, so only their number can rule out a loss.
    are_all_spared = len(spared) >= len({*keys, *restored.included} - {"rootfs"})
    return ExcludedVolumes(() if spared and are_all_spared else keys, restored.evidence, is_logged=not spared)


def _exclusions_in_configuration(
    view: TimelineIndex, restore: GuestRequest, newest: _BackupContents | None
) -> ExcludedVolumes:
    """Return what the configuration excludes from backups, after the restore or as of the newest backup.

    Neither proves what the restored backup has, because the option can have been changed at any time.
    """
    guest = setup_of(view).guest(restore.guest, restore.end or restore.at).value
    disks = guest.disks if guest else ()
    mounts = [disk for disk in disks if disk.kind == "mount" and not disk.is_backed_up]
    if mounts:
        own = [disk for disk in mounts if not _is_foreign(f"{disk.storage}:{disk.volume}", restore.guest)]
        lines = distinct_lines(*(disk.evidence for disk in own))
        return ExcludedVolumes([disk.key for disk in own], lines, is_logged=False)
    if newest is None:
        return ExcludedVolumes((), (), is_logged=False)
    configured = {disk.key for disk in disks}
    missing = [key for key in _exclusions_in_log(view, restore, newest, None).names if key not in configured]
    return ExcludedVolumes(missing, newest.evidence, is_logged=False)


def _has_all_writes(view: TimelineIndex, down: Interval, stopped: Instant, backup: GoodBackup) -> bool:
    """Return whether a guest was stopped with its backup. That has the data as of its start, unless the guest waited."""
    if has_run_after(view, down, backup):
        return False
    node, guest = down.fields["node_before"], down.subject_name
    has_waited = guest.startswith("ct:") and mode_of_backup(view, node, guest, backup.end or backup.at) == "stop"
    return has_waited or stopped.us - backup.at.us <= SAME_END_US


def _time_of_archive(view: TimelineIndex, restore: GuestRequest) -> Instant | None:
    """Return when the backup began that a restore read, if its task log names it."""
    found = _TIME_IN_ARCHIVE.search(archive_of(view, restore))
    return row_time(view, restore.node, "{}-{}-{}T{}:{}:{}{}".format(*found.groups())) if found else None


def archive_of(view: TimelineIndex, restore: GuestRequest) -> str:
    """Return the file or the snapshot that a restore read, or an empty string."""
    logs = task_logs_by_upid(view, restore.node).get(restore.upid, ())
    return next(filter(None, (log.fields.get("archive") for log in logs)), "")


def find_backup_for_restore(view: TimelineIndex, down: Interval) -> GoodBackup | None:
    """Return the backup that prepared the deletion and the restore of a guest, if all of that work succeeded."""
    if down.start is None or down.end is None:
        return None
    if any(task.has_failed for task in requests_between(view, down.subject_name, down.start.us, down.end.us)):
        return None
    for removal, restore in list_replacements(view, down)[:1]:
        backups = good_backups_of(view, down.subject_name.partition(":")[2]) if restore.type in REPLACING_TASKS else ()
        for backup in [backup for backup in backups if backup.at < removal.at][-1:]:
            if (backup.end or backup.at).us >= down.start.us - PREPARATION_US:
                return backup
    return None


def has_run_after(view: TimelineIndex, down: Interval, backup: GoodBackup) -> bool:
    """Return whether a guest was neither stopped for its backup nor asked to stop as soon as that had ended."""
    request = stop_request_at(view, down.subject_name, down.start) if down.start else None
    asked = request.at if request else down.start
    return asked is None or asked.seconds_since(backup.end or backup.at) > _NEXT_COMMAND_S


def is_id_reused(view: TimelineIndex, down: Interval) -> bool:
    """Return whether a downtime only seems to end, because another guest got the ID of one that was deleted."""
    return any(not is_same_guest(view, removal, following) for removal, following in list_replacements(view, down)[:1])


def list_replacements(view: TimelineIndex, down: Interval) -> list[tuple[GuestRequest, GuestRequest]]:
    """Return each deletion during a downtime with the next task under that ID."""
    if down.start is None or down.end is None:
        return []
    tasks = requests_between(view, down.subject_name, down.start.us, down.end.us)
    pairs = pairwise(task for task in tasks if task.has_succeeded)
    return [(removal, following) for removal, following in pairs if removal.type in REMOVING_TASKS]


def is_same_guest(view: TimelineIndex, removal: GuestRequest, restore: GuestRequest) -> bool:
    """Return whether a task brought back the guest that was deleted. Restore tests only use its free ID again."""
    if restore.type not in REPLACING_TASKS or _is_from_other_guest(view, restore):
        return False
    # A copy for a test is absent for longer than it exists.
    absence_us = restore.at.us - removal.at.us
    before = requests_between(view, removal.guest, removal.at.us - absence_us, removal.at.us)
    was_new = any(task.type in _CREATING_TASKS and task.has_succeeded for task in before)
    return not was_new and not _is_discarded(view, restore, absence_us)


def _is_discarded(view: TimelineIndex, restore: GuestRequest, within_us: int) -> bool:
    """Return whether a restored guest was soon deleted again, other than to try another backup at once."""
    later = requests_between(view, restore.guest, restore.at.us, restore.at.us + within_us)
    removal = next((task for task in later if task.type in REMOVING_TASKS and task.has_succeeded), None)
    if removal is None:
        return False
    lifetime_us = removal.at.us - restore.at.us
    return not requests_between(view, restore.guest, removal.at.us + 1, removal.at.us + lifetime_us)


def _is_from_other_guest(view: TimelineIndex, restore: GuestRequest) -> bool:
    """Return whether the log of a restore names the backup of another ID."""
    vmid = restore.guest.partition(":")[2]
    logs = _restore_logs(view, restore.node).around(restore.at, MINUTE)
    return any(log.fields["restored_from"] != vmid for log in logs if log.fields["tid"] == vmid)


@remembered
def _restore_logs(view: TimelineIndex, node: str) -> SpanIndex[Snapshot]:
    logs = (log for log in view.snapshots_of(node, "task_log") if "restored_from" in log.fields)
    return SpanIndex(logs, lambda log: span_of_times(log.at))
