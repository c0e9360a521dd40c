"""The result of `partitions.partition_cluster`: who reaches whom after a failure, and who keeps quorum."""

from collections.abc import Mapping
from enum import StrEnum

from msgspec import Struct

from pveforensics.model import Evidence


class ClusterPartition(Struct, frozen=True):
    """Running nodes that reach each other, sorted by name.

    `votes` includes `qdevice_votes`, which is 0 unless the QDevice votes for this partition. `quorate` is None if it
    cannot be determined, and `Connectivity.doubts` then gives the reason.
    """

    nodes: tuple[str, ...]
    votes: int
    quorate: bool | None
    qdevice_votes: int = 0
    by_tie_breaker: bool = False
    """Whether a tie breaker, of votequorum or of the QDevice, chose this partition over an equal one."""


class StorageLossCause(StrEnum):
    """Why a node cannot use a storage."""

    FAILED = "failed"
    """The storage itself is the failure."""
    LINK = "link"
    """Its servers are in the subnet of a failed link."""
    CEPH_MONITORS = "ceph_monitors"
    """Its Ceph monitors run on the nodes, and this node does not reach a majority of them."""
    SERVING_NODE = "serving_node"
    """Its only server is a member of the cluster, which is down or which this node does not reach."""


class StorageLoss(Struct, frozen=True):
    """A storage that a running node loses. `link` is set if the cause is a link."""

    storage: str
    cause: StorageLossCause
    link: int | None = None
    evidence: tuple[Evidence, ...] = ()


class ConnectivityDoubtKind(StrEnum):
    """What the bundle does not settle."""

    VOTES = "votes"
    """The votes or the tie breaker are unknown, because corosync.conf is missing or incomplete."""
    PARTIAL_MESH = "partial_mesh"
    """`nodes` have no link in common, but reach a third node. The membership that corosync forms is unknown."""
    SHARED_HARDWARE = "shared_hardware"
    """The remaining links keep the cluster together only if they share no switch or cable with `link`."""
    QDEVICE_HEURISTICS = "qdevice_heuristics"
    """The QDevice chooses between partitions by heuristics, whose results are unknown."""
    QDEVICE_ROUTE = "qdevice_route"
    """It is unknown whether `nodes` reach the QDevice over `link`."""
    STORAGE_ROUTE = "storage_route"
    """It is unknown whether `nodes` reach `storage` over `link`."""
    CEPH_ON_NODES = "ceph_on_nodes"
    """The Ceph cluster of `storage` runs on the nodes, and two or more of them (`nodes`) are gone."""


class ConnectivityDoubt(Struct, frozen=True):
    """Something that cannot be determined, with the nodes, the link and the storage that it concerns."""

    kind: ConnectivityDoubtKind
    nodes: tuple[str, ...] = ()
    link: int | None = None
    storage: str = ""
    evidence: tuple[Evidence, ...] = ()


class Connectivity(Struct, frozen=True):
    """The cluster right after the failures, before any node fences itself.

    `partitions` holds every running node, the partition with the most votes first. `down` holds all other nodes.
    `lost_storages` maps a running node to its losses by storage ID, and omits nodes that lose nothing.
    `evidence` holds the lines of corosync.conf that decide the votes.
    """

    partitions: tuple[ClusterPartition, ...]
    down: frozenset[str] = frozenset()
    expected_votes: int | None = None
    needed_votes: int | None = None
    lost_storages: Mapping[str, Mapping[str, StorageLoss]] = {}
    doubts: tuple[ConnectivityDoubt, ...] = ()
    evidence: tuple[Evidence, ...] = ()

    @property
    def quorate(self) -> frozenset[str]:
        """The nodes that keep quorum. With two_node, they can be in two partitions."""
        return self._nodes_with(quorate=True)

    @property
    def inquorate(self) -> frozenset[str]:
        """The running nodes that lose quorum."""
        return self._nodes_with(quorate=False)

    @property
    def undecided(self) -> frozenset[str]:
        """The running nodes whose quorum cannot be determined."""
        return self._nodes_with(quorate=None)

    def _nodes_with(self, *, quorate: bool | None) -> frozenset[str]:
        return frozenset(node for each in self.partitions if each.quorate is quorate for node in each.nodes)
