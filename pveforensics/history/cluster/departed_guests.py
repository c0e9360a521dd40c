"""The guests that a node without a log shut down and started again, as the cluster log of its peers shows."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.upid import UPID
from pveforensics.history.cluster.membership import losses_by_start
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import whole_number
from pveforensics.index.row_times import DatedRow, dated_rows, newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import Meaning

_TASK = LazyPattern(rf"(?:starting|end) task {UPID}(?P<ok> OK)?$")


@remembered
def changes_in_cluster_log(view: TimelineIndex) -> Sequence[GuestChange]:
    """Return the stop of each guest in a completed shutdown, at its earliest time, and the start that followed."""
    entries = sorted(dated_rows(view, "clusterlog", "time"), key=_order_of)
    by_node = group_by_key((view.resolve(entry.row.get("node", "")), entry) for entry in entries)
    unlogged = ((node, own) for node, own in by_node.items() if view.last_sign(node) is None)
    return [change for node, own in unlogged for change in _follow_node(view, node, own)]


def find_stopped_guests(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `stopped_guests`, which rule packs can read, for the last entry of each node in the cluster log."""
    last_changes = {change.guest: change for change in changes_in_cluster_log(view)}.values()
    stopped = group_by_key((stop.node, stop.guest) for stop in last_changes if stop.what is GuestChangeKind.STOPPED)
    for position, sign in enumerate(intervals if stopped else ()):
        if sign.state == "last_word" and sign.fields["source"] == "clusterlog" and stopped[sign.node]:
            yield position, {"stopped_guests": " ".join(sorted(stopped[sign.node]))}


def _order_of(entry: DatedRow) -> tuple[int, int]:
    return entry.at.us, whole_number(entry.row.get("uid", ""))


def _follow_node(view: TimelineIndex, node: str, entries: Sequence[DatedRow]) -> Iterator[GuestChange]:
    requested: dict[str, GuestChange] = {}
    stopped: dict[str, GuestChange] = {}
    for at, _, row, lines in entries:
        task = _TASK.match(row["msg"])
        if task is None:
            continue
        guest, is_of_node = name_guest(view, task["tid"], task["type"]), row.get("tag") == "pve-guests"
        if task["type"] == "stopall":
            stopped |= requested if task["ok"] else {}
            requested = {}
        elif task["type"] in ("qmshutdown", "vzshutdown") and is_of_node and not _is_locked(view, guest):
            earliest = at.meant_as(Meaning.LAST_LINE)
            requested[guest] = GuestChange(earliest, guest, GuestChangeKind.STOPPED, node, evidence=lines)
        elif task["type"] in ("qmstart", "vzstart") and (is_of_node or task["ok"]) and guest in stopped:
            yield stopped.pop(guest)
            yield GuestChange(at, guest, GuestChangeKind.STARTED, node, evidence=lines)
    for stop in stopped.values():
        # The copy of the cluster log can be older than the return of the node.
        absence = losses_by_start(view, node).first_from(stop.at.us)
        if absence is None or absence.end is None:
            yield stop


def _is_locked(view: TimelineIndex, guest: str) -> bool:
    """A bulk shutdown logs no result for each guest, and ends well even if a lock refuses one."""
    configured = setup_of(view).guest(guest, newest_time(view)).value
    return configured is not None and bool(configured.lock)
