"""Determines which cluster a bundle belongs to, from all files that describe one."""

import itertools
import re
from collections.abc import Iterable, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import UsageError
from pveforensics.model import Cluster, Member
from pveforensics.sources.host_names import is_address, short_host_name
from pveforensics.sources.readings import Document

_BACKUP_PATH = LazyPattern(r"~$|[._-](bak|backup|old|orig|save|new|tmp|dpkg-\w+)\b|(^|/)(old|backup)s?/", re.IGNORECASE)
"""This matches the path of a backup copy, which may describe a cluster that the node belonged to earlier."""
_MAX_COMPARED = 100
"""At most this many different cluster descriptions are compared with each other."""


class DifferentClustersError(UsageError):
    """The bundles belong to more than one cluster."""


def find_cluster(documents: Sequence[Document]) -> Cluster:
    """Return the newest cluster configuration. Raise UsageError if two files belong to different clusters.

    Configuration files are compared with each other, and then with the output of `pvecm status`. Backup copies are not
    compared, because they may describe a cluster that the node belonged to earlier.
    """
    found = [
        (cluster, document.path)
        for document in documents
        for cluster in document.clusters
        if cluster.members or cluster.name
    ]
    live = [(cluster, path) for cluster, path in found if not _BACKUP_PATH.search(path)]
    dumped = [(cluster, document.path) for document in documents for cluster in _dumped_clusters(document)]
    _require_one_cluster(live, lists_all_nodes=True)
    _require_one_cluster([*live, *dumped], lists_all_nodes=False)
    clusters = [cluster for cluster, _ in found]
    return max(
        clusters, key=lambda each: (bool(each.members), each.config_version or 0, len(each.members)), default=Cluster()
    )


def _require_one_cluster(described: Sequence[tuple[Cluster, str]], *, lists_all_nodes: bool) -> None:
    """Raise an error if two of the descriptions, each given with its path, must belong to different clusters."""
    # The order is reversed so that the first file represents all files with the same description.
    distinct = {(cluster.name, cluster.members): (cluster, path) for cluster, path in reversed(described)}
    compared = [*reversed(distinct.values())][:_MAX_COMPARED]
    for (one, path), (other, other_path) in itertools.combinations(compared, 2):
        if _are_two_clusters(one, other, lists_all_nodes=lists_all_nodes):
            raise DifferentClustersError(
                f"bundles disagree: {path} is from cluster {one.name!r} ({_node_examples(one)}) "
                f"and {other_path} is from cluster {other.name!r} "
                f"({_node_examples(other)}). Analyze each bundle separately"
            )


def _dumped_clusters(document: Document) -> Iterable[Cluster]:
    """Yield the cluster that `pvecm status` names, with the nodes that were members at that time."""
    for snapshot in document.snapshots:
        if name := snapshot.fields.get("name", "") if snapshot.kind == "quorum_status" else "":
            rows = [row.get("name", "") for row in snapshot.rows]
            yield Cluster(name, tuple(Member(row, addresses=(row,)) for row in rows if row))


def _are_two_clusters(one: Cluster, other: Cluster, *, lists_all_nodes: bool) -> bool:
    """Return whether two cluster descriptions must belong to different clusters.

    A description without a name or without nodes proves nothing. Different names mean different clusters, unless the
    two share both a node name and an address. Descriptions with the same name are compared by their nodes, but only if
    `lists_all_nodes` is true. That holds for corosync.conf, while `pvecm status` lists only the current partition.
    """
    names, other_names = _node_names(one), _node_names(other)
    if not (one.name and other.name and names and other_names):
        return False
    addresses, other_addresses = _node_addresses(one), _node_addresses(other)
    share_a_node = bool(names & other_names)
    share_an_address = bool(addresses & other_addresses)
    if one.name != other.name:
        return not (share_a_node and share_an_address)
    if not lists_all_nodes or share_an_address:
        return False
    if not share_a_node:
        return True
    # Nodes may have been readdressed between two versions of the configuration, but not within one version.
    is_same_version = one.config_version is not None and one.config_version == other.config_version
    return bool(addresses and other_addresses) and is_same_version


def _node_names(cluster: Cluster) -> set[str]:
    return {short_host_name(member.name).lower() for member in cluster.members}


def _node_addresses(cluster: Cluster) -> set[str]:
    return {address for member in cluster.members for address in member.addresses if is_address(address)}


def _node_examples(cluster: Cluster) -> str:
    return ", ".join(member.name for member in cluster.members[:3]) + (", ..." if len(cluster.members) > 3 else "")
