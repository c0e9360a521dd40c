"""Reads the changes of guests from HA, task and qmeventd messages, and finds guests that ran on two nodes at once."""

import enum
import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import newest_of
from pveforensics.history.guests.backup_processes import backup_at, backups_with_process
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.jobs.tasks import upid_of
from pveforensics.history.nodes.states import state_at, unproven_fence, was_up_when_lost, went_down
from pveforensics.history.operations.decide import aborted_arrivals, failed_arrivals, operations_by_upid
from pveforensics.history.operations.logged_tasks import CHANNELS
from pveforensics.history.operations.record import Channel, GuestRequest
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import line_before, lines_of_rows
from pveforensics.index.rings import rings_by_time
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, Event, Evidence, Interval
from pveforensics.model.actions import Verb
from pveforensics.sources.task_types import (
    CONSOLE_TASKS,
    MOVING_TASKS,
    NO_FAILURE,
    NO_RESULT,
    STARTING_TASKS,
    STOPPING_TASKS,
    TASK_TYPES,
    TaskEffect,
    is_task_success,
)
from pveforensics.timebase import HOUR, MINUTE, SECOND, Instant, Meaning

DOWN = frozenset({"fence", "recovery", "error"})
"""States of a service in which its guest does not run (pve-ha-manager:src/PVE/HA/Manager.pm)."""

ENDED = frozenset({"started", "stopped", "request_stop", "freeze", "ignored"})

STOPS = frozenset(
    name for name, entry in TASK_TYPES.items() if entry.downtime in ("stop", "reboot") and name != "hastop"
)
"""The tasks that themselves end the process of a guest, other than to move it."""

SAME_END_US = 30 * SECOND
"""The kernel, the LRM, systemd and qmeventd all report the end of one process within this time."""
ORDER_HOLDS_US = {"stop": 15 * MINUTE, "move": HOUR, "backup": 6 * HOUR}
"""The end of a guest's process is attributed to a request for this long after it."""

_UNDECIDED_MOVES = ("migration problems", "unable to read tail", *NO_FAILURE)
"""After these results, the guest may be on either node. Any other error comes before its configuration is moved."""

_CLEANUP_US = 5 * SECOND
_SAME_START_S = 60
"""A process whose age differs more than this from a logged start has only reused its PID."""


class GuestChangeKind(enum.StrEnum):
    """What a log line shows about a guest."""

    STATE = "state"  # Its HA service went from `was` to `to`.
    RECOVERED = "recovered"  # HA took it from a fenced node.
    PLACED = "placed"  # HA began to manage it.
    STARTED = "started"  # `to` is `boot` if it started with its node, `ha` for the LRM, and `user` for a request.
    FAILED = "failed"  # HA could not start it.
    ORDER = "order"  # `to` says whether a `stop`, a `move` or a `backup` was requested.
    STOPPED = "stopped"  # A requested stop finished.
    MOVED = "moved"  # A requested migration finished.
    MOVE_ABORTED = "move_aborted"  # A requested migration was aborted.
    ENDED = "ended"  # Its process ended for any reason, according to qmeventd.
    UNIT_ENDED = "unit_ended"  # Its process ended, according to systemd. `to` is empty if the line has only CPU time.
    SEEN = "seen"  # A replication job or a listing found it running.
    KILLED = "killed"  # `to` is `killed` for the OOM killer, `crashed` for QEMU, and `ended` for a failed migration.


PROCESS_ENDED = (GuestChangeKind.ENDED, GuestChangeKind.UNIT_ENDED)
DEACTIVATED = "deactivated"
_FIXED_MEANINGS = {
    "ha_service_stop": (GuestChangeKind.ORDER, "stop"),
    "ha_service_migrate": (GuestChangeKind.ORDER, "move"),
    "backup.guest_start": (GuestChangeKind.ORDER, "backup"),
    "task.vm_started": (GuestChangeKind.STARTED, ""),
    "guest.cleanup": (GuestChangeKind.ENDED, ""),
    "noise.unit_done": (GuestChangeKind.UNIT_ENDED, ""),
    "ha_service_start_failed": (GuestChangeKind.FAILED, ""),
    "ha_service_relocating": (GuestChangeKind.FAILED, ""),
}
"""The `what` and `to` of the events whose meaning does not depend on their fields."""

