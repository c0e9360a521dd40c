"""Determines which shared storages each running node loses."""

from collections.abc import Collection, Mapping

from msgspec import Struct

from pveforensics.index.evidence import distinct_lines
from pveforensics.outlook.cluster_state import ClusterState, SharedStorage
from pveforensics.whatif.connectivity import ConnectivityDoubt, ConnectivityDoubtKind, StorageLoss, StorageLossCause
from pveforensics.whatif.networks import FailedLinks, RouteStatus, ServerRoute, route_to_server


class StorageFaults(Struct, frozen=True):
    """All that can take a storage away from the running nodes."""

    running: frozenset[str]
    cut: frozenset[str]
    failed_links: FailedLinks
    failed_storages: frozenset[str]


class StorageAccess(Struct, frozen=True):
    """The losses by node and storage ID, and what cannot be determined."""

    losses: Mapping[str, Mapping[str, StorageLoss]]
    doubts: tuple[ConnectivityDoubt, ...]


def find_storage_losses(state: ClusterState, faults: StorageFaults) -> StorageAccess:
    """Return the shared storages that the running nodes lose or may lose."""
    losses: dict[str, dict[str, StorageLoss]] = {}
    doubts: list[ConnectivityDoubt] = []
    for storage in state.shared_storages.values():
        users = _nodes_that_use(state, storage, faults.running)
        if storage.id in faults.failed_storages or storage.base in faults.failed_storages:
            failure = StorageLoss(storage.id, StorageLossCause.FAILED, evidence=distinct_lines(storage.evidence))
            lost = dict.fromkeys(users, failure)
        else:
            routes = {node: _route(state, node, storage, faults) for node in users if node in faults.failed_links}
            lost = _network_losses(storage, routes, faults.cut.intersection(users))
            lost |= _losses_of_serving_node(state, storage, users, faults)
            doubts += _route_doubts(storage, {node: route for node, route in routes.items() if node not in lost})
            doubts += _ceph_doubts(state, storage, faults.running.difference(lost))
        for node, loss in lost.items():
            losses.setdefault(node, {})[storage.id] = loss
    return StorageAccess(losses, tuple(doubts))


def _nodes_that_use(state: ClusterState, storage: SharedStorage, running: frozenset[str]) -> list[str]:
    section = (state.configuration.storages or {}).get(storage.id)
    return sorted(running & section.nodes if section and section.nodes is not None else running)


def _route(state: ClusterState, node: str, storage: SharedStorage, faults: StorageFaults) -> ServerRoute:
    """Return the route from a node with a failed link to the servers of a storage, taken together."""
    if not storage.servers:
        # A storage without a server, such as LVM on Fibre Channel, uses no network that the bundle shows.
        if storage.is_ceph_on_nodes:
            return route_to_server(state, node, None, faults.failed_links)
        return ServerRoute(RouteStatus.INTACT)
    routes = [route_to_server(state, node, server, faults.failed_links) for server in storage.servers]
    affected = [route for route in routes if route.status is not RouteStatus.INTACT]
    if len({route.status for route in routes}) == 1:
        return routes[0]
    # Whether the remaining servers suffice depends on which of them are up and hold the data.
    return ServerRoute(RouteStatus.UNKNOWN, affected[0].link, affected[0].evidence)


def _network_losses(
    storage: SharedStorage, routes: Mapping[str, ServerRoute], cut: Collection[str]
) -> dict[str, StorageLoss]:
    lost = {
        node: StorageLoss(storage.id, StorageLossCause.LINK, route.link, route.evidence)
        for node, route in routes.items()
        if route.status is RouteStatus.LOST
    }
    if storage.is_ceph_on_nodes:
        isolation = StorageLoss(storage.id, StorageLossCause.CEPH_MONITORS, evidence=distinct_lines(storage.evidence))
        lost |= dict.fromkeys(sorted(cut), isolation)
    return lost


def _losses_of_serving_node(
    state: ClusterState, storage: SharedStorage, users: Collection[str], faults: StorageFaults
) -> dict[str, StorageLoss]:
    """Return the nodes that lose a storage because they lose the node that serves it."""
    server = state.nodes.get(storage.serving_node)
    if server is None or server.is_offline:
        return {}
    is_reachable = server.name in faults.running - faults.cut
    clients = (node for node in users if node != server.name and (node in faults.cut or not is_reachable))
    loss = StorageLoss(storage.id, StorageLossCause.SERVING_NODE, evidence=distinct_lines(storage.evidence))
    return dict.fromkeys(clients, loss)


def _route_doubts(storage: SharedStorage, routes: Mapping[str, ServerRoute]) -> list[ConnectivityDoubt]:
    unsure = {node: route for node, route in routes.items() if route.status is not RouteStatus.INTACT}
    if not unsure:
        return []
    first = next(iter(unsure.values()))
    lines = first.evidence or distinct_lines(storage.evidence)
    return [ConnectivityDoubt(ConnectivityDoubtKind.STORAGE_ROUTE, tuple(unsure), first.link, storage.id, lines)]


def _ceph_doubts(state: ClusterState, storage: SharedStorage, connected: frozenset[str]) -> list[ConnectivityDoubt]:
    """Return a doubt if Ceph has lost two nodes. The bundle does not show which of them hold copies of the same data."""
    gone = tuple(sorted(state.nodes.keys() - connected))
    if not storage.is_ceph_on_nodes or len(gone) < 2 or not connected:
        return []
    lines = distinct_lines(storage.evidence)
    return [ConnectivityDoubt(ConnectivityDoubtKind.CEPH_ON_NODES, gone, storage=storage.id, evidence=lines)]
