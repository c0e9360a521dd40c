"""Whether the log of a boot ends just after its node was cut off from the majority of the cluster.

Corosync reports the loss of quorum 8 to 50 s after that of the links, and up to a minute of the journal does not reach
the disk before a reset. The lost links are then all that is left of a fence.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.history.cluster.quorum import windows_by_span
from pveforensics.history.guests.bridges import bridges_without_uplink
from pveforensics.history.network.carriers import CarrierLoss, carriers_of
from pveforensics.index.links import RECONNECTED, last_link_outages, link_outages
from pveforensics.index.rings import rings_by_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Evidence
from pveforensics.setup.dated import setup_of
from pveforensics.setup.management import uplink_to
from pveforensics.timebase import SECOND, Instant

_LAST_LINES_US = 70 * SECOND
"""A node with active HA is reset within this time after it was cut off."""
_NOTICED_US = 5 * SECOND
"""Both ends have logged the loss of a link within this time."""


class Isolation(NamedTuple):
    """When a node lost the last path to its peers, with the line that shows it."""

    at: Instant
    evidence: tuple[Evidence, ...]


def final_isolation(view: TimelineIndex, node: str, end: Instant) -> Isolation | None:
    """Return the isolation with which the log of a node ends, unless it kept quorum or its peers had gone down."""
    lost = _lost_peers(view, node, end)
    if not lost:
        return None
    members = _members_at(view, node, min(loss.at for loss in lost.values()))
    gone = {peer: loss for peer, loss in lost.items() if peer in members}
    has_majority = 2 * (len(members) - len(gone)) > len(members)
    if has_majority or all(_went_down_first(view, peer, loss.at) for peer, loss in gone.items()):
        return None
    isolation = max(gone.values(), key=lambda loss: loss.at)
    return None if _kept_quorum(view, node, isolation.at, end) else isolation


def _kept_quorum(view: TimelineIndex, node: str, lost: Instant, end: Instant) -> bool:
    """Return whether the next membership was completed with quorum, as a QDevice or unequal votes allow.

    Corosync logs a loss of quorum before the list of members that completes a membership.
    """
    ring = rings_by_time(view, node).last_until(end.us)
    if ring is None or ring.settled is None or ring.settled < lost or not ring.departed:
        return False
    return not windows_by_span(view, node).touching(ring.settled.us, end.us)


def _lost_peers(view: TimelineIndex, node: str, end: Instant) -> Mapping[str, Isolation]:
    """Return the peers that a node lost in its last minute and did not regain, as knet or else the kernel logged."""
    by_knet = {
        outage.link.peer: Isolation(outage.start, outage.evidence[:1])
        for outage in last_link_outages(view, node).between(end.us - _LAST_LINES_US, end.us)
        if outage.start and outage.fields["ended"] != "up" and RECONNECTED not in outage.fields
    }
    return {**dict(_peers_behind_dead_interfaces(view, node, end)), **by_knet}


def _peers_behind_dead_interfaces(view: TimelineIndex, node: str, end: Instant) -> Iterator[tuple[str, Isolation]]:
    """Yield the peers to which no interface had a link when a log ended, too early for knet to have noticed."""
    losses = carriers_of(view, node).during(end.us, end.us)
    for member in setup_of(view).members(end) if losses else ():
        paths = [_loss_below(view, node, uplink_to(view, node, address), losses) for address in member.addresses]
        last = max(filter(None, paths), key=lambda loss: loss.start, default=None)
        if member.name != node and last and all(paths) and end.us - last.start.us <= _NOTICED_US:
            yield member.name, Isolation(last.start, last.evidence[:1])


def _loss_below(view: TimelineIndex, node: str, interface: str, losses: Sequence[CarrierLoss]) -> CarrierLoss | None:
    """Return the loss that left an interface, which may be a VLAN or a bridge, without an uplink."""
    name = interface.partition(".")[0]
    for loss in losses:
        if name == loss.interface or name in bridges_without_uplink(view, node, loss.interface, loss.start):
            return loss
    return None


def _members_at(view: TimelineIndex, node: str, at: Instant) -> set[str]:
    """Return the configured members, or else those of the last membership. Without both, every log is of one."""
    ring = rings_by_time(view, node).last_until(at.us - 1)
    configured = {member.name for member in setup_of(view).members(at)}
    return configured or set(ring.members if ring else ()) or {node, *_lost_names(view, node), *view.nodes}


def _lost_names(view: TimelineIndex, node: str) -> set[str]:
    return {outage.link.peer for outage in link_outages(view, node)}


def _went_down_first(view: TimelineIndex, peer: str, lost: Instant) -> bool:
    """Return whether a peer was lost because it stopped. One that noticed the loss too was still running."""
    boot = view.boots_by_end(peer).last_until(lost.us + _NOTICED_US)
    if boot is None or boot.end is None or not boot.has_ended:
        return False
    has_booted_since = boot.next_start is not None and boot.next_start.us < lost.us - _NOTICED_US
    return not has_booted_since and (boot.manner == BootManner.CLEAN or not _lost_peers(view, peer, boot.end))
