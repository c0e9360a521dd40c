"""The guest locks that refused tasks: what took each of them, what it blocked, and when it was gone."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex, index_intervals, open_span
from pveforensics.history.episodes import NodeEpisodes, events_of_kinds
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.lock_holders import (
    LOCK_FILE,
    LOCKS_OF_COMMANDS,
    POWER_TASKS,
    LockHolder,
    TaskEnding,
    configured_lock,
    find_holder,
    find_lasting_lock,
    lock_in_error,
    refusing_lock,
    tasks_by_vmid,
    unnamed_holders,
    when_locked_manually,
)
from pveforensics.history.jobs.backup_runs import BackupRun
from pveforensics.history.jobs.tasks import LONGEST_TASK_US, NodeTask, guest_beside, is_vmid, task_logs_by_upid
from pveforensics.history.jobs.unfinished_tasks import would_log_end
from pveforensics.history.operations.decide import operations_by_upid
from pveforensics.history.operations.record import Channel
from pveforensics.index.by_node import for_every_node, remembered
from pveforensics.index.evidence import distinct_lines, pid_of_line
from pveforensics.index.row_times import is_after_window
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Evidence, Interval
from pveforensics.resources import read_table
from pveforensics.rulepack.errors import look_up_error
from pveforensics.sources.documents.dumps.tasks.task_files import upid_of_file
from pveforensics.sources.task_types import LOCK_CHECKING_TASKS, noun_of_task
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning

_WORDS: Mapping[str, Mapping[str, str]] = read_table(__file__, "lock_origins.toml")
_MOST_CITED = 4
_SHUTDOWNS = ("qmshutdown", "vzshutdown")
_STOPS = ("qmstop", "vzstop")
_SHUTDOWN_POLL_US = 3 * SECOND
"""A shutdown task checks every second whether its guest has ended, and then cleans up."""
_OVERDUE_US = 3 * HOUR
TAKEN_AT = "taken_at"
"""The field with the time at which a lock was taken, in microseconds, or 0 if that is unknown."""
STOPPED_AT = "stopped_at"
"""The field of a lock that a stop released: the end of that stop, in microseconds."""


class RefusedTask(NamedTuple):
    """A task that a lock refused, and when."""

    task: NodeTask
    at: Instant


class GuestLock(NamedTuple):
    """One lock of a guest: the task that took it, if that is known, and the tasks that it refused."""

    guest: str
    node: str
    name: str
    holder: LockHolder | None
    refusals: Sequence[RefusedTask]
    is_left: bool
    """Whether no task can have held it any longer."""


def describe_lock(view: TimelineIndex, lock: GuestLock, storage: str = "") -> dict[str, str]:
    """Return the fields that all states of a lock share. `storage` went offline while its holder was writing to it."""
    refused = dict.fromkeys(_WORDS["refused"].get(noun_of_task(each.task.type), "changed") for each in lock.refusals)
    if len(refused) > 1:
        refused.pop("changed", None)
    *others, last = list(refused) or [""]
    taken = lock.holder.task.start if lock.holder else _when_set_manually(view, lock)
    return {
        "guest": lock.guest,
        "began": taken.utc_words() if taken else "",
        TAKEN_AT: str(taken.us if taken else 0),
        "lock": "" if lock.name == LOCK_FILE else lock.name,
        "origin": _word_origin(view, lock, storage),
        "refused": " or ".join(filter(None, (", ".join(others), last))),
    }


def _when_set_manually(view: TimelineIndex, lock: GuestLock) -> Instant | None:
    until = lock.refusals[0].at if lock.refusals else Instant(FOREVER_US)
    return None if lock.holder else when_locked_manually(view, lock.node, lock.guest.partition(":")[2], until)


def _word_origin(view: TimelineIndex, lock: GuestLock, storage: str) -> str:
    if lock.holder is None or (lock.is_left and lock.holder.ending is TaskEnding.DONE):
        return _word_implied_origin(view, lock)
    task = lock.holder.task
    known = look_up_error(task.reason)
    error, meaning = (known.meaning.id, known.meaning.means) if known else ("", "")
    if lock.name == LOCK_FILE:
        table, cases = _WORDS["holding"], [error, "" if task.has_succeeded else task.type, "waiting"]
    elif lock.is_left and not storage:
        table, cases = _WORDS["left"], [error, meaning, lock.holder.ending]
    else:
        table, cases = _WORDS["holding"], ["storage" if storage else "unfinished"]
    template = next(table[case] for case in cases if case in table)
    values = {"storage": storage, "node": task.node, "began": task.start.utc_words() if task.start else ""}
    path = known.fields.get("path", "") if known else ""
    return template.format(operation=_name_operation(view, task, lock.name), path=path, **values)


def _name_operation(view: TimelineIndex, task: NodeTask, lock: str) -> str:
    """Return words such as `backup`, `migration to beta` or `clone to ct:990`."""
    noun = lock if lock == "import" else noun_of_task(task.type)
    operation = _WORDS["operations"].get(noun, noun)
    logs = task_logs_by_upid(view, task.node).get(task.upid, ()) if noun in ("clone", "migrate") else ()
    if target := next((log.fields.get("target") for log in logs), ""):
        return f"{operation} to {name_guest(view, target, task.type) if noun == 'clone' else target}"
    return operation


def _word_implied_origin(view: TimelineIndex, lock: GuestLock) -> str:
    """Return what the name of a lock says about its origin, unless a task that no log shows can be holding it."""
    implied = _WORDS["implied"]
    if _when_set_manually(view, lock):
        return implied["manual"]
    if lock.name in LOCKS_OF_COMMANDS:
        return implied[lock.name]
    operation = _WORDS["operations"].get(lock.name)
    return implied.get(lock.name, implied["other"]).format(operation=operation) if operation and lock.is_left else ""


def refusals_between(view: TimelineIndex, node: str, vmid: str, name: str, span: Span) -> list[RefusedTask]:
    """Return the tasks that a kind of lock refused in a period."""
    refusals = _refusals_by_lock(view, node).get((vmid, name))
    return refusals.between(*span) if refusals else []


@remembered
def _refusals_by_lock(view: TimelineIndex, node: str) -> Mapping[tuple[str, str], TimeSequence[RefusedTask]]:
    tasks = (task for own in tasks_by_vmid(view, node).values() for task in own if task.guest)
    refusals = (RefusedTask(task, task.end) for task in tasks if task.end and refusing_lock(task))
    by_lock = group_by_key(((each.task.tid, refusing_lock(each.task)), each) for each in refusals)
    return {key: TimeSequence(own, lambda refusal: refusal.at) for key, own in by_lock.items()}


def _find_lock(view: TimelineIndex, guest: str, node: str, name: str, at: Instant) -> GuestLock:
    """Return the lock that a guest had at a time, without its refusals."""
    vmid = guest.partition(":")[2]
    holder = find_holder(view, node, vmid, name, at) if vmid and name else None
    if holder is not None and holder.may_run_at(at):
        return GuestLock(guest, node, name, holder, (), is_left=False)
    if holder is not None and holder.task.start:
        unlocked = next_success(view, guest, name, holder.end or holder.task.start)
        if name == LOCK_FILE or holder.ending is TaskEnding.DONE or (unlocked and unlocked < at):
            holder = None
    is_left = holder is not None or is_held_at(view, node, vmid, name, at) == "no"
    return GuestLock(guest, node, name, holder, (), is_left)


def is_held_at(view: TimelineIndex, node: str, vmid: str, name: str, at: Instant | None) -> str:
    """Return whether a task held a lock at a time: `yes`, `no` or `untold` (unknown)."""
    if at is None:
        return "untold"
    holders = (find_holder(view, node, vmid, name, at), *unnamed_holders(view, node, vmid, name))
    if any(holder and holder.may_run_at(at) for holder in holders):
        return "yes"
    # To rule out a holder, the log must be complete since the boot, or for as long as a task can run.
    boot = view.boot_at(node, at)
    since = boot.start if boot is not None and boot.start is not None else at.plus(-LONGEST_TASK_US / SECOND)
    return "no" if name and view.covered(node, since, at) else "untold"


def next_success(view: TimelineIndex, guest: str, name: str, after: Instant) -> Instant | None:
    """Return by when the lock of a guest was gone. A boot logs its removal, but only a success shows `qm unlock`."""
    locked = find_lasting_lock(view, guest)
    later = requests_between(view, guest, after.us + 1, locked.us if locked else FOREVER_US)
    # A container starts and stops despite the lock of `pct mount`.
    checking = (POWER_TASKS | LOCK_CHECKING_TASKS) - ({"vzstart", "vzstop"} if name == "mounted" else set())
    proofs = (task for task in later if task.has_succeeded and task.type in checking)
    successes = [task.at.meant_as(Meaning.DETECTED) for task in islice(proofs, 1)]
    logged = _logged_releases(view, guest.partition(":")[2]).after(after.us)
    return min(filter(None, (*successes, logged)), default=None)


@remembered
def _logged_releases(view: TimelineIndex, vmid: str) -> SortedTimes:
    events = view.events_of_all_with("vmid", vmid, "lock.stuck_lock_removed", "backup.guest_end")
    return SortedTimes.build(at for at, _ in events)


def track_holds(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `lock:<sid>@<n>` held, from the first refused task until the lock was gone."""
    failed = (task for task in intervals if task.qualified_state == "task.failed")
    refused = [task for task in failed if lock_in_error(task.fields["reason"])]
    if not refused:
        return
    ordinary = {task.fields["upid"] for task in refused if task.fields.get("ordinary")}
    offline = index_intervals(state for state in intervals if state.state == "offline")
    for lock in (lock for node in view.nodes for lock in locks_of_node(view, node)):
        storage = _offline_target(view, lock, offline)
        end, closed_by = _end_of_lock(view, lock)
        if why := "storage" if storage else _why_stuck(view, lock, ordinary):
            fields = describe_lock(view, lock, storage) | _describe_holder(view, lock)
            fields |= {"why": why, "storage": storage, "closed_by": closed_by}
            yield Interval(f"lock:{lock.guest}@{lock.node}", "held", lock.refusals[0].at, end, fields, _lines_of(lock))


