"""What each guest, storage and service needs, and whether it is there.

A query without a time describes the collection. An answer of None means that the bundle does not show it either way.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from enum import StrEnum
from functools import cached_property

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.model.evidence import Evidence
from pveforensics.timebase import Instant

_LONGEST_CHAIN = 24
"""No real chain of requirements is this long. The limit keeps a damaged configuration from exhausting the stack."""


class ResourceKind(StrEnum):
    """The kinds of things that need others or are needed."""

    GUEST = "guest"
    VOLUME = "volume"
    IMAGE = "image"
    """The content of a VM's volume."""
    FILE_SYSTEM = "filesystem"
    """The content of a container's volume."""
    GUEST_FILE = "guest_file"
    SETTING = "setting"
    STORAGE = "storage"
    POOL = "pool"
    CEPH_POOL = "ceph_pool"
    DATASET = "dataset"
    THIN_POOL = "thinpool"
    VOLUME_GROUP = "vg"
    MOUNT = "mount"
    DISK = "disk"
    PATH = "path"
    DEVICE = "device"
    PCI_DEVICE = "pci"
    USB_DEVICE = "usb"
    MAPPING = "mapping"
    ID_MAP = "idmap"
    MEMORY = "memory"
    CPU = "cpu"
    BRIDGE = "bridge"
    VNET = "vnet"
    ZONE = "zone"
    VLAN = "vlan"
    VLAN_TAG = "tag"
    BOND = "bond"
    NIC = "nic"
    ROUTE = "route"
    SERVER = "server"
    JOB = "job"
    BACKUP_JOB = "backup_job"
    HA_RESOURCE = "ha_resource"
    HA_GROUP = "ha_group"
    HA_RULE = "ha_rule"
    NODE = "node"
    ADDRESS = "address"
    SERVICE = "service"
    FILE = "file"
    FUNCTION = "function"
    UNIT = "unit"
    PACKAGE = "package"
    PORT = "port"
    ACCOUNT = "account"
    FIREWALL = "firewall"


class Resource(Struct, frozen=True, order=True, gc=False):
    """A thing on a node, or in the whole cluster if `node` is empty. A guest is named like `vm:100`."""

    kind: ResourceKind
    name: str
    node: str = ""

    def __str__(self) -> str:
        """Return the subject, such as `disk:sda@pve1`."""
        return f"{self.kind}:{self.name}@{self.node}" if self.node else f"{self.kind}:{self.name}"

    @property
    def reported_name(self) -> str:
        """The name in the JSON report, which is `vm:100` for a guest, and otherwise the subject."""
        return self.name if self.kind is ResourceKind.GUEST and ":" in self.name else str(self)


class RequirementPurpose(StrEnum):
    """What a resource is needed for. What is needed to run is also needed to start."""

    START = "start"
    RUN = "run"
    REACH = "reach"


class DefectKind(StrEnum):
    """The ways in which a resource can fail to meet a requirement."""

    MISSING = "missing"
    DISABLED = "disabled"
    RESTRICTED = "restricted"
    """It is configured only for other nodes."""
    INACTIVE = "inactive"
    """It is configured, but not active, mounted or applied."""
    DOWN = "down"
    DETACHED = "detached"
    """It exists, but is not a port of its bridge or bond."""
    FAILED = "failed"
    FULL = "full"
    NO_INODES = "no_inodes"
    READ_ONLY = "read_only"
    NOT_EXECUTABLE = "not_executable"
    REJECTED = "rejected"
    DAMAGED = "damaged"
    TRUNCATED = "truncated"
    IMMUTABLE = "immutable"
    NO_IOMMU = "no_iommu"
    INSUFFICIENT = "insufficient"
    MISMATCH = "mismatch"
    IN_USE = "in_use"


WRITE_DEFECTS = frozenset({DefectKind.FULL, DefectKind.NO_INODES, DefectKind.READ_ONLY})
"""A resource with one of these defects is still there and can be read."""


class Defect(Struct, frozen=True):
    """What is wrong with a resource. `expected` and `actual` are short values, and `evidence` shows the actual one."""

    kind: DefectKind
    expected: str = ""
    actual: str = ""
    similar: tuple[str, ...] = ()
    """Existing names that may have been meant, the most similar first."""
    evidence: tuple[Evidence, ...] = ()
    problem: str = ""
    """The wording and repair that apply, if the kinds of the resource and the defect do not decide them."""


class Requirement(Struct, frozen=True):
    """A need of `user`. `any_of` has several resources for a bond, a mirror or a multipath device."""

    user: Resource
    any_of: tuple[Resource, ...]
    purpose: RequirementPurpose
    evidence: Evidence | None = None
    """The configuration line."""
    key: str = ""
    """The option in that line, such as `net0`."""
    defect: Defect | None = None
    """Why the resource does not suit this user, although it may suit others."""
    needed: int = 1
    """How many of the resources must work, which is more than one for RAIDZ, and none if they are optional."""


