"""The facts that result from playing one scenario. The sentences about them are written in the document."""

from collections.abc import Mapping
from enum import StrEnum
from functools import cached_property

from msgspec import Struct, field

from pveforensics.model import Evidence
from pveforensics.outlook.placement.checks import PlacementCheck
from pveforensics.outlook.placement.selection import NodeChoice
from pveforensics.whatif.connectivity import Connectivity
from pveforensics.whatif.failures import Failure

OLD_REPLICA_S = 86_400
"""A guest that starts from an older replica than this makes the outcome bad."""


class Fate(StrEnum):
    """What becomes of a guest."""

    STAYS = "stays"
    RESTARTS = "restarts"
    MIGRATES = "migrates"
    DOWN = "down"
    HANGS = "hangs"
    TWICE = "twice"
    OFF = "off"
    UNKNOWN = "unknown"


class DownCause(StrEnum):
    """Why a guest stays down."""

    NOT_HA = "not_ha"
    NO_QUORUM = "no_quorum"
    NO_NODE = "no_node"
    FROZEN = "frozen"
    START_FAILS = "start_fails"


class MoveReason(StrEnum):
    """Why HA assigns a guest to another node."""

    RECOVERY = "recovery"  # Its node was fenced.
    MAINTENANCE = "maintenance"  # Its node is in maintenance mode or shuts down under the `migrate` policy.
    RULE = "rule"  # A group or rule prefers another node, as in a failback.
    FAILED_START = "failed_start"  # It did not start on its node.


class GuestMove(Struct, frozen=True):
    """One decision of HA to move a guest away from `source`. The target is `choice.node`, or None if there is none.

    `obstacle` is the check that makes the migration fail. The guest then stays on `source`.
    """

    reason: MoveReason
    source: str
    choice: NodeChoice
    obstacle: PlacementCheck | None = None


class StartAttempt(Struct, frozen=True):
    """A start of a guest on a node after a fence. `check` is the decisive one of all `checks`."""

    node: str
    check: PlacementCheck
    checks: tuple[PlacementCheck, ...] = ()


class GuestOutcome(Struct, frozen=True):
    """What becomes of one guest that ran on, or was assigned to, the node `home`.

    `node` has its configuration in the end. If that cannot be determined, `node` is None, `candidates` lists the
    possible nodes, and `starts` has the first attempt on each of them. `after_s` is the time until HA orders the start
    that succeeds. `storages` names the lost storages of a guest that hangs. `evidence` has its HA configuration.
    `possible_causes` are the reasons why a guest with an unknown fate may stay down.
    """

    sid: str
    home: str
    fate: Fate
    node: str | None
    cause: DownCause | None = None
    candidates: tuple[str, ...] = ()
    after_s: int | None = None
    starts: tuple[StartAttempt, ...] = ()
    moves: tuple[GuestMove, ...] = ()
    storages: tuple[str, ...] = ()
    evidence: tuple[Evidence, ...] = ()
    possible_causes: tuple[DownCause, ...] = ()


class Overcommitment(Struct, frozen=True):
    """A node whose running guests need more memory than it has. `arrivals` are the guests that the scenario adds."""

    node: str
    needed_bytes: int
    total_bytes: int
    arrivals: tuple[str, ...] = ()
    evidence: tuple[Evidence, ...] = ()


class UncertaintyKind(StrEnum):
    """What the bundle does not determine."""

    SCHEDULER = "scheduler"  # The static or dynamic scheduler (`subject`) chooses among several nodes.
    REBALANCING = "rebalancing"  # Automatic rebalancing may move guests afterward.
    FENCE_ORDER = "fence_order"  # The result depends on which of `nodes` is fenced first.
    LRM_STATUS = "lrm_status"  # The `lrm_status` of `nodes` is missing, so their HA guests decide whether they fence.
    SLOW_MEMBERSHIP = "slow_membership"  # The watchdog of `nodes` may expire before a new membership forms.
    MASTER = "master"  # `manager_status` is missing, so the recovery may take a minute longer.
    VERSION = "version"  # The version of pve-ha-manager decides whether guests without HA count.
    RUNNING_GUESTS = "running_guests"  # It is unknown whether `guests` run.
    HA_CONFIGURATION = "ha_configuration"  # The HA resources, or the group (`subject`) of `guests`, are missing.
    START = "start"  # A check of `guests` has the verdict `unknown`. Its `why` names what is missing.
    LOCAL_FILE = "local_file"  # `nodes` may have their own copy of an ISO image or snippet of `guests`.
    MEMORY = "memory"  # The memory size of `nodes`, which receive guests, is missing.
    OOM_VICTIM = "oom_victim"  # It is unknown which guests the overcommitted `nodes` kill.
    STORAGE = "storage"  # It is unknown whether the storage (`subject`) of `guests` stays available.


