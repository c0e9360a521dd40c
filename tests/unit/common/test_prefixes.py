"""The common beginning of two texts."""

import pytest

from pveforensics.common.prefixes import shared_length


@pytest.mark.parametrize(
    ("one", "other", "length"),
    [("", "pve", 0), ("pve1", "pve2", 3), ("pve", "pvedaemon", 3), ("elm", "elm", 3), (b"1 up", b"2 up", 0)],
)
def test_only_the_beginning_counts(one, other, length):
    assert shared_length(one, other) == shared_length(other, one) == length
