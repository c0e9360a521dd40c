"""When each guest started or failed to, whether it was set to start at boot, and how long it stayed stopped before.

What a boot did outranks a file that was written afterward.
"""

import itertools
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_listings import guests_listed_as_running
from pveforensics.history.guests.guest_requests import guest_requests, next_start, requests_between
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.jobs.tasks import all_tasks
from pveforensics.history.operations.decide import all_operations
from pveforensics.history.operations.record import Channel, GuestRequest
from pveforensics.index.by_node import remembered, sort_times_by_name
from pveforensics.index.finished_tasks import FinishedTask, finished_tasks
from pveforensics.index.row_times import newest_time
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, Evidence, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.versions.baselines import baseline_versions
from pveforensics.setup.versions.running_state import RUNNING_GUESTS
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

STALLED_AUTOSTART_US = 15 * MINUTE
"""The start at boot has stalled if it has not started another guest for this long."""
_LOGGED_LATE_US = 2 * SECOND
"""If the start is refused at once, the task ends before systemd logs the stop of the container."""


def find_guest_starts_us(view: TimelineIndex) -> Mapping[str, Sequence[int]]:
    """Return when each guest started. Baselines reach further back than logs, but give only the earliest time."""
    tasks = (task for task in all_tasks(view) if task.type in ("qmstart", "vzstart"))
    starts = [
        (name_guest(view, task.tid, task.type), task.start.us) for task in tasks if task.start and task.has_succeeded
    ]
    listings = (version for file, version in baseline_versions(view) if file.path == RUNNING_GUESTS)
    for before, after in itertools.pairwise(listings):
        started = after.settings.keys() - before.settings.keys()
        starts += ((subject.removeprefix("guest:"), before.until.us) for subject, _ in started if before.until)
    return dict(group_by_key(sorted(starts)))


