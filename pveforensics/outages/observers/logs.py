"""What the results of tasks and backups, the messages of HA and the starts of units show.

Command output shows only the state at collection. Without these lines, a later fault would reopen an earlier one.
"""

from collections.abc import Iterator, Sequence

from pveforensics.history.guests.lock_holders import find_lasting_lock, lock_in_error
from pveforensics.history.jobs.backup_runs import runs_of_node
from pveforensics.history.jobs.good_backups import good_backups_of, last_removal
from pveforensics.history.jobs.tasks import NodeTask, all_tasks
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.model.outages import PREPARATION_US, Aspect, Capability, Effect, Observation, SeenIn
from pveforensics.setup.service_table import PROXY, unit_named_by
from pveforensics.sources.task_types import (
    LOCK_CHECKING_TASKS,
    MOVING_TASKS,
    REBOOTING_TASKS,
    REPLACING_TASKS,
    STARTING_TASKS,
    STOPPING_TASKS,
)
from pveforensics.timebase import SECOND, Instant, Meaning

_SHOWN_BY_TASKS = {
    Aspect.RUNNING: STARTING_TASKS,
    Aspect.MIGRATION: MOVING_TASKS,
    Aspect.UNLOCKED: LOCK_CHECKING_TASKS,
    Aspect.OPERABLE: STARTING_TASKS | MOVING_TASKS | STOPPING_TASKS | REBOOTING_TASKS | {"qmreset"},
}
_SHOWN_BY_HA = {
    "ha_service_start_failed": (Aspect.RUNNING, Effect.CANNOT_START),
    "ha_service_relocating": (Aspect.RUNNING, Effect.CANNOT_START),
    "ha_service_recovery_failed": (Aspect.RUNNING, Effect.CANNOT_START),
    "ha_service_started": (Aspect.RUNNING, None),
    "ha_migration_failed": (Aspect.MIGRATION, Effect.FAILING),
    "ha_service_error_state": (Aspect.HA_SERVICE, Effect.FAILING),
    "ha_service_in_error": (Aspect.HA_SERVICE, Effect.FAILING),
    "ha_service_removed": (Aspect.HA_SERVICE, None),
    "ha_service_added": (Aspect.HA_SERVICE, None),
}
_PROVIDED_BY_UNIT = {PROXY: Aspect.WEB, "pve-cluster": Aspect.PMXCFS}


