"""Finds the planned downtimes of guests that turned into outages, although no task failed."""

from itertools import pairwise

from pveforensics.common.medians import median
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.starts import starts_at_boot
from pveforensics.history.guests.startup_delays import find_startup_delay
from pveforensics.history.jobs.good_backups import good_backups_of
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.operations.stops import stop_request_at
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Evidence, GoodBackup, Interval, Snapshot
from pveforensics.model.outages import PREPARATION_US
from pveforensics.sources.task_types import REMOVING_TASKS, REPLACING_TASKS, STARTING_TASKS
from pveforensics.timebase import FOREVER_US, MINUTE, Instant, duration_words

_CORRECTION_S = 86_400.0
"""A setting that is changed on the day of a manual start belongs to the repair. A later one is a new decision."""
_SHORTEST_ABSENCE_S = 60
"""A guest that is restored sooner after its deletion was deleted for that purpose."""
_NEXT_COMMAND_S = 5
"""A script has started its next task within this time, because the tool has to load first."""
_CREATING_TASKS = ("qmcreate", "vzcreate", "qmrestore", "vzrestore")
_SHORTEST_STALL_S = 60
_STALL_FACTOR = 10
"""A start with PCI passthrough always takes long, so a stall must also take this many times as long as usual."""


def find_missed_boot(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time since a boot that left a guest off, if “Start at boot” was enabled after its manual start."""
    node = down.fields["node_before"]
    boot = view.starts_of_boots(node).after(down.start.us) if down.start else None
    if boot is None or down.end is None:
        return None
    is_corrected = starts_at_boot(view, down.subject_name, node, down.end.plus(_CORRECTION_S))
    return _missed_since(down, boot, (), why="no_onboot") if is_corrected else None


def find_renamed_boot(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time since a boot that did not find a guest, because its node had come up under another name."""
    if down.start is None or down.end is None or down.fields.get("request") != "node_shutdown":
        return None
    node = down.fields["node_before"]
    names = _names_of_pmxcfs(view, node)
    before, after = names.last_until(down.start.us), names.first_from(down.start.us)
    if before is None or after is None or after.at is None or before.fields["node"] == after.fields["node"]:
        return None
    boot = view.boot_at(node, after.at)
    if boot is None or boot.start is None or not down.start < boot.start < down.end:
        return None
    in_boot = requests_between(view, down.subject_name, boot.start.us, boot.end.us if boot.end else FOREVER_US)
    if any(task.is_start_at_boot for task in in_boot):
        return None  # The configuration had been moved before the reboot.
    names_of_node = {"former": before.fields["node"], "actual": after.fields["node"]}
    return _missed_since(down, boot.start, after.evidence[:1], why="renamed", **names_of_node)


@remembered
def _names_of_pmxcfs(view: TimelineIndex, node: str) -> TimeSequence[Event]:
    """Return the starts of pmxcfs that state the name under which it looks for the guests."""
    starts = (start for start in view.events_of(node, "pmxcfs_started") if start.fields.get("node"))
    return TimeSequence(starts, lambda start: start.at)


def find_delayed_start(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time for which a guest waited for the long startup delay of another, if somebody cut that short."""
    if down.start is None or down.end is None or down.fields.get("request") != "node_shutdown":
        return None
    delay = find_startup_delay(view, down.fields["node_before"], down.subject_name, down.start.us, down.end.us)
    if delay is None or down.end.us - delay.began.us < MINUTE:
        return None
    fields = {"waits_for": delay.start.guest, "delay_s": str(delay.seconds)}
    return _missed_since(down, delay.began, delay.evidence, why="delayed", **fields)


def find_undone_deletion(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return a whole downtime if its guest was deleted and then restored, and that lost data.

    It is `prepared` if a backup had just been made.
    """
    backup = find_backup_for_restore(view, down)
    if backup and not _has_run_after(view, down, backup):
        return None
    for removal, restore in _replacements(view, down):
        is_undone = _is_same_guest(view, removal, restore)
        if down.start and is_undone and restore.at.seconds_since(removal.at) >= _SHORTEST_ABSENCE_S:
            lines = (*removal.evidence, *restore.evidence)
            fields = {"actor": removal.requester or "a task", "prepared": "yes" if backup else ""}
            return _missed_since(down, down.start, lines, why="deleted", **fields)
    return None


def find_backup_for_restore(view: TimelineIndex, down: Interval) -> GoodBackup | None:
    """Return the backup that prepared the deletion and the restore of a guest, if all of that work succeeded."""
    if down.start is None or down.end is None:
        return None
    if any(task.has_failed for task in requests_between(view, down.subject_name, down.start.us, down.end.us)):
        return None
    for removal, restore in _replacements(view, down)[:1]:
        backups = good_backups_of(view, down.subject_name.partition(":")[2]) if restore.type in REPLACING_TASKS else ()
        for backup in [backup for backup in backups if backup.at < removal.at][-1:]:
            if (backup.end or backup.at).us >= down.start.us - PREPARATION_US:
                return backup
    return None


def _has_run_after(view: TimelineIndex, down: Interval, backup: GoodBackup) -> bool:
    """Return whether a guest was neither stopped for its backup nor asked to stop as soon as that had ended."""
    request = stop_request_at(view, down.subject_name, down.start) if down.start else None
    asked = request.at if request else down.start
    return asked is None or asked.seconds_since(backup.end or backup.at) > _NEXT_COMMAND_S


def is_id_reused(view: TimelineIndex, down: Interval) -> bool:
    """Return whether a downtime only seems to end, because another guest got the ID of one that was deleted."""
    return any(not _is_same_guest(view, removal, following) for removal, following in _replacements(view, down)[:1])


def _replacements(view: TimelineIndex, down: Interval) -> list[tuple[GuestRequest, GuestRequest]]:
    """Return each deletion during a downtime with the next task under that ID."""
    if down.start is None or down.end is None:
        return []
    tasks = requests_between(view, down.subject_name, down.start.us, down.end.us)
    pairs = pairwise(task for task in tasks if task.has_succeeded)
    return [(removal, following) for removal, following in pairs if removal.type in REMOVING_TASKS]


def _is_same_guest(view: TimelineIndex, removal: GuestRequest, restore: GuestRequest) -> bool:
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


def find_stalled_start(view: TimelineIndex, down: Interval) -> Interval | None:
    """Return the time for which the start that ended a downtime hung."""
    if down.start is None or down.end is None:
        return None
    during = requests_between(view, down.subject_name, down.start.us, down.end.us)
    start = next((task for task in reversed(during) if task.has_started_guest), None)
    if start is None or down.end.seconds_since(start.at) < _SHORTEST_STALL_S:
        return None
    earlier = requests_between(view, down.subject_name, 0, down.start.us)
    durations_s = [_seconds_of(task) for task in earlier if task.has_started_guest and task.end]
    if not durations_s or _loads_memory(view, start):
        return None
    usual_s = median(durations_s)
    if _seconds_of(start) < max(_SHORTEST_STALL_S, _STALL_FACTOR * usual_s):
        return None
    return _missed_since(down, start.at, start.evidence, why="stalled", usual=duration_words(usual_s))


def _loads_memory(view: TimelineIndex, start: GuestRequest) -> bool:
    """Return whether a start resumed a hibernated VM, which takes as long as reading its memory."""
    done = (task.type for task in requests_between(view, start.guest, 0, start.at.us - 1) if task.has_succeeded)
    power_changes = [kind for kind in done if kind in ("qmsuspend", "qmresume", *STARTING_TASKS)]
    return power_changes[-1:] == ["qmsuspend"]


def _seconds_of(task: GuestRequest) -> float:
    """Return how long a task took. Most sources have only whole seconds."""
    return max(1.0, task.end.seconds_since(task.at)) if task.end else 0.0


def _missed_since(down: Interval, since: Instant, lines: tuple[Evidence, ...], **fields: str) -> Interval:
    fields["closed_by"] = ClosedBy.BACK.value
    return Interval(down.subject, down.state, since, down.end, fields, distinct_lines(*lines, *down.evidence))
