"""Finds links that several nodes lost at the same time. NICs do not fail together, so this points to the switch."""

from collections.abc import Collection, Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.network.carriers import CarrierLoss, carriers_of
from pveforensics.history.network.network_cards import explain_lost_link
from pveforensics.index.by_node import first_lines, group_neighbours
from pveforensics.index.links import link_outages
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, join_names
from pveforensics.timebase import SECOND, Instant

_NOTICED_US = 15 * SECOND  # Corosync reports a dead link within this time.
_TOGETHER_US = 3 * SECOND


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` switch_lost for each node that lost its links together with other nodes."""
    of_nics = (loss for node in view.nodes for loss in carriers_of(view, node).losses if not loss.is_bond)
    faults = (loss for loss in of_nics if loss.is_stated and not explain_lost_link(view, loss.event.node, loss.event))
    losses = sorted(faults, key=lambda loss: loss.start)
    groups = group_neighbours(losses, lambda group, loss: loss.start.us - group[0].start.us <= _TOGETHER_US)
    return tuple(lost for group in groups for lost in _lost_together(view, group))


def _lost_together(view: TimelineIndex, group: Sequence[CarrierLoss]) -> Iterator[Interval]:
    """Yield an interval for each node in a group of simultaneous link losses, if only a switch explains them."""
    by_node = group_by_key((loss.event.node, loss) for loss in group)
    nics = [{loss.interface for loss in own} for own in by_node.values()]
    start = group[0].start
    # In a full mesh, the node that fails loses more links than its peers.
    if len(set(map(len, nics))) > 1 or not _is_more_than_a_cable(view, by_node, start):
        return
    overlapping = (carriers_of(view, node).during(start.us, start.us + 2 * _TOGETHER_US) for node in by_node)
    bonds = ({loss.interface for loss in own if loss.is_bond} for own in overlapping)
    # The report names the bond that failed on all nodes or, without one, the NIC names that they have in common.
    shared = set.intersection(*bonds) or set.intersection(*nics)
    fields = {"interface": join_names(sorted(shared)), "count": str(len(by_node))}
    for node, own in by_node.items():
        # The first NIC that has a link again shows that the switch is running.
        back = min((loss.end for loss in own if loss.end), default=None)
        yield Interval(f"node:{node}", "switch_lost", start, back, fields, first_lines((loss.event for loss in own), 2))


def _is_more_than_a_cable(view: TimelineIndex, nodes: Collection[str], start: Instant) -> bool:
    """Return whether the simultaneous link losses on `nodes` at `start` cannot come from direct cables between nodes.

    That is assumed for three or more nodes, and never for one. Two nodes may be cabled to each other, or each to a
    third node that went down. For two, corosync on each must therefore have lost both the other one and a further node.
    """
    if len(nodes) != 2:
        return len(nodes) > 2
    for node in nodes:
        outages = (each for each in link_outages(view, node) if each.start is not None)
        lost_peers = {each.link.peer for each in outages if _follows(each.start, start)}
        if lost_peers.isdisjoint(nodes) or lost_peers.issubset(nodes):
            return False
    return True


def _follows(at: Instant | None, start: Instant) -> bool:
    """Return whether corosync reported a loss soon enough after `start` to be its consequence."""
    return at is not None and -SECOND <= at.us - start.us <= _NOTICED_US
