"""Words the return of a node, a link or a server."""

from collections.abc import Sequence

from pveforensics.incidents.comebacks import Comeback, ComebackKind
from pveforensics.model import join_names
from pveforensics.model.wording import sort_names

_MOST_NAMES = 4
_CLAUSES = {
    ComebackKind.NODE: "{names} finished booting and rejoined the cluster",
    ComebackKind.SERVICES: "the services that had failed started when {names} booted",
    ComebackKind.BOOT: "{names} left emergency mode and finished booting",
    ComebackKind.LINK: "the corosync connection of {names} came back",
    ComebackKind.UPLINK: "the network connection of {names} came back",
    ComebackKind.QDEVICE: "{names} reached the QDevice again",
    ComebackKind.WRITES: "storage{s} {names} became usable again",
    ComebackKind.SPACE: "storage{s} {names} had free space again",
    ComebackKind.ONE_INSTANCE: "one of the two instances of {each}{names} ended",
    ComebackKind.SERVER: "storage{s} {names} came back online",
}
_INSTANCE_ON_NODE = "the instance{s} of {names} on {node} ended"


def word_comebacks(group: Sequence[Comeback], comebacks: Sequence[Comeback]) -> str:
    """Return the sentence on some returns of a kind, which are among these `comebacks`."""
    last = group[-1]
    clause = _describe(group) + _name_nodes(group, comebacks)
    sentence = clause if _CLAUSES[last.kind].startswith("{") else clause[0].upper() + clause[1:]
    return f"{sentence}."


def _name_nodes(group: Sequence[Comeback], comebacks: Sequence[Comeback]) -> str:
    """Return the nodes on which storages returned, if they returned on other nodes at another time."""
    names = {back.name for back in group if back.kind.is_of_storage}
    nodes = {back.disruption.resource.node for back in group}
    alike = (back for back in comebacks if back.kind is group[0].kind and back.name in names)
    elsewhere = {back.disruption.resource.node for back in alike} - nodes
    return f" on {join_names(sort_names(nodes), _MOST_NAMES)}" if elsewhere and all(nodes) else ""


def _describe(group: Sequence[Comeback]) -> str:
    names = sort_names({back.name for back in group})
    if len(group) == 1 and (loss := group[0].missing_port):
        instead = "" if loss["restored_port"] == loss["port"] else f" instead of {loss['port']}"
        return f"bridge {loss['bridge']} on {names[0]} came up with port {loss['restored_port']}{instead}"
    plural, each = ("s", "each of ") if len(names) > 1 else ("", "")
    node = group[0].ended_on
    clause = _INSTANCE_ON_NODE if node else _CLAUSES[group[0].kind]
    return clause.format(names=join_names(names, _MOST_NAMES), s=plural, each=each, node=node)
