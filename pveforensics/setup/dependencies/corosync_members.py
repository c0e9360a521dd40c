"""Which nodes were outside the cluster when they were collected, since when, and which peer can serve as their model."""

from collections.abc import Iterable

from pveforensics.index.by_node import remembered
from pveforensics.index.rings import ring_memberships
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Member, Snapshot
from pveforensics.setup.dependencies.node_name import hosts_entries
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.quorum_votes import number_in_dump
from pveforensics.timebase import Instant


def is_corosync_down(view: TimelineIndex, node: str) -> bool:
    """Return whether systemd lists corosync as failed or stopped, and is not about to start it."""
    unit = listed_service(view, node, "corosync")
    return unit.is_down and not unit.is_waiting


@remembered
def outsiders(view: TimelineIndex) -> list[Member]:
    """Return the members whose command output shows them without corosync, or alone and without quorum."""
    if not view.cluster.is_from_corosync_conf or len(view.cluster.members) < 2:
        return []
    return [member for member in view.cluster.members if _is_outside(view, member)]


def _quorum_outputs(view: TimelineIndex, node: str) -> list[Snapshot]:
    """Return the outputs that state the quorum, which `pvecm nodes` does not."""
    return [dump for dump in view.snapshots_of(node, "quorum_status") if "quorate" in dump.fields]


def _is_outside(view: TimelineIndex, member: Member) -> bool:
    listed_at = listed_service(view, member.name, "corosync").listed_at
    if not is_corosync_down(view, member.name):
        dumps = _quorum_outputs(view, member.name)
        if not dumps or dumps[-1].fields.get("quorate") != "no" or number_in_dump(dumps[-1], "total") != member.votes:
            return False
        listed_at = dumps[-1].at
    joined = _last_shared_membership(view, member.name)
    return joined is None or (listed_at is not None and joined.us < listed_at.us)


@remembered
def quorate_member(view: TimelineIndex) -> Member | None:
    """Return a node of the largest partition that has quorum."""
    votes = {
        member: number_in_dump(dump, "total") or 0
        for member in view.cluster.members
        for dump in _quorum_outputs(view, member.name)[-1:]
        if dump.fields.get("quorate") == "yes"
    }
    return max(votes, key=votes.__getitem__, default=None)


def peer_facts(view: TimelineIndex, peer: Member | None) -> dict[str, str]:
    """Return the name of the node from which a repair copies a file, and the address of its SSH server."""
    if peer is None:
        return {}
    rows = (row for dump in view.dumps("members") for row in dump.rows if row.get("name") == peer.name)
    announced = [row["ip"] for row in rows if "ip" in row]
    resolved = [entry["address"] for entry in hosts_entries(view, peer.name, peer.name)]
    addresses = (*announced, *resolved, *peer.addresses)
    usable = (address for address in addresses if not address.startswith("127.") and address != "::1")
    return {"peer": peer.name, "peer_address": next(usable, peer.name)}


@remembered
def _last_shared_membership(view: TimelineIndex, node: str) -> Instant | None:
    return max((ring.at for ring in ring_memberships(view, node) if len(ring.members) > 1), default=None)


def first_effect(
    view: TimelineIndex, node: str, changed: Instant | None, times: Iterable[Instant | None]
) -> Instant | None:
    """Return the first of these times after both a change and the node's last membership with a peer."""
    earliest_us = max((at.us for at in (changed, _last_shared_membership(view, node)) if at), default=0)
    return min((at for at in times if at and at.us >= earliest_us), default=None)
