"""Finds the VMs whose QEMU process did not respond to QMP commands."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from itertools import pairwise

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import Episode, NodeEpisodes
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.signs_of_use import guest_in_backup
from pveforensics.index.by_node import for_every_node
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

WINDOW_US = 15 * MINUTE
"""Timeouts of one guest that are at most this far apart belong to one episode."""

CONTINUATION_US = 30 * MINUTE
"""Once timeouts have been frequent, a single one within this time continues the episode."""

QUIET_US = 5 * MINUTE
"""pvestatd queries every VM in each round, so the messages have stopped once there is none for this long."""

LEAST_TIMEOUTS = 4
"""Fewer timeouts on one node within the window are normal while a VM starts or stops."""

_FORCING_TASKS = ("qmstop", "qmreset")
_SLOW_POWER_TASKS = ("qmstart", "qmshutdown", "qmreboot")
_ENDING_TASKS = (*_FORCING_TASKS, "qmshutdown", "qmreboot")
_QEMU_THREADS = ("kvm", "CPU ", "iou-wrk")
_KERNEL_REPORTS = ("hung_task", "soft_lockup", "kernel_trace_process")
_MOST_LINES = 10_000
_ROUND_US = MINUTE
_TIMEOUT = LazyPattern(r"got timeout|socket - timeout")

_Timeout = tuple[Instant, Event]


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield a `guest:<sid>@<n>` unresponsive interval for each period in which QMP commands to a VM timed out.

    A period counts only if the node logged enough timeouts during it, for any of its VMs, or if a failed task, a
    blocked QEMU process or the kill or reset of the VM confirms fewer. `ended_by` is then `stop` or `reset`.
    `sporadic` is `yes` if the timeouts paused in between. `backing_up` names the guest if it was being backed up at its
    first timeout.
    """
    events = view.dated_events(node, "guest.qmp_timeout", "guest.qmp_error")
    timeouts = [(at, event) for at, event in events if is_qmp_timeout(event)]
    commands = _without_copies(timeouts)
    node_times = sorted(us for _, event in commands for us in _line_times(event))
    least = _least_timeouts(view, node)

    def is_grave(episode: Episode) -> bool:
        if "ended_by" in episode.fields or _is_repeated(episode, node_times, least):
            return True
        return _is_confirmed_by_task(episode, commands) or _is_repeated_during_stall(view, node, episode)

    for vmid, own in group_by_key((event.fields["vmid"], (at, event)) for at, event in timeouts).items():
        guest = f"vm:{vmid}"
        episodes = NodeEpisodes(view, node, WINDOW_US, is_polled=True, is_grave=is_grave)
        last_pause_us = 0
        starts = _starts_of_vm(view, node, vmid)
        for at, event in own:
            _end_by_force(episodes, commands, at.us)
            _end_with_process(episodes, starts, at)
            episodes.close_if_over((f"guest:{guest}@{node}", "unresponsive"), at)
            previous_timeout_at = next((episode.last for episode in episodes.going_on.values()), None)
            episode = episodes.add(at, event, f"guest:{guest}@{node}", "unresponsive", {"guest": guest})
            _extend_if_repeated(episode, node_times)
            fields = episode.fields
            if previous_timeout_at is None:
                fields["backing_up"] = guest if guest_in_backup(view, node, at) == guest else ""
            times = [(previous_timeout_at or at).us, *_line_times(event)]
            if any(later - earlier > QUIET_US for earlier, later in pairwise(times)):
                fields["sporadic"] = "yes"
            last_pause_us = times[-1] - times[-2]
        _end_by_force(episodes, commands, FOREVER_US)
        for episode in episodes.going_on.values():
            # A silence that is no longer than the pause before it does not show that the timeouts have stopped.
            episode.quiet_us = max(QUIET_US, last_pause_us + _ROUND_US)
        yield from episodes.close()


