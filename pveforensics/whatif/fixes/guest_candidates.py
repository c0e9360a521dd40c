"""The changes that may save one guest, as a list of strategies from the least to the most intrusive."""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import count

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.outlook.placement.checks import PlacementCheck, PlacementRow, check_guest
from pveforensics.setup.collected.affinity import affinity_of
from pveforensics.setup.parts import AffinityRule, Guest, Storage, bridge_of
from pveforensics.setup.references import option_references
from pveforensics.whatif.fixes.draft import ConfigurationChange
from pveforensics.whatif.fixes.guest_changes import (
    BridgeAddition,
    DatasetRename,
    DiskInclusion,
    DiskMove,
    ImageEjection,
    LockRemoval,
    MappingAddition,
    NodeBinding,
    ReplicaRefresh,
    StorageExtension,
    disk_of,
)
from pveforensics.whatif.outcome import OLD_REPLICA_S

Changes = tuple[ConfigurationChange, ...]
"""The changes of one candidate. It is empty if a strategy has nothing to offer."""

_FIRST_VERSION_WITH_RULES = (5,)  # This is the version of pve-ha-manager in Proxmox VE 9.
_MOST_SPARE_NODES = 4  # A guest whose obstacles cannot be removed on these is unlikely to do better on further nodes.

_NEEDS_REPLICA = frozenset(
    {
        PlacementRow.REPLICATED,
        PlacementRow.REPLICATION_BROKEN,
        PlacementRow.REPLICATED_ELSEWHERE,
        PlacementRow.NOT_REPLICATED,
        PlacementRow.UNMANAGED_DATASET,
        PlacementRow.EXCLUDED_FROM_REPLICATION,
    }
)
_NEEDS_OTHER_STORAGE = frozenset({PlacementRow.LOCAL_STORAGE, PlacementRow.FOREIGN_VOLUME, PlacementRow.FALSELY_SHARED})


class GuestTrouble(Struct, frozen=True):
    """A guest that a scenario harms, the nodes that HA chooses for it, and whether one leaves it no node at all."""

    guest: Guest
    targets: tuple[str, ...]
    lacks_node: bool


def is_obstacle(check: PlacementCheck) -> bool:
    """Return whether a check keeps a guest from starting with its own, recent data."""
    return check.verdict in ("start_fails", "wrong_data") or (check.age_s or 0) > OLD_REPLICA_S


