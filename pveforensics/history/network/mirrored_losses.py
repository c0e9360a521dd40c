"""Marks duplicates: a lost connection with an unknown side at fault concerns both ends, but is reported once."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex, open_span
from pveforensics.model import Interval
from pveforensics.timebase import SECOND

_SAME_LOSS_US = 30 * SECOND


def mark_mirrors(troubles: Sequence[Interval]) -> list[Interval]:
    """Return the network problems, with the field `mirror_of` set on those that are duplicates.

    If A and B lose each other and the logs do not show which is at fault, both nodes get an interval for the same loss.
    One is kept as the original, preferably that of a node that logged the loss itself. The other gets the name of that
    node in `mirror_of`, so that the loss is reported once.
    """
    undecided = (each for each in troubles if each.fields["decided"] == "no" and not each.fields["explained_by"])
    by_ends = group_by_key(((each.node, each.fields.get("peers", "")), each) for each in undecided)
    by_start = {ends: SpanIndex(losses, _span_of_start) for ends, losses in by_ends.items()}
    marked = []
    for trouble in troubles:
        peer = trouble.fields.get("peers", "")
        first_us, last_us = _span_of_start(trouble)
        opposite = by_start.get((peer, trouble.node))
        simultaneous = opposite.touching(first_us - _SAME_LOSS_US, last_us + _SAME_LOSS_US) if opposite else ()
        is_mirror = any(_is_duplicate_of(trouble, other) for other in simultaneous)
        marked.append(replace(trouble, fields={**trouble.fields, "mirror_of": peer}) if is_mirror else trouble)
    return marked


def _span_of_start(trouble: Interval) -> Span:
    """Return when a problem began, which may be at any time if that is unknown."""
    return open_span(trouble.start, trouble.start)


def _is_duplicate_of(trouble: Interval, other: Interval) -> bool:
    """Return whether both ends describe the same kind of loss, and the other end is the one that reports it."""
    if any(trouble.fields[key] != other.fields[key] for key in ("shape", "decided", "explained_by")):
        return False
    return _reporting_order(other) < _reporting_order(trouble)


def _reporting_order(trouble: Interval) -> tuple[bool, str]:
    """Return a sort key that prefers the end that logged the loss itself, and then the first name."""
    return trouble.node not in trouble.fields["reporters"].split(), trouble.node