def _lines_of(lock: GuestLock) -> tuple[Evidence, ...]:
    errors = (line for refusal in lock.refusals[:_MOST_CITED] for line in refusal.task.evidence[:1])
    return distinct_lines(*errors, *(lock.holder.task.evidence[:1] if lock.holder else ()))


@remembered
def locks_of_node(view: TimelineIndex, node: str) -> Sequence[GuestLock]:
    """Return the locks that refused tasks. Two refusals met the same one unless its holder differs or it was gone."""
    locks: list[GuestLock] = []
    for (_, name), refusals in _refusals_by_lock(view, node).items():
        met = []
        for refusal in (each for each in refusals.between(0, FOREVER_US) if not is_after_window(view, each.at)):
            # A task waits for a lock file, whose holder must be older.
            asked = (refusal.task.start if name == LOCK_FILE else None) or refusal.at
            lock = _find_lock(view, refusal.task.guest, node, name, asked)
            identity = lock.holder.task.start if lock.holder else next_success(view, lock.guest, lock.name, refusal.at)
            met.append((identity, (lock, refusal)))
        locks += (own[-1][0]._replace(refusals=[refusal for _, refusal in own]) for own in group_by_key(met).values())
    return locks


def _why_stuck(view: TimelineIndex, lock: GuestLock, ordinary_upids: set[str]) -> str:
    """Return why a lock lasted, or an empty string for that of a task at work, and for one that a rule calls stale."""
    holder = lock.holder
    end, closed_by = _end_of_lock(view, lock)
    is_ordinary = all(_upid_of(refusal.task) in ordinary_upids for refusal in lock.refusals)
    if lock.name == LOCK_FILE:
        is_stuck = holder is not None and _has_held_file(view, holder, lock.refusals[0], is_ordinary=is_ordinary)
        return "unfinished" if is_stuck else ""
    if is_ordinary:
        return ""
    if holder and not lock.is_left:
        return "no_end" if _has_broken_off(view, holder, end) else ""
    if lock.name in LOCKS_OF_COMMANDS:
        return "" if closed_by is ClosedBy.LAST_MESSAGE else "command"
    if not lock.is_left or closed_by is not ClosedBy.SUCCEEDED:
        return ""
    if holder is None:
        return "no_task"
    return "failed" if holder.task.stated_error else "interrupted"


