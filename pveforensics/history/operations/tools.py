"""Finds who ran the tool that started a task: a user of sudo, a line of cron, or the unit that a binary journal shows."""

from collections.abc import Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.commands import commands_on
from pveforensics.history.actions.logins import logins_at
from pveforensics.history.operations.earlier_tasks import EarlierTasks
from pveforensics.history.operations.parents import is_same_boot
from pveforensics.history.operations.record import LAUNCH_US, GuestRequest
from pveforensics.history.operations.site_units import has_timer
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import CRON_JOB, SCHEDULER, TIMER, Action
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND, Instant

_SLEEP = LazyPattern(r"\bsleep (?P<count>\d{1,9})(?P<unit>[smhd]?)\b")
_UNITS_OF_SLEEP = {"": SECOND, "s": SECOND, "m": MINUTE, "h": HOUR, "d": DAY}


def find_command(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> Action | None:
    """Return the very command that started a task. One that merely ran at that time proves nothing."""
    recent = commands_on(view, task.node).between(task.at.us - LAUNCH_US, task.at.us + SECOND)
    latest_first = sorted(recent, key=lambda command: -command.at.us)
    for command in (*latest_first, *_rest_of_scripts(view, earlier, task)):
        if not starts_task(command, task) or earlier.has_carried_out(command, task.type):
            continue
        if command.actor != CRON_JOB or origin_of_tool(view, task.node, task.guest, task.at) in ("", CRON_JOB):
            return command
    return None


def starts_task(command: Action, task: GuestRequest) -> bool:
    """Return whether a command has the tool, the verb and the guest of a task. A tool logs a task under its own name."""
    arguments = command.command.replace("/", " ").split()
    if not arguments or task.program not in ("", arguments[0]):
        return False
    if not command.guest or not task.guest:
        return task.type in arguments
    definition = task.definition
    has_same_verb = command.verb in (definition.verb, definition.command_verb) and command.part == definition.part
    return has_same_verb and command.guest in task.guest.split()


def _rest_of_scripts(view: TimelineIndex, earlier: EarlierTasks, task: GuestRequest) -> Iterator[Action]:
    """Yield the later commands of the one-line scripts that were still running. Only their beginning is logged."""
    previous = earlier.last_commanded.get(task.node)
    if previous and previous.command and previous.end and task.at.us - previous.end.us <= LAUNCH_US:
        yield from _commands_after(view, previous.command)
    previous = earlier.last_power_task.get(task.guest)
    if previous is None or previous.command is None or not is_same_boot(view, previous, task):
        return
    # A script can fail at any other command, and a person in a shell then finishes its work.
    is_due = task.at.us <= (previous.end or previous.at).us + _sleep_us(previous.command) + LAUNCH_US
    if previous.has_succeeded and (is_due or not logins_at(view, task.node, task.at.us, task.at.us)):
        yield from _commands_after(view, previous.command)


def _sleep_us(command: Action) -> int:
    """Return how long the script of a command sleeps in all."""
    sleeps = (found for line in command.evidence[:1] for found in _SLEEP.finditer(line.text))
    return sum(int(found["count"]) * _UNITS_OF_SLEEP[found["unit"]] for found in sleeps)


def _commands_after(view: TimelineIndex, command: Action) -> list[Action]:
    simultaneous = commands_on(view, command.node).between(command.at.us, command.at.us)
    script = [other for other in simultaneous if other.evidence == command.evidence]
    return script[script.index(command) + 1 :] if command in script else []


def origin_of_tool(view: TimelineIndex, node: str, guest: str, started: Instant) -> str:
    """Return the account whose shell ran a tool, or the job within which it ran. Only a binary journal shows that."""
    for _, origin in view.events_between(node, started.us - SECOND, started.us + SECOND, "journal_origin"):
        if origin.fields["vmid"] == guest.partition(":")[2]:
            return origin.fields["user"] or _name_job(view, node, origin.fields["unit"])
    return ""


def _name_job(view: TimelineIndex, node: str, unit: str) -> str:
    if unit in ("cron.service", "anacron.service"):
        return CRON_JOB
    return TIMER if has_timer(view, node, unit.removesuffix(".service")) else SCHEDULER
