"""What the peers of a node without logs know about its guests, from the metrics and the cluster log in /etc/pve."""

from collections.abc import Iterator, Mapping

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.by_node import remembered
from pveforensics.history.evidence import lines_of_rows
from pveforensics.history.row_times import row_time
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest.guest_changes import name_guest
from pveforensics.history.trackers.guest.guest_requests import guest_requests
from pveforensics.model import Evidence
from pveforensics.sources.task_types import STARTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import Instant

_START_AT_BOOT = LazyPattern(r"starting task UPID:(?:[^:]+:){4}(?P<type>qmstart|vzstart):(?P<vmid>\d+):")


class GuestReport(Struct, frozen=True):
    """Whether a guest was running at a time. `is_measured` is false if that only follows from a task."""

    at: Instant
    guest: str
    is_running: bool
    evidence: tuple[Evidence, ...]
    is_measured: bool = False


@remembered
def last_reports(view: TimelineIndex) -> Mapping[str, GuestReport]:
    """Return the newest report of each guest."""
    reports = sorted((*_reports_of_tasks(view), *_reports_of_pmxcfs(view)), key=lambda report: report.at.us)
    return {report.guest: report for report in reports}


def _reports_of_tasks(view: TimelineIndex) -> Iterator[GuestReport]:
    for request in guest_requests(view):
        is_start = request.type in STARTING_TASKS
        if request.has_succeeded and (is_start or request.type in STOPPING_TASKS):
            yield GuestReport(request.at, request.guest, is_start, request.evidence)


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
