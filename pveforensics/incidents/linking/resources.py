"""Asks the dependency model whether the things that two findings are about have anything to do with each other."""

from pveforensics.model import Finding
from pveforensics.model.dependencies import Dependencies, Resource, ResourceKind

_KINDS_BY_SUBJECT = {
    "card": (ResourceKind.BRIDGE, ResourceKind.BOND, ResourceKind.VLAN, ResourceKind.NIC),
    "disk": (ResourceKind.DISK,),
    "filesystem": (ResourceKind.DISK,),
    "pool": (ResourceKind.POOL,),
    "storage": (ResourceKind.STORAGE,),
}
"""The kinds of resources that the subject of a finding can stand for."""


def may_depend_on(dependencies: Dependencies, effect: Finding, cause: Finding) -> bool:
    """Return whether what failed in an effect may need what failed in a cause. That holds unless the model denies it."""
    users, parts = _resources_of(dependencies, effect), _resources_of(dependencies, cause)
    if not users or not parts:
        return True
    return any(dependencies.depends_on(user, part, effect.start) is not False for user in users for part in parts)


def share_a_server(dependencies: Dependencies, one: Finding, other: Finding) -> bool:
    """Return whether two findings are about different storages that a node gets from the same server."""
    return one.subject != other.subject and not _servers_of(dependencies, one).isdisjoint(
        _servers_of(dependencies, other)
    )


def _servers_of(dependencies: Dependencies, finding: Finding) -> set[Resource]:
    parts = (part for resource in _resources_of(dependencies, finding) for part in dependencies.needs_of(resource))
    return {part for part in parts if part.kind is ResourceKind.SERVER}


def _resources_of(dependencies: Dependencies, finding: Finding) -> list[Resource]:
    """Return what a finding is about, or nothing unless the model knows all of it."""
    resources = []
    for subject in finding.member_subjects or (finding.subject,):
        kind, _, rest = subject.partition(":")
        name, _, node = rest.rpartition("@")
        candidates = (Resource(candidate, name, node) for candidate in _KINDS_BY_SUBJECT.get(kind, ()))
        known = next((resource for resource in candidates if resource in dependencies), None)
        if known is None:
            return []
        resources.append(known)
    return resources
