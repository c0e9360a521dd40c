"""What held when: the cluster, its nodes, their boots and their clocks."""

import enum
from collections.abc import Mapping, Sequence

from msgspec import Struct, field

from pveforensics.metrics.store import MetricStore
from pveforensics.model.actions import Action, Login, Notification, OmittedActivity
from pveforensics.model.backups import GuestBackup
from pveforensics.model.basics import (
    NO_FIELDS,
)
from pveforensics.model.changes import Change
from pveforensics.model.dependencies import Dependencies
from pveforensics.model.evidence import (
    Coverage,
    Event,
    Evidence,
    Interval,
    Snapshot,
    SourceInfo,
)
from pveforensics.model.guest_logs import GuestLog
from pveforensics.model.outages import Outages
from pveforensics.model.scope import CheckedScope
from pveforensics.model.tickets import Ticket
from pveforensics.timebase import MINUTE, Instant


class Member(Struct, frozen=True):
    """A node as corosync.conf or a membership block names it; `nodeid` 0 means unknown."""

    name: str
    nodeid: int = 0
    votes: int = 1
    addresses: tuple[str, ...] = ()


class Cluster(Struct, frozen=True):
    """The configuration of the cluster, with votes counted as corosync counts them."""

    name: str = ""
    members: tuple[Member, ...] = ()
    expected_votes: int | None = None
    quorum: int | None = None
    qdevice: bool = False
    qdevice_votes: int = 0
    two_node: bool = False
    wait_for_all: bool = False
    last_man_standing: bool = False
    auto_tie_breaker: bool = False
    token_ms: int | None = None
    token_coefficient_ms: int | None = None
    config_version: int | None = None
    links: int = 0
    evidence: tuple[Evidence, ...] = ()
    consensus_ms: int | None = None
    auto_tie_breaker_node: str = ""
    allow_downscale: bool = False
    is_from_corosync_conf: bool = False


class BootManner(enum.StrEnum):
    """How a boot ended according to the log markers alone. A stored report with another value gets the first."""

    UNKNOWN = "unknown"  # The boot ended, but the log cannot show how.
    CLEAN = "clean"  # The log has shutdown messages.
    UNCLEAN = "unclean"  # A later boot follows without them, in a log that would show them.
    OPEN = "open"  # The log ends first.


class Boot(Struct, frozen=True):
    """One boot of a node, from its first log line to its last.

    `why` explains the `manner` of its end. `next_start` is the first line of the next boot. `ended_by` is the verdict,
    which is filled in after the rules have run.
    """

    node: str
    start: Instant | None
    end: Instant | None
    manner: BootManner = BootManner.OPEN
    why: str = ""
    next_start: Instant | None = None
    boot_id: str = ""
    ended_by: str = ""
    evidence: tuple[Evidence, ...] = ()

    @property
    def has_ended(self) -> bool:
        """Whether the boot is known to be over, in whatever manner."""
        return self.manner != BootManner.OPEN


class AnchorPair(Struct, frozen=True):
    """One protocol round in the logs of this node and of `node`. `kind` is a key of `ClockOffset.anchors`."""

    kind: str
    node: str
    own: Evidence
    other: Evidence


class ClockOffset(Struct, frozen=True):
    """The seconds by which a node's clock is ahead of the common clock from `start` on.

    `start` is on the node's own clock, and None means from its first line. `anchors` counts the protocol rounds that
    prove the offset, by kind: `ring` (a ring id), `sync` (a pmxcfs synchronization), `group` (its members) and `leave`
    (an announced departure). It is empty if the time service is the source. `against` has the nodes that were compared,
    and `stepped` is the part that clock steps added.
    """

    start: Instant | None
    seconds: float
    error: float
    anchors: Mapping[str, int]
    against: tuple[str, ...] = ()
    stepped: float = 0.0
    pairs: tuple[AnchorPair, ...] = ()


class YearSource(enum.StrEnum):
    """Where the year of a log's timestamps comes from."""

    STATED = "stated"
    UNKNOWN = "unknown"
    OPTION = "option"
    PATH = "path"
    OTHER_DATES = "other_dates"
    EARLIER_DATES = "earlier_dates"
    FILE_TIME = "file_time"
    KERNEL_BUILD = "kernel_build"

    @property
    def is_assumed(self) -> bool:
        """Whether nothing in the bundle confirms the year. Copying a file changes its modification time."""
        return self in (YearSource.EARLIER_DATES, YearSource.FILE_TIME, YearSource.KERNEL_BUILD)


