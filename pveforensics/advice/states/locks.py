"""Finds the guests whose lock is stale, or may be, and those that were unlocked with incomplete disks."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.advice.needs import Need
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.remaining_causes import can_have_replaced_disks
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import matches_of
from pveforensics.history.guests.guest_requests import guest_requests, requests_between
from pveforensics.history.guests.lock_holders import lock_in_error
from pveforensics.history.operations.record import GuestRequest
from pveforensics.model import Finding, GuestState, Interval
from pveforensics.model.plan_conditions import ConditionKind, PlanCondition
from pveforensics.outages.symptoms.node_tasks import MIGRATED_AWAY
from pveforensics.rulepack.errors import look_up_error
from pveforensics.setup.parts import Guest
from pveforensics.sources.task_types import REMOVING_TASKS
from pveforensics.timebase import FOREVER_US

_RULES = ("lock-without-task", "lock-blocks-recovery", "lock-held-by-task", "guest-locked")
_REFUSED_TASKS = ("guest-start-failed", "guest-action-refused", "migration-failed", "task-failed")
_LEAVES_INCOMPLETE_DISKS = frozenset({"rollback", "create", "import", "clone", "destroyed"})


def find_stale_locks(context: StateContext) -> Iterator[Need]:
    """Yield a need for each reported lock, unless a task holds it or the guest's configuration no longer has it."""
    findings = group_by_key((guest, finding) for finding in context.open_findings(*_RULES) for guest in finding.guests)
    configured = _locks_by_guest(context, "set")
    refusing = _locks_by_guest(context, "met")
    for guest, about_guest in findings.items():
        lock = configured.get(guest) if guest in context.configuration.guests else refusing.get(guest)
        is_overdue = any(each.fields.get("why") == "no_end" for each in matches_of(about_guest, "lock"))
        if lock is not None and (is_overdue or lock.fields["held"] != "yes"):
            yield _need(context, guest, lock, about_guest)
    for guest, lock in configured.items():
        failures = context.index.failures_naming(guest)
        if lock.fields["reason"] == MIGRATED_AWAY and any(map(context.gate.is_open, failures)):
            yield Need("migrated-copy", guest, context.guest_facts(guest), failures, settles=(guest,))


def find_incomplete_guests(context: StateContext) -> Iterator[Need]:
    """Yield a need for each guest whose disks a failed task left incomplete.

    The repair of a lock that is still configured has the same advice, and a task that holds one may yet succeed.
    """
    collected = (need for need in find_stale_locks(context) if need.is_collected)
    locked = {need.subject for need in collected if need.facts["is_incomplete"]}
    locked |= {guest for guest, lock in _locks_by_guest(context, "set").items() if lock.fields["held"] == "yes"}
    failed = (task.guest for task in guest_requests(context.view) if not task.has_succeeded and _writes_disks(task))
    for guest in sorted(set(failed) - locked):
        failures = list(filter(context.gate.is_open, context.index.failures_naming(guest)))
        task = _find_unfinished_write(requests_between(context.view, guest, 0, FOREVER_US))
        if failures and task:
            facts = {**context.guest_facts(guest), "task": task.definition.noun}
            yield Need("incomplete-guest", guest, facts, failures, guests=(guest,), settles=(guest,))


def _writes_disks(task: GuestRequest) -> bool:
    # A clone has the ID of its source, whose disks it only reads.
    return task.definition.noun in ("create", "restore", "rollback")


def _has_failed_partway(task: GuestRequest) -> bool:
    if task.definition.noun == "rollback":  # It reverts one disk at a time.
        return task.has_failed and can_have_replaced_disks(task)
    error = look_up_error(task.status)
    return error is not None and error.meaning.id == "live-restore-failed"