def observe_tasks(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield what each task shows of its guest, and the successes of the types of tasks that have also failed."""
    failed = [task for task in intervals if task.qualified_state == "task.failed"]
    failed_types = {task.fields["type"] for task in failed if task.fields["how"] == "other"}
    for task in failed:
        yield from _of_failed_task(task)
        yield from _of_failed_replacement(task, intervals)
    for run in all_tasks(view):
        if run.end and run.has_succeeded:
            shown = _shown_by_success(view, run, has_type_failed=run.type in failed_types)
            yield from (Observation(each, _when_shown(run, run.end, each), None, run.evidence[:1]) for each in shown)
        elif run.start and run.start == find_lasting_lock(view, run.guest):
            found_unlocked = run.start.meant_as(Meaning.DETECTED)
            yield Observation(Capability(Aspect.UNLOCKED, run.guest), found_unlocked, None, run.evidence[:1])
    for at, event in view.events_of_all("task.end"):
        if event.program == "pvedaemon" and event.fields.get("status") == "OK":
            yield Observation(Capability(Aspect.WORK, event.program, event.node), at, None, event.evidence[:1])


def observe_listed_tasks(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the successes in a copy of the Tasks panel. Its times are those of a browser, so they end only its errors."""
    for at, row in view.events_of_all("task.listed_success"):
        action, vmid = row.fields["action"], row.fields["vmid"]
        if guest_type := row.fields.get("gtype", "").lower():
            task = Capability(Aspect.TASK, f"{action}:{guest_type}:{vmid}")
        else:
            task = Capability(Aspect.TASK, f"{action}:{vmid}", row.node)
        yield Observation(task, at, None, row.evidence[:1])


def _when_shown(task: NodeTask, end: Instant, capability: Capability) -> Instant:
    """Return by when a successful task shows that something worked. A reboot is accepted before it stops its guest."""
    is_checked_first = capability.aspect is not Aspect.RUNNING and task.type in REBOOTING_TASKS
    return task.start.meant_as(Meaning.DETECTED) if is_checked_first and task.start else end


def _of_failed_replacement(task: Interval, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield that a guest cannot start, if it was stopped for a restore or a rollback that then failed."""
    if task.start is None or task.end is None or task.fields["type"] not in REPLACING_TASKS:
        return
    guest = task.fields["guest"]
    for down in intervals:
        if (down.subject, down.state) != (f"guest:{guest}", "down") or down.start is None:
            continue
        is_for_task = task.start.us - PREPARATION_US <= down.start.us <= task.end.us + SECOND
        if is_for_task and (down.end is None or down.end > task.end):
            running = Capability(Aspect.RUNNING, guest)
            yield Observation(running, task.end, Effect.CANNOT_START, task.evidence[:1], node=task.node)


def _shown_by_success(view: TimelineIndex, task: NodeTask, *, has_type_failed: bool) -> Iterator[Capability]:
    locked = find_lasting_lock(view, task.guest)
    has_skipped_lock = locked is not None and task.end is not None and locked < task.end
    for aspect, types in _SHOWN_BY_TASKS.items():
        if task.type in types and not (aspect is Aspect.UNLOCKED and has_skipped_lock):
            yield Capability(aspect, task.guest)
    if has_type_failed and task.guest:
        yield Capability(Aspect.TASK, f"{task.type}:{task.guest}")
    elif has_type_failed:
        yield Capability(Aspect.TASK, f"{task.type}:{task.tid}" if task.tid else task.type, task.node)


def _of_failed_task(task: Interval) -> Iterator[Observation]:
    guest = task.fields["guest"]
    if task.end is None or not guest or task.fields.get("ordinary"):
        return
    if task.fields["how"] == "start":
        running = Capability(Aspect.RUNNING, guest)
        yield Observation(running, task.end, Effect.CANNOT_START, task.evidence[:1], node=task.node)
    if task.fields["how"] == "migration":
        yield Observation(Capability(Aspect.MIGRATION, guest), task.end, Effect.FAILING, task.evidence[:1])
    if any(map(lock_in_error, (task.fields["error"], task.fields["reason"]))):
        unlocked = Capability(Aspect.UNLOCKED, guest)
        yield Observation(unlocked, task.end, Effect.FAILING, task.evidence[:1], node=task.node)


def observe_ha(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Observation]:
    """Yield what HA reports about its services."""
    for at, event in view.events_of_all(*_SHOWN_BY_HA):
        aspect, effect = _SHOWN_BY_HA[event.kind]
        if event.fields.get("state") != "stopped":
            capability = Capability(aspect, event.fields.get("sid", ""))
            yield Observation(capability, event.last or at, effect, event.evidence[:1], node=event.node)
    # The LRM neither starts nor stops a service in the error state (pve-ha-manager:src/PVE/HA/LRM.pm).
    for at, event in view.events_of_all("ha_service_started"):
        service = Capability(Aspect.HA_SERVICE, event.fields.get("sid", ""))
        yield Observation(service, event.last or at, None, event.evidence[:1])
    for at, event in view.events_of_all("crm_service_state_changed"):
        effect = Effect.FAILING if event.fields.get("to") == "error" else None
        yield Observation(Capability(Aspect.HA_SERVICE, event.fields.get("sid", "")), at, effect, event.evidence[:1])


def observe_units(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the starts of the tracked units."""
    for at, event in view.events_of_all("service.started"):
        unit = unit_named_by(event)
        if not unit:
            continue
        lines = event.evidence[:1]
        yield Observation(Capability(Aspect.SERVICE, unit, event.node), at, None, lines)
        yield Observation(Capability(Aspect.WORK, unit, event.node), at, None, lines, SeenIn.RESTART)
        if unit in _PROVIDED_BY_UNIT:
            yield Observation(Capability(_PROVIDED_BY_UNIT[unit], node=event.node), at, None, lines, SeenIn.RESTART)


def observe_backups(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield observations of `backup:<guest>[:<storage>]`, and of `backups@<node>` if a failure names no guest."""
    storages = dict.fromkeys(_missed_backups(intervals), "")
    for failure in filter(_is_backup_failure, intervals):
        storage = failure.fields["target"]
        names = (f"{guest}:{storage}" if storage else guest for guest in failure.fields["guest"].split())
        failed = [Capability(Aspect.BACKUP, name) for name in names] or [Capability(Aspect.BACKUPS, node=failure.node)]
        storages.update(dict.fromkeys(failed, storage))
        if at := failure.end or failure.start:
            yield from (
                Observation(capability, at, Effect.FAILING, failure.evidence[:1], node=failure.node)
                for capability in failed
            )
        yield from _space_for_backups(view, failure)
    for capability, storage in storages.items():
        yield from good_backups(view, capability, storage) if capability.name else _good_jobs(view, capability)


def _space_for_backups(view: TimelineIndex, failure: Interval) -> Iterator[Observation]:
    """Yield by when a full storage had taken the backups that it had refused. That of a smaller guest shows nothing."""
    storage = failure.fields.get("full_storage")
    if not storage or failure.end is None:
        return
    repeats = []
    for guest in failure.fields["guest"].split():
        backups = good_backups_of(view, guest.partition(":")[2], storage)
        repeat = next((backup for backup in backups if backup.at > failure.end and backup.storage == storage), None)
        if repeat is None:
            return
        repeats.append(repeat)
    if last := max(repeats, key=lambda backup: backup.at, default=None):
        at = (last.end or last.at).meant_as(Meaning.DETECTED)
        yield Observation(Capability(Aspect.SPACE, storage, failure.node), at, None, last.evidence[:1])


def _missed_backups(intervals: Sequence[Interval]) -> list[Capability]:
    """Return the backups that did not start. One to any storage makes up for them, because the job may be retired."""
    missed = (gap for gap in intervals if gap.state == "missed" and gap.is_about("backup"))
    return [Capability(Aspect.BACKUP, guest) for gap in missed for guest in gap.fields["guest"].split()]


def _is_backup_failure(interval: Interval) -> bool:
    if interval.state == "failed":
        return interval.fields.get("how") == "backup"
    return interval.state == "aborted" and interval.is_about("backup")


def _good_jobs(view: TimelineIndex, capability: Capability) -> Iterator[Observation]:
    for run in runs_of_node(view, capability.node):
        if run.task.has_succeeded and not run.task.tid:
            yield Observation(capability, run.task.end or run.start, None, run.task.evidence[:1])


def good_backups(view: TimelineIndex, capability: Capability, storage: str) -> Iterator[Observation]:
    """Yield the good backups of a guest, and its removal, after which it needs none."""
    vmid = capability.resource.name.partition(":")[2]
    backups = [backup for backup in good_backups_of(view, vmid, storage) if not backup.has_later_error]
    # A task log repeats a backup of the journal, but only with its start.
    last_end_us = max((backup.end.us for backup in backups if backup.end), default=0)
    for backup in backups:
        if backup.end or backup.at.us > last_end_us:
            yield Observation(capability, backup.end or backup.at, None, backup.evidence[:1])
    removal = last_removal(view, vmid)
    if removal is not None and removal.end is not None:
        yield Observation(capability, removal.end, None, removal.evidence[:1], is_removal=True)
