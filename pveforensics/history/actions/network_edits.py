"""Which actions change the network or the firewall of a node, and which ones apply such a change."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.actions import NETWORKING, Action, Verb
from pveforensics.model.dependencies import Resource, ResourceKind

_INTERFACES = "/etc/network/interfaces"
_HOST_FIREWALLS = ("/cluster.fw", "/host.fw")
_CHANGES_PATH = LazyPattern(
    r"ip (?:-\w )?(?:r|route|a|addr|address) (?:add|del|delete|replace|change|flush)\b|route (?:add|del)\b"
    r"|ip (?:l|link) set .*\b(?:(?:no)?master|mtu|name|down)\b|brctl (?:add|del)if|bridge vlan del|ovs-vsctl del"
)
_OF_HOST = LazyPattern(
    r"^ip (?:-\w )?(?:r|route|a|addr|address) |^route | -[AIP] (?:INPUT|OUTPUT)\b|^nft .* (?:input|output) "
    r"|^sed .*s\W+(?:address|gateway|\d+\\?\.\d+)\b"
)
_NIC = r"(?:en[opsx]|eth|nic|bond)\w*\d"
_REPLACES_PORT = LazyPattern(rf"^sed .*(?:bridge.ports|s\W{_NIC}\W{_NIC})")
_DETACHES_PORT = LazyPattern(
    rf"(?:ip (?:l|link) set (?:dev )?(?=\S+ nomaster)|(?:brctl delif|ovs-vsctl del-port) \S+ )(?P<port>{_NIC})"
)
_ADDS_ROUTE = LazyPattern(
    r"(?:ip (?:-\w )?(?:r|route) (?:add|replace)(?: blackhole| unreachable| prohibit)?|route add -net)"
    r" (?P<network>\S+/\d+)\b(?! dev vmbr)"
)
_ONLY_ADMITS = LazyPattern(r"(?i)(?: -[AI] | add | insert | create ).*\baccept\b")
_DELETES_BLOCK = LazyPattern(r"ip6?tables (?:.* )?-D .*-j (?:DROP|REJECT)\b")


def is_network_edit(action: Action) -> bool:
    """Return whether a command changed a route, an address, a bridge port or the firewall of a node."""
    return acts_at_once(action) or edits_interfaces(action)


def affects_only_host(edit: Action) -> bool:
    """Return whether a network edit concerns an address, a route or the node's own traffic, and nothing bridged."""
    is_of_host_firewall = edit.resource is not None and edit.resource.name.endswith("/host.fw")
    return is_of_host_firewall or _OF_HOST.search(edit.command) is not None


def replaces_port(edit: Action) -> bool:
    """Return whether an edit of /etc/network/interfaces gave a bridge or bond another port."""
    return edits_interfaces(edit) and _REPLACES_PORT.search(edit.command) is not None


def detached_port(edit: Action) -> str:
    """Return the NIC or bond that a command took out of its bridge, or an empty string."""
    found = _DETACHES_PORT.match(edit.command)
    return found["port"] if found else ""


def stopped_interface(edit: Action) -> str:
    """Return the interface that a command set down or deleted, or an empty string."""
    if edit.resource is None or edit.resource.kind is not ResourceKind.NIC:
        return ""
    return edit.resource.name if edit.verb in (Verb.STOP, Verb.REMOVE) else ""


def routed_network(edit: Action) -> str:
    """Return the network that a command routed elsewhere than directly to a bridge, or an empty string."""
    route = _ADDS_ROUTE.match(edit.command)
    return route["network"] if route else ""


def acts_at_once(action: Action) -> bool:
    """Return whether a command needs no reload. pve-firewall reads its files every ten seconds."""
    resource = action.resource
    if resource is None or not action.command or action.guest:
        return False
    if resource.kind is ResourceKind.FIREWALL:
        return not _ONLY_ADMITS.search(action.command)
    if resource.kind is ResourceKind.FILE:
        return action.verb is Verb.CHANGE and resource.name.endswith(_HOST_FIREWALLS)
    return _CHANGES_PATH.match(action.command) is not None


def lifts_block(action: Action) -> bool:
    """Return whether a command deleted a rule that dropped packets, which cannot cut a connection."""
    return _DELETES_BLOCK.match(action.command) is not None


def edits_interfaces(action: Action) -> bool:
    """Return whether a command edited /etc/network/interfaces, which takes effect only when it is read again."""
    is_of_file = action.resource == Resource(ResourceKind.FILE, _INTERFACES, action.node)
    return is_of_file and bool(action.command) and action.verb in (Verb.CHANGE, Verb.RUN)


def reads_interfaces(action: Action) -> bool:
    """Return whether an action applies /etc/network/interfaces."""
    resource = action.resource
    if resource is None:
        return False
    is_of_network = resource.name == NETWORKING or resource.kind in (ResourceKind.NIC, ResourceKind.NODE)
    return is_of_network and action.verb in (Verb.RELOAD, Verb.RESTART, Verb.START, Verb.REBOOT, Verb.BOOT)
