"""What `kill` and `pkill` did: the task, VM or service that each of their processes belonged to."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.resources import guest_resource, resource_on
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.jobs.tasks import NodeTask, tasks_of_node
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.service_table import SERVICES, unit_of_process
from pveforensics.sources.task_types import noun_of_task
from pveforensics.timebase import SECOND

_KILL = LazyPattern(
    r"(?:p?kill|killall)(?: (?:-s |--signal |-)(?:SIG)?(?P<signal>[A-Z]+\d?|\d\d?))?(?: -[-x])?(?P<targets>(?: -?\w\S*)+)"
)
_VERBS_OF_SIGNALS: dict[str | None, Verb] = {
    **dict.fromkeys((None, "2", "INT", "6", "ABRT", "9", "KILL", "11", "SEGV", "15", "TERM"), Verb.STOP),
    **dict.fromkeys(("19", "STOP"), Verb.PAUSE),
    **dict.fromkeys(("18", "CONT"), Verb.RESUME),
    **dict.fromkeys(("1", "HUP"), Verb.RELOAD),
}


def interpret_signal(view: TimelineIndex, command: Action) -> list[Action]:
    """Return an action for each known process to which a command sends a signal."""
    found = _KILL.fullmatch(command.command)
    if found is None or found["signal"] not in _VERBS_OF_SIGNALS:
        return []
    signal = replace(command, verb=_VERBS_OF_SIGNALS[found["signal"]])
    # A negative number is the process group, which the worker of a task leads.
    targets = (target.removeprefix("-") for target in found["targets"].split())
    found_by_target = (next(_on_process(view, signal, target), None) for target in targets)
    return list(filter(None, found_by_target))


def _on_process(view: TimelineIndex, signal: Action, target: str) -> Iterator[Action]:
    """Yield the signal as an action on whatever had a PID or a process name at its time, the most certain first."""
    since_us = view.booted_us(signal.node, signal.at)
    if signal.verb is Verb.STOP:
        yield from _on_task(view, signal, target, since_us)
    for _, start in reversed(view.events_between(signal.node, since_us, signal.at.us, "task.vm_started")):
        if start.fields["pid"] == target:
            yield replace(signal, resource=guest_resource(f"vm:{start.fields['vmid']}"), part="the QEMU process")
    units = _units_with_pid(view, signal, target, since_us) if target.isdigit() else [unit_of_process(target)]
    for unit in filter(None, units):
        yield replace(signal, resource=resource_on(signal.node, ResourceKind.SERVICE, unit))


def _on_task(view: TimelineIndex, signal: Action, pid: str, since_us: int) -> Iterator[Action]:
    for task in (task for task in tasks_of_node(view, signal.node) if task.pid == pid):
        has_begun = task.start is not None and since_us <= task.start.us <= signal.at.us
        is_running = has_begun and (task.end is None or task.end.us >= signal.at.us - SECOND)
        if is_running and (guest := _guest_at(view, task, signal.at.us)):
            part = f"the {noun_of_task(task.type)} task"
            yield replace(signal, verb=Verb.ABORT, resource=guest_resource(guest), part=part)


def _units_with_pid(view: TimelineIndex, signal: Action, pid: str, since_us: int) -> Iterator[str]:
    for unit, service in SERVICES.items():
        lines = view.events_of_program(signal.node, service.process or unit)
        if any(line.at and since_us <= line.at.us <= signal.at.us and pid_of_line(line.text) == pid for line in lines):
            yield unit


def _guest_at(view: TimelineIndex, task: NodeTask, at_us: int) -> str:
    """Return the guest on which a task was working. A backup job goes through several."""
    if task.guest or task.start is None:
        return task.guest
    starts = view.events_between(task.node, task.start.us, at_us, "backup.guest_start")
    own = [start for _, start in starts if pid_of_line(start.text) == task.pid]
    return name_guest(view, own[-1].fields["vmid"]) if own else ""
