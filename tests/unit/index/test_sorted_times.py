"""A time sequence gives the same answers as reading all of its items, even if some are out of order."""

from itertools import product

import pytest

from pveforensics.index.sorted_times import TimeSequence
from pveforensics.timebase import Instant


@pytest.mark.parametrize("times", [(), (2, 4, 4, 8), (2, None, 7, 3, 3, 9, 1)])
def test_queries_keep_the_order_of_the_items_and_include_their_bounds(times):
    items = list(enumerate(times))
    sequence = TimeSequence(items, lambda item: None if item[1] is None else Instant(item[1]))
    dated = [item for item in items if item[1] is not None]

    for first, last in product(range(11), repeat=2):
        assert sequence.first_from(first) == next((item for item in dated if item[1] >= first), None)
        assert sequence.last_until(last) == next((item for item in reversed(dated) if item[1] <= last), None)
        assert sequence.between(first, last) == [item for item in dated if first <= item[1] <= last]
