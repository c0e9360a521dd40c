"""What command output shows about the members of a quorate cluster and their LRMs."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, Snapshot

UNFLAGGED_MODES = ("maintenance mode", "disarm mode")
_LIVE_LRM = ("active", "idle", *UNFLAGGED_MODES)
_OUTDATED_S = 60


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<name>` `listed` for each member, without a time if the output has none.

    The node that printed a list of members gets `members_counted`, with or without quorum.
    """
    return (*corosync_listings(view), *live_resource_managers(view), *_counts(view))


def _counts(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the number of nodes in each output of `pvecm status` or `pvecm nodes`."""
    for dump in view.dumps("quorum_status"):
        if members := member_rows(dump):
            fields = {"members": str(len(members))}
            yield Interval(f"node:{dump.node}", "members_counted", dump.at, dump.at, fields, dump.evidence[:1])


def member_rows(dump: Snapshot) -> list[Mapping[str, str]]:
    """Return the rows of a quorum status that are nodes."""
    return [row for row in dump.rows if row.get("nodeid", "0") != "0"]  # The QDevice has the id 0.


def credible_rows(view: TimelineIndex, dump: Snapshot) -> Sequence[Mapping[str, str]]:
    """Return the rows of a status whose online flags can be believed.

    A pmxcfs that lists its own node as offline has no membership to report, so it says nothing about its peers. Its
    own row counts unless a peer lists the node as online.
    """
    own = next((row for row in dump.rows if _is_local(row)), None)
    if own is None or own.get("online") != "no":
        return dump.rows
    of_peers = (row for other in view.dumps("members", "cluster_status") for row in other.rows if not _is_local(row))
    is_seen_online = any(row.get("name") == own.get("name") and row.get("online") == "yes" for row in of_peers)
    return () if is_seen_online else (own,)


def _is_local(row: Mapping[str, str]) -> bool:
    return row.get("local") == "yes"


def live_resource_managers(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the nodes whose LRM `ha-manager status` shows as working.

    Such a node is online, because an LRM needs quorum to write its status.
    """
    for dump in view.dumps("ha_status"):
        if dump.fields.get("quorate") != "yes":
            continue
        for row in dump.rows:
            if row.get("type") == "lrm" and row.get("status") in _LIVE_LRM and not is_outdated_mode(view, dump, row):
                subject = f"node:{view.resolve(row['name'])}"
                at = dump.at or row_time(view, dump.node, row.get("at", ""))
                yield Interval(subject, "listed", at, at, evidence=lines_of_rows(dump, row))


def corosync_listings(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the members in each quorum status that is quorate."""
    for dump in view.dumps("quorum_status"):
        if dump.fields.get("quorate") != "yes":
            continue
        for row in member_rows(dump):
            subject = f"node:{view.resolve(row['nodeid'])}"
            yield Interval(subject, "listed", dump.at, dump.at, evidence=lines_of_rows(dump, row))


def is_outdated_mode(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> bool:
    """Return whether a row shows an LRM in maintenance or disarm mode that has stopped writing its status.

    `ha-manager status` never flags it as dead, but prints the last mode that the node wrote, however long ago (pve-ha-
    manager:src/PVE/API2/HA/Status.pm).
    """
    if row.get("type") != "lrm" or row.get("status") not in UNFLAGGED_MODES:
        return False
    written = row_time(view, dump.node, row.get("at", ""))
    newest = row_time(view, dump.node, max(other.get("at", "") for other in dump.rows))
    return written is not None and newest is not None and newest.seconds_since(written) > _OUTDATED_S
