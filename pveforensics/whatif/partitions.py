"""Divides a cluster into partitions after failures, and determines which of them keep quorum and their storages."""

from collections.abc import Collection, Iterable, Sequence

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import distinct_lines
from pveforensics.model import Cluster, Evidence
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.setup.quorum_votes import after_last_man_standing, as_corosync_runs, is_quorate_after_split, votes_of
from pveforensics.whatif.connectivity import ClusterPartition, Connectivity, ConnectivityDoubt, ConnectivityDoubtKind
from pveforensics.whatif.failures import Failure, FailureKind
from pveforensics.whatif.networks import FailedLinks, NodeMesh, failed_links, find_meshes
from pveforensics.whatif.qdevice_votes import QDeviceSupport, find_qdevice_support
from pveforensics.whatif.storage_losses import StorageFaults, find_storage_losses


class _Electorate(Struct, frozen=True):
    """The quorum settings in effect before the split, and the members that were last quorate."""

    cluster: Cluster
    previous: frozenset[str]

    def is_quorate(self, nodes: Collection[str], qdevice_votes: int = 0) -> bool | None:
        """Return whether these nodes keep quorum, or None if that is unknown."""
        return is_quorate_after_split(self.cluster, nodes, previous=self.previous, qdevice_votes=qdevice_votes)


def partition_cluster(state: ClusterState, failures: Sequence[Failure]) -> Connectivity:
    """Return who reaches whom right after the failures, and who keeps quorum.

    Nodes that are offline or stopped by a planned failure leave first, one after the other. All other failures
    then happen at once.
    """
    offline = (name for name, node in state.nodes.items() if node.is_offline)
    planned = (failure.node for failure in failures if failure.is_planned)
    departed = list(dict.fromkeys((*offline, *planned)))
    down = _nodes_with(failures, FailureKind.NODE).union(departed)
    running = frozenset(state.nodes.keys() - down)
    cut = _nodes_with(failures, FailureKind.CUT) & running
    failed = failed_links(state, failures, running)
    meshes = find_meshes(state, running, cut, failed)

    electorate = _after_departures(state, departed)
    support = find_qdevice_support(state, failures, [mesh.nodes for mesh in meshes], cut, failed)
    qdevice_votes = state.qdevice.votes if state.qdevice else 0
    partitions = [each for mesh in meshes for each in _judge_mesh(electorate, mesh, support, qdevice_votes)]
    partitions.sort(key=lambda partition: (-partition.votes, partition.nodes))

    failed_storages = frozenset(failure.storage for failure in failures if failure.kind is FailureKind.STORAGE)
    storages = find_storage_losses(state, StorageFaults(running, cut, failed, failed_storages))
    doubts = (*_quorum_doubts(state, meshes, partitions, support), *_hardware_doubts(state, meshes, failed))
    return Connectivity(
        partitions=tuple(partitions),
        down=down,
        expected_votes=electorate.cluster.expected_votes,
        needed_votes=electorate.cluster.quorum,
        lost_storages=storages.losses,
        doubts=(*doubts, *storages.doubts),
        evidence=_lines_of_votes(state, down | cut),
    )


def _nodes_with(failures: Iterable[Failure], kind: FailureKind) -> frozenset[str]:
    return frozenset(failure.node for failure in failures if failure.kind is kind)


def _after_departures(state: ClusterState, departed: Iterable[str]) -> _Electorate:
    """Return the electorate once the nodes have left. This matters for last_man_standing and auto_tie_breaker."""
    members = frozenset(state.nodes)
    electorate = _Electorate(as_corosync_runs(state.cluster), members)
    for node in departed:
        members -= {node}
        if not electorate.is_quorate(members):
            break
        electorate = _Electorate(after_last_man_standing(electorate.cluster, members), members)
    return electorate


def _judge_mesh(
    electorate: _Electorate, mesh: NodeMesh, support: QDeviceSupport, qdevice_votes: int
) -> list[ClusterPartition]:
    """Return the connected nodes as one partition, or as several if only some of them keep or may keep quorum."""
    node_votes = votes_of(electorate.cluster, mesh.nodes)
    standings = group_by_key(
        ((node in mesh.core, node in support.supported, node in support.possibly_supported), node)
        for node in mesh.nodes
    )
    verdicts: dict[bool | None, set[str]] = {}
    for (is_central, is_supported, may_be_supported), nodes in standings.items():
        # Any membership that corosync forms includes the core, but it may leave out any other node.
        at_worst = is_central and electorate.is_quorate(mesh.core, qdevice_votes if is_supported else 0)
        at_best = electorate.is_quorate(mesh.nodes, qdevice_votes if may_be_supported else 0)
        verdicts.setdefault(at_best if at_worst is at_best else None, set()).update(nodes)

    partitions = []
    for quorate, members in verdicts.items():
        cast_votes = 0 if support.supported.isdisjoint(members) else qdevice_votes
        is_below_quorum = node_votes + cast_votes < (electorate.cluster.quorum or 0)
        partitions.append(
            ClusterPartition(
                nodes=tuple(sorted(members)),
                votes=node_votes + cast_votes,
                quorate=quorate,
                qdevice_votes=cast_votes,
                by_tie_breaker=bool(quorate) and (support.by_tie_breaker if cast_votes else is_below_quorum),
            )
        )
    return partitions


def _quorum_doubts(
    state: ClusterState, meshes: Iterable[NodeMesh], partitions: Sequence[ClusterPartition], support: QDeviceSupport
) -> list[ConnectivityDoubt]:
    """Return the reasons why the quorum of a node is unknown, or rests on an assumption."""
    undecided = tuple(sorted(node for each in partitions if each.quorate is None for node in each.nodes))
    doubts = [
        ConnectivityDoubt(ConnectivityDoubtKind.PARTIAL_MESH, tuple(sorted(mesh.nodes - mesh.core)))
        for mesh in meshes
        if mesh.core != mesh.nodes
    ]
    relies_on_qdevice = len(partitions) > 1 and any(each.qdevice_votes for each in partitions)
    if undecided or relies_on_qdevice:
        doubts += support.doubts
    if undecided and not doubts:
        doubts.append(ConnectivityDoubt(ConnectivityDoubtKind.VOTES, undecided, evidence=state.cluster.evidence[:1]))
    return doubts


def _hardware_doubts(state: ClusterState, meshes: Iterable[NodeMesh], failed: FailedLinks) -> list[ConnectivityDoubt]:
    """Return a doubt for each failed link whose nodes stay connected over another link."""
    connected = sorted(node for mesh in meshes if len(mesh.nodes) > 1 for node in mesh.nodes)
    nodes_by_link = group_by_key((number, node) for node in connected for number in failed.get(node, ()))
    doubts = []
    for number, nodes in sorted(nodes_by_link.items()):
        lines = distinct_lines(*(link.address.evidence for link in state.nodes[nodes[0]].links.values()))
        doubts.append(ConnectivityDoubt(ConnectivityDoubtKind.SHARED_HARDWARE, tuple(nodes), number, evidence=lines))
    return doubts


def _lines_of_votes(state: ClusterState, lost: Iterable[str]) -> tuple[Evidence, ...]:
    """Return the entries of the lost nodes and of the QDevice in corosync.conf, or else the head of that file."""
    entries = (state.nodes[name].evidence for name in sorted(lost))
    return distinct_lines(*entries, state.qdevice.evidence if state.qdevice else None) or state.cluster.evidence[:1]