def find_failed_restarts(_: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `how: start`, with the interval's position, for each failed reboot in which its container stopped.

    One task does both the stop and the start, so its type does not show which of them failed.
    """
    downtimes = (down for down in intervals if down.state == "down" and down.guest.startswith("ct:"))
    stops = sort_times_by_name((down.guest, down.start) for down in downtimes if down.start)
    for position, task in enumerate(intervals):
        if task.state != "failed" or task.fields.get("type") != "vzreboot" or task.start is None or task.end is None:
            continue
        own = stops.get(task.fields["guest"])
        if own is not None and own.any_between(task.start.us, task.end.us + _LOGGED_LATE_US):
            yield position, {"how": "start"}


def starts_at_boot(view: TimelineIndex, guest: str, node: str, at: Instant | None) -> bool | None:
    """Return whether a guest was set to start with its node at a time, or None if that is unknown."""
    setup = setup_of(view)
    option = setup.option(guest, "onboot", at)
    if option.is_shown or (option.value is not None and option.rewritten is None):
        return option.value == "1" and setup.option(guest, "template", at).value != "1"
    is_known_edit = option.value is not None and option.value != setup.option(guest, "onboot", newest_time(view)).value
    start_of_all = _start_of_all(view, node, at) if at and not is_known_edit else None
    shown = _was_included(view, guest, start_of_all) if start_of_all else None
    return option.value == "1" if shown is None and option.value is not None else shown


def was_excluded_from_boot(view: TimelineIndex, guest: str, node: str, boot: Instant) -> bool:
    """Return whether a guest was not set to start with a boot. A file without a time may have been corrected since."""
    if starts_at_boot(view, guest, node, boot) is False:
        return True
    is_assumed = not setup_of(view).option(guest, "onboot", boot).is_shown
    return is_assumed and was_passed_over_at_boot(view, guest, node, boot)


def lines_of_autostart(view: TimelineIndex, guest: str, boot: Instant | None) -> tuple[Evidence, ...]:
    """Return what shows the option “Start at boot” at a boot. No line of a file shows that it lacks an option."""
    setup, newest = setup_of(view), newest_time(view)
    collected = setup.guest(guest, newest).value
    file = collected.evidence if collected and setup.option(guest, "onboot", newest).value == "" else None
    lack = (Evidence(file.path, 0, file.node, "The configuration has no onboot option", derived=True),) if file else ()
    option = setup.option(guest, "onboot", boot)
    return option.evidence if option.evidence and option.value != "1" else lack


def was_passed_over_at_boot(view: TimelineIndex, guest: str, node: str, at: Instant) -> bool:
    """Return whether a boot started other guests, and finished that task without an attempt at this one."""
    task = _start_of_all(view, node, at)
    if task is None or not _autostarts(view, node).between(task.start.us, task.end.us):
        return False
    return _was_included(view, guest, task) is False


def autostart_awaits_quorum(view: TimelineIndex, node: str) -> bool:
    """Return whether the start of the guests has been waiting for quorum since the last boot of a node."""
    waits = view.events_of(node, "guests_waiting_for_quorum", "guests_got_quorum", "boot_started")
    return bool(waits) and waits[-1].kind == "guests_waiting_for_quorum"


def last_autostart(view: TimelineIndex, node: str, until_us: int) -> GuestRequest | None:
    """Return the newest task with which the boot that was current at a time had started a guest."""
    last = _autostarts(view, node).last_until(until_us)
    return None if last is None or view.starts_of_boots(node).any_between(last.at.us, until_us) else last


@remembered
def autostarts_after(view: TimelineIndex, node: str, at: Instant) -> Mapping[str, GuestRequest]:
    """Return by guest the starts of the first boot after a time that got as far as starting guests."""
    first = _autostarts(view, node).first_from(at.us)
    if first is None:
        return {}
    next_boot = view.starts_of_boots(node).after(first.at.us)
    tasks = _autostarts(view, node).between(first.at.us, next_boot.us if next_boot else FOREVER_US)
    return {task.guest: task for task in tasks}


def has_logged_autostart(view: TimelineIndex, boot: Boot | None) -> bool:
    """Return whether the log of a boot has the beginning of the task that starts all guests."""
    return boot is not None and _autostart_of(view, boot) is not None


def _autostart_of(view: TimelineIndex, boot: Boot) -> Instant | None:
    end = boot.end or view.last_sign(boot.node)
    if boot.start is None or end is None:
        return None
    tasks = view.events_between(boot.node, boot.start.us, end.us, "pve_guests_stop")
    return next((at for at, event in tasks if event.fields.get("type") == "startall"), None)


@remembered
def _autostarts(view: TimelineIndex, node: str) -> TimeSequence[GuestRequest]:
    own = (task for task in guest_requests(view) if task.node == node)
    starts = (task for task in own if task.is_start_at_boot or _is_listed_autostart(view, task))
    return TimeSequence(starts, lambda task: task.at)


def _is_listed_autostart(view: TimelineIndex, task: GuestRequest) -> bool:
    """Return whether a start that only the task list has is part of the first `startall` of its boot."""
    bulk = task.parent
    if bulk is None or bulk.type != "startall" or bulk.program or not bulk.may_be_of_tool:
        return False
    first = _start_of_all(view, task.node, bulk.at)
    return task.type in STARTING_TASKS and first is not None and bulk.was_running_at(first.start)


def _start_of_all(view: TimelineIndex, node: str, at: Instant) -> FinishedTask | None:
    """Return the task that started the guests in the boot that includes a time."""
    boot = view.boot_at(node, at)
    if boot is None or boot.start is None:
        return None
    task = _starts_of_all(view, node).first_from(boot.start.us)
    return task if task and view.boot_at(node, task.start) is boot else None


@remembered
def _starts_of_all(view: TimelineIndex, node: str) -> TimeSequence[FinishedTask]:
    """Return the bulk starts without those of users, which skip the guests that are running or were not selected."""
    bulk_starts = (task for task in all_operations(view) if task.type == "startall" and task.node == node)
    requested = SortedTimes.build(task.end for task in bulk_starts if task.channel is Channel.API and task.end)
    tasks = (task for task in finished_tasks(view, "startall").get("", ()) if task.node == node)
    of_boots = (task for task in tasks if not requested.any_between(task.end.us - SECOND, task.end.us + SECOND))
    return TimeSequence(of_boots, lambda task: task.start)


def _was_included(view: TimelineIndex, guest: str, task: FinishedTask) -> bool | None:
    """Return whether the task tried to start a guest, or None if it may have skipped the guest for another reason."""
    requests = requests_between(view, guest, task.start.us - SECOND, task.end.us + SECOND)
    channels = {request.channel for request in requests if request.type in STARTING_TASKS and request.node == task.node}
    if channels:
        # The task skips a guest that a user has just started.
        return None if channels <= {Channel.API, Channel.TOOL} else True
    configured = setup_of(view).guest(guest, task.start).value
    if configured is None or configured.lock or not view.covered(task.node, task.start, task.end):
        return None
    return False if moves_of(view, guest).node_at(task.start, task.node) == task.node else None


def find_unstarted(view: TimelineIndex, changes: Sequence[GuestChange], homes: Mapping[str, str]) -> Iterator[Interval]:
    """Yield `guest:<sid>` not_started, from a boot of the guest's node until its first start, if there is one.

    `homes` maps the guests to their configured nodes. A guest that shows any sign of life without a start is left out.
    """
    first_changes = {change.guest: change for change in reversed(changes) if change.to != "backup"}
    seen_elsewhere = {change.guest for change in changes if change.node != homes.get(change.guest)}
    running = guests_listed_as_running(view)
    for guest, node in homes.items():
        since = _fully_logged_since(view, node)
        if since is None or since.start is None or guest in seen_elsewhere:
            continue
        until = start.at if (start := next_start(view, guest, since.start)) else None
        first = first_changes.get(guest)
        if first is not None and (first.what is not GuestChangeKind.STARTED or until is None):
            continue
        if until is not None or guest not in running:
            yield Interval(f"guest:{guest}", "not_started", since.start, until, {"node": node}, since.evidence[:1])


def _is_collected_whole(view: TimelineIndex, node: str, start: Instant, end: Instant) -> bool:
    """Return whether `collect` saved a boot from the kernel's first line to its completion, which is no excerpt."""
    marks = (view.times_of(node, kind) for kind in ("boot_started", "boot_finished"))
    has_both_marks = all(times.any_between(start.us, end.us) for times in marks)
    return has_both_marks and bool(view.snapshots_of(node, "collect_manifest"))


@remembered
def _fully_logged_since(view: TimelineIndex, node: str) -> Boot | None:
    """Return the first boot from which on the node's log would show every start of a guest."""
    first = None
    for boot in reversed(view.boots_of(node)):
        end = boot.end or view.last_sign(node)
        if boot.start is None or end is None:
            break
        # Guests start with the task `startall` at the earliest, and a log without it may be an excerpt.
        started = _autostart_of(view, boot)
        if started is None and _is_collected_whole(view, node, boot.start, end):
            started = boot.start.plus(1)  # The coverage of a log begins just after the kernel's banner.
        if started is not None and view.covered(node, started, end):
            first = boot
        elif boot.has_ended:
            break
    return first
