"""Decides whether a guest was set to start at boot. What a boot did outranks a file that was written afterward."""

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.moves import moves_of
from pveforensics.index.bundle_time import newest_time
from pveforensics.index.by_node import remembered
from pveforensics.index.finished_tasks import FinishedTask, finished_tasks
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.setup.dated import setup_of
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import SECOND, Instant


def starts_at_boot(view: TimelineIndex, guest: str, node: str, at: Instant | None) -> bool | None:
    """Return whether a guest was set to start with its node at a time, or None if that is unknown."""
    setup = setup_of(view)
    option = setup.option(guest, "onboot", at)
    if option.is_shown or (option.value is not None and option.rewritten is None):
        return option.value == "1" and setup.option(guest, "template", at).value != "1"
    is_known_edit = option.value is not None and option.value != setup.option(guest, "onboot", newest_time(view)).value
    start_of_all = _start_of_all(view, node, at) if at and not is_known_edit else None
    shown = _was_included(view, guest, start_of_all) if start_of_all else None
    return option.value == "1" if shown is None and option.value is not None else shown


def _start_of_all(view: TimelineIndex, node: str, at: Instant) -> FinishedTask | None:
    """Return the task that started the guests in the boot that includes a time."""
    boot = view.boot_at(node, at)
    if boot is None or boot.start is None:
        return None
    task = _starts_of_all(view, node).first_from(boot.start.us)
    return task if task and view.boot_at(node, task.start) is boot else None


@remembered
def _starts_of_all(view: TimelineIndex, node: str) -> TimeSequence[FinishedTask]:
    tasks = (task for task in finished_tasks(view, "startall").get("", ()) if task.node == node)
    return TimeSequence(tasks, lambda task: task.start)


def _was_included(view: TimelineIndex, guest: str, task: FinishedTask) -> bool | None:
    """Return whether the task tried to start a guest, or None if it may have skipped the guest for another reason."""
    requests = requests_between(view, guest, task.start.us - SECOND, task.end.us + SECOND)
    if any(request.type in STARTING_TASKS and request.node == task.node for request in requests):
        return True
    configured = setup_of(view).guest(guest, task.start).value
    if configured is None or configured.lock or not view.covered(task.node, task.start, task.end):
        return None
    return False if moves_of(view, guest).node_at(task.start, task.node) == task.node else None