def _find_unfinished_write(tasks: Sequence[GuestRequest]) -> GuestRequest | None:
    """Return the task that left the disks incomplete, unless the guest was replaced, removed or started since.

    A restore that fails before it writes leaves no lock to refuse a later task.
    A VM that was started after a failed restore or import has the repair `started-after-failed-restore`.
    """
    unfinished = last_failed = None
    for task in tasks:
        is_replaced = task.has_succeeded and (_writes_disks(task) or task.type in REMOVING_TASKS)
        if is_replaced or task.has_started_guest:
            unfinished = last_failed = None
        elif lock := lock_in_error(task.status):
            if last_failed and lock in last_failed.definition.locks and (last_failed.end or last_failed.at) <= task.at:
                unfinished = last_failed
        elif _has_failed_partway(task):
            unfinished = last_failed = task
        elif _writes_disks(task):
            last_failed = task
    return unfinished


def _locks_by_guest(context: StateContext, state: str) -> Mapping[str, Interval]:
    intervals = (interval for interval in context.case.history.intervals if interval.state == state)
    return {lock.fields["guest"]: lock for lock in intervals if lock.is_about("lock")}


def _need(context: StateContext, guest: str, lock: Interval, findings: Sequence[Finding]) -> Need:
    kind = lock.fields["lock"]
    is_incomplete = kind in _LEAVES_INCOMPLETE_DISKS
    node = context.node_of(guest) or lock.node
    # A migration task runs on the source node, which may no longer have the guest.
    peers = [name for name, peer in context.nodes.items() if not peer.is_unavailable] if kind in ("migrate", "") else []
    refused = list(_find_refused_tasks(context, guest, findings))
    refused_starts = [task for task in refused if task.rule == "guest-start-failed"]
    # The planner starts a guest that is down, after all other repairs for it.
    at_end = context.index.guests_at_end.get(guest)
    may_be_stopped = at_end is None or at_end.state in (GuestState.STOPPED, GuestState.UNKNOWN)
    return Need(
        "stale-lock",
        subject=guest,
        facts={
            **context.guest_facts(guest),
            **_leftovers(context.configuration.guests.get(guest)),
            **_error_of_task(lock),
            "node": node,
            "lock": kind,
            # A refused action shows only that the lock existed at that time.
            "is_stale": lock.state == "set" and lock.fields["held"] == "no",
            "was_interrupted": lock.fields["held"] == "no" and bool(lock.fields.get("task")),
            "is_incomplete": is_incomplete,
            "repeats_start": bool(refused_starts) and may_be_stopped and not is_incomplete,
            "task_nodes": sorted({node, *peers}),
        },
        findings=(*findings, *refused),
        guests=(guest,),
        settles=(guest,) if is_incomplete or (refused_starts and may_be_stopped) else (),
        conditions=(PlanCondition(ConditionKind.UNLOCKED, guest.partition(":")[2], holds=False),),
        is_collected=lock.state == "set",
    )


def _error_of_task(lock: Interval) -> dict[str, str]:
    """Return the error with which the task of a lock failed, its ID in `errors.yaml`, and the names in it."""
    text = lock.fields.get("error", "").rstrip(". ")
    known = look_up_error(text)
    if known is None:
        return {"task_error": text}
    names = {f"error_{name}": value for name, value in known.fields.items()}
    return {"task_error": "" if known.meaning.means == "interrupted" else text, "error": known.meaning.id, **names}


def _find_refused_tasks(context: StateContext, guest: str, locks: Sequence[Finding]) -> Iterator[Finding]:
    """Yield the failed tasks of a guest that its lock caused."""
    lock_ids = {lock.id for lock in locks}
    for failure in context.index.failures_naming(guest):
        incident = context.incident_of(failure)
        if incident is None or failure.rule not in _REFUSED_TASKS:
            continue
        if any(link.cause in lock_ids and link.effect == failure.id for link in incident.view.incident.links):
            yield failure


def _leftovers(guest: Guest | None) -> dict[str, str | Sequence[str]]:
    """Return the snapshots and the memory image that an interrupted task may have been working on."""
    if guest is None:
        return {}
    image = next((disk for disk in guest.disks if disk.kind == "vmstate"), None)
    return {
        # Sections such as `special:cloudinit` are not snapshots.
        "snapshots": [name for name in guest.snapshots if ":" not in name],
        "incomplete_snapshots": list(guest.incomplete_snapshots),
        "image": image.volume if image else "",
        "image_storage": image.storage if image else "",
    }
