"""When guests were created, moved and removed, which decides whether a backup run should have included them."""

from collections.abc import Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.trackers.guest.tasks import NodeTask, tasks_of_node
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.setup.parts import Guest
from pveforensics.timebase import Instant

_CREATIONS = ("qmcreate", "vzcreate")
_REMOVALS = ("qmdestroy", "vzdestroy")
_MIGRATIONS = ("qmigrate", "vzmigrate")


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
    return next((task for _, task in reversed(_tasks_of(view, vmid)) if task.type in _REMOVALS), None)


def node_at(view: TimelineIndex, guest: Guest, moment: Instant) -> str:
    """Return the node that had a guest, judging by its next task, or an empty string if it was created later."""
    if created_us(view, guest.vmid) > moment.us:
        return ""
    later = (task.node for at, task in _tasks_of(view, guest.vmid) if at > moment and task.type in _MIGRATIONS)
    return next(later, guest.landed or guest.node)


def first_sign_on_node(view: TimelineIndex, vmid: str, node: str, signs: Sequence[Instant]) -> Instant | None:
    """Return since when a guest has been on a node, from its tasks and other `signs` of its presence."""
    tasks = _tasks_of(view, vmid)
    absent_us = max((at.us for at, task in tasks if task.type in (*_MIGRATIONS, *_REMOVALS)), default=0)
    # HA requests can be made on any node.
    local = (at for at, task in tasks if task.node == node and not task.type.startswith("ha"))
    return min((at for at in (*local, *signs) if at.us > absent_us), default=None)
