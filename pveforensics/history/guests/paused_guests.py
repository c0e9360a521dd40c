"""Finds the guests that have a process but do not execute. `qm list` shows them as running, unless it has `--full`."""

from collections.abc import Collection, Iterator, Mapping

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.episodes import end_of_logs_us
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

ERROR_STATUSES = ("io-error", "internal-error", "guest-panicked", "watchdog", "signaled")
_PAUSED_STATUSES = (*ERROR_STATUSES, "paused", "suspended", "frozen", "prelaunch")
_TASKS_THAT_END_A_PAUSE = ("qmresume", "qmstart", "qmstop", "qmshutdown", "qmreboot", "qmreset")
_STATUS_HOLDS_US = 5 * MINUTE
_FREEZING_TASKS = ("vzsnapshot", "vzdump")
_LONGEST_ROUTINE_FREEZE_US = 30 * SECOND
_QUERY_TAKES_US = 6 * SECOND


class RunStatus(Struct, frozen=True):
    """The run state of a guest. `node` is empty if the status comes from the metrics of the whole cluster."""

    guest: str
    status: str
    node: str
    at: Instant | None
    evidence: tuple[Evidence, ...]
    pid: str = ""


@remembered
def paused_guests(view: TimelineIndex) -> Mapping[str, RunStatus]:
    """Return the guests whose newest status shows them paused at the end of the logs, by ID such as `vm:100`."""
    paused = {row["vmid"] for _, row in _status_rows(view) if row["status"] in _PAUSED_STATUSES}
    statuses = sorted(read_statuses(view, paused), key=lambda status: status.at.us if status.at else FOREVER_US)
    newest = {status.guest: status for status in (*statuses, *_halted_by_kernel(view))}
    listed_on = {f"vm:{row['vmid']}": dump.node for dump in view.dumps("qm_list") for row in dump.rows}
    return {
        guest: replace(status, node=status.node or listed_on.get(guest, ""))
        for guest, status in newest.items()
        if status.status in _PAUSED_STATUSES and _is_current(view, status)
    }


def _status_rows(view: TimelineIndex) -> Iterator[tuple[Snapshot, Mapping[str, str]]]:
    dumps = view.dumps("metrics", "guest_states", "qm_list", "qm_status")
    return ((dump, row) for dump in dumps for row in dump.rows if row.get("vmid") and row.get("type") != "ct")


def read_statuses(view: TimelineIndex, vmids: Collection[str]) -> Iterator[RunStatus]:
    """Yield every status of these VMs from the outputs that would show a pause."""
    for dump, row in _status_rows(view):
        may_hide_pause = dump.kind == "qm_list" and row["status"] == "running"
        if row["vmid"] not in vmids or may_hide_pause:
            continue
        at = row_time(view, dump.node, row.get("time", "")) or dump.at
        node = dump.node if dump.kind in ("qm_list", "qm_status") else row.get("node", "")
        yield RunStatus(f"vm:{row['vmid']}", row["status"], node, at, lines_of_rows(dump, row))


def _halted_by_kernel(view: TimelineIndex) -> Iterator[RunStatus]:
    """Yield the VMs whose process a signal has stopped, and the frozen containers. pvestatd reports both as running."""
    for dump in view.dumps("guest_processes", "container_states"):
        for row in dump.rows:
            if (row.get("type"), row.get("state")) == ("vm", "T"):
                yield RunStatus(
                    f"vm:{row['vmid']}", "signaled", dump.node, dump.at, lines_of_rows(dump, row), row["pid"]
                )
            elif row.get("status") == "frozen" and not _is_taking_snapshot(view, dump, row["vmid"]):
                yield RunStatus(f"ct:{row['vmid']}", "frozen", dump.node, dump.at, lines_of_rows(dump, row))


def _is_taking_snapshot(view: TimelineIndex, dump: Snapshot, vmid: str) -> bool:
    """Return whether a snapshot, replication or backup of a container had just begun. Each freezes it for seconds."""
    if dump.at is None:
        return False
    window = dump.at.us - _LONGEST_ROUTINE_FREEZE_US, dump.at.us + _QUERY_TAKES_US
    runs = view.events_between(dump.node, *window, "replication.run_guest", "backup.guest_start")
    tasks = requests_between(view, f"ct:{vmid}", *window)
    return any(run.fields["vmid"] == vmid for _, run in runs) or any(task.type in _FREEZING_TASKS for task in tasks)


def _is_current(view: TimelineIndex, status: RunStatus) -> bool:
    if status.at is None:
        return True
    later = requests_between(view, status.guest, status.at.us, FOREVER_US)
    has_changed = any(task.has_succeeded and task.type in _TASKS_THAT_END_A_PAUSE for task in later)
    return not has_changed and end_of_logs_us(view) - status.at.us <= _STATUS_HOLDS_US
