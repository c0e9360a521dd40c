"""The record of one HA resource while a scenario is played."""

from enum import Enum, auto

from msgspec import Struct, field

from pveforensics.outlook.placement.checks import PlacementCheck
from pveforensics.setup.parts import AffinityRule, HaResource
from pveforensics.whatif.outcome import GuestMove, StartAttempt


class ServiceState(Enum):
    """The states of pve-ha-manager:src/PVE/HA/Manager.pm that decide where a resource ends up."""

    STARTED = auto()
    REQUEST_STOP = auto()
    STOPPED = auto()
    FENCE = auto()
    RECOVERY = auto()
    MIGRATE = auto()
    FREEZE = auto()
    ERROR = auto()


class LrmResult(Enum):
    """What a node reports to the master about a command."""

    SUCCESS = auto()
    ERROR = auto()


class ManagedService(Struct):
    """An HA resource with its state, its node, and what has happened to it so far. `target` is set while it migrates."""

    resource: HaResource
    rule: AffinityRule | None
    state: ServiceState
    node: str
    is_running: bool
    was_running: bool
    target: str = ""
    result: LrmResult | None = None
    retries: int = 0
    failed_nodes: list[str] = field(default_factory=list)
    moves: list[GuestMove] = field(default_factory=list)
    starts: list[StartAttempt] = field(default_factory=list)
    after_s: int | None = None
    """The time from the failure to the latest start. It is None unless the resource has been recovered."""
    carried: tuple[PlacementCheck, ...] | None = None
    """The checks of the local disks that a migration has brought along. It is None after a recovery."""

    @property
    def sid(self) -> str:
        """The service ID, such as `vm:100`."""
        return self.resource.sid

    @property
    def occupied_nodes(self) -> tuple[str, ...]:
        """The nodes on which HA counts the resource. The target of a migration is the last."""
        if self.state is ServiceState.STOPPED:
            return ()
        return (self.node, self.target) if self.target else (self.node,)

    @property
    def is_active(self) -> bool:
        """Whether the resource makes its node keep the watchdog armed, and keeps a node in maintenance from stopping."""
        return self.state in (ServiceState.STARTED, ServiceState.REQUEST_STOP, ServiceState.MIGRATE)
