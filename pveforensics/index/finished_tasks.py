"""Looks up the tasks that have succeeded, in the system logs and in the task lists, which reach further back."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import time_of_hex
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.sources.task_types import is_task_success
from pveforensics.timebase import Instant


class FinishedTask(NamedTuple):
    """A task that has succeeded."""

    tid: str
    node: str
    start: Instant
    end: Instant
    evidence: tuple[Evidence, ...]


@remembered
def finished_tasks(view: TimelineIndex, *types: str) -> Mapping[str, Sequence[FinishedTask]]:
    """Return the successful tasks of these types by their ID, such as a VMID, in the order in which they ended."""
    tasks = {}
    for node, fields, end, lines in _mentions(view, types):
        if end is not None and is_task_success(fields.get("status", "")):
            start = min(time_of_hex(view, node, fields.get("starttime")) or end, end)
            tid = fields.get("tid", "")
            tasks[tid, node, start.us] = FinishedTask(tid, node, start, end, lines)
    return dict(group_by_key((task.tid, task) for task in sorted(tasks.values(), key=lambda task: task.end.us)))


def _mentions(
    view: TimelineIndex, types: Sequence[str]
) -> Iterator[tuple[str, Mapping[str, str], Instant | None, tuple[Evidence, ...]]]:
    """Yield the node, fields, end and line of each task, once for every source that has it."""
    for dump in view.dumps("task_list"):
        for row in dump.rows:
            if row.get("type") in types:
                node = view.resolve(row.get("node") or dump.node)
                yield node, row, time_of_hex(view, node, row.get("end")), lines_of_rows(dump, row)
    for task_type in types:
        for at, event in view.events_of_all_with("type", task_type, "task.end"):
            yield event.node, event.fields, at, event.evidence[:1]


@remembered
def start_of_task_index(view: TimelineIndex, node: str) -> Instant | None:
    """Return since when the node's own list has every finished task, or None if the bundle lacks that list."""
    lists = (dump for dump in view.snapshots_of(node, "task_list") if dump.rows and "is_cut" not in dump.fields)
    ends = {dump.evidence[0].path.rpartition("/tasks/")[2]: dump.rows[0].get("end") for dump in lists if dump.evidence}
    first_end = ends.get("index") and (ends.get("index.1") or ends["index"])
    return time_of_hex(view, node, first_end)
