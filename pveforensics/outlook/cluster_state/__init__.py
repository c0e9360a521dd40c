"""The last known state of a cluster: its configuration, and what its nodes, guests and HA services were doing.

A value of None means that the bundle does not say. The state is immutable, so a change is tried on a copy that
`msgspec.structs.replace` makes.
"""

from collections.abc import Mapping

from msgspec import Struct, field

from pveforensics.model import Cluster, Evidence, NodeState
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import IpAddress, Subnet
from pveforensics.timebase import Instant

_FEWEST_REDUNDANT_MONITORS = 3


class NetworkAddress(Struct, frozen=True):
    """A host as a configuration file names it. `ip` is None for a name that no hosts file resolves."""

    written: str
    ip: IpAddress | None = None
    evidence: Evidence | None = None


class LinkAddress(Struct, frozen=True):
    """The address of a node on one corosync link, with the subnet and the interface that the node has it on."""

    address: NetworkAddress
    subnet: Subnet | None = None
    interface: str = ""
    subnet_evidence: Evidence | None = None


class LrmStatus(Struct, frozen=True):
    """What the local resource manager of a node last reported.

    `state` is `active`, `maintenance`, `wait_for_agent_lock` (idle) or `lost_agent_lock`. `mode` is `active`,
    `restart`, `shutdown`, `maintenance` or `disarm`.
    """

    state: str
    mode: str = "active"
    evidence: Evidence | None = None


class ClusterNode(Struct, frozen=True):
    """A member of the cluster. `links` maps link numbers to addresses, and `evidence` is its entry in corosync.conf."""

    name: str
    nodeid: int = 0
    votes: int = 1
    links: Mapping[int, LinkAddress] = field(default_factory=dict)
    evidence: Evidence | None = None
    lrm: LrmStatus | None = None
    in_maintenance: bool = False
    is_offline: bool = False
    """Whether the bundle shows that the node was already down or out of the cluster."""
    last_state: NodeState = NodeState.UNKNOWN
    """The last state that the bundle shows. A node that is not offline takes part in the cluster whatever this is."""
    is_unreachable: bool = False
    """Whether a peer lost the node and did not see it return. A peer without quorum may be the one that is cut off."""
    memory_bytes: int | None = None
    memory_evidence: Evidence | None = None
    subnets: tuple[Subnet, ...] | None = None
    """The subnets of all interfaces of the node."""


class HaServiceStatus(Struct, frozen=True):
    """The current state of an HA resource, such as `started`, `stopped`, `freeze`, `migrate` or `error`.

    `target` is the destination of a migration in progress.
    """

    state: str
    node: str
    target: str = ""
    evidence: Evidence | None = None


class HaManager(Struct, frozen=True):
    """The status and the cluster-wide settings of HA. The settings of each resource are in `Configuration.resources`.

    `services` is keyed by service ID, and `evidence` is the status that names the master. `disarm_mode` is `freeze`
    or `ignore` while HA is disarmed, and otherwise empty.

    `shutdown_policy` is `conditional`, `freeze`, `failover` or `migrate`, and `scheduler` is `basic`, `static` or
    `dynamic`. They have their defaults if datacenter.cfg does not set them. `has_datacenter_cfg` is false if the
    bundle leaves open whether it does.
    """

    master: str | None = None
    services: Mapping[str, HaServiceStatus] | None = None
    disarm_mode: str = ""
    evidence: Evidence | None = None
    has_datacenter_cfg: bool = False
    shutdown_policy: str = "conditional"
    shutdown_policy_evidence: Evidence | None = None
    scheduler: str = "basic"
    rebalances_automatically: bool = False
    version: tuple[int, ...] | None = None
    """The version of pve-ha-manager on the master, or else the oldest one on any node, such as `(5, 1, 2)`."""

    @property
    def is_disarmed(self) -> bool:
        """Whether fencing and recovery are switched off."""
        return bool(self.disarm_mode)


class GuestRuntime(Struct, frozen=True):
    """Where a guest is, whether it runs, and how much memory it is configured to have.

    `evidence` is the line that shows whether the guest runs. A guest with the default memory has no `memory_evidence`.
    """

    node: str
    is_running: bool | None = None
    evidence: Evidence | None = None
    memory_bytes: int | None = None
    memory_evidence: Evidence | None = None


class QDeviceSettings(Struct, frozen=True):
    """The QDevice in corosync.conf. `algorithm` is `ffsplit` or `lms`.

    `tie_breaker` is `lowest`, `highest` or a node ID. `is_offline` means that it already gave no vote.
    """

    votes: int = 1
    algorithm: str = "ffsplit"
    host: NetworkAddress | None = None
    tie_breaker: str = "lowest"
    has_heuristics: bool = False
    is_offline: bool = False
    evidence: Evidence | None = None


class SharedStorage(Struct, frozen=True):
    """The servers of a shared storage. There are none if storage.cfg names none, as for LVM on Fibre Channel.

    `is_ceph_on_nodes` means that the nodes of the cluster provide the storage themselves. `base` is the storage that
    this one is built on, such as the iSCSI storage below a volume group. `serving_node` is the member of the cluster
    that is its only server. `offline_on` are the nodes on which it was unavailable in the end.
    """

    id: str
    servers: tuple[NetworkAddress, ...] = ()
    is_ceph_on_nodes: bool = False
    base: str = ""
    evidence: Evidence | None = None
    is_ceph: bool = False
    serving_node: str = ""
    offline_on: tuple[str, ...] = ()

    @property
    def has_too_few_monitors(self) -> bool:
        """Whether Ceph is configured with too few monitors to lose one. An unresolved name can have many addresses."""
        is_counted = bool(self.servers) and all(server.ip for server in self.servers)
        return self.is_ceph and is_counted and len(self.servers) < _FEWEST_REDUNDANT_MONITORS

    @property
    def has_weak_point(self) -> bool:
        """Whether the configuration shows that the storage depends on a single host."""
        return self.has_too_few_monitors or bool(self.serving_node)


class ClusterState(Struct, frozen=True, dict=True):
    """A cluster at `as_of`, the newest timestamp of its bundle.

    `nodes` is in the order of corosync.conf, and is empty if the bundle has no cluster configuration. `guests` has the
    same keys as `configuration.guests`. `shared_storages` has the enabled shared storages by ID.
    """

    configuration: Configuration
    cluster: Cluster
    as_of: Instant | None = None
    nodes: Mapping[str, ClusterNode] = field(default_factory=dict)
    guests: Mapping[str, GuestRuntime] = field(default_factory=dict)
    ha: HaManager = HaManager()
    qdevice: QDeviceSettings | None = None
    shared_storages: Mapping[str, SharedStorage] = field(default_factory=dict)
    unchanged_replicas: frozenset[tuple[str, str]] = frozenset()
    """The guest and the target of each replica that is known to hold no data of its own."""
    stale_locks: frozenset[str] = frozenset()
    """The guests with a lock that no task holds."""
    failing_jobs: frozenset[str] = frozenset()
    """The replication jobs whose last run failed."""
    ceph_faults: frozenset[str] = frozenset()
    """The states of Ceph that have not ended, such as `unhealthy` and `blocked`."""
