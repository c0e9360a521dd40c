"""How many nodes the cluster has. Logs prove only a minimum, because they need not mention every node."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.model import Case, is_id_name

_FIELDS_WITH_IDS = {
    "corosync_members": ("ids",),
    "corosync_sync_members": ("ids",),
    "totem_membership_changed": ("joined", "left"),
    "pacemaker_peer_named": ("nodeid",),
    "pacemaker_peer_state": ("nodeid",),
}


class ClusterSize(NamedTuple):
    """A number of nodes, which is a minimum unless it is exact."""

    nodes: int
    is_exact: bool


def find_cluster_size(case: Case) -> ClusterSize:
    """Return the number of nodes, from the configured members or else from the largest count in the evidence.

    The configured number is exact if it includes every named node, and a counted one if it equals the expected votes. A
    corosync id without a name may belong to a named node, so the two are never added up.
    """
    named = {node.name for node in case.nodes if node.name_basis not in ("placeholder", "id")} - {UNKNOWN_NODE}
    cluster = case.history.cluster
    configured = {member.name for member in cluster.members if member.addresses}
    if configured:
        return ClusterSize(len(cluster.members), is_exact=named <= configured)
    sizes = [len({name for group in part.groups for name in group.nodes}) for part in case.history.partitions]
    count = max(len(named), len(set(_logged_ids(case))), *sizes, *_sizes_of_listings(case))
    # An admin may have lowered the expected votes to let one or two nodes be quorate.
    is_lowered = count <= 2 and not cluster.two_node
    return ClusterSize(count, is_exact=count == cluster.expected_votes and not is_lowered)


def _sizes_of_listings(case: Case) -> Iterator[int]:
    """Yield the members of each quorum status, and how many nodes each file lists by name and by id alone."""
    listed = (interval for interval in case.history.intervals if interval.state == "listed" and interval.evidence)
    rows = [row for row in listed if row.is_about("node")]  # Guests are listed too.
    yield from (int(count.fields["members"]) for count in case.history.intervals if count.state == "members_counted")
    by_file = group_by_key(((row.evidence[0].path, is_id_name(row.node)), row.node) for row in rows)
    yield from (len(set(nodes)) for nodes in by_file.values())


def _logged_ids(case: Case) -> Iterator[str]:
    """Yield the node IDs in the membership messages of corosync and Pacemaker, except 0, which is not a node."""
    for event in case.events:
        for field in _FIELDS_WITH_IDS.get(event.kind, ()):
            yield from (word for word in event.fields.get(field, "").split() if word.isdigit() and word != "0")
