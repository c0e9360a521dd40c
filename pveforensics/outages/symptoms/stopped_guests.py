"""Compares the intended with the collected state, and finds the guests that should run and do not."""

from collections.abc import Iterator, Sequence
from enum import StrEnum

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.history.guests.bridges import logged_bridges
from pveforensics.history.guests.container_restarts import restarts_of
from pveforensics.history.guests.guest_changes import STOPS, GuestChangeKind, changes_by_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.guest_witnesses import last_running_report
from pveforensics.history.guests.paused_guests import ERROR_STATUSES, RunStatus, paused_guests
from pveforensics.history.guests.records import GuestRecord, guest_records
from pveforensics.history.guests.starts import STALLED_AUTOSTART_US, last_autostart
from pveforensics.history.guests.startup_delays import find_startup_delay
from pveforensics.history.nodes.last_period import CURRENT_US
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, History, Interval
from pveforensics.rulepack.errors import look_up_error
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dated import setup_of
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.task_types import MOVING_TASKS, STARTING_TASKS
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, WEEK, Instant, Meaning

_SETTLING_TASKS = frozenset({*STARTING_TASKS, "qmdestroy", "vzdestroy"})
_LISTING_HOLDS_US = 5 * MINUTE
_EARLY_REFUSALS = ("guest-locked", "lock-file", "no-quorum")
"""A start fails with these errors before it checks whether the guest is already running."""


class SymptomKind(StrEnum):
    """The ways in which a guest that should run does not."""

    START_FAILED = "start_failed"
    NOT_STARTED = "not_started"
    """The last boot of its node should have started it, and made no attempt."""
    STOPPED = "stopped"
    """It is set up to run all the time, and no log shows why it is stopped."""
    WENT_DOWN = "went_down"
    """Another failure took it down, and no start has been attempted since."""
    PAUSED = "paused"


class StillDown(StrEnum):
    """Whether the bundle shows that a guest is down at its end."""

    SHOWN = "yes"
    LIKELY = "likely"
    NOT_SHOWN = "no"


class GuestSymptom(Struct, frozen=True):
    """A guest that should run and does not."""

    guest: str
    node: str
    kind: SymptomKind
    since: Instant | None = None
    evidence: tuple[Evidence, ...] = ()
    """The command output that shows its present state."""
    failed_starts: Sequence[Interval] = ()
    """The start tasks that have failed since it last ran, in order of time."""
    status: str = ""
    """The status of a paused VM."""
    still_down: StillDown = StillDown.SHOWN
    is_trial: bool = False
    """Whether a user tried to start a guest that is neither set up to run nor known to have run."""
    has_run: bool = False
    """Whether its metrics or a task show it running on the last day, which can be before the logs begin."""
    is_undated: bool = False
    """Whether nothing shows since when it has been stopped, and nobody has tried to start it."""
    delay: tuple[str, str] = ("", "")
    """The guest for whose startup delay it is waiting, and the seconds of that delay."""