def read_year_sources(names: Sequence[str]) -> tuple[YearSource, ...]:
    """Return the sources of a node's years, without those that only a later release knows."""
    return tuple(YearSource(each) for each in names if each in tuple(YearSource))


class ComponentVersion(Struct, frozen=True):
    """The version of a component, such as the kernel. `device` is the NIC or disk that a firmware belongs to."""

    component: str
    device: str = ""
    version: str = ""
    evidence: tuple[Evidence, ...] = ()


class NodeState(enum.StrEnum):
    """The state of a node. `SHUT_DOWN` is planned, and `DOWN` is not."""

    ONLINE = "online"
    NO_QUORUM = "no_quorum"
    CLUSTER_STOPPED = "cluster_stopped"
    SHUT_DOWN = "shut_down"
    DOWN = "down"
    UNKNOWN = "unknown"

    @property
    def is_off(self) -> bool:
        """Whether the node is not running, as planned or not."""
        return self in (NodeState.DOWN, NodeState.SHUT_DOWN)


class PeriodBasis(enum.StrEnum):
    """What shows the state of a node: its own log, a last line that it cannot have survived, its peers, or commands."""

    OWN_LOG = "own_log"
    FATAL_LINE = "fatal_line"
    PEERS = "peers"
    OUTPUT = "output"


class NodePeriod(Struct, frozen=True):
    """A period in which a node was in one state. `end` is None if the state outlasts the logs.

    `since` is when the state began, which may be before the logs show it (`start`), or None if that is unknown.
    `absent` means that the node's peers had lost it. `planned` means that it was shut down or left the cluster cleanly.
    """

    state: NodeState
    start: Instant | None = None
    end: Instant | None = None
    since: Instant | None = None
    basis: PeriodBasis = PeriodBasis.OWN_LOG
    absent: bool = False
    planned: bool = False
    evidence: tuple[Evidence, ...] = ()


class NodeInfo(Struct, frozen=True):
    """One node of the cluster, whether or not the bundle has its logs.

    `name_basis` is `stated` if a file names the node, and `assumed` if the name comes only from a path. Such a name is
    a `placeholder` if the members of the cluster are known by other names. A placeholder is not counted as a member.
    The basis is `id` for a name such as `node2` that represents a corosync id, which may be that of a named node.

    `year_sources` are values of `YearSource`. The one that dates the most lines comes first.
    """

    name: str
    nodeid: int | None = None
    in_bundle: bool = False
    timezone: str | None = None
    timezone_basis: str = ""
    year_basis: str = ""
    clock_offset_s: float = 0.0
    clock_error_s: float = 0.0
    clock_offsets: tuple[ClockOffset, ...] = ()
    boots: tuple[Boot, ...] = ()
    coverage: tuple[tuple[Instant, Instant], ...] = ()
    last_line: Evidence | None = None
    name_basis: str = ""
    year_sources: tuple[str, ...] = ()
    logs: tuple["Coverage", ...] = ()
    """The spans of its log files. A case that was restored from a report has none."""
    machine_id: str = ""
    addresses: tuple[str, ...] = ()
    """Its corosync ring addresses."""
    versions: tuple[ComponentVersion, ...] = ()
    periods: tuple[NodePeriod, ...] = ()
    """Its states in order of time. Its state is unknown between them."""


class Group(Struct, frozen=True):
    """Nodes that formed one ring together."""

    ring: str = ""
    nodes: tuple[str, ...] = ()
    votes: int = 0
    quorate: bool | None = None


class Partition(Struct, frozen=True):
    """How the cluster was divided in a span of time."""

    start: Instant | None
    end: Instant | None
    groups: tuple[Group, ...]


class Belief(Struct, frozen=True):
    """One node's view of the cluster during a period, whether or not it was correct."""

    node: str
    start: Instant | None
    end: Instant | None
    quorate: bool | None
    members: tuple[str, ...] = ()
    master: str = ""
    lrm: str = ""


