"""The lookup of items by period."""

import random

from pveforensics.common.span_index import SpanIndex, open_span, span_of_times
from pveforensics.timebase import FOREVER_US, Instant


def test_a_search_finds_what_a_scan_finds_in_the_same_order():
    chance = random.Random(1)
    starts = [chance.randrange(500) for _ in range(200)]
    spans = [(start, start + chance.choice((0, 1, 7, 40, 300, FOREVER_US))) for start in starts]
    index = SpanIndex(spans, lambda span: span)
    for first in range(-5, 900, 7):
        for last in (first, first + 30):
            assert index.touching(first, last) == [span for span in spans if span[0] <= last and span[1] >= first]
        assert sorted(index.search_around(Instant(first), 9)) == sorted(index.around(Instant(first), 9))


def test_the_first_item_after_a_time_may_be_of_any_length():
    index = SpanIndex([(9, 9), (5, 4_000), (1, 7)], lambda span: span)
    assert [index.first_after(Instant(us)) for us in (0, 1, 5, 9)] == [(1, 7), (5, 4_000), (9, 9), None]


def test_an_item_without_a_time_is_never_found():
    index = SpanIndex([None, Instant(5)], span_of_times)
    assert index.around(Instant(0), FOREVER_US) == [Instant(5)]
    assert index.around(Instant(3), 1) == []


def test_an_unknown_edge_does_not_limit_an_open_span():
    assert open_span(None, Instant(5)) == (-FOREVER_US, 5)
    assert open_span(Instant(5), None) == (5, FOREVER_US)
    assert open_span(Instant(5), Instant(2)) == (2, 5)
