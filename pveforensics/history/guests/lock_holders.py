"""Finds the task whose lock kept a guest from being started or stopped. The task lists still show it after a repair."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, index_intervals
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.backup_runs import BackupRun, interrupted_vmid, runs_of_node
from pveforensics.history.jobs.good_backups import good_backups_of
from pveforensics.history.jobs.tasks import SETTERS, NodeTask, tasks_of_node, why_ended
from pveforensics.history.operations.decide import operations_by_upid
from pveforensics.history.operations.record import Channel
from pveforensics.index.by_node import first_lines, remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import newest_time
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.rulepack.errors import look_up_error
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Guest
from pveforensics.sources.task_types import LOCK_CHECKING_TASKS, noun_of_task
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

_POWER_ACTIONS = {
    "start": "started",
    "stop": "stopped",
    "shutdown": "shut down",
    "reset": "reset",
    "reboot": "rebooted",
}
_PARTICIPLES = {prefix + action: word for action, word in _POWER_ACTIONS.items() for prefix in ("qm", "vz")}
LOCK_FILE = "file"
"""A task that starts or stops a guest holds its lock file throughout. Others write a lock into its configuration."""
_GUEST_LOCK_FILES = ("/qemu-server/lock-", "/lxc/pve-config-")
_MOST_CITED = 4
_SHUTDOWNS = ("qmshutdown", "vzshutdown")
_STOPS = ("qmstop", "vzstop")
_SHUTDOWN_POLL_US = 3 * SECOND
"""A shutdown task checks every second whether its guest has ended, and then cleans up."""
STOPPED_AT = "stopped_at"
"""The field of a lock that a stop released: the end of that stop, in microseconds."""


class _BlockedTask(NamedTuple):
    """A failed task, when it failed, and the task whose lock it met."""

    task: Interval
    at: Instant
    holder: NodeTask


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `lock:<sid>@<n>` held, from the first refused task until the lock was gone."""
    attempts = (task for task in intervals if task.state == "failed" and task.fields.get("type") in _PARTICIPLES)
    refusals = sorted(filter(None, (_read_refusal(view, task) for task in attempts)), key=lambda refusal: refusal.at.us)
    if not refusals:
        return
    offline = index_intervals(state for state in intervals if state.state == "offline")
    by_holder = group_by_key(((refusal.holder.upid, refusal.task.fields["guest"]), refusal) for refusal in refusals)
    for own in by_holder.values():
        yield from _describe_hold(view, own, offline)


def lock_in_error(error: str) -> str:
    """Return the guest lock that an error names, `LOCK_FILE` for a guest's lock file, or an empty string."""
    known = look_up_error(error)
    if known is not None and known.meaning.id == "guest-locked":
        return known.fields.get("lock", "")
    is_timeout = known is not None and known.meaning.id == "lock-file"
    return LOCK_FILE if is_timeout and any(path in error for path in _GUEST_LOCK_FILES) else ""


def _read_refusal(view: TimelineIndex, task: Interval) -> _BlockedTask | None:
    """Return a failed task with the holder of the lock that it met, if the task lists show one."""
    lock = lock_in_error(task.fields["reason"])
    if not lock or task.start is None or task.end is None:
        return None
    holder = _holders_by_time(view, task.node, lock, task.fields["tid"]).last_until(task.start.us)
    if holder is None:
        return None
    if lock == LOCK_FILE or holder.has_succeeded:
        was_running = holder.end >= task.end if holder.end else not why_ended(view, holder)
        return _BlockedTask(task, task.end, holder) if was_running else None
    unlocked = _next_success(view, task.fields["guest"], holder.end or holder.start or task.end)
    return None if unlocked and unlocked < task.end else _BlockedTask(task, task.end, holder)


@remembered
def _holders_by_time(view: TimelineIndex, node: str, lock: str, vmid: str) -> TimeSequence[NodeTask]:
    return TimeSequence(_possible_holders(view, node, lock).get(vmid, ()), lambda task: task.start)