class ResourceState(Struct, frozen=True):
    """What the bundle shows about one resource."""

    requirements: tuple[Requirement, ...] = ()
    defect: Defect | None = None
    is_seen: bool = False
    """Whether the bundle shows that the resource exists."""
    is_complete: bool = False
    """Whether `requirements` has everything that the resource needs."""
    is_working: bool = False
    """Whether the resource is shown to work, so that nothing below it can be missing or down."""
    has_space: bool = False
    """Whether it has free space of its own, as a ZFS volume with a reservation has in a full pool."""
    is_in_fstab: bool = False
    """Whether the collected fstab has an active entry for this mount point."""

    def disproves(self, defect: Defect) -> bool:
        """Return whether the resource is shown to be unaffected by a defect below it."""
        if defect.kind in WRITE_DEFECTS:
            return self.has_space and defect.kind is DefectKind.FULL
        return self.is_working


class UnmetRequirement(Struct, frozen=True):
    """The `chain` of requirements from a user down to the broken `resource`, and what is wrong with that."""

    chain: tuple[Requirement, ...]
    resource: Resource
    defect: Defect

    @property
    def user(self) -> Resource:
        """The resource at the top of the chain."""
        return self.chain[0].user

    @property
    def key(self) -> str:
        """The option of the user with which the chain begins, such as `net0`."""
        return self.chain[0].key

    @property
    def resources(self) -> tuple[Resource, ...]:
        """The user, the resources between, and the broken resource."""
        return (*(requirement.user for requirement in self.chain), self.resource)

    @property
    def purpose(self) -> RequirementPurpose:
        """What the user cannot do. A guest needs its bridge to start, but the bridge's port only to be reachable."""
        if self.user.kind is ResourceKind.STORAGE:
            return RequirementPurpose.RUN
        lasting = (step.purpose for step in self.chain if step.purpose is not RequirementPurpose.START)
        if next(lasting, None) is RequirementPurpose.REACH:
            return RequirementPurpose.REACH
        return self.chain[0].purpose

    @property
    def state_fields(self) -> dict[str, str]:
        """The fields with which a state gets a row among the `requirements` of the report."""
        names = [resource.reported_name for resource in self.resources]
        return {
            "user": names[0],
            "needs": names[-1],
            "purpose": self.purpose.value,
            "chain": "\n".join(names),
            "defect": self.defect.kind.value,
            "expected": self.defect.expected,
            "actual": self.defect.actual,
        }

    @property
    def evidence(self) -> tuple[Evidence, ...]:
        """The configuration lines from the top down, followed by the lines that show the defect."""
        configured = (step.evidence for step in self.chain if step.evidence is not None)
        return tuple(dict.fromkeys((*configured, *self.defect.evidence)))