class SymptomFinder:
    """Decides for each guest whether it should run, and whether it does."""

    def __init__(self, view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> None:
        self._view = view
        self._guests = configuration.guests
        self._records = guest_records(History(view.cluster, tuple(intervals)))
        self._ha_resources = {resource.sid: resource for resource in configuration.resources or ()}
        failed_starts = sorted(filter(_is_failed_start, intervals), key=_failed_us)
        self._failed_starts = group_by_key((task.fields["guest"], task) for task in failed_starts)

    def find_all(self) -> Iterator[GuestSymptom]:
        """Yield the symptom of each guest that has one."""
        for sid in dict.fromkeys((*self._guests, *self._failed_starts, *paused_guests(self._view))):
            is_template = sid in self._guests and self._guests[sid].template
            if not is_template and (symptom := self._find_symptom(self._record_of(sid))):
                yield replace(symptom, has_run=self._has_run_within(sid, DAY))

    def should_run(self, sid: str) -> bool:
        """Return whether HA or "Start at boot" keeps a guest running. HA overrides that option."""
        if self.is_managed(sid):
            return self._ha_resources[sid].should_run
        return sid in self._guests and self._guests[sid].options.get("onboot") == "1"

    def is_managed(self, sid: str) -> bool:
        """Return whether HA starts and stops a guest."""
        return sid in self._ha_resources and self._ha_resources[sid].state != "ignored"

    def is_running(self, sid: str) -> bool:
        """Return whether a list of guests or the logs show that a guest has a process."""
        record = self._record_of(sid)
        if record.listings:
            return any(listing.fields["status"] == "running" for listing in record.listings)
        return bool(record.runs)

    def _record_of(self, sid: str) -> GuestRecord:
        return self._records.get(sid) or GuestRecord(sid)

    def _find_symptom(self, record: GuestRecord) -> GuestSymptom | None:
        if pause := paused_guests(self._view).get(record.guest):
            return self._unwanted_pause(pause)
        down = record.open_downtime
        if self.is_running(record.guest) or (down and down.fields.get("removed")):
            return None
        listing = self._current_listing(record)
        if failed := self._failed_start(record, listing):
            return failed
        if listing and (delayed := self._behind_startup_delay(record.guest, listing)):
            return delayed
        if down and down.is_unplanned:
            return GuestSymptom(record.guest, record.last_node, SymptomKind.WENT_DOWN, down.start)
        return self._without_attempt(record, listing) if listing and self.should_run(record.guest) else None

    def _behind_startup_delay(self, sid: str, listing: Interval) -> GuestSymptom | None:
        """Return the symptom of a guest whose start at boot is waiting for an excessive delay of another guest."""
        node = listing.fields["node"]
        booted = next((boot.start for boot in self._view.boots_of(node)[-1:]), None)
        if booted is None or self.is_managed(sid) or not self.should_run(sid):
            return None
        delay = find_startup_delay(self._view, node, sid, booted.us, end_of_logs_us(self._view))
        if delay is None or requests_between(self._view, sid, booted.us, FOREVER_US):
            return None
        lines = distinct_lines(*listing.evidence, *delay.evidence)
        waits_for = (delay.start.guest, str(delay.seconds))
        return GuestSymptom(sid, node, SymptomKind.NOT_STARTED, booted, lines, delay=waits_for)

    def _current_listing(self, record: GuestRecord) -> Interval | None:
        """Return the guest's row in the output that shows the end of the logs. Undated output may be older than a log."""
        end_us = end_of_logs_us(self._view)
        for listing in record.listings:
            if not end_us or (listing.start and end_us - listing.start.us <= _LISTING_HOLDS_US):
                return listing
        return None

    def _unwanted_pause(self, pause: RunStatus) -> GuestSymptom | None:
        """Return a pause unless it is routine. Backups, snapshots and migrations pause a VM while they hold its lock."""
        guest = self._guests.get(pause.guest)
        is_missed = guest is not None and not guest.lock and self.should_run(pause.guest)
        if guest is not None and pause.status == "prelaunch":  # The target of a migration has this status too.
            is_missed = is_missed and guest.options.get("freeze") == "1"
        if pause.status == "frozen" and _is_replicating(self._view, pause):
            return None
        if pause.status not in ERROR_STATUSES and not is_missed:
            return None
        node = pause.node or (guest.node if guest else pause.evidence[0].node)
        seen = pause.at.meant_as(Meaning.OUTPUT) if pause.at else None
        return GuestSymptom(pause.guest, node, SymptomKind.PAUSED, seen, pause.evidence, status=pause.status)

    def _failed_start(self, record: GuestRecord, listing: Interval | None) -> GuestSymptom | None:
        """Return the failed starts since the guest last ran, unless its user gave up more than a day ago."""
        tasks = self._failures_since_last_run(record)
        if not tasks or self._is_elsewhere(record.guest, tasks[-1].node):
            return None
        last_us = _failed_us(tasks[-1])
        if end_of_logs_us(self._view) - last_us > DAY and not self.should_run(record.guest):
            return None
        is_listed_later = listing is not None and listing.start is not None and listing.start.us >= last_us
        lines = listing.evidence if listing and is_listed_later else ()
        since = tasks[0].end or tasks[0].start
        is_trial = not self.should_run(record.guest) and not record.downtimes
        symptom = GuestSymptom(record.guest, tasks[-1].node, SymptomKind.START_FAILED, since, lines, tasks)
        still_down = StillDown.SHOWN if lines else self._judge_by_logs(record, tasks)
        return replace(symptom, still_down=still_down, is_trial=is_trial, is_undated=self._is_undated(record))

    def _judge_by_logs(self, record: GuestRecord, failed_starts: Sequence[Interval]) -> StillDown:
        """Return whether a guest that is meant to run has stayed down. A complete log shows every start."""
        first, last = failed_starts[0], failed_starts[-1]
        if first.start is None or last.start is None:
            return StillDown.NOT_SHOWN
        failed = last.end or last.start
        is_meant_to_run = self.should_run(record.guest) or record.was_in_use_at(first.start)
        if not is_meant_to_run or self._may_have_started_since(record.guest, last.node, failed):
            return StillDown.NOT_SHOWN
        error = look_up_error(last.fields["reason"])
        error_id = error.meaning.id if error else ""
        if error_id in _EARLY_REFUSALS and record.open_downtime is None:
            return StillDown.NOT_SHOWN
        # QEMU can still come up after its task has given up on it.
        may_be_slow = error_id == "timed-out" and not _has_exited_since(self._view, record.guest, last.node, last.start)
        return StillDown.LIKELY if may_be_slow else StillDown.SHOWN

    def _may_have_started_since(self, sid: str, node: str, failed: Instant) -> bool:
        """Return whether a guest has a later sign of running, or a node that can have started it lacks a log."""
        report = last_running_report(self._view, sid)
        if report is not None and report.at > failed:
            return True
        later_tasks = requests_between(self._view, sid, failed.us + 1, FOREVER_US)
        if any(task.type in STARTING_TASKS for task in later_tasks) or _has_process(self._view, sid, node, failed):
            return True
        if any(task.type in MOVING_TASKS and task.has_succeeded for task in later_tasks):
            return True  # No line names the target of a migration.
        hosts = {node}
        if self.is_managed(sid) or sid not in self._guests:
            hosts |= self._view.without_doubles(member.name for member in setup_of(self._view).members(failed))
        return not all(_is_logged_since(self._view, host, failed) for host in hosts)

    def _is_undated(self, record: GuestRecord) -> bool:
        """Return whether nothing shows when a guest last ran, and nothing but boots has tried to start it."""
        if record.downtimes or self._has_run_within(record.guest, DAY):
            return False
        tasks = requests_between(self._view, record.guest, 0, FOREVER_US)
        attempts = [task for task in tasks if task.type in STARTING_TASKS or task.type in STOPS]
        if not attempts:
            return record.guest not in self._failed_starts
        return all(task.is_start_at_boot for task in attempts)

    def _has_run_within(self, sid: str, period_us: int) -> bool:
        """Return whether metrics or a task show a guest running in a period before the end of the logs."""
        report = last_running_report(self._view, sid)
        return report is not None and end_of_logs_us(self._view) - report.at.us <= period_us

    def _stopped_since(self, sid: str, listing: Interval) -> Instant | None:
        """Return by when a guest without any line was stopped. A complete log of over a day moves that back."""
        if listing.start is None:
            return None
        spans = self._view.whole_coverage(listing.fields["node"])[-1:]
        for first, last in spans:
            is_current = listing.start.us - last.us <= _LISTING_HOLDS_US
            tasks = requests_between(self._view, sid, first.us, FOREVER_US)
            has_task = any(task.type != "vzdump" for task in tasks)  # A stopped guest is backed up too.
            if is_current and last.us - first.us > DAY and not has_task and not self._has_run_within(sid, WEEK):
                return first.meant_as(Meaning.LOG_START)
        return listing.start.meant_as(Meaning.OUTPUT)

    def _is_elsewhere(self, sid: str, node: str) -> bool:
        """Return whether a guest belongs to another node, as after a start that failed on the target of a migration."""
        home = self._guests[sid].node if sid in self._guests else node
        return home != node and UNKNOWN not in (home, node) and not self.is_managed(sid)

    def _failures_since_last_run(self, record: GuestRecord) -> list[Interval]:
        """Return the failed starts since a guest was last started, stopped or removed. An order of HA does not count."""
        if record.guest not in self._failed_starts:
            return []
        requests = requests_between(self._view, record.guest, 0, FOREVER_US)
        times = [task.end or task.at for task in requests if task.type in _SETTLING_TASKS and task.has_succeeded]
        times += (down.start for down in record.downtimes if _is_stop_on_request(down) and down.start)
        ran_us = max((at.us for at in times), default=0)
        return [task for task in self._failed_starts[record.guest] if _failed_us(task) > ran_us]

    def _without_attempt(self, record: GuestRecord, listing: Interval) -> GuestSymptom | None:
        """Return the symptom of a stopped guest that should run, unless somebody stopped it or its start is still due."""
        guest = self._guests.get(record.guest)
        if guest is None or guest.lock:
            return None
        node = listing.fields["node"]
        lines = distinct_lines(*listing.evidence, guest.lines.get("onboot"))
        down = record.open_downtime
        if down is None and not record.before_first_start and not record.downtimes:
            since = self._stopped_since(guest.sid, listing)
            return GuestSymptom(guest.sid, node, SymptomKind.STOPPED, since, lines, is_undated=self._is_undated(record))
        booted = None if self.is_managed(guest.sid) else self._boot_without_attempt(record, listing)
        return GuestSymptom(guest.sid, node, SymptomKind.NOT_STARTED, booted, lines) if booted else None

    def _boot_without_attempt(self, record: GuestRecord, listing: Interval) -> Instant | None:
        """Return the start of the boot that has not brought back a guest which was stopped with its node."""
        down = record.open_downtime
        if down is None or down.start is None or down.fields.get("request") != "node_shutdown" or listing.start is None:
            return None
        if requests_between(self._view, record.guest, down.start.us + 1, FOREVER_US):
            return None
        booted = _boot_that_is_over(self._view, listing.fields["node"], listing.start)
        return booted if booted and booted > down.start else None


@remembered
def _boot_that_is_over(view: TimelineIndex, node: str, at: Instant) -> Instant | None:
    """Return the start of a node's last boot if that had finished, or had stalled, at a time."""
    booted = next((boot.start for boot in view.boots_of(node)[-1:]), None)
    if booted is None:
        return None
    if view.times_of(node, "boot_finished").any_between(booted.us, at.us):
        return booted
    last = last_autostart(view, node, FOREVER_US)
    progress = last.at if last else booted
    return booted if at.us - progress.us > STALLED_AUTOSTART_US else None


def _has_process(view: TimelineIndex, sid: str, node: str, since: Instant) -> bool:
    """Return whether a guest came up without a start task, as through systemd, a rollback with RAM or a live restore."""
    if any(restart.has_worked for restart in restarts_of(view, node, sid).between(since.us + 1, FOREVER_US)):
        return True
    later = (change for change in changes_by_guest(view).get(sid, ()) if change.at > since)
    if any(change.what is GuestChangeKind.STARTED for change in later):
        return True
    vmid = sid.partition(":")[2]
    return bool(
        logged_bridges(view, node, vmid, Instant(end_of_logs_us(view))) - logged_bridges(view, node, vmid, since)
    )


def _is_logged_since(view: TimelineIndex, node: str, since: Instant) -> bool:
    """Return whether a complete log of a node continues from a time to the end of all logs."""
    spans = view.whole_coverage(node)
    if not spans:
        return False
    first, last = spans[-1]
    return first.us <= since.us < last.us and end_of_logs_us(view) - last.us < CURRENT_US


def _has_exited_since(view: TimelineIndex, sid: str, node: str, since: Instant) -> bool:
    """Return whether systemd has logged the end of the scope in which the QEMU process of a VM runs."""
    vmid = sid.partition(":")[2]
    exits = view.events_with(node, "unit", f"{vmid}.scope", "noise.unit_done")
    return any(at > since for at, _ in exits)


def _is_replicating(view: TimelineIndex, pause: RunStatus) -> bool:
    """Return whether a replication, which freezes a container without locking it, began just before a pause."""
    runs = view.events_with(pause.node, "vmid", pause.guest.partition(":")[2], "replication.run_guest")
    return any(pause.at and abs(pause.at.us - began.us) <= MINUTE for began, _ in runs)


def _is_stop_on_request(down: Interval) -> bool:
    """Return whether a downtime began with a stop. The process of a container also ends when its start fails."""
    return down.fields["state"] == "stopped" or down.fields.get("request") in ("stop", "node_shutdown")


def _is_failed_start(task: Interval) -> bool:
    is_start = task.state == "left_guest_off" or (task.state == "failed" and task.fields.get("how") == "start")
    return is_start and len(task.fields["guest"].split()) == 1 and not task.fields.get("ordinary")


def _failed_us(task: Interval) -> int:
    """Return when a task failed. An undated one was pasted because it is the current problem."""
    failed = task.end or task.start
    return failed.us if failed else FOREVER_US