def _has_broken_off(view: TimelineIndex, holder: LockHolder, unlocked: Instant | None) -> bool:
    """Return whether a task was cut off, or a complete log lacks its end after the unlock or for hours."""
    if holder.ending is not TaskEnding.UNLOGGED:
        return holder.ending not in (TaskEnding.DONE, TaskEnding.FAILED, TaskEnding.RUNNING)
    due = unlocked or Instant(holder.task.start_us + _OVERDUE_US)
    return view.covered(holder.task.node, Instant(holder.task.start_us), due)


def _has_held_file(view: TimelineIndex, holder: LockHolder, refusal: RefusedTask, *, is_ordinary: bool) -> bool:
    """Return whether a task kept the lock file for longer than a request that merely came too early would notice."""
    task = holder.task
    if holder.end and holder.end < refusal.at:
        return False
    if task.has_only_start:
        request = operations_by_upid(view).get(task.upid)
        return request is not None and would_log_end(view, request, refusal.at)
    return not is_ordinary or (task.type in _SHUTDOWNS and not task.has_succeeded)


def _end_of_lock(view: TimelineIndex, lock: GuestLock) -> tuple[Instant | None, ClosedBy]:
    """Return when a lock is known to have been gone. A lock file is released when its holder ends in any way."""
    holder, last = lock.holder, lock.refusals[-1].at
    if holder and holder.end and (holder.ending is TaskEnding.DONE or lock.name == LOCK_FILE):
        return holder.end, ClosedBy.BACK
    if unlocked := next_success(view, lock.guest, lock.name, last):
        return unlocked, ClosedBy.SUCCEEDED
    is_lasting = (holder and holder.may_be_running) or configured_lock(view, lock.guest) == lock.name
    return (None, ClosedBy.NOTHING) if is_lasting else (last, ClosedBy.LAST_MESSAGE)


