"""Finds reboots in a node's task lists. Each task ID holds the uptime at which its task started.

The unit pve-guests runs the task `startall` at every boot and `stopall` at every shutdown.
"""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence

_TICKS_PER_SECOND = 100
_LONGEST_BOOT_S = 30 * 60


class ListedTask(NamedTuple):
    """A row of a task list. `start_s` and `boot_s` are seconds since the epoch on the node's clock."""

    type: str
    start_s: int
    boot_s: int
    evidence: tuple[Evidence, ...]


class ListedReboot(NamedTuple):
    """The last task before a reboot, the `stopall` of that boot if it has one, and the `startall` of the next boot."""

    last_task: ListedTask
    stopall: ListedTask | None
    startall: ListedTask


def find_listed_reboots(view: TimelineIndex, node: str) -> Iterator[ListedReboot]:
    """Yield the reboots that have tasks on both sides, oldest first."""
    tasks = sorted(_listed_tasks(view, node), key=lambda task: task.start_s)
    if all(task.type == "startall" for task in tasks):
        return  # A list that was filtered by type would not show a shutdown.
    earlier: list[ListedTask] = []
    for task in tasks:
        if task.type == "startall" and task.start_s - task.boot_s <= _LONGEST_BOOT_S:
            # After a clock step, the tasks of the same boot also seem to precede it, but they have less uptime.
            before = [other for other in earlier if other.start_s < task.boot_s]
            if before and before[-1].start_s - before[-1].boot_s > task.start_s - task.boot_s:
                stopall = next((other for other in reversed(before) if other.type == "stopall"), None)
                yield ListedReboot(before[-1], stopall, task)
            earlier = []
        earlier.append(task)


def _listed_tasks(view: TimelineIndex, node: str) -> Iterator[ListedTask]:
    for dump in view.snapshots_of(node, "task_list"):
        for row in dump.rows:
            if row.get("node") in ("", node) and row.get("starttime") and row.get("pstart"):
                start_s = int(row["starttime"], 16)
                uptime_s = int(row["pstart"], 16) // _TICKS_PER_SECOND
                yield ListedTask(row.get("type", ""), start_s, start_s - uptime_s, lines_of_rows(dump, row))