class Uncertainty(Struct, frozen=True):
    """Something that the bundle does not determine, with the nodes and guests that it concerns."""

    kind: UncertaintyKind
    nodes: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    subject: str = ""


class HarmKind(StrEnum):
    """A reason why an outcome is bad."""

    NO_QUORUM = "no_quorum"
    NO_NODE = "no_node"
    START_FAILS = "start_fails"
    TWICE = "twice"
    HANGS = "hangs"
    WRONG_DATA = "wrong_data"
    OLD_REPLICA = "old_replica"
    WAITS = "waits"
    OVERCOMMITTED = "overcommitted"
    NO_REJOIN = "no_rejoin"
    SLOW_MEMBERSHIP = "slow_membership"


class Harm(Struct, frozen=True, order=True):
    """One reason why an outcome is bad. Harms of different outcomes can be compared.

    `subject` is a node for `waits`, `overcommitted`, `no_rejoin` and `slow_membership`, empty for `no_quorum`, and
    otherwise a guest.
    """

    kind: HarmKind
    subject: str = ""


class RecoveryDelay(StrEnum):
    """The case that determines how long HA takes to order a start."""

    NODE_LOST = "node_lost"
    MASTER_LOST = "master_lost"
    PLANNED_STOP = "planned_stop"


class ScenarioOutcome(Struct, frozen=True, dict=True):
    """The result of one scenario. `guests` has only the guests that it touches, sorted by their IDs as text.

    `stopped` are the nodes that die or are stopped by plan. `fenced` nodes reset themselves, and nodes in `waits`
    never finish their shutdown. `quorate` are the nodes that keep quorum. `connectivity` has the partitions with their
    votes, and its `doubts` are unknown in addition to `unknowns`. On the nodes in `cannot_rejoin`, corosync does not
    start again. `fenced_while_forming` are the fenced nodes whose watchdog expires before a new membership forms.

    `is_inherent` means that only shared storages fail, and that the bundle shows no weak point in them. Every cluster
    with shared storage has this risk, and no change of its configuration removes it.
    """

    failures: tuple[Failure, ...]
    connectivity: Connectivity
    quorate: tuple[str, ...] = ()
    stopped: tuple[str, ...] = ()
    fenced: tuple[str, ...] = ()
    waits: tuple[str, ...] = ()
    overcommitted: tuple[Overcommitment, ...] = ()
    guests: Mapping[str, GuestOutcome] = field(default_factory=dict)
    unknowns: tuple[Uncertainty, ...] = ()
    delay: RecoveryDelay | None = None
    cannot_rejoin: tuple[str, ...] = ()
    fenced_while_forming: tuple[str, ...] = ()
    is_inherent: bool = False

    @cached_property
    def harms(self) -> frozenset[Harm]:
        """All reasons why the outcome is bad."""
        harms = {Harm(kind, guest.sid) for guest in self.guests.values() for kind in harms_to_guest(guest)}
        harms.update(Harm(HarmKind.WAITS, node) for node in self.waits)
        harms.update(Harm(HarmKind.OVERCOMMITTED, each.node) for each in self.overcommitted)
        harms.update(Harm(HarmKind.NO_REJOIN, node) for node in self.cannot_rejoin)
        harms.update(Harm(HarmKind.SLOW_MEMBERSHIP, node) for node in self.fenced_while_forming)
        if not self.quorate and not self.connectivity.undecided:
            harms.add(Harm(HarmKind.NO_QUORUM))
        return frozenset(harms)

    @property
    def is_bad(self) -> bool:
        """Whether the scenario has a severity of high or worse."""
        return bool(self.harms)

    @property
    def is_inherent_risk(self) -> bool:
        """Whether the only harm is that guests hang with a shared storage that has no known weak point."""
        return self.is_inherent and {harm.kind for harm in self.harms} == {HarmKind.HANGS}


_HARM_OF_FATE = {Fate.TWICE: HarmKind.TWICE, Fate.HANGS: HarmKind.HANGS}
_HARM_OF_CAUSE = {DownCause.NO_NODE: HarmKind.NO_NODE, DownCause.START_FAILS: HarmKind.START_FAILS}


def harms_to_guest(guest: GuestOutcome) -> set[HarmKind]:
    """Return the reasons why the fate of a guest is bad. A lack of quorum is a harm to the cluster instead."""
    harms: set[HarmKind] = set()
    if guest.fate in _HARM_OF_FATE:
        harms.add(_HARM_OF_FATE[guest.fate])
    harms.update(_HARM_OF_CAUSE[cause] for cause in (guest.cause, *guest.possible_causes) if cause in _HARM_OF_CAUSE)
    for start in guest.starts:
        if start.check.verdict == "wrong_data":
            harms.add(HarmKind.WRONG_DATA)
        elif start.check.verdict == "stale" and (start.check.age_s or 0) > OLD_REPLICA_S:
            harms.add(HarmKind.OLD_REPLICA)
    return harms
