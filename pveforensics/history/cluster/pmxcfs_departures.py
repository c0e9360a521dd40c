"""Finds the nodes whose pmxcfs left the database group for good while corosync kept them as members."""

from collections.abc import Iterable, Iterator

from pveforensics.history.cluster.listed_members import member_rows
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.rings import names_in, ring_memberships
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.timebase import SECOND, Instant

_RESTART_S = 25.0
"""A restart of pve-cluster takes less than this, and so does the time from the last log line to the collection."""

_SAME_CHANGE_US = 2 * SECOND
"""pmxcfs logs a membership change of corosync within this time."""


def pmxcfs_departures(view: TimelineIndex) -> dict[str, Interval]:
    """Return the open `without_pmxcfs` state of each such node, from the log of a peer.

    A node whose pmxcfs cannot write its database leaves only the group `dcdb`, so `.members` still shows it as online.
    """
    found: dict[str, Interval] = {}
    for peer in view.nodes:
        for node, state in _seen_by(view, peer):
            found.setdefault(node, state)
    return found


def _seen_by(view: TimelineIndex, peer: str) -> Iterator[tuple[str, Interval]]:
    """Yield the departures in the log of a peer whose later `pvecm status` still lists the node."""
    statuses = [dump for dump in view.snapshots_of(peer, "quorum_status") if dump.fields.get("quorate") == "yes"]
    status = statuses[-1] if statuses else None
    if status is None or status.at is None:
        return
    until = status.at.plus(-_RESTART_S)
    changes_us = [ring.at.us for ring in ring_memberships(view, peer) if ring.by_corosync]
    members = {view.resolve(row["nodeid"]): row for row in member_rows(status)}
    for node, (at, event) in _last_departures(view, peer, members).items():
        follows_corosync = any(change_us >= at.us - _SAME_CHANGE_US for change_us in changes_us)
        if node in members and not follows_corosync and at.us < until.us and view.covered(peer, at, until):
            lines = (*event.evidence[:1], *lines_of_rows(status, members[node]))
            yield node, Interval(f"node:{node}", "without_pmxcfs", at, None, {"logged": "yes"}, lines)


def _last_departures(view: TimelineIndex, peer: str, nodes: Iterable[str]) -> dict[str, tuple[Instant, Event]]:
    """Return the line in which each node left the database group, unless it has returned since."""
    departures: dict[str, tuple[Instant, Event]] = {}
    before = set(nodes)  # The log may begin with the departure.
    for at, event in view.dated_events(peer, "pmxcfs_members"):
        if event.fields.get("domain") != "dcdb":
            continue
        members = set(names_in(view, event.fields.get("members")))
        # A peer that is alone in the group has just started its own pmxcfs.
        departed = before - members if len(members) > 1 else set()
        departures = {node: last for node, last in departures.items() if node not in members}
        departures.update(dict.fromkeys(sorted(departed), (at, event)))
        before = members
    return departures