class NodeClock(Struct, frozen=True):
    """How a node's timestamps were interpreted: the time zone, the sources of zone and year, and the clock offset."""

    timezone: str | None = None
    timezone_basis: str = ""
    year_basis: str = ""
    offset_s: float = 0.0
    error_s: float = 0.0
    offsets: tuple[ClockOffset, ...] = ()
    year_sources: tuple[str, ...] = ()


class MisdatedBoot(Struct, frozen=True):
    """A boot whose clock showed the wrong times from `first_us` to `last_us`, and was then moved by `step_us`."""

    boot_id: str
    first_us: int
    last_us: int
    step_us: int

    def has_shown(self, time_us: int) -> bool:
        """Return whether the wrong clock showed a time, which may have been truncated to minutes."""
        return self.first_us - MINUTE <= time_us <= self.last_us


class Timeline(Struct, frozen=True):
    """Everything that was read, with times and node names assigned. This is the input of the trackers.

    `events` are sorted by time on the common clock, and then by `seq`. Undated ones come last, in file order.
    `settings` are open intervals (`setting:<node>/<key>`). `clock_states` show when a node's clock was wrong or was
    stepped, and `window` has the times of `--since` and `--until`.
    """

    events: tuple[Event, ...]
    coverage: tuple[Coverage, ...] = ()
    snapshots: tuple[Snapshot, ...] = ()
    settings: tuple[Interval, ...] = ()
    clusters: tuple[Cluster, ...] = ()
    clocks: Mapping[str, NodeClock] = field(default_factory=dict)
    sources: tuple[SourceInfo, ...] = ()
    notes: tuple[str, ...] = ()
    clock_states: tuple[Interval, ...] = ()
    window: tuple[Instant | None, Instant | None] = (None, None)
    misdated_boots: Mapping[str, Sequence[MisdatedBoot]] = field(default_factory=dict)
    metric_store: MetricStore = field(default_factory=MetricStore)
    ambiguous_hours: tuple[tuple[int, int], ...] = ()
    """The start and end of each hour that a log of an unknown time zone may have repeated or skipped."""
    guest_logs: tuple[GuestLog, ...] = ()
    omitted_activity: tuple[OmittedActivity, ...] = ()
    lacks_guest_tasks: bool = False
    """Whether a limit has left out lines that can start or stop a guest."""


class Placement(Struct, frozen=True):
    """Whether a guest under HA would start on a node that HA may choose, and with which data.

    `verdict` is `ok`, `stale`, `start_fails`, `wrong_data` or `unknown`; `row` the row of the decision table it rests on (0: none);
    `age_s` how old the data would be, in seconds.
    """

    guest: str
    node: str
    verdict: str
    row: int
    why: str
    age_s: float | None = None
    evidence: tuple[Evidence, ...] = ()


class GoodBackup(Struct, frozen=True):
    """A successful backup of a guest. It has the data as of `at`, when it started."""

    vmid: str
    at: Instant
    evidence: tuple[Evidence, ...] = ()
    volume: str = ""
    """The ID under which it can be restored, if its task log names that."""
    storage: str = ""
    end: Instant | None = None
    has_later_error: bool = False
    """Whether the pruning or a hook script failed afterward, which vzdump reports as a failed backup."""


class GuestLabels(Struct, frozen=True):
    """The resource pool and the tags of a guest."""

    pool: str = ""
    tags: tuple[str, ...] = ()


