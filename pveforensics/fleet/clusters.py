"""Sorts the cases of a fleet into clusters, and gives each cluster an id."""

from collections.abc import Iterable, Mapping, Sequence
from itertools import combinations, product

import msgspec

from pveforensics.common.grouping import group_by_key
from pveforensics.compare.identity import SURE_BY_CONFIGURATION, SURE_BY_MACHINE_IDS, ClusterIdentity, same_cluster
from pveforensics.model import content_id

UNIDENTIFIED = 0.0
"""The certainty for a case with neither machine ids nor a corosync configuration, which is a cluster of its own."""

# An image can spread one machine id over thousands of clusters, so an identity is not compared with all that share one.
_NEIGHBORS_COMPARED = 50


class ClusterMembership(msgspec.Struct, frozen=True, gc=False):
    """The cluster of a case, and how certain it is that the case belongs there."""

    cluster_id: str
    sure: float


class _IdentityGroups:
    """Disjoint sets of identities."""

    def __init__(self, identities: Iterable[ClusterIdentity]) -> None:
        self._parents = {identity: identity for identity in identities}

    def root(self, identity: ClusterIdentity) -> ClusterIdentity:
        """Return the identity that represents the group of another one."""
        while (parent := self._parents[identity]) != identity:
            self._parents[identity] = self._parents[parent]
            identity = parent
        return identity

    def join(self, identities: Sequence[ClusterIdentity]) -> None:
        """Unite the groups of the identities."""
        for other in identities[1:]:
            self._parents[self.root(other)] = self.root(identities[0])


def assign_clusters(cases: Mapping[str, ClusterIdentity]) -> dict[str, ClusterMembership]:
    """Return the cluster of each case id. The cases must be in order of time.

    The id of a cluster is derived from its oldest case, so that later bundles do not change it.
    """
    # A bundle of a single node cannot show that its machine id is cloned, but another bundle can.
    cloned = {machine_id for identity in cases.values() for machine_id in identity.cloned_ids}
    identities = {case_id: identity.without_ids(cloned) for case_id, identity in cases.items()}
    distinct = [each for each in dict.fromkeys(identities.values()) if each.machine_ids or each.members]
    memberships = _group_identities(distinct)
    return {
        case_id: memberships.get(identity) or ClusterMembership(content_id("c", case_id), UNIDENTIFIED)
        for case_id, identity in identities.items()
    }


def _group_identities(distinct: Sequence[ClusterIdentity]) -> dict[ClusterIdentity, ClusterMembership]:
    """Return the cluster of each identity. The identities must be in order of time."""
    groups = _IdentityGroups(distinct)
    _join_by_machine_ids(groups, distinct)
    machine_roots = {identity: groups.root(identity) for identity in distinct}
    _join_by_configuration(groups, machine_roots)

    memberships: dict[ClusterIdentity, ClusterMembership] = {}
    used_ids: set[str] = set()
    for members in group_by_key((groups.root(identity), identity) for identity in distinct).values():
        cluster_id = _cluster_id(members[0])
        if cluster_id in used_ids:  # An older cluster of another customer has the same names.
            cluster_id = content_id("c", cluster_id, members[0].customer)
        used_ids.add(cluster_id)
        is_proven = len({machine_roots[identity] for identity in members if identity.machine_ids}) == 1
        for identity in members:
            sure = SURE_BY_MACHINE_IDS if is_proven and identity.machine_ids else SURE_BY_CONFIGURATION
            memberships[identity] = ClusterMembership(cluster_id, sure)
    return memberships


def _join_by_machine_ids(groups: _IdentityGroups, identities: Sequence[ClusterIdentity]) -> None:
    # One common id is enough under the same name and customer, so such identities must be neighbors.
    by_name = sorted(identities, key=lambda identity: (identity.name, identity.customer))
    sharing = group_by_key((machine_id, identity) for identity in by_name for machine_id in identity.machine_ids)
    for candidates in sharing.values():
        for index, identity in enumerate(candidates):
            for other in candidates[max(0, index - _NEIGHBORS_COMPARED) : index]:
                if groups.root(identity) != groups.root(other) and same_cluster(identity, other).same:
                    groups.join([other, identity])


def _join_by_configuration(groups: _IdentityGroups, machine_roots: Mapping[ClusterIdentity, ClusterIdentity]) -> None:
    """Unite the identities of one customer that have matching configurations.

    If machine ids or further links show that several clusters have the configuration, a case without them could belong
    to any of these. Such a case is then only united with equal ones.
    """
    configured = (identity for identity in machine_roots if identity.members)
    sharing = group_by_key(((identity.customer, identity.configuration_key), identity) for identity in configured)
    for candidates in sharing.values():
        by_machines = group_by_key((machine_roots[each], each) for each in candidates)
        pairs = (pair for both in combinations(by_machines.values(), 2) for pair in product(*both))
        if all(same_cluster(first, second).same for first, second in pairs):
            groups.join(candidates)
            continue
        for equal in group_by_key((each.members, each) for each in candidates if not each.machine_ids).values():
            groups.join(equal)


def _cluster_id(oldest: ClusterIdentity) -> str:
    """Derive an id from the name and the first machine or, without machine ids, from the configuration."""
    first_machine = next((node.machine_id for node in oldest.nodes if node.machine_id), None)
    return content_id("c", oldest.name, first_machine or msgspec.json.encode(oldest.members).decode())
