"""Reads each requested stop of a daemon from systemd's lines: whether the daemon obeyed, and when it was started again."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import boot_end_after, remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.setup.service_table import PMXCFS, SERVICES, any_unit_named_by, unit_named_by, unit_of
from pveforensics.timebase import FOREVER_US, Instant

DAEMONS = (PMXCFS, "pvedaemon", "pveproxy", "pvestatd", "pvescheduler", "qmeventd", "pve-ha-crm", "pve-ha-lrm")
"""The runs of corosync are read from its own messages instead."""

STARTING = "service.starting"
STARTED = "service.started"
OWN_STARTS = ("service.daemon_start", "ha_daemon_started")
RESULTS_OF_STARTS = (STARTED, "service.start_failed", "service.dependency_failed")
KILLS = ("service.daemon_error", "service.timeout", "service_failed")
_JOB_KINDS = ("service.stopped", STARTING, *RESULTS_OF_STARTS)

LONGEST_RESTART_S = 30
"""systemd begins the start of a restart at once. This also allows for a script that stops and starts a unit."""
_START_TIMEOUT_S = 90
"""systemd allows a unit this long to start."""

DatedEvent = tuple[Instant, Event]


class DaemonStop(Struct, frozen=True):
    """One stop that systemd completed."""

    unit: str
    requested: Instant
    stopped: Instant
    line: Event
    start: DatedEvent | None
    """The last line of the next start in the same boot, which is normally its result."""
    is_restart: bool
    """Whether that start followed without a pause, however long the stop and the start took."""
    kill: Event | None
    was_ignored: bool
    """Whether a complete log has no line of the daemon between the request and its kill."""

    @property
    def is_successful_restart(self) -> bool:
        """Whether the daemon was running again right afterward."""
        return self.is_restart and self.start is not None and self.start[1].kind == STARTED


@remembered
def daemon_stops(view: TimelineIndex, node: str) -> Sequence[DaemonStop]:
    """Return the stops on a node, including those of its shutdowns."""
    by_unit = all_lines_of_daemons(view, node)
    return [stop for unit in DAEMONS for stop in _stops_of_unit(view, unit, by_unit[unit])]


@remembered
def all_lines_of_daemons(view: TimelineIndex, node: str) -> Mapping[str, Sequence[DatedEvent]]:
    """Return the lines on the stops and starts of each unit."""
    return lines_of_daemons(view, node, 0, FOREVER_US)


def lines_of_daemons(view: TimelineIndex, node: str, first_us: int, last_us: int) -> Mapping[str, Sequence[DatedEvent]]:
    """Return the lines on the stops and starts of each unit in a period."""
    lines = view.events_between(node, first_us, last_us, *_JOB_KINDS, *OWN_STARTS)
    return group_by_key((_unit_of_line(event), (at, event)) for at, event in lines)


def _unit_of_line(event: Event) -> str:
    return any_unit_named_by(event) or unit_of(event.program)


def find_next_start(lines: Sequence[DatedEvent]) -> DatedEvent | None:
    """Return the result of the first start among the lines of one unit, or else the last sign of that start."""
    signs = [(at, event) for at, event in lines if event.kind != "service.stopped"]
    results = ((at, event) for at, event in signs if event.kind in RESULTS_OF_STARTS)
    return next(results, signs[-1] if signs else None)


def killed_daemon(event: Event) -> str:
    """Return the unit that its own stop command or systemd killed because it did not exit, or an empty string."""
    fields = event.fields
    if event.kind == "service.timeout":
        return unit_named_by(event) if fields.get("state", "").endswith("sigterm") else ""
    if event.kind == "service_failed":
        return PMXCFS if event.signature.endswith("pmxcfs.unit_killed") and not fields.get("code") else ""
    return event.program if fields.get("signal") or fields.get("reason2") else ""


@remembered
def own_lines(view: TimelineIndex, node: str, unit: str) -> TimeSequence[Event]:
    """Return what the processes of a daemon logged."""
    return TimeSequence(view.events_of_program(node, SERVICES[unit].process or unit), lambda event: event.at)


def _stops_of_unit(view: TimelineIndex, unit: str, lines: Sequence[DatedEvent]) -> Iterator[DaemonStop]:
    requests = [position for position, (_, event) in enumerate(lines) if event.fields.get("what") == "Stopping"]
    for position, next_position in pairwise((*requests, len(lines))):
        (requested, request), *later = lines[position:next_position]
        boot_end = boot_end_after(view, request.node, requested)
        of_boot = [(at, event) for at, event in later if boot_end is None or at <= boot_end]
        if not of_boot or of_boot[0][1].fields.get("what") != "Stopped":
            continue
        # Only a running unit can be stopped again, so the log lacks a start.
        is_stopped_again = next_position < len(lines) and (boot_end is None or lines[next_position][0] <= boot_end)
        if len(of_boot) > 1 or not is_stopped_again:
            yield _read_stop(view, unit, requested, of_boot)


def _read_stop(view: TimelineIndex, unit: str, requested: Instant, lines: Sequence[DatedEvent]) -> DaemonStop:
    (stopped, line), *later = lines
    candidates = view.events_between(line.node, requested.us, stopped.us, *KILLS)
    kill = next((event for _, event in candidates if killed_daemon(event) == unit), None)
    return DaemonStop(
        unit,
        requested,
        stopped,
        line,
        start=find_next_start(later),
        is_restart=bool(later) and _follows_at_once(view, stopped, *later[0]),
        kill=kill,
        was_ignored=kill is not None and _was_silent(view, unit, requested, kill),
    )


def _was_silent(view: TimelineIndex, unit: str, requested: Instant, kill: Event) -> bool:
    """Return whether a daemon logged nothing until its kill. One that is merely slow reports that it is closing."""
    if kill.at is None or kill.fields.get("reason2") or not view.covered(kill.node, requested, kill.at):
        return False
    # systemd sends the signal before it logs the request.
    lines = own_lines(view, kill.node, unit).between(requested.plus(-1).us, kill.at.us)
    return all(line is kill for line in lines)


def _follows_at_once(view: TimelineIndex, stopped: Instant, at: Instant, first_sign: Event) -> bool:
    """Return whether a start is the second half of a restart. It can have to wait for other units of that restart."""
    longest_s = LONGEST_RESTART_S if first_sign.kind == STARTING else _START_TIMEOUT_S
    between = view.events_between(first_sign.node, stopped.us, at.us, *_JOB_KINDS)
    of_daemons = [(moment, event) for moment, event in between if unit_named_by(event) in DAEMONS]
    # Until a line that ends the job of another unit, systemd was busy with that job.
    busy_s = sum(
        min(moment.seconds_since(previous), _START_TIMEOUT_S)
        for (previous, _), (moment, event) in pairwise(of_daemons)
        if event is not first_sign and _ends_job(event)
    )
    return at.seconds_since(stopped) - busy_s <= longest_s


def _ends_job(event: Event) -> bool:
    return event.kind in RESULTS_OF_STARTS or event.fields.get("what") == "Stopped"
