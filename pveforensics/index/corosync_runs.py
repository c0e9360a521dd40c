"""Determines when each corosync process on a node started, and when and how it ended."""

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Event, Evidence
from pveforensics.timebase import MINUTE, SECOND, Instant

STOPPING = frozenset({"corosync_shutdown", "corosync_stopping", "corosync_stopped"})
"""The messages of a clean shutdown (corosync:exec/main.c, exec/service.c)."""

STARTING = frozenset(
    {
        "corosync_started",
        "corosync_features",
        "corosync_transport_initialized",
        "corosync_quorum_provider",
        "corosync_service_loaded",
        "corosync_watchdog_disabled",
    }
)
"""The messages that corosync logs only at startup. An excerpt may lack the first of them."""

DYING = frozenset({"corosync_fatal_exit", "corosync_killed_by_peer", "corosync_config_version_mismatch"})
"""The messages of an exit after an error. Corosync may still log that it unloads its service engines."""

ANNOUNCED = "corosync_node_shutdown_announced"
DISCONNECTED = "pmxcfs_corosync_disconnected"
UNREACHABLE = "pmxcfs_corosync_unreachable"

UNIT_STARTED = "service.started"
_START_FAILED = "service.start_failed"
_UNIT_DESCRIPTION = "Corosync Cluster Engine"

_LATE_LINES_US = 90 * SECOND  # For this long after a stop, a line still belongs to the run that has stopped.

_PROCESS = re.compile(r"corosync\[\d+\]")


class CorosyncRun(Struct, frozen=True):
    """The lifetime of one corosync process.

    `start` is None if corosync was already running when it was first `seen`. `end` is None if it is still running.

    `ended` is `clean` (it logged a shutdown), `crash`, `boot_end` (the node went down), `unknown` or empty (still
    running). If a new start follows without a logged end, it is `unknown` and `end` is the time of the last line.
    """

    node: str
    start: Instant | None
    end: Instant | None = None
    ended: str = ""
    version: str = ""
    evidence: tuple[Evidence, ...] = ()
    start_seq: int = 0
    end_seq: int = 0
    seen: Instant | None = None


class _Step(NamedTuple):
    """An event that concerns corosync, or the end of a boot if `event` is None.

    `rank` orders steps with the same timestamp. Events have rank 0.
    """

    at: Instant
    rank: int
    event: Event | None


class _RunReader(Struct):
    """Collects the runs of corosync while a node's events are read in order.

    `last` is the time of corosync's latest line, and `stopped` is when a run last ended in this boot. If the log has
    truncated lines (`is_cut`), missing text is no evidence of a crash.
    """

    node: str
    is_cut: bool = False
    done: list[CorosyncRun] = field(default_factory=list)
    open: CorosyncRun | None = None
    last: Instant | None = None
    stopped: Instant | None = None
    process: str = ""

    def begin(self, at: Instant | None, event: Event) -> None:
        """Open a run that started at `at`, or at an unknown time if that is None."""
        self.open = CorosyncRun(
            self.node,
            at,
            version=event.fields.get("version", ""),
            evidence=event.evidence[:1],
            start_seq=event.seq,
            seen=event.at,
        )
        self.stopped = None
        self.process = _process_of(event)

    def assume_running(self, event: Event) -> None:
        """Open a run with an unknown start if this event is the first evidence of corosync in the boot."""
        if self.open is None and self.stopped is None:
            self.begin(None, event)

    def fail_restart(self, at: Instant, event: Event) -> None:
        """Add a run that failed at once, if corosync did not return from a clean stop. It may exit before it logs."""
        if self.open is None and self.done and self.done[-1].ended == "clean":
            self.begin(at, event)
            self.finish(at, "crash", event)

    def finish(self, at: Instant, ended: str, event: Event | None = None) -> None:
        """Close the open run, if there is one, and record when corosync stopped."""
        if self.open is not None:
            evidence = self.open.evidence + (event.evidence[:1] if event else ())
            self.done.append(
                replace(self.open, end=at, ended=ended, evidence=evidence, end_seq=event.seq if event else 0)
            )
        self.open, self.stopped = None, at


def is_corosync(event: Event) -> bool:
    """Return whether corosync itself wrote the line.

    A line without a program name is judged by its kind. The failure of the unit is reported by systemd, not corosync.
    """
    return event.program.lower() == "corosync" or (
        not event.program
        and event.kind.startswith(("corosync_", "totem_", "knet_"))
        and event.kind != "corosync_unit_failed"
    )


