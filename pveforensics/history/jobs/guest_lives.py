"""When guests were created and removed, which decides whether a backup run should have included them."""

from collections.abc import Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import name_guest
from pveforensics.history.guests.moves import MoveKind, moves_of
from pveforensics.history.jobs.tasks import NodeTask, tasks_of_node
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.sources.task_types import REMOVING_TASKS
from pveforensics.timebase import Instant

_CREATIONS = ("qmcreate", "vzcreate")


@remembered
def _tasks_by_vmid(view: TimelineIndex) -> Mapping[str, list[tuple[Instant, NodeTask]]]:
    tasks = (task for node in view.nodes for task in tasks_of_node(view, node))
    dated = [(task.start, task) for task in tasks if task.start and task.guest and task.has_succeeded]
    dated.sort(key=lambda pair: pair[0].us)
    return group_by_key((task.tid, (at, task)) for at, task in dated)


def _tasks_of(view: TimelineIndex, vmid: str) -> Sequence[tuple[Instant, NodeTask]]:
    return _tasks_by_vmid(view).get(vmid, ())


def created_us(view: TimelineIndex, vmid: str) -> int:
    """Return when the guest that has an ID now was created, or 0. Earlier backups are those of another guest."""
    return max((at.us for at, task in _tasks_of(view, vmid) if task.type in _CREATIONS), default=0)


def last_removal(view: TimelineIndex, vmid: str) -> NodeTask | None:
    """Return the last task that destroyed a guest with this ID."""
    return next((task for _, task in reversed(_tasks_of(view, vmid)) if task.type in REMOVING_TASKS), None)


def first_sign_on_node(view: TimelineIndex, vmid: str, node: str, signs: Sequence[Instant]) -> Instant | None:
    """Return since when a guest has been on a node, from its tasks and other `signs` of its presence."""
    tasks = _tasks_of(view, vmid)
    migrations = moves_of(view, name_guest(view, vmid)).between(MoveKind.MIGRATION, 0)
    removals = (at for at, task in tasks if task.type in REMOVING_TASKS)
    absent_us = max((at.us for at in (*removals, *(move.at for move in migrations))), default=0)
    arrivals = [move.at.plus(1) for move in migrations if move.target == node]
    # HA requests can be made on any node.
    local = (at for at, task in tasks if task.node == node and not task.type.startswith("ha"))
    return min((at for at in (*local, *arrivals, *signs) if at.us > absent_us), default=None)
