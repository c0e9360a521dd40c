"""The commands that were run through sudo, and those that log themselves."""

import re
from collections.abc import Iterator

from msgspec import Struct, convert
from msgspec.structs import replace

from pveforensics.common.command_lines import shorten_command
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.resources import CONFIGURATION, guest_resource, resource_on
from pveforensics.history.guests.guest_changes import name_guest
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.resources import read_table


class _CommandForm(Struct, frozen=True, forbid_unknown_fields=True):
    """One entry of commands.toml."""

    match: str
    kind: ResourceKind
    verb: Verb = Verb.RUN
    name: str = ""
    part: str = ""
    detail: str = ""


_TABLE = read_table(__file__, "commands.toml")
_FORMS = convert(_TABLE["commands"], list[_CommandForm])
_READ_ONLY = LazyPattern(_TABLE["read_only"])
_COMMAND = LazyPattern(r"(?<!\S)(?P<user>[\w.@\\-]+) : (?:TTY|PWD)=.*? ; COMMAND=(?:/\S*/)?(?P<command>.+)")
_LONGEST_COMMAND = 200


def find_commands(view: TimelineIndex) -> Iterator[Action]:
    """Yield what each command that can change something did, once for each of its resources."""
    for event in (event for node in view.nodes for event in view.events_of_program(node, "sudo")):
        typed = _COMMAND.search(event.text)
        if event.at is None or typed is None:
            continue
        command = shorten_command(typed["command"])[:_LONGEST_COMMAND]
        if event.kind != "sudo.command" or not is_read_only(command):
            action = Action(event.at, event.node, Verb.RUN, None, ActionTrace.REQUEST, event.evidence[:1])
            yield from interpret_command(view, replace(action, actor=typed["user"], command=command))


def is_read_only(command: str) -> bool:
    """Return whether a command line changes nothing."""
    return _READ_ONLY.fullmatch(command) is not None


def interpret_command(view: TimelineIndex, action: Action) -> Iterator[Action]:
    """Yield an action with the verb and each resource of its command, or unchanged if the command is not known."""
    for form in _FORMS:
        if found := re.match(form.match, action.command):
            yield from _apply_form(view, action, form, found)
            return
    yield action


def _apply_form(view: TimelineIndex, action: Action, form: _CommandForm, found: re.Match[str]) -> Iterator[Action]:
    groups = found.groupdict()
    word = groups.get("verb", form.verb)
    action = replace(action, verb=Verb(_TABLE["verbs"].get(word, word)), detail=found.expand(form.detail))
    program = action.command.partition(" ")[0]
    default_name = action.node if form.kind is ResourceKind.NODE else form.name
    for name in groups.get("names", "").split() or [default_name]:
        is_vmid = form.kind is ResourceKind.GUEST and name.isdigit()
        resource = resource_on(action.node, form.kind, name_guest(view, name, program) if is_vmid else name)
        is_guest_file = resource.kind is not form.kind
        yield replace(action, resource=resource, part=CONFIGURATION if is_guest_file else form.part)


def find_unlocks(view: TimelineIndex) -> Iterator[Action]:
    """Yield the runs of `qm unlock` and `pct unlock`, which newer versions log without a user."""
    for at, event in view.events_of_all("lock.manual_unlock"):
        guest = guest_resource(name_guest(view, event.fields["vmid"], event.fields["tool"]))
        yield Action(at, event.node, Verb.UNLOCK, guest, ActionTrace.EFFECT, event.evidence[:1], has_succeeded=True)
