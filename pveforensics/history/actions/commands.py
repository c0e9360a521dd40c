"""The commands that were run through sudo or by cron."""

import functools
import posixpath
import re
from collections.abc import Iterator, Sequence

from msgspec import Struct, convert
from msgspec.structs import replace

from pveforensics.common.command_lines import shorten_command, split_commands, split_script
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.resources import CONFIGURATION, resource_on
from pveforensics.history.actions.signals import interpret_signal
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.model.actions import CRON_JOB, Action, ActionTrace, Login, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.edit_phrases import EditPhrase
from pveforensics.resources import read_table
from pveforensics.timebase import HOUR, MINUTE, Instant


class _CommandForm(Struct, frozen=True, forbid_unknown_fields=True):
    """One entry of commands.toml."""

    match: str
    kind: ResourceKind
    verb: Verb = Verb.RUN
    name: str = ""
    part: str = ""
    detail: str = ""
    says: tuple[str, str, str] | None = None
    """A closer verb, its object and the rest, in which `{name}` is the resource. Named groups can be used too."""
    is_reversal: bool = False
    is_routine: bool = False
    is_of_cluster: bool = False
    """Whether it changes its resource for all nodes."""


_TABLE = read_table(__file__, "commands.toml")
_FORMS = convert(_TABLE["commands"], list[_CommandForm])
_READ_ONLY = LazyPattern(_TABLE["read_only"])
_INTERACTIVE = LazyPattern(_TABLE["interactive"])
_BULK = LazyPattern(_TABLE["bulk"])
_WRITES_FILE = LazyPattern(r">>? ?/(?!dev/|tmp/)")
_SUDO = LazyPattern(
    r"(?<!\S)(?P<user>[\w.@\\-]+) : (?:TTY=\S+ ; )?PWD=(?P<directory>.*?) ; (?:.*? ; )?COMMAND=(?P<command>.+)"
)
_CRON = LazyPattern(r"\) CMD \((?P<script>.+)\)")
_DIRECTORY_OF_PROGRAM = LazyPattern(r"^/\S*/")
_TAKES_FILES = ("rm", "rmdir", "unlink", "cp", "mv", "nano", "vi", "vim", "touch")
_OPERAND = LazyPattern(r"(?<![^\s,])(?:[\w.-]*[/@][^\s,]+|(?:vm|ct):\d+|[\w.-]+:(?:vm|base|subvol)-\S+)")
_LONGEST_COMMAND = 200


@remembered
def logged_commands(view: TimelineIndex) -> Sequence[Action]:
    """Return the commands of sudo and cron by time. Those of one line are in the order in which they run."""
    return sorted((*find_commands(view), *find_cron_commands(view)), key=lambda command: command.at.us)


@remembered
def commands_on(view: TimelineIndex, node: str) -> TimeSequence[Action]:
    """Return the same commands of one node, for queries by time."""
    own = (command for command in logged_commands(view) if command.node == node)
    return TimeSequence(own, lambda command: command.at)


def find_commands(view: TimelineIndex) -> Iterator[Action]:
    """Yield what each sudo command that can change something did, once for each of its resources."""
    for event in (event for node in view.nodes for event in view.events_of_program(node, "sudo")):
        typed = _SUDO.search(event.text)
        if event.at is None or typed is None:
            continue
        line = _without_directory(typed["command"])
        parts = map(_without_directory, split_commands(line))
        changing = [part for part in parts if event.kind != "sudo.command" or not is_read_only(part)]
        request = Action(event.at, event.node, Verb.RUN, None, ActionTrace.REQUEST, event.evidence[:1], typed["user"])
        known = [action for part in changing for action in _interpret_part(view, request, part, typed["directory"])]
        if changing and not known:
            yield with_command(request, shorten_command(line))
        yield from known


def has_run_unlogged_work(view: TimelineIndex, login: Login, at_us: int) -> bool:
    """Return whether an account can have done something as root that sudo did not log.

    That takes a recent shell or editor, or a command that may still be running. The queries of monitoring are neither.
    """
    since_us = max(login.start.us, at_us - HOUR)
    for at, event in view.events_between(login.node, since_us, at_us, "sudo.command", "change.network_command"):
        typed = _SUDO.search(event.text)
        if typed is None or typed["user"] != login.user:
            continue
        command = _without_directory(typed["command"])
        is_running = at_us - at.us <= MINUTE and not is_read_only(command)
        if is_running or _INTERACTIVE.fullmatch(command):
            return True
    return False


