"""Links that several nodes lose in the same moment: cards do not fail together, so it is the switch, or what lies behind it."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.history.by_node import (
    first_field,
    first_lines,
    group_neighbours,
    last_end,
    remembered,
    sort_times_by_name,
)
from pveforensics.history.sorted_times import SortedTimes
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.network_cards import BACK, LOST, explain_lost_link
from pveforensics.model import Event, Interval
from pveforensics.timebase import SECOND, Instant

_TOGETHER_US = 3 * SECOND

Loss = tuple[Instant, str, Event]


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """`node:<n>` switch_lost, for each node that lost its links with the others."""
    losses = [
        (at, node, event)
        for node in view.nodes
        for at, event in view.dated_events(node, LOST)
        if not explain_lost_link(view, node, event)
    ]
    losses.sort(key=lambda loss: loss[0].us)
    groups = group_neighbours(losses, lambda group, loss: loss[0].us - group[0][0].us <= _TOGETHER_US)
    return tuple(lost for group in groups for lost in _lost_together(view, group))


def _lost_together(view: TimelineIndex, group: Sequence[Loss]) -> Iterator[Interval]:
    cards: dict[str, dict[str, Event]] = defaultdict(dict)
    for _, node, event in group:
        cards[node].setdefault(first_field(event, "ifname", "ifname2"), event)
    # two nodes may be joined by a cable; where cables join all nodes with each other, the one that fails loses more links than the rest
    if len(cards) < 3 or len({len(names) for names in cards.values()}) > 1:
        return
    start = group[0][0]
    downs = (view.events_between(node, start.us, start.us + 2 * _TOGETHER_US, "bond_all_slaves_down") for node in cards)
    bonds = ({event.fields.get("bond", "") for _, event in lost} for lost in downs)
    shared = set.intersection(*bonds) or set.intersection(*(set(names) for names in cards.values()))
    for node, names in cards.items():
        ups = _returns_by_card(view, node)
        back = [ups[name].after(start.us) if name in ups else None for name in names]
        fields = {"interface": " ".join(sorted(shared)), "count": str(len(cards))}
        yield Interval(f"node:{node}", "switch_lost", start, last_end(back), fields, first_lines(names.values(), 2))


@remembered
def _returns_by_card(view: TimelineIndex, node: str) -> Mapping[str, SortedTimes]:
    """When links came up again: one that flaps for weeks does so thousands of times."""
    return sort_times_by_name((event.fields.get("ifname", ""), at) for at, event in view.dated_events(node, BACK))