def _describe_holder(view: TimelineIndex, lock: GuestLock) -> dict[str, str]:
    if lock.holder is None:
        return {}
    task = lock.holder.task
    request = operations_by_upid(view).get(task.upid)
    fields = {
        "task": noun_of_task(task.type),
        "type": task.type,
        "upid": _upid_of(task),
        "user": (request.requester if request and request.channel is not Channel.NODE else "") or task.user,
        "error": task.stated_error if lock.is_left else "",
    }
    if stopped := _end_of_releasing_stop(view, task):
        fields |= {"released_by": "stop", STOPPED_AT: str(stopped.us)}
    return fields


def _upid_of(task: NodeTask) -> str:
    return f"UPID:{task.upid}:{task.user}:" if task.upid and task.user else ""


def _end_of_releasing_stop(view: TimelineIndex, holder: NodeTask) -> Instant | None:
    """Return when a stop ended the guest of a waiting shutdown task, which then finished."""
    if holder.type not in _SHUTDOWNS or not holder.has_succeeded or holder.end is None:
        return None
    # A stop that only waited for the lock ends after the shutdown, and had no part in it.
    during = requests_between(view, holder.guest, holder.start_us, holder.end.us)
    ends = (task.end for task in during if task.type in _STOPS and task.has_succeeded and task.end)
    return next((end for end in ends if 0 < holder.end.us - end.us <= _SHUTDOWN_POLL_US), None)