@remembered
def corosync_of(view: TimelineIndex, node: str) -> tuple[Event, ...]:
    """Return the events that a node's corosync logged, in order."""
    # Ignore additional processes that exited because corosync was already running.
    duplicate_processes = {_process_of(event) for event in view.events_of(node, "corosync_already_running")} - {""}
    return tuple(
        e
        for e in view.events_of_program(node, "corosync", "")
        if is_corosync(e) and _process_of(e) not in duplicate_processes
    )


def _process_of(event: Event) -> str:
    """Return the process that wrote the line, such as `corosync[48811]`. It is empty if the log has no PIDs."""
    found = _PROCESS.search(event.text)
    return found[0] if found else ""


def is_unit_failure(event: Event) -> bool:
    """Return whether the event is systemd's report that corosync.service failed."""
    if event.kind != "service_failed":
        return False
    unit = event.fields.get("unit") or event.signature
    # Units such as corosync-qdevice are separate services.
    return (unit.startswith("corosync") and not unit.startswith("corosync-")) or any(
        "corosync.service" in e.text for e in event.evidence
    )


@remembered
def corosync_runs(view: TimelineIndex, node: str) -> tuple[CorosyncRun, ...]:
    """Return the runs of corosync on a node in chronological order.

    They are derived from corosync's own lines, failures of its systemd unit, messages of pmxcfs and the boots.

    A run is the lifetime of one corosync process. A step without an event marks the end of a boot, which also ends the
    run. The last run has no end if corosync was still running when the logs end.
    """
    own_lines = [(event.at, event) for event in corosync_of(view, node) if event.at is not None]
    stops = _times_of_clean_stops(own_lines)
    reader = _RunReader(node, view.is_cut(node))
    for at, _, event in _steps_in_order(view, node, own_lines):
        if event is None:
            reader.finish(at, "boot_end")
            # A stop in the old boot says nothing about the lines of the next one.
            reader.stopped = None
        elif is_unit_failure(event):
            reader.assume_running(event)
            reader.finish(at, "crash", event)
        elif event.kind == _START_FAILED:
            reader.fail_restart(at, event)
        elif event.kind == UNIT_STARTED:
            if reader.open is None:
                reader.begin(at, event)
        elif event.kind == DISCONNECTED:
            # pmxcfs also loses its connection when corosync stops cleanly, so a stop logged nearby rules out a crash.
            is_clean_stop = stops.any_between(at.us - 15 * SECOND, at.us + 5 * SECOND)
            if not is_clean_stop and _had_exited(view, node, own_lines, at):
                _read_lost_connection(view, reader, at, event)
        else:
            _read_own_line(view, reader, at, event)
            reader.last = at
    if reader.open is None:
        return tuple(reader.done)
    return (*reader.done, reader.open)


def _times_of_clean_stops(own_lines: Sequence[tuple[Instant, Event]]) -> SortedTimes:
    """Return when corosync logged or announced a clean shutdown."""
    return SortedTimes.build(at for at, event in own_lines if event.kind in STOPPING or event.kind == ANNOUNCED)


def _steps_in_order(view: TimelineIndex, node: str, own_lines: Sequence[tuple[Instant, Event]]) -> list[_Step]:
    """Return everything that can start or end a run of corosync, sorted by time."""
    steps = [_Step(at, 0, event) for at, event in own_lines]
    for at, event in view.dated_events(node, DISCONNECTED, "service_failed"):
        if event.kind == DISCONNECTED or is_unit_failure(event):
            steps.append(_Step(at, 0, event))
    # If only systemd's lines are available, the start of the unit is the only evidence that corosync is back.
    kinds = (_START_FAILED,) if own_lines else (_START_FAILED, UNIT_STARTED)
    for at, event in view.dated_events(node, *kinds):
        if _UNIT_DESCRIPTION in event.fields.get("desc", ""):
            steps.append(_Step(at, 0, event))
    steps.extend(_boot_ends(view, node))
    return sorted(steps, key=lambda step: (step.at.us, step.rank, step.event.seq if step.event is not None else 0))


def _boot_ends(view: TimelineIndex, node: str) -> Iterator[_Step]:
    """Yield a step for each time that the node went down, because that also ends the corosync process.

    If the end of a boot is unknown, the start of the next boot is used. The rank orders steps with the same timestamp:
    log events (rank 0) come before the end of a boot, and after the start of the next one.
    """
    for boot in view.boots_of(node):
        if boot.end is not None and boot.has_ended:
            yield _Step(boot.end, rank=1, event=None)
        elif boot.end is None and boot.next_start is not None:
            yield _Step(boot.next_start, rank=-1, event=None)


