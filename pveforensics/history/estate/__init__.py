"""The estate as the cluster's configuration and lists have it: what the bundle does not hold is None, which is not the same as empty."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence

from msgspec import Struct, field

from pveforensics.model import NO_FIELDS, Evidence, join_names
from pveforensics.timebase import Instant

ALWAYS_SHARED = frozenset({"nfs", "cifs", "rbd", "cephfs", "iscsi", "iscsidirect", "zfs", "drbd", "pbs", "glusterfs"})
"""Storage types that are the same on all nodes by nature (pve-storage:src/PVE/Storage/*Plugin.pm)."""

RECOVERY_CLEARS = frozenset(
    {"backup", "mounted", "migrate", "clone", "rollback", "snapshot", "snapshot-delete", "suspending", "suspended"}
)
"""Locks that HA's recovery removes (pve-ha-manager:src/PVE/HA/Manager.pm since 3.0-5 of PVE 6.1)."""

OLD_RECOVERY_CLEARS = frozenset({"backup", "mounted"})  # those that it removed before
_REPLICATE = re.compile(r"__replicate_(?P<job>\d+-\d+)_(?P<epoch>\d{9,11})__", re.ASCII)


def is_set(row: Mapping[str, str], key: str) -> bool:
    """True for a switch of a section that is on."""
    return row.get(key, "0") not in ("0", "no", "")


def split_words(text: str) -> tuple[str, ...]:
    """The words of a list, however it is parted, each once."""
    return tuple(dict.fromkeys(filter(None, re.split(r"[,;\s]+", text))))


class Disk(Struct, frozen=True):
    """A disk of a guest: disk, efi, tpm, rootfs, mount, vmstate, unused, cdrom, cloudinit, or a path (bind) or device of the host."""

    key: str
    kind: str
    storage: str = ""
    volume: str = ""
    options: Mapping[str, str] = NO_FIELDS
    evidence: Evidence | None = None

    @property
    def name(self) -> str:
        """The volume's own name, without the base image that it is linked to."""
        return self.volume.rpartition("/")[2]

    @property
    def shared(self) -> bool:
        """True if the configuration asserts that it is the same on all nodes."""
        return self.options.get("shared") == "1"

    @property
    def replicated(self) -> bool:
        """False if the disk is excluded from replication."""
        return self.options.get("replicate", "1") != "0"


class Guest(Struct, frozen=True):
    """A guest by its configuration on `node`; `landed` is where HA moved it in vain, `came_from` the node that still has its disks of then."""

    sid: str
    vmid: str
    node: str
    name: str = ""
    lock: str = ""
    disks: tuple[Disk, ...] = ()
    snapshots: tuple[str, ...] = ()
    options: Mapping[str, str] = NO_FIELDS
    lines: Mapping[str, Evidence] = field(default_factory=dict)
    evidence: Evidence | None = None
    landed: str = ""
    landing: Evidence | None = None
    came_from: str = ""

    @property
    def template(self) -> bool:
        """True for a template, which never starts."""
        return self.options.get("template") == "1"


def name_guests(guests: Sequence[Guest], most: int) -> str:
    """`vm:100 (web) and ct:150`, and of more how many."""
    return join_names([f"{each.sid} ({each.name})" if each.name else each.sid for each in guests], most)


class Storage(Struct, frozen=True):
    """A section of storage.cfg; `nodes` None where it is not limited."""

    id: str
    type: str
    nodes: frozenset[str] | None = None
    marked_shared: bool = False
    disabled: bool = False
    options: Mapping[str, str] = NO_FIELDS
    evidence: Evidence | None = None

    @property
    def shared(self) -> bool:
        """True if it is the same on all nodes, by its nature or because the configuration says so."""
        return self.type in ALWAYS_SHARED or (self.marked_shared and self.type not in ("zfspool", "lvmthin"))

    @property
    def mounted_by_hand(self) -> str:
        """Its directory, if an administrator mounts a file system there and PVE would use it without one as well; else empty."""
        path = self.options.get("path", "").rstrip("/")
        # below /mnt/pve PVE mounts what it knows the server of
        is_own = self.type in ("dir", "btrfs") and re.fullmatch(r"/(?:mnt|media|srv)/(?!pve/)\S+", path)
        return path if is_own and not is_set(self.options, "is_mountpoint") else ""

    def is_usable_on(self, node: str) -> bool:
        """True if the configuration lets a node use it; `local` is on every node whatever it says."""
        return self.id == "local" or self.nodes is None or node in self.nodes


class ReplicationJob(Struct, frozen=True):
    """A job of storage replication."""

    id: str
    vmid: str
    target: str
    source: str = ""
    schedule: str = "*/15"
    disabled: bool = False
    removing: bool = False
    evidence: Evidence | None = None


class HaResource(Struct, frozen=True):
    """A guest under HA; `state` as requested."""

    sid: str
    state: str = "started"
    group: str = ""
    evidence: Evidence | None = None

    @property
    def should_run(self) -> bool:
        """True if HA starts the guest elsewhere when its node is lost."""
        return self.state in ("started", "enabled")


class AffinityRule(Struct, frozen=True):
    """A rule of PVE 9, or a group of PVE 4 to 8: by `kind` its resources are bound to `nodes` (with priorities), or kept together or apart.

    `avoided` are the nodes that a negative node affinity rule names. Its `nodes` are all other known nodes.
    """

    id: str
    nodes: Mapping[str, int]
    strict: bool = False
    resources: frozenset[str] = frozenset()
    kind: str = "nodes"
    evidence: Evidence | None = None
    avoided: frozenset[str] = frozenset()


class DatasetSnapshot(Struct, frozen=True):
    """A snapshot of a dataset; `guid` and `creation` (epoch seconds) empty where the list does not show them."""

    name: str
    guid: str = ""
    creation: int | None = None
    evidence: Evidence | None = None


class NodeDatasets(Struct, frozen=True):
    """The datasets of one node: `datasets` those listed themselves, `snapshots` by dataset; `latest` the newest moment that it shows."""

    datasets: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    snapshots: Mapping[str, tuple[DatasetSnapshot, ...]] = field(default_factory=dict)
    evidence: Mapping[str, Evidence] = field(default_factory=dict)
    latest: int = 0


class ReplicationState(Struct, frozen=True):
    """What a source node knows of a job's runs. `last` None: never, or not known; by `cut_at` the run under way had ended with its node."""

    vmid: str
    source: str
    target: str
    last: Instant | None = None
    last_known: bool = True
    failures: int = 0
    error: str = ""
    duration_s: float | None = None
    seen: Instant | None = None
    running: bool = False
    cut_at: Instant | None = None
    jobid: str = ""
    evidence: Evidence | None = None
    next_run: Instant | None = None
    last_written: str = ""
    """The `LastSync` column of `pvesr status`."""


class Estate(Struct, frozen=True):
    """All of it. A part that no file of the bundle tells is None; `whole` if a copy of /etc/pve holds all that there is."""

    nodes: tuple[str, ...] = ()
    guests: Mapping[str, Guest] = field(default_factory=dict)
    storages: Mapping[str, Storage] | None = None
    jobs: tuple[ReplicationJob, ...] | None = None
    resources: tuple[HaResource, ...] | None = None
    groups: Mapping[str, AffinityRule] | None = None
    rules: tuple[AffinityRule, ...] | None = None
    apart: Mapping[str, frozenset[str]] = field(default_factory=dict)
    ignored: tuple[tuple[AffinityRule, str], ...] = ()
    mappings: Collection[tuple[str, str, str]] | None = None
    """Type, name and node of each entry; one may name no node."""
    listings: Mapping[str, NodeDatasets] = field(default_factory=dict)
    volumes: Mapping[str, Mapping[tuple[str, str], Evidence]] = field(default_factory=dict)
    status: Mapping[str, Mapping[str, tuple[str, str, Evidence | None]]] = field(default_factory=dict)
    bridges: Mapping[str, frozenset[str]] = field(default_factory=dict)
    vnets: frozenset[str] = frozenset()
    devices: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    syncs: tuple[ReplicationState, ...] = ()
    recovery_clears: frozenset[str] = RECOVERY_CLEARS
    whole: bool = False
    has_all_nodes: bool = False
    """Whether `nodes` comes from the cluster configuration. Otherwise the cluster may have more nodes."""

    def storage(self, name: str) -> Storage | None:
        """The storage of a name; `local` is there even if no file says so (pve-storage:src/PVE/Storage/Plugin.pm)."""
        found = (self.storages or {}).get(name)
        return found or (Storage("local", "dir", options={"path": "/var/lib/vz"}) if name == "local" else None)

    def guest_of(self, vmid: str) -> Guest | None:
        """The guest of a number."""
        return self.guests.get(f"vm:{vmid}") or self.guests.get(f"ct:{vmid}")

    def is_under_ha(self, sid: str) -> bool:
        """True if HA manages the guest."""
        return any(resource.sid == sid for resource in self.resources or ())

    def jobs_of(self, vmid: str) -> tuple[ReplicationJob, ...]:
        """The jobs of a guest."""
        return tuple(job for job in self.jobs or () if job.vmid == vmid)

    def sync(self, vmid: str, source: str, target: str) -> ReplicationState:
        """What the source knows of its runs to a target; where the bundle does not tell, a state that knows of none."""
        found = (each for each in self.syncs if (each.vmid, each.source, each.target) == (vmid, source, target))
        return next(found, ReplicationState(vmid, source, target, last_known=False))

    def dataset(self, disk: Disk) -> str:
        """The dataset that holds a disk on a `zfspool`; an empty string for other storages."""
        storage = self.storage(disk.storage)
        pool = storage.options.get("pool", "") if storage is not None and storage.type == "zfspool" else ""
        return f"{pool}/{disk.name}" if pool and disk.name else ""

    def listing(self, node: str) -> NodeDatasets:
        """The datasets of a node, as far as the bundle lists any."""
        return self.listings.get(node, NodeDatasets())

    def holds(self, node: str, disk: Disk) -> bool | None:
        """Whether a node has a disk on its own pool; None if no list of its datasets tells."""
        dataset, listing = self.dataset(disk), self.listing(node)
        if dataset and (dataset in listing.datasets or dataset in listing.snapshots):
            return True
        return False if dataset and listing.datasets else None  # a list of snapshots alone need not name it

    def copied_runs(self, node: str, disk: Disk, job: str) -> dict[int, Evidence | None]:
        """The runs of a job that left their snapshots of a disk on a node."""
        return copied_runs(self.listing(node).snapshots.get(self.dataset(disk), ()), job)

    def status_of(self, node: str, storage: str) -> tuple[str, str, Evidence | None]:
        """What `pvesm status` said of a storage on a node: its status, its size and the line."""
        return self.status.get(node, {}).get(storage, ("", "", None))

    def same_group(self, group: str, one: str, other: str) -> bool:
        """True if two nodes list a volume group of one name with the very same volumes: then it may be one LUN that both see."""
        here, there = ({lv for vg, lv in self.volumes.get(node, {}) if vg == group} for node in (one, other))
        return bool(here) and here == there


def replication_snapshot_time(snapshot: str) -> tuple[str, int] | None:
    """Job and epoch in the name of a snapshot that replication made; None for another's."""
    found = _REPLICATE.fullmatch(snapshot)
    return (found["job"], int(found["epoch"])) if found else None


def copied_runs(snapshots: Iterable[DatasetSnapshot], job: str) -> dict[int, Evidence | None]:
    """The runs of a job that left the snapshots: when each began, in epoch seconds, and the line that shows it."""
    runs: dict[int, Evidence | None] = {}
    for snapshot in snapshots:
        run = replication_snapshot_time(snapshot.name)
        if run is not None and run[0] == job:
            runs.setdefault(run[1], snapshot.evidence)
    return runs
