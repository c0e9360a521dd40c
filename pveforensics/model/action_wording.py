"""The sentence for an action, or for several that differ only in their resource."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.marks import WITHHELD
from pveforensics.model import join_names
from pveforensics.model.actions import JOBS, NETWORKING, START_AT_BOOT, THROUGH_HA, Action, Login, Verb
from pveforensics.model.change_wording import name_subject
from pveforensics.model.changes import Change
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.edit_phrases import EditPhrase
from pveforensics.model.wording import list_guests, list_nodes, sort_names

_IRREGULAR_PARTICIPLES: dict[str, str] = {
    Verb.BACK_UP: "backed up",
    Verb.RESET: "reset",
    Verb.ROLL_BACK: "rolled back",
    Verb.RUN: "run",
    Verb.SET: "set",
    Verb.SHUT_DOWN: "shut down",
    Verb.STOP: "stopped",
}
_KINDS_WITH_PLAIN_NAME = (
    ResourceKind.SERVICE,
    ResourceKind.FILE,
    ResourceKind.PATH,
    ResourceKind.NODE,
    ResourceKind.FUNCTION,
)
_WORDS_OF_KINDS = {
    ResourceKind.NIC: "interface",
    ResourceKind.VOLUME_GROUP: "volume group",
    ResourceKind.THIN_POOL: "thin pool",
}
_MOST_NAMES = 4


def describe_actions(actions: Sequence[Action], *, names_node: bool = True, had_effect: bool = False) -> str:
    """Return a sentence without its period, such as `ops@pve tried to start VM 100 and VM 101`.

    `had_effect` is for a trigger or a fix, which was carried out even if systemd logged nothing about it.
    """
    first = actions[0]
    thing, is_plural = _name_object(actions)
    detail = _name_detail(actions)
    nodes = _name_nodes(actions) if names_node else ""
    if nodes and (placed := _name_each_on_its_node(actions)):
        thing, nodes = placed, ""
    ending = nodes + detail if first.verb in (Verb.START, Verb.FORCE) else detail + nodes
    has_failed = first.has_succeeded is False
    participle = _participle(first)
    if request := _name_unconfirmed_request(actions, thing, ending, had_effect=had_effect):
        return f"{request} was requested{_by_whom(first)}"
    if _has_logged_actor(first):
        actor = first.actor.capitalize() if first.actor in JOBS else first.actor
        past = "ran" if first.verb is Verb.RUN else participle
        return f"{actor} {f'tried to {_verb_of(first)}' if has_failed else past} {thing}{ending}"
    ending += _circumstance(first)
    if has_failed:
        return f"An attempt was made to {_verb_of(first)} {thing}{ending}"
    # Names keep their case at the start of a sentence.
    is_name = _begins_with_name(first.resource) and thing.startswith(_list_resources(actions)[0])
    subject = thing if is_name else thing[:1].upper() + thing[1:]
    return f"{subject} {'were' if is_plural else 'was'} {participle}{ending}"


def _name_each_on_its_node(actions: Sequence[Action]) -> str:
    """Return `VM 100 on b and VM 101 on a` where the nodes had different objects. Two lists would read as pairs."""
    first = actions[0]
    has_plain_object = not (first.phrase or first.part or first.verb is Verb.RUN)
    by_node = group_by_key((action.node, action) for action in actions)
    if not has_plain_object or "" in by_node or _list_resources(actions)[1] > _MOST_NAMES:
        return ""
    listed = {node: _list_resources(by_node[node]) for node in sort_names(by_node)}
    if len(set(listed.values())) == 1:
        return ""
    *others, last = (f"{names} on {node}" for node, (names, _) in listed.items())
    has_inner_list = any(count > 1 for _, count in listed.values())
    return f"{', '.join(others)}{',' if has_inner_list else ''} and {last}"


def _name_unconfirmed_request(actions: Sequence[Action], thing: str, ending: str, *, had_effect: bool) -> str:
    """Return what was asked for, or an empty string if the logs show that it was carried out or failed."""
    first = actions[0]
    if first.is_unconfirmed_migration:
        return f"The migration of {thing}{ending}"
    if any(action.is_unconfirmed_reboot for action in actions):
        return f"A reboot of {thing}"
    if all(action.is_overdue_shutdown for action in actions):
        return f"A shutdown of {thing}"
    if first.verb is Verb.BACK_UP and all(action.has_succeeded is None for action in actions):
        return f"A backup of {thing}"
    if first.is_idle_stop:
        return f"A stop of {thing}"
    if not had_effect and all(map(_is_unconfirmed_restart, actions)):
        return f"A restart of {thing}{ending}"
    if first.is_unconfirmed_start or (first.detail == THROUGH_HA and first.has_succeeded is None):
        return f"A {first.verb} of {thing} {THROUGH_HA}"
    return ""


def _is_unconfirmed_restart(action: Action) -> bool:
    """Return whether only a command line shows the restart of a service, whose name may be mistyped."""
    is_of_service = action.resource is not None and action.resource.kind is ResourceKind.SERVICE
    return action.verb is Verb.RESTART and is_of_service and bool(action.command) and action.end is None


def describe_deed(action: Action, *alike: Action, is_earlier: bool = False, names_node: bool = True) -> str:
    """Return the clause for a trigger or a fix within a sentence. One with an account can be in the past perfect."""
    if is_earlier and action.author:
        nodes = _name_nodes([action]) if names_node else ""
        thing = name_object(action) + _name_detail([action])
        return f"{action.author} had {_participle(action)} {thing}{nodes}"
    sentence = describe_actions([action, *alike], names_node=names_node, had_effect=True)
    names = (one.resource.name for one in (action, *alike) if one.resource)
    is_name = sentence.partition(" ")[0].rstrip(",") in (action.actor, "VM", "CT", "HA", *names)
    return sentence if is_name else sentence[:1].lower() + sentence[1:]


def name_command(actions: Sequence[Action]) -> str:
    """Return the command of a step in parentheses, without a path that the sentence has."""
    first = actions[0]
    program = first.command.partition(" ")[0]
    has_one_program = all(action.command.partition(" ")[0] == program for action in actions)
    if first.verb is Verb.RUN or not program or not has_one_program:
        return ""
    is_whole = WITHHELD not in first.command and all(action.command == first.command for action in actions)
    # sudo doubles each backslash in its log, so such a command is neither readable nor as it was typed.
    if not is_whole or "\\" in first.command:
        return f" (with `{program}`)"
    head, _, last = first.command.rpartition(" ")
    repeats_path = "/" in last and first.resource is not None and last == first.resource.name and "/" not in head
    return f" (with `{head}`)" if repeats_path and first.verb is Verb.REMOVE else f" (`{first.command}`)"


def describe_edit(action: Action) -> str:
    """Return a clause without the actor and the node, such as `the cores option of VM 100 was set to 8`."""
    return f"{name_object(action)} was {_participle(action)}{_name_detail([action])}"


def describe_setting(change: Change, phrase: EditPhrase) -> str:
    """Return the clause for a changed setting, such as `ops@pve moved the NIC of VM 100 to bridge vmbr1`."""
    thing, rest = phrase.words_for(name_subject(change.subject))
    participle = _participle_of(phrase.verb)
    deed = f"{change.actor} {participle} {thing}" if change.actor else f"{thing} was {participle}"
    return f"{deed} {rest}".rstrip()


def name_object(action: Action) -> str:
    """Return the words for what an action concerns, such as `the configuration of CT 200`."""
    return _name_object([action])[0]


def _verb_of(action: Action) -> str:
    return action.phrase.verb if action.phrase else action.verb


def _participle(action: Action) -> str:
    if action.verb in (Verb.STOP, Verb.ABORT) and action.command.startswith(("kill", "pkill ")):
        return "killed"
    return _participle_of(_verb_of(action))


def _participle_of(verb: str) -> str:
    return _IRREGULAR_PARTICIPLES.get(verb) or f"{verb.removesuffix('e')}ed"


def describe_login(login: Login) -> str:
    """Return a clause such as `root was logged in from 192.0.2.5`."""
    origin = f"from {login.address}" if login.address else "at a console"
    return f"{login.user} was logged in {origin}"


def name_resource(resource: Resource) -> str:
    """Return the words for a resource without its node, such as `VM 100`, `pveproxy` or `storage nas`."""
    if resource.name == NETWORKING:
        return "the network"
    if resource.kind in _KINDS_WITH_PLAIN_NAME:
        return resource.name
    if resource.kind is ResourceKind.DATASET and "@" in resource.name:
        return f"snapshot {resource.name}"
    return name_subject(f"{_WORDS_OF_KINDS.get(resource.kind, resource.kind)}:{resource.name}")


def _begins_with_name(resource: Resource | None) -> bool:
    if resource is None or resource.kind is ResourceKind.FUNCTION:
        return False
    return resource.kind in _KINDS_WITH_PLAIN_NAME and resource.name != NETWORKING


def _has_logged_actor(action: Action) -> bool:
    return bool(action.actor) and action.actor != START_AT_BOOT and not action.login


def _by_whom(action: Action) -> str:
    return f" by {action.actor}" if _has_logged_actor(action) else _circumstance(action)


def _circumstance(action: Action) -> str:
    if action.login:
        return f" while {describe_login(action.login)}" if action.live_login else ""
    return " automatically at boot" if action.actor == START_AT_BOOT else ""


def _name_object(actions: Sequence[Action]) -> tuple[str, bool]:
    """Return the words for what was acted on, and whether they are a plural."""
    first = actions[0]
    if first.verb is Verb.RUN and first.command:
        return f"`{first.command}`", False
    listed, count = _list_resources(actions)
    if first.phrase:
        return first.phrase.words_for(listed)[0], False
    if first.part:
        are_options = first.verb is Verb.CHANGE and len(first.options) > 1
        return f"{first.part} of {listed}" if listed else first.part, are_options
    return listed, count > 1


def _name_detail(actions: Sequence[Action]) -> str:
    """Return the words that follow the object, with a space before them."""
    first = actions[0]
    detail = first.phrase.words_for(_list_resources(actions)[0])[1] if first.phrase else first.detail
    return f" {detail}" if detail else ""


def _list_resources(actions: Sequence[Action]) -> tuple[str, int]:
    """Return the names of the resources as a list in words, and their number."""
    if actions[0].guest:
        guests = {action.guest for action in actions}
        return list_guests(guests, _MOST_NAMES), len(guests)
    resources = {action.resource for action in actions}
    names = {name_resource(resource) for resource in resources if resource and resource.name}
    return join_names(sort_names(names), _MOST_NAMES), len(names)


def _name_nodes(actions: Sequence[Action]) -> str:
    """Return where the actions took place, if that says something about them."""
    first = actions[0]
    is_of_node = first.resource is None or bool(first.resource.node)
    nodes = {action.node for action in actions} - {""}
    if nodes and (is_of_node or first.verb in (Verb.START, Verb.FORCE, Verb.RUN)):
        return f" on {list_nodes(nodes)}"
    return ""