def find_cron_commands(view: TimelineIndex) -> Iterator[Action]:
    """Yield what cron may have asked for. Its scripts have conditions, so only a later trace shows that it did."""
    for at, event in view.events_of_all("cron.command"):
        if found := _CRON.search(event.text):
            yield from (replace(part, actor=CRON_JOB) for part in interpret_script(view, at, event, found["script"]))


def interpret_script(view: TimelineIndex, at: Instant, event: Event, script: str) -> Iterator[Action]:
    """Yield the known commands of a script of one line that an event shows."""
    request = Action(at, event.node, Verb.RUN, None, ActionTrace.REQUEST, event.evidence[:1])
    for part in split_script(script):
        yield from _interpret_part(view, request, _without_directory(part.strip()), "")


def _without_directory(command: str) -> str:
    return _DIRECTORY_OF_PROGRAM.sub("", command)


def _interpret_part(view: TimelineIndex, request: Action, part: str, directory: str) -> Iterator[Action]:
    """Yield the actions of one command of a script, if it is known."""
    shown = _with_absolute_paths(shorten_command(part), directory)
    actions = interpret_command(view, with_command(request, shown))
    return (action for action in actions if action.resource or _BULK.match(shown))


def _with_absolute_paths(command: str, directory: str) -> str:
    program, *arguments = command.split(" ")
    if program not in _TAKES_FILES or not directory.startswith("/") or " " in directory:
        return command
    resolved = (word if word.startswith(("-", "/", "[")) else posixpath.join(directory, word) for word in arguments)
    return " ".join((program, *resolved))


def with_command(action: Action, command: str) -> Action:
    """Return an action with a command that may be shown, and with its operands. `cp` only reads the first ones."""
    operands = _OPERAND.findall(command)
    is_copy = command.startswith(("cp ", "install ", "ln "))
    return replace(action, command=command[:_LONGEST_COMMAND], operands=tuple(operands[-1:] if is_copy else operands))


@functools.lru_cache(maxsize=2**9)
def is_read_only(command: str) -> bool:
    """Return whether a command changes nothing."""
    is_query = any(map(_READ_ONLY.fullmatch, (command, shorten_command(command))))
    return is_query and not _WRITES_FILE.search(command)


def interpret_command(view: TimelineIndex, action: Action) -> Iterator[Action]:
    """Yield an action with the verb and each resource of its command, or unchanged if the command is not known."""
    if known := _find_form(action.command):
        yield from _apply_form(view, action, *known)
    else:
        yield from interpret_signal(view, action) or [action]


@functools.lru_cache(maxsize=2**9)  # Scripts and monitoring repeat their commands.
def _find_form(command: str) -> tuple[_CommandForm, re.Match[str]] | None:
    return next(((form, found) for form in _FORMS if (found := re.match(form.match, command))), None)


def _apply_form(view: TimelineIndex, action: Action, form: _CommandForm, found: re.Match[str]) -> Iterator[Action]:
    groups = found.groupdict()
    word = groups.get("verb", form.verb)
    verb = Verb(_TABLE["verbs"].get(word, word))
    action = replace(
        action, verb=verb, detail=found.expand(form.detail), options=tuple(groups.get("option", "").split())
    )
    action = replace(action, is_routine=form.is_routine, is_reversal=form.is_reversal)
    program = action.command.partition(" ")[0]
    node = "" if form.is_of_cluster else action.node
    default_name = action.node if form.kind is ResourceKind.NODE else form.name
    for name in [name.rstrip("/") or name for name in groups.get("names", "").split()] or [default_name]:
        is_vmid = form.kind is ResourceKind.GUEST and name.isdigit()
        resource = resource_on(node, form.kind, name_guest(view, name, program) if is_vmid else name)
        is_guest_file = resource.kind is not form.kind
        phrase = EditPhrase(*(template.format(name=name, **groups) for template in form.says)) if form.says else None
        yield replace(action, resource=resource, part=CONFIGURATION if is_guest_file else form.part, phrase=phrase)
