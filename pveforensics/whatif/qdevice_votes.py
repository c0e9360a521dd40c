"""Determines which nodes reach the QDevice after a failure, and which of them get its votes."""

from collections.abc import Collection, Mapping, Sequence

from msgspec import Struct

from pveforensics.index.evidence import distinct_lines
from pveforensics.outlook.cluster_state import ClusterState, QDeviceSettings
from pveforensics.setup.quorum_votes import QDeviceVote, choose_qdevice_vote
from pveforensics.whatif.connectivity import ConnectivityDoubt, ConnectivityDoubtKind
from pveforensics.whatif.failures import Failure, FailureKind
from pveforensics.whatif.networks import FailedLinks, RouteStatus, ServerRoute, route_to_server

_UNSURE_ROUTES = (RouteStatus.UNKNOWN, RouteStatus.VIA_GATEWAY)


class QDeviceSupport(Struct, frozen=True):
    """The nodes that get the votes of the QDevice, and those that get them or may get them."""

    supported: frozenset[str] = frozenset()
    possibly_supported: frozenset[str] = frozenset()
    by_tie_breaker: bool = False
    doubts: tuple[ConnectivityDoubt, ...] = ()


def find_qdevice_support(
    state: ClusterState,
    failures: Collection[Failure],
    partitions: Sequence[frozenset[str]],
    cut: Collection[str],
    failed: FailedLinks,
) -> QDeviceSupport:
    """Return whom the QDevice supports after the failures."""
    qdevice = state.qdevice
    if qdevice is None or qdevice.is_offline:
        return QDeviceSupport()
    if Failure(FailureKind.QDEVICE) not in failures:
        return _support_of_running_qdevice(state, qdevice, partitions, cut, failed)
    # With lms and wait_for_all, quorate nodes keep the votes of a lost QDevice while their membership lasts
    # (corosync-qdevice:qdevices/qdevice-net-algo-lms.c).
    is_same_membership = len(partitions) == 1 and all(failure.kind is not FailureKind.NODE for failure in failures)
    if qdevice.algorithm == "lms" and state.cluster.wait_for_all and is_same_membership:
        return QDeviceSupport(supported=partitions[0], possibly_supported=partitions[0])
    return QDeviceSupport()


def _support_of_running_qdevice(
    state: ClusterState,
    qdevice: QDeviceSettings,
    partitions: Sequence[frozenset[str]],
    cut: Collection[str],
    failed: FailedLinks,
) -> QDeviceSupport:
    """Return whom a running QDevice supports. A node counts its votes only while that node itself reaches it."""
    connected = sorted(node for nodes in partitions for node in nodes if node not in cut)
    routes = {node: route_to_server(state, node, qdevice.host, failed) for node in connected}
    possible_clients = frozenset(node for node, route in routes.items() if route.status is not RouteStatus.LOST)
    clients = frozenset(node for node in possible_clients if routes[node].status is not RouteStatus.UNKNOWN)

    # Unknown routes are played both ways, and only what holds either way is certain.
    worst, best = (_vote(state, qdevice, partitions, each) for each in (clients, possible_clients))
    is_certain = len(best.candidates) == 1 and worst.candidates == best.candidates
    supported = best.candidates[0] & clients if is_certain else frozenset()
    possibly_supported = possible_clients.intersection(frozenset().union(*worst.candidates, *best.candidates))

    doubts = _route_doubts(routes)
    if len(best.candidates) > 1:
        kind = ConnectivityDoubtKind.QDEVICE_HEURISTICS if qdevice.has_heuristics else ConnectivityDoubtKind.VOTES
        nodes = tuple(sorted(possibly_supported))
        doubts.append(ConnectivityDoubt(kind, nodes, evidence=distinct_lines(qdevice.evidence)))
    return QDeviceSupport(supported, possibly_supported, is_certain and best.by_tie_breaker, tuple(doubts))


def _route_doubts(routes: Mapping[str, ServerRoute]) -> list[ConnectivityDoubt]:
    unsure = tuple(node for node, route in routes.items() if route.status in _UNSURE_ROUTES)
    if not unsure:
        return []
    first = routes[unsure[0]]
    return [ConnectivityDoubt(ConnectivityDoubtKind.QDEVICE_ROUTE, unsure, first.link, evidence=first.evidence)]


def _vote(
    state: ClusterState, qdevice: QDeviceSettings, partitions: Sequence[frozenset[str]], clients: frozenset[str]
) -> QDeviceVote:
    return choose_qdevice_vote(
        state.cluster,
        partitions,
        clients,
        algorithm=qdevice.algorithm,
        tie_breaker=qdevice.tie_breaker,
        has_heuristics=qdevice.has_heuristics,
    )
