"""The common beginning of two texts. Python 3.15 deprecates `os.path.commonprefix`, and has no successor for it."""

from collections.abc import Sequence
from itertools import takewhile
from operator import eq


def shared_length(one: Sequence[object], other: Sequence[object]) -> int:
    """Return the number of characters or bytes with which both begin."""
    matches = map(eq, one, other)
    return sum(takewhile(bool, matches))
