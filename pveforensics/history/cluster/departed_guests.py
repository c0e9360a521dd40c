"""The guests that a node shut down as its last act, as the cluster log of its peers shows."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.index.evidence import whole_number
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.dated import setup_of

_BULK_SHUTDOWN = LazyPattern(r"end task UPID:(?:[^:]+:){3}(?P<began>[0-9A-F]+):stopall::\S+ OK$")
_SHUTDOWN = LazyPattern(r"starting task UPID:(?:[^:]+:){4}(?P<type>qmshutdown|vzshutdown):(?P<vmid>\d+):")


def find_stopped_guests(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield `stopped_guests` for each node whose last entry in the cluster log is a completed bulk shutdown."""
    for position, sign in enumerate(intervals):
        is_last_entry = sign.state == "last_word" and sign.fields["source"] == "clusterlog"
        bulk = _BULK_SHUTDOWN.search(sign.fields["entry"]) if is_last_entry else None
        if bulk and (guests := sorted(set(_shut_down_since(view, sign.node, int(bulk["began"], 16))))):
            yield position, {"stopped_guests": " ".join(guests)}


def _shut_down_since(view: TimelineIndex, node: str, since_s: int) -> Iterator[str]:
    """Yield the guests of a bulk shutdown. It logs no result for each, and ends well even if a lock refuses one."""
    for row in _entries_of(view, node):
        task = _SHUTDOWN.match(row["msg"])
        if task is None or row.get("tag") != "pve-guests" or whole_number(row["time"]) < since_s:
            continue
        guest = name_guest(view, task["vmid"], task["type"])
        configured = setup_of(view).guest(guest, newest_time(view)).value
        if configured is not None and not configured.lock:
            yield guest


def _entries_of(view: TimelineIndex, node: str) -> Iterator[Mapping[str, str]]:
    rows = (row for dump in view.dumps("clusterlog") for row in dump.rows)
    return (row for row in rows if view.resolve(row.get("node", "")) == node)