def _had_exited(view: TimelineIndex, node: str, own_lines: Sequence[tuple[Instant, Event]], at: Instant) -> bool:
    """Return whether corosync was no longer running when pmxcfs lost its connection at `at`.

    This is the case if corosync's next line is a startup message. Without a next line, pmxcfs must report corosync as
    unreachable within a minute.
    """
    following = bisect_right(own_lines, at.us, key=lambda line: line[0].us)
    if following == len(own_lines):
        return view.times_of(node, UNREACHABLE).any_between(at.us, at.us + MINUTE)
    _, next_event = own_lines[following]
    return next_event.kind in STARTING


def _read_lost_connection(view: TimelineIndex, reader: _RunReader, at: Instant, event: Event) -> None:
    """End the run of a corosync that exited without a message, which only pmxcfs noticed."""
    # A healthy corosync logs nothing for weeks, so the lost connection may be its first trace. Only a complete log
    # would have shown the last lines of a clean stop, which follow the lost connection.
    is_shutting_down = view.ends_of_boots(reader.node, BootManner.CLEAN).any_between(at.us, at.us + 2 * MINUTE)
    if view.covered(reader.node, at, at.plus(1)) and not is_shutting_down:
        reader.assume_running(event)
    if reader.open is not None:
        reader.finish(at, "unknown" if reader.is_cut else "crash", event)


def _read_own_line(view: TimelineIndex, reader: _RunReader, at: Instant, event: Event) -> None:
    """Start or end a run according to a line that corosync itself wrote."""
    is_futile_attempt = event.kind == "corosync_config_error" and reader.stopped is not None
    if is_futile_attempt or _is_exit_of_other_process(reader, event):
        return
    if event.kind in STARTING:
        _read_startup_line(reader, at, event)
    elif event.kind in DYING:
        reader.finish(at, _manner_of_exit(event, is_cut=reader.is_cut), event)
    elif event.kind in STOPPING or _announces_shutdown_of(view, event, reader.node):
        reader.assume_running(event)
        if reader.open is not None:
            reader.finish(at, "clean", event)
    elif reader.open is None and (reader.stopped is None or at.us - reader.stopped.us > _LATE_LINES_US):
        # Any other line shows that corosync is running, unless it is a late line of the run that just stopped.
        reader.begin(None, event)
    elif event.kind != "corosync_config_error":
        reader.process = _process_of(event)  # A restart can be missing from the log.


def _is_exit_of_other_process(reader: _RunReader, event: Event) -> bool:
    """Return whether a process exits that never ran the cluster, as `corosync -t` does after testing a file."""
    if event.kind not in ("corosync_stopped", "corosync_fatal_exit") or reader.open is None or not reader.process:
        return False
    return _process_of(event) not in ("", reader.process)


def _announces_shutdown_of(view: TimelineIndex, event: Event, node: str) -> bool:
    return event.kind == ANNOUNCED and view.resolve(event.fields.get("node", "")) == node


def _read_startup_line(reader: _RunReader, at: Instant, event: Event) -> None:
    """Begin a new run, unless the line belongs to the startup of the run that has just begun.

    If an earlier run is still open, it is closed at its last line, and its manner of ending is `unknown`.
    """
    run = reader.open
    # Corosync can log a warning before its first startup message.
    is_same_process = bool(reader.process) and reader.process == _process_of(event)
    if run is not None and not (run.start is None and is_same_process):
        # `corosync_started` opens a startup, so a later one means a restart. The other messages may lag behind it.
        same_startup_us = 2 * SECOND if event.kind == "corosync_started" else MINUTE
        if run.start is not None and at.us - run.start.us <= same_startup_us:
            return
        reader.finish(reader.last or at, "unknown")
    reader.begin(at, event)


def _manner_of_exit(event: Event, *, is_cut: bool) -> str:
    """Return `crash`, `clean` or `unknown` for a line with which corosync exits abruptly."""
    if event.kind != "corosync_killed_by_peer":
        return "crash"
    # `pvecm delnode` kills corosync on the removed node on purpose (pve-cluster:src/PVE/API2/ClusterConfig.pm).
    if "corosync-cfgtool" in event.fields.get("reason", ""):
        return "clean"
    return "unknown" if is_cut else "crash"
