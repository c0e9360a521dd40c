"""Finds the command that changed the network or the firewall of a node just before it lost a connection."""

from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.actions import NETWORKING, Action, Verb
from pveforensics.model.dependencies import Resource, ResourceKind

_INTERFACES = "/etc/network/interfaces"
_HOST_FIREWALLS = ("/cluster.fw", "/host.fw")
_CHANGES_PATH = LazyPattern(
    r"ip (?:-\w )?(?:r|route|a|addr|address) (?:add|del|delete|replace|change|flush)\b|route (?:add|del)\b"
    r"|ip (?:l|link) set .*\b(?:(?:no)?master|mtu|name|down)\b|brctl (?:add|del)if|bridge vlan del|ovs-vsctl del"
)
_ONLY_ADMITS = LazyPattern(r"(?i)(?: -[AI] | add | insert | create ).*\baccept\b")


def is_network_edit(action: Action) -> bool:
    """Return whether a command changed a route, an address, a bridge port or the firewall of a node."""
    return _acts_at_once(action) or _edits_interfaces(action)


def find_applied_edit(actions: Sequence[Action], since_us: int) -> Action | None:
    """Return the last network edit among the actions of a node, in order of time, that took effect after a time."""
    applied: list[Action] = []
    pending: list[Action] = []
    for action in actions:
        if _edits_interfaces(action):
            pending.append(action)
        elif _reads_interfaces(action):
            applied += pending if action.last_us >= since_us else ()
            pending = []
        elif _acts_at_once(action) and action.at.us >= since_us:
            applied.append(action)
    return applied[-1] if applied else None


def _acts_at_once(action: Action) -> bool:
    """Return whether a command needs no reload. pve-firewall reads its files every ten seconds."""
    resource = action.resource
    if resource is None or not action.command or action.guest:
        return False
    if resource.kind is ResourceKind.FIREWALL:
        return not _ONLY_ADMITS.search(action.command)
    if resource.kind is ResourceKind.FILE:
        return action.verb is Verb.CHANGE and resource.name.endswith(_HOST_FIREWALLS)
    return _CHANGES_PATH.match(action.command) is not None


def _edits_interfaces(action: Action) -> bool:
    is_of_file = action.resource == Resource(ResourceKind.FILE, _INTERFACES, action.node)
    return is_of_file and bool(action.command) and action.verb in (Verb.CHANGE, Verb.RUN)


def _reads_interfaces(action: Action) -> bool:
    resource = action.resource
    if resource is None:
        return False
    is_of_network = resource.name == NETWORKING or resource.kind in (ResourceKind.NIC, ResourceKind.NODE)
    return is_of_network and action.verb in (Verb.RELOAD, Verb.RESTART, Verb.START, Verb.REBOOT, Verb.BOOT)
