"""Asks the dependency model whether the things that two findings or facts are about are connected."""

from itertools import product

from pveforensics.findings.index import FactMatch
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


_NIC_FIELDS = ("ifname", "iface", "ifname2", "nic")


def are_unrelated(dependencies: Dependencies, one: Finding, other: Finding) -> bool:
    """Return whether the things that failed in two findings are known to be independent of each other."""
    pairs = list(product(_resources_of(dependencies, one), _resources_of(dependencies, other)))
    return bool(pairs) and all(dependencies.are_independent(*pair, one.start or other.start) for pair in pairs)


def are_unrelated_facts(dependencies: Dependencies, failure: FactMatch, other: FactMatch) -> bool:
    """Return whether the things that two states or events name are known to be independent of each other."""
    failed = _resource_of_fact(dependencies, failure)
    suspect = _resource_of_fact(dependencies, other)
    return failed is not None and suspect is not None and dependencies.are_independent(failed, suspect, failure.start)


def share_a_server(dependencies: Dependencies, one: Finding, other: Finding) -> bool:
    """Return whether two findings are about different storages that a node gets from the same server."""
    is_same_storage = one.subject == other.subject
    return not is_same_storage and bool(_servers_of(dependencies, one) & _servers_of(dependencies, other))


def _servers_of(dependencies: Dependencies, finding: Finding) -> set[Resource]:
    parts = (part for resource in _resources_of(dependencies, finding) for part in dependencies.needs_of(resource))
    return {part for part in parts if part.kind is ResourceKind.SERVER}


def _resources_of(dependencies: Dependencies, finding: Finding) -> list[Resource]:
    """Return what a finding is about, or nothing unless the model knows all of it."""
    resources = [_find_resource(dependencies, subject) for subject in finding.member_subjects or (finding.subject,)]
    return list(filter(None, resources)) if all(resources) else []


def _resource_of_fact(dependencies: Dependencies, fact: FactMatch) -> Resource | None:
    nic = next(filter(None, map(fact.fields.get, _NIC_FIELDS)), "")
    return _find_resource(dependencies, f"card:{nic}@{fact.node}" if nic else fact.subject)


def _find_resource(dependencies: Dependencies, subject: str) -> Resource | None:
    kind, _, rest = subject.partition(":")
    name, _, node = rest.rpartition("@")
    candidates = (Resource(candidate, name, node) for candidate in _KINDS_BY_SUBJECT.get(kind, ()))
    return next((resource for resource in candidates if resource in dependencies), None)