@remembered
def _possible_holders(view: TimelineIndex, node: str, lock: str) -> Mapping[str, Sequence[NodeTask]]:
    """Return the tasks that acquired a kind of lock by VMID. A backup job counts for the guest that it did not finish."""
    types = _PARTICIPLES.keys() if lock == LOCK_FILE else SETTERS.get(lock, frozenset())
    tasks = [(task.tid, task) for task in tasks_of_node(view, node) if task.type in types and task.tid and task.upid]
    if lock == "backup":
        jobs = (run for run in runs_of_node(view, node) if not run.task.tid and not run.task.has_succeeded)
        tasks += ((interrupted_vmid(run), run.task) for run in jobs)
    tasks.sort(key=lambda pair: pair[1].start_us)
    return group_by_key((vmid, task) for vmid, task in tasks if not was_refused(task))


def was_refused(task: NodeTask) -> bool:
    """Return whether a task failed because another one had the lock of its guest."""
    return not task.has_succeeded and bool(lock_in_error(task.reason))


def nodes_of_lock(view: TimelineIndex, guest: Guest) -> Sequence[str]:
    """Return the nodes whose tasks can have set a guest's lock. A migration runs on the node that the guest leaves."""
    return view.nodes if guest.lock == "migrate" else (guest.current_node,)


def find_lock_setter(view: TimelineIndex, guest: Guest) -> NodeTask | None:
    """Return the newest task that acquired the lock which a guest has in its configuration."""
    by_node = (_possible_holders(view, node, guest.lock).get(guest.vmid, ()) for node in nodes_of_lock(view, guest))
    setters = [task for own in by_node for task in own]
    if guest.lock == "backup":
        # A job for several guests is listed only where it broke off, so a later one that worked is not among these.
        unlocked_us = max((backup.at.us for backup in good_backups_of(view, guest.vmid)), default=0)
        setters = [task for task in setters if task.tid or task.start_us > unlocked_us]
    last = max(reversed(setters), key=lambda task: task.start_us, default=None)
    return None if last and _was_locked_manually(view, guest, last) else last


def _was_locked_manually(view: TimelineIndex, guest: Guest, task: NodeTask) -> bool:
    """Return whether somebody has set the lock option since a task ended, so that the lock is not from that task."""
    updates = view.events_with(guest.current_node, "vmid", guest.vmid, "guest.updated")
    later = (update for at, update in updates if task.end and at > task.end)
    return any("-lock" in update.fields.get("options", "").split() for update in later)


def find_lasting_lock(view: TimelineIndex, guest: str) -> Instant | None:
    """Return since when a guest has had the lock that is in its last configuration, if a failed task left that.

    A later success then shows only that somebody used `--skiplock`.
    """
    configured = setup_of(view).guest(guest, newest_time(view)).value
    if configured is None or not configured.lock:
        return None
    last = find_lock_setter(view, configured)
    return last.start if last and not last.has_succeeded else None


def _next_success(view: TimelineIndex, guest: str, after: Instant) -> Instant | None:
    """Return by when the lock of a guest was gone. A boot logs its removal, but only a success shows `qm unlock`."""
    locked = find_lasting_lock(view, guest)
    later = requests_between(view, guest, after.us + 1, locked.us if locked else FOREVER_US)
    proofs = (task for task in later if task.has_succeeded and task.type in (*_PARTICIPLES, *LOCK_CHECKING_TASKS))
    successes = [task.at.meant_as(Meaning.DETECTED) for task in islice(proofs, 1)]
    vmid = guest.partition(":")[2]
    removals = (at for node in view.nodes for at, _ in view.events_with(node, "vmid", vmid, "lock.stuck_lock_removed"))
    return min([*successes, *(at for at in removals if at > after)], default=None)


