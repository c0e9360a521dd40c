"""Infers the step of a repair that left no trace, by comparing an error with what is known after the recovery."""

from collections.abc import Mapping, Sequence
from enum import Enum, auto
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.findings.requirements.task_errors import TaskError
from pveforensics.history.guests.lock_holders import LOCK_FILE, lock_in_error
from pveforensics.incidents.action_results import JudgedAction
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.prerequisites import full_storage_of
from pveforensics.model import Event, Evidence, Finding, Interval
from pveforensics.model.actions import SCHEDULER, Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.rulepack.errors import look_up_error
from pveforensics.timebase import DAY, FOREVER_US, Instant

_NO_SUCH_FILE = "No such file or directory"
_KINDS_OF_MISSING = {
    "bridge-missing": (ResourceKind.BRIDGE, ResourceKind.VNET),
    "device-node-missing": (ResourceKind.DEVICE,),
    "hook-script": (ResourceKind.VOLUME,),
    "mapping-missing": (ResourceKind.MAPPING,),
    "mount-source-missing": (ResourceKind.PATH, ResourceKind.DEVICE),
    "pci-missing": (ResourceKind.PCI_DEVICE,),
    "storage-undefined": (ResourceKind.STORAGE,),
    "volume-missing": (ResourceKind.VOLUME,),
}
"""The entries of rules/errors.yaml that name something that a guest refers to, with what that can be."""


class Difference(Enum):
    """What distinguishes the attempt that worked from the one that failed."""

    MOVED = auto()
    """The guest was on another node."""
    RESTORED = auto()
    """What had been missing was there."""
    UNREFERENCED = auto()
    """The guest no longer referred to what had been missing."""
    UNLOCKED = auto()
    """The lock in the configuration of the guest was gone."""
    FREED = auto()
    """The storage that had been full had enough space."""
    REBUILT = auto()
    """The replica that had diverged was gone, so its job sent everything."""
    SET_ASIDE = auto()
    """The replica that had diverged had another name, so its job sent everything."""


class UnloggedChange(NamedTuple):
    """A change that likely preceded the successful `attempt`. `resource` is what was missing, or the earlier node."""

    attempt: Action
    difference: Difference
    resource: Resource
    evidence: tuple[Evidence, ...]


def infer_change(index: CaseIndex, failure: Finding, attempt: Action) -> UnloggedChange | None:
    """Return what was different when an attempt on a guest or a service worked, if the bundle shows that."""
    if not attempt.guest:
        return _find_restored_file(failure, attempt)
    if storage := full_storage_of(failure):
        return UnloggedChange(attempt, Difference.FREED, Resource(ResourceKind.STORAGE, storage), failure.proof[:1])
    return _find_move(index, failure, attempt) or _compare_references(index, failure, attempt)


def find_rebuilt_replica(index: CaseIndex, failures: Sequence[Finding], synced: Instant) -> UnloggedChange | None:
    """Return what became of a diverged replica. A job begins a full sync only if its target lacks the volume."""
    for failure in failures:
        if failure.class_ != "replication_divergence" or failure.start is None:
            continue
        # The renamed disks remain after the next run has overwritten the log of the full sync.
        if disks := find_set_aside_disks(index, failure):
            return _change_before_run(Difference.SET_ASIDE, disks[0], synced)
        syncs = (sync for node in index.nodes for sync in index.events(node, "replication.sync_full"))
        for sync in syncs:
            if sync.at and failure.start < sync.at and sync.fields["jobid"] in failure.jobs:
                began = min(sync.at, synced)  # A job dates its success by the start of that run.
                return _change_before_run(Difference.REBUILT, sync, began)
    return None


def _change_before_run(difference: Difference, trace: Event | Interval, began: Instant) -> UnloggedChange:
    """Return a change that preceded a run of the replication job that a trace names."""
    job = Resource(ResourceKind.JOB, trace.fields["jobid"])
    run = Action(began, trace.node, Verb.RUN, job, ActionTrace.EFFECT, trace.evidence[:1], SCHEDULER)
    return UnloggedChange(run, difference, job, run.evidence)


def find_unlock(index: CaseIndex, failures: Sequence[Finding], own: Sequence[JudgedAction]) -> UnloggedChange | None:
    """Return the unlock that the first step of a repair presupposes, if nothing else shows it."""
    steps = [judged for judged in own if judged.result.is_credited and judged.action.guest]
    if not steps or not steps[0].is_by_person or any(as_unlock(step.action).verb is Verb.UNLOCK for step in steps):
        return None
    first = steps[0].action
    refusal = next((task for task in failures if met_config_lock(task) and first.guest in task.guests), None)
    # With --skiplock, a guest starts although it is still locked.
    is_still_locked = any(index.intervals(f"lock:{first.guest}@{node}", "set") for node in index.nodes)
    if refusal is None or is_still_locked or first.resource is None:
        return None
    return UnloggedChange(first, Difference.UNLOCKED, first.resource, refusal.proof[:1])


