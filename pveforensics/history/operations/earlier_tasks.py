"""The tasks that are already decided, among which the next one looks for its parent."""

from collections import defaultdict

from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.operations.record import GuestRequest, TaskOutcome
from pveforensics.model.actions import Action
from pveforensics.sources.task_types import MOVING_TASKS, STARTING_TASKS
from pveforensics.timebase import SECOND, Instant


class EarlierTasks:
    """Indexes the tasks, which are added in order of time."""

    def __init__(self) -> None:
        self._by_worker: dict[tuple[str, str], GuestRequest] = {}
        self._by_guest: dict[str, dict[str, GuestRequest]] = defaultdict(dict)
        self.last_power_task: dict[str, GuestRequest] = {}
        """By guest, the last task that can have started it or taken it down."""
        self.last_bulk_action: dict[str, GuestRequest] = {}
        """By node, its last bulk action."""
        self.last_commanded: dict[str, GuestRequest] = {}
        """By node, its last task that carried out a logged command."""
        self.last_of_hook: dict[str, GuestRequest] = {}
        """By guest, the last task that its hook script ran."""
        self._carried_out: set[tuple[int, str]] = set()
        self._by_span = _index_by_span()
        self._moves_by_guest: dict[str, SpanIndex[GuestRequest]] = defaultdict(_index_by_span)

    def add(self, task: GuestRequest) -> None:
        """Remember a decided task."""
        if task.worker:
            self._by_worker[task.node, task.worker] = task
        self._by_guest[task.guest][task.type] = task
        is_power_task = task.type in STARTING_TASKS or bool(task.definition.downtime)
        if is_power_task and task.outcome is not TaskOutcome.REFUSED:
            self.last_power_task[task.guest] = task
        if not task.guest and task.definition.verb is None:
            self.last_bulk_action[task.node] = task
        if task.command:
            self.last_commanded[task.node] = task
        if task.hook_of:
            self.last_of_hook[task.hook_of] = task
        if request := task.command or task.parent:
            self._carried_out.add((id(request), task.type))
        if task.type in MOVING_TASKS:
            self._moves_by_guest[task.guest].add(task)
        self._by_span.add(task)

    def with_worker(self, node: str, pid: str) -> GuestRequest | None:
        """Return the last task that had a process ID."""
        return self._by_worker.get((node, pid))

    def last_of(self, guest: str, *types: str) -> GuestRequest | None:
        """Return the last task of a guest that has one of these types."""
        tasks = filter(None, map(self._by_guest[guest].get, types))
        return max(tasks, key=lambda task: task.at.us, default=None)

    def running_at(self, at: Instant) -> list[GuestRequest]:
        """Return the tasks of all nodes that are known to have been running at a time, the latest first."""
        return _select_running(self._by_span, at)

    def moves_running_at(self, guest: str, at: Instant) -> list[GuestRequest]:
        """Return the same for the migrations of one guest. Thousands of other tasks may run after a mass failure."""
        return _select_running(self._moves_by_guest[guest], at) if guest in self._moves_by_guest else []

    def has_carried_out(self, request: Action | GuestRequest, task_type: str) -> bool:
        """Return whether a request already has its task of this type, so that it explains no further one."""
        return (id(request), task_type) in self._carried_out


def _index_by_span() -> SpanIndex[GuestRequest]:
    return SpanIndex((), lambda task: span_of_times(task.at, task.end))


def _select_running(tasks: SpanIndex[GuestRequest], at: Instant) -> list[GuestRequest]:
    return [task for task in reversed(tasks.around(at, SECOND)) if task.was_running_at(at)]
