"""Finds the nodes that left the cluster as planned, because corosync was stopped or they were removed."""

from collections.abc import Iterator

from pveforensics.index.corosync_runs import ANNOUNCED
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.rings import ring_memberships
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Cluster, Interval
from pveforensics.setup.dated import setup_of


def track_announced_stops(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return a `stop_announced` interval of `node:<n>` for each line that announces a stop of its corosync.

    Every member logs it with the ID of the node that stops.
    """
    return tuple(
        Interval(f"node:{view.resolve(event.fields['node'])}", "stop_announced", at, at, {}, event.evidence[:1])
        for at, event in view.events_of_all(ANNOUNCED)
        if "node" in event.fields
    )


def track_removed_nodes(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` removed for each node that has not joined again, as it does after a reinstallation.

    Nobody waits for the return of such a node, so its outage is over.
    """
    signs = sorted(_signs_of_removal(view), key=lambda sign: sign.start.us if sign.start else 0)
    joins = ((ring.at.us, name) for node in view.nodes for ring in ring_memberships(view, node) for name in ring.joined)
    last_join_us = {name: at_us for at_us, name in sorted(joins)} if signs else {}
    # A node that is still configured has been added again, or its removal failed.
    cluster = setup_of(view).votes(newest_time(view)).or_else(Cluster())
    members = {member.name for member in cluster.members} if cluster.is_from_corosync_conf else set()
    removals: dict[str, Interval] = {}
    for sign in signs:
        if sign.start and sign.start.us > last_join_us.get(sign.node, 0) and sign.node not in members:
            removals.setdefault(sign.node, sign)
    return tuple(removals.values())


def _signs_of_removal(view: TimelineIndex) -> Iterator[Interval]:
    """Yield each `pvecm delnode`, and each time that HA found a node missing from the configured members."""
    for at, event in view.events_of_all("change.node_removed", "crm_node_deleted", "crm_node_state_changed"):
        if event.fields.get("to", "gone") == "gone":
            node = view.resolve(event.fields.get("node", ""))
            yield Interval(f"node:{node}", "removed", at, None, evidence=event.evidence[:1])
    for dump in view.dumps("manager_status"):
        for row in dump.rows:
            if row.get("type") == "node" and row.get("status") == "gone":
                node = view.resolve(row.get("name", ""))
                yield Interval(f"node:{node}", "removed", dump.at, None, evidence=lines_of_rows(dump, row))
