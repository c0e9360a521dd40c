"""Determines which nodes and servers a node still reaches after corosync links have failed."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from enum import Enum, auto

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import distinct_lines
from pveforensics.model import Evidence
from pveforensics.outlook.cluster_state import ClusterNode, ClusterState, NetworkAddress
from pveforensics.setup.collected.interfaces import Subnet
from pveforensics.whatif.failures import Failure, FailureKind

FailedLinks = Mapping[str, Sequence[int]]
"""The numbers of the failed links of each node that has any."""


class RouteStatus(Enum):
    """Whether a node still reaches a server."""

    INTACT = auto()
    VIA_GATEWAY = auto()
    """The server is in no subnet of the node. It counts as reachable, although the gateway may be on a failed link."""
    UNKNOWN = auto()
    LOST = auto()


class ServerRoute(Struct, frozen=True):
    """The route from a node to a server, and the failed link that affects or may affect it."""

    status: RouteStatus
    link: int | None = None
    evidence: tuple[Evidence, ...] = ()


class NodeMesh(Struct, frozen=True):
    """Nodes that are connected directly or through other nodes. Only those in `core` reach all the others."""

    nodes: frozenset[str]
    core: frozenset[str]


def failed_links(state: ClusterState, failures: Iterable[Failure], running: Collection[str]) -> FailedLinks:
    """Return the failed links of the running nodes. A second link in the same subnet fails with the first."""
    numbers: dict[str, set[int]] = {}
    for failure in failures:
        if failure.kind is not FailureKind.LINK or failure.link is None:
            continue
        for name in running:
            node = state.nodes[name]
            if failure.node in ("", name) and failure.link in node.links:
                numbers.setdefault(name, set()).update(_links_in_network(state, node, failure.link))
    return {name: sorted(links) for name, links in numbers.items()}


def _links_in_network(state: ClusterState, node: ClusterNode, number: int) -> list[int]:
    subnet = _subnet_of_link(state, node, number)
    if subnet is None:
        return [number]
    return [number, *(other for other, link in node.links.items() if link.address.ip and link.address.ip in subnet)]


def _subnet_of_link(state: ClusterState, node: ClusterNode, number: int) -> Subnet | None:
    """Return the subnet of a node's link. Without the node's interfaces, another node in that subnet shows it."""
    link = node.links[number]
    if link.subnet is not None or link.address.ip is None:
        return link.subnet
    subnets = (other.links[number].subnet for other in state.nodes.values() if number in other.links)
    return next((subnet for subnet in subnets if subnet is not None and link.address.ip in subnet), None)


def find_meshes(
    state: ClusterState, running: Collection[str], cut: Collection[str], failed: FailedLinks
) -> list[NodeMesh]:
    """Return the groups of running nodes that are connected. Two nodes need a working link with the same number."""
    isolated = []
    linked = []
    for name in running:
        # Without corosync.conf, the nodes are known only to have been connected somehow.
        working = frozenset(state.nodes[name].links or (0,)).difference(failed.get(name, ()))
        if name in cut or not working:
            isolated.append(NodeMesh(frozenset({name}), frozenset({name})))
        else:
            linked.append((working, name))
    nodes_by_links = group_by_key(linked)
    meshes = []
    for link_sets in _join_overlapping(nodes_by_links):
        central = [links for links in link_sets if all(links & other for other in link_sets)]
        nodes = frozenset(name for links in link_sets for name in nodes_by_links[links])
        meshes.append(NodeMesh(nodes, frozenset(name for links in central for name in nodes_by_links[links])))
    return meshes + isolated


def _join_overlapping(link_sets: Iterable[frozenset[int]]) -> list[list[frozenset[int]]]:
    """Group the sets that overlap, directly or through other sets."""
    groups: list[list[frozenset[int]]] = []
    for links in link_sets:
        overlapping = [group for group in groups if any(links & other for other in group)]
        groups = [group for group in groups if group not in overlapping]
        groups.append([links, *(other for group in overlapping for other in group)])
    return groups


def route_to_server(state: ClusterState, name: str, server: NetworkAddress | None, failed: FailedLinks) -> ServerRoute:
    """Return whether a node still reaches a server, which is lost with a link if it is in that link's subnet."""
    node = state.nodes[name]
    numbers = failed.get(name)
    if not numbers:
        return ServerRoute(RouteStatus.INTACT)
    if server is None or server.ip is None:
        return ServerRoute(RouteStatus.UNKNOWN, numbers[0], distinct_lines(server.evidence if server else None))
    subnets = {number: _subnet_of_link(state, node, number) for number in numbers}
    for number, subnet in subnets.items():
        if subnet is not None and server.ip in subnet:
            link = node.links[number]
            lines = distinct_lines(server.evidence, link.address.evidence, link.subnet_evidence)
            return ServerRoute(RouteStatus.LOST, number, lines)
    if without_subnet := [number for number, subnet in subnets.items() if subnet is None]:
        return ServerRoute(RouteStatus.UNKNOWN, without_subnet[0], distinct_lines(server.evidence))
    if node.subnets is not None and not any(server.ip in subnet for subnet in node.subnets):
        return ServerRoute(RouteStatus.VIA_GATEWAY, numbers[0], distinct_lines(server.evidence))
    return ServerRoute(RouteStatus.INTACT)
