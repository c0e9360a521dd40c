"""Finds NICs whose link came back at a lower speed, as it does over a damaged cable or port."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import is_stopping
from pveforensics.history.network.network_cards import BACK, LOST, explain_lost_link
from pveforensics.index.by_node import first_field, for_every_node
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.timebase import MINUTE, Instant

_SPEED = LazyPattern(r"(?P<number>\d{1,6}(?:\.\d)?) ?(?P<unit>[MG])b", re.IGNORECASE)
_GIGABIT = 1000
"""The speed in Mbit/s that a NIC is assumed to have had if no earlier line states one."""

_SHORTEST_US = MINUTE  # Ports pass through lower speeds while the device at the other end restarts.


class _LinkUp(NamedTuple):
    """A link that came up, with its speed in Mbit/s and the unexplained link loss before it, if there was one."""

    at: Instant
    event: Event
    speed: int
    loss: Event | None


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return `card:<interface>@<n>` slowed."""
    changes = view.dated_events(node, LOST, BACK)
    by_card = group_by_key((first_field(event, "ifname", "iface", "ifname2"), (at, event)) for at, event in changes)
    intervals: list[Interval] = []
    for card, own_changes in by_card.items():
        if card:
            intervals += _slow_periods(view, node, card, list(_link_ups(view, node, own_changes)))
    return tuple(intervals)


def _link_ups(view: TimelineIndex, node: str, changes: Sequence[tuple[Instant, Event]]) -> Iterator[_LinkUp]:
    """Yield each time that the link of one NIC came up with a stated speed."""
    loss = None
    for at, event in changes:
        if event.kind == LOST:
            loss = event
            continue
        found = _SPEED.search(event.fields.get("speed", ""))
        # A NIC drops to a low speed for Wake-on-LAN when its node shuts down.
        if found and not is_stopping(view, node, at):
            speed = float(found["number"]) * (_GIGABIT if found["unit"].upper() == "G" else 1)
            is_fault = loss is not None and not explain_lost_link(view, node, loss)
            yield _LinkUp(at, event, round(speed), loss if is_fault else None)
        loss = None


def _slow_periods(view: TimelineIndex, node: str, card: str, ups: Sequence[_LinkUp]) -> Iterator[Interval]:
    """Yield the periods from a link loss after which the NIC was slower, until it reached its former speed."""
    former: _LinkUp | None = None
    slow: _LinkUp | None = None
    for up in ups:
        is_slower = up.speed < (former.speed if former else _GIGABIT)
        if slow is None and is_slower and up.loss is not None:
            slow = up
        elif slow is None:
            former = up
        elif not is_slower:
            if up.at.us - slow.at.us >= _SHORTEST_US:
                yield _slow_interval(node, card, former, slow, up)
            former, slow = up, None
    last_sign = view.last_sign(node)
    if slow is not None and last_sign is not None and last_sign.us - slow.at.us >= _SHORTEST_US:
        yield _slow_interval(node, card, former, slow, None)


def _slow_interval(node: str, card: str, former: _LinkUp | None, slow: _LinkUp, restored: _LinkUp | None) -> Interval:
    fields = {"card": card, "speed": _speed_words(slow.speed), "before": _speed_words(former.speed) if former else ""}
    if restored is not None:
        fields["closed_by"] = ClosedBy.UP
    lines = tuple(line for up in (slow, former, restored) if up is not None for line in up.event.evidence[:1])
    return Interval(f"card:{card}@{node}", "slowed", slow.at, restored.at if restored else None, fields, lines)


def _speed_words(speed: int) -> str:
    return f"{speed / _GIGABIT:g} Gbit/s" if speed >= _GIGABIT else f"{speed} Mbit/s"
