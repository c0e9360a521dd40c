"""What shows whether a guest was running, apart from the system log: tasks, backup logs, metrics and baselines."""

from collections.abc import Iterator, Mapping

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_changes import name_guest
from pveforensics.history.guests.guest_requests import guest_requests
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.setup.versions.baselines import baseline_versions
from pveforensics.setup.versions.running_state import RUNNING_GUESTS
from pveforensics.sources.task_types import STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US, Instant

_START_AT_BOOT = LazyPattern(r"starting task UPID:(?:[^:]+:){4}(?P<type>qmstart|vzstart):(?P<vmid>\d+):")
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


def last_report(view: TimelineIndex, guest: str, until: Instant | None = None) -> GuestReport | None:
    """Return the newest report of a guest, up to a time if one is given."""
    reports = _reports_by_guest(view).get(guest)
    return reports.last_until(until.us if until else FOREVER_US) if reports else None


@remembered
def _reports_by_guest(view: TimelineIndex) -> Mapping[str, TimeSequence[GuestReport]]:
    sources = (_reports_of_tasks, _reports_of_pmxcfs, _reports_of_backups, _reports_of_runs, _reports_of_baselines)
    reports = sorted((report for source in sources for report in source(view)), key=lambda report: report.at.us)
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
                yield GuestReport(at, guest, is_running=True, evidence=lines_of_rows(dump, row))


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
            for edge in (row["first"], max(row["first"], row["last"], key=whole_number)):
                if at := row_time(view, dump.node, edge):
                    yield GuestReport(at, guest, row["status"] == "running", lines_of_rows(dump, row), is_measured=True)


def _reports_of_baselines(view: TimelineIndex) -> Iterator[GuestReport]:
    """Yield the running guests. One that a baseline lacks may have been on a node that was not collected."""
    for file, version in baseline_versions(view):
        if file.path != RUNNING_GUESTS or version.until is None:
            continue
        for (subject, _), status in version.settings.items():
            guest = subject.removeprefix("guest:")
            lines = distinct_lines(status.line)
            yield GuestReport(version.until, guest, is_running=True, evidence=lines, is_measured=True)
