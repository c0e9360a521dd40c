"""The guests, storages, replication jobs and HA settings of a cluster at the time of collection.

A value of None means that the bundle lacks the information, which is different from an empty value.
"""

from collections.abc import Collection, Mapping
from functools import cached_property

from msgspec import Struct, field

from pveforensics.common.grouping import group_by_key
from pveforensics.model import Evidence
from pveforensics.setup.parts import (
    LOCAL_STORAGE,
    RECOVERY_CLEARS,
    AffinityRule,
    Disk,
    Guest,
    HaResource,
    NodeDatasets,
    ReplicationJob,
    ReplicationState,
    Storage,
    copied_runs,
)


class Configuration(Struct, frozen=True, dict=True):
    """The configuration and inventory of a cluster.

    A part is None if no file in the bundle describes it. `whole` is true if the bundle has a complete copy of /etc/pve.
    """

    nodes: tuple[str, ...] = ()
    guests: Mapping[str, Guest] = field(default_factory=dict)
    storages: Mapping[str, Storage] | None = None
    jobs: tuple[ReplicationJob, ...] | None = None
    resources: tuple[HaResource, ...] | None = None
    groups: Mapping[str, AffinityRule] | None = None
    rules: tuple[AffinityRule, ...] | None = None
    apart: Mapping[str, frozenset[str]] = field(default_factory=dict)
    separations: tuple[AffinityRule, ...] = ()
    """The negative resource affinity rules, from which `apart` follows."""
    together: Mapping[str, frozenset[str]] = field(default_factory=dict)
    ignored: tuple[tuple[AffinityRule, str], ...] = ()
    mappings: Collection[tuple[str, str, str]] | None = None
    """The type, name and node of each resource mapping entry. The node may be empty."""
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

    @cached_property
    def _sids_under_ha(self) -> frozenset[str]:
        return frozenset(resource.sid for resource in self.resources or ())

    @cached_property
    def sids_to_keep_running(self) -> frozenset[str]:
        """The guests that HA restarts on another node if their node fails."""
        return frozenset(resource.sid for resource in self.resources or () if resource.should_run)

    @cached_property
    def rules_by_sid(self) -> Mapping[str, AffinityRule]:
        """The first node affinity rule of each guest that has one."""
        return {sid: rule for rule in reversed(self.rules or ()) for sid in rule.resources}

    @cached_property
    def jobs_by_id(self) -> Mapping[str, ReplicationJob]:
        """The first replication job with each ID."""
        return {job.id: job for job in reversed(self.jobs or ())}

    @cached_property
    def _jobs_by_vmid(self) -> Mapping[str, list[ReplicationJob]]:
        return group_by_key((job.vmid, job) for job in self.jobs or ())

    @cached_property
    def _syncs_by_vmid(self) -> Mapping[str, list[ReplicationState]]:
        return group_by_key((sync.vmid, sync) for sync in self.syncs)

    @cached_property
    def _guests_of_storages(self) -> Mapping[str, list[Guest]]:
        return group_by_key((name, guest) for guest in self.guests.values() for name in guest.storages)

    def storage(self, name: str) -> Storage | None:
        """Return a storage by name. `local` exists even if undefined (pve-storage:src/PVE/Storage/Plugin.pm)."""
        found = (self.storages or {}).get(name)
        return found or (LOCAL_STORAGE if name == "local" else None)

    def storages_on(self, node: str) -> list[Storage]:
        """Return the storages that are neither disabled nor restricted to other nodes."""
        storages = (self.storages or {}).values()
        return [storage for storage in storages if storage.is_usable_on(node) and not storage.disabled]

    def guests_on(self, *storages: str) -> dict[str, Guest]:
        """Return the guests of all nodes that cannot run without one of these storages, by service ID."""
        return {guest.sid: guest for name in storages for guest in self._guests_of_storages.get(name, ())}

    def guest_of(self, vmid: str) -> Guest | None:
        """Return the VM or container with this VMID, or None."""
        return self.guests.get(f"vm:{vmid}") or self.guests.get(f"ct:{vmid}")

    def is_under_ha(self, sid: str) -> bool:
        """Return whether HA manages the guest."""
        return sid in self._sids_under_ha

    def jobs_of(self, vmid: str) -> tuple[ReplicationJob, ...]:
        """Return the replication jobs of a guest."""
        return tuple(self._jobs_by_vmid.get(vmid, ()))

    def syncs_of(self, vmid: str) -> tuple[ReplicationState, ...]:
        """Return the replication states of a guest."""
        return tuple(self._syncs_by_vmid.get(vmid, ()))

    def sync(self, vmid: str, source: str, target: str) -> ReplicationState:
        """Return the replication state of a guest between two nodes. If the bundle has none, `last_known` is false."""
        found = (each for each in self.syncs_of(vmid) if (each.source, each.target) == (source, target))
        return next(found, ReplicationState(vmid, source, target, last_known=False))

    def dataset(self, disk: Disk) -> str:
        """Return the ZFS dataset of a disk on a `zfspool` storage, or an empty string for other storages."""
        storage = self.storage(disk.storage)
        pool = storage.options.get("pool", "") if storage is not None and storage.type == "zfspool" else ""
        return f"{pool}/{disk.name}" if pool and disk.name else ""

    def listing(self, node: str) -> NodeDatasets:
        """Return the datasets of a node. The result is empty if the bundle lists none."""
        return self.listings.get(node, NodeDatasets())

    def holds(self, node: str, disk: Disk) -> bool | None:
        """Return whether the node's own pool has the disk, or None if no dataset list shows it either way."""
        dataset, listing = self.dataset(disk), self.listing(node)
        if dataset and (dataset in listing.datasets or dataset in listing.snapshots):
            return True
        return False if dataset and listing.datasets else None  # A list of only snapshots may omit it.

    def copied_runs(self, node: str, disk: Disk, job: str) -> dict[int, Evidence | None]:
        """Return the runs of a job whose snapshots of this disk exist on the node."""
        return copied_runs(self.listing(node).snapshots.get(self.dataset(disk), ()), job)

    def status_of(self, node: str, storage: str) -> tuple[str, str, Evidence | None]:
        """Return the status, total size and source line of a storage in the node's `pvesm status`."""
        return self.status.get(node, {}).get(storage, ("", "", None))

    def same_group(self, group: str, one: str, other: str) -> bool:
        """Return whether two nodes list identical volumes in a volume group, which suggests a shared LUN."""
        here, there = ({lv for vg, lv in self.volumes.get(node, {}) if vg == group} for node in (one, other))
        return bool(here) and here == there
