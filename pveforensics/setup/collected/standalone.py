"""Decides whether a node belongs to no cluster. The mere absence of other nodes from a bundle does not show that."""

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.sources.documents.dumps.unit_status import STANDALONE


def reports_no_cluster(view: TimelineIndex, node: str) -> bool:
    """Return whether a node reports that it has no cluster configuration, and nothing gives it a corosync node ID."""
    if any(member.name == node and member.nodeid for member in view.cluster.members):
        return False
    # This query lists nothing without a corosync.conf, which the status of a masked corosync unit does not show.
    if any(not dump.rows and "is_cut" not in dump.fields for dump in view.snapshots_of(node, "corosync_files")):
        return True
    rows = (row for dump in view.snapshots_of(node, "unit_status") for row in dump.rows)
    return any(row.get("result") == STANDALONE for row in rows)


def is_standalone(view: TimelineIndex) -> bool:
    """Return whether the bundle is from a single node that is shown to be outside any cluster."""
    if view.timeline.clusters or len(view.cluster.members) != 1:
        return False
    node = view.cluster.members[0].name
    # `.members` also names no cluster while pmxcfs cannot reach corosync.
    if view.events_of_program(node, "corosync") or view.events_of(node, "pmxcfs_corosync_unreachable"):
        return False
    if member_lists := view.snapshots_of(node, "members"):
        return not any(dump.rows or "cluster_name" in dump.fields for dump in member_lists)
    return reports_no_cluster(view, node)
