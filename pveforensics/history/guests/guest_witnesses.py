"""Decides whether a guest was running when its node went down, if it was started before the logs begin.

The witnesses are tasks, backup logs, metrics, the recorder and baselines.
"""

from collections.abc import Container, Iterator, Mapping, Sequence

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.upid import UPID_HEAD
from pveforensics.history.guests.guest_changes import STOPS, GuestChange
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_listings import listed_as_stopped
from pveforensics.history.guests.guest_requests import guest_requests, is_in_failed_start, requests_between
from pveforensics.history.nodes.states import NodeDeath
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows, whole_number
from pveforensics.index.recorded import recorded_periods
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import Evidence, Interval, cite_sample
from pveforensics.setup.dated import setup_of
from pveforensics.setup.versions.baselines import baseline_versions
from pveforensics.setup.versions.running_state import RUNNING_GUESTS
from pveforensics.sources.task_types import MOVING_TASKS, STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import DAY, FOREVER_US, HOUR, SECOND, Instant

_UNWATCHED_US = DAY + HOUR
"""Without a log that would show its end, a guest is presumed to run from one nightly report to the next."""
_SAMPLES_S = 1800
_LEAVING_TASKS = frozenset({*STOPS, *MOVING_TASKS, "hastop"})

_START_AT_BOOT = LazyPattern(rf"starting task {UPID_HEAD}(?P<type>qmstart|vzstart):(?P<vmid>\d+):")
_LEAVE_RUNNING = frozenset({*STARTING_TASKS, "qmreset", "qmresume", "vzreboot"})


class GuestReport(Struct, frozen=True):
    """Whether a guest was running at a time. `is_measured` is false if that only follows from a task."""

    at: Instant
    guest: str
    is_running: bool
    evidence: tuple[Evidence, ...]
    is_measured: bool = False
    node: str = ""
    """The node that had the guest, if the source shows it."""
    is_inferred: bool = False
    """Whether the guest was only meant to run, as after a start whose result is unknown."""


def witness_of_run(view: TimelineIndex, guest: str, home: str, death: NodeDeath) -> GuestReport | None:
    """Return the report which shows that a guest ran on a node until that went down. `home` is its configured node."""
    report = last_report(view, guest, death.at)
    if report is None or not report.is_running or (report.node or home) != death.node:
        return None
    if not report.node and _has_task(view, guest, MOVING_TASKS, report.at.us, FOREVER_US):
        return None
    has_rebooted = view.starts_of_boots(death.node).any_between(report.at.us + 1, death.at.us)
    if has_rebooted or _has_task(view, guest, _LEAVING_TASKS, report.at.us, death.at.us):
        return None
    if death.at.us - report.at.us > _UNWATCHED_US and not view.covered(death.node, report.at, death.at):
        return None
    newest = newest_report(view, guest, death.at)
    return newest if newest and newest.is_running else None


def find_idle_guests(view: TimelineIndex, deaths: Sequence[NodeDeath], tracked: Container[str]) -> Iterator[Interval]:
    """Yield `guest:<sid>` idle for a stopped guest that was already stopped when its node went down.

    `tracked` are the subjects that have a downtime, which says the same.
    """
    deaths_by_node = group_by_key((death.node, death) for death in deaths)
    for listing in listed_as_stopped(view):
        subject = f"guest:{listing.guest}"
        if subject in tracked:
            continue
        reports = (newest_report(view, listing.guest, death.at) for death in deaths_by_node.get(listing.node, ()))
        stopped = next((report for report in reports if report and not report.is_running), None)
        if stopped and not _has_task(view, listing.guest, STARTING_TASKS, stopped.at.us, FOREVER_US):
            yield Interval(subject, "idle", stopped.at, None, {"node": listing.node}, stopped.evidence)


def find_later_guests(
    view: TimelineIndex, changes: Sequence[GuestChange], deaths: Sequence[NodeDeath]
) -> Iterator[Interval]:
    """Yield `guest:<sid>` idle until the creation of each guest that did not exist yet when a node went down."""
    setup = setup_of(view)
    first_death_us = min((death.at.us for death in deaths), default=FOREVER_US)
    first_signs = {change.guest: change.at for change in reversed(changes)}
    for guest, node in setup.last_nodes.items() if deaths else ():
        created = setup.created(guest)
        # An earlier sign of life is that of another guest with the same ID.
        if created and first_death_us < created.us <= first_signs.get(guest, created).us:
            yield Interval(
                f"guest:{guest}", "idle", None, created, {"node": node}, setup.guest(guest, created).evidence
            )


def newest_report(view: TimelineIndex, guest: str, at: Instant) -> GuestReport | None:
    """Return the last report or the last sample before a time, whichever is newer."""
    report = last_report(view, guest, at)
    subject = MetricSubject("guest", guest.partition(":")[2])
    samples = view.timeline.metric_store.samples(subject, at.plus(-_SAMPLES_S), at, coarsest_s=_SAMPLES_S)
    if not samples or (report and report.at.us >= samples[-1].start.us):
        return report
    sample = samples[-1]
    return GuestReport(sample.at, guest, sample.is_running, (cite_sample(sample),), is_measured=True)


