"""Finds the guests that were already running when the logs begin, as on a node with a long uptime."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.first_instances import unlogged_first_instances
from pveforensics.history.guests.guest_changes import STOPS, GuestChange, GuestChangeKind
from pveforensics.history.guests.guest_listings import listed_processes
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.guest_witnesses import last_report
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.row_times import is_after_window
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import Evidence, Interval
from pveforensics.sources.task_types import REBOOTING_TASKS, STARTING_TASKS
from pveforensics.timebase import FOREVER_US, MINUTE, Instant, Meaning

_COLLECTION_US = 5 * MINUTE
"""Command output can be this much newer than the last line of the log that was collected with it."""


def find_first_runs(
    view: TimelineIndex, changes: Sequence[GuestChange], downs: Sequence[Interval], homes: Mapping[str, str]
) -> Iterator[Interval]:
    """Yield `guest:<sid>` already_running, from the beginning of a log until the first downtime of the guest.

    Something shows that the guest was running, and the complete log before that has no start of it. Without a complete
    log, only the uptime of the guest shows since when.
    """
    changes_by_guest = group_by_key((change.guest, change) for change in changes)
    first_downs = {down.guest: down for down in reversed(downs)}
    listings = listed_processes(view)
    for guest in dict.fromkeys((*first_downs, *changes_by_guest, *homes)):
        down = first_downs.get(guest)
        operations = (_first_live_migration(changes_by_guest[guest]), _first_reboot(view, guest))
        operation = min(filter(None, operations), key=lambda seen: seen.at, default=None)
        if instance := unlogged_first_instances(view).get(guest):
            sign: GuestChange | None = instance.sighting
        elif down is None:
            sign = operation or listings.get(guest) or _last_sighting(view, guest, homes.get(guest, ""))
        else:
            sign = _sign_before(down, operation)
        if sign is None or is_after_window(view, _start_by_uptime(view, sign)):
            continue
        run = _run_until(view, sign, changes_by_guest[guest])
        if run is not None:
            yield replace(run, end=down.start) if down else run
        elif down is None and not changes_by_guest[guest]:
            yield from _run_by_uptime(view, sign)


def _sign_before(down: Interval, operation: GuestChange | None) -> GuestChange | None:
    """Return the first sign that a guest ran before a downtime, which can be the stop itself."""
    if down.start is None:
        return None
    if operation is not None and operation.at < down.start:
        return operation
    if down.fields["state"] == "error":
        return None  # HA also reports this for a guest that never started.
    return _seen(down.start, down.guest, down.fields["node_before"], down.evidence)


def _first_live_migration(changes: Sequence[GuestChange]) -> GuestChange | None:
    """Return that a guest ran on the source of its first migration, if the target started it before that had ended."""
    order = None
    for change in changes:
        if change.what is GuestChangeKind.ORDER and change.to == "move":
            order = change
        elif change.what is GuestChangeKind.STARTED and order is not None and order.node != change.node:
            return _seen(order.at, order.guest, order.node, order.evidence)
        elif change.what in (GuestChangeKind.STARTED, GuestChangeKind.MOVED, GuestChangeKind.MOVE_ABORTED):
            return None
    return None


def _first_reboot(view: TimelineIndex, guest: str) -> GuestChange | None:
    """Return that a guest ran before its first reboot, which is refused otherwise. That of a container may show no stop."""
    tasks = requests_between(view, guest, 0, FOREVER_US)
    reboot = next((task for task in tasks if task.type in REBOOTING_TASKS and task.has_succeeded), None)
    return _seen(reboot.at, guest, reboot.node, reboot.evidence) if reboot else None


def _last_sighting(view: TimelineIndex, guest: str, home: str) -> GuestChange | None:
    report = last_report(view, guest)
    if report is None or not (report.is_running and report.is_measured):
        return None
    return _seen(report.at, guest, report.node or home, report.evidence)


def _seen(at: Instant, guest: str, node: str, evidence: tuple[Evidence, ...]) -> GuestChange:
    return GuestChange(at, guest, GuestChangeKind.SEEN, node, evidence=evidence)


def _run_until(view: TimelineIndex, sign: GuestChange, changes: Sequence[GuestChange]) -> Interval | None:
    """Return the run that a sign of a guest belongs to, until the end of that boot. None if its start is logged."""
    spans = view.whole_coverage(sign.node)
    span = next(((first, last) for first, last in spans if first.us <= sign.at.us <= last.us + _COLLECTION_US), None)
    boot = view.boot_at(sign.node, min(sign.at, span[1])) if span else None
    if span is None or boot is None:
        return None
    tasks = requests_between(view, sign.guest, span[0].us, sign.at.us - 1)
    if sign.guest in unlogged_first_instances(view):
        tasks = [task for task in tasks if task.node == sign.node]
    has_start = any(change.what is GuestChangeKind.STARTED and change.at < sign.at for change in changes)
    if has_start or any(_implies_new_process(task, sign.at) for task in tasks):
        return None
    since = max(filter(None, (span[0], boot.start, _start_by_uptime(view, sign)))).meant_as(Meaning.LOG_START)
    until = boot.end if boot.has_ended else None
    return Interval(f"guest:{sign.guest}", "already_running", since, until, {"node": sign.node}, sign.evidence[:1])


def _run_by_uptime(view: TimelineIndex, sign: GuestChange) -> Iterator[Interval]:
    """Yield the run that the uptime of a guest shows, unless the logs continue long after that sign."""
    started = _start_by_uptime(view, sign)
    logs = view.coverage_of(sign.node)
    if started is None or not logs or any(log.end.us > sign.at.us + _COLLECTION_US for log in logs):
        return
    since = max(started, logs[0].start).meant_as(Meaning.LOG_START)
    yield Interval(f"guest:{sign.guest}", "already_running", since, None, {"node": sign.node}, sign.evidence[:1])


def _implies_new_process(task: GuestRequest, seen: Instant) -> bool:
    """Return whether a task tried to start a guest, or had stopped it well before it was seen running."""
    has_stopped = task.type in STOPS and task.has_succeeded and task.end is not None and task.end.us + MINUTE < seen.us
    return has_stopped or task.type in STARTING_TASKS


def _start_by_uptime(view: TimelineIndex, sign: GuestChange) -> Instant | None:
    """Return when the process of a sign began according to its uptime. A filtered log can lack that start."""
    subject = MetricSubject("guest", sign.guest.partition(":")[2])
    uptimes = ((sample.at, sample.values.get(Quantity.UPTIME)) for sample in view.timeline.metric_store.latest(subject))
    starts = (at.plus(-uptime_s) for at, uptime_s in uptimes if uptime_s)
    return max((start for start in starts if start < sign.at), default=None)