_KINDS = (
    *_FIXED_MEANINGS,
    "crm_service_state_changed",
    "ha_service_recovered",
    "ha_service_added",
    "ha_service_location_updated",
    "ha_service_started",
    "task.start",
    "task.end",
)
_NUMBER = re.compile(r"[1-9]\d{0,8}", re.ASCII)
_UNIT = LazyPattern(r"(?:(?P<vm>[1-9]\d{0,8})\.scope|pve-container@(?P<ct>[1-9]\d{0,8})\.service)", re.ASCII)


class GuestChange(Struct, frozen=True):
    """One change that a log line shows for a guest on `node`."""

    at: Instant
    guest: str
    what: GuestChangeKind
    node: str = ""
    was: str = ""
    to: str = ""
    evidence: tuple[Evidence, ...] = ()


@remembered
def guest_changes(view: TimelineIndex) -> list[GuestChange]:
    """Return the changes of all guests, sorted by time."""
    lines = ((at, event) for node in sorted(view.nodes) for at, event in view.dated_events(node, *_KINDS))
    changes = filter(None, (_change_of_event(view, at, event) for at, event in lines))
    logged = sorted((change for change in changes if not _is_of_aborted_arrival(view, change)), key=_time_of)
    return sorted((*_without_paused_processes(view, logged), *_unlogged_resumptions(view, logged)), key=_time_of)


def _time_of(change: GuestChange) -> int:
    return change.at.us


def _is_of_aborted_arrival(view: TimelineIndex, change: GuestChange) -> bool:
    """Return whether a line is about a process that waited for a migration in vain."""
    arrivals = aborted_arrivals(view).get((change.guest, change.node), ())
    return any(start.at.us <= change.at.us <= (stop.end or stop.at).us + _CLEANUP_US for start, stop in arrivals)


def _without_paused_processes(view: TimelineIndex, changes: Iterable[GuestChange]) -> Iterator[GuestChange]:
    """Leave out the start and the end of each process that only backed up a stopped VM, unless somebody resumed it."""
    last_starts_us: dict[str, int] = {}
    for change in changes:
        is_of_process = change.what in (GuestChangeKind.STARTED, *PROCESS_ENDED)
        backup = backup_at(view, change.node, change.guest, change.at) if is_of_process else None
        if backup and backup.is_of_stopped_vm:
            launched_at = backup.process[0] if backup.process else backup.start
            is_launch = backup.process is not None and change.evidence == backup.process[1].evidence[:1]
            is_unused = last_starts_us.get(change.guest, 0) < launched_at.us <= change.at.us
            if is_launch or (is_unused and change.what in PROCESS_ENDED):
                continue
        if change.what is GuestChangeKind.STARTED:
            last_starts_us[change.guest] = change.at.us
        yield change


def _unlogged_resumptions(view: TimelineIndex, changes: Iterable[GuestChange]) -> Iterator[GuestChange]:
    """Yield a start at the end of each backup that stopped a VM, if no line shows when the VM ran again."""
    for node, guest in dict.fromkeys((change.node, change.guest) for change in changes if change.to == "backup"):
        for backup in backups_with_process(view, node, guest):
            if backup.stopped_at and backup.finish and not backup.process:
                finished_at, finish = backup.finish
                at = finished_at.meant_as(Meaning.DETECTED)
                yield GuestChange(at, guest, GuestChangeKind.STARTED, node, evidence=finish.evidence[:1])


@remembered
def changes_by_guest(view: TimelineIndex) -> Mapping[str, list[GuestChange]]:
    """Return the changes of each guest that has any, sorted by time."""
    return dict(group_by_key((change.guest, change) for change in guest_changes(view)))