def _without_copies(timeouts: Sequence[_Timeout]) -> list[_Timeout]:
    """Return one timeout for each command. A worker logs its error twice, and its task log repeats it."""
    logged = {_error_of(event) for _, event in timeouts if event.program}
    last_lines_us: dict[tuple[str, ...], int] = {}
    commands = []
    for at, event in timeouts:
        error = _error_of(event)
        key = (pid_of_line(event.text), *error)
        is_repetition = key in last_lines_us and at.us - last_lines_us[key] <= SECOND
        is_of_task_log = not event.program and error in logged
        last_lines_us[key] = at.us
        if not is_repetition and not is_of_task_log:
            commands.append((at, event))
    return commands


def _error_of(timeout: Event) -> tuple[str, ...]:
    return tuple(timeout.fields.get(name, "") for name in ("vmid", "cmd", "retries"))


def _is_confirmed_by_task(episode: Episode, commands: Sequence[_Timeout]) -> bool:
    """Return whether a VM ignored several commands, one of which failed a task. One timeout fewer is then enough."""
    own = [event for _, event in _commands_of(episode, commands)]
    # Only the error of a task has copies.
    has_task_failed = episode.count > sum(event.count for event in own)
    return has_task_failed and len(own) >= LEAST_TIMEOUTS - 1


def _commands_of(episode: Episode, commands: Sequence[_Timeout]) -> list[_Timeout]:
    if episode.start is None or episode.last is None:
        return []
    first = bisect_left(commands, episode.start.us, key=lambda command: command[0].us)
    last = bisect_right(commands, episode.last.us, key=lambda command: command[0].us)
    return [
        (at, event) for at, event in commands[first:last] if f"vm:{event.fields['vmid']}" == episode.fields["guest"]
    ]


def _end_by_force(episodes: NodeEpisodes, commands: Sequence[_Timeout], next_timeout_us: int) -> None:
    """End the open episode of a VM with the kill or reset that followed its last timeout, and so shows that it hung."""
    for key, episode in list(episodes.going_on.items()):
        task = _find_forced_end(episodes.view, episode, next_timeout_us)
        if task is None or task.end is None:
            continue
        is_reset = task.type == "qmreset"
        if is_reset and episode.quiet_us == CONTINUATION_US:
            continue  # Frequent timeouts date the end themselves. A reset works only once QEMU responds again.
        unexplained = _outside_power_changes(episodes.view, task, _commands_of(episode, commands))
        if sum(event.count for _, event in unexplained) > 1 and unexplained[0][0] < task.at:
            episode.fields["ended_by"] = "reset" if is_reset else "stop"
            episode.start = episode.start and episode.start.meant_as(Meaning.DETECTED)
            episode.cite_end(task.result_lines)
            episodes.end(key, task.end, ClosedBy.BACK if is_reset else ClosedBy.STOPPED)


def _find_forced_end(view: TimelineIndex, episode: Episode, next_timeout_us: int) -> GuestRequest | None:
    """Return the stop or reset that was completed soon after the last timeout. A shutdown counts if it had to kill."""
    if episode.last is None:
        return None
    last_us = episode.last.us
    tasks = requests_between(
        view, episode.fields["guest"], last_us - QUIET_US, min(last_us + QUIET_US, next_timeout_us)
    )
    for task in tasks:
        if task.type not in _ENDING_TASKS or not task.has_succeeded or task.end is None or task.end.us < last_us:
            continue
        refusals = view.events_between(task.node, task.at.us, task.end.us, "guest.stop_failed")
        is_forced = task.type in _FORCING_TASKS or any(pid_of_line(line.text) == task.worker for _, line in refusals)
        return task if is_forced and task.end.us <= next_timeout_us else None
    return None


def _outside_power_changes(view: TimelineIndex, end: GuestRequest, timeouts: Sequence[_Timeout]) -> list[_Timeout]:
    """Return the timeouts without those of a VM that was starting or shutting down, which are normal."""
    tasks = requests_between(view, end.guest, timeouts[0][0].us - WINDOW_US, end.at.us) if timeouts else ()
    changes = [task for task in tasks if task.type in _SLOW_POWER_TASKS]
    return [(at, event) for at, event in timeouts if not any(task.was_running_at(at) for task in changes)]


def _starts_of_vm(view: TimelineIndex, node: str, vmid: str) -> SortedTimes:
    return SortedTimes.build(at for at, _ in view.events_with(node, "vmid", vmid, "task.vm_started"))


