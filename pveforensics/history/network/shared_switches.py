"""Finds links that several nodes lost at the same time. NICs do not fail together, so this points to the switch."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from pveforensics.history.network.carriers import LOST, link_ups
from pveforensics.history.network.links import link_outages
from pveforensics.history.network.network_cards import explain_lost_link
from pveforensics.index.by_node import first_field, first_lines, group_neighbours
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval, join_names
from pveforensics.timebase import SECOND, Instant

_NOTICED_US = 15 * SECOND  # Corosync reports a dead link within this time.
_TOGETHER_US = 3 * SECOND


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` switch_lost for each node that lost its links together with other nodes."""
    losses = [(at, event) for at, event in view.events_of_all(LOST) if not explain_lost_link(view, event.node, event)]
    losses.sort(key=lambda loss: loss[0].us)
    groups = group_neighbours(losses, lambda group, loss: loss[0].us - group[0][0].us <= _TOGETHER_US)
    return tuple(lost for group in groups for lost in _lost_together(view, group))


def _lost_together(view: TimelineIndex, group: Sequence[tuple[Instant, Event]]) -> Iterator[Interval]:
    """Yield an interval for each node in a group of simultaneous link losses, if only a switch explains them."""
    cards: dict[str, dict[str, Event]] = defaultdict(dict)
    for _, event in group:
        cards[event.node].setdefault(first_field(event, "ifname", "ifname2"), event)
    start = group[0][0]
    # In a full mesh, the node that fails loses more links than its peers.
    if len({len(names) for names in cards.values()}) > 1 or not _is_more_than_a_cable(view, cards, start):
        return
    downs = (view.events_between(node, start.us, start.us + 2 * _TOGETHER_US, "bond_all_slaves_down") for node in cards)
    bonds = ({event.fields.get("bond", "") for _, event in lost} for lost in downs)
    # The report names the bond that failed on all nodes or, without one, the NIC names that they have in common.
    shared = set.intersection(*bonds) or set.intersection(*(set(names) for names in cards.values()))
    for node, names in cards.items():
        back = _first_return(view, node, names, start)
        fields = {"interface": join_names(sorted(shared)), "count": str(len(cards))}
        yield Interval(f"node:{node}", "switch_lost", start, back, fields, first_lines(names.values(), 2))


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


def _first_return(view: TimelineIndex, node: str, cards: Iterable[str], start: Instant) -> Instant | None:
    """Return when the first of these NICs had a link again, which shows that the switch was running."""
    ups = link_ups(view, node)
    return min(filter(None, (ups[card].after(start.us) for card in cards if card in ups)), default=None)
