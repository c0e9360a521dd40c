"""Words the return of a node, a link or a server as a step of the response."""

from collections.abc import Iterator, Sequence

from pveforensics.incidents.comebacks import Comeback, ComebackKind
from pveforensics.model import join_names
from pveforensics.model.response import ActionResult, ResponseStep
from pveforensics.model.wording import sort_names
from pveforensics.timebase import MINUTE

_MOST_STEPS = 6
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


def write_comebacks(comebacks: Sequence[Comeback]) -> Iterator[ResponseStep]:
    """Yield one step for the returns of a kind within a minute. Of a long series, the last ones matter."""
    for group in _group(comebacks)[-_MOST_STEPS:]:
        last = group[-1]
        is_bound = last.at.meaning.is_latest
        clause = _describe(group) + _name_nodes(group, comebacks)
        sentence = clause if _CLAUSES[last.kind].startswith("{") else clause[0].upper() + clause[1:]
        yield ResponseStep(
            at=last.at,
            node=last.disruption.resource.node or _node_of(last),
            actor=None,
            text=f"{sentence} by this time." if is_bound else f"{sentence}.",
            result=ActionResult.ENDED,
            basis="inferred" if is_bound else "logged",
            evidence=last.evidence,
            automatic=True,
            routine=last.kind is ComebackKind.NODE,
        )


def _name_nodes(group: Sequence[Comeback], comebacks: Sequence[Comeback]) -> str:
    """Return the nodes on which storages returned, if they returned on other nodes at another time."""
    names = {back.name for back in group if back.kind.is_of_storage}
    nodes = {back.disruption.resource.node for back in group}
    alike = (back for back in comebacks if back.kind is group[0].kind and back.name in names)
    elsewhere = {back.disruption.resource.node for back in alike} - nodes
    return f" on {join_names(sort_names(nodes), _MOST_NAMES)}" if elsewhere and all(nodes) else ""


def _node_of(back: Comeback) -> str:
    return back.evidence[0].node if back.kind is ComebackKind.ONE_INSTANCE else back.name


def _describe(group: Sequence[Comeback]) -> str:
    names = sort_names({back.name for back in group})
    if len(group) == 1 and (loss := group[0].missing_port):
        instead = "" if loss["restored_port"] == loss["port"] else f" instead of {loss['port']}"
        return f"bridge {loss['bridge']} on {names[0]} came up with port {loss['restored_port']}{instead}"
    plural, each = ("s", "each of ") if len(names) > 1 else ("", "")
    node = group[0].ended_on
    clause = _INSTANCE_ON_NODE if node else _CLAUSES[group[0].kind]
    return clause.format(names=join_names(names, _MOST_NAMES), s=plural, each=each, node=node)


def _group(comebacks: Sequence[Comeback]) -> list[list[Comeback]]:
    groups: list[list[Comeback]] = []
    latest: dict[tuple[ComebackKind, str], list[Comeback]] = {}
    for back in comebacks:
        key = back.kind, back.ended_on
        if key not in latest or back.at.us - latest[key][0].at.us > MINUTE:
            latest[key] = []
            groups.append(latest[key])
        latest[key].append(back)
    return groups