def _end_with_process(episodes: NodeEpisodes, starts: SortedTimes, timeout: Instant) -> None:
    """End the open episode of a VM if its next timeout is that of a new QEMU process."""
    for key, episode in list(episodes.going_on.items()):
        if episode.last and starts.any_between(episode.last.us + 1, timeout.us):
            episodes.end(key, episode.last, ClosedBy.QUIET)


def _extend_if_repeated(episode: Episode, node_times: Sequence[int]) -> None:
    """Let an episode continue across longer pauses once its timeouts have been frequent."""
    if episode.quiet_us != CONTINUATION_US and _is_repeated(episode, node_times, LEAST_TIMEOUTS):
        episode.quiet_us = CONTINUATION_US


def _is_repeated_during_stall(view: TimelineIndex, node: str, episode: Episode) -> bool:
    """Return whether a VM timed out more than once while the kernel reported a blocked or faulting QEMU thread."""
    if episode.start is None or episode.last is None or episode.count < 2:
        return False
    blocked = view.events_between(node, episode.start.us - QUIET_US, episode.last.us + QUIET_US, *_KERNEL_REPORTS)
    return any(event.fields.get("comm", "").startswith(_QEMU_THREADS) for _, event in blocked)


def _least_timeouts(view: TimelineIndex, node: str) -> int:
    """Return how many timeouts it takes to report a guest.

    One fewer is enough in an excerpt shorter than a minute that shows no task, such as a start, to explain them.
    """
    edges = [edge.us for span in view.coverage_of(node) for edge in (span.start, span.end)]
    is_brief = bool(edges) and max(edges) - min(edges) < _ROUND_US
    has_task = bool(view.events_of(node, "task.start", "task.end"))
    return LEAST_TIMEOUTS - 1 if is_brief and not has_task else LEAST_TIMEOUTS


def find_timed_out(view: TimelineIndex, node: str, first: Instant, last: Instant | None) -> set[str]:
    """Return the IDs of the VMs whose QEMU process left a command unanswered in a period, which may be open."""
    errors = view.events_between(
        node, first.us, last.us if last else FOREVER_US, "guest.qmp_timeout", "guest.qmp_error"
    )
    return {event.fields["vmid"] for _, event in errors if is_qmp_timeout(event)}


def timeouts_of_vm(view: TimelineIndex, node: str, vmid: str) -> list[_Timeout]:
    """Return the commands that the QEMU process of a VM left unanswered, even if they are too few for an outage."""
    errors = view.events_with(node, "vmid", vmid, "guest.qmp_timeout", "guest.qmp_error")
    return [(at, event) for at, event in errors if is_qmp_timeout(event)]


def is_qmp_timeout(event: Event) -> bool:
    """Return whether QEMU itself did not respond. A silent guest agent or an error reply does not show that."""
    is_for_agent = event.fields.get("sock") == "qga" or event.fields.get("cmd", "").startswith("guest-")
    has_timed_out = event.kind == "guest.qmp_timeout" or bool(_TIMEOUT.search(event.fields.get("reason", "")))
    return has_timed_out and not is_for_agent


def _line_times(event: Event) -> list[int]:
    """Return the time of each line that an event stands for, in microseconds.

    An event for a repeated message keeps only its count and its first and last time, so the lines are spread evenly
    between the two, up to `_MOST_LINES` of them.
    """
    if event.at is None:
        return []
    length, lines = (event.last or event.at).us - event.at.us, min(event.count, _MOST_LINES)
    return [event.at.us + length * index // max(1, lines - 1) for index in range(lines)]


def _is_repeated(episode: Episode, node_times: Sequence[int], least: int) -> bool:
    """Return whether the node logged enough timeouts, of any of its guests, during the episode."""
    if episode.start is None or episode.last is None:
        return False
    first = bisect_left(node_times, episode.start.us - _ROUND_US)
    times = node_times[first : bisect_right(node_times, episode.last.us + _ROUND_US)]
    # Each pair is the first and the last of `least` consecutive timeouts.
    return any(last - start <= WINDOW_US for start, last in zip(times, times[least - 1 :], strict=False))