def _change_of_event(view: TimelineIndex, at: Instant, event: Event) -> GuestChange | None:
    """Return the change of a guest that an event shows, if any."""
    fields, kind = event.fields, event.kind
    if kind in ("task.start", "task.end"):
        return _change_of_task(view, at, event)
    guest = _guest_of_event(view, event)
    # qmeventd logs the start and the finish of a cleanup, and only the start marks the end of the process.
    if not guest or (kind == "guest.cleanup" and fields.get("what") != "Starting"):
        return None
    change = GuestChange(at, guest, GuestChangeKind.STATE, event.node, evidence=event.evidence[:1])
    match kind:
        case "crm_service_state_changed":
            found = re.search(r"\bnode = (?P<node>[^,\s)]+)", fields.get("params", ""))
            node = view.resolve(found["node"]) if found else ""
            return replace(change, node=node, was=fields.get("from", ""), to=fields.get("to", ""))
        case "ha_service_recovered":
            source, target = (view.resolve(fields.get(key) or fields.get("node", "")) for key in ("from", "to"))
            return replace(change, what=GuestChangeKind.RECOVERED, node=target, was=source, to=target)
        case "ha_service_added" | "ha_service_location_updated":
            return replace(change, what=GuestChangeKind.PLACED, node=view.resolve(fields.get("node", "")))
        case "ha_service_started" if fields.get("state") == "started":
            return replace(change, what=GuestChangeKind.STARTED, to="ha")
        case "ha_service_started":
            return replace(change, what=GuestChangeKind.STOPPED)
        case "noise.unit_done" if deactivation := _line_of_deactivation(event):
            return replace(change, what=GuestChangeKind.UNIT_ENDED, to=DEACTIVATED, evidence=deactivation)
        case "guest.cleanup":
            change = replace(change, evidence=(*_line_of_deactivation(event), *change.evidence))
    what, to = _FIXED_MEANINGS[kind]
    return replace(change, what=what, to=to)


def _line_of_deactivation(end: Event) -> tuple[Evidence, ...]:
    """Return the line in which a unit was deactivated. Large logs are searched only for the lines that follow it."""
    if end.kind == "noise.unit_done" and not end.fields.get("cpu"):
        return end.evidence[:1]
    unit = end.fields.get("unit") or f"{end.fields['vmid']}.scope"
    return tuple(found for line in end.evidence[:1] for found in line_before(line, f" {unit}: Deactivated"))


def _guest_of_event(view: TimelineIndex, event: Event) -> str:
    """Return the guest that an event names by HA service ID, systemd unit or VMID, or an empty string."""
    if event.kind.startswith(("ha_", "crm_")):
        return event.fields.get("sid", "")
    if unit := _UNIT.fullmatch(event.fields.get("unit", "")):
        return f"vm:{unit['vm']}" if unit["vm"] else f"ct:{unit['ct']}"
    number = event.fields.get("vmid", "")
    return name_guest(view, number) if _NUMBER.fullmatch(number) else ""


def _change_of_task(view: TimelineIndex, at: Instant, event: Event) -> GuestChange | None:
    """Return the request that the start of a task shows, or the outcome that its end shows."""
    kind, number = event.fields.get("type", ""), event.fields.get("tid", "")
    if event.kind == "task.start":
        task = operations_by_upid(view).get(upid_of(event.fields))
        to = _order_of(task) if task else ""
        what = GuestChangeKind.ORDER if to else None
    elif upid_of(event.fields) in failed_arrivals(view):
        what, to = GuestChangeKind.MOVE_ABORTED, ""
    else:
        what = outcome_of_task(kind, event.fields.get("status", ""))
        to = _starter_of(CHANNELS.get(event.program)) if what == GuestChangeKind.STARTED else ""
    if not what or not _NUMBER.fullmatch(number):
        return None
    return GuestChange(at, name_guest(view, number, kind), what, event.node, to=to, evidence=event.evidence[:1])


def _order_of(task: GuestRequest) -> str:
    """Return what a task requests for its guest: `stop`, `move`, or an empty string."""
    if task.definition.verb is Verb.MIGRATE:
        return "move"
    return "stop" if task.type in STOPS and task.effect is not TaskEffect.NONE else ""


def _starter_of(channel: Channel | None) -> str:
    """Return the `to` of a start. The API and the tools pass the start of an HA guest on to the LRM."""
    if channel is Channel.NODE:
        return "boot"
    return "user" if channel in (Channel.API, Channel.TOOL) else ""


