"""Finds the guests whose disks or configuration a restore has deleted.

A restore over a guest deletes its disks before it reads the backup, and the new ones after an error or an abort
(pve-container:src/PVE/API2/LXC.pm, qemu-server:src/PVE/QemuServer.pm).
For a container, it first allocates the new volumes. If that fails, it deletes the configuration and leaves the old ones.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import takewhile

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_requests import guest_requests, requests_between
from pveforensics.history.guests.restores import ExcludedVolumes, find_detached_volumes, find_excluded_volumes
from pveforensics.history.jobs.tasks import task_logs_by_upid, tasks_of_node
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import is_after_window, newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, join_names
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import REMOVING_TASKS
from pveforensics.timebase import FOREVER_US

_LIVE_RESTORE_FAILED = "live-restore failed"
_ERROR_OF_COPY = LazyPattern(rf"tar xpf |root\.pxar|/usr/bin/pbs-restore |{_LIVE_RESTORE_FAILED}")
_ERROR_OF_ALLOCATION = LazyPattern(
    r"lvcreate |zfs error: cannot create |unable to create image|rbd create |mkfs\.ext4 "
)
_SETTLING_TASKS = REMOVING_TASKS | {"qmcreate", "vzcreate", "qmrestore", "vzrestore", "vzstart"}
"""After one of these has succeeded, the guest has disks again or is meant to be gone.

A container needs its root disk to start. A VM also starts with incomplete disks, or with none.
"""


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` started_unrestored, erased or unconfigured, unless the guest has been restored since."""
    downtimes = group_by_key((down.guest, down) for down in intervals if down.state == "down")
    failures = (task for task in guest_requests(view) if _is_failed_restore(task) or _is_failed_live_copy(task))
    for guest in dict.fromkeys(task.guest for task in failures):
        state = _find_state(view, guest, downtimes[guest])
        if state is not None:
            yield state


def _find_state(view: TimelineIndex, guest: str, downtimes: Sequence[Interval]) -> Interval | None:
    erasing = find_erasing_restore(view, guest)
    live_copy = _find_failed_live_copy(view, guest)
    restore = live_copy or erasing or _find_failed_restore(view, guest, FOREVER_US, _was_allocating)
    if restore is None or is_after_window(view, restore.at):
        return None
    # A task list also has the guests that were given up long before the logs begin.
    if not restore.program and all(down.end for down in downtimes):
        return None
    # Incomplete disks are in the configuration too. Any others are those that somebody has attached since.
    if not live_copy and setup_of(view).disks(guest, newest_time(view)).value:
        return None
    if not (erasing or live_copy):
        return _as_unconfigured(view, restore)
    if guest.startswith("vm:") and _has_started_after(view, restore, downtimes):
        return _as_started(view, restore)
    return _as_erased(view, restore) if erasing else None


