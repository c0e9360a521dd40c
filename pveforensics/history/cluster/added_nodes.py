"""Recognizes the loss of quorum that adding a node to the cluster causes.

`pvecm add` raises the expected votes before the new node starts corosync (pve-cluster:src/PVE/API2/ClusterConfig.pm).
The first node of a cluster therefore has no quorum until the second one has joined.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.index.logged_rings import RingMembership
from pveforensics.index.rings import ring_memberships
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.timebase import MINUTE, SECOND, Instant

_LAG_US = 2 * SECOND
_RELOAD_US = 30 * SECOND
"""Corosync has loaded the new configuration this long after a node was added."""
_LONGEST_JOIN_US = 2 * MINUTE
"""A join normally takes seconds. One that takes longer than this was held up by a fault."""


def with_added_node(view: TimelineIndex, window: Interval) -> Interval:
    """Return a period without quorum (window), with what it shows about a node that was being added.

    If the new node restored quorum promptly, `opened_by` becomes `join`. Otherwise, `awaited` names that node.
    """
    start = window.start
    if start is None or window.fields["opened_by"] != "lost":
        return window
    addition = _addition_before(view, start)
    is_reloaded = view.times_of(window.node, "corosync_config_reload").any_between(start.us - _LAG_US, start.us)
    if addition is None and not is_reloaded:
        return window
    rings = ring_memberships(view, window.node)
    if _has_lost_member(view, window.node, rings, start):
        return window
    newcomers = _newcomers(window, start, rings)
    # Without the line that adds the node, only a member that the log has never listed before counts as new.
    former_members = {name for ring in rings if ring.at.us < start.us for name in ring.members}
    is_new = addition is not None or (bool(former_members) and former_members.isdisjoint(newcomers))
    if newcomers and is_new:
        return replace(window, fields={**window.fields, "opened_by": "join"})
    if addition is None:
        return window
    fields = {**window.fields, "awaited": addition.fields["node"]}
    return replace(window, fields=fields, evidence=(*window.evidence, *addition.evidence[:1]))


def _addition_before(view: TimelineIndex, at: Instant) -> Event | None:
    """Return the line of any node that added a node to the cluster just before a time."""
    for node in view.nodes:
        if additions := view.events_between(node, at.us - _RELOAD_US, at.us + _LAG_US, "change.node_added"):
            _, event = additions[-1]
            return event
    return None


def _has_lost_member(view: TimelineIndex, node: str, rings: Sequence[RingMembership], at: Instant) -> bool:
    """Return whether a member left or stopped responding around a time, which would explain a loss of quorum."""
    first_us = at.us - _RELOAD_US
    last_us = at.us + _LAG_US
    has_departure = any(ring.departed for ring in rings if first_us <= ring.at.us <= last_us)
    return has_departure or view.times_of(node, "totem_token_lost").any_between(first_us, last_us)


def _newcomers(window: Interval, start: Instant, rings: Sequence[RingMembership]) -> set[str]:
    """Return the nodes whose arrival restored quorum within the time that a join takes."""
    end = window.end
    if end is None or window.fields["closed_by"] != ClosedBy.GAINED or end.us - start.us > _LONGEST_JOIN_US:
        return set()
    return {name for ring in rings if abs(ring.at.us - end.us) <= _LAG_US for name in ring.joined}