class GuestCandidates:
    """Proposes changes for the guests of one state. Whether they help is for the replay to decide."""

    def __init__(self, state: ClusterState) -> None:
        configuration = state.configuration
        self._state = state
        self._configuration = configuration
        self._resources = {resource.sid: resource for resource in configuration.resources or ()}
        self._group_members = group_by_key((each.group, each.sid) for each in configuration.resources or ())
        self._in_ignored_rule = {sid for rule, _ in configuration.ignored for sid in rule.resources}
        self._online = [name for name, node in state.nodes.items() if not (node.is_offline or node.in_maintenance)]
        self._checks: dict[tuple[str, str], tuple[PlacementCheck, ...]] = {}
        self._suitable: dict[tuple[str, ...], list[str]] = {}

    def strategies(self) -> list[Callable[[GuestTrouble], Changes]]:
        """Return the strategies in the order in which to try them."""
        return [
            self._bind_to_listed_nodes,
            self._bind_to_all_suitable_nodes,
            self._repair_targets,
            self._repair_and_bind,
            # A storage that the guest already depends on adds no risk, and neither does a replica.
            lambda trouble: self._move_disks(
                trouble, lambda storage: storage.shared and storage.id in trouble.guest.storages
            ),
            lambda trouble: self._move_disks(trouble, lambda storage: storage.type == "zfspool"),
            lambda trouble: self._move_disks(trouble, lambda storage: storage.shared),
        ]

    def avoid_node(self, sid: str, node: str) -> Changes:
        """Return a rule or group that keeps HA from moving a guest to a node."""
        nodes = self._suitable_nodes(self._members(sid))
        return self._binding(sid, [each for each in nodes if each != node])

    # --- rules and groups ----------------------------------------------------------------------------

    def _bind_to_listed_nodes(self, trouble: GuestTrouble) -> Changes:
        """Keep the suitable nodes of the guest's rule or group, and add one node if they are too few."""
        sid = trouble.guest.sid
        rule = self._rule_of(sid)
        if rule is None:
            return ()
        suitable = self._suitable_nodes(self._members(sid))
        nodes = [node for node in suitable if node in rule.nodes]
        if trouble.lacks_node or len(nodes) < 2:
            nodes += [node for node in self._spare_nodes(sid) if node in suitable and node not in nodes][:1]
        return self._binding(sid, nodes)

    def _bind_to_all_suitable_nodes(self, trouble: GuestTrouble) -> Changes:
        sid = trouble.guest.sid
        return self._binding(sid, self._suitable_nodes(self._members(sid)))

    def _binding(self, sid: str, nodes: Collection[str]) -> Changes:
        """Return the change that limits a guest to the nodes. Existing priorities are kept."""
        members = self._members(sid)
        rule = self._rule_of(sid)
        if not self._can_bind(members, rule, nodes):
            return ()
        old = rule.nodes if rule is not None else {}
        lowest = min(old.values(), default=0)
        priorities = {node: old.get(node, lowest) for node in sorted(nodes)}
        has_unsuitable_nodes = len(self._suitable_nodes(members)) < len(self._state.nodes)
        drops_nodes = not old.keys() <= priorities.keys()
        strict = rule is None or rule.strict or has_unsuitable_nodes or drops_nodes
        if rule is not None and (priorities, strict) == (old, rule.strict):
            return ()
        binding = NodeBinding(members, tuple(priorities.items()), strict, existing_id=rule.id if rule else "")
        return (self._as_group(binding, sid) if self._uses_groups(sid) else binding,)

    def _can_bind(self, members: Sequence[str], rule: AffinityRule | None, nodes: Collection[str]) -> bool:
        """Return whether a rule with these nodes can be written, moves no guest now, and leaves a node to recover to."""
        # Proxmox VE refuses a rule that conflicts with another one, even with one that it ignores.
        if not self._in_ignored_rule.isdisjoint(members):
            return False
        # A new or negative rule that excludes no node would be empty or have no effect.
        if len(nodes) == len(self._state.nodes) and (rule is None or rule.avoided):
            return False
        homes = {self._configuration.guests[member].node for member in members if member in self._configuration.guests}
        return len(nodes) > 1 and homes <= set(nodes)

    def _as_group(self, binding: NodeBinding, sid: str) -> NodeBinding:
        """Return the binding as an HA group. A guest that shares its group with others gets a new one."""
        resource = self._resources[sid]
        is_shared = len(self._group_members.get(resource.group, ())) > 1
        existing_id = "" if is_shared else binding.existing_id
        return replace(binding, is_group=True, existing_id=existing_id, failback=resource.failback)

    def _rule_of(self, sid: str) -> AffinityRule | None:
        return affinity_of(self._configuration, self._resources[sid])

    def _uses_groups(self, sid: str) -> bool:
        """Return whether to write a group. Proxmox VE 9 accepts rules only after it has migrated all groups."""
        if sid in self._configuration.rules_by_sid:
            return False
        if self._configuration.groups:
            return True
        return (self._state.ha.version or _FIRST_VERSION_WITH_RULES) < _FIRST_VERSION_WITH_RULES

    def _members(self, sid: str) -> tuple[str, ...]:
        """Return the guests that a change of this guest's rule concerns. A guest can leave a group on its own."""
        if self._uses_groups(sid):
            return (sid,)
        rule = self._rule_of(sid)
        return tuple(sorted(rule.resources if rule is not None else {sid, *self._configuration.together.get(sid, ())}))

    def _suitable_nodes(self, members: tuple[str, ...]) -> list[str]:
        """Return the nodes on which all of the guests are known to start."""
        if members not in self._suitable:
            guests = [self._configuration.guests[sid] for sid in members if sid in self._configuration.guests]
            self._suitable[members] = [
                node for node in self._state.nodes if all(self._is_suitable(guest, node) for guest in guests)
            ]
        return self._suitable[members]

    def _is_suitable(self, guest: Guest, node: str) -> bool:
        return not any(is_obstacle(check) or check.verdict == "unknown" for check in self._checks_on(guest, node))

    def _checks_on(self, guest: Guest, node: str) -> tuple[PlacementCheck, ...]:
        if node == guest.node:
            return ()
        if (guest.sid, node) not in self._checks:
            self._checks[guest.sid, node] = check_guest(self._configuration, guest, node, self._state.as_of)
        return self._checks[guest.sid, node]

    def _spare_nodes(self, sid: str) -> list[str]:
        """Return the online nodes that host neither the guest nor one that it must be kept apart from."""
        guests = self._configuration.guests
        taken = {guests[each].node for each in (sid, *self._configuration.apart.get(sid, ())) if each in guests}
        return [node for node in self._online if node not in taken]

    # --- obstacles -----------------------------------------------------------------------------------

    def _repair_targets(self, trouble: GuestTrouble) -> Changes:
        """Remove the obstacles on the nodes that HA chooses."""
        if trouble.lacks_node:
            return ()
        return self._repairs(trouble.guest, trouble.targets, None) or ()

    def _repair_and_bind(self, trouble: GuestTrouble, storage: Storage | None = None) -> Changes:
        """Remove the obstacles on one more node, and limit the guest to that node and those that already suit it."""
        guest = trouble.guest
        suitable = self._suitable_nodes(self._members(guest.sid))
        others = [
            node for node in dict.fromkeys((*trouble.targets, *self._spare_nodes(guest.sid))) if node not in suitable
        ]
        for node in others[:_MOST_SPARE_NODES]:
            repairs = self._repairs(guest, [node], storage)
            binding = self._binding(guest.sid, [*suitable, node]) if repairs else ()
            if repairs and binding:
                return (*repairs, *binding)
        return ()

    def _move_disks(self, trouble: GuestTrouble, is_eligible: Callable[[Storage], bool]) -> Changes:
        """Move the disks that cannot leave their node to an eligible storage, and remove the other obstacles."""
        guest = trouble.guest
        content = "rootdir" if guest.sid.startswith("ct:") else "images"
        storages = [
            storage
            for storage in (self._configuration.storages or {}).values()
            if is_eligible(storage) and _accepts(storage, content, (guest.node, *trouble.targets))
        ]
        if not storages:
            return ()
        storage = min(storages, key=lambda storage: (self._is_doubtful(storage), storage.id not in guest.storages))
        if trouble.lacks_node:
            changes = self._repair_and_bind(trouble, storage)
        else:
            changes = self._repairs(guest, trouble.targets, storage) or ()
        return changes if any(isinstance(change, DiskMove) for change in changes) else ()

    def _is_doubtful(self, storage: Storage) -> bool:
        """Return whether a storage is unavailable on a node, or is known to depend on a single host."""
        shared = self._state.shared_storages.get(storage.id)
        if shared is not None and (shared.has_weak_point or shared.offline_on):
            return True
        return any(self._configuration.status_of(node, storage.id)[0] == "inactive" for node in self._online)

    def _repairs(self, guest: Guest, nodes: Sequence[str], storage: Storage | None) -> Changes | None:
        """Return the changes that remove all obstacles on the nodes, or None if one of them cannot be removed.

        Disks that cannot be replicated are moved to `storage`.
        """
        changes: list[ConfigurationChange] = []
        replicas: list[ConfigurationChange] = []
        free_ids = self._free_job_ids(guest)
        for node in nodes:
            rows = set()
            for check in filter(is_obstacle, self._checks_on(guest, node)):
                repair = self._repair(guest, node, check, storage)
                if repair is None:
                    return None
                changes += repair
                rows.add(check.row)
            moves_to_zfs = storage is not None and not storage.shared and rows & _NEEDS_OTHER_STORAGE
            if moves_to_zfs or rows & _NEEDS_REPLICA:
                existing = [job.id for job in self._configuration.jobs_of(guest.vmid) if job.target == node]
                replicas.append(ReplicaRefresh(guest.sid, existing[0] if existing else next(free_ids), node))
        # A job can run only after everything else has been done.
        return tuple(dict.fromkeys((*changes, *replicas)))

    def _free_job_ids(self, guest: Guest) -> Iterator[str]:
        used = {job.id for job in self._configuration.jobs_of(guest.vmid)}
        return (job_id for number in count() if (job_id := f"{guest.vmid}-{number}") not in used)

    def _repair(self, guest: Guest, node: str, check: PlacementCheck, storage: Storage | None) -> Changes | None:
        """Return the changes that remove one obstacle, apart from a replication job, or None if there are none."""
        if check.row in _NEEDS_REPLICA:
            return tuple(self._prepare_replication(guest, node, check))
        if check.row in _NEEDS_OTHER_STORAGE and storage is not None:
            return (DiskMove(guest.sid, check.subject, storage.id),)
        is_drive = any(disk.key == check.subject and disk.kind == "cdrom" for disk in guest.disks)
        if is_drive:
            return (ImageEjection(guest.sid, check.subject),)
        match check.row:
            case PlacementRow.SHARED_STORAGE_RESTRICTED:
                return (StorageExtension(check.storage, frozenset({node})),)
            case PlacementRow.BRIDGE_MISSING:
                return (BridgeAddition(node, bridge_of(guest.options[check.subject])),)
            case PlacementRow.RESOURCE_MAPPING:
                mapping = next(reference for reference in option_references(guest) if reference.key == check.subject)
                mapping_type, _, name = mapping.name.partition("/")
                return (MappingAddition(node, mapping_type, name),)
            case PlacementRow.LOCK_SURVIVES_RECOVERY:
                return (LockRemoval(guest.sid),)
        return None

    def _prepare_replication(self, guest: Guest, node: str, check: PlacementCheck) -> Iterator[ConfigurationChange]:
        """Yield what has to change before a job can replicate a disk to the node."""
        disk = disk_of(guest, check.subject)
        storage = self._configuration.storage(disk.storage)
        if storage is not None and not storage.is_usable_on(node):
            yield StorageExtension(storage.id, frozenset({node}))
        if check.row is PlacementRow.UNMANAGED_DATASET:
            yield DatasetRename(guest.sid, node, self._configuration.dataset(disk))
        if not disk.replicated:
            yield DiskInclusion(guest.sid, disk.key)


def _accepts(storage: Storage, content: str, nodes: Iterable[str]) -> bool:
    """Return whether disks of this content type can be created on the storage, and used on all of the nodes."""
    # An iSCSI storage offers only whole LUNs, so no disk can be created on it.
    can_allocate = not storage.disabled and storage.type not in ("iscsi", "iscsidirect")
    return can_allocate and content in storage.content and all(map(storage.is_usable_on, nodes))