def find_set_aside_disks(index: CaseIndex, divergence: Finding) -> list[Interval]:
    """Return the renamed disks of the replica that diverged. One with an older last sync is from another occasion."""
    failed = divergence.start
    if failed is None:
        return []
    subjects = (f"job:{job}@{node}" for job in divergence.jobs for node in divergence.nodes)
    disks = (disk for subject in subjects for disk in index.intervals(subject, "set_aside"))
    return [disk for disk in disks if disk.start and 0 < failed.us - disk.start.us <= DAY]


def met_config_lock(failure: Finding) -> bool:
    """Return whether the last task of a finding was refused by a lock in the configuration of its guest."""
    return lock_in_error(_fields_of_last_task(failure).get("reason", "")) not in ("", LOCK_FILE)


def _fields_of_last_task(failure: Finding) -> Mapping[str, str]:
    return failure.facts[-1].first.fields if failure.facts else {}


def as_unlock(edit: Action) -> Action:
    """Return an edit that only a file time shows as the removal of a lock. Proxmox VE refuses any other edit of a locked guest."""
    is_anonymous_edit = edit.guest and edit.verb is Verb.CHANGE and edit.trace is ActionTrace.FILE_TIME
    return replace(edit, verb=Verb.UNLOCK, part="") if is_anonymous_edit else edit


def _find_restored_file(failure: Finding, attempt: Action) -> UnloggedChange | None:
    for step in (match.first for match in failure.facts[-1:]):
        path = step.fields.get("file", "")
        if path.startswith("/") and _NO_SUCH_FILE in step.fields.values():
            return UnloggedChange(attempt, Difference.RESTORED, Resource(ResourceKind.PATH, path), step.evidence[:1])
    return None


def _find_move(index: CaseIndex, failure: Finding, start: Action) -> UnloggedChange | None:
    """Return the move of a guest that started on another node than the one of its last failed start."""
    since_us = failure.start.us if failure.start else start.at.us
    earlier = index.actions.on_resource(start.resource, since_us, start.at.us)
    failed = [action for action in earlier if action.verb is Verb.START and action.has_succeeded is False]
    if not failed or not start.node or failed[-1].node in ("", start.node):
        return None
    source = Resource(ResourceKind.NODE, failed[-1].node)
    return UnloggedChange(start, Difference.MOVED, source, (*failed[-1].evidence[:1], *start.evidence[-1:]))


def _compare_references(index: CaseIndex, failure: Finding, start: Action) -> UnloggedChange | None:
    """Return what became of the thing that a failed start reported as missing."""
    error = TaskError(_fields_of_last_task(failure).get("reason", ""), failure.proof[:1])
    candidates = _missing_resources(error)
    dependencies = index.case.history.dependencies
    guest = dependencies.guest(start.guest)
    if not candidates or not dependencies.state_of(guest).is_seen or guest.node != start.node:
        return None
    # The error can also name something that a volume stands for, such as the device of a zvol.
    kinds = {ResourceKind.VOLUME, *(candidate.kind for candidate in candidates)}
    named = [need for need in dependencies.needs_of(guest) if need.kind in kinds and error.names(need)]
    if not named:
        return _find_later_edit(index, start, candidates[0], error)
    state = dependencies.state_of(named[0])
    is_present = state.is_seen and state.defect is None
    return UnloggedChange(start, Difference.RESTORED, named[0], error.lines) if is_present else None


def _missing_resources(error: TaskError) -> list[Resource]:
    """Return the thing that an error reports as missing, once for each kind that it can be."""
    known = look_up_error(error.reason)
    if known is None:
        return []
    name = next((value for key, value in known.fields.items() if value and key != "bus"), "")
    return [Resource(kind, name) for kind in _KINDS_OF_MISSING.get(known.meaning.id, ())]


def _find_later_edit(index: CaseIndex, start: Action, missing: Resource, error: TaskError) -> UnloggedChange | None:
    """Return the removal of a reference if a later edit hides its time. An unedited file never had the reference."""
    later = index.actions.on_resource(start.resource, start.at.us, FOREVER_US)
    edit = next((action for action in later if action.verb in (Verb.CHANGE, Verb.SET)), None)
    if edit is None:
        return None
    return UnloggedChange(start, Difference.UNREFERENCED, missing, (*error.lines, *edit.evidence[:1]))