def _has_task(view: TimelineIndex, guest: str, types: Container[str], first_us: int, last_us: int) -> bool:
    """Return whether a task of these types began in a period, and is not known to have failed."""
    tasks = requests_between(view, guest, first_us, last_us)
    return any(task.type in types and (task.has_succeeded or not task.status) for task in tasks)


def last_report(view: TimelineIndex, guest: str, until: Instant | None = None) -> GuestReport | None:
    """Return the newest report of a guest, up to a time if one is given."""
    reports = _reports_by_guest(view).get(guest)
    return reports.last_until(until.us if until else FOREVER_US) if reports else None


def last_running_report(view: TimelineIndex, guest: str) -> GuestReport | None:
    """Return the newest report that shows a guest running."""
    reports = _reports_by_guest(view).get(guest)
    newest_first = reversed(reports.between(0, FOREVER_US)) if reports else ()
    return next((report for report in newest_first if report.is_running and not report.is_inferred), None)


@remembered
def _reports_by_guest(view: TimelineIndex) -> Mapping[str, TimeSequence[GuestReport]]:
    sources = (
        _reports_of_tasks,
        _reports_of_pmxcfs,
        _reports_of_backups,
        _reports_of_runs,
        _reports_of_recorder,
        _reports_of_baselines,
    )
    # Every node has a copy of the status of every guest, and only the last report of a time is ever asked for.
    distinct = {(report.guest, report.at.us): report for source in sources for report in source(view)}
    reports = sorted(distinct.values(), key=lambda report: report.at.us)
    by_guest = group_by_key((report.guest, report) for report in reports)
    return {guest: TimeSequence(own, lambda report: report.at) for guest, own in by_guest.items()}


def _reports_of_tasks(view: TimelineIndex) -> Iterator[GuestReport]:
    for request in guest_requests(view):
        is_running = request.type in _LEAVE_RUNNING
        if request.has_succeeded and (is_running or request.type in STOPPING_TASKS):
            yield GuestReport(request.at, request.guest, is_running, request.evidence, node=request.node)


def _reports_of_pmxcfs(view: TimelineIndex) -> Iterator[GuestReport]:
    for dump in view.dumps("metrics", "clusterlog"):
        for row in dump.rows:
            at = row_time(view, dump.node, row.get("time", ""))
            if at is None:
                continue
            if row.get("vmid"):
                is_running = row["status"] != "stopped"
                yield GuestReport(
                    at, name_guest(view, row["vmid"]), is_running, lines_of_rows(dump, row), is_measured=True
                )
            elif row.get("tag") == "pve-guests" and (start := _START_AT_BOOT.match(row.get("msg", ""))):
                guest = name_guest(view, start["vmid"], start["type"])
                if not _has_start_failed(view, guest, at):
                    yield GuestReport(at, guest, is_running=True, evidence=lines_of_rows(dump, row), is_inferred=True)


def _has_start_failed(view: TimelineIndex, guest: str, at: Instant) -> bool:
    """Return whether another log has the failure of a start. The cluster log has only its beginning, to the second."""
    tasks = requests_between(view, guest, at.us - 2 * SECOND, at.us + 2 * SECOND)
    return any(task.type in STARTING_TASKS and task.status and not task.has_succeeded for task in tasks)


def _reports_of_backups(view: TimelineIndex) -> Iterator[GuestReport]:
    for dump in view.dumps("backup_states"):
        for row in dump.rows:
            if at := row_time(view, dump.node, row["at"]):
                lines = lines_of_rows(dump, row)
                yield GuestReport(at, row["guest"], row["status"] == "running", lines, is_measured=True, node=dump.node)


def _reports_of_runs(view: TimelineIndex) -> Iterator[GuestReport]:
    """Yield both ends of each period that `collect` found in the metrics of a stopped guest."""
    for dump in view.dumps("guest_runs"):
        for row in dump.rows:
            guest = f"{row['type']}:{row['vmid']}"
            # While a start hangs, its process is sampled like that of a running guest.
            first = min(row["first"], row["last"], key=whole_number)
            inner = (row_time(view, dump.node, edge) for edge in (first, row["last"]))
            if row["status"] == "running" and all(at and is_in_failed_start(view, guest, at) for at in inner):
                continue
            for edge in (row["first"], max(row["first"], row["last"], key=whole_number)):
                if at := row_time(view, dump.node, edge):
                    yield GuestReport(at, guest, row["status"] == "running", lines_of_rows(dump, row), is_measured=True)


def _reports_of_recorder(view: TimelineIndex) -> Iterator[GuestReport]:
    """Yield what the recorder found. It lists all guests every hour, so it needs no start to know them."""
    for node in sorted(view.nodes):
        for period in recorded_periods(view, node)["guest"]:
            line = period.first
            if line.state in ("running", "stopped"):
                is_running = line.state == "running"
                yield GuestReport(line.at, line.name, is_running, line.evidence, is_measured=True, node=node)


def _reports_of_baselines(view: TimelineIndex) -> Iterator[GuestReport]:
    """Yield the running guests. One that a baseline lacks may have been on a node that was not collected."""
    for file, version in baseline_versions(view):
        if file.path != RUNNING_GUESTS or version.until is None:
            continue
        for (subject, _), status in version.settings.items():
            guest = subject.removeprefix("guest:")
            lines = distinct_lines(status.line)
            yield GuestReport(version.until, guest, is_running=True, evidence=lines, is_measured=True)