class History(Struct, frozen=True):
    """The states and periods that the trackers reconstructed from events, settings and command output."""

    cluster: Cluster
    intervals: tuple[Interval, ...] = ()
    boots: tuple[Boot, ...] = ()
    partitions: tuple[Partition, ...] = ()
    beliefs: tuple[Belief, ...] = ()
    notes: tuple[str, ...] = ()
    placement: tuple[Placement, ...] = ()
    changes: tuple[Change, ...] = ()
    actions: tuple[Action, ...] = ()
    """What was done, in order of time. A restored or redacted case has neither actions nor logins."""
    logins: tuple[Login, ...] = ()
    omitted_activity: tuple[OmittedActivity, ...] = ()
    """What `actions` and `logins` lack because a log was large, in order of time."""
    notifications: tuple[Notification, ...] = ()
    backups: tuple[GoodBackup, ...] = ()
    guest_names: Mapping[str, str] = NO_FIELDS
    last_output: Instant | None = None
    """The latest time that a quorum status or a task log states. It dates a case without logs."""
    limits: tuple[str, ...] = ()
    """What a limit of the analysis left out, one clause each."""
    containers: frozenset[str] = frozenset()
    """The guest numbers that the bundle shows to be containers."""
    guest_nodes: Mapping[str, str] = NO_FIELDS
    """The node that has the configuration of each guest."""
    guest_storages: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The storages that hold the disks of each configured guest."""
    storage_types: Mapping[str, str] = NO_FIELDS
    """The type of each configured storage."""
    templates: frozenset[str] = frozenset()
    """The guests that are templates, which never run."""
    guest_starts_us: Mapping[str, Sequence[int]] = field(default_factory=dict)
    """The sorted times at which each guest started, and so proved that its configuration worked."""
    machine_ids: Mapping[str, str] = NO_FIELDS
    versions: Mapping[str, tuple[ComponentVersion, ...]] = field(default_factory=dict)
    """The versions of each node at the end of the logs."""
    journal_starts: Mapping[str, Instant] = field(default_factory=dict)
    """The time of the oldest entry that the journal of each node still has, if that is known."""
    node_periods: Mapping[str, tuple[NodePeriod, ...]] = field(default_factory=dict)
    scope: CheckedScope = field(default_factory=CheckedScope)
    silent_network: Interval | None = None
    """A time in which the guests on one VLAN or bridge received nothing. It rules out an all-clear."""
    is_standalone: bool = False
    """Whether the only node is shown to belong to no cluster."""
    dependencies: Dependencies = field(default_factory=Dependencies)
    """What needs what. It is neither masked nor stored, so it knows nothing in a restored or redacted case."""
    outages: Outages = field(default_factory=Outages)
    """When each capability failed and worked again. Like `dependencies`, this is not stored."""
    guest_labels: Mapping[str, GuestLabels] = {}
    guest_backups: tuple[GuestBackup, ...] = ()
    settings_since: Mapping[str, Instant] = {}
    """When the collected corosync.conf and datacenter.cfg took effect, by file name."""
    earlier_clusters: tuple[tuple[Instant, Cluster], ...] = ()
    """The configurations before `cluster`, each with the time until which it held, the oldest first."""
    earlier_storages: Mapping[str, tuple[tuple[Instant, tuple[str, ...]], ...]] = {}
    """Likewise, what preceded `guest_storages` for each guest whose disks were edited. Unknown disks are left out."""
    collections: tuple[Instant, ...] = ()
    """When bundles were collected, as far as the logins show. Monitoring can look the same, so this decides nothing."""
    logged_guests: frozenset[str] = frozenset()
    """The guests whose own log was read."""
    tickets: tuple[Ticket, ...] = ()
    """The outages that the administrator stated, in the given order."""

    def storages_at(self, guest: str, at: Instant | None) -> tuple[str, ...] | None:
        """Return the storages that held the disks of a guest at a time, or None if they are unknown."""
        for until, storages in self.earlier_storages.get(guest, ()):
            if at is not None and at.us < until.us:
                return storages or None
        return self.guest_storages.get(guest)

    def major_versions(self) -> dict[str, str]:
        """Return the major version of Proxmox VE on each node whose packages are known."""
        packages = (state for state in self.intervals if state.subject.startswith("package:pve-manager@"))
        return {package.node: package.fields.get("version", "").partition(".")[0] for package in packages}

    def cluster_at(self, at: Instant | None) -> Cluster:
        """Return the cluster at a time. Its votes are None if a later edit has made them unknown."""
        return next((cluster for until, cluster in self.earlier_clusters if at and at.us < until.us), self.cluster)

    @property
    def backup_servers(self) -> frozenset[str]:
        """The hosts that run Proxmox Backup Server and are not nodes."""
        return frozenset(interval.node for interval in self.intervals if interval.state == "backup_server")


class Facts(Struct, frozen=True):
    """Everything that rules can examine."""

    events: tuple[Event, ...]
    history: History
    coverage: tuple[Coverage, ...] = ()
    snapshots: tuple[Snapshot, ...] = ()
    nodes: tuple[str, ...] = ()
    in_bundle: frozenset[str] = frozenset()
    settings: tuple[Interval, ...] = ()
    without_zone: frozenset[str] = frozenset()
    """The nodes whose local timestamps were read as UTC because their time zone is unknown."""
