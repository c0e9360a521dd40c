"""Words the return of a node, a link or a server."""

from collections.abc import Sequence

from pveforensics.incidents.recoveries import RecoveryKind, RecoveryStep
from pveforensics.model import join_names
from pveforensics.model.wording import sort_names

_MOST_NAMES = 4
_CLAUSES = {
    RecoveryKind.NODE: "{names} finished booting and rejoined the cluster",
    RecoveryKind.SERVICES: "the services that had failed started when {names} booted",
    RecoveryKind.BOOT: "{names} left emergency mode and finished booting",
    RecoveryKind.LINK: "the corosync connection of {names} came back",
    RecoveryKind.UPLINK: "the network connection of {names} came back",
    RecoveryKind.QDEVICE: "{names} reached the QDevice again",
    RecoveryKind.WRITES: "storage{s} {names} became usable again",
    RecoveryKind.SPACE: "storage{s} {names} had free space again",
    RecoveryKind.ONE_INSTANCE: "one of the two instances of {each}{names} ended",
    RecoveryKind.SERVER: "storage{s} {names} came back online",
}
_INSTANCE_ON_NODE = "the instance{s} of {names} on {node} ended"


def word_recoveries(group: Sequence[RecoveryStep], recoveries: Sequence[RecoveryStep]) -> str:
    """Return the sentence on some returns of a kind, which are among these `recoveries`."""
    last = group[-1]
    clause = _describe(group) + _name_nodes(group, recoveries)
    sentence = clause if _CLAUSES[last.kind].startswith("{") else clause[0].upper() + clause[1:]
    return f"{sentence}."


def _name_nodes(group: Sequence[RecoveryStep], recoveries: Sequence[RecoveryStep]) -> str:
    """Return the nodes on which storages returned, if they returned on other nodes at another time."""
    names = {back.name for back in group if back.kind.is_of_storage}
    nodes = {back.disruption.resource.node for back in group}
    alike = (back for back in recoveries if back.kind is group[0].kind and back.name in names)
    elsewhere = {back.disruption.resource.node for back in alike} - nodes
    return f" on {join_names(sort_names(nodes), _MOST_NAMES)}" if elsewhere and all(nodes) else ""


def _describe(group: Sequence[RecoveryStep]) -> str:
    names = sort_names({back.name for back in group})
    if len(group) == 1 and (loss := group[0].missing_port):
        instead = "" if loss["restored_port"] == loss["port"] else f" instead of {loss['port']}"
        return f"bridge {loss['bridge']} on {names[0]} came up with port {loss['restored_port']}{instead}"
    plural, each = ("s", "each of ") if len(names) > 1 else ("", "")
    node = group[0].ended_on
    clause = _INSTANCE_ON_NODE if node else _CLAUSES[group[0].kind]
    return clause.format(names=join_names(names, _MOST_NAMES), s=plural, each=each, node=node)