def track_excluded_volumes(view: TimelineIndex, _intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` partly_restored or volume_detached for each logged restore that left out a volume."""
    restores = (task for task in guest_requests(view) if task.definition.purpose == "restore" and task.has_succeeded)
    for restore in restores:
        if not restore.program or is_after_window(view, restore.at):
            continue
        if excluded := find_excluded_volumes(view, restore):
            shown_by = "log" if excluded.is_logged else "configuration"
            yield _as_left_out(view, restore, "partly_restored", excluded, {"shown_by": shown_by})
        if detached := find_detached_volumes(view, restore):
            yield _as_left_out(view, restore, "volume_detached", detached, {"names": " ".join(detached.names)})


def _as_left_out(
    view: TimelineIndex, restore: GuestRequest, name: str, volumes: ExcludedVolumes, details: dict[str, str]
) -> Interval:
    fields = {"guest": restore.guest, "type": restore.type, "volumes": join_names(volumes.names, None), **details}
    state = _state_after(view, restore, name, fields)
    return replace(state, end=state.start, evidence=(*volumes.evidence, *state.evidence))


def _is_failed_restore(task: GuestRequest) -> bool:
    return task.definition.purpose == "restore" and task.has_failed


def _is_failed_live_copy(task: GuestRequest) -> bool:
    return _LIVE_RESTORE_FAILED in task.status


def _find_failed_live_copy(view: TimelineIndex, guest: str) -> GuestRequest | None:
    """Return the live restore or import that has left the present disks of a VM incomplete, also under a new ID."""
    tasks = requests_between(view, guest, 0, FOREVER_US)
    since_settled = takewhile(lambda task: not (task.has_succeeded and task.type in _SETTLING_TASKS), reversed(tasks))
    # A restore that breaks off later deletes these disks in turn.
    last_copy = next((task for task in since_settled if _has_written_disks(view, task)), None)
    return last_copy if last_copy and _is_failed_live_copy(last_copy) else None


def _has_written_disks(view: TimelineIndex, task: GuestRequest) -> bool:
    return _is_failed_live_copy(task) or (_is_failed_restore(task) and _was_copying(view, task))


def _has_started_after(view: TimelineIndex, restore: GuestRequest, downtimes: Sequence[Interval]) -> bool:
    """Return whether a VM has run since a restore ended. A live restore stops it when it fails."""
    failed = restore.end or restore.at
    later = requests_between(view, restore.guest, restore.at.us + 1, FOREVER_US)
    starts = [task.end or task.at for task in later if task.has_started_guest]
    starts += (down.end for down in downtimes if down.end)
    return any(at > failed and not is_after_window(view, at) for at in starts)


def find_erasing_restore(view: TimelineIndex, guest: str, until_us: int = FOREVER_US) -> GuestRequest | None:
    """Return the restore that had left a guest without disks at a time. Under an unused ID, there is nothing to lose."""
    return _find_failed_restore(view, guest, until_us, _was_copying)


def _find_failed_restore(
    view: TimelineIndex, guest: str, until_us: int, has_done_harm: Callable[[TimelineIndex, GuestRequest], bool]
) -> GuestRequest | None:
    """Return the first harmful restore over an existing guest that no later task has made up for."""
    harmful = None
    has_existed = False
    for task in requests_between(view, guest, 0, until_us):
        if task.has_succeeded:
            has_existed = task.type not in REMOVING_TASKS
            harmful = None if task.type in _SETTLING_TASKS else harmful
        elif has_existed and harmful is None and _is_failed_restore(task) and has_done_harm(view, task):
            harmful = task
    return harmful


def _was_allocating(_view: TimelineIndex, restore: GuestRequest) -> bool:
    return restore.type == "vzrestore" and bool(_ERROR_OF_ALLOCATION.search(restore.status))


def _was_copying(view: TimelineIndex, restore: GuestRequest) -> bool:
    """Return whether a restore failed after its first checks, and before it had written all data."""
    stages = [log.fields.get("stage") for log in task_logs_by_upid(view, restore.node).get(restore.upid, ())]
    if any(stages):
        return "copying" in stages
    configured = setup_of(view).guest(restore.guest, newest_time(view)).value
    is_placeholder = configured is not None and configured.options == {"memory": "128"}
    return is_placeholder or bool(_ERROR_OF_COPY.search(restore.status))


def _as_erased(view: TimelineIndex, restore: GuestRequest) -> Interval:
    kind = "live" if _is_failed_live_copy(restore) else restore.type
    fields = {"guest": restore.guest, "type": kind, "outcome": restore.outcome.value}
    return _state_after(view, restore, "erased", fields)


def _as_started(view: TimelineIndex, restore: GuestRequest) -> Interval:
    disks = "incomplete" if _is_failed_live_copy(restore) else "deleted"
    fields = {"guest": restore.guest, "type": restore.type, "disks": disks}
    return _state_after(view, restore, "started_unrestored", fields)


def _as_unconfigured(view: TimelineIndex, restore: GuestRequest) -> Interval:
    """Return the state with the volumes that are listed for the container."""
    rows_of_lvm = (row for output in view.snapshots_of(restore.node, "lvs") for row in output.rows)
    rows_of_zfs = (row for output in view.snapshots_of(restore.node, "zfs_list") for row in output.rows)
    listed = {f"{row.get('vg', '')}/{row.get('lv', '')}" for row in rows_of_lvm}
    listed.update(row.get("name", "") for row in rows_of_zfs)
    vmid = restore.guest.partition(":")[2]
    own = (f"vm-{vmid}-disk-", f"subvol-{vmid}-disk-")
    names = (name for name in listed if "@" not in name)
    volumes = sorted(name for name in names if name.rpartition("/")[2].startswith(own))
    return _state_after(view, restore, "unconfigured", {"guest": restore.guest, "volumes": join_names(volumes, None)})


def _state_after(view: TimelineIndex, restore: GuestRequest, state: str, fields: dict[str, str]) -> Interval:
    ends = (task for task in tasks_of_node(view, restore.node) if task.upid == restore.upid)
    lines = distinct_lines(*(line for task in ends for line in task.evidence[:2]), *restore.evidence)
    return Interval(f"guest:{restore.guest}@{restore.node}", state, restore.end or restore.at, None, fields, lines)