def _offline_target(view: TimelineIndex, lock: GuestLock, offline: SpanIndex[Interval]) -> str:
    """Return the storage to which a backup was writing, if that was offline at a refusal or when the backup ended."""
    holder = lock.holder
    if holder is None or holder.task.type != "vzdump" or holder.task.start is None:
        return ""
    scope = BackupRun(view, holder.task, holder.task.start).scope
    times = (min(refusal.at.us, holder.span[1]) for refusal in lock.refusals)
    during = (outage for us in times for outage in offline.touching(us, us) if outage.node == holder.task.node)
    return scope.storage if scope and any(each.fields.get("storage") == scope.storage for each in during) else ""


@for_every_node
def track_refusals(view: TimelineIndex, node: str) -> Iterable[Interval]:
    """Yield `lock:<sid>@<n>` met for the messages that a guest was locked, which need not come from a task."""
    episodes = NodeEpisodes(view, node, 30 * MINUTE, outlives_boot=True)
    for at, event in events_of_kinds(view, node, "lock.guest_locked"):
        vmid, name = _vmid_of_message(view, event), event.fields.get("lock", "")
        # A hibernated guest is locked by design, without a task that holds the lock.
        if name == "suspended":
            continue
        guest = name_guest(view, vmid, "pct" if event.fields.get("gtype") == "CT" else "") if vmid else ""
        answer = is_held_at(view, node, vmid, name, at)
        fields = {"guest": guest, "vmid": vmid, "lock": name, "held": answer}
        unlocked = next_success(view, guest, name, at) if at else None
        apart = name, str(unlocked.us) if unlocked else ""
        episode = episodes.add(at, event, f"lock:{guest or 'guest'}@{node}", "met", fields, *apart)
        # One attempt at which a task held the lock decides the episode. Otherwise the first known answer is kept.
        if answer == "yes" or episode.fields["held"] == "untold":
            episode.fields["held"] = answer
    for key, episode in list(episodes.going_on.items()):
        if key[-1]:
            episodes.end(key, episode.last, ClosedBy.LAST_MESSAGE)
    return [_with_origin(view, met) for met in episodes.close()]


def _with_origin(view: TimelineIndex, met: Interval) -> Interval:
    guest, name = met.fields["guest"], met.fields["lock"]
    lock = GuestLock(guest, met.node, name, None, (), is_left=False)
    if met.start:
        first_us, last_us = open_span(met.start, met.end)
        refusals = refusals_between(view, met.node, met.fields["vmid"], name, (first_us - SECOND, last_us + SECOND))
        lock = _find_lock(view, guest, met.node, name, met.start)._replace(refusals=refusals)
    return replace(met, fields={**met.fields, **describe_lock(view, lock)})


def _vmid_of_message(view: TimelineIndex, event: Event) -> str:
    """Return the VMID that a message, its task log, its process or the lines around it name."""
    vmid_of_log = upid_of_file(event.evidence[0].path).get("tid") if event.evidence else ""
    return event.fields.get("vmid") or vmid_of_log or _vmid_of_worker(view, event) or guest_beside(event)


def _vmid_of_worker(view: TimelineIndex, event: Event) -> str:
    pid = pid_of_line(event.text)
    if not pid or event.at is None:
        return ""
    starts = view.events_between(event.node, event.at.us - MINUTE, event.at.us + SECOND, "task.start")
    own = (start.fields for _, start in starts if int(start.fields["pid"], 16) == int(pid))
    return next((task["tid"] for task in own if is_vmid(task.get("tid", ""), task["type"])), "")
