"""Finds the corosync links that were down when a node lost its last one, or that stayed down afterward."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, open_span
from pveforensics.history.network.network_outages import find_end
from pveforensics.history.network.network_signs import NetworkSign, find_network_signs
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, join_names
from pveforensics.timebase import SECOND, Instant

_SAME_LOSS_US = 5 * SECOND  # The nodes at both ends notice one loss within a few heartbeats.


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `node:<n>` link_down_before and link_still_down, which begin when the link failed.

    The first ends with the isolation that it let happen. The second is a link that has not returned with the node.
    """
    signs = (sign for sign in find_network_signs(view) if sign.is_apart)
    dead_links = SpanIndex(signs, lambda sign: open_span(sign.at, sign.until))
    all_cuts = (sign for sign in find_network_signs(view) if sign.is_cut)
    last_links = SpanIndex(all_cuts, lambda sign: (sign.at.us, sign.at.us))
    for trouble in intervals:
        if trouble.state != "network_trouble" or trouble.fields["redundancy"] != "lost" or trouble.start is None:
            continue
        cuts = last_links.touching(*open_span(trouble.start, trouble.end))
        cut = min((sign for sign in cuts if _is_of(sign, trouble.node)), key=lambda sign: sign.at, default=None)
        if cut is not None and not trouble.fields["explained_by"]:
            own = [sign for sign in dead_links.around(cut.at, _SAME_LOSS_US) if _is_of(sign, trouble.node)]
            yield from _of_isolation(view, trouble, cut, own)


def _is_of(sign: NetworkSign, node: str) -> bool:
    return any(node in pair for pair in sign.pairs)


def _number_of(sign: NetworkSign) -> str:
    return sign.link.rpartition("/")[2]


def _of_isolation(
    view: TimelineIndex, trouble: Interval, cut: NetworkSign, dead_links: Sequence[NetworkSign]
) -> Iterator[Interval]:
    earlier = [sign for sign in dead_links if sign.at.us < cut.at.us - _SAME_LOSS_US]
    if earlier:
        yield _describe(trouble, "link_down_before", earlier, cut.at)
    by_number = group_by_key((_number_of(sign), sign) for sign in dead_links).values()
    lasting = [own for own in by_number if find_end(view, trouble.node, own, is_explained=False).at is None]
    if lasting and trouble.end is not None:
        yield _describe(trouble, "link_still_down", [sign for own in lasting for sign in own], None)


def _describe(trouble: Interval, state: str, signs: Sequence[NetworkSign], end: Instant | None) -> Interval:
    first = min(signs, key=lambda sign: sign.at)
    fields = {"numbers": join_names(sorted(set(map(_number_of, signs))))}
    return Interval(trouble.subject, state, first.at, end, fields, first.evidence[:1])