def outcome_of_task(kind: str, status: str) -> GuestChangeKind | None:
    """Return what a finished task did to its guest, or None if it changed nothing for certain."""
    if not is_task_success(status):
        is_undecided = not status or status.startswith(_UNDECIDED_MOVES) or status.endswith(NO_RESULT)
        return GuestChangeKind.MOVE_ABORTED if kind in MOVING_TASKS and not is_undecided else None
    if kind in STARTING_TASKS:
        return GuestChangeKind.STARTED
    if kind in MOVING_TASKS:
        return GuestChangeKind.MOVED
    return GuestChangeKind.STOPPED if kind in STOPPING_TASKS else None


SLACK_S = 30.0
"""This exceeds the errors of both clocks, so that a stop on one node and a start on another never seem to overlap."""

RECOVERY_US = 15 * MINUTE
"""A recovered guest is started within this time."""


@remembered
def find_second_instances(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `guest:<sid>@<second node>` doubled, from the start on the second node to the end on the first.

    The fields are `guest`, `vmid`, `other` (the first node) and `by`, which is `recovery` if HA recovered the guest
    from a node that was still running.
    """
    by_guest = changes_by_guest(view).values()
    taken = [interval for changes in by_guest for interval in _recovered_from_running_node(view, changes)]
    known = {interval.subject for interval in taken}
    # Across a forced split, the watchdog had no reason to reset the node. Those guests have their own tracker.
    fenced = (
        each for each in taken if not (each.start and unproven_fence(view, each.node, each.fields["other"], each.start))
    )
    ended = (interval for changes in by_guest for interval in _ran_twice(view, changes))
    unlisted = (interval for changes in by_guest for interval in _still_running_twice(view, changes))
    others = (*ended, *_running_twice(view), *unlisted)
    return (*fenced, *(interval for interval in others if interval.subject not in known))


_EDGES_OF_PROCESS = (GuestChangeKind.STARTED, GuestChangeKind.STOPPED, GuestChangeKind.MOVED, *PROCESS_ENDED)
_WITHOUT_NEW_PROCESS = STOPS | CONSOLE_TASKS


def _running_twice(view: TimelineIndex) -> Iterator[Interval]:
    """Yield an open period for each guest in the process lists of two nodes, unless it was migrating or has ended."""
    for first, second in simultaneous_processes(view):
        changes = changes_by_guest(view).get(first.guest, [])
        moves = SortedTimes.build(change.at for change in changes if change.to == "move")
        ends = SortedTimes.build(change.at for change in changes if change.what in PROCESS_ENDED)
        since_us = second.started.us
        is_migrating = moves.any_between(first.started.us, first.listed.us)
        has_ended = bool(changes) and ends.any_between(since_us + 1, changes[-1].at.us)
        # A log with a gap could hide the request of a migration.
        is_logged = view.covered(first.node, first.started, second.started)
        if is_logged and not is_migrating and not has_ended:
            start = GuestChange(second.started, second.guest, GuestChangeKind.STARTED, second.node)
            yield _doubled_interval(start, first.node, None, "", (*first.evidence, *second.evidence))


def _still_running_twice(view: TimelineIndex, changes: Sequence[GuestChange]) -> Iterator[Interval]:
    """Yield a user's start while another node was cut off, if its complete log shows no end of the first instance.

    No migration can reach a node outside the partition. With the process lists of both nodes, those decide.
    """
    last_by_node = {change.node: change for change in changes if change.what in _EDGES_OF_PROCESS}
    second = max(last_by_node.values(), key=_time_of, default=None)
    if second is None or (second.what, second.to) != (GuestChangeKind.STARTED, "user"):
        return
    ring = rings_by_time(view, second.node).last_until(second.at.us)
    for node in sorted(set(view.nodes).difference(ring.members, [second.node])) if ring else ():
        are_listed = all(view.snapshots_of(host, "guest_processes") for host in (node, second.node))
        first = None if are_listed else _last_process(view, replace(second, node=node), last_by_node.get(node))
        if first and all(_has_run_to_the_end(view, start, second.at) for start in (first, second)):
            yield _doubled_interval(second, node, None, "", (*first.evidence, *second.evidence))


def _last_process(view: TimelineIndex, until: GuestChange, last: GuestChange | None) -> GuestChange | None:
    """Return the start of a guest's process on a node, given the `last` logged start or end there."""
    if last is not None and last.what is GuestChangeKind.STARTED:
        return last
    return _bulk_start(view, until, {until.node: last.at.us if last else 0})


def _has_run_to_the_end(view: TimelineIndex, start: GuestChange, beyond: Instant) -> bool:
    """Return whether the boot of a start has not ended, and its complete log continues well beyond a time."""
    boot = view.boot_at(start.node, start.at)
    is_current = boot is not None and not boot.has_ended and boot.next_start is None
    return is_current and view.covered(start.node, start.at, beyond.plus(SLACK_S))


def _ran_twice(view: TimelineIndex, changes: list[GuestChange]) -> Iterator[Interval]:
    """Yield the periods in which one guest had a process on two nodes.

    Whenever a process ends, its lifetime is compared with the latest start on each other node.
    """
    moves = SortedTimes.build(
        change.at for change in changes if change.what == GuestChangeKind.MOVED or change.to == "move"
    )
    first_start_by_node: dict[str, GuestChange] = {}
    last_start_by_node: dict[str, GuestChange] = {}
    reported_starts: set[Instant] = set()
    last_ends_us: dict[str, int] = {}
    for change in changes:
        if change.what == GuestChangeKind.STARTED:
            last_start_by_node[change.node] = change
            first_start_by_node.setdefault(change.node, change)
        elif change.what in PROCESS_ENDED:
            since = first_start_by_node.pop(change.node, None) or _unlogged_start(view, change, last_ends_us)
            if since is None:
                continue
            last_ends_us[change.node] = change.at.us
            for start in last_start_by_node.values():
                # During a migration, both the source and the target legitimately have a process.
                moved = moves.any_between(start.at.us - 6 * HOUR, change.at.us)
                if (
                    start.node != change.node
                    and start.at not in reported_starts
                    and not moved
                    and _starts_during_process(view, since, start, change)
                ):
                    reported_starts.add(start.at)
                    lines = (*since.evidence, *start.evidence, *change.evidence)
                    twice = _doubled_interval(start, change.node, change.at, "", lines)
                    yield replace(twice, fields={**twice.fields, "surplus": change.node})


def _unlogged_start(view: TimelineIndex, end: GuestChange, last_ends_us: Mapping[str, int]) -> GuestChange | None:
    """Return since when a process ran. Only the first one that ends on a node can be older than the log."""
    if start := _bulk_start(view, end, last_ends_us):
        return start
    return None if end.node in last_ends_us else _runs_since_log_begins(view, end)


def _bulk_start(view: TimelineIndex, end: GuestChange, last_ends_us: Mapping[str, int]) -> GuestChange | None:
    """Return the start of a container since its previous end on a node. A start at boot logs no result."""
    kind, _, vmid = end.guest.partition(":")
    if kind != "ct":
        return None
    starts = view.remember(
        ("container starts", end.node, vmid),
        lambda: TimeSequence(_container_starts(view, end.node, vmid), lambda start: start[0]),
    )
    last = starts.last_until(end.at.us)
    if last is None or last[0].us <= last_ends_us.get(end.node, 0):
        return None
    at, task = last
    failures = view.events_with(end.node, "vmid", vmid, "task.guest_of_all")
    if any(at <= failed <= end.at and failure.fields["action"] == "Starting" for failed, failure in failures):
        return None
    return GuestChange(at, end.guest, GuestChangeKind.STARTED, end.node, evidence=task.evidence[:1])


def _runs_since_log_begins(view: TimelineIndex, end: GuestChange) -> GuestChange | None:
    """Return a substitute start for a process whose start is not logged: the beginning of the node's complete log.

    `end` is the end of a guest's process. A complete log would show its start, so the process must be older than that
    log. The result is None if no complete log covers `end`, or if an earlier task may have created the process, as a
    failed start, a restore or a backup does.
    """
    number = end.guest.partition(":")[2]
    tasks = view.events_with(end.node, "tid", number, "task.start", "task.guest_action")
    backups = view.events_with(end.node, "vmid", number, "backup.guest_start")
    if any(
        at.us <= end.at.us and event.fields.get("type") not in _WITHOUT_NEW_PROCESS for at, event in (*tasks, *backups)
    ):
        return None
    begins = next((first for first, last in view.whole_coverage(end.node) if first.us <= end.at.us <= last.us), None)
    return replace(end, at=begins, evidence=()) if begins is not None else None


def _doubled_interval(
    start: GuestChange, other: str, end: Instant | None, by: str, lines: tuple[Evidence, ...]
) -> Interval:
    """Return the interval in which a guest ran twice, from its second `start` while it also ran on node `other`."""
    fields = {"guest": start.guest, "vmid": start.guest.partition(":")[2], "other": other, "by": by}
    # The start of the first instance was an ordinary one, so it must not be the line that a reader is shown.
    evidence = tuple(dict.fromkeys((*start.evidence, *lines)))
    return Interval(f"guest:{start.guest}@{start.node}", "doubled", start.at, end, fields, evidence)


def _recovered_from_running_node(view: TimelineIndex, changes: list[GuestChange]) -> Iterator[Interval]:
    """Yield the periods after HA recovered a guest from a node that kept running and logged no stop of that guest."""
    recoveries = [change for change in changes if change.what == GuestChangeKind.RECOVERED]
    if not recoveries:
        return
    by_node = group_by_key((change.node, change) for change in changes)
    ends_by_node = {
        node: TimeSequence((change for change in own if change.what in PROCESS_ENDED), lambda change: change.at)
        for node, own in by_node.items()
    }
    for taken in recoveries:
        if taken.was == taken.node:
            continue
        start = start_after_recovery(changes, taken)
        on_old_node = by_node.get(taken.was, [])
        end = ends_by_node[taken.was].first_from(taken.at.us - RECOVERY_US) if on_old_node else None
        if start is None or (end is not None and end.at.us <= start.at.us):
            continue
        boot = _boot_that_survived(view, on_old_node, taken, start)
        if boot is not None:
            yield _doubled_by_recovery(view, taken, start, end, boot)


def start_after_recovery(changes: list[GuestChange], taken: GuestChange) -> GuestChange | None:
    """Return the start of a guest on the node to which HA recovered it. `changes` are sorted by time."""
    first = bisect_left(changes, taken.at.us, key=lambda change: change.at.us)
    after = changes[first : bisect_right(changes, taken.at.us + RECOVERY_US, key=lambda change: change.at.us)]
    return next(
        (change for change in after if change.node == taken.node and change.what == GuestChangeKind.STARTED), None
    )


def _boot_that_survived(
    view: TimelineIndex, on_old_node: list[GuestChange], taken: GuestChange, start: GuestChange
) -> Boot | None:
    """Return the boot of a guest's old node if that node kept running while HA started the guest elsewhere.

    `taken` is HA's recovery of the guest, `start` its start on the new node, and `on_old_node` its changes on the old
    node. The boot must have lasted until clearly after `start`. It must also be shown to be old enough to have been
    running the guest: it was up at the guest's last start there, or 15 minutes before the recovery. If its start is
    unknown, it is also enough that it was up when the node was lost.
    """
    status = state_at(view, taken.was, start.at.plus(SLACK_S))
    boot = status.boot
    if boot is None or not status.is_alive:
        return None
    # HA recovers the guests of a lost node minutes later. By then the node may be up again, without them.
    starts = (change.at for change in on_old_node if change.what == GuestChangeKind.STARTED)
    earlier_times = [Instant(taken.at.us - RECOVERY_US), *(at for at in starts if at.us < taken.at.us)]
    is_older = state_at(view, taken.was, max(earlier_times)).boot is boot
    return boot if is_older or (boot.start is None and was_up_when_lost(view, boot, taken.at)) else None


def _doubled_by_recovery(
    view: TimelineIndex, taken: GuestChange, start: GuestChange, end: GuestChange | None, boot: Boot
) -> Interval:
    """Return the time with two instances, which ends with the old process or when either node goes down."""
    ends: list[tuple[Instant, tuple[Evidence, ...]]] = []
    if end is not None:
        ends.append((end.at, end.evidence))
    if boot.has_ended and boot.end is not None:
        ends.append((boot.end, ()))
    new_node_down = went_down(view, start.node, start.at)
    if new_node_down is not None and new_node_down.since is not None:
        ends.append((new_node_down.since, new_node_down.evidence[:1]))
    over, last_lines = min(ends, key=lambda ending: ending[0].us, default=(None, ()))
    return _doubled_interval(start, taken.was, over, "recovery", (*taken.evidence, *start.evidence, *last_lines))


def _starts_during_process(view: TimelineIndex, since: GuestChange, start: GuestChange, end: GuestChange) -> bool:
    """Return whether `start` on another node is clearly between the start (`since`) and the `end` of a process.

    It is not if the first node rebooted meanwhile, because that would have ended the process without a message.
    """
    doubt = SLACK_S + (start.at.error_us + end.at.error_us) / SECOND
    rebooted = view.starts_of_boots(end.node).any_between(since.at.us + 1, end.at.us)
    # A clock step or a guessed time zone makes the order of events unreliable.
    stepped = any(
        each.subject == f"clock:{start.node}" and each.state == "stepped" for each in view.timeline.clock_states
    )
    is_reliable = start.at.error_us <= SLACK_S * SECOND and not stepped and not rebooted
    return is_reliable and start.at.seconds_since(since.at) > doubt and end.at.seconds_since(start.at) > doubt


def since_last_run(changes: Sequence[GuestChange], restarts: Iterable[Instant]) -> list[GuestChange]:
    """Return the changes of a guest since it last ran.

    `restarts` are the ends of its outages. They also cover a start on a node whose log is missing.
    """
    restarted_us = max((restart.us for restart in restarts), default=0)
    recent: list[GuestChange] = []
    for change in changes:
        if change.what in (GuestChangeKind.STARTED, GuestChangeKind.SEEN):
            recent.clear()
        elif change.at.us > restarted_us:
            recent.append(change)
    return recent


class GuestProcess(NamedTuple):
    """The process of a guest in a process list, with its logged start."""

    guest: str
    node: str
    started: Instant
    listed: Instant
    evidence: tuple[Evidence, ...]


def simultaneous_processes(view: TimelineIndex) -> Iterator[tuple[GuestProcess, GuestProcess]]:
    """Yield the oldest and the newest process of each guest that was listed on one node after its start on another.

    A node no longer lists a guest whose configuration was moved away, and logs nothing about it until its process ends.
    """
    processes = (
        process for node in sorted(view.nodes) for process in (*_vms_on(view, node), *_containers_on(view, node))
    )
    by_start = sorted(processes, key=lambda process: process.started.us)
    for of_guest in group_by_key((process.guest, process) for process in by_start).values():
        first, second = of_guest[0], of_guest[-1]
        doubt_us = first.listed.error_us + second.started.error_us
        if first.node != second.node and first.listed.us > second.started.us + doubt_us:
            yield first, second


def _vms_on(view: TimelineIndex, node: str) -> Iterator[GuestProcess]:
    newest = newest_of(view.snapshots_of(node, "vm_processes"))
    if newest is None or newest.at is None:
        return
    by_pid = {row["pid"]: row for row in newest.rows}
    for at, start in view.dated_events(node, "task.vm_started"):
        row = by_pid.get(start.fields.get("pid", ""))
        if row and abs(newest.at.seconds_since(at) - int(row["age_s"])) <= _SAME_START_S:
            lines = (*start.evidence[:1], *lines_of_rows(newest, row))
            yield GuestProcess(f"vm:{start.fields['vmid']}", node, at, newest.at, lines)


def _containers_on(view: TimelineIndex, node: str) -> Iterator[GuestProcess]:
    """Yield the listed containers. No line has the PID of a container, so its last successful start counts."""
    newest = newest_of(view.snapshots_of(node, "guest_processes"))
    if newest is None or newest.at is None:
        return
    for row in (row for row in newest.rows if row.get("type") == "ct"):
        starts = [(at, task) for at, task in _container_starts(view, node, row["vmid"]) if at <= newest.at]
        for at, start in starts[-1:]:
            lines = (*start.evidence[:1], *lines_of_rows(newest, row))
            yield GuestProcess(f"ct:{row['vmid']}", node, at, newest.at, lines)


def _container_starts(view: TimelineIndex, node: str, vmid: str) -> list[tuple[Instant, Event]]:
    """Return the last line of each start that did not fail. A bulk start, as at boot, does not log how they end."""
    lines = view.events_with(node, "tid", vmid, "task.start", "task.end")
    by_task = {task.fields.get("upid"): (at, task) for at, task in lines if task.fields.get("type") == "vzstart"}
    return [(at, task) for at, task in by_task.values() if is_task_success(task.fields.get("status", "OK"))]