class Dependencies:
    """The requirements of `users` and of everything below them. Without arguments, everything is unknown.

    `describe` looks up one resource. `others` are not expected to work, such as a spare bridge, but `users_of`
    finds them too. `backdate` turns a collected state into that of an earlier time.
    """

    def __init__(
        self,
        users: Iterable[Resource] = (),
        describe: Callable[[Resource], ResourceState] | None = None,
        others: Iterable[Resource] = (),
        backdate: Callable[[Resource, ResourceState, Instant], ResourceState] | None = None,
    ) -> None:
        self.users = tuple(dict.fromkeys(users))
        self._describe = describe
        self._backdate = backdate
        self._states: dict[Resource, ResourceState] = {}
        self._unmet: dict[Resource, list[UnmetRequirement]] = {}
        self._guests = {user.name: user for user in self.users if user.kind is ResourceKind.GUEST}
        self._in_use = {resource: self.state_of(resource) for resource in self._walk((*self.users, *others), None)}

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Dependencies) and self._in_use == other._in_use

    def __hash__(self) -> int:
        return hash(self.users)

    def release_sources(self) -> None:
        """Keep only what has been looked up so far, so that the index of the bundle can be freed."""
        self._describe = None
        self._backdate = None

    def guest(self, sid: str) -> Resource:
        """Return a guest, such as `vm:100`, on the node that has its configuration."""
        return self._guests.get(sid) or Resource(ResourceKind.GUEST, sid)

    def state_of(self, resource: Resource) -> ResourceState:
        """Return what the bundle shows about a resource itself, regardless of those below it."""
        if self._describe is None:
            return self._states.get(resource, ResourceState())
        if resource not in self._states:
            self._states[resource] = self._describe(resource)
        return self._states[resource]

    def unmet(self, user: Resource, on_node: str = "") -> list[UnmetRequirement]:
        """Return what a user is proven to lack, on its own node or another, each followed down to the broken part."""
        return list(self._find_unmet(replace(user, node=on_node) if on_node else user, 0))

    def all_unmet(self, *kinds: ResourceKind) -> list[UnmetRequirement]:
        """Return the unmet requirements of the users of these kinds, or of all users."""
        return [unmet for user in self.users if not kinds or user.kind in kinds for unmet in self.unmet(user)]

    def unverified(self, user: Resource) -> list[Requirement]:
        """Return the user's own requirements whose resources are shown neither to exist nor to be broken."""
        decided = {unmet.chain[0] for unmet in self.unmet(user)}
        return [
            requirement
            for requirement in self.state_of(user).requirements
            if requirement.needed
            and requirement not in decided
            and not any(self.state_of(each).is_seen for each in requirement.any_of)
        ]

    def needs_of(self, user: Resource, at: Instant | None = None) -> list[Resource]:
        """Return everything that a user is known to use, directly or not, the nearest first."""
        return list(self._walk([user], at))[1:]

    def depends_on(self, user: Resource, resource: Resource, at: Instant | None = None) -> bool | None:
        """Return whether a user uses a resource, if only as one of several redundant ones, or None if that is unknown."""
        used = list(self._walk([user], at))
        if resource in used:
            return True
        is_known = all(self._state_at(each, at).is_complete for each in used)
        return False if is_known else None

    def are_independent(self, one: Resource, other: Resource, at: Instant | None = None) -> bool:
        """Return whether it is known that neither resource uses the other, and that no part lies below both."""
        if self.depends_on(one, other, at) is not False or self.depends_on(other, one, at) is not False:
            return False
        return set(self.needs_of(one, at)).isdisjoint(self.needs_of(other, at))

    def users_of(self, resource: Resource, at: Instant | None = None) -> list[Resource]:
        """Return everything that is known to be affected if a resource fails, the nearest first.

        A user with redundant resources is affected only if too few of them are left.
        """
        failed = {resource}
        pending = [resource]
        for current in pending:
            for requirement in self._requirements_by_resource.get(current, ()):
                if requirement.user in failed or requirement not in self._state_at(requirement.user, at).requirements:
                    continue
                if sum(each not in failed for each in requirement.any_of) < requirement.needed:
                    failed.add(requirement.user)
                    pending.append(requirement.user)
        return pending[1:]

    def is_needed(self, resource: Resource) -> bool:
        """Return whether anything is known to use a resource, if only as one of several redundant ones."""
        return resource in self._requirements_by_resource

    def __contains__(self, resource: Resource) -> bool:
        """Return whether the configuration or the command output of its node names a resource."""
        return resource in self._in_use

    @cached_property
    def _requirements_by_resource(self) -> Mapping[Resource, list[Requirement]]:
        requirements = (requirement for state in self._in_use.values() for requirement in state.requirements)
        return group_by_key((resource, requirement) for requirement in requirements for resource in requirement.any_of)

    def _state_at(self, resource: Resource, at: Instant | None) -> ResourceState:
        state = self.state_of(resource)
        return self._backdate(resource, state, at) if self._backdate and at else state

    def _walk(self, users: Iterable[Resource], at: Instant | None) -> Iterator[Resource]:
        """Yield the users and everything below them, each once."""
        pending = list(users)
        seen = set(pending)
        for current in pending:
            yield current
            for requirement in self._state_at(current, at).requirements:
                pending += [resource for resource in requirement.any_of if resource not in seen]
                seen.update(requirement.any_of)

    def _find_unmet(self, user: Resource, depth: int) -> list[UnmetRequirement]:
        """Return the unmet requirements of a user, with one chain for each option and broken resource."""
        if user in self._unmet or depth > _LONGEST_CHAIN:
            return self._unmet.get(user, [])
        self._unmet[user] = []  # This ends the search if the configuration has a cycle.
        found: dict[tuple[str, Resource], UnmetRequirement] = {}
        for requirement in self.state_of(user).requirements:
            by_resource = [self._follow(requirement, resource, depth) for resource in requirement.any_of]
            if by_resource.count([]) >= requirement.needed:
                continue
            for unmet in (unmet for chains in by_resource for unmet in chains):
                found.setdefault((unmet.key, unmet.resource), unmet)
        state = self.state_of(user)
        self._unmet[user] = [unmet for unmet in found.values() if not state.disproves(unmet.defect)]
        return self._unmet[user]

    def _follow(self, requirement: Requirement, resource: Resource, depth: int) -> list[UnmetRequirement]:
        """Return why one resource does not meet a requirement. A defect further down explains those above it."""
        if requirement.defect is not None:
            return [UnmetRequirement((requirement,), resource, requirement.defect)]
        below = self._find_unmet(resource, depth + 1)
        found = [replace(unmet, chain=(requirement, *unmet.chain)) for unmet in below]
        defect = self.state_of(resource).defect
        if defect is not None and not any(_explains(unmet, defect) for unmet in below):
            found.insert(0, UnmetRequirement((requirement,), resource, defect))
        if requirement.purpose is RequirementPurpose.START:  # An ISO image or a script is only read.
            return [unmet for unmet in found if unmet.defect.kind not in WRITE_DEFECTS]
        return found


def _explains(unmet: UnmetRequirement, defect: Defect) -> bool:
    """Return whether what a resource lacks accounts for its own defect. A full disk does not remove a volume."""
    if unmet.defect.kind in WRITE_DEFECTS:
        return defect.kind in WRITE_DEFECTS
    return unmet.purpose is not RequirementPurpose.REACH
