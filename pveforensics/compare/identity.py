"""Decides whether two reports are of the same cluster.

Clusters are identified by their machines, because many of them share both their name and their node names.
"""

from collections import Counter
from collections.abc import Collection

import msgspec

from pveforensics.case.schema import Document

SURE_BY_MACHINE_IDS = 1.0
SURE_BY_CONFIGURATION = 0.8

_IDS_ACROSS_CUSTOMERS = 2


class NodeIdentity(msgspec.Struct, frozen=True, gc=False):
    """One node. `machine_id` is empty if the bundle has none, and `addresses` are those of its corosync links."""

    name: str
    nodeid: int = 0
    addresses: tuple[str, ...] = ()
    machine_id: str = ""


class ClusterIdentity(msgspec.Struct, frozen=True, gc=False):
    """What identifies the cluster of one report. The value is small, hashable and can be stored as JSON.

    Only a fleet knows the `customer`.
    """

    name: str = ""
    nodes: tuple[NodeIdentity, ...] = ()
    customer: str = ""

    @classmethod
    def from_document(cls, document: Document) -> "ClusterIdentity":
        """Return the identity of a report. Its nodes are sorted by name."""
        nodeids = {member.name: member.nodeid for member in document.cluster.members}
        nodes = [
            NodeIdentity(
                name=node.name,
                nodeid=nodeids.get(node.name) or node.nodeid or 0,
                addresses=tuple(node.addresses),
                machine_id=node.machine_id,
            )
            for node in sorted(document.nodes, key=lambda node: node.name)
        ]
        return cls(name=document.cluster.name, nodes=tuple(nodes))

    @property
    def cloned_ids(self) -> frozenset[str]:
        """The machine IDs that several nodes share, because they were installed from one image."""
        uses = Counter(node.machine_id for node in self.nodes if node.machine_id)
        return frozenset(machine_id for machine_id, count in uses.items() if count > 1)

    @property
    def machine_ids(self) -> frozenset[str]:
        """The machine IDs that belong to exactly one node."""
        return frozenset(node.machine_id for node in self.nodes if node.machine_id) - self.cloned_ids

    @property
    def members(self) -> tuple[NodeIdentity, ...]:
        """The nodes of the corosync configuration, without their machine IDs."""
        return tuple(msgspec.structs.replace(node, machine_id="") for node in self.nodes if node.addresses)

    @property
    def configuration_key(self) -> bytes:
        """The name and the members with only their first link, so that adding a link does not change it."""
        members = [msgspec.structs.replace(node, addresses=node.addresses[:1]) for node in self.members]
        return msgspec.json.encode((self.name, members))

    def without_ids(self, machine_ids: Collection[str]) -> "ClusterIdentity":
        """Return the identity without some machine IDs, such as those that other reports show to be cloned."""
        nodes = (
            msgspec.structs.replace(node, machine_id="") if node.machine_id in machine_ids else node
            for node in self.nodes
        )
        return msgspec.structs.replace(self, nodes=tuple(nodes))


class ClusterMatch(msgspec.Struct, frozen=True, gc=False):
    """Whether two reports are of one cluster. `sure` is 0 unless they are, and `why` gives the reason in both cases."""

    same: bool = False
    sure: float = 0.0
    why: str = ""


def same_cluster(first: ClusterIdentity, second: ClusterIdentity) -> ClusterMatch:
    """Compare two identities by their machine IDs or, where those decide nothing, by their corosync configuration."""
    cloned = first.cloned_ids | second.cloned_ids
    first, second = first.without_ids(cloned), second.without_ids(cloned)
    common_ids = first.machine_ids & second.machine_ids
    # Customers choose the same names and private addresses, and a hosting provider's image gives them one machine ID.
    if first.customer != second.customer and len(common_ids) < _IDS_ACROSS_CUSTOMERS:
        return ClusterMatch(why="The bundles are from different customers.")
    if common_ids:
        return _match_by_machine_ids(first, second)
    identified = {node.name for node in first.nodes if node.machine_id}
    if any(node.machine_id and node.name in identified for node in second.nodes):
        return ClusterMatch(why="The nodes have the same names but different machine IDs.")
    return _match_by_configuration(first, second)


def _match_by_machine_ids(first: ClusterIdentity, second: ClusterIdentity) -> ClusterMatch:
    common = len(first.machine_ids & second.machine_ids)
    total = max(len(first.machine_ids), len(second.machine_ids))
    if common == total:
        shared = "The machine ID is" if total == 1 else f"All {total} machine IDs are"
    else:
        shared = f"{common} of {total} machine IDs {'is' if common == 1 else 'are'}"
    why = f"{shared} in both bundles."
    if first.name == second.name:
        return ClusterMatch(True, SURE_BY_MACHINE_IDS, f"{why} The cluster name also matches." if first.name else why)
    if 2 * common >= total:
        return ClusterMatch(True, SURE_BY_MACHINE_IDS, f"{why} {_describe_names(first, second)}")
    return ClusterMatch(why=f"{_describe_names(first, second)} Only {shared} in both bundles.")


def _match_by_configuration(first: ClusterIdentity, second: ClusterIdentity) -> ClusterMatch:
    if first.name and second.name and first.name != second.name:
        return ClusterMatch(why=f"{_describe_names(first, second)} The bundles have no machine ID in common.")
    if difference := _configuration_difference(first.members, second.members):
        return ClusterMatch(why=f"The bundles have no unique machine ID in common, and {difference}.")
    if first.name != second.name:
        return ClusterMatch(why=_describe_names(first, second))
    addresses = "corosync addresses" if first.members == second.members else "addresses of the common links"
    why = f"The cluster name, node names, node IDs and {addresses} match. No machine ID confirms this."
    return ClusterMatch(True, SURE_BY_CONFIGURATION, why)


def _configuration_difference(first: tuple[NodeIdentity, ...], second: tuple[NodeIdentity, ...]) -> str:
    if not first or not second:
        return f"{'one of them has no' if first or second else 'they have no'} corosync addresses to compare"
    if [node.name for node in first] != [node.name for node in second]:
        return "the node names differ"
    if [node.nodeid for node in first] != [node.nodeid for node in second]:
        return "the node IDs differ"
    return "" if all(map(_have_same_addresses, first, second)) else "the corosync addresses differ"


def _have_same_addresses(first: NodeIdentity, second: NodeIdentity) -> bool:
    """Compare the links that both nodes have, because adding a redundant link is a common fix."""
    return all(one == other for one, other in zip(first.addresses, second.addresses, strict=False))


def _describe_names(first: ClusterIdentity, second: ClusterIdentity) -> str:
    if first.name and second.name:
        return f"The cluster names differ ({first.name} and {second.name})."
    return f"Only one bundle names the cluster ({first.name or second.name})."
