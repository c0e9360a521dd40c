"""Work that a node can do only with quorum. It shows the return of quorum in an excerpt that lacks the line on that."""

from collections.abc import Iterator

from pveforensics.index.finished_tasks import finished_tasks
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.sources.task_types import MOVING_TASKS, STARTING_TASKS
from pveforensics.timebase import Instant

_WORK_OF_HA = ("ha_service_start", "ha_service_migrate", "ha_service_recovered", "crm_service_state_changed")
"""The LRM and the CRM log these only while they hold a lock, which pmxcfs grants only with quorum."""
_CHANGES_OF_GUESTS = ("create", "clone", "snapshot", "delsnapshot", "rollback", "restore", "destroy")
_TASKS = (
    *sorted(STARTING_TASKS | MOVING_TASKS),
    *(f"{tool}{change}" for tool in ("qm", "vz") for change in _CHANGES_OF_GUESTS),
    "vzdump",
)
"""These check for quorum or write to /etc/pve when they begin."""


def find_quorate_work(view: TimelineIndex, node: str) -> Iterator[tuple[Instant, tuple[Evidence, ...]]]:
    """Yield the time and the line of each such piece of work, in no particular order."""
    for at, event in view.dated_events(node, *_WORK_OF_HA):
        yield at, event.evidence[:1]
    for vmid, tasks in finished_tasks(view, *_TASKS).items():
        if vmid:  # A backup job may have had no guest on this node.
            yield from ((task.start, task.evidence[:1]) for task in tasks if task.node == node)