def _describe_hold(
    view: TimelineIndex, refusals: Sequence[_BlockedTask], offline: SpanIndex[Interval]
) -> Iterator[Interval]:
    """Yield the state of a lock, unless it was the ordinary lock of a task that made progress."""
    first = refusals[0]
    holder = first.holder
    guest = first.task.fields["guest"]
    end, closed_by = _end_of_hold(view, refusals[-1])
    stall = _outage_of_target(view, holder, offline)
    why = "storage" if stall else _why_held(refusals, closed_by)
    if not why:
        return
    refused = dict.fromkeys(_PARTICIPLES[refusal.task.fields["type"]] for refusal in refusals)
    fields = {
        "guest": guest,
        "why": why,
        "task": noun_of_task(holder.type),
        "type": holder.type,
        "upid": f"UPID:{holder.upid}:{holder.user}:" if holder.user else "",
        "user": _requester_of(view, holder),
        "began": holder.start.utc_words() if holder.start else "",
        "error": holder.stated_error if why == "failed" else "",
        "refused": " or ".join(refused),
        "period": _name_period(refusals) if len(refused) > 1 else "",
        "storage": stall.fields["storage"] if stall else "",
        "closed_by": closed_by,
    }
    if stopped := _end_of_releasing_stop(view, holder, guest):
        fields |= {"released_by": "stop", STOPPED_AT: str(stopped.us)}
    errors = first_lines((refusal.task for refusal in refusals), _MOST_CITED)
    lines = distinct_lines(*errors, *holder.evidence[:1])
    yield Interval(f"lock:{guest}@{holder.node}", "held", first.at, end, fields, lines)


def _end_of_releasing_stop(view: TimelineIndex, holder: NodeTask, guest: str) -> Instant | None:
    """Return when a stop ended the guest of a waiting shutdown task, which then finished."""
    if holder.type not in _SHUTDOWNS or not holder.has_succeeded or holder.start is None or holder.end is None:
        return None
    # A stop that only waited for the lock ends after the shutdown, and had no part in it.
    during = requests_between(view, guest, holder.start.us, holder.end.us)
    ends = (task.end for task in during if task.type in _STOPS and task.has_succeeded and task.end)
    return next((end for end in ends if 0 < holder.end.us - end.us <= _SHUTDOWN_POLL_US), None)


def _name_period(refusals: Sequence[_BlockedTask]) -> str:
    """Return the times of the first and the last refusal, unless one minute dates all of them."""
    first, last = refusals[0].at, refusals[-1].at
    return f"{first.utc_words()} and {last.utc_words()}" if first.us // MINUTE != last.us // MINUTE else ""


def _why_held(refusals: Sequence[_BlockedTask], closed_by: ClosedBy) -> str:
    """Return `unfinished`, `failed` or `interrupted`. A lock that is still in the configuration has a finding of its own."""
    holder = refusals[0].holder
    has_hung = holder.type in _SHUTDOWNS and not holder.has_succeeded
    if not has_hung and all(refusal.task.fields.get("ordinary") for refusal in refusals):
        return ""
    if holder.type in _PARTICIPLES:
        return "unfinished"
    was_left = holder.end is None or holder.end <= refusals[-1].at
    if not was_left or closed_by is not ClosedBy.SUCCEEDED:
        return ""
    return "failed" if holder.stated_error else "interrupted"


def _end_of_hold(view: TimelineIndex, last: _BlockedTask) -> tuple[Instant | None, ClosedBy]:
    """Return when a lock is known to have been gone. A lock file is released when its holder ends in any way."""
    holder = last.holder
    if holder.end and (holder.has_succeeded or holder.type in _PARTICIPLES):
        return holder.end, ClosedBy.BACK
    if unlocked := _next_success(view, last.task.fields["guest"], last.at):
        return unlocked, ClosedBy.SUCCEEDED
    is_running = not holder.status and not why_ended(view, holder)
    return (None, ClosedBy.NOTHING) if is_running else (last.at, ClosedBy.LAST_MESSAGE)


def _outage_of_target(view: TimelineIndex, task: NodeTask, offline: SpanIndex[Interval]) -> Interval | None:
    """Return the outage of the storage to which a backup was writing."""
    if task.type != "vzdump" or task.start is None:
        return None
    scope = BackupRun(view, task, task.start).scope
    end = task.end or view.ends_of_boots(task.node).after(task.start.us)
    during = offline.touching(task.start.us, end.us if end else FOREVER_US)
    of_node = (outage for outage in during if outage.node == task.node)
    return next((outage for outage in of_node if scope and outage.fields.get("storage") == scope.storage), None)


def _requester_of(view: TimelineIndex, holder: NodeTask) -> str:
    task = operations_by_upid(view).get(holder.upid)
    return (task.requester if task and task.channel is not Channel.NODE else "") or holder.user
